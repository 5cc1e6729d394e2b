//! The encoding of everything that real servers store: blocks of postcard, each with a version and a checksum.
//!
//! ```text
//! block   version (1 byte), length (8 bytes), FNV-1a hash of the payload (8 bytes), payload; little-endian
//! ```
//!
//! A checkpoint of version 2 has Adler-32 in place of the hash, because a server waits for it and FNV-1a is slow.

use std::fmt;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::store::fnv;

/// The format version of journals, backups and the records of a disk.
pub const VERSION: u8 = 1;

/// The size of a block without its payload.
pub const HEAD_BYTES: usize = 17;
/// The room with which an encoding begins. Most blocks and frames fit, so that their buffer needn't grow.
const USUAL_BYTES: usize = 512;

type Checksum = fn(&[u8]) -> u64;

/// Why a block can't be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockError {
    Incomplete,
    Damaged,
    Version(u8),
}

impl fmt::Display for BlockError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BlockError::Incomplete => f.write_str("its end is missing"),
            BlockError::Damaged => f.write_str("its checksum or contents are wrong"),
            BlockError::Version(found) => {
                write!(f, "it has format version {found}, which this program can't read")
            }
        }
    }
}

impl std::error::Error for BlockError {}

/// Encodes a value as one block.
pub fn encode(value: &impl Serialize) -> Vec<u8> {
    encode_version(VERSION, value)
}

/// Like [`encode`], for a format that has another version.
pub fn encode_version(version: u8, value: &impl Serialize) -> Vec<u8> {
    encode_with(version, fnv::hash, value)
}

pub(super) fn encode_with(version: u8, checksum: Checksum, value: &impl Serialize) -> Vec<u8> {
    let mut block = encode_after(&[0; HEAD_BYTES], value);
    let (head, payload) = block.split_at_mut(HEAD_BYTES);
    let (length, hash) = (payload.len() as u64, checksum(payload));
    head.copy_from_slice(&[&[version][..], &length.to_le_bytes(), &hash.to_le_bytes()].concat());
    block
}

/// Returns `head`, followed by a value in postcard.
pub(super) fn encode_after(head: &[u8], value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    bytes.extend_from_slice(head);
    postcard::to_extend(value, &mut bytes).expect("our types have a known length");
    bytes
}

/// Returns the size of the first block, as its head gives it.
pub fn block_size(bytes: &[u8]) -> Option<usize> {
    let length = u64::from_le_bytes(*bytes.get(1..)?.first_chunk()?);
    usize::try_from(length).ok()?.checked_add(HEAD_BYTES)
}

/// Decodes the first block, and advances `bytes` past it if that succeeds.
///
/// # Errors
/// If the bytes don't begin with a valid block of this type.
pub fn decode<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, BlockError> {
    decode_version(VERSION, bytes)
}

/// Like [`decode`], for a format that has another version.
///
/// # Errors
/// If the bytes don't begin with a valid block of this type and version.
pub fn decode_version<T: DeserializeOwned>(expected: u8, bytes: &mut &[u8]) -> Result<T, BlockError> {
    decode_with(expected, fnv::hash, bytes)
}

pub(super) fn decode_with<T: DeserializeOwned>(
    expected: u8,
    checksum: Checksum,
    bytes: &mut &[u8],
) -> Result<T, BlockError> {
    let (version, rest) = bytes.split_first().ok_or(BlockError::Incomplete)?;
    if *version != expected {
        return Err(BlockError::Version(*version));
    }
    let (length, rest) = rest.split_first_chunk().ok_or(BlockError::Incomplete)?;
    let (hash, rest) = rest.split_first_chunk().ok_or(BlockError::Incomplete)?;
    let length = usize::try_from(u64::from_le_bytes(*length)).map_err(|_| BlockError::Damaged)?;
    let (payload, rest) = rest.split_at_checked(length).ok_or(BlockError::Incomplete)?;
    if checksum(payload) != u64::from_le_bytes(*hash) {
        return Err(BlockError::Damaged);
    }
    let value = postcard::from_bytes(payload).map_err(|_| BlockError::Damaged)?;
    *bytes = rest;
    Ok(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_cut_and_every_flipped_bit_is_detected() {
        let block = encode(&"a value");
        assert_eq!(decode::<String>(&mut &block[..]).as_deref(), Ok("a value"));
        for at in 0..block.len() {
            assert_eq!(decode::<String>(&mut &block[..at]), Err(BlockError::Incomplete));
            for bit in 0..8 {
                let mut damaged = block.clone();
                damaged[at] ^= 1 << bit;
                assert!(decode::<String>(&mut &damaged[..]).is_err(), "byte {at}, bit {bit}");
            }
        }
    }
}
