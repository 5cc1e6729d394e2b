//! Finds result codes in pasted text: a mail, a chat, a spreadsheet or a list of a whole class.
//!
//! Codes are found word by word, so none is lost however the text is laid out. Then `table` says which row each belongs to.
//! Any line with text that is left over is listed as skipped, so no student is lost if a table isn't recognised.

mod doubt;
mod heading;
mod labels;
mod quotes;
#[cfg(test)]
mod random_tables;
mod records;
mod roles;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod valid;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::code::{Code, MAX_CODE_BYTES};
pub(super) use labels::MAX_SHORT_CELL_CHARS;
pub(super) use records::{Field, MAX_COLUMNS, Record};
pub(super) use roles::{Role, asks_for_half_a_name, is_chinese};
use table::{DELIMITERS, Tables};

/// Minimum number of characters after the dot in a code.
const MIN_PAYLOAD_CHARS: usize = 12;
/// A word with this many base64 characters after a dot is a damaged code, whatever comes before the dot.
const MIN_TELLTALE_CHARS: usize = 32;
/// The maximum number of pieces into which line breaks may have cut a code.
const MAX_PIECES: usize = 1_000;
/// Maximum length of a word in a label. Longer words are taken to be fragments of a damaged code.
const MAX_WORD_CHARS: usize = 40;
/// Each code of a row has a copy of the label, so this limit keeps the memory linear.
const MAX_LABEL_CHARS: usize = 300;
/// A skipped line with more words is a sentence, and not the name for the codes under it.
const MAX_NAME_LINE_WORDS: usize = 7;

/// A code in a pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// Usually the student's name. Outside a table, the other words on the code's line, or else, if that line has no
    /// cells, the closest line of words above it. Empty if quotes leave it unclear which row the code is in.
    pub label: String,
    /// The code, which may be damaged; empty for a table's row that has none.
    pub code: String,
}

impl Submission {
    /// Returns the name of the challenge, with which the code begins.
    pub fn challenge(&self) -> &str {
        self.code.split('.').next().unwrap_or_default()
    }
}

/// Who has handed in a submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Author {
    /// The submission's row, which all codes of that row share.
    pub(super) record: Arc<Record>,
    /// Whether the submission's record could also be read as several rows.
    pub is_doubtful: bool,
}

/// What a class has handed in.
#[derive(Debug, Default)]
pub struct Class {
    pub submissions: Vec<Submission>,
    /// The author of each submission.
    pub authors: Vec<Author>,
    /// The lines with text that belong to no submission, each with its number, from 1.
    pub skipped: Vec<(usize, String)>,
    /// The lines whose codes have no label because quotes leave their row unclear, numbered in the same way.
    pub unclear: Vec<(usize, String)>,
    /// The records that are credited, although each of their lines could be a row, with the number of the first line.
    pub doubtful: Vec<(usize, String)>,
}

/// The codes that begin on one line.
struct CodeLine {
    /// That line and those onto which its codes wrap, from 0.
    lines: Range<usize>,
    codes: Vec<String>,
    label: String,
    /// The line from which the label was taken.
    label_line: usize,
}

/// Returns the codes in a text, without line breaks and surrounding punctuation.
pub fn codes(text: &str) -> Vec<String> {
    find_codes(&clean(text)).into_iter().flat_map(|line| line.codes).filter(|code| is_code(code)).collect()
}

/// Returns the codes in a text, each with its label. Damaged codes, and a table's rows without a code, are included, so
/// that they can be refused.
pub fn submissions(text: &str) -> Vec<Submission> {
    read_class(text).submissions
}

/// Returns a text's [`submissions`], and the lines that were skipped or are unclear.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn read_class(text: &str) -> Class {
    let cell_text = clean_cells(text);
    let tables = Tables::read(&cell_text.lines().collect::<Vec<_>>());
    let text = cell_text.replace('\\', "");
    let lines: Vec<&str> = text.lines().collect();
    let mut student_at = vec![None; lines.len()];
    for student in tables.students.iter().filter(|student| student.has_cells) {
        student_at[student.lines.clone()].fill(Some(student));
    }
    let quote = |line: usize| (line + 1, shorten(lines[line].replace('\t', " ").trim(), line));
    let mut is_reported = vec![false; lines.len()];
    let mut found = Vec::new();
    let mut unclear = Vec::new();
    for line in find_codes(&text) {
        let start = line.lines.start;
        let (label, label_lines) = match student_at[start] {
            _ if tables.unclear.contains(&start) => {
                unclear.push(quote(start));
                (String::new(), 0..0)
            }
            Some(student) => (shorten(&student.label, student.lines.start), student.lines.clone()),
            None if line.label_line < start && tables.exported.contains(&line.label_line) => {
                (String::new(), 0..0)
            }
            None => (line.label, line.label_line..line.label_line + 1),
        };
        is_reported[label_lines].fill(true);
        is_reported[line.lines].fill(true);
        found.extend(line.codes.into_iter().map(|code| (start, Submission { label: label.clone(), code })));
    }
    for student in &tables.students {
        let is_reported = &mut is_reported[student.lines.clone()];
        if !is_reported.contains(&true) {
            is_reported.fill(true);
            let label = shorten(&student.label, student.lines.start);
            found.push((student.lines.start, Submission { label, code: String::new() }));
        }
    }
    found.sort_by_key(|(line, _)| *line);
    let skipped = (0..lines.len()).filter(|line| !is_reported[*line] && has_text(lines[*line]));
    let quote_record = |record: &Range<usize>| {
        (record.start + 1, shorten(&lines[record.clone()].join(" ↵ ").replace('\t', " "), record.start))
    };
    let doubtful_lines: BTreeSet<usize> = tables.doubtful.iter().cloned().flatten().collect();
    let mut authors: Vec<Author> = Vec::new();
    let mut previous = None;
    for (line, Submission { label, code }) in &found {
        let student = student_at[*line].filter(|_| !tables.unclear.contains(line));
        let start = student.map_or(*line, |student| student.lines.start);
        let record = match authors.last() {
            Some(author) if previous == Some(start) => author.record.clone(),
            Some(_) | None => {
                let record = match student {
                    Some(student) => student.record.clone(),
                    // Such a row has only a name, which may be that of the codes under it.
                    None if code.is_empty() => Record::of_name(lines[*line].trim().into()),
                    None => Record::of_name(label.clone()),
                };
                let mut between = previous.unwrap_or(0).min(start)..start;
                let above = between.rfind(|line| !is_reported[*line] && has_text(lines[*line]));
                let above = above.map(|line| read_name_line(lines[line]));
                Arc::new(Record { above: above.or_else(|| previous.is_none().then(String::new)), ..record })
            }
        };
        previous = Some(start);
        authors.push(Author { record, is_doubtful: doubtful_lines.contains(line) });
    }
    Class {
        authors,
        submissions: found.into_iter().map(|(_, submission)| submission).collect(),
        skipped: skipped.map(quote).collect(),
        unclear,
        doubtful: tables.doubtful.iter().map(quote_record).collect(),
    }
}

/// Returns the words of a line that may be a name; otherwise an empty text.
fn read_name_line(line: &str) -> String {
    let words: Vec<&str> = split_words(line).collect();
    let is_name = words.len() <= MAX_NAME_LINE_WORDS && !rows::is_part_of_mail(line);
    if is_name { join_label(words) } else { String::new() }
}

/// Returns whether a line has more than empty cells, a table's rule or a mail's quotation marks.
fn has_text(line: &str) -> bool {
    line.contains(|c: char| !c.is_whitespace() && !DELIMITERS.contains(&c) && !"\"-=+>".contains(c))
}

/// Returns whether a line of nothing but codes is a table's row, which takes no name from the line `above`. A list may indent
/// its codes, or end them with a comma. That makes a cell only if the line above has such cells too.
fn is_own_row(line: &str, above: &str) -> bool {
    let has_cells = |line: &str, delimiter: char| {
        let line = line.trim_matches([' ', '"']);
        line.starts_with(delimiter) || line.replace(", ", " ").replace("; ", " ").contains(delimiter)
    };
    line.trim_start_matches([' ', '\t', '"']).starts_with(DELIMITERS)
        || DELIMITERS.iter().any(|delimiter| has_cells(line, *delimiter) && has_cells(above, *delimiter))
}

fn clean(text: &str) -> String {
    clean_cells(text).replace('\\', "")
}

/// Removes the invisible break points that mail programs and chats insert, and the backslashes with which Markdown escapes
/// `_` and `-`. A backslash inside a word, as in a Windows login, stays unless that word is a code.
fn clean_cells(text: &str) -> String {
    let text = text.replace(['\u{200b}', '\u{ad}', '\u{feff}'], "").replace("%20", " ");
    let mut cleaned = String::new();
    for word in text.split_inclusive(is_separator) {
        let is_code = word.contains('\\') && rows::has_code(&word.replace('\\', ""));
        for (nth, piece) in word.split('\\').enumerate() {
            if nth > 0 && !is_code && piece.starts_with(char::is_alphanumeric) {
                cleaned.push('\\');
            }
            cleaned += piece;
        }
    }
    cleaned.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns the lines that have codes, with the labels that they have in a mail or a plain list.
fn find_codes(text: &str) -> Vec<CodeLine> {
    let lines: Vec<&str> = text.lines().collect();
    let words: Vec<Word> = lines
        .iter()
        .enumerate()
        .flat_map(|(line, text)| split_words(text).map(move |word| (line, word)))
        .collect();
    let mut rest = &words[..];
    let mut found = Vec::new();
    let mut above: Option<(usize, String)> = None;
    while let Some(&(line, _)) = rest.first() {
        let (label, codes) = take_row(&mut rest);
        let label = shorten(&label, line);
        let (last_line, _) = words[words.len() - rest.len() - 1];
        if !label.is_empty() {
            above = codes.is_empty().then(|| (line, label.clone()));
        } else {
            above.take_if(|(name, _)| {
                lines[line..=last_line].iter().any(|line| is_own_row(line, lines[*name]))
            });
        }
        if !codes.is_empty() {
            let (label_line, label) = above.clone().unwrap_or((line, label));
            found.push(CodeLine { lines: line..last_line + 1, codes, label, label_line });
        }
    }
    found
}

/// Returns the positions of the submissions that share an intact code, in groups. A code that is repeated under one
/// name, as in a quoted mail, counts once.
pub fn group_identical(submissions: &[Submission]) -> Vec<Vec<usize>> {
    let mut seen = BTreeSet::new();
    let mut by_code: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (position, Submission { label, code }) in submissions.iter().enumerate() {
        if label.is_empty() || seen.insert((label, code)) {
            by_code.entry(code).or_default().push(position);
        }
    }
    by_code.retain(|code, group| group.len() > 1 && Code::read_bare(code).is_ok());
    by_code.into_values().collect()
}

pub(super) fn split_words(line: &str) -> impl Iterator<Item = &str> {
    line.split(is_separator).filter(|word| !word.is_empty())
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || ",;:|=&\"<>()[]，；：".contains(c)
}

fn join_label(mut words: Vec<&str>) -> String {
    let is_name =
        |word: &str| word.contains('@') || word.chars().all(|c| c.is_alphabetic() || "-.'".contains(c));
    words.retain(|word| word.chars().count() <= MAX_WORD_CHARS || is_name(word));
    words.join(" ")
}

/// Replaces the middle of a very long label by the number of its line, so that it still differs from all others.
pub(super) fn shorten(label: &str, line: usize) -> String {
    let head = label.char_indices().nth(MAX_LABEL_CHARS / 2);
    let tail = label.char_indices().nth_back(MAX_LABEL_CHARS / 2 - 1);
    match head.zip(tail) {
        Some(((head, _), (tail, _))) if head < tail => {
            format!("{} …{}… {}", &label[..head], line + 1, &label[tail..])
        }
        Some(_) | None => label.to_owned(),
    }
}

/// Returns the other words of a cell that has codes.
fn strip_codes(cell: &str) -> String {
    let words: Vec<Word> = split_words(cell).map(|word| (0, word)).collect();
    take_row(&mut &words[..]).0
}

/// A word with the number of its line.
type Word<'a> = (usize, &'a str);

/// Removes the first line from `words`, and any lines onto which its codes wrap. Returns its label and its codes.
fn take_row(words: &mut &[Word]) -> (String, Vec<String>) {
    let (mut label, mut codes, mut line) = (Vec::new(), Vec::new(), words[0].0);
    while let Some(&(_, word)) = words.first().filter(|(next, _)| *next == line) {
        let mut pieces = 1;
        if let Some((code, count)) = leading_code(words) {
            codes.push(code);
            pieces = count;
        } else if is_damaged_code(word) {
            codes.push(word.to_owned());
        } else {
            label.push(word);
        }
        line = words[pieces - 1].0;
        *words = &words[pieces..];
    }
    (join_label(label), codes)
}

/// Returns the code that `words` begin with, and how many words it spans. Words are joined until the checksum fits. If it
/// never does, the first word counts as a damaged code.
fn leading_code(words: &[Word]) -> Option<(String, usize)> {
    let first = words[0].1.trim_matches(|c| !is_base64_char(c));
    let first = first.strip_prefix('_').map_or(first, |italic| italic.strip_suffix('_').unwrap_or(italic));
    if !first.contains(".A") {
        return None;
    }
    let rest = words[1..].iter().map(|(_, word)| word.trim_end_matches(|c| !is_base64_char(c)));
    let pieces = std::iter::once(first).chain(rest.take_while(|word| word.chars().all(is_base64_char)));
    let mut code = String::new();
    for (piece, count) in pieces.zip(1..=MAX_PIECES) {
        code += piece;
        if code.len() > MAX_CODE_BYTES {
            break;
        }
        if is_code(&code) && Code::read_bare(&code).is_ok() {
            return Some((code, count));
        }
    }
    is_code(first).then(|| (first.to_owned(), 1))
}

/// Returns whether a word looks like a code: a challenge name, a dot and base64 data.
fn is_code(word: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
    };
    // In base64, every version byte so far begins with `A`.
    let is_recording = |rest: &str| {
        rest.len() >= MIN_PAYLOAD_CHARS && rest.starts_with('A') && rest.chars().all(is_base64_char)
    };
    word.split_once('.').is_some_and(|(name, rest)| is_name(name) && is_recording(rest))
}

/// Returns whether a word that doesn't look like a whole code is what remains of one, after it was cut short or changed
/// by automatic correction.
fn is_damaged_code(word: &str) -> bool {
    let word = word.trim_matches(|c| !is_base64_char(c));
    let Some((name, payload)) = word.rsplit_once('.').filter(|_| !word.contains('@')) else { return false };
    // The rest of a surname, as in `ann-marie.Abel`, has only small letters.
    let begins_like_payload =
        payload.strip_prefix('A').is_some_and(|rest| !rest.chars().all(char::is_lowercase));
    let is_long = payload.chars().take_while(|c| is_base64_char(*c)).count() >= MIN_TELLTALE_CHARS;
    let may_be_challenge = name.contains('-') && !name.chars().skip(1).any(char::is_uppercase);
    is_long || may_be_challenge && begins_like_payload
}

fn is_base64_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}
