//! The list of a server's checks.

use yew::prelude::*;

use crate::story::inside::rows::{self, Row};
use crate::story::inside::{Cause, CloseUp, messages, questions};
use crate::words::language::phrase;

/// The DOM id of the check that is to be guessed next.
pub(super) const NEXT_CHECK_ID: &str = "next-check";

/// Draws the checks. With `uncovered`, only that many have their answers, and a press on the next check calls `uncover`.
pub(super) fn view(close_up: &CloseUp, uncovered: Option<usize>, uncover: &Callback<MouseEvent>) -> Html {
    let Some(count) = uncovered else {
        return html! { <ol class="checks">{ for close_up.rows.iter().map(|row| answered(row, row.decides)) }</ol> };
    };
    // A check that only some inputs reach would give away the answers before it, so it appears when its turn comes.
    let usual = if let Cause::Message(packet) = &close_up.cause { rows::expect(packet) } else { Vec::new() };
    let (open, hidden) = close_up.rows.split_at(count);
    let later = hidden.iter().skip(1).filter(|row| usual.iter().any(|it| it.check == row.check));
    html! {
        <ol class="checks">
            { for open.iter().map(|row| answered(row, false)) }
            { for hidden.first().into_iter().chain(later).enumerate().map(|(nth, row)| covered(row, (nth == 0).then(|| uncover.clone()))) }
        </ol>
    }
}

fn answered(row: &Row, decides: bool) -> Html {
    let values = row.made.as_ref().and_then(questions::values).map(|it| it.to_string());
    let rule = row
        .made
        .as_ref()
        .and_then(|it| it.skipped_by)
        .map(|rule| phrase!("inside.skipped.why", rule = rule.id()).to_string());
    html! {
        <>
            if let Some(input) = &row.next_input { <li class="next-input">{ phrase!("inside.in").text() }{ ": " }{ messages::of_input(input).name }</li> }
            <li data-check={row.id()} data-outcome={row.outcome().name()} data-decides={decides.then_some("")}>
                <span>{ questions::question(row.check).text() }</span>{ " " }
                <small>{ values.into_iter().chain(rule).collect::<Vec<_>>().join("; ") }</small>{ " " }
                <b>{ questions::answer(row).to_string() }</b>
                if decides { <span class="out-of-sight">{ phrase!("inside.decides").text() }</span> }
            </li>
        </>
    }
}

/// Draws a check without its answer. Only the next check has `onclick`; the keyboard uses the button under the checks.
fn covered(row: &Row, onclick: Option<Callback<MouseEvent>>) -> Html {
    let id = onclick.is_some().then_some(NEXT_CHECK_ID);
    html! { <li class="covered" {id} {onclick} data-check={row.id()}><span>{ questions::question(row.check).text() }</span><small></small><b>{ "?" }</b></li> }
}
