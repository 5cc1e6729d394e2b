//! A puzzle's logs, in the squares and styles of the page's log. Their patterns mean safe or not, in either wording.

use yew::prelude::*;

use crate::puzzle::{Answer, Fate, Log, Safety, Table, name};
use crate::raft::Term;
use crate::ui::base::term::hue;
use crate::ui::view::logs::row::square;
use crate::words::language::phrase;

/// Draws the logs with an answer's marks. Without `safety`, no entry is judged.
pub(super) fn view(table: &Table, answer: Option<&Answer>, safety: Option<&Safety>) -> Html {
    let marked = answer.and_then(|answer| answer.marked.as_deref());
    let row = |(server, log): (usize, &Log)| {
        let remark = answer.and_then(|answer| answer.remarks.get(server));
        let text = match remark {
            Some(remark) => remark.text.as_str(),
            None if table.unknown.contains(&server) => phrase!("puzzle.remark.unknown").text(),
            None if table.down.contains(&server) => phrase!("puzzle.remark.down").text(),
            None => "",
        };
        html! {
            <tr>
                <th scope="row"><b>{ name(server) }</b></th>
                <>{ for (1..=table.width()).map(|index| cell(log.get(..index), marked, safety)) }</>
                <td class={classes!("said", remark.is_some_and(|it| it.is_stressed).then_some("stressed"))}>{ text }</td>
            </tr>
        }
    };
    html! {
        <div class="log">
            <div class="puzzle-rows" tabindex="0" role="group" aria-label={phrase!("log.title").text()}>
                <table>
                    <thead><tr>
                        <th scope="col"><small>{ phrase!("log.index").text() }</small></th>
                        <>{ for (1..=table.width()).map(|index| html! { <th scope="col"><small>{ index }</small></th> }) }</>
                        <td></td>
                    </tr></thead>
                    <tbody>{ for table.logs.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            { for safety.map(legend) }
        </div>
    }
}

/// Draws one log that isn't judged.
pub(super) fn single(log: &[usize]) -> Html {
    html! { <div class="log"><div class="puzzle-rows"><table><tbody><tr>{ for (1..=log.len()).map(|index| cell(log.get(..index), None, None)) }</tr></tbody></table></div></div> }
}

/// Draws the last entry of `entry`; `None` is a place after the end of a log.
fn cell(entry: Option<&[usize]>, marked: Option<&[usize]>, safety: Option<&Safety>) -> Html {
    let Some(entry @ [.., term]) = entry else { return html! { <td></td> } };
    let (fate, is_marked) = (safety.map(|safety| safety.fate_of(entry)), marked == Some(entry));
    let chosen = is_marked.then_some("chosen-entry");
    if *term == 0 {
        return html! { <td>{ square(classes!("entry", "gap", chosen), html! { { phrase!("puzzle.gap").text() } }) }</td> };
    }
    let (pattern, meaning) = describe_fate(fate.unwrap_or(Fate::Undecided));
    let place = phrase!("puzzle.cell", index = entry.len(), term = *term).to_string();
    let words = [
        Some(place.as_str()),
        fate.map(|_| meaning),
        is_marked.then(|| phrase!("puzzle.cell.marked").text()),
    ];
    html! {
        <td aria-label={words.into_iter().flatten().collect::<Vec<_>>().join(", ")}>
            { square(classes!("entry", hue(Term(*term as u64)), pattern, chosen), html! { <b class="entry-term">{ *term }</b> }) }
        </td>
    }
}

fn legend(safety: &Safety) -> Html {
    let fates =
        [Fate::Safe, Fate::CanBeLost].into_iter().chain(safety.undecided.as_ref().map(|_| Fate::Undecided));
    let item = |(pattern, meaning): (&'static str, &'static str)| html! { <li><i class={classes!("entry", pattern)}></i>{ meaning }</li> };
    html! { <ul class="fates">{ for fates.map(describe_fate).map(item) }</ul> }
}

/// Returns the class of a fate's pattern, and its words.
fn describe_fate(fate: Fate) -> (&'static str, &'static str) {
    match fate {
        Fate::Safe => ("applied", phrase!("puzzle.fate.safe").text()),
        Fate::CanBeLost => ("stored", phrase!("puzzle.fate.lost").text()),
        Fate::Undecided => ("unjudged", phrase!("puzzle.fate.undecided").text()),
    }
}
