//! Decodes text files, however an editor or a spreadsheet saved them.

use super::sheet::unquote_spreadsheet;

/// The characters of Windows-1252 from 0x80 to 0x9f, with NUL for unused bytes. All others are as in Unicode.
const WINDOWS_1252: &str = "€\0‚ƒ„…†‡ˆ‰Š‹Œ\0Ž\0\0‘’“”•–—˜™š›œ\0žŸ";

/// The text of a file.
#[derive(Debug)]
pub struct Decoded {
    /// The text, with `\n` as its line end.
    pub text: String,
    /// What to show after the file's name if its encoding was guessed; `None` if it is certain.
    pub notice: Option<String>,
}

/// Works like [`decode`], but reads other text as Windows-1252, which Notepad calls ANSI.
///
/// # Errors
/// If the bytes are binary data or damaged Unicode.
pub fn decode_or_guess(bytes: Vec<u8>) -> Result<Decoded, String> {
    let Decoded { text, notice } = decode_table(bytes)?;
    Ok(Decoded { text: unquote_spreadsheet(&text).unwrap_or(text), notice })
}

/// Works like [`decode_or_guess`], but keeps a spreadsheet's quotes and empty cells.
///
/// # Errors
/// If the bytes are binary data or damaged Unicode.
pub fn decode_table(bytes: Vec<u8>) -> Result<Decoded, String> {
    let Some(text) = windows_1252(&bytes) else {
        return Ok(Decoded { text: decode_lines(bytes)?, notice: None });
    };
    let example = text.chars().find(|c| !c.is_ascii()).unwrap_or_default();
    let notice = format!(
        "is not UTF-8 text and was read as Windows-1252, with characters such as \"{example}\". If that is wrong, save it as UTF-8"
    );
    Ok(Decoded { text: decode_lines(text.into_bytes())?, notice: Some(notice) })
}

/// Decodes Windows-1252. Returns `None` if the bytes are Unicode, even damaged, or are not text.
pub fn windows_1252(bytes: &[u8]) -> Option<String> {
    let has_mark = matches!(bytes, [0xef, 0xbb, 0xbf, ..] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
    if has_mark || std::str::from_utf8(bytes).is_ok() {
        return None;
    }
    // Some Windows-1252 pairs, such as `ß“`, happen to be valid UTF-8. So compare the counts of valid and invalid
    // characters.
    let valid = bytes.utf8_chunks().flat_map(|chunk| chunk.valid().chars()).filter(|c| !c.is_ascii());
    if valid.count() > bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count() {
        return None;
    }
    let character = |byte: &u8| {
        let special = byte.checked_sub(0x80).and_then(|index| WINDOWS_1252.chars().nth(index.into()));
        Some(special.unwrap_or(char::from(*byte))).filter(|c| !c.is_control() || "\t\n\r\x1a".contains(*c))
    };
    bytes.iter().map(character).collect()
}

/// Decodes UTF-8 or UTF-16, normalizes line ends, and undoes a spreadsheet's quoting.
///
/// # Errors
/// If the bytes are not text in one of these encodings.
pub fn decode(bytes: Vec<u8>) -> Result<String, String> {
    let text = decode_lines(bytes)?;
    Ok(unquote_spreadsheet(&text).unwrap_or(text))
}

/// Decodes UTF-8 or UTF-16, and normalizes line ends.
fn decode_lines(bytes: Vec<u8>) -> Result<String, String> {
    let text = decode_unicode(bytes)?;
    let text = if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text };
    // Word processors end lines with these characters. If the text has ordinary line ends, they are kept as data.
    let text =
        if text.trim_end().contains('\n') { text } else { text.replace(['\u{2028}', '\u{2029}'], "\n") };
    // `copy` on Windows ends a file with Ctrl-Z.
    Ok(text.strip_suffix('\u{1a}').map(String::from).unwrap_or(text))
}

/// Decodes UTF-8 or UTF-16, with or without a byte order mark.
fn decode_unicode(bytes: Vec<u8>) -> Result<String, String> {
    let wide = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
        let text = String::from_utf16(&units).ok().filter(|_| bytes.len().is_multiple_of(2));
        text.ok_or_else(|| "starts like UTF-16 text, but is damaged".to_owned())
    };
    match &bytes[..] {
        [0xff, 0xfe, rest @ ..] | rest @ [1..0x80, 0, 1..0x80, 0, ..] => {
            return wide(rest, u16::from_le_bytes);
        }
        [0xfe, 0xff, rest @ ..] | rest @ [0, 1..0x80, 0, 1..0x80, ..] => {
            return wide(rest, u16::from_be_bytes);
        }
        other if other.starts_with(b"{\\rtf") => {
            return Err("is rich text (RTF); save it as plain text".into());
        }
        [b'P', b'K', 3, 4, ..] => {
            return Err("is a ZIP archive or an office document; save it as plain text or CSV".into());
        }
        _ => {}
    }
    let text = String::from_utf8(bytes).map_err(|error| {
        let before = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
        format!("is not UTF-8 text: see line {line}, and save it as UTF-8")
    })?;
    Ok(match text.strip_prefix('\u{feff}') {
        Some(rest) => rest.to_owned(),
        None => text,
    })
}

#[cfg(test)]
mod tests {
    use super::{decode, decode_or_guess, decode_unicode};

    #[test]
    fn windows_1252_is_read_with_a_notice() {
        let read = decode_or_guess(b"note \x80 \x84Gru\xdf\x93 \x9f\xff\r\n".into()).unwrap();
        assert_eq!(read.text, "note € „Gruß“ Ÿÿ\n");
        assert!(read.notice.unwrap().contains("Windows-1252, with characters such as \"€\""));
        assert_eq!(decode_or_guess("note é".into()).unwrap().notice, None);
    }

    #[test]
    fn binary_data_and_damaged_unicode_are_not_guessed() {
        for bytes in [
            &b"\xe9\0"[..],
            b"\xe9\x02",
            b"a\x81",
            b"\xef\xbb\xbf\xe9",
            b"\xc3\xa9\xc3\xa9\xc3",
            b"\xff\xfea",
        ] {
            assert!(decode_or_guess(bytes.into()).is_err(), "{bytes:?}");
        }
    }

    #[test]
    fn text_is_read_in_each_encoding_that_editors_write() {
        let text = "note \"é\"\r\n";
        let with_mark = format!("\u{feff}{text}");
        let wide: Vec<u8> = with_mark.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = with_mark.encode_utf16().flat_map(u16::to_be_bytes).collect();
        for bytes in [
            text.as_bytes().to_vec(),
            with_mark.clone().into_bytes(),
            wide[2..].to_vec(),
            big[2..].to_vec(),
            wide,
            big,
        ] {
            assert_eq!(decode_unicode(bytes).unwrap(), text);
        }
        assert_eq!(
            decode_unicode(b"a\n\xe9".to_vec()).unwrap_err(),
            "is not UTF-8 text: see line 2, and save it as UTF-8"
        );
        assert!(decode_unicode(vec![0xff, 0xfe, 0x00, 0xd8]).unwrap_err().contains("UTF-16"));
    }

    #[test]
    fn word_processor_files_are_decoded_or_identified() {
        assert_eq!(decode("heal\u{2028}step\u{1a}".into()).unwrap(), "heal\nstep");
        assert!(decode(b"{\\rtf1 heal}".into()).unwrap_err().contains("plain text"));
        assert!(decode(b"PK\x03\x04".into()).unwrap_err().contains("CSV"));
    }
}
