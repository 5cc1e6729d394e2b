//! The random number generator for worlds and searches.

use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::sim::settings::Share;

/// A seeded stream of random numbers.
#[derive(Clone, Debug)]
pub struct Dice(Pcg32);

/// Differs from the numbers of the simulator's random streams.
const STREAM: u64 = 7 << 60;

impl Dice {
    pub fn new(seed: u64) -> Dice {
        Dice(Pcg32::new(seed, STREAM))
    }

    /// Draws a number below `sides`, which must not be zero.
    pub fn throw(&mut self, sides: u64) -> u64 {
        // Taking the high half of a product keeps it nearly uniform.
        ((u128::from(self.0.next_u64()) * u128::from(sides)) >> 64) as u64
    }

    /// Picks an item of a non-empty slice.
    pub fn pick<T: Clone>(&mut self, of: &[T]) -> T {
        of[self.throw(of.len() as u64) as usize].clone()
    }

    /// Returns true with a probability of one in `sides`.
    pub fn one_in(&mut self, sides: u64) -> bool {
        self.throw(sides) == 0
    }

    /// Draws a share below this percentage.
    pub fn percent(&mut self, max: u64) -> Share {
        Share(self.throw(max * 10_000) as u32)
    }
}
