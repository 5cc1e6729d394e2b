//! State digests sampled during a run. They locate the point at which another version's replay diverges.
//!
//! A trail has one-byte samples at regular intervals, and a four-byte digest after the last event. The interval grows
//! with the run, so a trail stays within a few dozen bytes.

use std::fmt;

use super::digest::Digest;
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;

/// Maximum number of samples. When it is exceeded, every other sample is dropped.
const MAX_SAMPLES: usize = 16;

/// State digests sampled during a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DigestTrail {
    /// The number of events between samples; a power of two.
    interval: u64,
    /// A one-byte digest for every `interval` events.
    samples: Vec<u8>,
    /// The last event and a four-byte digest of the state after it, if recorded.
    final_digest: Option<(EventId, u32)>,
}

impl Default for DigestTrail {
    fn default() -> DigestTrail {
        DigestTrail { interval: 1, samples: Vec::new(), final_digest: None }
    }
}

impl DigestTrail {
    /// Returns an empty trail for a run of real servers. It begins with few samples, because the stores may be large from
    /// the start, and because such a run contains digests of its own.
    pub(super) fn sparse() -> DigestTrail {
        DigestTrail { interval: 1 << 13, ..DigestTrail::default() }
    }

    /// Returns whether it holds no digest.
    pub fn is_empty(&self) -> bool {
        self.samples.is_empty() && self.final_digest.is_none()
    }

    /// Takes a sample if one is due. Call it after every event from the start of the run.
    pub fn record(&mut self, event: EventId, cluster: &Cluster) {
        if self.needs_digest(event) {
            self.add_sample(Digest::of(cluster));
        }
    }

    /// Sets the final digest from a cluster.
    pub fn finish_at(&mut self, event: EventId, cluster: &Cluster) {
        self.set_final_digest(event, Digest::of(cluster));
    }

    /// Returns whether a sample is due after this event.
    pub(super) fn needs_digest(&self, event: EventId) -> bool {
        event.0 == (self.samples.len() as u64 + 1) * self.interval
    }

    /// Appends a sample.
    pub(super) fn add_sample(&mut self, digest: Digest) {
        self.samples.push(fold_to_u8(digest));
        if self.samples.len() > MAX_SAMPLES {
            self.samples = self.samples.as_chunks::<2>().0.iter().map(|pair| pair[1]).collect();
            self.interval *= 2;
        }
    }

    /// Sets the digest after the latest event.
    pub(super) fn set_final_digest(&mut self, event: EventId, digest: Digest) {
        self.final_digest = Some((event, fold_to_u32(digest)));
    }

    /// Removes the digest after the latest event.
    pub(super) fn clear_final_digest(&mut self) {
        self.final_digest = None;
    }

    /// Returns the event of the final digest, or `None` if there is none.
    pub(super) fn final_event(&self) -> Option<EventId> {
        self.final_digest.map(|(event, _)| event)
    }

    /// Removes the digests after this event.
    pub(super) fn truncate_after(&mut self, event: EventId) {
        self.samples.truncate((event.0 / self.interval) as usize);
        self.final_digest = self.final_digest.filter(|(last, _)| *last <= event);
    }

    /// Returns whether it holds a digest for this event.
    fn has_digest_for(&self, event: EventId) -> bool {
        self.sample_at(event).is_some() || self.final_event() == Some(event)
    }

    fn sample_at(&self, event: EventId) -> Option<u8> {
        let position =
            (event.0 / self.interval).checked_sub(1).filter(|_| event.0.is_multiple_of(self.interval))?;
        self.samples.get(position as usize).copied()
    }

    fn matches_digest(&self, event: EventId, digest: Digest) -> bool {
        self.sample_at(event).is_none_or(|mark| mark == fold_to_u8(digest))
            && self.final_digest.is_none_or(|(last, end)| last != event || end == fold_to_u32(digest))
    }
}

/// Folds all bits into one byte.
fn fold_to_u8(digest: Digest) -> u8 {
    digest.number().to_be_bytes().into_iter().fold(0, |all, byte| all ^ byte)
}

fn fold_to_u32(digest: Digest) -> u32 {
    (digest.number() >> 32) as u32 ^ digest.number() as u32
}

/// The format is `8:3fa27b 30:9abcdef0`: a sample every 8 events, then the final digest after event 30.
impl fmt::Display for DigestTrail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:", self.interval)?;
        self.samples.iter().try_for_each(|mark| write!(f, "{mark:02x}"))?;
        self.final_digest.map_or(Ok(()), |(event, digest)| write!(f, " {}:{digest:08x}", event.0))
    }
}

impl DigestTrail {
    /// Parses a trail, or returns `None` if it is invalid.
    pub fn read(text: &str) -> Option<DigestTrail> {
        let (samples, last) =
            text.split_once(' ').map_or((text, None), |(samples, last)| (samples, Some(last)));
        let (interval, samples) = samples.split_once(':')?;
        let interval: u64 = interval.parse().ok().filter(|interval: &u64| interval.is_power_of_two())?;
        let is_hex =
            samples.bytes().all(|digit| digit.is_ascii_hexdigit()) && samples.len().is_multiple_of(2);
        if !is_hex || samples.len() > 2 * MAX_SAMPLES {
            return None;
        }
        let mark = |position: usize| u8::from_str_radix(&samples[position..position + 2], 16).ok();
        let samples = (0..samples.len()).step_by(2).map(mark).collect::<Option<_>>()?;
        let last = match last {
            None => None,
            Some(last) => {
                let (event, digest) = last.split_once(':')?;
                Some((EventId(event.parse().ok()?), u32::from_str_radix(digest, 16).ok()?))
            }
        };
        Some(DigestTrail { interval, samples, final_digest: last })
    }
}

/// Compares a replay with the digests that another version recorded.
#[derive(Clone, Debug)]
pub(super) struct Comparison {
    trail: DigestTrail,
    /// The last position at which the digests matched. Initially the start of the run.
    last_match: EventPosition,
    /// The first position at which the digests differed, if any.
    first_mismatch: Option<EventPosition>,
}

/// A position in a run: an event and its time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventPosition {
    /// The event, from 1; 0 is the beginning of the run.
    pub event: EventId,
    pub at: Time,
}

/// Where a run first differs from the run that another version played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// The last position at which the runs are known to match.
    pub last_match: EventPosition,
    /// The first position at which the runs are known to differ.
    pub first_mismatch: EventPosition,
}

impl Comparison {
    pub fn new(trail: DigestTrail) -> Comparison {
        Comparison { trail, last_match: EventPosition::default(), first_mismatch: None }
    }

    /// Returns whether the digest after this event is needed.
    pub(crate) fn needs_digest(&self, event: EventId) -> bool {
        self.first_mismatch.is_none() && event > self.last_match.event && self.trail.has_digest_for(event)
    }

    /// Compares the digest after an event.
    pub fn record(&mut self, position: EventPosition, digest: Digest) {
        match self.trail.matches_digest(position.event, digest) {
            true => self.last_match = position,
            false => self.first_mismatch = Some(position),
        }
    }

    /// Returns where the runs diverge. `end` is this run's end, if reached; ending early counts as a difference.
    pub(crate) fn divergence(&self, end: Option<EventPosition>) -> Option<Divergence> {
        let is_shorter = |end: &EventPosition| self.trail.final_event().is_some_and(|last| last > end.event);
        let by = self.first_mismatch.or(end.filter(is_shorter))?;
        Some(Divergence { last_match: self.last_match, first_mismatch: by })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Builds a trail from one digest per event.
    fn trail(digests: &[u64]) -> DigestTrail {
        let mut trail = DigestTrail::default();
        for (position, digest) in digests.iter().enumerate() {
            let event = EventId(position as u64 + 1);
            if trail.needs_digest(event) {
                trail.add_sample(Digest::from_number(*digest));
            }
            trail.set_final_digest(event, Digest::from_number(*digest));
        }
        trail
    }

    fn compare(theirs: &[u64], ours: &[u64]) -> Option<(u64, u64)> {
        let mut comparison = Comparison::new(trail(theirs));
        let mut position = EventPosition::default();
        for digest in ours {
            position = EventPosition { event: EventId(position.event.0 + 1), at: Time(position.at.0 + 10) };
            if comparison.needs_digest(position.event) {
                comparison.record(position, Digest::from_number(*digest));
            }
        }
        let found = comparison.divergence(Some(position))?;
        Some((found.last_match.event.0, found.first_mismatch.event.0))
    }

    #[test]
    fn a_difference_is_located_between_two_samples() {
        let same: Vec<u64> =
            (1..=100).map(|digest: u64| digest.wrapping_mul(0x9e37_79b9_7f4a_7c15)).collect();
        let from = |first: usize| {
            same.iter().enumerate().map(|(at, one)| one ^ u64::from(at + 1 >= first)).collect::<Vec<_>>()
        };
        assert_eq!(compare(&same, &same), None);
        assert_eq!(compare(&same, &from(1)), Some((0, 8)));
        assert_eq!(compare(&same, &from(50)), Some((48, 56)));
        assert_eq!(compare(&same, &from(97)), Some((96, 100)));
        assert_eq!(compare(&same, &same[..90]), Some((88, 90)), "it ends earlier");
        assert_eq!(compare(&same[..9], &from(6)), Some((5, 6)), "of a short run every event is marked");
    }

    proptest! {
        #[test]
        fn a_trail_round_trips(digests: Vec<u64>) {
            let trail = trail(&digests);
            prop_assert!(trail.to_string().len() <= 2 * MAX_SAMPLES + 32);
            prop_assert_eq!(DigestTrail::read(&trail.to_string()), Some(trail));
        }

        #[test]
        fn no_text_causes_a_panic(text in "[0-9a-fg: é]{0,40}") {
            let _ = DigestTrail::read(&text);
        }
    }
}
