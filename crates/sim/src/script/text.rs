//! Words, the tokens of the language.
//!
//! White space separates words, and a `#` at the start of a word begins a comment. A word, or its part after `=`, `:`
//! or `,`, can be quoted. Quoted text is never a separator or a keyword. The escapes are `\"` `\\` `\n` `\r` `\t`
//! `\u{…}` and `\xHH`, so a word need not be UTF-8. Single and typographic quotes work too, and JSON keeps its quotes.
//! [`crate::store::text`] prints words.

mod quotes;
mod reader;

use std::rc::Rc;

use super::error::{Error, Span};
use super::meanings::Meanings;
use super::problem::{Expected, Problem};
use crate::sim::packet::Comparison;

/// One word: its bytes, and which of them were quoted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word {
    pub span: Span,
    letters: Vec<WordByte>,
    /// Whether it contains quotes, even empty ones.
    quoted: bool,
    meanings: Meanings,
    /// The line that it is in.
    source: Rc<[char]>,
}

/// One byte of a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct WordByte {
    byte: u8,
    quoted: bool,
    column: usize,
}

pub(super) use reader::{comment, words, words_in};

/// Returns the position of the statement within a line.
pub(super) fn statement_span(text: &str) -> Span {
    let words = words(text).unwrap_or_default();
    let ends = words.first().zip(words.last());
    ends.map_or(Span { column: 1, length: 1 }, |(first, last)| first.span.to(last.span))
}

/// Returns the unquoted words of the comment that begins with `# `. Returns no words if the line has no such comment.
pub(crate) fn list_comment_words(line: &str) -> Vec<String> {
    let Some(span) = line.contains(" # ").then(|| comment(line)).flatten() else { return Vec::new() };
    let text: String = line.chars().skip(span.column).collect();
    let words = words(&text).unwrap_or_default();
    words.iter().map(|word| String::from_utf8_lossy(&word.bytes()).into_owned()).collect()
}

/// Splits words at each unquoted `;`. Returns at least one part; parts may be empty.
pub(super) fn split_at_semicolons(words: &[Word]) -> Vec<Vec<Word>> {
    let mut all = vec![Vec::new()];
    for word in words {
        for (nth, part) in word.split(b';').into_iter().enumerate() {
            if nth > 0 {
                all.push(Vec::new());
            }
            let says_something = part.is_quoted() || !part.letters.is_empty();
            all.last_mut().into_iter().for_each(|last| last.extend(says_something.then(|| part.clone())));
        }
    }
    all
}

impl Word {
    /// Creates an unquoted word that replaces the text at `span`.
    pub fn typed(text: &str, span: Span) -> Word {
        let letter = |byte| WordByte { byte, quoted: false, column: span.column };
        Word {
            span,
            letters: text.bytes().map(letter).collect(),
            quoted: false,
            meanings: Meanings::Current,
            source: Rc::new([]),
        }
    }

    /// Concatenates two words.
    pub(crate) fn followed_by(&self, next: &Word) -> Word {
        let letters = [self.letters.as_slice(), next.letters.as_slice()].concat();
        Word {
            span: self.span.to(next.span),
            letters,
            quoted: self.quoted || next.quoted,
            meanings: self.meanings,
            source: self.source.clone(),
        }
    }

    /// Returns the source from this word to `last` as one quoted word.
    pub fn up_to(&self, last: &Word) -> Word {
        let span = self.span.to(last.span);
        let from = span.column - 1;
        let mut word = Word {
            span,
            letters: Vec::new(),
            quoted: true,
            meanings: self.meanings,
            source: self.source.clone(),
        };
        for (index, c) in self.source.iter().enumerate().skip(from).take(span.length) {
            word.push(*c, true, index + 1);
        }
        word
    }

    /// Returns whether it ends with an unquoted character that matches.
    pub(crate) fn ends_with_unquoted(&self, is_meant: impl Fn(char) -> bool) -> bool {
        self.letters.last().is_some_and(|l| !l.quoted && is_meant(l.byte.into()))
    }

    /// Returns the text, or `None` if the word has quotes or is not UTF-8.
    pub(crate) fn unquoted_text(&self) -> Option<String> {
        let text = if self.quoted { None } else { String::from_utf8(self.bytes()).ok() };
        text.map(|text| if text.is_ascii() { text } else { text.replace(is_invisible, "") })
    }

    /// Returns whether it is this keyword, in either case.
    pub fn is(&self, keyword: &str) -> bool {
        // A word is compared with hundreds of keywords, so a huge word must not be read each time. The limit leaves room
        // for invisible characters.
        const MAX_KEYWORD_BYTES: usize = 1_000;
        if self.quoted || self.letters.len() > MAX_KEYWORD_BYTES {
            return false;
        }
        let is_same = self.letters.iter().map(|l| l.byte.to_ascii_lowercase()).eq(keyword.bytes());
        let is_ascii = self.letters.iter().all(|l| l.byte.is_ascii());
        is_same || !is_ascii && self.unquoted_text().is_some_and(|text| text.eq_ignore_ascii_case(keyword))
    }

    /// Returns whether it begins with this character outside quotes.
    pub(crate) fn starts_with_unquoted(&self, byte: u8) -> bool {
        self.letters.first().is_some_and(|l| l.byte == byte && !l.quoted)
    }

    /// Returns how the word's line is read. A line with the old meanings must not meet any refusal that was added since.
    pub fn meanings(&self) -> Meanings {
        self.meanings
    }

    /// Returns whether any part of it is quoted.
    pub fn is_quoted(&self) -> bool {
        self.quoted
    }

    /// Returns the word as a value. Quotes around all of it are removed; others stay, as in `?q="a"`.
    pub fn value(&self) -> Vec<u8> {
        if self.letters.iter().all(|l| l.quoted) || !self.quoted {
            return self.bytes();
        }
        let from = self.span.column - 1;
        self.source[from..from + self.span.length].iter().collect::<String>().into_bytes()
    }

    /// Returns the bytes, with quotes and escapes resolved.
    pub fn bytes(&self) -> Vec<u8> {
        self.letters.iter().map(|l| l.byte).collect()
    }

    /// Returns the text, or an error if it is not UTF-8.
    pub fn text(&self) -> Result<String, Error> {
        String::from_utf8(self.bytes()).map_err(|_| self.error("this is not UTF-8 text"))
    }

    /// Formats the word for use in a message.
    pub fn name(&self) -> String {
        crate::store::text::name(&self.bytes())
    }

    /// Creates an error that points at this word.
    pub fn error(&self, problem: impl Into<Problem>) -> Error {
        Error::new(self.span, problem)
    }

    /// Reports that `what` was expected in this word's place.
    pub fn instead_of(&self, what: impl Into<Expected>) -> Error {
        self.error(Problem::Found { what: what.into(), word: self.name(), guess: String::new() })
    }

    /// Returns the part before the first `#` outside quotes. `None` if there is no `#`.
    pub(crate) fn before_comment(&self) -> Option<Word> {
        self.split_once(b'#').map(|(before, _)| before)
    }

    /// Splits at the first unquoted `byte`.
    pub fn split_once(&self, byte: u8) -> Option<(Word, Word)> {
        let at = self.find(|l| l.byte == byte)?;
        Some((self.part(0, at), self.part(at + 1, self.letters.len())))
    }

    /// Splits at the first unquoted `byte`, and keeps it as the middle word.
    pub(crate) fn split_around(&self, byte: u8) -> Option<[Word; 3]> {
        let at = self.find(|l| l.byte == byte)?;
        Some([self.part(0, at), self.part(at, at + 1), self.part(at + 1, self.letters.len())])
    }

    /// Splits at each unquoted `byte`. Returns at least one part.
    pub fn split(&self, byte: u8) -> Vec<Word> {
        let mut parts = Vec::new();
        let mut from = 0;
        for (at, _) in self.letters.iter().enumerate().filter(|(_, l)| !l.quoted && l.byte == byte) {
            parts.push(self.part(from, at));
            from = at + 1;
        }
        parts.push(if from == 0 { self.clone() } else { self.part(from, self.letters.len()) });
        parts
    }

    /// Splits `term>=2` into name, comparison and value.
    pub(crate) fn split_comparison(&self) -> Option<(Word, Comparison, Word)> {
        let at = self.find(|l| matches!(l.byte, b'=' | b'!' | b'<' | b'>'))?;
        let equals = self.letters.get(at + 1).is_some_and(|l| l.byte == b'=' && !l.quoted);
        let (comparison, length) = match (self.letters[at].byte, equals) {
            (b'=', _) => (Comparison::Is, 1),
            (b'!', true) => (Comparison::IsNot, 2),
            (b'<', true) => (Comparison::AtMost, 2),
            (b'<', false) => (Comparison::Below, 1),
            (b'>', true) => (Comparison::AtLeast, 2),
            (b'>', false) => (Comparison::Above, 1),
            _ => return None,
        };
        Some((self.part(0, at), comparison, self.part(at + length, self.letters.len())))
    }

    /// Splits off `->` and `|` as separate words: `S1->S2`, `S2|S3`.
    pub(crate) fn split_operators(&self) -> Vec<Word> {
        if self.quoted {
            return vec![self.clone()];
        }
        let mut parts = Vec::new();
        let mut from = 0;
        while let Some((at, length)) = self.operator(from) {
            parts.extend((at > from).then(|| self.part(from, at)));
            parts.push(self.part(at, at + length));
            from = at + length;
        }
        parts.extend((from < self.letters.len()).then(|| self.part(from, self.letters.len())));
        parts
    }

    fn operator(&self, from: usize) -> Option<(usize, usize)> {
        (from..self.letters.len()).find_map(|at| match &self.letters[at..] {
            [a, b, ..] if (a.byte, b.byte) == (b'-', b'>') => Some((at, 2)),
            [a, ..] if a.byte == b'|' => Some((at, 1)),
            _ => None,
        })
    }

    fn find(&self, wanted: impl Fn(&WordByte) -> bool) -> Option<usize> {
        self.letters.iter().position(|l| !l.quoted && wanted(l))
    }

    /// Returns a range of letters as a word. `from` is 0 or follows an operator.
    fn part(&self, from: usize, to: usize) -> Word {
        let start = if from == 0 { self.span.column } else { self.letters[from - 1].column + 1 };
        let end = self.letters.get(to).map_or(self.span.column + self.span.length, |l| l.column);
        let letters = self.letters[from..to].to_vec();
        // Empty quotes have no letters, but they take up columns.
        let quoted =
            letters.iter().any(|l| l.quoted) || letters.is_empty() && end > start && !self.source.is_empty();
        let span = Span { column: start, length: end.saturating_sub(start).max(1) };
        Word { span, letters, quoted, meanings: self.meanings, source: self.source.clone() }
    }
}

/// Returns whether this is a zero-width character or a direction mark.
fn is_invisible(c: char) -> bool {
    reader::is_zero_width(c)
        || matches!(c, '\u{200c}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

impl Word {
    fn push(&mut self, c: char, quoted: bool, column: usize) {
        let mut buffer = [0; 4];
        let bytes = c.encode_utf8(&mut buffer).bytes();
        self.letters.extend(bytes.map(|byte| WordByte { byte, quoted, column }));
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::text::word as printed;

    fn bytes(line: &str) -> Vec<Vec<u8>> {
        words(line).unwrap().iter().map(Word::bytes).collect()
    }

    #[test]
    fn a_keyword_may_have_invisible_characters_but_a_huge_word_is_not_read() {
        let padded =
            |count| Word::typed(&format!("Ki{}ll", "\u{200b}".repeat(count)), Span { column: 1, length: 1 });
        assert_eq!([0, 300, 400].map(|count| padded(count).is("kill")), [true, true, false]);
    }

    #[test]
    fn words_split_at_white_space_and_stop_at_a_comment() {
        let check = |line: &str, expected: &[&str]| {
            assert_eq!(bytes(line), expected.iter().map(|w| w.as_bytes()).collect::<Vec<_>>())
        };
        check("", &[]);
        check("  # nothing", &[]);
        check(" kill\tS1 # why not", &["kill", "S1"]);
        check("SET x a#b #c", &["SET", "x", "a#b"]);
        check("SET x http://a/#top", &["SET", "x", "http://a/#top"]);
        check("SET x \"a #b\"", &["SET", "x", "a #b"]);
        check("HSET u home:\"St James's\"", &["HSET", "u", "home:St James's"]);
        check(r#"SET "" "\"\\\n\t\u{e9}""#, &["SET", "", "\"\\\n\té"]);
        assert_eq!(bytes(r#""a\xff""#), [b"a\xff"]);
    }

    #[test]
    fn all_styles_of_quotes_are_understood() {
        let check = |typed: &str, value: &str| {
            let words = words(typed).unwrap();
            assert_eq!(words.len(), 1, "{typed}");
            assert_eq!(String::from_utf8(words[0].value()).unwrap(), value, "{typed}");
        };
        for typed in [
            "'Ada L'",
            "“Ada L”",
            "„Ada L“",
            "«Ada L»",
            "« Ada L »",
            "‘Ada L’",
            "\"Ada L”",
            "“Ada L\"",
            "”Ada L”",
        ] {
            check(typed, "Ada L");
        }
        check("'it's'", "it's");
        check(r"'it\'s'", "it's");
        check(r"'C:\new'", r"C:\new");
        check("don't", "don't");
        check("'tis", "'tis");
        check("“Ada", "“Ada");
        check("5\"", "5\"");
        check("a\"b\"c", "a\"b\"c");
        check("http://a/?q=\"x y\"&r=1", "http://a/?q=\"x y\"&r=1");
        for json in ["{\"a\":1}", "{\"a\": \"b c\", \"d\": [1, \"}\"]}", "[\"a\", \"\\\"\"]", "{\"a\":1"] {
            check(json, json);
        }
        check("'{\"a\": 1}'", "{\"a\": 1}");
        check("\u{200b}x\u{feff}", "x");
        check("👩\u{200d}💻", "👩\u{200d}💻");
        assert_eq!(bytes("[a b]").len(), 2);
        assert!(words("clus\u{200b}ter").unwrap()[0].is("cluster"));
    }

    #[test]
    fn many_unclosed_quotes_take_linear_time() {
        for mark in ["'a ", "{ ", "[\" ", "“ "] {
            assert!(words(&mark.repeat(200_000)).is_ok_and(|words| words.len() > 1_000), "{mark}");
        }
    }

    #[test]
    fn an_error_points_at_its_quote_or_escape() {
        let check = |line: &str, column: usize, length: usize, message: &str| {
            let error = words(line).unwrap_err();
            assert_eq!((error.column, error.length), (column, length), "{line}");
            assert!(error.message().starts_with(message), "{}", error.message());
        };
        check("SET x \"a b", 7, 1, "this quote does not close");
        check(r#"SET x "\q""#, 8, 2, "unknown escape");
        check(r#"SET x "\xg0""#, 8, 3, "`\\x` needs two");
        check(r#"SET x "\u{}""#, 8, 4, "`\\u{…}` needs");
        check(r#"SET x "\u{110000}""#, 8, 10, "`\\u{…}` needs");
        check(r#"SET x "\"#, 8, 1, "unknown escape");
    }

    #[test]
    fn quoted_separators_do_not_split() {
        let split = |line: &str| {
            words(line).unwrap()[0]
                .split_comparison()
                .map(|(name, c, value)| (name.bytes(), c, value.bytes()))
        };
        assert_eq!(split("term>=2"), Some((b"term".into(), Comparison::AtLeast, b"2".into())));
        assert_eq!(split("a<\"=\""), Some((b"a".into(), Comparison::Below, b"=".into())));
        assert_eq!(split("\"a=b\"=c"), Some((b"a=b".into(), Comparison::Is, b"c".into())));
        assert_eq!(split("\"a=b\""), None);
        let parts = words("1,\"1:SET x ,\",,\"\"").unwrap()[0].split(b',');
        assert_eq!(parts.iter().map(Word::bytes).collect::<Vec<_>>(), [&b"1"[..], b"1:SET x ,", b"", b""]);
        assert_eq!(parts.iter().map(Word::is_quoted).collect::<Vec<_>>(), [false, true, false, true]);
        assert_eq!(
            parts.iter().map(|p| (p.span.column, p.span.length)).collect::<Vec<_>>(),
            [(1, 1), (3, 11), (15, 1), (16, 2)]
        );
    }

    #[test]
    fn arrows_and_bars_are_separate_words() {
        let check = |word: &str, parts: &[&str]| {
            let found = words(word).unwrap()[0].split_operators();
            assert_eq!(found.iter().map(|w| w.unquoted_text().unwrap()).collect::<Vec<_>>(), parts);
        };
        check("S1->S2", &["S1", "->", "S2"]);
        check("S1", &["S1"]);
        check("|", &["|"]);
        check("S1|S2|", &["S1", "|", "S2", "|"]);
        check("->S2", &["->", "S2"]);
    }

    proptest! {
        #[test]
        fn printed_words_round_trip(all: Vec<Vec<u8>>) {
            let line: Vec<String> = all.iter().map(|bytes| printed(bytes)).collect();
            prop_assert_eq!(bytes(&line.join(" ")), all);
        }

        #[test]
        fn any_line_splits_or_has_a_valid_error_position(line: String) {
            let length = line.chars().count();
            match words(&line) {
                Ok(words) => for word in words {
                    prop_assert!(word.span.column + word.span.length <= length + 1);
                },
                Err(error) => prop_assert!(error.column + error.length <= length + 1),
            }
        }
    }
}
