//! Reads text files as people save them. The command line reads its other files with these functions too.

use std::fs;
use std::io::{Read, stdin};
use std::path::Path;

use crate::script::plain_text::accept_decoded;

/// Reads a text file; `-` is the standard input. Its lines then end with `\n`.
///
/// # Errors
/// If the file cannot be read, is larger than `max_bytes`, or is neither UTF-8 nor UTF-16 with a byte order mark.
pub fn read_text(path: &Path, max_bytes: usize) -> Result<String, String> {
    to_text(read_beyond(path, max_bytes)?, max_bytes)
}

/// Returns the text of a file, or the error of [`read_text`].
pub(crate) fn to_text(bytes: Vec<u8>, max_bytes: usize) -> Result<String, String> {
    let (text, is_damaged) = decode(&refuse_large(bytes, max_bytes)?);
    accept_decoded(&text, is_damaged).map_err(|why| why.to_string())
}

/// Decodes UTF-8, or UTF-16 with its byte order mark. Also returns whether invalid bytes were replaced.
pub fn decode(bytes: &[u8]) -> (String, bool) {
    let (text, _, is_damaged) = encoding_rs::UTF_8.decode(bytes);
    (text.into_owned(), is_damaged)
}

/// Reads a file; `-` is the standard input.
pub fn read_bytes(path: &Path, max_bytes: usize) -> Result<Vec<u8>, String> {
    refuse_large(read_beyond(path, max_bytes)?, max_bytes)
}

fn refuse_large(bytes: Vec<u8>, max_bytes: usize) -> Result<Vec<u8>, String> {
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
