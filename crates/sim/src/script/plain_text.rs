//! Checks the text that a decoder has made of a file, and normalizes its line ends.
//!
//! A text file is UTF-8, or UTF-16 with its byte order mark. No other encoding is guessed, because a wrong guess garbles
//! names without any error. The decoder is `encoding_rs` in native programs, and the browser's in the page.

use std::fmt;

/// The error of a file that is damaged, has another encoding, or is no text at all.
#[derive(Debug, PartialEq, Eq)]
pub struct NotText {
    /// The first line that shows it, counted from 1.
    pub line: usize,
    /// Whether that line has a NUL, and not invalid bytes.
    pub has_nul: bool,
}

/// Continues a sentence that begins with the file's name.
impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cure = "Save it as plain text in UTF-8, or in Excel as “CSV UTF-8”";
        let nul = if self.has_nul { ", which has a NUL character" } else { "" };
        write!(f, "is not UTF-8 text: see line {}{nul}. {cure}", self.line)
    }
}

/// Returns a decoded text with `\n` as its line end. `is_damaged` says that the decoder has put U+FFFD in place of
/// invalid bytes. The text alone can't tell, because a valid file may contain that character.
///
/// # Errors
/// If the text is damaged, or has a NUL. UTF-16 without its byte order mark is often valid UTF-8, but full of NULs.
pub fn accept_decoded(text: &str, is_damaged: bool) -> Result<String, NotText> {
    let text = normalize_line_ends(text);
    match text.find(|letter| letter == '\0' || is_damaged && letter == char::REPLACEMENT_CHARACTER) {
        Some(at) => {
            Err(NotText { line: text[..at].split('\n').count(), has_nul: text[at..].starts_with('\0') })
        }
        None => Ok(text),
    }
}

fn normalize_line_ends(text: &str) -> String {
    // `copy` on Windows ends a file with Ctrl-Z.
    let text = text.strip_suffix('\u{1a}').unwrap_or(text).replace("\r\n", "\n").replace('\r', "\n");
    // Word processors end lines with these characters. If the text has ordinary line ends, they are kept as data.
    if text.trim_end().contains('\n') { text } else { text.replace(['\u{2028}', '\u{2029}'], "\n") }
}

#[cfg(test)]
mod tests {
    use super::{NotText, accept_decoded};

    #[test]
    fn every_kind_of_line_end_is_normalized() {
        for text in ["heal\r\nstep", "heal\rstep", "heal\u{2028}step\u{1a}"] {
            assert_eq!(accept_decoded(text, false).as_deref(), Ok("heal\nstep"));
        }
    }

    #[test]
    fn a_replacement_character_is_damage_only_if_the_decoder_says_so() {
        assert_eq!(accept_decoded("a\r\nb\r\u{fffd}", true), Err(NotText { line: 3, has_nul: false }));
        assert_eq!(accept_decoded("\u{fffd}", false).as_deref(), Ok("\u{fffd}"));
        assert_eq!(accept_decoded("a\0b\0", false), Err(NotText { line: 1, has_nul: true }));
    }
}
