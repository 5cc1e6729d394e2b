//! The end of a round: its score, its missed cases, and what to practise next.

use yew::prelude::*;

use super::{heading, on_press, press, skills, value, words};
use crate::decide::{Bank, Mastery};
use crate::ui::state::features::be_a_server::state::{Asked, PracticeAction, Round};
use crate::ui::state::model::msg::Msg;
use crate::words::language::phrase;

/// Draws the end of a round. A class has no mastery to show.
pub(super) fn view(round: &Round, bank: &Bank, mastery: Option<&Mastery>, send: &Callback<Msg>) -> Html {
    let cases = &round.state().cases;
    let given = || cases.iter().filter_map(|asked| asked.given);
    let title = match given().count() {
        0 => phrase!("decide.over"),
        all => phrase!("decide.score", n = given().filter(|it| !it.has_mistake()).count(), all = all),
    };
    let missed: Vec<Html> = cases
        .iter()
        .enumerate()
        .filter_map(|(position, asked)| missed_case(position, *asked, bank, send))
        .collect();
    html! {
        <>
            <div class="case-cards">
                { heading(&title) }
                if !missed.is_empty() {
                    <div><p class="aside">{ phrase!("decide.missed").text() }</p><ul class="missed">{ for missed }</ul></div>
                }
            </div>
            <div class="case-side">
                { for mastery.map(|mastery| skills::advice(mastery, send)) }
                <div class="case-buttons">{ press(&phrase!("decide.more"), true, PracticeAction::Next, send) }</div>
            </div>
        </>
    }
}

/// Draws the button that opens a case again; `None` unless one of its answers was wrong.
fn missed_case(position: usize, asked: Asked, bank: &Bank, send: &Callback<Msg>) -> Option<Html> {
    let given = asked.given.filter(|given| given.has_mistake())?;
    let case = bank.get(asked.number)?;
    let (question, remark) = if given.is_right {
        let question = case.ask_value(&case.decide()?)?;
        (value::ask(question), phrase!("decide.said", answer = given.wrong_value?))
    } else {
        let [question, ..] = words::ask(case);
        (question, phrase!("decide.said", answer = words::name_answer(case, given.answer)))
    };
    Some(html! {
        <li>
            <button data-missed={case.number.to_string()} onclick={on_press(PracticeAction::Reopen(position), send)}>
                <u>{ phrase!("decide.case", n = case.number).to_string() }</u>{ " " }{ question.to_string() }{ " " }
                <small>{ remark.to_string() }</small>
            </button>
        </li>
    })
}
