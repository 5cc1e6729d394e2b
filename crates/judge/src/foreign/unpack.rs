//! Turns the bytes of a file into the text of a log.

use std::io::{ErrorKind, Read};

use flate2::read::MultiGzDecoder;

use crate::log_file::{Decode, Refusal, find_event, is_gzip};

/// Unpacks gzip, and decodes the text.
pub(super) fn unpack(mut bytes: Vec<u8>, max_bytes: usize, decode: Decode) -> Result<String, Refusal> {
    if bytes.len() > max_bytes {
        return Err(Refusal::larger_than(max_bytes));
    }
    if is_gzip(&bytes) {
        let mut unpacked = Vec::new();
        match MultiGzDecoder::new(&bytes[..]).take(max_bytes as u64 + 1).read_to_end(&mut unpacked) {
            // A log may end anywhere, and so may its gzip.
            Err(error) if error.kind() != ErrorKind::UnexpectedEof => {
                return Err(Refusal::Other(format!("is a damaged gzip file ({error})")));
            }
            _ if unpacked.len() > max_bytes => {
                return Err(Refusal::TooLarge(format!(
                    "has more than {} MiB when unpacked",
                    max_bytes >> 20
                )));
            }
            _ => bytes = unpacked,
        }
    }
    let (text, is_damaged) = decode(&bytes);
    match find_damaged_line(&text, is_damaged) {
        Some(line) => Err(Refusal::NotText { line }),
        None => Ok(text),
    }
}

/// Returns the number of the first line whose damage matters, or `None` if the events are intact. A test may print any
/// bytes between the events, and a log may end in the middle of a character.
fn find_damaged_line(text: &str, is_damaged: bool) -> Option<usize> {
    let has_replacement = |part: &str| is_damaged && part.contains(char::REPLACEMENT_CHARACTER);
    let has_events = text.lines().any(|line| find_event(line).is_some());
    let matters = |line: &str| match has_events {
        true => has_replacement(line) && find_event(line).is_some_and(|(at, _)| has_replacement(&line[at..])),
        // UTF-16 without its byte order mark is full of NULs.
        false => has_replacement(line) || line.contains('\0'),
    };
    Some(text.lines().position(matters)? + 1)
}
