//! Finds out which number of an entry like `(2, 1)` is its term, and puts the entry at its index.

use super::entries::{Cell, Content, Entry};
use super::vocabulary::{counts_up, quote};
use crate::puzzle::table::{MAX_ENTRIES, MAX_TERM, Table};
use crate::words::language::{Phrase, phrase};

/// An entry has at most three numbers: its index, its term and a numeric command.
const MAX_NUMBERS: usize = 3;

/// Decides which number of each entry is its term, and moves each entry that states an index to that index in its log.
///
/// # Errors
/// If the entries are written in different ways, no number can be the index, or an index is too high or occurs twice.
pub(super) fn place_entries(
    contents: &mut [Content],
    table: &Table,
    notes: &mut Vec<Phrase>,
) -> Result<(), Phrase> {
    notes.extend(describe_possible_indexes(contents));
    for entry in entries_of(contents).filter(|entry| entry.numbers.len() == 1) {
        match entry.term {
            None => entry.term = entry.numbers.pop(),
            Some(_) if entry.index.is_none() => entry.index = entry.numbers.pop(),
            Some(_) => {}
        }
    }
    let all = contents
        .iter()
        .enumerate()
        .flat_map(|(server, it)| it.cells.iter().filter_map(move |it| Some((server, it.entry()?))));
    if let Some((server, example)) =
        all.clone().find(|(_, entry)| entry.term.is_none() && !entry.numbers.is_empty())
    {
        let (s, word, count) = (table.name(server), quote(&example.text), example.numbers.len());
        if let Some((other, odd)) = { all }.find(|(_, entry)| entry.numbers.len() != count) {
            return Err(phrase!(
                "puzzle.read.mixed",
                s = table.name(other),
                word = quote(&odd.text),
                other = word
            ));
        }
        let order =
            choose_order(contents, count).ok_or(phrase!("puzzle.read.no_index", s = s, word = &word))?;
        let [index, term] = [order.index, Some(order.term)].map(|at| at.map(|at| example.numbers[at]));
        notes.push(match (index, order.index < Some(order.term)) {
            (Some(index), true) => {
                phrase!("puzzle.read.index_term", word = word, index = index, term = term.unwrap_or(0))
            }
            (Some(index), false) => {
                phrase!("puzzle.read.term_index", word = word, index = index, term = term.unwrap_or(0))
            }
            (None, _) => phrase!("puzzle.read.term_value", word = word, term = term.unwrap_or(0)),
        });
        entries_of(contents).for_each(|entry| order.apply(entry));
    }
    move_to_indexes(contents, table, notes)
}

/// Returns a note if every log is like `1:a 2:b 3:c`. The numbers are read as terms, but may be meant as indexes.
fn describe_possible_indexes(contents: &[Content]) -> Option<Phrase> {
    let first = *contents.iter().flat_map(|it| &it.cells).find_map(Cell::entry)?.numbers.first()?;
    let mut example = None;
    for content in contents {
        for (at, cell) in content.cells.iter().enumerate() {
            let Some(entry) = cell.entry() else { continue };
            let is_unmarked = entry.term.is_none() && entry.index.is_none();
            if !is_unmarked || entry.command.is_none() || entry.numbers != [first.saturating_add(at)] {
                return None;
            }
            example = example.or((at > 0).then_some(entry));
        }
    }
    example.map(|entry| phrase!("puzzle.read.maybe_index", word = quote(&entry.text), n = entry.numbers[0]))
}

fn entries_of(contents: &mut [Content]) -> impl Iterator<Item = &mut Entry> {
    let cells = contents.iter_mut().flat_map(|content| &mut content.cells);
    cells.filter_map(|cell| if let Cell::Entry(entry) = cell { Some(entry) } else { None })
}

/// The positions of the index and the term among an entry's numbers. A further number is its command.
struct Order {
    /// `None` if the entries have no index.
    index: Option<usize>,
    term: usize,
}

impl Order {
    fn apply(&self, entry: &mut Entry) {
        for (at, number) in std::mem::take(&mut entry.numbers).into_iter().enumerate() {
            match at {
                _ if at == self.term => entry.term = Some(number),
                _ if Some(at) == self.index => entry.index = Some(number),
                _ => entry.command.get_or_insert_default().push_str(&number.to_string()),
            }
        }
    }
}

/// Decides which of the `count` numbers of an entry is the index and which is the term; `None` if no order fits. The
/// index is preferably the number that counts 1, 2, 3 along every log. If two numbers do, as in `(1,1) (2,2)`, they are
/// equal in every entry, so the choice doesn't matter.
fn choose_order(contents: &[Content], count: usize) -> Option<Order> {
    let column = |at: usize| {
        let logs = contents.iter().map(move |it| {
            it.cells.iter().filter_map(|it| Some(it.entry()?.numbers[at])).collect::<Vec<_>>()
        });
        logs.filter(|log| !log.is_empty()).collect::<Vec<_>>()
    };
    let columns: Vec<Vec<Vec<usize>>> = (0..count).map(column).collect();
    let counts_from = |at: usize, first: usize| {
        columns[at].iter().all(|log| log[0] == first && (log.len() == 1 || counts_up(log)))
    };
    let rises = |at: usize| {
        columns[at].iter().any(|log| log[0] == 1)
            && columns[at]
                .iter()
                .all(|log| log.is_sorted_by(|a, b| a < b) && log[log.len() - 1] <= MAX_ENTRIES)
    };
    let may_be_terms = |at: &usize| columns[*at].iter().flatten().all(|term| *term <= MAX_TERM);
    let find = |test: &dyn Fn(usize) -> bool| (0..count).find(|at| test(*at));
    let index = find(&|at| counts_from(at, 1))
        .or_else(|| find(&|at| counts_from(at, 0)))
        .or_else(|| {
            find(&|at| counts_from(at, columns[at][0][0]) && columns[at].iter().any(|log| log.len() > 1))
        })
        .or_else(|| find(&rises));
    let terms: Vec<usize> = (0..count).filter(may_be_terms).collect();
    match (terms.iter().find(|at| Some(**at) != index), index) {
        _ if count > MAX_NUMBERS => None,
        (Some(term), Some(_)) => Some(Order { index, term: *term }),
        // Without an index, a number that is too large for a term is a command. Test programs print `{1 100} {1 205}`.
        _ if terms.len() == 1 && count == 2 => Some(Order { index: None, term: terms[0] }),
        _ => None,
    }
}

/// Moves each entry that states an index to that position in its log. All indexes are shifted so that the lowest index
/// in the table becomes 1.
fn move_to_indexes(contents: &mut [Content], table: &Table, notes: &mut Vec<Phrase>) -> Result<(), Phrase> {
    let Some(first) = entries_of(contents).filter_map(|entry| entry.index).min() else { return Ok(()) };
    notes.extend((first != 1).then(|| phrase!("puzzle.read.renumbered", first = first)));
    for (server, content) in contents.iter_mut().enumerate() {
        let s = table.name(server);
        for entry in std::mem::take(&mut content.cells).iter().filter_map(Cell::entry) {
            let at = entry.index.map_or(content.cells.len(), |index| index - first);
            if at >= MAX_ENTRIES {
                return Err(phrase!("puzzle.read.entries", s = s, max = MAX_ENTRIES));
            }
            content.cells.resize(content.cells.len().max(at + 1), Cell::Gap);
            if std::mem::replace(&mut content.cells[at], Cell::Entry(entry.clone())).entry().is_some() {
                return Err(phrase!("puzzle.read.twice", s = s, index = at + first));
            }
        }
    }
    Ok(())
}
