//! The list of a server's checks, each with what followed from it.

use yew::prelude::*;

use crate::story::inside::actions::{self, Action};
use crate::story::inside::rows::Row;
use crate::story::inside::{CloseUp, messages, questions};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::figure_2;
use crate::words::language::{name_rule, phrase};

/// The DOM id of the check that is to be guessed next.
pub(super) const NEXT_CHECK_ID: &str = "next-check";

/// Draws all checks with their answers. Several that weren't asked fold into one line.
pub(super) fn all(close_up: &CloseUp, send: &Callback<Msg>) -> Html {
    let group = |rows: &[Row]| match rows {
        [row] => answered(row, row.decides, send),
        _ => html! {
            <li class="unasked">
                <details>
                    <summary>{ phrase!("inside.unreached.several", n = rows.len()).to_string() }</summary>
                    <ol class="checks">{ for rows.iter().map(|row| answered(row, false, send)) }</ol>
                </details>
            </li>
        },
    };
    html! {
        <ol class="checks">
            { for close_up.rows.chunk_by(|one, next| one.made.is_none() && next.made.is_none()).map(group) }
            if let Some(list) = actions::join(close_up.later_actions.iter().map(Action::describe)) {
                <li class="next-input">{ phrase!("inside.later", actions = list).to_string() }</li>
            }
        </ol>
    }
}

/// Draws the first `count` checks with their answers, and the others covered. A press on the next check calls `uncover`.
pub(super) fn partly_covered(
    close_up: &CloseUp,
    count: usize,
    uncover: &Callback<MouseEvent>,
    send: &Callback<Msg>,
) -> Html {
    // A check that only some inputs reach would give away the answers before it, so it appears when its turn comes. A
    // message in flight isn't uncovered step by step, so it lists exactly the checks that it would meet.
    let is_in_flight = close_up.event.is_none();
    let (open, hidden) = close_up.rows.split_at(count);
    let later =
        hidden.iter().skip(1).filter(|row| if is_in_flight { row.made.is_some() } else { row.is_usual });
    html! {
        <ol class="checks">
            { for open.iter().map(|row| answered(row, false, send)) }
            { for hidden.first().into_iter().chain(later).enumerate().map(|(nth, row)| covered(row, (nth == 0).then(|| uncover.clone()))) }
        </ol>
    }
}

fn question(row: &Row, place: Option<Html>) -> Html {
    html! { <span>if let Some(place) = place { <cite>{ place }</cite>{ " " } }{ questions::question(row.check).text() }</span> }
}

pub(super) fn answered(row: &Row, decides: bool, send: &Callback<Msg>) -> Html {
    // In everyday words, only the check that decides names its rule.
    let place = questions::find_in_figure_2(row).filter(|_| decides || questions::rule(row).is_some());
    let link = place.map(|(id, place)| figure_2::link(id, &place, send));
    let values = row.made.as_ref().and_then(questions::values).map(|it| it.to_string());
    let rule = row
        .made
        .as_ref()
        .and_then(|it| it.skipped_by)
        .map(|rule| phrase!("inside.skipped.why", rule = name_rule(rule)).to_string());
    html! {
        <>
            if let Some(input) = &row.next_input { <li class="next-input">{ phrase!("inside.in").text() }{ ": " }{ messages::of_input(input).name }</li> }
            <li data-check={row.id()} data-outcome={row.outcome().name()} data-decides={decides.then_some("")}>
                { question(row, link) }{ " " }
                <small>{ values.into_iter().chain(rule).collect::<Vec<_>>().join("; ") }</small>{ " " }
                <b>{ questions::answer(row).to_string() }</b>
                if decides { <span class="out-of-sight">{ phrase!("inside.decides").text() }</span> }
            </li>
        </>
    }
}

/// Draws a check without its answer. Only the next check has `onclick`; the keyboard uses the button under the checks.
fn covered(row: &Row, onclick: Option<Callback<MouseEvent>>) -> Html {
    let place = questions::rule(row).map(|place| Html::from(place.to_string()));
    let id = onclick.is_some().then_some(NEXT_CHECK_ID);
    html! { <li class="covered" {id} {onclick} data-check={row.id()}>{ question(row, place) }<b>{ "?" }</b></li> }
}
