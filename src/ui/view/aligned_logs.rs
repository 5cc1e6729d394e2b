//! Draws a message under a server's log, with one column for each index.

use yew::prelude::*;

use crate::raft::{Index, Term};
use crate::story::inside::logs::{AlignedLogs, Cell, Change, Line, LineKind};
use crate::story::log::name_term;
use crate::ui::base::term::hue;
use crate::words::language::{Phrase, phrase};

/// The highest index that fits above a cell of the usual width.
const MAX_SHORT_INDEX: u64 = 99;

/// Draws the lines under their indexes. A table with only a message has no indexes, because it stands under another table.
/// Also marks the cells at the `deciding` indexes, except in the log afterwards.
pub(crate) fn view_marking(logs: &AlignedLogs, deciding: &[Index]) -> Html {
    draw(logs, deciding, None)
}

/// Says whether the entry with an index and a term is committed, given whether the server believes it.
type Truth<'a> = &'a dyn Fn(Index, Term, bool) -> bool;

/// Like [`view_marking`]. With a `truth`, entries are filled if they are committed, and a mark shows the server's own
/// commitIndex. Without it, only what the server believes is known.
pub(crate) fn draw(logs: &AlignedLogs, deciding: &[Index], truth: Option<Truth>) -> Html {
    let has_log = logs.lines.iter().any(|line| !matches!(line.kind, LineKind::Candidate | LineKind::Entries));
    let has_long_indexes = logs.columns.iter().flatten().any(|index| index.0 > MAX_SHORT_INDEX);
    let heading = |column: &Option<Index>| match column {
        Some(index) => {
            html! { <th scope="col" class={classes!((*column == logs.marked).then_some("marked"))}>{ index.to_string() }</th> }
        }
        None => html! { <td>{ "…" }</td> },
    };
    html! {
        <table class={classes!("aligned-logs", has_long_indexes.then_some("long-indexes"))} data-quiet="">
            if has_log && !logs.columns.is_empty() {
                <tr class="indexes"><th scope="row">{ phrase!("log.index").text() }</th>{ for logs.columns.iter().map(heading) }</tr>
            }
            { for logs.lines.iter().map(|it| line(logs, it, deciding, truth)) }
        </table>
    }
}

fn line(logs: &AlignedLogs, line: &Line, deciding: &[Index], truth: Option<Truth>) -> Html {
    let deciding = if line.kind == LineKind::After { &[] } else { deciding };
    html! {
        <tr data-line={format!("{:?}", line.kind).to_lowercase()}>
            <th scope="row">{ logs.label(line.kind).text() }</th>
            if line.cells.iter().all(|it| *it == Cell::Empty) {
                <td class="no-entries">{ phrase!("inside.logs.empty").text() }</td>
            } else {
                { for logs.columns.iter().zip(&line.cells).map(|(index, it)| cell(*index, *it, deciding, truth)) }
            }
        </tr>
    }
}

fn cell(index: Option<Index>, cell: Cell, deciding: &[Index], truth: Option<Truth>) -> Html {
    let Some(index) = index else {
        return html! { <td>if cell != Cell::Empty { { "…" } }</td> };
    };
    let entry = |term: Term| phrase!("inside.entry", index = index, term = term);
    let mark = deciding.contains(&index).then_some("deciding");
    match cell {
        Cell::Empty => html! { <td class={mark}></td> },
        Cell::Unknown => html! { <td>{ "·" }</td> },
        Cell::InSnapshot(term) => term_cell(classes!("compacted"), term, &phrase!("log.snapshot")),
        Cell::Named(term) => {
            term_cell(classes!("named", mark), Some(term), &phrase!("inside.logs.named", entry = entry(term)))
        }
        Cell::Entry { term, is_committed, change } => {
            let (class, name) = match change {
                Some(Change::Deleted) => {
                    (Some("deleted"), phrase!("inside.logs.deleted", entry = entry(term)))
                }
                Some(Change::Added) => (Some("added"), phrase!("inside.logs.added", entry = entry(term))),
                None => (None, entry(term)),
            };
            let is_solid = truth.map_or(is_committed, |truth| truth(index, term, is_committed));
            let is_known = is_committed && truth.is_some();
            term_cell(
                classes!(
                    "held-entry",
                    is_solid.then_some("is-committed"),
                    is_known.then_some("is-known"),
                    class,
                    mark
                ),
                Some(term),
                &name,
            )
        }
    }
}

fn term_cell(class: Classes, term: Option<Term>, name: &Phrase) -> Html {
    let name = name.to_string();
    html! { <td class={classes!(class, term.map(hue))} aria-label={name.clone()} title={name}>{ term.map(name_term) }</td> }
}
