//! Errors with a position, printed with the source line and carets under the fault.
//!
//! ```text
//! bug.raft:4:11: unknown server S9 (this cluster has S1…S5)
//!   4 | partition S9 | S1 S2
//!     |           ^^
//! ```
//!
//! Control characters are escaped, and a very long line is shortened to the part around the carets.

use std::fmt::Write;

use super::cause::Cause;
use super::problem::Problem;

/// A range within one line, in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// Where it begins, from 1.
    pub column: usize,
    /// How many characters it covers, at least 1.
    pub length: usize,
}

/// What is wrong with a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The syntax is wrong.
    Form,
    /// The syntax is right, but a value is out of range or a name is unknown.
    Content,
}

/// An error that rejects a whole line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// What kind of fault it is.
    pub kind: Kind,
    pub cause: Cause,
    /// The line, from 1.
    pub line: usize,
    /// The first character at fault, from 1.
    pub column: usize,
    /// How many characters are at fault.
    pub length: usize,
    pub problem: Box<Problem>,
}

/// Maximum number of characters shown of a line.
const MAX_EXCERPT_CHARS: usize = 100;

impl Span {
    /// Extends the span to the end of `last`.
    pub fn to(self, last: Span) -> Span {
        let end = last.column + last.length;
        Span { column: self.column, length: end.saturating_sub(self.column).max(1) }
    }
}

impl Error {
    /// Creates a syntax error in line 1.
    pub fn new(span: Span, problem: impl Into<Problem>) -> Error {
        let Span { column, length } = span;
        Error {
            kind: Kind::Form,
            cause: Cause::Other,
            line: 1,
            column,
            length,
            problem: Box::new(problem.into()),
        }
    }

    /// Returns in English what is wrong and what was expected.
    pub fn message(&self) -> String {
        self.problem.phrase().in_english()
    }

    /// Replaces the problem, and keeps the position and the cause.
    pub(super) fn with_problem(self, problem: impl Into<Problem>) -> Error {
        Error { problem: Box::new(problem.into()), ..self }
    }

    pub(super) fn caused_by(self, cause: Cause) -> Error {
        Error { cause, ..self }
    }

    /// Marks the error as one of content instead of syntax.
    pub(crate) fn of_content(self) -> Error {
        Error { kind: Kind::Content, ..self }
    }

    /// Sets the line number.
    pub fn in_line(self, line: usize) -> Error {
        Error { line, ..self }
    }

    /// Returns the position within the line.
    pub fn span(&self) -> Span {
        Span { column: self.column, length: self.length }
    }

    /// Formats the error for a terminal. `source` is the text of the line.
    pub fn explain(&self, file: &str, source: &str) -> String {
        let location = format!("{}:{}:{}", escaped(file), self.line, self.column);
        format!("{location}: {}\n{}", self.message(), excerpt(self.line, self.span(), source))
    }
}

/// Returns the indented source line with carets under the span.
pub fn excerpt(line: usize, span: Span, source: &str) -> String {
    let number = line.to_string();
    let margin = " ".repeat(number.len());
    let (shown, carets) = underlined(span, source);
    format!("  {number} | {shown}\n  {margin} | {carets}")
}

/// Escapes control characters and others that affect how text is displayed.
pub fn escaped(text: &str) -> String {
    text.chars().map(shown).collect()
}

/// Escapes the characters that a terminal would obey, in a whole message. Line ends and tabs stay.
///
/// JSON may hold the characters from U+007F on as they are. They get JSON's escape, so that such a text stays valid.
pub fn for_terminal(message: &str) -> String {
    let mut text = String::with_capacity(message.len());
    for (at, c) in message.char_indices() {
        match c {
            '\n' | '\t' => text.push(c),
            '\r' if message[at..].starts_with("\r\n") => text.push(c),
            '\0'..='\u{1f}' => text.extend(c.escape_unicode()),
            '\u{7f}'..='\u{9f}' => text += &format!("\\u{:04x}", u32::from(c)),
            c => text.push(c),
        }
    }
    text
}

/// Returns the visible part of a line, and the carets for it.
fn underlined(span: Span, source: &str) -> (String, String) {
    let characters: Vec<char> = source.chars().collect();
    let start = span.column.saturating_sub(1).min(characters.len());
    let from =
        if characters.len() <= MAX_EXCERPT_CHARS { 0 } else { start.saturating_sub(MAX_EXCERPT_CHARS / 2) };
    let to = characters.len().min(from + MAX_EXCERPT_CHARS);
    let end = (start + span.length).min(to.max(start + 1));
    let dots = |cut: bool| if cut { "…" } else { "" };
    let text = |range: &[char]| -> String { range.iter().copied().map(shown).collect() };
    let line = format!("{}{}{}", dots(from > 0), text(&characters[from..to]), dots(to < characters.len()));
    let before = dots(from > 0).chars().count() + text(&characters[from..start]).chars().count();
    let under = text(&characters[start..end.min(characters.len())]).chars().count().max(1);
    (line, format!("{}{}", " ".repeat(before), "^".repeat(under)))
}

fn shown(c: char) -> String {
    let mut text = String::new();
    match c {
        '\t' => text.push(' '),
        c if needs_escape(c) => {
            let _ = write!(text, "{}", c.escape_unicode());
        }
        c => text.push(c),
    }
    text
}

/// Returns whether this is a control character, a line separator or a direction mark.
fn needs_escape(c: char) -> bool {
    let turns = matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    c.is_control() || turns || matches!(c, '\u{2028}' | '\u{2029}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(column: usize, length: usize, source: &str, shown: &str) {
        let error = Error::new(Span { column, length }, "wrong").in_line(4);
        let expected = format!("bug.raft:4:{column}: wrong\n{shown}");
        assert_eq!(error.explain("bug.raft", source), expected);
    }

    #[test]
    fn carets_underline_the_error() {
        check(11, 2, "partition S9 | S1 S2", "  4 | partition S9 | S1 S2\n    |           ^^");
        check(5, 1, "kill", "  4 | kill\n    |     ^");
        check(1, 1, "", "  4 | \n    | ^");
    }

    #[test]
    fn carets_stay_aligned_after_escapes() {
        check(3, 1, "a\u{7}b", "  4 | a\\u{7}b\n    |       ^");
        check(3, 1, "\tab", "  4 |  ab\n    |   ^");
        check(2, 1, "a\u{202e}", "  4 | a\\u{202e}\n    |  ^^^^^^^^");
    }

    #[test]
    fn a_long_line_is_cut_around_the_carets() {
        let long = "a".repeat(1_000_000);
        let shown = Error::new(Span { column: 7, length: long.len() }, "wrong").explain("f", &long);
        assert!(shown.chars().count() < 300, "{shown}");
        let shown = Error::new(Span { column: 500_000, length: 1 }, "wrong").explain("f", &long);
        assert!(shown.lines().nth(1).unwrap().starts_with("  1 | …aaa"), "{shown}");
        assert_eq!(shown.lines().nth(2).unwrap(), format!("    | {}^", " ".repeat(51)));
    }
}
