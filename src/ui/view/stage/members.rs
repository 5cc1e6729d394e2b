//! The buttons in the ring's corner, such as the "seat", which adds a server, and the menu of a pressed server or link.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::raft::ServerId;
use crate::story::sides::sides;
use crate::ui::browser::document;
use crate::ui::draw::geometry::popup;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::px;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::action_list::Symbol;
use crate::ui::state::stage::menu::{self, Menu, MenuItem};
use crate::ui::state::stage::{self, queue, repair};
use crate::ui::state::types::panes::Pane;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, icon_button, send_on_click};
use crate::ui::view::diagram::forward;
use crate::ui::view::stage::{find_all, log_editor, network, use_measure};
use crate::words::language::phrase;

/// The number of messages that a menu tries not to cover.
const MAX_AVOIDED_MESSAGES: usize = 24;

/// With more servers than this, a phone has no room for the seat's label.
const MAX_ROOMY_SERVERS: usize = 5;

/// Draws the buttons in the ring's corner, and any open dialog or menu. The corner has the button *Network and size*
/// and the "seat", which adds a server. While the user views the past or nothing can happen because the timers are off,
/// a button that continues the run replaces the seat.
pub(crate) fn view(model: &Model, send: &Callback<Msg>) -> Html {
    let (way_on, is_split) = (stage::way_on(model), !sides(&model.frame.cluster).is_empty());
    // The ring keeps only the seat's corner free of signs, so the button replaces the seat.
    let has_seat = !(model.is_workbench() || model.screen.embedded || way_on.is_some())
        && queue::next_server(model).is_some();
    let waiting: Vec<ServerId> = queue::waiting_servers(model).collect();
    let name = phrase!("seat.add").to_string();
    let servers = model.frame.cluster.machines.len();
    let is_crowded = servers > MAX_ROOMY_SERVERS;
    let class = classes!("seat", is_crowded.then_some("crowded"), is_split.then_some("in-split"));
    let corner = classes!("ring-corner", (is_crowded || is_split || way_on.is_some()).then_some("tight"));
    let way_on =
        way_on.map(|(label, msg)| button("btn primary way-on", label, msg, send)).unwrap_or_default();
    // The presenter view shows the `way_on` button beside the headline, so the button goes outside the corner.
    let (inside, outside) =
        if model.screen.present { (Html::default(), way_on) } else { (way_on, Html::default()) };
    html! {
        <>
            <div class={corner}>
                if has_seat {
                    <button {class} aria-label={name.clone()} onclick={send_on_click(Msg::Stage(StageMsg::AddServer), send)}>
                        <i>{ OutlineIcon::PLUS.view() }</i>
                        if let Some(next) = waiting.first() {
                            <b>{ next.to_string() }</b>
                            <span class="wide-only">{ if waiting.len() == 1 { phrase!("seat.next") } else { phrase!("seat.more", n = waiting.len() - 1) }.to_string() }</span>
                        } else {
                            <span class="wide-only">{ name }</span><span class="narrow-only">{ phrase!("seat.add.short").to_string() }</span>
                        }
                    </button>
                }
                { inside }
                if stage::network::is_offered(model) { { network::control(send) } }
            </div>
            { outside }
            if repair::is_offered(model) && model.notice.is_none() {
                { button("btn repair-offer", phrase!("stage.repair_by_entry").text(), Msg::Stage(StageMsg::RepairByEntry), send) }
            }
            if model.stage.shows_network { { network::dialog(model, send) } }
            if let Some(editor) = &model.stage.log_editor { { log_editor::dialog(editor, model, send) } }
            if let Some(menu) = menu::open(model) { <PressMenu {menu} {servers} is_expanded={model.screen.expanded_menu.is_some()} send={send.clone()} /> }
        </>
    }
}

/// Returns the handler that expands the menu after a right click has selected something in the ring or the History.
pub(crate) fn expand_on_right_click(send: &Callback<Msg>) -> Callback<MouseEvent> {
    forward(send, |event: MouseEvent| {
        event.default_prevented().then_some(Msg::Stage(StageMsg::ExpandMenu(true)))
    })
}

#[derive(Properties, PartialEq)]
struct Props {
    menu: Menu,
    /// The number of servers, with which their places change.
    servers: usize,
    is_expanded: bool,
    send: Callback<Msg>,
}

/// Draws the menu beside what was pressed.
#[component]
fn PressMenu(Props { menu, servers, is_expanded, send }: &Props) -> Html {
    let ((area, size), node) = (use_measure(), use_node_ref());
    let is_expanded = *is_expanded;
    // The menu isn't moved when only the server's state changes, because the user may be moving the pointer to an item.
    let (placed, shape) = ((area.clone(), node.clone()), (*servers, size, is_expanded, menu.items.len()));
    use_effect_with((menu.servers.clone(), shape), move |(pressed, _)| {
        mark_buttons(place(&placed.0, &placed.1, pressed).unwrap_or_default());
        || mark_buttons(false)
    });
    use_effect_with((node.clone(), menu.servers.clone()), |(node, _)| borrow_focus(node));
    use_effect_with(is_expanded, |_| focus_revealed_action());
    let toggle = send_on_click(Msg::Stage(StageMsg::ExpandMenu(!is_expanded)), send);
    let (main, more): (Vec<&MenuItem>, Vec<_>) = menu.items.iter().partition(|item| item.is_main);
    let has_more = !more.is_empty();
    let item = |MenuItem { symbol, label, action, .. }: &MenuItem| {
        let run = send_on_click(Msg::Stage(action.clone()), send);
        html! { <button onclick={run}>{ icon(*symbol).view() }{ label }</button> }
    };
    html! {
        <div class="menu-area" ref={area}>
            <div class="press-menu" role="group" aria-label={menu.title.clone()} ref={node}>
                <div>
                    <div class="menu-items">{ for main.into_iter().map(item) }</div>
                    if is_expanded { <div class="menu-items">{ for more.into_iter().map(item) }</div> }
                </div>
                <div class="menu-head">
                    <span><b>{ &menu.title }</b>{ " " }{ &menu.state }</span>
                    if has_more {
                        <button class="link-button" aria-expanded={is_expanded.to_string()} onclick={toggle}>{ phrase!("menu.more").text() }</button>
                    }
                    { button("link-button", &phrase!("menu.details").to_string(), Msg::Toggle(Pane::Inspector), send) }
                    { icon_button("btn plain square", icons::close(), phrase!("menu.close").text(), Msg::Select(None), send) }
                </div>
            </div>
        </div>
    }
}

/// Tells the stylesheet whether the menu covers any of the three buttons, which are then hidden.
fn mark_buttons(are_covered: bool) {
    for buttons in find_all(".acts") {
        // This fails only for an invalid name.
        let _ = buttons.toggle_attribute_with_force("data-covered", are_covered);
    }
}

/// Moves the menu to where it covers as few servers, messages and buttons as possible. Returns whether it covers any of
/// the three buttons, or `None` if the menu isn't in the page.
fn place(area: &NodeRef, menu: &NodeRef, pressed: &[ServerId]) -> Option<bool> {
    let field = area.cast::<Element>()?.get_bounding_client_rect();
    let rect_of = |element: &Element| {
        let it = element.get_bounding_client_rect();
        let center =
            Point { x: it.x() + it.width() / 2.0 - field.x(), y: it.y() + it.height() / 2.0 - field.y() };
        Rect { center, size: Size { width: it.width(), height: it.height() } }
    };
    let all = find_all(".hit[data-server]");
    let is_pressed =
        |it: &&Element| pressed.iter().any(|id| it.get_attribute("data-server") == Some(id.to_string()));
    let pressed: Vec<Rect> = all.iter().filter(is_pressed).map(rect_of).collect();
    let discs: Vec<Rect> = all
        .iter()
        .chain(find_all(".message:not(.quiet) .form").iter().take(MAX_AVOIDED_MESSAGES))
        .map(rect_of)
        .collect();
    let size = Size { width: field.width(), height: field.height() };
    let buttons: Vec<Rect> = find_all(".acts .act").iter().map(rect_of).collect();
    let placed = popup::place(rect_of(&menu.cast()?).size, size, &pressed, &discs, &buttons);
    let corner = placed.corner();
    AnimatedStyle::of(menu, "--x")?.set(format!("{}px", px(corner.x)));
    AnimatedStyle::of(menu, "--y")?.set(format!("{}px", px(corner.y)));
    Some(buttons.iter().any(|button| placed.overlap(*button) > 0.0))
}

/// Moves the keyboard's focus from the ring into the menu. Returns what gives it back when the menu closes.
fn borrow_focus(menu: &NodeRef) -> impl FnOnce() + use<> {
    let focus = |element: Element| drop(element.unchecked_into::<HtmlElement>().focus());
    let opener = document().active_element().filter(|it| it.matches(".hit:focus-visible").unwrap_or(false));
    let first = menu.cast::<Element>().and_then(|menu| menu.query_selector("button").ok()?);
    first.filter(|_| opener.is_some()).into_iter().for_each(focus);
    move || {
        let is_lost =
            document().active_element().is_none_or(|it| it.matches("body, .press-menu *").unwrap_or(false));
        opener.filter(|_| is_lost).into_iter().for_each(focus);
    }
}

/// Moves the focus from *More* to the first action that it has revealed. Tab would skip those actions, because they come
/// before the button.
fn focus_revealed_action() {
    let is_on_more = document()
        .active_element()
        .is_some_and(|it| it.matches(".press-menu [aria-expanded]").unwrap_or(false));
    if is_on_more && let Some(first) = find_all(".menu-items + .menu-items button").first() {
        // Focusing a button can't fail.
        let _ = first.unchecked_ref::<HtmlElement>().focus();
    }
}

fn icon(symbol: Symbol) -> OutlineIcon {
    match symbol {
        Symbol::Crash => OutlineIcon::BOLT,
        Symbol::Start => OutlineIcon::POWER,
        Symbol::Pause => OutlineIcon::PAUSE,
        Symbol::Cut => OutlineIcon::SCISSORS,
        Symbol::OneWay => OutlineIcon::ONE_WAY,
        Symbol::Heal => OutlineIcon::JOINED,
        Symbol::Slow => OutlineIcon::CLOCK,
        Symbol::Leader => OutlineIcon::CROWN,
        Symbol::Remove => OutlineIcon::MINUS,
        Symbol::Log | Symbol::Message => OutlineIcon::LOGS,
    }
}
