//! Reads a table of logs as people type it, or paste it from slides, Markdown, a program's output or a spreadsheet.
//!
//! Whatever is skipped or guessed is reported in the table's `notes`, and a word that isn't understood is an error.
//! This way, users notice when the table that was read isn't the one that they meant. The modules below are listed in
//! the order in which they process the text.
//!
//! `docs/puzzles.md` lists the usual forms. These are read too:
//!
//! - several logs on one line: `S1: 1 2  S2: 1`, `[1, 2] [1]` or `1 2; 1`;
//! - a program's log with a dummy first entry, which is skipped: `[{0 <nil>} {1 101}]` or `[(None, -1), (5, 1)]`;
//! - a table with the columns *Server*, *Index* and *Term*, in which each line is one entry.
//!
//! A single log counts as one of three, with the other two unknown.

mod lines;

mod columns;

mod labels;

mod captions;

mod tokens;

mod entries;

mod lost_cells;

mod dummies;

mod pairs;

mod vocabulary;

use super::table::{Clash, Log, MAX_ENTRIES, MAX_SERVERS, MAX_TERM, Table};
use crate::words::language::{Phrase, phrase};
use entries::{Cell, Content, Entry};
use labels::Row;
use vocabulary::{DOWN_WORDS, LEADER_WORDS, quote};

const MAX_TEXT_BYTES: usize = 10_000;

impl Table {
    /// Reads a table in any of the notations that this module knows.
    ///
    /// # Errors
    /// A message that names the word that isn't understood, or the limit that is exceeded.
    pub fn read(text: &str) -> Result<Table, Phrase> {
        let mut table = Table::read_as_written(text)?;
        if table.logs.len() == 1 {
            table.logs.resize(3, Log::new());
            table.labels.clear();
            table.unknown.extend([1, 2]);
            table.notes.push(phrase!("puzzle.read.single").to_string());
        }
        Ok(table)
    }

    /// Reads a table like [`Table::read`], but takes a single log as a cluster of one server.
    ///
    /// # Errors
    /// As for [`Table::read`].
    pub fn read_as_written(text: &str) -> Result<Table, Phrase> {
        if text.len() > MAX_TEXT_BYTES {
            return Err(phrase!("puzzle.read.long", servers = MAX_SERVERS, entries = MAX_ENTRIES));
        }
        let mut notes = Vec::new();
        // The page draws a term with the letter of its language, if that has one.
        let letter = phrase!("label.term.short", term = "").to_string().parse().unwrap_or('t');
        let text = lines::replace_term_letter(text, letter);
        let lines = columns::keep_logs(lines::split(&text), &mut notes);
        let rows = captions::keep_logs(labels::split_rows(&lines)?, &mut notes)?;
        match rows.len() {
            0 => return Err(phrase!("puzzle.read.nothing")),
            1..=MAX_SERVERS => {}
            n => return Err(phrase!("puzzle.read.servers", n = n, max = MAX_SERVERS)),
        }
        let labels = labels::choose_labels(&rows);
        notes.extend(labels.is_none().then(|| phrase!("puzzle.read.same_labels")));
        let mut table = Table { labels: labels.unwrap_or_default(), ..Table::default() };
        let mut contents = entries::read(&rows, &table, &mut notes)?;
        pairs::place_entries(&mut contents, &table, &mut notes)?;
        for (row, content) in rows.iter().zip(&contents) {
            if let Some(word) = lost_cells::find_cell_in_label(row, &rows) {
                return Err(phrase!(
                    "puzzle.read.word",
                    s = table.name(table.logs.len()),
                    word = quote(word)
                ));
            }
            notes.extend(describe_ignored_parts(row, content, &table.name(table.logs.len())));
            table.add_log(row, content)?;
        }
        table.clash = find_clash(&contents);
        table.notes = notes.iter().map(Phrase::to_string).collect();
        Ok(table)
    }

    fn add_log(&mut self, row: &Row, content: &Content) -> Result<(), Phrase> {
        let server = self.logs.len();
        let s = self.name(server);
        let term_of = |cell: &Cell| match cell.entry().map(|entry| (entry.term, entry)) {
            None => Ok(0),
            Some((Some(term @ 1..=MAX_TERM), _)) => Ok(term),
            Some((Some(0), _)) => Err(phrase!("puzzle.read.zero", s = &s)),
            Some((Some(_), Entry { text, .. })) => {
                Err(phrase!("puzzle.read.term", s = &s, word = quote(text), max = MAX_TERM))
            }
            Some((None, Entry { text, .. })) => {
                Err(phrase!("puzzle.read.no_term", s = &s, word = quote(text)))
            }
        };
        let mut log: Log = content.cells.iter().map(term_of).collect::<Result<_, _>>()?;
        log.truncate(log.iter().rposition(|term| *term > 0).map_or(0, |last| last + 1));
        if log.len() > MAX_ENTRIES {
            return Err(phrase!("puzzle.read.entries", s = s, max = MAX_ENTRIES));
        }
        if content.is_unknown && !log.is_empty() {
            return Err(phrase!("puzzle.read.partly_unknown", s = s));
        }
        self.unknown.extend(content.is_unknown.then_some(server));
        self.down.extend((content.is_down || row.label_has(DOWN_WORDS)).then_some(server));
        self.logs.push(log);
        Ok(())
    }
}

/// Returns notes on what a row says but the table ignores. `s` is the server's name.
fn describe_ignored_parts(row: &Row, content: &Content, s: &str) -> Vec<Phrase> {
    let remarks = row.remark.iter().chain(&content.remarks);
    let remarks = remarks.map(|remark| phrase!("puzzle.read.remark", s = s, word = quote(remark)));
    let is_down = content.is_down || row.label_has(DOWN_WORDS);
    let has_no_log = vocabulary::words(&row.rest).all(|word| vocabulary::is_among(word, DOWN_WORDS));
    let others = [
        (is_down && has_no_log).then(|| phrase!("puzzle.read.down", s = s)),
        (content.leads || row.label_has(LEADER_WORDS)).then(|| phrase!("puzzle.read.leader", s = s)),
        row.has_wide_space().then(|| phrase!("puzzle.read.spaces", s = s)),
        content.has_crowded_cell.then(|| phrase!("puzzle.read.cells", s = s)),
    ];
    others.into_iter().flatten().chain(remarks).collect()
}

/// Finds the first two entries that have the same index and term, but different commands.
fn find_clash(contents: &[Content]) -> Option<Clash> {
    let entry = |server: usize, at: usize| {
        let entry = contents[server].cells.get(at)?.entry()?;
        entry.term.zip(entry.command.as_ref())
    };
    let pairs = || (0..contents.len()).flat_map(|server| (0..server).map(move |other| (server, other)));
    (0..MAX_ENTRIES).find_map(|at| {
        let differ = |&(server, other): &(usize, usize)| {
            entry(server, at).zip(entry(other, at)).is_some_and(|(a, b)| a.0 == b.0 && a.1 != b.1)
        };
        pairs().find(differ).map(|(server, other)| Clash { server, other, index: at + 1 })
    })
}
