//! Finds result codes in pasted text: a mail, a chat, a spreadsheet or a list of a whole class.

use super::code::{Code, MOST};

/// A code has at least this many letters after its dot.
const MIN_LETTERS: usize = 12;
/// A line with a single word is no name from this length on.
const MAX_NAME_LETTERS: usize = 30;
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
    let mut found: Vec<Submission> = Vec::new();
    let mut heading = String::new();
    // Whether the last code may continue on the next line.
    let mut is_open = false;
    for line in text.lines() {
        let line = line.trim_start_matches(|c: char| c.is_whitespace() || c == '>').trim_end();
        let bare = line.trim_end_matches(|c| !is_letter(c));
        let may_continue = is_open && bare.chars().all(is_letter);
        let is_unfinished = |code: &str| may_continue && code.len() < MOST && Code::read_bare(code).is_err();
        if let Some(last) = found.last_mut().filter(|last| is_unfinished(&last.code)) {
            last.code += bare;
            is_open = bare == line;
            // After a damaged code, what looked like its rest is the next student's name.
            if !bare.is_empty() && Code::read_bare(&last.code).is_err() && bare.len() < MAX_NAME_LETTERS {
                heading = bare.into();
            }
            continue;
        }
        let (label, codes) = split_line(line);
        is_open = codes.last().is_some_and(|code| line.ends_with(code));
        if !label.is_empty() {
            heading = if codes.is_empty() { label.clone() } else { String::new() };
        }
        let label = if label.is_empty() { &heading } else { &label };
        found.extend(codes.into_iter().map(|code| Submission { label: label.clone(), code: code.into() }));
    }
    found
}

/// Splits a line of text or a spreadsheet's row into its words and its codes.
fn split_line(line: &str) -> (String, Vec<&str>) {
    let (mut words, mut codes) = (Vec::new(), Vec::new());
    for word in
        line.split(|c: char| c.is_whitespace() || ",;:|=\"".contains(c)).filter(|word| !word.is_empty())
    {
        let bare = word.trim_matches(|c| !is_letter(c));
        if is_code(bare) {
            codes.push(bare);
        } else {
            words.push(word);
        }
    }
    (words.join(" ").chars().take(MAX_LABEL_CHARS).collect(), codes)
}

/// Returns whether this looks like the name of a challenge, a dot, and the letters of a recording.
fn is_code(word: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
    };
    // In base64, every version byte so far begins with `A`.
    let is_recording =
        |rest: &str| rest.len() >= MIN_LETTERS && rest.starts_with('A') && rest.chars().all(is_letter);
    word.split_once('.').is_some_and(|(name, rest)| is_name(name) && is_recording(rest))
}

fn is_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}
