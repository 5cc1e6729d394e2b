//! A glossary entry or a misconception, shown below the lesson's text.

use yew::prelude::*;

use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::state::{LessonAction, LoadState};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lessons::{button, prose};
use crate::words::language::phrase;

/// Draws the open entry, if any.
pub fn view(open: Option<&(&'static str, String)>, course: &Course, send: &Callback<Msg>) -> Html {
    let Some((list, name)) = open else { return html! {} };
    let words = if *list == "glossary" { course.glossary() } else { course.misconceptions() };
    let (title, text) = match words {
        LoadState::Here(words) => match words.get(name) {
            Some((title, text)) => (title.as_str(), prose(text)),
            None => ("", html! { <p>{ phrase!("lesson.nothing_written").text() }</p> }),
        },
        LoadState::Failed(why) => (
            "",
            html! {
                <><p>{ phrase!("lesson.not_loaded", why = why).to_string() }</p>{ button(send, "", phrase!("lesson.try_again").text(), LessonAction::Retry) }</>
            },
        ),
        LoadState::Not | LoadState::Coming => {
            ("", html! { <p class="loading">{ phrase!("lesson.loading").text() }</p> })
        }
    };
    let close = send.reform(|_: MouseEvent| LessonAction::CloseAside.into());
    let over = if *list == "glossary" {
        phrase!("lesson.glossary").text()
    } else {
        phrase!("lesson.common_mix").text()
    };
    html! {
        <aside class="lesson-aside" data-announce="">
            <p class="over">{ over }</p>
            <button class="btn plain square" aria-label={phrase!("lesson.close").text()} onclick={close}>{ "×" }</button>
            <h3>{ title.to_string() }</h3>
            { text }
        </aside>
    }
}
