//! Splits pasted lines into rows and cells. This guesses what was meant, for text that is no valid table.

use std::ops::Range;

use super::doubt::{could_be_rows, mark_unclear};
use super::heading::Heading;
use super::quotes::{Shape, has_stray_quote, has_unpaired_quote};
use super::{is_code, is_damaged_code, split_words};

/// The first words of a mail's subject, greeting and farewell.
const MAIL_WORDS: &str =
    "subject from dear hi hello hey thanks thank regards cheers sincerely hola gracias saludos 老师好 谢谢";
const MAX_NAME_WORDS: usize = 4;

/// A line, or several lines if a quoted cell has line breaks.
pub(super) struct Row {
    /// The positions of its lines in the whole text, from 0.
    pub lines: Range<usize>,
    pub cells: Vec<String>,
    /// Whether its delimiters may be the punctuation of a sentence, as in `Here it is, CODE`.
    pub may_be_prose: bool,
    pub has_code: bool,
    /// What its cells would mean as a heading; `None` if it can't be one.
    pub heading: Option<Heading>,
    /// Whether quotes leave it unclear if this is a row, or a part of the row above.
    pub is_unclear: bool,
    /// Whether it is a properly quoted record whose lines could also be read as whole rows.
    pub needs_check: bool,
}

impl Row {
    pub fn new(lines: Range<usize>, cells: Vec<String>, delimiter: u8) -> Row {
        // A sentence would have a space before its code.
        let has_bare_code = cells.iter().skip(1).any(|cell| cell.split(' ').next().is_some_and(has_code));
        let may_be_prose = match delimiter {
            b',' | b';' => !has_bare_code && cells.iter().any(|cell| cell.starts_with(' ')),
            _ => delimiter == b':',
        };
        let has_code = cells.iter().any(|cell| has_code(cell));
        let heading = if has_code { None } else { Heading::read(&cells) };
        Row { lines, cells, may_be_prose, has_code, heading, is_unclear: false, needs_check: false }
    }

    /// Reads one line without regard to quotes.
    fn of_line(position: usize, line: &str, delimiter: u8) -> Row {
        let cells = line.split(char::from(delimiter)).map(String::from).collect();
        Row::new(position..position + 1, cells, delimiter)
    }

    pub(crate) fn has_cells(&self) -> bool {
        self.cells.len() > 1
    }

    pub fn has_text(&self) -> bool {
        self.cells.iter().any(|cell| cell.contains(char::is_alphanumeric))
    }

    pub(crate) fn is_certain_heading(&self) -> bool {
        self.heading.as_ref().is_some_and(|heading| heading.is_certain)
    }

    /// Returns whether the row has one cell for codes, and another for text.
    pub(crate) fn has_cell_of_codes(&self) -> bool {
        let is_for_codes =
            |cell: &String| has_code(cell) && (cell.contains('\n') || split_words(cell).all(has_code));
        let is_for_text = |cell: &String| cell.contains(char::is_alphanumeric) && !has_code(cell);
        self.has_code && self.cells.iter().any(is_for_codes) && self.cells.iter().any(is_for_text)
    }

    pub(crate) fn is_part_of_mail(&self) -> bool {
        is_part_of_mail(&self.cells[0])
    }

    /// Returns whether the row is only a few capitalised words.
    pub(crate) fn may_be_name(&self) -> bool {
        let [text] = &self.cells[..] else { return false };
        let is_name = |word: &str| {
            !word.starts_with(char::is_lowercase)
                && word.chars().all(|it| it.is_alphabetic() || "-'’".contains(it))
        };
        text.split_whitespace().count() <= MAX_NAME_WORDS && text.split_whitespace().all(is_name)
    }
}

/// Returns whether a text is a mail's subject, greeting or farewell.
pub(super) fn is_part_of_mail(text: &str) -> bool {
    let text = text.to_lowercase();
    let first = text.split(|letter: char| !letter.is_alphanumeric()).find(|word| !word.is_empty());
    MAIL_WORDS.split(' ').any(|word| Some(word) == first) || text.ends_with(" regards")
}

/// Returns whether a text has a code, which may be damaged.
pub(super) fn has_code(text: &str) -> bool {
    text.contains('.')
        && split_words(text).any(|word| is_code(word.trim_matches('`')) || is_damaged_code(word))
}

/// Returns the rows in a range of lines, without the blank lines.
pub(super) fn read(lines: &[&str], range: Range<usize>, delimiter: char) -> Vec<Row> {
    let narrow = match delimiter {
        '，' => ',',
        '；' => ';',
        '：' => ':',
        other => other,
    };
    let mut text = String::new();
    for line in &lines[range.clone()] {
        if narrow != delimiter {
            text += &line.replace(delimiter, &format!("{narrow} "));
        } else if has_unpaired_quote(line) {
            // In CSV, a quote after a space is a letter. People who type a table mean it as a quote.
            text += &line.replace(&format!("{narrow} \""), &format!("{narrow}\""));
        } else {
            text += line;
        }
        // The reader would skip an empty line, and so miscount the lines.
        text += if line.is_empty() { " \n" } else { "\n" };
    }
    let mut rows = parse(&text, range.start, narrow as u8);
    rows.retain(|row| row.has_cells() || !row.cells[0].trim().is_empty());
    mark_unclear(&mut rows);
    rows
}

fn parse(text: &str, first_line: usize, delimiter: u8) -> Vec<Row> {
    let shape = Shape::of(text, delimiter.into());
    let mut rows: Vec<Row> = Vec::new();
    let mut rest = text;
    // The latest line with a quote that is never closed, as long as further lines may belong to its row.
    let mut opened = None;
    let mut reader = open_reader(rest, delimiter);
    let mut record = csv::StringRecord::new();
    let mut start = 0;
    // Reading can't fail: the text is UTF-8 in memory, and rows may have any length.
    while let Ok(true) = reader.read_record(&mut record) {
        let source = &rest[start..reader.position().byte() as usize];
        let position = rows.last().map_or(first_line, |row| row.lines.end);
        let line = source.lines().next().unwrap_or_default();
        // A line that opens a cell of its own isn't inside another cell.
        opened = opened.filter(|_| !record.iter().any(|cell| cell.contains('\n')));
        let may_continue = opened.is_some_and(|opened| shape.may_continue(opened, line));
        opened = opened.filter(|_| !shape.is_whole_row(line));
        let first = rows.len();
        let lines: Vec<&str> = source.lines().collect();
        if has_stray_quote(&record, source) {
            // The quote that seemed to close the cell may open another, so read again from the next line.
            rows.push(Row::of_line(position, line, delimiter));
            opened = Some(line);
            rest = &rest[start + line.len() + 1..];
            reader = open_reader(rest, delimiter);
        } else if shape.has_joined_rows(&record, &lines) {
            for (offset, line) in source.lines().enumerate() {
                rows.push(Row { is_unclear: offset > 0, ..Row::of_line(position + offset, line, delimiter) });
            }
        } else {
            let cells = record.iter().map(String::from).collect();
            let needs_check = could_be_rows(&lines, delimiter.into(), record.len().max(2));
            rows.push(Row { needs_check, ..Row::new(position..position + lines.len(), cells, delimiter) });
        }
        let row = &mut rows[first];
        row.is_unclear = row.has_code && (may_continue || shape.closes_unopened_cell(line));
        start = reader.position().byte() as usize;
    }
    rows
}

pub(super) fn open_reader(text: &str, delimiter: u8) -> csv::Reader<&[u8]> {
    csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(delimiter)
        .from_reader(text.as_bytes())
}
