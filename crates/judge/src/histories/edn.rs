//! Reads values in EDN, Clojure's data notation. JSON is read too, by treating its colons as spaces.

use std::fmt;

use crate::store::text::{cut, quoted};

/// A value in EDN.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Edn {
    /// A keyword, a symbol or a number.
    Word(String),
    Text(String),
    List(Vec<Edn>),
    /// Alternating keys and values.
    Map(Vec<Edn>),
    /// The members, sorted.
    Set(Vec<Edn>),
}

/// Maximum nesting depth.
const MAX_DEPTH: usize = 64;

impl Edn {
    /// Returns a keyword without its colon, or a string without its quotes. Empty for a collection.
    pub fn name(&self) -> &str {
        match self {
            Edn::Word(word) | Edn::Text(word) => word.trim_start_matches(':'),
            Edn::List(_) | Edn::Map(_) | Edn::Set(_) => "",
        }
    }

    pub(crate) fn is_nil(&self) -> bool {
        matches!(self, Edn::Word(word) if word == "nil")
    }

    /// Returns the items of a list, or `None` for any other value.
    pub fn items(&self) -> Option<&[Edn]> {
        if let Edn::List(items) = self { Some(items) } else { None }
    }

    /// Returns a 64-bit integer, widened so that sums cannot overflow. `nil` counts as 0.
    pub fn integer(&self) -> Option<i128> {
        let Edn::Word(word) = self else { return None };
        if self.is_nil() { Some(0) } else { word.parse::<i64>().ok().map(i128::from) }
    }

    /// Makes the quotes of a string such as `"4"` part of its text, so that it differs from the number.
    pub(crate) fn keep_quotes_of_numbers(&mut self) {
        match self {
            Edn::Text(text) if text.parse::<i64>().is_ok() => *self = Edn::Word(format!("\"{text}\"")),
            Edn::List(items) => items.iter_mut().for_each(Edn::keep_quotes_of_numbers),
            Edn::Word(_) | Edn::Text(_) | Edn::Map(_) | Edn::Set(_) => {}
        }
    }
}

impl fmt::Display for Edn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let join = |items: &[Edn]| items.iter().map(Edn::to_string).collect::<Vec<_>>().join(" ");
        match self {
            Edn::Word(word) => f.write_str(word),
            Edn::Text(text) => f.write_str(&quoted(text.as_bytes())),
            Edn::List(items) => write!(f, "[{}]", join(items)),
            Edn::Set(items) => write!(f, "#{{{}}}", join(items)),
            Edn::Map(items) => {
                let mut pairs: Vec<String> = items.chunks(2).map(join).collect();
                pairs.sort();
                write!(f, "{{{}}}", pairs.join(", "))
            }
        }
    }
}

/// A cursor in a text.
pub struct Reader<'a> {
    text: &'a str,
    /// The byte offset of the next character.
    pub offset: usize,
    is_json: bool,
}

impl<'a> Reader<'a> {
    pub fn new(text: &'a str) -> Reader<'a> {
        Reader { text, offset: 0, is_json: false }
    }

    pub fn json(text: &'a str) -> Reader<'a> {
        Reader { text, offset: 0, is_json: true }
    }

    pub fn peek(&self) -> Option<char> {
        self.text[self.offset..].chars().next()
    }

    fn next(&mut self) -> Option<char> {
        let next = self.peek()?;
        self.offset += next.len_utf8();
        Some(next)
    }

    /// Skips whitespace and comments. EDN treats commas as whitespace.
    pub(crate) fn skip_space(&mut self) {
        loop {
            let rest =
                self.text[self.offset..].trim_start_matches(|c| is_space(c) || self.is_json && c == ':');
            self.offset = self.text.len() - rest.len();
            if !rest.starts_with(';') {
                return;
            }
            self.offset += rest.find('\n').unwrap_or(rest.len());
        }
    }

    /// Reads a keyword, a symbol, a number or a tag.
    pub fn read_word(&mut self) -> &'a str {
        let rest = &self.text[self.offset..];
        let end = rest.find(|c| is_space(c) || "{}[]()\";".contains(c)).unwrap_or(rest.len());
        self.offset += end;
        &rest[..end]
    }

    /// Reads one value, including nested ones.
    ///
    /// # Errors
    /// If the value is malformed or nested too deeply.
    pub fn read_value(&mut self, depth: usize) -> Result<Edn, String> {
        self.skip_space();
        match self.peek() {
            None => Err("the text ends too early".into()),
            Some('"') => self.read_string(),
            Some(open @ ('{' | '[' | '(')) if depth < MAX_DEPTH => {
                self.offset += 1;
                let close = match open {
                    '{' => '}',
                    '[' => ']',
                    _ => ')',
                };
                self.read_collection(close, depth).map(if open == '{' { Edn::Map } else { Edn::List })
            }
            Some(found) => match self.read_word() {
                "" => Err(format!("unexpected {}", excerpt(&found.to_string()))),
                "#" if self.peek() == Some('{') && depth < MAX_DEPTH => {
                    self.offset += 1;
                    let mut members = self.read_collection('}', depth)?;
                    members.sort();
                    Ok(Edn::Set(members))
                }
                // Skip tags.
                word if word.starts_with('#') && !word.starts_with("##") && depth < MAX_DEPTH => {
                    self.read_value(depth + 1)
                }
                "null" if self.is_json => Ok(Edn::Word("nil".into())),
                // Clojure prints a big integer as `1N`, which equals `1`.
                word => {
                    Ok(Edn::Word(word.strip_suffix('N').filter(|it| is_integer(it)).unwrap_or(word).into()))
                }
            },
        }
    }

    fn read_collection(&mut self, close: char, depth: usize) -> Result<Vec<Edn>, String> {
        let mut items = Vec::new();
        loop {
            self.skip_space();
            match self.peek() {
                None => return Err(format!("its closing {close} is missing")),
                Some(found) if found == close => {
                    self.offset += 1;
                    return Ok(items);
                }
                Some(_) => items.push(self.read_value(depth + 1)?),
            }
        }
    }

    fn read_string(&mut self) -> Result<Edn, String> {
        let mut text = String::new();
        self.offset += 1;
        loop {
            match self.next().ok_or("a closing quote is missing")? {
                '"' => return Ok(Edn::Text(text)),
                '\\' => match self.next().ok_or("a closing quote is missing")? {
                    'n' => text.push('\n'),
                    't' => text.push('\t'),
                    'r' => text.push('\r'),
                    c @ ('"' | '\\' | '/') => text.push(c),
                    // Values are only compared, so other escapes can stay as they are written.
                    c => text.extend(['\\', c]),
                },
                c => text.push(c),
            }
        }
    }
}

/// Returns whether a text is an integer of any size.
pub(crate) fn is_integer(text: &str) -> bool {
    let digits = text.strip_prefix('-').unwrap_or(text);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_space(c: char) -> bool {
    c.is_whitespace() || c == ','
}

pub fn excerpt(text: &str) -> String {
    quoted(cut(text.trim(), 60).as_bytes())
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;
    use crate::histories::judge_text;

    /// Generates random bytes among pieces of the syntax.
    fn noise() -> impl Strategy<Value = String> {
        let pieces =
            "{|}|[|]|(|)|#|#{|\"|\\|;|\n| |,|:|:r|nil|-1|é|\u{2003}|170141183460469231731687303715884105727";
        let piece = select(pieces.split('|').map(String::from).collect::<Vec<_>>());
        let bytes = vec(any::<u8>(), 0..6).prop_map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        vec(prop_oneof![6 => piece, 1 => bytes], 0..12).prop_map(|parts| parts.concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]

        #[test]
        fn a_value_in_random_bytes_does_not_depend_on_what_follows(text in noise(), is_json: bool) {
            let reader = |text| Reader { text, offset: 0, is_json };
            let mut whole = reader(&text);
            if let Ok(value) = whole.read_value(0) {
                prop_assert!(reader(&text[..whole.offset]).read_value(0) == Ok(value));
            }
        }

        #[test]
        fn a_string_of_random_bytes_is_read_back(text in noise()) {
            let written = format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""));
            prop_assert!(Reader::new(&written).read_value(0) == Ok(Edn::Text(text)));
        }

        #[test]
        fn a_history_with_random_bytes_is_judged_or_refused_in_one_line(
            value in noise(),
            call in select(&["read", "write", "cas", "add", "txn", "enqueue"][..]),
        ) {
            let step = |kind| format!("{{:process 0 :type :{kind} :f :{call} :value {value}}}\n");
            if let Err(why) = judge_text(&["invoke", "ok"].map(step).concat().repeat(2), 1_000, None) {
                prop_assert!(!why.is_empty() && !why.contains(char::is_control), "{why:?}");
            }
        }
    }
}
