//! Buttons that send one message.

use yew::prelude::*;

use crate::sim::statement::Statement;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::stage::action_list::ListedAction;
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::keys::tooltip;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::{ActionButton, use_policy};
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// Returns a click handler that sends the message.
pub(crate) fn send_on_click(msg: Action, send: &Callback<Msg>) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone().into())
}

/// Draws a button with a text.
pub(crate) fn button(class: &'static str, text: &str, msg: Action, send: &Callback<Msg>) -> Html {
    html! { <ActionButton {class} {msg} send={send.clone()}>{ text }</ActionButton> }
}

/// Draws a button that shows only an icon. Its tooltip has its name and its shortcut.
pub(crate) fn icon_button(
    class: &'static str,
    icon: Html,
    name: &'static str,
    msg: Action,
    send: &Callback<Msg>,
) -> Html {
    let title = tooltip(name, &msg);
    html! { <ActionButton {class} label={name} {title} {msg} send={send.clone()}>{ icon }</ActionButton> }
}

/// Draws a button for each action of a server, a link or a message.
pub(crate) fn listed_buttons(actions: Vec<ListedAction>, run: &Callback<Statement>) -> Html {
    html! { <ListedButtons {actions} run={run.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ListedProps {
    actions: Vec<ListedAction>,
    run: Callback<Statement>,
}

#[component]
fn ListedButtons(ListedProps { actions, run }: &ListedProps) -> Html {
    let policy = use_policy();
    let button = |ListedAction { label, hint, statements, key, is_enabled, .. }| {
        let is_enabled = is_enabled && policy.allows_all(&statements);
        let title = match key.filter(|_| hint.is_empty()) {
            Some(key) => tooltip(&label, &Action::Command(Command::Shortcut(key))),
            None => hint.into(),
        };
        let run = run.clone();
        let onclick = move |_| statements.iter().for_each(|statement| run.emit(statement.clone()));
        html! { <button class="btn" disabled={!is_enabled} {title} {onclick}>{ label }</button> }
    };
    actions.iter().cloned().map(button).collect()
}

/// Draws the switch for the paper's words.
pub(crate) fn words_switch(class: &'static str, send: &Callback<Msg>) -> Html {
    let onclick = send_on_click(Action::Page(PageAction::SwitchWords), send);
    html! {
        <button {class} role="switch" aria-checked={has_paper_words().to_string()} title={phrase!("words.paper.hint").text()} {onclick}>
            <i class="switch"></i>{ phrase!("words.paper").text() }
        </button>
    }
}

/// Draws a row of tabs. Each has its label, whether it is the open tab, and the message that opens it.
pub(crate) fn tabs(tabs: Vec<(&'static str, bool, Action)>, send: &Callback<Msg>) -> Html {
    let tab = |(label, is_open, msg): (&'static str, bool, Action)| {
        html! { <ActionButton is_pressed={is_open} autofocus={is_open} {msg} send={send.clone()}>{ label }</ActionButton> }
    };
    html! { <div class="tabs">{ for tabs.into_iter().map(tab) }</div> }
}
