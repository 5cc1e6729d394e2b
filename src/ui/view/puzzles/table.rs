//! A puzzle's logs in the page's log drawing. An entry is filled if it is safe, in either wording.

use yew::prelude::*;

use crate::facts::Status;
use crate::puzzle::{Answer, Fate, Log, Safety, Table};
use crate::raft::{Index, ServerId, Term};
use crate::story::log::{Column, Face, Label, LogCell, LogGroup, LogLine, LogTable, Margins, name_term};
use crate::ui::state::features::puzzles::marks::{find_remark, list_fates, name_fate};
use crate::ui::view::logs::row::RowNotes;
use crate::ui::view::logs::table::draw_puzzle;
use crate::words::language::phrase;

/// Draws the logs with an answer's marks. Without `safety`, no entry is judged.
pub(super) fn view(table: &Table, answer: Option<&Answer>, safety: Option<&Safety>) -> Html {
    let notes = |(server, log): (usize, &Log)| {
        let remark = html! {
            if let Some((text, is_stressed)) = find_remark(table, answer, server) {
                <span class={is_stressed.then_some("stressed")}>{ text }</span>
            }
        };
        let marked = answer.and_then(|answer| answer.marked.as_deref());
        let entries = (1..=log.len()).map(|index| describe_entry(&log[..index], marked, safety)).collect();
        RowNotes { name: table.name(server), remark, entries }
    };
    let notes: Vec<RowNotes> = table.logs.iter().enumerate().map(notes).collect();
    html! {
        <div class="log">
            <div class="puzzle-rows" tabindex="0" role="group" aria-label={phrase!("log.title").text()}>
                { draw_puzzle(&lay_out(table), &notes) }
            </div>
            { for safety.map(legend) }
        </div>
    }
}

/// Draws a single log under a name.
pub(crate) fn draw_log(name: &str, log: Log) -> Html {
    view(&Table { labels: vec![name.into()], ..Table::of(vec![log]) }, None, None)
}

/// Gives each index a column of its own. The stylesheet sets their widths.
fn lay_out(table: &Table) -> LogTable {
    let column = |index| Column::of_box(Index(index), 0);
    let entry = |term: &usize| LogCell::Entry {
        term: Term(*term as u64),
        label: Label::Blank,
        face: Face { term: name_term(Term(*term as u64)), label: Label::Blank },
        key: None,
        status: Status::Stored,
        is_applied: false,
        is_unsynced: false,
        changes_members: false,
    };
    let line = |(log, id): (&Log, u16)| LogLine {
        servers: vec![ServerId(id)],
        cells: (0..table.width()).map(|at| log.get(at).map_or(LogCell::Missing, entry)).collect(),
        ..LogLine::default()
    };
    let group = LogGroup { rows: table.logs.iter().zip(1..).map(line).collect(), ..LogGroup::default() };
    let columns = (1..=table.width() as u64).map(column).collect();
    let margins = Margins { has_roles: true, ..Margins::default() };
    LogTable { columns, margins, has_terms: true, groups: vec![group], ..LogTable::default() }
}

/// Returns the classes of the entry with which `entry` ends, and its words for a screen reader.
fn describe_entry(entry: &[usize], marked: Option<&[usize]>, safety: Option<&Safety>) -> (Classes, String) {
    let (index, term, is_marked) = (entry.len(), entry[entry.len() - 1], marked == Some(entry));
    let (pattern, meaning) = match safety {
        _ if term == 0 => ("gap", ""),
        Some(safety) => describe_fate(safety.fate_of(entry)),
        None => ("stored", ""),
    };
    let place =
        if term == 0 { phrase!("puzzle.gap") } else { phrase!("puzzle.cell", index = index, term = term) };
    let words = [
        place.to_string().as_str(),
        meaning,
        if is_marked { phrase!("puzzle.cell.marked").text() } else { "" },
    ]
    .map(String::from);
    let words: Vec<String> = words.into_iter().filter(|it| !it.is_empty()).collect();
    (classes!(pattern, is_marked.then_some("chosen-entry")), words.join(", "))
}

fn legend(safety: &Safety) -> Html {
    let item = |(pattern, meaning): (&'static str, &'static str)| html! { <li><i class={classes!("entry", pattern)}></i>{ meaning }</li> };
    html! { <ul class="fates">{ for list_fates(safety).map(describe_fate).map(item) }</ul> }
}

/// Returns the class of a fate's pattern, and its words.
fn describe_fate(fate: Fate) -> (&'static str, &'static str) {
    let pattern = match fate {
        Fate::Safe => "committed",
        Fate::CanBeLost => "stored",
        Fate::Undecided => "stored undecided",
    };
    (pattern, name_fate(fate))
}
