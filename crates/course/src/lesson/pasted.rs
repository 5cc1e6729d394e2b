//! Finds result codes in pasted text: a mail, a chat, a spreadsheet or a list of a whole class.

mod table;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use super::code::{Code, MAX_CODE_BYTES};

/// Minimum number of characters after the dot in a code.
const MIN_PAYLOAD_CHARS: usize = 12;
/// A word with this many base64 characters after a dot is a damaged code, whatever comes before the dot.
const MIN_TELLTALE_CHARS: usize = 32;
/// The maximum number of pieces into which line breaks may have cut a code.
const MAX_PIECES: usize = 1_000;
/// Maximum length of a word in a label. Longer words are taken to be fragments of a damaged code.
const MAX_WORD_CHARS: usize = 40;
const MAX_LABEL_CHARS: usize = 80;

/// A code in a pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The other words on the code's line, or else the closest line of words above it: usually the student's name.
    pub label: String,
    /// The code, which may be damaged; empty for a table's row that has none.
    pub code: String,
}

impl Submission {
    /// Returns the name of the challenge, with which the code begins.
    #[doc(hidden)] // internal
    pub fn challenge(&self) -> &str {
        self.code.split('.').next().unwrap_or_default()
    }
}

/// Returns the codes in a text, without line breaks and surrounding punctuation.
pub fn codes(text: &str) -> Vec<String> {
    submissions(text).into_iter().map(|submission| submission.code).filter(|code| is_code(code)).collect()
}

/// Returns the codes in a text, each with its label. Damaged codes, and a table's rows without a code, are included, so
/// that they can be refused.
pub fn submissions(text: &str) -> Vec<Submission> {
    // Mail programs and chats insert invisible break points, and Markdown escapes `_` and `-`.
    let text = text.replace(['\u{200b}', '\u{ad}', '\\'], "").replace("%20", " ");
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    // Chinese text has wide punctuation.
    let text = text.replace('，', ", ").replace('；', "; ").replace('：', ": ");
    let lines = text.lines().enumerate();
    let words: Vec<Word> =
        lines.flat_map(|(line, text)| split_words(text).map(move |word| (line, word))).collect();
    let mut rest = &words[..];
    let mut found = Vec::new();
    let mut reported_lines = BTreeSet::new();
    let mut heading: Option<(usize, String)> = None;
    while let Some(&(line, _)) = rest.first() {
        let (mut label, codes) = take_row(&mut rest);
        if !label.is_empty() {
            heading = codes.is_empty().then(|| (line, label.clone()));
        }
        if codes.is_empty() {
            continue;
        }
        if let Some((heading_line, words)) = &heading {
            label.clone_from(words);
            reported_lines.insert(*heading_line);
        }
        let (last_line, _) = words[words.len() - rest.len() - 1];
        reported_lines.extend(line..=last_line);
        found.extend(codes.into_iter().map(|code| (line, Submission { label: label.clone(), code })));
    }
    for row in table::find_unreported_rows(&table::read_rows(&text), &reported_lines) {
        let label = join_label(split_words(&row.text).collect());
        found.push((row.lines.start, Submission { label, code: String::new() }));
    }
    found.sort_by_key(|(line, _)| *line);
    found.into_iter().map(|(_, submission)| submission).collect()
}

/// Returns the positions of the submissions that share an intact code, in groups. A code that is repeated under one
/// name, as in a quoted mail, counts once.
#[doc(hidden)] // internal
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

fn split_words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| c.is_whitespace() || ",;:|=&\"<>()[]".contains(c)).filter(|word| !word.is_empty())
}

fn join_label(mut words: Vec<&str>) -> String {
    words.retain(|word| word.chars().count() <= MAX_WORD_CHARS);
    words.join(" ").chars().take(MAX_LABEL_CHARS).collect()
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
