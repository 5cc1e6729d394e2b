//! Buttons that send one message.

use yew::prelude::*;

use crate::ui::state::keys::tooltip;
use crate::ui::state::msg::Msg;

/// Returns a click handler that sends the message.
pub(crate) fn send_on_click(msg: Msg, send: &Callback<Msg>) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone())
}

/// Draws a button with a text.
pub(crate) fn button(class: &'static str, text: &str, msg: Msg, send: &Callback<Msg>) -> Html {
    html! { <button {class} onclick={send_on_click(msg, send)}>{ text }</button> }
}

/// Draws a button that shows only an icon. Its tooltip has its name and its shortcut.
pub(crate) fn icon_button(
    class: &'static str,
    icon: Html,
    name: &'static str,
    msg: Msg,
    send: &Callback<Msg>,
) -> Html {
    let title = tooltip(name, &msg);
    html! { <button {class} aria-label={name} {title} onclick={send_on_click(msg, send)}>{ icon }</button> }
}
