//! The guide: the one place for narration. It has the card of free play, a run's notes, a script, a lesson or a puzzle.

mod card;
pub(crate) mod narration;

use yew::prelude::*;

use crate::story::card::Card;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::stops;
use crate::ui::state::types::layout::Narrator;
use crate::ui::state::types::stops::Stops;
use crate::ui::view::guide::narration::Narration;
use crate::ui::view::lesson::review;
use crate::ui::view::scenarios::Featured;
use crate::ui::view::{lesson, puzzles, script_runner};
use crate::words::language::phrase;

/// Draws the guide. `action_buttons` are the three buttons, which a lesson puts under its task.
pub(crate) fn view(model: &Model, card: Option<&Card>, action_buttons: &Html, send: &Callback<Msg>) -> Html {
    let content = match model.layout().narrator {
        None => return Html::default(),
        Some(Narrator::Card) => review::view(&model.learning, send)
            .filter(|_| card.is_none() || model.guide.is_untouched())
            .or_else(|| card.map(|card| card::view(card, send)))
            .unwrap_or_else(|| html! { <Featured send={send.clone()} /> }),
        Some(Narrator::Notes) => notes(model, send),
        Some(Narrator::Script) => script_runner::view(model.stepping.as_deref(), send),
        Some(Narrator::Lesson) => lesson::view(model, action_buttons, send),
        Some(Narrator::Puzzle) => puzzles::narration(model, send),
    };
    html! { <section class="guide" aria-label={phrase!("card.name").text()}>{ content }</section> }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn notes(model: &Model, send: &Callback<Msg>) -> Html {
    let (stops, sentence) = stops::of_notes(model);
    narrate(stops, html! { <p class="note">{ sentence }</p> }, send)
}

/// Draws the text of the current stop, with the controls for `stops` under it.
pub(crate) fn narrate(stops: Stops<Msg>, text: Html, send: &Callback<Msg>) -> Html {
    html! { <Narration<Msg> {stops} read_on={phrase!("stops.read_on").text()} send={send.clone()}>{ text }</Narration<Msg>> }
}
