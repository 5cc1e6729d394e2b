//! The guide: the text of a run's notes, a script, a lesson or a puzzle. Free play has none.

pub(crate) mod narration;

use yew::prelude::*;

use crate::ui::state::features::guide::stops;
use crate::ui::state::features::guide::stops::state::Stops;
use crate::ui::state::features::slide::{is_open as is_slide, name_rules_off, shows_close_up};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::layout::Narrator;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::view::guide::narration::Narration;
use crate::ui::view::{lessons, pointed, puzzles, script, slide};
use crate::words::language::phrase;

/// Draws the guide. `action_buttons` are the three buttons, which a lesson puts under its task.
pub(crate) fn view(page: &Page, action_buttons: &Html, send: &Callback<Msg>) -> Html {
    let content = match page.layout().narrator {
        _ if let Some(guess) = page.with_run().and_then(|page| describe_guess(&page, send)) => guess,
        None | Some(Narrator::Card | Narrator::Case) => return Html::default(),
        Some(Narrator::Notes) => page.with_run().map(|page| notes(&page, send)).unwrap_or_default(),
        Some(Narrator::Script) => script::view(
            page.run().and_then(|run| run.script.as_deref()),
            page.run().is_some_and(|run| run.timeline.runs_script()),
            send,
        ),
        Some(Narrator::Lesson) => lessons::view(page, action_buttons, send),
        Some(Narrator::Puzzle) => puzzles::narration(page, send),
    };
    let content = pointed::provide(page, content);
    html! { <section class="guide" aria-label={phrase!("card.name").text()}>{ content }</section> }
}

fn notes(page: &RunPage, send: &Callback<Msg>) -> Html {
    let (stops, sentence) = stops::of_notes(page);
    // A caption describes its own moment, so it fades while a scenario plays on to the next one.
    let is_past = page.unmodified_scenario().is_some()
        && page.run.timeline.playback().playing
        && page.run.timeline.playback().reading_time_left <= 0.0;
    let title =
        is_slide(page).then(|| slide::title(&stops.title, name_rules_off(page).as_deref(), Html::default()));
    narrate(
        stops,
        html! { <>{ title }<p class={classes!("note", is_past.then_some("is-past"))}>{ pointed::text(&sentence) }</p></> },
        send,
    )
}

/// Draws the head of a slide on which the class guesses a server's checks; `None` on any other page.
fn describe_guess(page: &RunPage, send: &Callback<Msg>) -> Option<Html> {
    let run = page.run;
    let close_up = run.close_up().filter(|_| run.inside.guesses_first() && shows_close_up(page))?;
    let mut stops = stops::untitled(Action::Escape);
    stops.title = match run.inside.uncovered() {
        Some(_) => format!("{} {}", close_up.server, phrase!("inside.guess.how")),
        None => phrase!("slide.decided", s = close_up.server).to_string(),
    };
    stops.next.label = super::inside::name_next(run, close_up).text();
    let title = slide::title(&stops.title, name_rules_off(page).as_deref(), Html::default());
    Some(narrate(
        stops,
        html! { <>{ title }<p class="note">{ pointed::text(&run.timeline.caption().told.text) }</p></> },
        send,
    ))
}

/// Draws the text of the current stop, with *Back* and *Next*.
pub(crate) fn narrate(stops: Stops<Action>, text: Html, send: &Callback<Msg>) -> Html {
    html! { <Narration<Action, Msg> {stops} read_on={phrase!("stops.read_on").text()} your_turn={phrase!("stops.your_turn").text()} send={send.clone()}>{ text }</Narration<Action, Msg>> }
}
