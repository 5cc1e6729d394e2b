//! Turns the bytes of a file into the text of a log.

use std::io::{ErrorKind, Read};

use flate2::read::MultiGzDecoder;

use super::refusal::Refusal;

/// Whether these first bytes of a file are those of gzip.
pub(super) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&[0x1f, 0x8b])
}

/// Unpacks gzip, and decodes UTF-8 or the UTF-16 that PowerShell writes. Invalid characters are replaced.
pub(super) fn unpack(mut bytes: Vec<u8>, max_bytes: usize) -> Result<String, Refusal> {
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
    if let Some(rest) = bytes.strip_prefix(&[0xff, 0xfe]) {
        let units: Vec<u16> = rest.chunks_exact(2).map(|two| u16::from_le_bytes([two[0], two[1]])).collect();
        return Ok(String::from_utf16_lossy(&units));
    }
    Ok(String::from_utf8(bytes)
        .unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned()))
}
