//! Encodes a [whole run](super::saved) and a moment in it as a URL fragment.
//!
//! ```text
//! link      #run= and base64url (RFC 4648 §5, without padding) of
//!           version 1 byte; how many bytes follow (LEB128); and a zlib stream (RFC 1950) of
//! text      a line "TIME us WORD …", and the run as in a file, beginning with its [origin](Origin)
//! ```
//!
//! Version 2 adds the option `locks=…` for assignments, and version 3 other branches and waiting commands. A link uses the
//! oldest version that can express it, so an older page refuses it instead of opening it unlocked or in part.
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

use super::saved::{SavedBranch, SavedRun, list_story_comments};
use super::{Origin, ReadError, Recording};
use crate::script::conversion::restore_script;
use crate::script::meanings::Meanings;
use crate::store::octets::{Reader, Writer};
use crate::store::shown;
use crate::words::language::phrase;

pub use opening::{Options, View};
pub use pasted::{has_link, is_link};

/// The newest version of links.
pub const VERSION: u8 = 3;
const VERSION_WITH_LOCKS: u8 = 2;
const FIRST_VERSION: u8 = 1;

/// The prefix of the fragment.
pub const MARK: &str = "#run=";

/// Recommended maximum length of a link. Longer runs are better sent as files.
pub const MAX_LINK_LENGTH: usize = 8_000;

/// Maximum unpacked size, in bytes.
const MAX_UNPACKED_BYTES: usize = 1 << 20;

/// The maximum number of branches. A few kilobytes could otherwise unpack to more than the page can list.
const MAX_BRANCHES: usize = 200;

/// The highest compression level.
const COMPRESSION_LEVEL: u8 = 10;

/// The contents of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The run, whose open branch has the moment at which the link opens. Of its comments, a link holds only those about
    /// the story, and its speed is in `view`.
    pub run: SavedRun,
    pub name: Option<String>,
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
    /// Encodes the link as a URL fragment, including the `#`.
    ///
    /// The result may be longer than [`MAX_LINK_LENGTH`]; the caller decides what to do then.
    pub fn encode(&self) -> String {
        let SavedBranch { now, origin, .. } = &self.run.open;
        let mut first = opening::write(*now, self.options, &self.view);
        first.extend(self.name.as_deref().map(opening::write_name));
        // The default origin need not be written.
        let core = if *origin == Origin::default() { String::new() } else { origin.comment() };
        let mut script = self.run.open.write_script();
        if origin.meanings() == Meanings::Old {
            // The page offers to open such a link in the release that made the run.
            script = restore_script(&script);
        }
        let story = list_story_comments(&self.run.comments);
        let text = format!("{first}\n{core}{story}{}{script}", self.run.write_branches());
        let mut writer = Writer::new(self.find_oldest_version());
        writer.bytes(&compress_to_vec_zlib(text.as_bytes(), COMPRESSION_LEVEL));
        format!("{MARK}{}", URL_SAFE_NO_PAD.encode(&writer.bytes))
    }

    fn find_oldest_version(&self) -> u8 {
        if self.run.count_other_branches() + self.run.count_waiting() > 0 {
            VERSION
        } else if self.options.locks.is_empty() {
            FIRST_VERSION
        } else {
            VERSION_WITH_LOCKS
        }
    }

    /// Decodes the link in a text, which may wrap or surround it. The part after `#run=` alone is accepted too.
    ///
    /// # Errors
    /// If the text holds no valid link.
    pub fn decode(text: &str) -> Result<Link, LinkError> {
        read(&Link::unpack(text)?)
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
            [version @ FIRST_VERSION..=VERSION, ..] => compressed_payload(&bytes, version)?,
            // A much higher version number means that this is not a link at all.
            [version @ 4..16, ..] => return Err(LinkError::Newer(version)),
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

fn read(text: &str) -> Result<Link, LinkError> {
    let unread = |why: String| LinkError::Unread(ReadError::NoScript(why));
    let no_time = || unread("its first line is not a time".into());
    let (first, script) = text.split_once('\n').ok_or_else(no_time)?;
    let (now, options, view) = opening::read(first).ok_or_else(no_time)?;
    let (recording, end, origin) = Recording::from_stored(script).map_err(LinkError::Unread)?;
    let open = SavedBranch { now: now.within(end), ..SavedBranch::new(recording, end, origin) };
    let mut run = SavedRun { comments: list_story_comments(script), ..open.into() };
    if let Some(comment) = run.read_branches(script) {
        return Err(unread(format!("`{}` can't be read", shown::line(&comment))));
    }
    if run.branches.len() > MAX_BRANCHES {
        return Err(LinkError::TooLarge);
    }
    Ok(Link { run, name: opening::read_name(first), options, view })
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
