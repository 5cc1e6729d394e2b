//! Finds result codes in pasted text: a mail, a chat, a spreadsheet or a list of a whole class.

use super::code::{Code, MAX_CODE_BYTES};

/// Minimum number of characters after the dot in a code.
const MIN_PAYLOAD_CHARS: usize = 12;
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
    pub code: String,
}

/// Returns the codes in a text, without line breaks and surrounding punctuation.
pub fn codes(text: &str) -> Vec<String> {
    submissions(text).into_iter().map(|submission| submission.code).collect()
}

/// Returns the codes in a text, each with its label.
pub fn submissions(text: &str) -> Vec<Submission> {
    // Mail programs and chats insert invisible break points, and Markdown escapes `_` and `-`.
    let text = text.replace(['\u{200b}', '\u{ad}', '\\'], "").replace("%20", " ");
    let is_separator = |c: char| c.is_whitespace() || ",;:|=&\"<>()[]".contains(c);
    let lines = text.split(['\n', '\r']).enumerate();
    let words = lines.flat_map(|(line, text)| text.split(is_separator).map(move |word| (line, word)));
    let words: Vec<Word> = words.filter(|(_, word)| !word.is_empty()).collect();
    let (mut found, mut heading, mut rest) = (Vec::new(), String::new(), &words[..]);
    while !rest.is_empty() {
        let (mut label, codes) = take_row(&mut rest);
        if label.is_empty() {
            label.clone_from(&heading);
        } else {
            heading = if codes.is_empty() { label.clone() } else { String::new() };
        }
        found.extend(codes.into_iter().map(|code| Submission { label: label.clone(), code }));
    }
    found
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
        } else if word.chars().count() <= MAX_WORD_CHARS {
            label.push(word);
        }
        line = words[pieces - 1].0;
        *words = &words[pieces..];
    }
    (label.join(" ").chars().take(MAX_LABEL_CHARS).collect(), codes)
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

fn is_base64_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}
