//! Random numbers: one seed, with a separate stream for every timer, link, disk and clock.
//!
//! So two runs that differ in one action differ only in its consequences.

use rand_core::Rng;
use rand_pcg::Pcg32;
use serde::{Deserialize, Serialize};

use super::settings::Share;
use super::statement::{ClientId, Party};
use crate::raft::{Micros, RandomSource, ServerId};

/// A stream of random numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RandomStream(Pcg32);

/// What a stream is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamPurpose {
    /// A server's election timeouts.
    Timer(ServerId),
    /// How long a server's writes take.
    Disk(ServerId),
    /// How fast a server's clock runs.
    Clock(ServerId),
    /// A link's delays, losses and duplicates.
    Link(Party, Party),
    /// The commands of a load generator.
    Load(ClientId),
    /// The times and victims of random faults.
    Faults,
}

impl RandomStream {
    /// Returns the stream for this purpose in a run of this seed.
    pub fn new(seed: u64, purpose: StreamPurpose) -> RandomStream {
        let stream = match purpose {
            StreamPurpose::Timer(id) => 1 << 60 | u64::from(id.0),
            StreamPurpose::Disk(id) => 2 << 60 | u64::from(id.0),
            StreamPurpose::Clock(id) => 3 << 60 | u64::from(id.0),
            StreamPurpose::Load(id) => 5 << 60 | u64::from(id.0),
            StreamPurpose::Faults => 6 << 60,
            StreamPurpose::Link(from, to) => 4 << 60 | party_number(from) << 29 | party_number(to),
        };
        RandomStream(Pcg32::new(seed, stream))
    }

    /// Returns true with this probability.
    pub(crate) fn with_probability(&mut self, share: Share) -> bool {
        self.below(1_000_000) < u64::from(share.0)
    }

    /// Draws a duration from an inclusive range.
    pub fn within(&mut self, (low, high): (Micros, Micros)) -> Micros {
        Micros(low.0 + self.below(high.0.saturating_sub(low.0) + 1))
    }

    /// Draws a number below `n`. Taking the high half of a product keeps it nearly uniform.
    pub(super) fn below(&mut self, n: u64) -> u64 {
        ((u128::from(self.0.next_u64()) * u128::from(n)) >> 64) as u64
    }
}

impl RandomSource for RandomStream {
    fn between(&mut self, low: Micros, high: Micros) -> Micros {
        self.within((low, high))
    }
}

fn party_number(party: Party) -> u64 {
    match party {
        Party::Server(id) => u64::from(id.0),
        Party::Client(id) => 1 << 28 | u64::from(id.0 & 0xfff_ffff),
    }
}
