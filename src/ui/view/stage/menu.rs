//! The menu of a pressed server, link, message or client.

mod placement;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::base::selection::Selection;
use crate::ui::browser::document;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::features::stage::action_list::Symbol;
use crate::ui::state::features::stage::menu::{self, Menu, MenuItem};
use crate::ui::state::features::stage::zone::Zone;
use crate::ui::state::model::action::{Action, RingAction, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, icon_button, send_on_click};
use crate::ui::view::history::forward;
use crate::ui::view::inspector::packet::name_entries;
use crate::ui::view::stage::{find_all, use_measure};
use crate::words;
use crate::words::language::phrase;

const MENU_ID: &str = "press-menu";

/// Draws the open menu, if there is one.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let Some(menu) = menu::open(page).filter(|_| page.comparison_shown().is_none()) else {
        return Html::default();
    };
    let cluster = &page.run.timeline.frame().cluster;
    let sentence = match menu.subject {
        Selection::Message(id) => cluster.network.in_flight.get(&id).map(|it| {
            menu::explain_refusal(page, &it.packet)
                .unwrap_or_else(|| words::describe_message(&it.packet, name_entries(&it.packet)))
        }),
        Selection::Link(ends) => menu::explain_refused_votes(page, ends),
        Selection::Server(_) | Selection::Client(_) | Selection::Entry(..) | Selection::Event(_) => None,
    };
    html! {
        <PressMenu {menu} {sentence} servers={cluster.machines.len()} is_expanded={page.screen.expanded_menu.is_some()} send={send.clone()} />
    }
}

/// Returns the handler that expands the menu after a right click has selected something in the ring or the History.
pub(crate) fn expand_on_right_click(send: &Callback<Msg>) -> Callback<MouseEvent> {
    forward(send, |event: MouseEvent| {
        event.default_prevented().then_some(RingAction::ExpandMenu(true).into())
    })
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub menu: Menu,
    /// What a message carries, or why it refuses; `None` for anything else.
    #[prop_or_default]
    pub sentence: Option<String>,
    /// The number of servers, with which their places change.
    pub servers: usize,
    pub is_expanded: bool,
    /// Which of two compared rings was pressed; `None` outside a comparison.
    #[prop_or_default]
    pub side: Option<usize>,
    pub send: Callback<Msg>,
}

/// Draws the menu beside what was pressed.
#[component]
pub(crate) fn PressMenu(Props { menu, sentence, servers, is_expanded, side, send }: &Props) -> Html {
    let ((area, size), node) = (use_measure(), use_node_ref());
    let is_expanded = *is_expanded;
    let (placed, shape) = ((area.clone(), node.clone()), (*servers, size, is_expanded, menu.items.len()));
    use_effect_with((menu.subject, *side, shape), move |(pressed, side, _)| {
        placement::keep_placed(placed.0, placed.1, *pressed, *side)
    });
    use_effect_with((node.clone(), menu.subject), |(node, _)| borrow_focus(node));
    // In a window so low that the page scrolls, the menu may open under its edge.
    use_effect_with(menu.subject, |_| scroll_into_view(MENU_ID));
    use_effect_with(is_expanded, |_| focus_revealed_action());
    let toggle = send_on_click(Action::Ring(RingAction::ExpandMenu(!is_expanded)), send);
    let (main, more): (Vec<&MenuItem>, Vec<_>) = menu.items.iter().partition(|item| item.is_main);
    let has_more = !more.is_empty();
    let item = |MenuItem { symbol, label, action, .. }: &MenuItem| {
        html! { <ActionButton msg={action.clone()} send={send.clone()}>{ icon(*symbol).view() }{ label }</ActionButton> }
    };
    html! {
        <div class="menu-area" ref={area}>
            <div id={MENU_ID} class="press-menu" role="group" aria-label={menu.title.clone()} ref={node}>
                <div>
                    <div class="menu-items">{ for main.into_iter().map(item) }</div>
                    if is_expanded { <div class="menu-items">{ for more.into_iter().map(item) }</div> }
                </div>
                if let Some(sentence) = sentence { <p>{ sentence }</p> }
                <div class="menu-head">
                    <span><b>{ &menu.title }</b>{ " " }{ &menu.state }</span>
                    if has_more {
                        <button class="link-button" aria-expanded={is_expanded.to_string()} onclick={toggle}>{ phrase!("menu.more").text() }</button>
                    }
                    if side.is_none() { { button("link-button", &phrase!("menu.details").to_string(), Action::Tool(ToolAction::Open(Tool::Inside)), send) } }
                    { icon_button("btn plain square", icons::close(), phrase!("menu.close").text(), Action::Escape, send) }
                </div>
            </div>
        </div>
    }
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
        Symbol::Pause | Symbol::Message(Zone::Hold) => OutlineIcon::PAUSE,
        Symbol::Cut => OutlineIcon::SCISSORS,
        Symbol::OneWay | Symbol::Message(Zone::Deliver) => OutlineIcon::ONE_WAY,
        Symbol::Heal => OutlineIcon::JOINED,
        Symbol::Slow | Symbol::Message(Zone::Delay) => OutlineIcon::CLOCK,
        Symbol::Leader => OutlineIcon::CROWN,
        Symbol::Remove | Symbol::Message(Zone::Drop) => OutlineIcon::MINUS,
        Symbol::Log => OutlineIcon::LOGS,
        Symbol::Message(Zone::Copy) => OutlineIcon::PLUS,
    }
}
