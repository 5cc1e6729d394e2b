//! A glossary entry or a misconception, shown below the lesson's text.

use yew::prelude::*;

use crate::ui::state::lesson::LessonState;
use crate::ui::state::lesson::loading::LoadState;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::Msg;
use crate::ui::view::lesson::{button, prose};

/// Draws the open entry, if any.
pub fn view(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let Some((list, name)) = &learning.aside else { return html! {} };
    let words = if *list == "glossary" { &learning.glossary } else { &learning.misconceptions };
    let (title, text) = match words {
        LoadState::Here(words) => match words.get(name) {
            Some((title, text)) => (title.as_str(), prose(text)),
            None => ("", html! { <p>{ "Nothing is written about this." }</p> }),
        },
        LoadState::Failed(why) => (
            "",
            html! {
                <><p>{ format!("It could not be loaded: {why}.") }</p>{ button(send, "", "Try again", LessonMsg::Retry) }</>
            },
        ),
        LoadState::Not | LoadState::Coming => ("", html! { <p class="loading">{ "Loading" }</p> }),
    };
    let close = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::CloseAside));
    let over = if *list == "glossary" { "Glossary" } else { "A common mix-up. This is not true:" };
    html! {
        <aside class="lesson-aside" data-announce="">
            <p class="over">{ over }</p>
            <button class="btn plain square" aria-label="Close" onclick={close}>{ "×" }</button>
            <h3>{ title.to_string() }</h3>
            { text }
        </aside>
    }
}
