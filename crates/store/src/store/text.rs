//! Prints bytes as text, escaping anything unreadable.
//!
//! The escapes are those of the script language: `\"`, `\\`, `\n`, `\t`, `\u{…}` for other invisible control
//! characters, and `\xHH` for bytes that are not UTF-8. Different values always print differently.

use std::fmt::Write;

/// Maximum number of characters of a name in a message.
const MAX_NAME_CHARS: usize = 40;

/// Escapes bytes and puts them in double quotes: `"a b"`.
pub fn quoted(bytes: &[u8]) -> String {
    format!("\"{}\"", escaped(bytes))
}

/// Prints bytes as a word of a script: `plain`, or `"in quotes"` if necessary.
pub fn word(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.is_empty() && text.chars().all(is_plain) => text.into(),
        _ => quoted(bytes),
    }
}

/// Like [`word`], but also quotes what looks like a remark or an option of a program: `-`, `//old`, `--prefix`.
pub fn argument(bytes: &[u8]) -> String {
    let printed = word(bytes);
    let has_slashes = printed.starts_with("//") || printed.contains("//") && !printed.contains("://");
    let is_doubtful = has_slashes || printed.starts_with("--") || printed == "-" || printed == ":";
    if is_doubtful { quoted(bytes) } else { printed }
}

/// Like [`word`], but shortens long words for use in a message.
pub fn name(bytes: &[u8]) -> String {
    cut(&word(bytes), MAX_NAME_CHARS)
}

/// Escapes bytes without adding quotes.
pub fn escaped(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        chunk.valid().chars().for_each(|c| push_escaped(&mut text, c));
        for byte in chunk.invalid() {
            let _ = write!(text, "\\x{byte:02x}");
        }
    }
    text
}

/// Shortens a text to `max_chars` characters, ending in `…` if anything was cut.
pub fn cut(text: &str, max_chars: usize) -> String {
    match text.chars().count() {
        count if count <= max_chars => text.into(),
        _ => text.chars().take(max_chars - 1).chain(['…']).collect(),
    }
}

fn push_escaped(text: &mut String, c: char) {
    match c {
        '"' => text.push_str("\\\""),
        '\\' => text.push_str("\\\\"),
        '\n' => text.push_str("\\n"),
        '\t' => text.push_str("\\t"),
        c if is_invisible(c) => text.extend(c.escape_unicode()),
        c => text.push(c),
    }
}

/// Whether `c` is a control character, a line separator, a byte order mark or a mark of text direction.
pub(super) fn is_invisible(c: char) -> bool {
    let sets_direction =
        matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    c.is_control() || sets_direction || matches!(c, '\u{2028}' | '\u{2029}' | '\u{feff}')
}

/// Whether `c` can appear anywhere in a word of a script without quotes.
fn is_plain(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '.' | ':' | '/' | '-')
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_unreadable_bytes_are_escaped() {
        let check = |bytes: &[u8], text: &str| assert_eq!(escaped(bytes), text);
        check(b"", "");
        check(b"a b", "a b");
        check("grün 🙂".as_bytes(), "grün 🙂");
        check(b"\"\\\n\t", r#"\"\\\n\t"#);
        check(b"\x00\r\x1b\x7f", r"\u{0}\u{d}\u{1b}\u{7f}");
        check("\u{85}\u{202e}\u{2028}".as_bytes(), r"\u{85}\u{202e}\u{2028}");
        check(b"a\xff\xc3", r"a\xff\xc3");
    }

    #[test]
    fn a_word_is_quoted_where_it_has_to_be() {
        let check = |bytes: &[u8], text: &str| assert_eq!(word(bytes), text);
        check(b"x", "x");
        check(b"user:1/a-b.c_d", "user:1/a-b.c_d");
        check(b"", "\"\"");
        for special in ["a b", "a=b", "#", "@S3", "a|b", "->"] {
            check(special.as_bytes(), &format!("\"{special}\""));
        }
        check(b"\xff", "\"\\xff\"");
    }

    #[test]
    fn a_long_name_is_cut() {
        assert_eq!(name(&[b'a'; 1000]).chars().count(), MAX_NAME_CHARS);
        assert_eq!(cut("abcd", 4), "abcd");
        assert_eq!(cut("abcde", 4), "abc…");
    }

    /// Reverses [`escaped`], independently of the script parser.
    fn unescaped(text: &str) -> Vec<u8> {
        let Some((plain, rest)) = text.split_once('\\') else {
            return text.into();
        };
        let (bytes, rest): (Vec<u8>, &str) = match &rest[..1] {
            "n" => (b"\n".into(), &rest[1..]),
            "t" => (b"\t".into(), &rest[1..]),
            "x" => (vec![u8::from_str_radix(&rest[1..3], 16).unwrap()], &rest[3..]),
            "u" => {
                let (code, rest) = rest[2..].split_once('}').unwrap();
                let code = u32::from_str_radix(code, 16).unwrap();
                (char::from_u32(code).unwrap().to_string().into(), rest)
            }
            itself => (itself.into(), &rest[1..]),
        };
        [plain.as_bytes(), &bytes, &unescaped(rest)].concat()
    }

    proptest! {
        #[test]
        fn escaping_round_trips(bytes: Vec<u8>) {
            prop_assert_eq!(unescaped(&escaped(&bytes)), bytes);
        }

        #[test]
        fn no_invisible_character_survives_escaping(text: String) {
            prop_assert!(!escaped(text.as_bytes()).chars().any(is_invisible));
        }
    }
}
