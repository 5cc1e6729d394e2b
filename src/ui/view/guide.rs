//! The guide: the text of a run's notes, a script, a lesson or a puzzle. Free play has none.

pub(crate) mod narration;

use yew::prelude::*;

use crate::ui::state::first_screen::stops;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::layout::Narrator;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::state::model::run::Run;
use crate::ui::state::model::stops::Stops;
use crate::ui::view::guide::narration::Narration;
use crate::ui::view::{lesson, puzzles, script_runner};
use crate::words::language::phrase;

/// Draws the guide. `action_buttons` are the three buttons, which a lesson puts under its task.
pub(crate) fn view(page: &Page, action_buttons: &Html, send: &Callback<Msg>) -> Html {
    let content = match page.layout().narrator {
        None | Some(Narrator::Card | Narrator::Case) => return Html::default(),
        Some(Narrator::Notes) => page.with_run().map(|page| notes(&page, send)).unwrap_or_default(),
        Some(Narrator::Script) => script_runner::view(
            page.run().and_then(|run| run.script.as_deref()),
            page.run().is_some_and(Run::runs_script),
            send,
        ),
        Some(Narrator::Lesson) => lesson::view(page, action_buttons, send),
        Some(Narrator::Puzzle) => puzzles::narration(page, send),
    };
    html! { <section class="guide" aria-label={phrase!("card.name").text()}>{ content }</section> }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn notes(page: &RunPage, send: &Callback<Msg>) -> Html {
    let (stops, sentence) = stops::of_notes(page);
    // A caption describes its own moment, so it fades while a scenario plays on to the next one.
    let is_past = page.unmodified_scenario().is_some()
        && page.run.playback.playing
        && page.run.playback.reading_time_left <= 0.0;
    narrate(
        stops,
        html! { <p class={classes!("note", is_past.then_some("is-past"))}>{ keep_equations_whole(&sentence) }</p> },
        send,
    )
}

/// Keeps a line from breaking inside `x = 4`.
fn keep_equations_whole(sentence: &str) -> Html {
    let mut parts = Vec::new();
    let mut rest = sentence;
    while let Some((before, after)) = rest.split_once(" = ") {
        let name = before.trim_end_matches(|letter: char| letter.is_ascii_alphanumeric());
        let tail = after.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric());
        parts.push(html! { <>{ name }<span>{ &rest[name.len()..rest.len() - tail.len()] }</span></> });
        rest = tail;
    }
    html! { <>{ for parts }{ rest }</> }
}

/// Draws the text of the current stop, with *Back* and *Next*.
pub(crate) fn narrate(stops: Stops<Action>, text: Html, send: &Callback<Msg>) -> Html {
    html! { <Narration<Action, Msg> {stops} read_on={phrase!("stops.read_on").text()} send={send.clone()}>{ text }</Narration<Action, Msg>> }
}
