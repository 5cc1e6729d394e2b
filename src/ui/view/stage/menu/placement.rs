//! Measures what is around an open menu, and keeps the menu out of its way.

use gloo_timers::callback::Interval;
use web_sys::Element;
use yew::NodeRef;

use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::popup::{self, Surroundings};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::px;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::view::stage::find_all;

/// The number of messages that a menu tries not to cover.
const MAX_AVOIDED_MESSAGES: usize = 24;
/// How often an open menu checks its place, in milliseconds. No event reports that an element has moved: a split moves
/// the servers, and the History draws a selected arrow only after the menu has opened.
const CHECK_INTERVAL_MS: u32 = 100;

/// Places the menu in `area`, and again whenever it gets in the way. Returns the function that ends this.
pub(super) fn keep_placed(
    area: NodeRef,
    menu: NodeRef,
    pressed: Selection,
    side: Option<usize>,
) -> impl FnOnce() {
    let mut placed_among: Option<Surroundings> = None;
    let mut check = move || {
        let Some((rect, around)) = measure(&area, &menu, pressed, side) else { return };
        if placed_among.as_ref().is_some_and(|earlier| around.can_keep(rect, earlier)) {
            return;
        }
        let corner = popup::place(rect.size, &around).corner();
        for (name, pixels) in [("--x", corner.x), ("--y", corner.y)] {
            if let Some(style) = AnimatedStyle::of(&menu, name) {
                style.set(format!("{}px", px(pixels)));
            }
        }
        placed_among = Some(around);
    };
    check();
    let checks = Interval::new(CHECK_INTERVAL_MS, check);
    move || drop(checks)
}

/// Returns the menu's box and what is around it; `None` if the menu isn't in the page.
fn measure(
    area: &NodeRef,
    menu: &NodeRef,
    pressed: Selection,
    side: Option<usize>,
) -> Option<(Rect, Surroundings)> {
    let field = area.cast::<Element>()?.get_bounding_client_rect();
    let rect_of = |element: &Element| {
        let it = element.get_bounding_client_rect();
        let center =
            Point { x: it.x() + it.width() / 2.0 - field.x(), y: it.y() + it.height() / 2.0 - field.y() };
        Rect { center, size: Size { width: it.width(), height: it.height() } }
    };
    let scope = side.map(|side| format!("[data-side='{side}'] ")).unwrap_or_default();
    let find_rects = |selector: &str| -> Vec<Rect> {
        find_all(&format!("{scope}:is({selector})"))
            .iter()
            .map(rect_of)
            .filter(|it| it.size.height > 0.0)
            .collect()
    };
    let party = |name: String| format!(".hit:is([data-server={name}], [data-client={name}])");
    let selector = match pressed {
        Selection::Server(id) | Selection::Entry(id, _) => party(id.to_string()),
        Selection::Client(id) => party(id.to_string()),
        Selection::Link(ends) => [ends.from, ends.to].map(|end| party(end.to_string())).join(","),
        Selection::Message(id) => format!(".message.selected .form, [data-arrow='{id}']"),
        Selection::Event(_) => return None,
    };
    let mut buttons = find_rects(".message:not(.quiet) .form");
    buttons.truncate(MAX_AVOIDED_MESSAGES);
    buttons.extend(find_rects(".act, .seat, .network-control, .guide, .tool, .ask, .replies, .notice"));
    let around = Surroundings {
        field: Size { width: field.width(), height: field.height() },
        pressed: find_rects(&selector),
        headlines: find_rects(".now, .tells-notes .guide, [data-side] > header"),
        servers: find_rects(".hit[data-server]"),
        buttons,
    };
    Some((rect_of(&menu.cast::<Element>()?), around))
}
