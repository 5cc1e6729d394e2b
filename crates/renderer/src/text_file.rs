//! Reads text files as people save them. The command line reads its other files with these functions too.

use std::fs;
use std::io::{Read, stdin};
use std::path::Path;

use crate::script::decode::{Decoded, decode_or_guess, decode_table};
use crate::script::error::escaped;

/// Reads a text file; `-` is the standard input. Accepts byte order marks, UTF-16, all kinds of line ending,
/// and lines exported from a spreadsheet. Warns on the standard error if it has to guess the encoding.
///
/// # Errors
/// If the file cannot be read, is larger than `max_bytes` or is not text.
pub fn read_text(path: &Path, max_bytes: usize) -> Result<String, String> {
    Ok(print_notice(path, decode_or_guess(read_bytes(path, max_bytes)?)?))
}

/// Prints the notice about a guessed encoding, if there is one, and returns the text.
fn print_notice(path: &Path, Decoded { text, notice }: Decoded) -> String {
    if let Some(notice) = notice {
        eprintln!("{}: {notice}", escaped(&path.display().to_string()));
    }
    text
}

/// Reads a file like [`read_text`], but accepts any 8-bit encoding, such as that of Excel's CSV. Only its ASCII is reliable.
/// A spreadsheet's quotes and empty cells are kept.
pub fn read_table(path: &Path, max_bytes: usize) -> Result<String, String> {
    let bytes = read_bytes(path, max_bytes)?;
    let decoded = match decode_table(bytes.clone()) {
        Ok(decoded) => decoded,
        Err(why) => {
            let text = decode_table(String::from_utf8_lossy(&bytes).into_owned().into_bytes())?.text;
            Decoded { text, notice: Some(format!("{why}. It was read anyway, so some letters may be wrong")) }
        }
    };
    Ok(print_notice(path, decoded))
}

/// Reads a file; `-` is the standard input.
pub fn read_bytes(path: &Path, max_bytes: usize) -> Result<Vec<u8>, String> {
    let bytes = read_beyond(path, max_bytes)?;
    if bytes.len() > max_bytes {
        return Err(format!("has more than {} MiB", max_bytes >> 20));
    }
    Ok(bytes)
}

/// Like [`read_bytes`], but leaves it to the caller to refuse a larger file, of which it returns one byte too many.
pub fn read_beyond(path: &Path, max_bytes: usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let read_limit = max_bytes as u64 + 1;
    let read = if path == Path::new("-") {
        stdin().take(read_limit).read_to_end(&mut bytes)
    } else {
        fs::File::open(path).and_then(|file| file.take(read_limit).read_to_end(&mut bytes))
    };
    read.map_err(|error| format!("cannot be read: {error}"))?;
    Ok(bytes)
}
