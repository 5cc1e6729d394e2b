//! Splits a line into words, handling comments, quotes and escapes.

use std::rc::Rc;

use super::quotes::{is_opening, json_end, quotation_at};
use super::{Word, WordByte};
use crate::script::error::{Error, Span};
use crate::script::meanings::Meanings;
use crate::script::problem::Problem;

/// Returns the words of a line.
pub fn words(line: &str) -> Result<Vec<Word>, Error> {
    words_in(line, Meanings::Current)
}

/// Returns the words of a line that is read with these meanings.
pub(crate) fn words_in(line: &str, meanings: Meanings) -> Result<Vec<Word>, Error> {
    Reader { meanings, ..Reader::new(line) }.words()
}

/// Returns where the comment of a line begins. `None` if it has none, or cannot be read.
pub fn comment(line: &str) -> Option<Span> {
    let mut reader = Reader::new(line);
    reader.words().ok()?;
    reader.peek().map(|_| at(reader.position + 1).to(at(reader.line.len())))
}

/// Characters after which a quotation can start inside a word: `home:"St James's"`, `log=1,"2:SET x 1"`.
const SEPARATORS: [char; 10] = ['=', ':', ',', '.', '/', '-', ';', '<', '>', '*'];

/// Reads a line from left to right.
struct Reader {
    line: Rc<[char]>,
    meanings: Meanings,
    position: usize,
    /// Number of characters scanned without finding a closing quote.
    searched: usize,
}

/// The limit for `searched`, which avoids quadratic time.
const MAX_SEARCHED_CHARS: usize = 1_000_000;

impl Reader {
    fn new(line: &str) -> Reader {
        Reader { line: line.chars().collect(), meanings: Meanings::Current, position: 0, searched: 0 }
    }

    /// Reads all words, up to the end or the comment.
    fn words(&mut self) -> Result<Vec<Word>, Error> {
        let mut words = Vec::new();
        while let Some(word) = self.word()? {
            words.push(word);
        }
        Ok(words)
    }

    fn word(&mut self) -> Result<Option<Word>, Error> {
        while self.peek().is_some_and(|c| c.is_whitespace() || is_zero_width(c)) {
            self.position += 1;
        }
        let start = self.position;
        if self.peek().is_none_or(|c| c == '#') {
            return Ok(None);
        }
        let span = at(start + 1);
        let mut word = Word {
            span,
            letters: Vec::new(),
            quoted: false,
            meanings: self.meanings,
            source: self.line.clone(),
        };
        let mut may_quote = true;
        let mut end = start;
        while let Some(c) = self.peek().filter(|c| !c.is_whitespace()) {
            if may_quote && self.quotation(c, &mut word)? {
                (word.quoted, may_quote, end) = (true, false, self.position);
                continue;
            }
            self.position += 1;
            word.push(c, false, self.position);
            may_quote = SEPARATORS.contains(&c);
            end = if is_zero_width(c) { end } else { self.position };
        }
        // Drop trailing zero-width characters, which come from copying and pasting.
        word.letters.retain(|letter| letter.column <= end);
        word.span.length = (end - start).max(1);
        Ok(Some(word))
    }

    /// Reads a quotation or a JSON value. Returns false if none starts here.
    fn quotation(&mut self, opening: char, word: &mut Word) -> Result<bool, Error> {
        let is_mark = opening == '"' || is_opening(opening);
        if !is_mark || opening != '"' && self.searched > MAX_SEARCHED_CHARS {
            return Ok(false);
        }
        if let Some(end) = json_end(&self.line, self.position) {
            for index in self.position..end {
                word.push(self.line[index], true, index + 1);
            }
            self.position = end;
            return Ok(true);
        }
        if opening == '"' {
            self.position += 1;
            self.read_double_quoted(word)?;
            return Ok(true);
        }
        let Some(quoted) = quotation_at(&self.line, self.position) else {
            self.searched += self.line.len() - self.position;
            return Ok(false);
        };
        self.position = quoted.from;
        while self.position < quoted.to {
            let (column, c) = (self.position + 1, self.line[self.position]);
            self.position += 1;
            match (c, self.peek()) {
                ('\\', Some('\'')) if quoted.is_plain => {
                    self.position += 1;
                    word.push('\'', true, column);
                }
                ('\\', _) if !quoted.is_plain => self.escape(column, word)?,
                _ => word.push(c, true, column),
            }
        }
        self.position = quoted.end;
        Ok(true)
    }

    /// Reads up to the closing `"`, or up to a curly one if there is no other.
    fn read_double_quoted(&mut self, word: &mut Word) -> Result<(), Error> {
        let opening = self.position;
        loop {
            let column = self.position + 1;
            match self.next() {
                None => break,
                Some('"') => return Ok(()),
                Some('\\') => self.escape(column, word)?,
                Some(c) => word.push(c, true, column),
            }
        }
        let error = Error::new(at(opening), Problem::OpenQuote);
        let end = quotation_at(&self.line, opening - 1).ok_or(error)?.to;
        word.letters.retain(|letter| letter.column <= end);
        self.position = end + 1;
        Ok(())
    }

    fn escape(&mut self, column: usize, word: &mut Word) -> Result<(), Error> {
        match self.next() {
            Some(c @ ('"' | '\\' | '\'' | '“' | '”' | '„' | '«' | '»')) => word.push(c, true, column),
            Some('n') => word.push('\n', true, column),
            Some('r') => word.push('\r', true, column),
            Some('t') => word.push('\t', true, column),
            Some('u') => {
                let c = self
                    .unicode()
                    .ok_or_else(|| self.error_at(column, "`\\u{…}` needs the number of a character"))?;
                word.push(c, true, column);
            }
            Some('x') => {
                let byte =
                    self.byte().ok_or_else(|| self.error_at(column, "`\\x` needs two hexadecimal digits"))?;
                word.letters.push(WordByte { byte, quoted: true, column });
            }
            _ => {
                return Err(self.error_at(
                    column,
                    "unknown escape: there are `\\\"` `\\\\` `\\n` `\\t` `\\u{…}` `\\xHH`",
                ));
            }
        }
        Ok(())
    }

    fn unicode(&mut self) -> Option<char> {
        if self.next() != Some('{') {
            return None;
        }
        let mut code = 0u32;
        let mut digits = 0;
        loop {
            match self.next()? {
                '}' if digits > 0 => return char::from_u32(code),
                c => code = code.checked_mul(16)?.checked_add(c.to_digit(16)?)?,
            }
            digits += 1;
        }
    }

    fn byte(&mut self) -> Option<u8> {
        let high = self.next()?.to_digit(16)?;
        let low = self.next()?.to_digit(16)?;
        u8::try_from(high * 16 + low).ok()
    }

    fn error_at(&self, column: usize, message: &str) -> Error {
        Error::new(at(column).to(at(self.position)), message)
    }

    fn peek(&self) -> Option<char> {
        self.line.get(self.position).copied()
    }

    fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.position += 1;
        Some(c)
    }
}

/// Returns whether this is an invisible character that copying from pages and mails leaves behind.
pub fn is_zero_width(c: char) -> bool {
    matches!(c, '\u{200b}' | '\u{2060}' | '\u{feff}' | '\u{ad}')
}

fn at(column: usize) -> Span {
    Span { column, length: 1 }
}
