//! Splits pasted lines into rows and cells.

use std::ops::Range;

use super::heading::Heading;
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
}

impl Row {
    fn new(lines: Range<usize>, cells: Vec<String>, delimiter: u8) -> Row {
        let may_be_prose = match delimiter {
            b',' | b';' => cells.iter().any(|cell| cell.starts_with(' ')),
            _ => delimiter == b':',
        };
        let has_code = cells.iter().any(|cell| has_code(cell));
        let heading = if has_code { None } else { Heading::read(&cells) };
        Row { lines, cells, may_be_prose, has_code, heading }
    }

    pub fn has_cells(&self) -> bool {
        self.cells.len() > 1
    }

    pub fn has_text(&self) -> bool {
        self.cells.iter().any(|cell| cell.contains(char::is_alphanumeric))
    }

    pub fn is_certain_heading(&self) -> bool {
        self.heading.as_ref().is_some_and(|heading| heading.is_certain)
    }

    /// Returns whether the row has one cell for codes, and another for text.
    pub fn has_cell_of_codes(&self) -> bool {
        let is_for_codes =
            |cell: &String| has_code(cell) && (cell.contains('\n') || split_words(cell).all(has_code));
        let is_for_text = |cell: &String| cell.contains(char::is_alphanumeric) && !has_code(cell);
        self.has_code && self.cells.iter().any(is_for_codes) && self.cells.iter().any(is_for_text)
    }

    pub fn is_part_of_mail(&self) -> bool {
        let text = self.cells[0].to_lowercase();
        let first = text.split(|letter: char| !letter.is_alphanumeric()).find(|word| !word.is_empty());
        MAIL_WORDS.split(' ').any(|word| Some(word) == first) || text.ends_with(" regards")
    }

    /// Returns whether the row is only a few capitalised words.
    pub fn may_be_name(&self) -> bool {
        let [text] = &self.cells[..] else { return false };
        let is_name = |word: &str| {
            !word.starts_with(char::is_lowercase)
                && word.chars().all(|it| it.is_alphabetic() || "-'’".contains(it))
        };
        text.split_whitespace().count() <= MAX_NAME_WORDS && text.split_whitespace().all(is_name)
    }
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
        } else if line.matches('"').count() % 2 == 1 {
            // In CSV, a quote after a space is a letter. People who type a table mean it as a quote.
            text += &line.replace(&format!("{narrow} \""), &format!("{narrow}\""));
        } else {
            text += line;
        }
        // The reader would skip an empty line, and so miscount the lines.
        text += if line.is_empty() { " \n" } else { "\n" };
    }
    let mut rows = parse(&text, range.start, narrow as u8, true);
    rows.retain(|row| row.has_cells() || !row.cells[0].trim().is_empty());
    rows
}

fn parse(text: &str, mut line: usize, delimiter: u8, has_quoting: bool) -> Vec<Row> {
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(delimiter)
        .quoting(has_quoting)
        .from_reader(text.as_bytes());
    let mut rows = Vec::new();
    let mut record = csv::StringRecord::new();
    let mut start = 0;
    // Reading can't fail: the text is UTF-8 in memory, and rows may have any length.
    while let Ok(true) = reader.read_record(&mut record) {
        let source = &text[start..reader.position().byte() as usize];
        let end = line + source.lines().count();
        if has_stray_quote(&record, source) {
            rows.extend(parse(source, line, delimiter, false));
        } else {
            rows.push(Row::new(line..end, record.iter().map(String::from).collect(), delimiter));
        }
        start += source.len();
        line = end;
    }
    rows
}

/// Returns whether a cell of several lines isn't properly quoted. Its opening quote has then swallowed other students' rows.
fn has_stray_quote(record: &csv::StringRecord, mut source: &str) -> bool {
    for cell in record.iter().filter(|cell| cell.contains('\n')) {
        // Spaces may follow the closing quote.
        let opened = format!("\"{}", cell.trim_end_matches(' ').replace('"', "\"\""));
        match source.split_once(&opened) {
            Some((_, rest)) if rest.trim_start_matches(' ').starts_with('"') => source = rest,
            Some(_) | None => return true,
        }
    }
    false
}
