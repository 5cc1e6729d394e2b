//! Reads the prompt's input from a pipe or a file.
//!
//! Each line is returned as soon as it has arrived, so that another program can wait for an answer before it sends more.

use std::collections::VecDeque;
use std::io::BufRead;
use std::mem::take;

use encoding_rs::{Decoder, DecoderResult, UTF_8};

use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::plain_text::NotText;

/// The lines of a text in UTF-8, or in UTF-16 with its byte order mark. An error is the last item.
pub struct Lines<R> {
    input: R,
    decoder: Decoder,
    ready: VecDeque<Result<String, String>>,
    /// The beginning of the next line.
    unfinished: String,
    /// The number of that line, counted from 1.
    number: usize,
    /// Whether the last character was `\r`, so that a `\n` belongs to the same line end.
    is_after_return: bool,
    has_ended: bool,
}

impl<R: BufRead> Lines<R> {
    pub fn new(input: R) -> Lines<R> {
        Lines {
            input,
            decoder: UTF_8.new_decoder(),
            ready: VecDeque::new(),
            unfinished: String::new(),
            number: 1,
            is_after_return: false,
            has_ended: false,
        }
    }

    /// Waits for more input, and adds the lines that it completes to `ready`.
    fn read_more(&mut self) -> Result<(), String> {
        let bytes = self.input.fill_buf().map_err(|error| format!("cannot be read: {error}"))?;
        self.has_ended = bytes.is_empty();
        let capacity = self.decoder.max_utf8_buffer_length_without_replacement(bytes.len());
        let mut text = String::with_capacity(capacity.expect("a buffer is far smaller than the memory"));
        let (result, used) =
            self.decoder.decode_to_string_without_replacement(bytes, &mut text, self.has_ended);
        self.input.consume(used);
        for letter in text.chars() {
            match letter {
                '\0' => return Err(NotText { line: self.number, has_nul: true }.to_string()),
                '\n' if self.is_after_return => {}
                '\n' | '\r' => self.end_line(),
                _ => self.unfinished.push(letter),
            }
            self.is_after_return = letter == '\r';
        }
        if matches!(result, DecoderResult::Malformed(..)) {
            return Err(NotText { line: self.number, has_nul: false }.to_string());
        }
        if self.unfinished.len() > MAX_SCRIPT_BYTES {
            return Err(format!("has more than {} MiB in line {}", MAX_SCRIPT_BYTES >> 20, self.number));
        }
        // `copy` on Windows ends a file with Ctrl-Z.
        if self.has_ended && !matches!(self.unfinished.as_str(), "" | "\u{1a}") {
            self.end_line();
        }
        Ok(())
    }

    fn end_line(&mut self) {
        self.ready.push_back(Ok(take(&mut self.unfinished)));
        self.number += 1;
    }
}

impl<R: BufRead> Iterator for Lines<R> {
    type Item = Result<String, String>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.ready.is_empty() && !self.has_ended {
            if let Err(why) = self.read_more() {
                self.ready.push_back(Err(why));
                self.has_ended = true;
            }
        }
        self.ready.pop_front()
    }
}

#[cfg(test)]
mod tests {
    use std::io::BufReader;

    use super::*;

    fn read_bytewise(bytes: &[u8]) -> Vec<Result<String, String>> {
        Lines::new(BufReader::with_capacity(1, bytes)).collect()
    }

    #[test]
    fn a_character_or_a_line_end_may_arrive_in_pieces() {
        let text = "\u{feff}上\r\n\rb\nc";
        let wide: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [text.as_bytes(), &wide] {
            assert_eq!(read_bytewise(bytes), ["上", "", "b", "c"].map(|line| Ok(line.into())));
        }
    }

    #[test]
    fn nothing_of_a_damaged_line_is_returned_and_nothing_after_it() {
        for bytes in [&b"a\r\nDEL caf\xe9\nb\n"[..], b"a\nDEL \xe4\xb8", b"a\nD\0E\0L\0"] {
            assert_eq!(
                read_bytewise(bytes),
                [Ok("a".into()), Err(NotText { line: 2, has_nul: bytes.contains(&0) }.to_string())]
            );
        }
    }

    #[test]
    fn an_endless_line_is_refused() {
        let lines: Vec<_> = Lines::new(BufReader::new(std::io::repeat(b'a'))).collect();
        assert_eq!(lines, [Err("has more than 16 MiB in line 1".into())]);
    }
}
