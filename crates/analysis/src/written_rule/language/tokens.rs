//! Splits a rule into words, numbers and symbols, and drops its comments.

use std::ops::Range;

use super::name::fold;
use super::{Mistake, Name, Problem};

#[derive(Clone, Debug)]
pub(super) struct Token {
    /// A word, a number, or the usual spelling of a symbol. Empty at the end of the rule.
    pub text: String,
    pub span: Range<usize>,
    pub begins_line: bool,
}

/// Symbols of several characters, and the usual spelling of each. Longer ones come first.
const SYMBOLS: [(&str, &str); 23] = [
    ("===", "=="),
    ("!==", "!="),
    ("==", "=="),
    ("!=", "!="),
    ("<=", "<="),
    (">=", ">="),
    ("&&", "&&"),
    ("||", "||"),
    (">>", ">>"),
    (":=", ":="),
    ("?.", "?."),
    ("=>", "=>"),
    ("=<", "=<"),
    ("<>", "!="),
    ("//", "/"),
    ("::", "."),
    ("->", "."),
    ("≥", ">="),
    ("≤", "<="),
    ("≠", "!="),
    ("∧", "&&"),
    ("∨", "||"),
    ("¬", "!"),
];

/// The distance from an ASCII character to the full-width form that Chinese keyboards type.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;

impl Token {
    pub fn is_word(&self) -> bool {
        self.text.starts_with(|first: char| first.is_alphabetic() || first == '_')
    }

    /// Compares without regard to case, because phones capitalise the first word.
    pub fn is(&self, text: &str) -> bool {
        self.text.eq_ignore_ascii_case(text)
    }

    fn ends_operand(&self) -> bool {
        let is_keyword = ["and", "or", "not", "if", "else", "return"].iter().any(|word| self.is(word));
        !is_keyword && self.text.ends_with(|last: char| is_in_word(last) || last == ')' || last == ']')
    }
}

/// Returns the tokens of a rule. The last one is empty.
pub(super) fn split(text: &str, names: &[Name]) -> Result<Vec<Token>, Mistake> {
    let plain: String = text.chars().map(simplify).collect();
    let offsets: Vec<usize> = text.char_indices().map(|(offset, _)| offset).chain([text.len()]).collect();
    let offset_of = |rest: &str| offsets[offsets.len() - 1 - rest.chars().count()];
    let mut tokens: Vec<Token> = Vec::new();
    let mut begins_line = true;
    let mut rest = plain.as_str();
    while let Some(first) = rest.chars().next() {
        let mut is_comment = first == '#';
        if let Some(after) = rest.strip_prefix("//") {
            let may_divide = !begins_line && tokens.last().is_some_and(Token::ends_operand);
            is_comment = !(may_divide && begins_with_divisor(after));
            // After anything but a number of servers, `// 2` may just as well number a line.
            let is_count =
                |token: &Token| [")", "servers", "votes", "copies", "length"].iter().any(|it| token.is(it));
            let is_doubtful = !is_comment && !tokens.last().is_some_and(is_count);
            if is_doubtful || may_divide && begins_with_name(after, names) {
                return Err(Mistake::new(offset_of(rest)..offset_of(after), Problem::Slashes));
            }
        }
        if is_comment {
            rest = rest.trim_start_matches(|it| it != '\n');
        } else if let Some(comment) = rest.strip_prefix("/*") {
            let unclosed = || Mistake::new(text.len()..text.len(), Problem::ExpectedSymbol("*/"));
            rest = comment.split_once("*/").ok_or_else(unclosed)?.1;
        } else if first.is_whitespace() || first == '\\' || first == '`' {
            begins_line |= first == '\n';
            rest = &rest[first.len_utf8()..];
        } else {
            let (length, token) = read_token(rest, first);
            let span = offset_of(rest)..offset_of(&rest[length..]);
            tokens.push(Token { text: token.into(), span, begins_line });
            begins_line = false;
            rest = &rest[length..];
        }
    }
    let end = tokens.last().map_or(0, |token| token.span.end);
    tokens.push(Token { text: String::new(), span: end..end, begins_line });
    Ok(tokens)
}

/// Returns the length and the text of the token that begins with `first`.
fn read_token(rest: &str, first: char) -> (usize, &str) {
    if let Some((typed, usual)) = SYMBOLS.iter().find(|(typed, _)| rest.starts_with(typed)) {
        return (typed.len(), usual);
    }
    let mut length = first.len_utf8();
    if is_in_word(first) {
        length = word_length(rest);
    }
    // A fraction is one token, so that the mistake covers all of it.
    if first.is_ascii_digit()
        && let Some(fraction) = rest[length..].strip_prefix('.')
        && fraction.starts_with(|it: char| it.is_ascii_digit())
    {
        length += 1 + word_length(fraction);
    }
    (length, &rest[..length])
}

/// Returns whether the text after `//` is the rest of Python's division, and not a comment such as `5.4.1`.
fn begins_with_divisor(after: &str) -> bool {
    let after = after.trim_start_matches(' ');
    let is_section = after[word_length(after)..].starts_with('.') && !after.starts_with("2.0");
    after.starts_with('(') || after.starts_with(|it: char| it.is_ascii_digit()) && !is_section
}

/// Returns whether the text after `//` begins with one of the names, and doesn't go on as a sentence.
fn begins_with_name(after: &str, names: &[Name]) -> bool {
    let after = after.trim_start_matches(' ');
    let (word, rest) = after.split_at(word_length(after));
    let rest = rest.trim_start_matches(' ');
    let is_sentence = !["", "and", "or"].contains(&&rest[..word_length(rest)]);
    !is_sentence && names.iter().any(|name| fold(name.word()) == fold(word))
}

fn word_length(text: &str) -> usize {
    text.find(|it| !is_in_word(it)).unwrap_or(text.len())
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Replaces a character of a phone, a Chinese keyboard or a typeset page with the one that code has.
fn simplify(character: char) -> char {
    match character {
        '！'..='～' => char::from_u32(u32::from(character) - FULL_WIDTH_OFFSET).unwrap_or(character),
        '−' | '–' | '—' => '-',
        '×' | '·' => '*',
        '÷' => '/',
        '⌊' => '(',
        '⌋' => ')',
        '【' => '[',
        '】' => ']',
        '《' => '<',
        '》' => '>',
        '。' => '.',
        '⩾' | '≧' => '≥',
        '⩽' | '≦' => '≤',
        '\'' | '‘' | '’' | '“' | '”' => '"',
        '\r' | '\u{2028}' => '\n',
        '\t' | '\u{a0}' | '\u{3000}' | '\u{200b}' | '\u{feff}' => ' ',
        _ => character,
    }
}
