//! Random numbers for rounds and for the miner.

use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::raft::{Micros, RandomSource};

/// A seeded generator. Links hold only a round's number, so a seed must give the same numbers in every release.
pub struct Dice(Pcg32);

impl Dice {
    pub fn new(seed: u64) -> Dice {
        // Neighbouring seeds would otherwise begin with similar numbers.
        Dice(Pcg32::new(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15), seed))
    }

    /// Returns a number from zero up to `limit`, which is excluded and must not be zero.
    pub fn below(&mut self, limit: usize) -> usize {
        self.0.next_u32() as usize % limit
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for position in 1..items.len() {
            items.swap(position, self.below(position + 1));
        }
    }
}

impl RandomSource for Dice {
    fn between(&mut self, low: Micros, high: Micros) -> Micros {
        Micros(low.0 + self.0.next_u64() % (high.0 - low.0 + 1))
    }
}
