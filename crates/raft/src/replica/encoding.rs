//! The bytes of packets and records: the format's version, the value in postcard's encoding, and a checksum.

use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::error::FormatError;
use super::limits::FORMAT_VERSION;

/// The maximum of terms, indexes and offsets. Counting on from it can't overflow, and JavaScript holds it exactly.
const MAX_NUMBER: u64 = 1 << 52;

/// Bytes that are shared, and encoded in one piece.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Blob(#[serde(with = "crate::raft::bulk_bytes")] pub Arc<[u8]>);

/// Appends a value's encoding to `bytes`.
pub(super) fn encode(value: &impl Serialize, bytes: &mut Vec<u8>) {
    postcard::to_extend(value, bytes).expect("all lengths are known, and a vector grows");
}

/// Encodes a value with the version and the checksum.
pub(super) fn seal(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(256);
    bytes.push(FORMAT_VERSION);
    encode(value, &mut bytes);
    bytes.extend_from_slice(&checksum(&bytes));
    bytes
}

/// Replaces the version of what [`seal`] made. A checksum that was wrong stays wrong.
#[cfg(feature = "js")]
pub(crate) fn change_version(bytes: &mut [u8], version: u8) {
    let Some((content @ [_, ..], sum)) = bytes.split_last_chunk_mut() else { return };
    let error = u32::from_le_bytes(*sum) ^ u32::from_le_bytes(checksum(content));
    content[0] = version;
    *sum = (u32::from_le_bytes(checksum(content)) ^ error).to_le_bytes();
}

/// Decodes what [`seal`] made. The version is checked first, because another one may have another checksum.
pub(super) fn unseal<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, FormatError> {
    match postcard::take_from_bytes(verify(bytes)?) {
        Ok((value, [])) => Ok(value),
        _ => Err(FormatError::Damaged),
    }
}

/// Checks the version and the checksum, and returns the bytes between them.
fn verify(bytes: &[u8]) -> Result<&[u8], FormatError> {
    match bytes.split_last_chunk() {
        Some((content @ [FORMAT_VERSION, encoded @ ..], sum)) if checksum(content) == *sum => Ok(encoded),
        Some(([version, ..], _)) if *version > FORMAT_VERSION => Err(FormatError::Version(*version)),
        _ => Err(FormatError::Damaged),
    }
}

/// Refuses decoded numbers that no node can have reached.
pub(super) fn check_numbers(numbers: &[u64]) -> Result<(), FormatError> {
    numbers.iter().all(|number| *number <= MAX_NUMBER).then_some(()).ok_or(FormatError::Damaged)
}

/// Returns the FNV-1a hash of 64 bits.
pub(super) fn hash(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |sum, byte| (sum ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3))
}

/// Returns the hash's lower half, which differs whenever a single byte does.
fn checksum(bytes: &[u8]) -> [u8; 4] {
    (hash(bytes) as u32).to_le_bytes()
}
