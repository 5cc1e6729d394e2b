//! Groups the pieces of each row into entries, gaps and remarks.

use super::labels::Row;
use super::tokens::{self, Field, Piece};
use super::vocabulary::*;
use super::{dummies, lost_cells};
use crate::puzzle::table::{MAX_ENTRIES, Table};
use crate::words::language::{Phrase, phrase};

/// If no row has more than one term, as in `S1: 1 add`, the word next to the term counts as a command only if it has at
/// most this many letters.
const MAX_LONE_COMMAND_LETTERS: usize = 3;
/// A marker: a piece whose field is `Field::Word(REMARK)` begins a remark, which lasts to the end of the row.
const REMARK: &str = "";

/// What a row says about one entry.
#[derive(Clone, Debug, Default)]
pub(super) struct Entry {
    /// The entry as the user wrote it, to be quoted in notes and errors.
    pub text: String,
    /// The numbers that aren't marked as a term or an index.
    pub numbers: Vec<usize>,
    pub term: Option<usize>,
    pub index: Option<usize>,
    pub command: Option<String>,
    /// If its command is a word such as `nil`, the number of `numbers` before that word.
    pub nil_at: Option<usize>,
}

#[derive(Clone, Debug)]
pub(super) enum Cell {
    /// An empty cell or a dash. The leading blanks that all rows share are indentation. Any other blank before an entry
    /// is a gap in the log.
    Blank,
    Gap,
    Entry(Entry),
}

/// What follows the label of a row.
#[derive(Debug, Default)]
pub(super) struct Content {
    pub cells: Vec<Cell>,
    /// The parts of the row that aren't entries and are skipped. Each is reported in a note.
    pub remarks: Vec<String>,
    pub is_unknown: bool,
    pub is_down: bool,
    pub leads: bool,
    /// Whether the entries are spread over several cells and one cell has more than one, as in `1 1 | 2`. The
    /// separators may then mean something else, so the table gets a note.
    pub has_crowded_cell: bool,
}

impl Cell {
    pub fn entry(&self) -> Option<&Entry> {
        if let Cell::Entry(entry) = self { Some(entry) } else { None }
    }
}

/// Reads the content of every row. If one row clearly shows a notation, such as brackets around each entry, the other
/// rows are read in that notation too. `table` only supplies the servers' names for errors.
///
/// # Errors
/// If a word is neither part of an entry nor a remark.
pub(super) fn read(rows: &[Row], table: &Table, notes: &mut Vec<Phrase>) -> Result<Vec<Content>, Phrase> {
    let (mut lists, remarks): (Vec<Vec<Piece>>, Vec<&str>) =
        rows.iter().map(|row| tokens::split(&row.rest)).unzip();
    notes.extend(describe_lone_pairs(&lists));
    let entry_brackets: Vec<char> = lists.iter().filter_map(|list| find_entry_bracket(list)).collect();
    for (server, list) in lists.iter_mut().enumerate() {
        open_list(list, &entry_brackets, &table.name(server))?;
    }
    if has_words_as_commands(&lists) {
        lists
            .iter_mut()
            .flatten()
            .filter(|it| is_lone_word(it))
            .for_each(|it| it.fields = vec![tokens::to_command(it.text)]);
    }
    let mut contents = Vec::new();
    for (server, (list, remark)) in lists.iter().zip(remarks).enumerate() {
        let mut content = Content::default();
        content
            .add_pieces(list, remark)
            .map_err(|word| phrase!("puzzle.read.word", s = table.name(server), word = quote(word)))?;
        contents.push(content);
    }
    let count_blanks = |content: &Content| content.cells.iter().position(|cell| !matches!(cell, Cell::Blank));
    let indent = contents.iter().filter_map(count_blanks).min().unwrap_or(0);
    contents.iter_mut().for_each(|content| drop(content.cells.drain(..indent.min(content.cells.len()))));
    dummies::find_commands(&mut contents);
    dummies::skip(&mut contents, table, notes)?;
    let example =
        contents.iter().flat_map(|it| &it.cells).filter_map(Cell::entry).find(|it| it.command.is_some());
    notes.extend(example.map(|entry| phrase!("puzzle.read.commands", word = quote(&entry.text))));
    Ok(contents)
}

/// Returns a note if every log is like `(1, 2)`, which may be one entry or two.
fn describe_lone_pairs(lists: &[Vec<Piece>]) -> Option<Phrase> {
    let pieces: Vec<Vec<&Piece>> =
        lists.iter().map(|list| list.iter().filter(|it| it.has_term()).collect()).collect();
    let is_pair = |piece: &Piece| {
        piece
            .group()
            .is_some_and(|(bracket, inside)| bracket != '[' && inside.iter().all(|it| it.group().is_none()))
            && matches!(piece.flatten()[..], [Field::Number(_), Field::Number(_)])
    };
    let first = pieces.iter().flatten().next()?;
    let are_pairs = pieces.iter().all(|row| row.len() < 2 && row.iter().all(|it| is_pair(it)));
    are_pairs.then(|| phrase!("puzzle.read.lone_pair", word = quote(first.text)))
}

/// Returns the bracket that a row puts around each of several entries, as in `(1,1) (2,1)`.
fn find_entry_bracket(list: &[Piece]) -> Option<char> {
    let mut brackets =
        list.iter().filter(|it| is_entry_group(it) && it.flatten().len() > 1).filter_map(Piece::group);
    let (first, _) = brackets.next()?;
    brackets.any(|(bracket, _)| bracket == first).then_some(first)
}

/// Returns whether a piece is a pair of brackets with terms inside, and isn't a remark such as `(on 2 of 3)`.
fn is_entry_group(piece: &Piece) -> bool {
    piece.group().is_some() && piece.has_term() && !is_remark_group(piece)
}

pub(super) fn is_remark_group(piece: &Piece) -> bool {
    let fields = piece.flatten();
    let is_word =
        |field: &&&Field| matches!(field, Field::Word(word) if word.starts_with(char::is_alphabetic));
    let is_state = matches!(fields.first(), Some(Field::Word(word)) if is_among(word, STATE_WORDS));
    let is_list = piece
        .group()
        .is_some_and(|(bracket, inside)| bracket == '[' || inside.iter().any(|it| it.group().is_some()));
    let words = fields.iter().filter(is_word).count();
    piece.group().is_some() && (is_state || words > 0 && !piece.has_term() || words > 1 && !is_list)
}

/// Replaces the brackets around a whole log by what they contain. `s` is the server's name.
///
/// # Errors
/// If the log goes on after the brackets.
fn open_list(list: &mut Vec<Piece>, entry_brackets: &[char], s: &str) -> Result<(), Phrase> {
    let Some(at) = list.iter().position(Piece::has_term) else { return Ok(()) };
    let Some((bracket, inside)) = list[at].group().filter(|_| is_entry_group(&list[at])) else {
        return Ok(());
    };
    let is_alike = |piece: &Piece| is_entry_group(piece) && piece.text.starts_with(bracket);
    let has_more =
        list[at + 1..].iter().take_while(|it| it.group().is_some() || !is_lone_word(it)).any(is_alike);
    let is_nested = inside.iter().any(is_entry_group);
    // Two numbers and one command, as in `(1, 1, x←3)`, are one entry with an index and a term, not a log.
    let count = |test: fn(&&Field) -> bool| list[at].flatten().into_iter().filter(test).count();
    let is_one_entry = count(|it| matches!(it, Field::Number(_))) == 2
        && count(|it| !matches!(it, Field::Number(_))) == 1
        && count(|it| matches!(it, Field::Command(_) | Field::Word(_))) == 1
        && bracket != '[';
    if is_nested && bracket == '['
        || !(has_more || entry_brackets.contains(&bracket) && !is_nested || is_one_entry)
    {
        let mut inside = inside.to_vec();
        // What follows the list is a remark, even if it has numbers.
        if let Some(after) = list[at + 1..].iter().find(|it| it.has_term()).filter(|_| !has_more) {
            let first = list[at + 1..].iter().find(|it| it.fields != [Field::CellEnd]).unwrap_or(after);
            if lost_cells::has_entry(&list[at + 1..], &list[at]) {
                return Err(phrase!(
                    "puzzle.read.mixed",
                    s = s,
                    word = quote(first.text),
                    other = quote(list[at].text)
                ));
            }
            inside.push(Piece { fields: vec![Field::Word(REMARK)], ..first.clone() });
            list.truncate(at + 1);
        }
        list.splice(at..=at, inside);
    }
    Ok(())
}

pub(super) fn is_lone_word(piece: &Piece) -> bool {
    let has_meaning =
        |word| [DOWN_WORDS, EMPTY_WORDS, LEADER_WORDS, FOLLOWER_WORDS].iter().any(|it| is_among(word, it));
    matches!(piece.flatten()[..], [Field::Word(word)] if word.starts_with(char::is_alphabetic) && !has_meaning(word))
}

/// Returns whether a piece is several words without spaces, like `up-to-date` or `hasn't`.
fn is_compound_word(piece: &Piece) -> bool {
    piece.fields.len() > 1
        && piece.text.starts_with(char::is_alphabetic)
        && piece.fields.iter().all(|field| matches!(field, Field::Word(_)))
}

/// Returns whether terms and words alternate in every row, as in `1 add 1 cmp` or `add 1 cmp 1`. The words are then
/// read as commands.
fn has_words_as_commands(lists: &[Vec<Piece>]) -> bool {
    let is_command = |piece: &Piece| is_lone_word(piece) || matches!(piece.fields[..], [Field::Command(_)]);
    let rows =
        lists.iter().map(|list| list.iter().filter(|it| it.has_term() || is_command(it)).collect::<Vec<_>>());
    let rows: Vec<Vec<&Piece>> = rows.filter(|row| !row.is_empty()).collect();
    let alternates = |row: &Vec<&Piece>| {
        row.len().is_multiple_of(2) && row.chunks(2).all(|pair| is_command(pair[0]) != is_command(pair[1]))
    };
    let is_short =
        |piece: &&Piece| piece.text.trim_matches(['(', ')']).chars().count() <= MAX_LONE_COMMAND_LETTERS;
    rows.iter().all(alternates)
        && (rows.iter().any(|row| row.len() > 2) || rows.len() > 1 && rows.iter().flatten().all(is_short))
}

impl Content {
    /// Adds a row's pieces and the remark after them. On failure, returns the text of the piece that isn't understood.
    fn add_pieces<'a>(&mut self, pieces: &[Piece<'a>], remark: &str) -> Result<(), &'a str> {
        // A separator right after the label, as in `S1 | 1 | 2`, ends the label's cell. It doesn't stand for an empty
        // cell.
        let pieces = &pieces[usize::from(pieces.first().is_some_and(|it| it.fields == [Field::CellEnd]))..];
        let end =
            pieces.iter().enumerate().position(|(at, _)| begins_remark(pieces, at)).unwrap_or(pieces.len());
        if let Some(cell) = lost_cells::find_cell_without_term(&pieces[..end]) {
            return Err(cell);
        }
        let mut entries_per_cell = Vec::new();
        for cell in pieces[..end].split(|piece| piece.fields == [Field::CellEnd]) {
            let before = self.cells.len();
            self.cells.extend(cell.is_empty().then_some(Cell::Blank));
            cell.iter().try_for_each(|piece| self.add_piece(piece))?;
            entries_per_cell.push(self.cells[before..].iter().filter_map(Cell::entry).count());
        }
        entries_per_cell.retain(|count| *count > 0);
        let has_repeats = pieces.iter().any(|piece| piece.text.contains('*'));
        self.has_crowded_cell =
            entries_per_cell.len() > 1 && entries_per_cell.iter().any(|it| *it > 1) && !has_repeats;
        self.add_remark(pieces.get(end).map_or(remark, |piece| piece.tail));
        Ok(())
    }

    fn add_piece<'a>(&mut self, piece: &Piece<'a>) -> Result<(), &'a str> {
        let has_entries = self.cells.iter().any(|cell| cell.entry().is_some());
        match piece.flatten()[..] {
            [] => self.cells.push(Cell::Blank),
            [Field::Word(dashes)] if dashes.starts_with('-') => self.cells.push(Cell::Blank),
            [Field::Word(gap)] if gap.starts_with('_') => self.cells.push(Cell::Gap),
            [Field::Word("?")] => self.is_unknown = true,
            [Field::Word(word)] if is_among(word, EMPTY_WORDS) => self.cells.push(Cell::Blank),
            [Field::Word(word)]
                if [DOWN_WORDS, LEADER_WORDS, FOLLOWER_WORDS].iter().any(|it| is_among(word, it)) =>
            {
                self.add_remark(piece.text);
            }
            [Field::Word(mark)] if has_entries && is_mark(mark) => self.add_remark(mark),
            [Field::Term(..)] if piece.text.starts_with("(term") && self.has_only_plain_terms() => {
                self.add_remark(piece.text)
            }
            [Field::Number(_), Field::Word(_)]
                if piece.text.starts_with('(') && self.has_only_plain_terms() =>
            {
                self.add_remark(piece.text);
            }
            _ if is_remark_group(piece) => self.add_remark(piece.text),
            _ => return self.add_entry(piece),
        }
        Ok(())
    }

    /// Returns whether there are entries, and each is a number and nothing else.
    fn has_only_plain_terms(&self) -> bool {
        let mut entries = self.cells.iter().filter_map(Cell::entry).peekable();
        entries.peek().is_some() && entries.all(|entry| read_number(&entry.text).is_some())
    }

    /// Adds an entry, or a part of one. A piece that is only an index or a command joins the previous entry if that
    /// entry still lacks one. Otherwise the piece begins a new entry, which the next term completes.
    fn add_entry<'a>(&mut self, piece: &Piece<'a>) -> Result<(), &'a str> {
        let (mut new, mut count, fields) =
            (Entry { text: piece.text.into(), ..Entry::default() }, 1, piece.flatten());
        for field in &fields {
            match field {
                Field::Number(number) => new.numbers.push(*number),
                Field::Term(term, times) if new.term.is_none() => (new.term, count) = (Some(*term), *times),
                Field::Index(index) if new.index.is_none() => new.index = Some(*index),
                Field::Command(command) => new.command.get_or_insert_default().push_str(command),
                Field::Word(mark) if fields.len() > 1 && is_mark(mark) => self.add_remark(mark),
                Field::Word(word) if piece.has_term() && *word != "-" && is_among(word, EMPTY_WORDS) => {
                    new.nil_at = Some(new.numbers.len());
                    new.command.get_or_insert_default().push_str(&word.to_lowercase());
                }
                Field::Word(word)
                    if piece.has_term() && word.starts_with(|it: char| it.is_alphabetic() || it == '\'') =>
                {
                    new.command.get_or_insert_default().push_str(&word.to_lowercase());
                }
                Field::Term(..) | Field::Index(_) | Field::Word(_) | Field::CellEnd | Field::Group(..) => {
                    return Err(piece.text);
                }
            }
        }
        new.command.take_if(|command| command.is_empty());
        match self.cells.last_mut() {
            Some(Cell::Entry(last)) if last.is_completed_by(&new) => last.merge(new),
            _ => self.cells.extend(vec![Cell::Entry(new); count.min(MAX_ENTRIES + 1)]),
        }
        Ok(())
    }

    /// Records a text that isn't an entry. A single word such as "down" or "leader" sets `is_down` or `leads`, and
    /// "follower" is ignored. Any other text is added to `remarks`.
    fn add_remark(&mut self, text: &str) {
        let said: Vec<&str> =
            text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
        match said[..] {
            [word] if is_among(word, DOWN_WORDS) => self.is_down = true,
            [word] if is_among(word, LEADER_WORDS) => self.leads = true,
            [word] if is_among(word, FOLLOWER_WORDS) => {}
            _ if words(text).next().is_none() || self.remarks.iter().any(|it| it == text) => {}
            _ => self.remarks.push(text.into()),
        }
    }
}

/// Returns whether a word is a sign with which people mark an entry, for example as committed.
pub(super) fn is_mark(word: &str) -> bool {
    word.starts_with(['*', '✓', '✔', '✗', '!', '†'])
}

/// Returns whether a remark begins at `pieces[at]` and takes up the rest of the row. A word between entries
/// (`1 foo 2`) or a placeholder (`1 2 x`) doesn't begin a remark, because it is probably a mistake.
fn begins_remark(pieces: &[Piece], at: usize) -> bool {
    let mut later = pieces[at + 1..].iter().filter(|it| it.fields != [Field::CellEnd]);
    let is_after_log = pieces[..at].iter().any(|it| it.has_term() || matches!(it.text, "-" | "?" | "[]"));
    let is_plain = |piece: &Piece| matches!(piece.fields[..], [Field::Number(_)]);
    match pieces[at].fields[0] {
        Field::Word(REMARK) => true,
        Field::Word(word) if is_among(word, STATE_WORDS) => is_after_log,
        Field::Word(word) if is_among(word, LEADER_WORDS) => is_after_log,
        Field::Word(_) if is_lone_word(&pieces[at]) || is_compound_word(&pieces[at]) => {
            let Piece { text, tail, .. } = pieces[at];
            let is_in_list = tail.matches(']').count() > tail.matches('[').count();
            let begins_sentence = later.next().is_some_and(|it| is_lone_word(it) && !is_placeholder(it.text));
            let is_cell = is_in_list || is_placeholder(text) && !begins_sentence;
            is_after_log && !is_cell && !lost_cells::has_entry(&pieces[at + 1..], &pieces[0])
        }
        // `term=3` after `1 1 2` is the server's current term.
        Field::Term(..) => {
            let mut earlier = pieces[..at].iter().filter(|it| it.has_term());
            let is_keyed =
                pieces[at].text.split(['=', ':', ' ']).next().is_some_and(|it| is_among(it, TERM_WORDS));
            is_keyed
                && is_after_log
                && earlier.all(is_plain)
                && !later.any(|it| matches!(it.fields[0], Field::Term(..)))
        }
        _ => false,
    }
}

impl Entry {
    fn has_term(&self) -> bool {
        self.term.is_some() || !self.numbers.is_empty()
    }

    /// Returns whether `part` can be merged into this entry: they don't both have a term, an index or a command.
    fn is_completed_by(&self, part: &Entry) -> bool {
        !(self.has_term() && part.has_term()
            || self.index.is_some() && part.index.is_some()
            || self.command.is_some() && part.command.is_some())
    }

    fn merge(&mut self, part: Entry) {
        self.text = format!("{} {}", self.text, part.text);
        self.numbers.extend(part.numbers);
        (self.term, self.index) = (self.term.or(part.term), self.index.or(part.index));
        self.command = self.command.take().or(part.command);
    }
}
