//! Encodes a recording and a moment in it as a URL fragment.
//!
//! ```text
//! link      #run= and base64url (RFC 4648 §5, without padding) of
//!           version 1 byte; how many bytes follow (LEB128); and a zlib stream (RFC 1950) of
//! text      a line "TIME us WORD …", and the recording as a script, which begins with its [origin](Origin)
//! ```
//!
//! Version 2 adds the option `locks=…` for assignments. A link uses the oldest version that can express it, so an older
//! page refuses an assignment instead of opening it unlocked.
//!
//! The payload is a script, so it stays readable as the language grows. zlib's checksum detects changes, and the length
//! detects truncation. The unpacked size is limited.

pub mod locks;
mod opening;
pub mod packed;
mod pasted;

use std::fmt;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use super::{Moment, Origin, ReadError, Recording};
use crate::raft::Time;
use crate::script::conversion::restore_script;
use crate::script::meanings::Meanings;
use crate::store::octets::{Reader, Writer};
use crate::words::language::phrase;

pub use opening::{Options, View};
pub use pasted::{has_link, is_link};

/// The newest version of links.
pub const VERSION: u8 = 2;

/// The version used for links without locks.
const VERSION_WITHOUT_LOCKS: u8 = 1;

/// The prefix of the fragment.
pub const MARK: &str = "#run=";

/// Recommended maximum length of a link. Longer runs are better sent as files.
pub const MAX_LINK_LENGTH: usize = 8_000;

/// Maximum unpacked size, in bytes.
const MAX_UNPACKED_BYTES: usize = 1 << 20;

/// The highest compression level.
const COMPRESSION_LEVEL: u8 = 10;

/// The contents of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    pub recording: Recording,
    /// The latest moment reached.
    pub end: Time,
    /// The moment at which the link opens, at most `end`.
    pub now: Moment,
    pub options: Options,
    pub view: View,
}

/// The reason why a link cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The text is not a link.
    Foreign,
    /// Its end is missing.
    CutShort,
    /// The link was corrupted or edited.
    Altered,
    /// It was made by a later version of this program.
    Newer(u8),
    /// The unpacked text is too large.
    TooLarge,
    /// The unpacked text is not a recording.
    Unread(ReadError),
}

impl Link {
    /// Encodes the link as a URL fragment, including the `#`. The run's digests are omitted.
    ///
    /// The result may be longer than [`MAX_LINK_LENGTH`]; the caller decides what to do then.
    pub fn encode(&self) -> String {
        self.encode_with(&Origin::current())
    }

    /// Encodes the link as a URL fragment that includes the core version and the run's digests.
    pub fn encode_with(&self, origin: &Origin) -> String {
        self.encode_named(origin, None)
    }

    /// Works like [`encode_with`](Link::encode_with), and also stores the run's name.
    pub fn encode_named(&self, origin: &Origin, name: Option<&str>) -> String {
        let mut first = opening::write(self.now, self.options, &self.view);
        first.extend(name.map(opening::write_name));
        // The default origin need not be written.
        let comment = if *origin == Origin::default() { String::new() } else { origin.comment() };
        let mut script = self.recording.to_script(self.end);
        if origin.meanings() == Meanings::Old {
            // The page offers to open such a link in the release that made the run.
            script = restore_script(&script);
        }
        let text = format!("{first}\n{comment}{script}");
        let mut writer =
            Writer::new(if self.options.locks.is_empty() { VERSION_WITHOUT_LOCKS } else { VERSION });
        writer.bytes(&compress_to_vec_zlib(text.as_bytes(), COMPRESSION_LEVEL));
        format!("{MARK}{}", URL_SAFE_NO_PAD.encode(&writer.bytes))
    }

    /// Decodes the link in a text, which may wrap or surround it. The part after `#run=` alone is accepted too.
    /// Also returns which version recorded the run.
    ///
    /// # Errors
    /// If the text holds no valid link.
    pub fn decode(text: &str) -> Result<(Link, Origin), LinkError> {
        read(&Link::unpack(text)?)
    }

    /// Returns the name of the run in a link; `None` if the link has no name or is invalid.
    pub fn decode_name(text: &str) -> Option<String> {
        opening::read_name(Link::unpack(text).ok()?.lines().next()?)
    }

    /// Returns a lock in a link that this version doesn't know; `None` if there is none or the link is invalid.
    pub fn decode_unknown_lock(text: &str) -> Option<String> {
        opening::find_unknown_lock(Link::unpack(text).ok()?.lines().next()?)
    }

    /// Returns the text that a link holds.
    fn unpack(text: &str) -> Result<String, LinkError> {
        let pasted = pasted::find_base64(text);
        let is_marked = pasted.is_some();
        let coded = pasted.as_deref().unwrap_or_else(|| text.trim());
        // A truncated link may end inside a group of four characters. Drop that group.
        let bytes = URL_SAFE_NO_PAD.decode(coded).or_else(|_| {
            let whole = &coded.as_bytes()[..coded.len() / 4 * 4];
            URL_SAFE_NO_PAD.decode(whole).map_err(|_| LinkError::Foreign)
        })?;
        let packed = match bytes[..] {
            [] => return Err(if is_marked { LinkError::CutShort } else { LinkError::Foreign }),
            [version @ VERSION_WITHOUT_LOCKS..=VERSION, ..] => compressed_payload(&bytes, version)?,
            // A much higher version number means that this is not a link at all.
            [version @ 3..16, ..] => return Err(LinkError::Newer(version)),
            _ => return Err(LinkError::Foreign),
        };
        let text =
            decompress_to_vec_zlib_with_limit(packed, MAX_UNPACKED_BYTES).map_err(|error| {
                match error.status {
                    miniz_oxide::inflate::TINFLStatus::HasMoreOutput => LinkError::TooLarge,
                    _ => LinkError::Altered,
                }
            })?;
        String::from_utf8(text).map_err(|_| LinkError::Altered)
    }
}

/// Fails with advice if an encoded link holds more than a link may, so that nobody could open it.
pub fn check_size(fragment: &str) -> Result<(), &'static str> {
    match Link::decode(fragment) {
        Err(LinkError::TooLarge) => Err("This run is too large for a link. Send it as a file instead."),
        Ok(_) | Err(_) => Ok(()),
    }
}

/// Returns the compressed payload after checking its length.
fn compressed_payload(bytes: &[u8], version: u8) -> Result<&[u8], LinkError> {
    let mut reader = Reader::new(bytes, version).map_err(|_| LinkError::CutShort)?;
    let packed = reader.bytes().map_err(|_| LinkError::CutShort)?;
    reader.end().map(|()| packed).map_err(|_| LinkError::Altered)
}

fn read(text: &str) -> Result<(Link, Origin), LinkError> {
    let unread = || LinkError::Unread(ReadError::NoScript("its first line is not a time".into()));
    let (first, script) = text.split_once('\n').ok_or_else(unread)?;
    let (now, options, view) = opening::read(first).ok_or_else(unread)?;
    let (recording, end, origin) = Recording::from_stored(script).map_err(LinkError::Unread)?;
    Ok((Link { recording, end, now: now.within(end), options, view }, origin))
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LinkError::Foreign => f.write_str(phrase!("link.run.foreign").text()),
            LinkError::CutShort => f.write_str(phrase!("link.run.cut_short").text()),
            LinkError::Altered => f.write_str(phrase!("link.run.altered").text()),
            LinkError::Newer(version) => f.write_str(
                &phrase!("link.run.newer", found = version.to_string(), known = VERSION.to_string())
                    .to_string(),
            ),
            LinkError::TooLarge => f.write_str(phrase!("link.run.too_large").text()),
            LinkError::Unread(ReadError::NoScript(why)) => write!(f, "This link holds no recording: {why}."),
            LinkError::Unread(ReadError::OnlyScript(line)) => {
                write!(f, "This link holds no recording: line {line} is not allowed in one.")
            }
        }
    }
}

impl std::error::Error for LinkError {}

#[cfg(test)]
mod tests;
