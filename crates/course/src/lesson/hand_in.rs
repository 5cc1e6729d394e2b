//! A hand-in: one code that holds who a student is, and their [result codes](super::code) for a whole homework.
//!
//! ```text
//! raftwork0x  k3vq7ma…………………………………  k3vq  x0raftend
//! begin       the bytes, in base32  tag   end
//! ```
//!
//! It has only letters and digits, and their case doesn't count. So a double click selects it, no program takes it for a
//! formula, a link or Markdown, and a reader can ignore whatever a mail puts between its letters. Base32 has no 0, so the
//! two markers never occur within it. If one end is cut off, the other marker still shows that a hand-in was there. The tag
//! repeats the first letters, which tells one damaged hand-in from the beginning of one and the end of another.
//!
//! `docs/formats.md` describes the bytes.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use data_encoding::BASE32_NOPAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::{Deserialize, Serialize};

use super::code::checksum;
use super::homework::{Item, MAX_ITEMS};

pub(super) const BEGIN: &str = "raftwork0x";
pub(super) const END: &str = "x0raftend";
pub(super) const TAG_LETTERS: usize = 4;
pub const MAX_IDENTITY_CHARS: usize = 100;

const VERSION: u8 = 1;
const COMPRESSION_LEVEL: u8 = 9;
/// The maximum factor by which solutions grow when they are unpacked. It keeps the memory linear in the pasted text.
const MAX_EXPANSION: usize = 16;
/// Base32 turns five bytes into this many letters.
const GROUP_LETTERS: usize = 8;

/// Who has made a hand-in.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sender {
    /// What the teacher has asked for, such as a name or a student number.
    pub identity: String,
    /// A random number that the student's browser has drawn once. It tells namesakes apart.
    pub browser_mark: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct HandIn {
    pub sender: Sender,
    /// The name of each [`Item`] of the homework, with its code, or `None` if it isn't solved.
    #[serde(rename = "challenges")]
    pub items: Vec<(String, Option<String>)>,
}

/// Why a hand-in can't be read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Unreadable {
    /// It is altered or incomplete. Holds its sender, if that part is intact.
    Damaged(Option<Sender>),
    /// A later release has made it.
    Newer,
    /// Its text has too many damaged codes. It stands for all further ones.
    TooMany,
}

/// The version, the browser's mark and the identity.
type Head = (u8, [u8; 8], String);
/// Each item's name and the bytes of its code, which are empty if it isn't solved.
type Body = Vec<(String, Vec<u8>)>;

impl HandIn {
    /// Encodes the hand-in as text.
    pub fn print(&self) -> String {
        let identity = self.sender.identity.trim().chars().take(MAX_IDENTITY_CHARS).collect();
        let head: Head = (VERSION, self.sender.browser_mark.to_be_bytes(), identity);
        let mut content = postcard::to_vec(&head).expect("a vector takes everything");
        content.extend(checksum(&[&content]).to_be_bytes());
        content.extend(self.pack_body());
        let bytes = [&checksum(&[&content]).to_be_bytes()[..], &content].concat();
        let letters = BASE32_NOPAD.encode(&bytes).to_ascii_lowercase();
        format!("{BEGIN}{letters}{}{END}", &letters[..TAG_LETTERS])
    }

    fn pack_body(&self) -> Vec<u8> {
        let mut body = Body::new();
        for (name, code) in &self.items {
            let letters = code.as_ref().and_then(|code| code.split_once('.')).map_or("", |(_, rest)| rest);
            body.push((name.clone(), URL_SAFE_NO_PAD.decode(letters).unwrap_or_default()));
        }
        let bytes = postcard::to_vec(&body).expect("a vector takes everything");
        let packed = compress_to_vec(&bytes, COMPRESSION_LEVEL);
        if bytes.len() > packed.len() * MAX_EXPANSION { compress_to_vec(&bytes, 0) } else { packed }
    }

    /// Reads exactly what [`HandIn::print`] has written; `None` for any other text.
    pub fn parse(text: &str) -> Option<HandIn> {
        let letters = text.strip_prefix(BEGIN)?.strip_suffix(END)?.as_bytes();
        HandIn::read(&letters[..letters.len().checked_sub(TAG_LETTERS)?]).ok()
    }

    /// Decodes the letters between the begin marker and the tag.
    pub(super) fn read(letters: &[u8]) -> Result<HandIn, Unreadable> {
        let damaged = || Unreadable::Damaged(read_sender(letters));
        let bytes = BASE32_NOPAD.decode(&letters.to_ascii_uppercase()).map_err(|_| damaged())?;
        let (sum, content) = bytes.split_first_chunk().ok_or_else(damaged)?;
        if u32::from_be_bytes(*sum) != checksum(&[content]) {
            return Err(damaged());
        }
        if content.first() > Some(&VERSION) {
            return Err(Unreadable::Newer);
        }
        let (sender, packed) = split_head(content).ok_or_else(damaged)?;
        Ok(HandIn { sender, items: unpack_body(packed).ok_or_else(damaged)? })
    }
}

/// Returns whether a file's text begins like that of a saved hand-in.
pub fn is_saved_hand_in(text: &str) -> bool {
    text.starts_with(BEGIN)
}

/// Returns the sender from the letters after a begin marker, whatever has happened to the rest of the hand-in.
pub(super) fn read_sender(letters: &[u8]) -> Option<Sender> {
    let mut letters: Vec<u8> =
        letters.iter().take_while(|letter| is_base32(**letter)).map(u8::to_ascii_uppercase).collect();
    letters.resize(letters.len().next_multiple_of(GROUP_LETTERS), b'A');
    let bytes = BASE32_NOPAD.decode(&letters).ok()?;
    Some(split_head(bytes.get(size_of::<u32>()..)?)?.0)
}

pub(super) fn is_base32(letter: u8) -> bool {
    letter.is_ascii_alphabetic() || (b'2'..=b'7').contains(&letter)
}

/// Returns the sender and the packed body, or `None` if the head is damaged.
fn split_head(content: &[u8]) -> Option<(Sender, &[u8])> {
    let ((version, mark, identity), rest) = postcard::take_from_bytes::<Head>(content).ok()?;
    let head = &content[..content.len() - rest.len()];
    let (sum, packed) = rest.split_first_chunk()?;
    let is_intact = u32::from_be_bytes(*sum) == checksum(&[head]);
    let is_valid = version == VERSION && identity.chars().count() <= MAX_IDENTITY_CHARS;
    (is_intact && is_valid).then(|| (Sender { identity, browser_mark: u64::from_be_bytes(mark) }, packed))
}

fn unpack_body(packed: &[u8]) -> Option<Vec<(String, Option<String>)>> {
    let bytes = decompress_to_vec_with_limit(packed, packed.len() * MAX_EXPANSION).ok()?;
    let body: Body = postcard::from_bytes(&bytes).ok()?;
    if body.len() > MAX_ITEMS {
        return None;
    }
    let mut items: Vec<(String, _)> = Vec::new();
    for (name, bytes) in body {
        // Each challenge is replayed once, however often a forged hand-in lists it.
        if items.iter().any(|(known, _)| *known == name) {
            continue;
        }
        let code = (!bytes.is_empty())
            .then(|| format!("{}.{}", Item::parse(&name).id(), URL_SAFE_NO_PAD.encode(bytes)));
        items.push((name, code));
    }
    Some(items)
}
