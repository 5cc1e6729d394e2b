//! The 64-bit FNV-1a hash. It is the same on every platform, and is not cryptographic.

/// The hash of no bytes.
pub const EMPTY: u64 = 0xcbf2_9ce4_8422_2325;

pub fn hash(bytes: &[u8]) -> u64 {
    extend(EMPTY, bytes)
}

/// Continues a hash with more bytes.
pub fn extend(hash: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(hash, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3))
}
