//! Reads a spreadsheet with named columns, such as `Server, Role, Log`, and keeps only the labels and the log entries.

use super::vocabulary::*;
use crate::words::language::{Phrase, phrase};

/// What a column holds, according to its heading.
#[derive(Clone, Copy, PartialEq)]
enum Column {
    Label,
    /// Each cell is a server's entry at this log index.
    Entry(usize),
    /// Each cell is a server's whole log.
    Log,
    Index,
    Term,
    Command,
    Other,
}

/// Finds the first line that names the columns, and rewrites the lines below it as plain rows like `S1: |1|1|2`. If no
/// line names the columns, returns the lines unchanged.
pub(super) fn keep_logs(mut lines: Vec<String>, notes: &mut Vec<Phrase>) -> Vec<String> {
    let find = |(at, line): (usize, &String)| {
        CELL_ENDS.into_iter().find_map(|end| Some((at, end, read_heading(&split_cells(line, end))?)))
    };
    let Some((at, end, columns)) = lines.iter().enumerate().find_map(find) else { return lines };
    let table = lines.split_off(at);
    let rows: Vec<Vec<&str>> = table.iter().map(|line| split_cells(line, end)).collect();
    let has_line_per_entry = columns.contains(&Column::Index);
    let is_skipped = |column: &Column| match column {
        Column::Label | Column::Entry(_) | Column::Log | Column::Index => false,
        Column::Term | Column::Command => !has_line_per_entry,
        Column::Other => true,
    };
    let skipped =
        columns.iter().zip(&rows[0]).filter(|(column, name)| is_skipped(column) && !name.is_empty());
    notes.extend(skipped.map(|(_, name)| phrase!("puzzle.read.column", word = quote(name))));
    let indexes =
        columns.iter().filter_map(|it| if let Column::Entry(index) = it { Some(index) } else { None });
    let indexes: Vec<String> = indexes.map(usize::to_string).collect();
    lines.extend((!indexes.is_empty()).then(|| format!("index {}", indexes.join(" "))));
    let mut logs: Vec<(&str, String)> = Vec::new();
    for (row, line) in rows.iter().zip(&table).skip(1) {
        let (label, log) = read_row(&columns, row);
        match logs.iter_mut().find(|(known, _)| has_line_per_entry && *known == label) {
            Some((_, earlier)) => *earlier += &log,
            None if row.len() == 1 => logs.push(("", line.clone())),
            None if label.is_empty() => logs.push((label, log)),
            None => logs.push((label, format!("{}: {log}", label.trim_end_matches(':')))),
        }
    }
    lines.extend(logs.into_iter().map(|(_, line)| line));
    lines
}

fn split_cells(line: &str, end: char) -> Vec<&str> {
    let line = line.trim_matches(' ');
    let line = line.strip_prefix('|').unwrap_or(line);
    split_outside_brackets(line, |_, letter| letter == end)
        .into_iter()
        .map(|it| it.trim_matches(' '))
        .collect()
}

/// Returns what each column holds, if `cells` are a heading. Returns `None` if they aren't, and also for a heading with
/// only a label column and plain indexes, such as `Server, 1, 2, 3`, which the `captions` module handles.
fn read_heading(cells: &[&str]) -> Option<Vec<Column>> {
    let label =
        cells.iter().position(|cell| cell.split(['/', '\\', ' ']).any(|it| is_among(it, SERVER_WORDS)));
    let label =
        label.filter(|at| !cells[*at].contains(char::is_numeric)).or(cells[0].is_empty().then_some(0))?;
    let mut columns: Vec<Column> = cells.iter().map(|cell| read_column(cell)).collect();
    columns[label] = Column::Label;
    columns.truncate(cells.iter().rposition(|cell| !cell.is_empty())? + 1);
    let indexes: Vec<usize> = columns
        .iter()
        .filter_map(|it| if let Column::Entry(index) = it { Some(*index) } else { None })
        .collect();
    let is_plain = |(at, cell): (usize, &&str)| at == label || cell.is_empty() || read_number(cell).is_some();
    let has = |column| columns.contains(&column);
    let is_heading = match (has(Column::Index), has(Column::Log)) {
        (true, _) => has(Column::Term) && indexes.is_empty(),
        (false, true) => indexes.is_empty(),
        // The label column must have a name such as "Server", because a line like `, 1, 2, behind` may be a log.
        (false, false) => counts_up(&indexes) && !cells[label].is_empty(),
    };
    (is_heading && !cells.iter().enumerate().all(is_plain)).then_some(columns)
}

fn read_column(cell: &str) -> Column {
    let name = cell.trim_end_matches(|it: char| it.is_ascii_digit());
    let has = |list| words(name).any(|word| is_among(word, list));
    let is_state = is_among(&name.replace([' ', '_'], ""), STATE_WORDS) || has("last length");
    match read_number(&cell[name.len()..]) {
        Some(index) if name.is_empty() || has(INDEX_WORDS) || has("i e") => Column::Entry(index),
        Some(_) => Column::Other,
        None if is_state => Column::Other,
        None if has("entries entradas") => Column::Log,
        None if has(INDEX_WORDS) => Column::Index,
        None if has(LOG_WORDS) || has("terms") => Column::Log,
        None if has(TERM_WORDS) => Column::Term,
        None if has(COMMAND_WORDS) => Column::Command,
        None => Column::Other,
    }
}

/// Returns the label and the entries of a row.
fn read_row<'a>(columns: &[Column], cells: &[&'a str]) -> (&'a str, String) {
    let cell =
        |wanted| columns.iter().zip(cells).find(|(it, _)| **it == wanted).map_or("", |(_, cell)| *cell);
    let lacks_term =
        read_number(cell(Column::Index)).is_some() && !cell(Column::Term).contains(char::is_numeric);
    let log = if lacks_term {
        // An index alone is refused as an entry without a term.
        format!("(index={}) ", cell(Column::Index))
    } else if columns.contains(&Column::Index) {
        format!(
            "(index={}, term={}, command={}) ",
            cell(Column::Index),
            cell(Column::Term),
            cell(Column::Command)
        )
    } else {
        // Cells after the last heading continue the log: `S1,1,1,2` under `Server,Log`.
        let is_kept =
            |at: usize| columns.get(at).is_none_or(|it| matches!(it, Column::Entry(_) | Column::Log));
        let kept = cells.iter().enumerate().filter(|(at, _)| is_kept(*at));
        kept.map(|(_, cell)| format!("|{cell}")).collect()
    };
    (cell(Column::Label), log)
}
