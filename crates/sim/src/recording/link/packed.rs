//! Packs a document into a URL fragment, such as a lesson or a playlist.
//!
//! The fragment is a mark such as `#playlist=`, and then base64url (RFC 4648 §5, without padding) of a version byte and a
//! zlib stream (RFC 1950). zlib's checksum reveals a fragment that is cut short or altered.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

use super::COMPRESSION_LEVEL;

/// A higher version byte means that the fragment is damaged, and not that it is newer.
const MAX_PLAUSIBLE_VERSION: u8 = 15;

/// One kind of packed document.
pub struct Format {
    /// What the fragment begins with.
    pub mark: &'static str,
    pub version: u8,
    /// The maximum size of the unpacked document.
    pub max_bytes: usize,
}

/// The reason why a document can't be packed or unpacked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PackError {
    /// The fragment is cut short or altered.
    Damaged,
    /// The fragment has a later version.
    Newer,
    TooLarge,
}

impl Format {
    /// Returns the fragment that holds a document.
    pub fn pack(&self, document: &str) -> Result<String, PackError> {
        if document.len() > self.max_bytes {
            return Err(PackError::TooLarge);
        }
        let bytes =
            [vec![self.version], compress_to_vec_zlib(document.as_bytes(), COMPRESSION_LEVEL)].concat();
        Ok(format!("{}{}", self.mark, URL_SAFE_NO_PAD.encode(bytes)))
    }

    /// Returns the document of the link in a text, which a mail may have wrapped or quoted. Returns `None` if the text has
    /// no such link.
    pub fn unpack(&self, text: &str) -> Option<Result<Vec<u8>, PackError>> {
        let unwrapped = text.split_once(self.mark)?.1.chars().filter(|c| !c.is_whitespace() && *c != '>');
        let letters = unwrapped.take_while(|c| c.is_ascii_alphanumeric() || "-_".contains(*c));
        let mut letters: String = letters.take(2 * self.max_bytes).collect();
        // Words may follow the link. zlib knows where its data ends, so it is enough to fill the last group of letters.
        letters += &"AAA"[..letters.len().next_multiple_of(4) - letters.len()];
        Some(self.inflate(&URL_SAFE_NO_PAD.decode(letters).unwrap_or_default()))
    }

    fn inflate(&self, bytes: &[u8]) -> Result<Vec<u8>, PackError> {
        let (version, packed) = bytes.split_first().ok_or(PackError::Damaged)?;
        if *version != self.version {
            let is_newer = (self.version..=MAX_PLAUSIBLE_VERSION).contains(version);
            return Err(if is_newer { PackError::Newer } else { PackError::Damaged });
        }
        decompress_to_vec_zlib_with_limit(packed, self.max_bytes).map_err(|error| {
            if error.status == TINFLStatus::HasMoreOutput { PackError::TooLarge } else { PackError::Damaged }
        })
    }
}
