//! A fast hash of 128 bits, for comparing values within one process.
//!
//! It is the same on every platform, but it is never stored, and it doesn't resist deliberate collisions.

use std::hash::{Hash, Hasher};

/// Returns the hash of a value.
pub fn of(value: &impl Hash) -> u128 {
    let mut lanes = Lanes::default();
    value.hash(&mut lanes);
    // Hashes are added up, so the last word has to reach all bits too.
    lanes.write_u64(1);
    lanes.write_u64(2);
    u128::from(lanes.0) << 64 | u128::from(lanes.1)
}

/// Returns 64 bits of the hash of a value.
pub fn short(value: &impl Hash) -> u64 {
    of(value) as u64
}

/// Two hashes that multiply and rotate, eight bytes at a time. Their constants differ, so they collide independently.
#[derive(Default)]
struct Lanes(u64, u64);

impl Hasher for Lanes {
    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks::<8>();
        words.iter().for_each(|word| self.write_u64(u64::from_le_bytes(*word)));
        self.write_u64(rest.iter().fold(1, |word, byte| word << 8 | u64::from(*byte)));
    }

    #[inline]
    fn write_u32(&mut self, number: u32) {
        self.write_u64(number.into());
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.0 = (self.0 ^ word).wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29);
        self.1 = (self.1 ^ word).wrapping_add(1).wrapping_mul(0xd6e8_feb8_6659_fd93).rotate_left(39);
    }

    #[inline]
    fn write_usize(&mut self, number: usize) {
        self.write_u64(number as u64);
    }

    fn finish(&self) -> u64 {
        self.0 ^ self.1
    }
}
