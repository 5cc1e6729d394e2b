//! The logs and the data in words, for screen readers. The History itself only draws them.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::recording::Frame;
use crate::store::shown;
use crate::story::data::{Data, DataLine, Sight};
use crate::story::log::{Fill, LogCell, LogLine, LogTable, Room};
use crate::ui::view::logs::row::describe_entry;
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// The width of the log table whose entries are described, in characters.
const MAX_LOG_LETTERS: usize = 80;
const MAX_DATA_LINES: usize = 8;

/// Lists the newest entries and values, out of sight. Equal logs are described once.
pub(crate) fn view(frame: &Frame, is_quiz: bool) -> Html {
    let room =
        Room { letters: MAX_LOG_LETTERS, is_quiz, has_paper_words: has_paper_words(), ..Room::default() };
    let table = LogTable::of(&frame.cluster, room);
    let logs = table.groups.iter().flat_map(|group| &group.rows).map(|row| describe_log(row, &table));
    let sight = Sight { lines: MAX_DATA_LINES, is_quiz, ..Sight::default() };
    let data = Data::of(&frame.cluster, !frame.violations.is_empty(), &sight);
    let paragraph = |text: String| html! { <p>{ text }</p> };
    html! {
        <div class="out-of-sight history-holdings">
            <h2>{ phrase!("log.title").text() }</h2>
            <div>{ for logs.map(paragraph) }</div>
            <h2>{ phrase!("data.title").text() }</h2>
            if !is_quiz { <p>{ &data.verdict }</p> }
            <div>{ for data.lines.iter().map(describe_value).map(paragraph) }</div>
        </div>
    }
}

fn describe_log(row: &LogLine, table: &LogTable) -> String {
    let mut parts = Vec::new();
    if row.spans.iter().any(|span| span.fill == Fill::Snapshot) {
        parts.push(phrase!("log.snapshot").to_string());
    }
    for (cell, column) in row.cells.iter().zip(&table.columns) {
        if matches!(cell, LogCell::Entry { .. } | LogCell::Past { .. }) {
            parts.push(describe_entry(cell, column, row.conflict.is_some_and(|from| from <= column.index)));
        }
    }
    if parts.is_empty() {
        parts.push(phrase!("count.entries", n = row.end).to_string());
    }
    format!("{}: {}", list_servers(&row.servers), parts.join("; "))
}

fn describe_value(line: &DataLine) -> String {
    let value = line.value.as_ref().map(|value| format!(" = {value}")).unwrap_or_default();
    let holders = if line.holders.is_empty() { "0".into() } else { list_servers(&line.holders) };
    format!("{}{value} {} ({} {holders})", shown::whole(&line.key), line.remark, phrase!("data.held_by"))
}

fn list_servers(servers: &[ServerId]) -> String {
    servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", ")
}
