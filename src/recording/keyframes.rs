//! Keyframes: the copies of a run that seeking starts from. Recent ones are close together, and old ones are thinned
//! out.

use super::Moment;
use crate::check::CheckedCluster;
use crate::figures::Figures;
use crate::raft::{Micros, Time};
use crate::sim::event::{Event, EventId};

/// The full state of a run at one moment.
#[derive(Clone, Debug)]
pub(super) struct Keyframe {
    pub checked: CheckedCluster,
    /// The statistics up to this moment.
    pub figures: Figures,
    /// Number of recorded statements already executed.
    pub acts_done: usize,
    /// The latest event, or `None` at the start.
    pub latest: Option<Event>,
}

/// Keyframes, oldest first.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    kept: Vec<Keyframe>,
    /// The keyframes up to this index are already thinned out.
    thinned: usize,
    /// Maximum number of events between two old keyframes.
    apart: u64,
    /// Whether new keyframes are added.
    grow: bool,
}

/// Minimum number of events between two keyframes.
const MIN_SPACING: u64 = 128;

/// Initial spacing of old keyframes, in events. It doubles whenever memory runs short.
const INITIAL_OLD_SPACING: u64 = 2_048;

/// Largest spacing of old keyframes, so that seeking stays fast.
const MAX_SPACING: u64 = 8 * INITIAL_OLD_SPACING;

/// The age at which a keyframe counts as old.
const RECENT: Micros = Micros(10_000_000);

/// A keyframe also counts as old once this many newer ones exist.
const MAX_RECENT_KEYFRAMES: usize = 96;

impl Keyframe {
    /// Returns the number of its latest event.
    pub fn last(&self) -> EventId {
        self.latest.as_ref().map_or(EventId(0), |event| event.id)
    }

    pub fn now(&self) -> Time {
        self.checked.cluster.now
    }

    /// Returns its time, and the number of events so far at that time.
    pub fn reached(&self) -> (Time, u32) {
        (self.now(), self.checked.cluster.events_now())
    }
}

impl Keyframes {
    pub fn new(first: Keyframe) -> Keyframes {
        Keyframes { kept: vec![first], thinned: 0, apart: INITIAL_OLD_SPACING, grow: true }
    }

    /// Creates a list that never grows, for a run that only plays forward.
    pub fn only(first: Keyframe) -> Keyframes {
        Keyframes { grow: false, ..Keyframes::new(first) }
    }

    /// Returns the keyframe at the start of the run.
    pub fn first(&self) -> &Keyframe {
        &self.kept[0]
    }

    /// Returns the number of keyframes.
    pub fn count(&self) -> usize {
        self.kept.len()
    }

    /// Returns the last keyframe at or before this event.
    pub fn at_event(&self, last: EventId) -> &Keyframe {
        let behind = self.kept.partition_point(|keyframe| keyframe.last() <= last);
        &self.kept[behind.saturating_sub(1)]
    }

    /// Returns the latest event of the first keyframe after this event, if there is one.
    pub fn next_after(&self, event: EventId) -> Option<EventId> {
        let behind = self.kept.partition_point(|keyframe| keyframe.last() <= event);
        self.kept.get(behind).map(Keyframe::last)
    }

    /// Returns the last keyframe at or before this moment.
    pub fn at(&self, moment: Moment) -> &Keyframe {
        let behind = self.kept.partition_point(|keyframe| keyframe.reached() <= moment.sort_key());
        &self.kept[behind.saturating_sub(1)]
    }

    /// Returns whether a new keyframe is due after this event.
    pub fn is_due(&self, last: EventId) -> bool {
        self.grow && self.kept.last().is_some_and(|newest| newest.last().0 + MIN_SPACING <= last.0)
    }

    pub fn keep(&mut self, keyframe: Keyframe) {
        self.kept.push(keyframe);
        self.thin_out();
    }

    /// Removes the first keyframe that fails `fits`, and all later ones.
    pub fn forget(&mut self, fits: impl Fn(&Keyframe) -> bool) {
        let keep = self.kept.partition_point(fits);
        self.kept.truncate(keep.max(1));
        self.thinned = self.thinned.min(self.kept.len() - 1);
    }

    /// Frees memory by doubling the spacing of old keyframes, up to its limit.
    pub fn free_memory(&mut self) {
        if self.apart < MAX_SPACING {
            (self.apart, self.thinned) = (2 * self.apart, 0);
            self.thin_out();
        }
    }

    /// Returns whether the spacing has reached its limit.
    pub fn is_fully_thinned(&self) -> bool {
        self.apart == MAX_SPACING
    }

    /// Removes the old keyframes that the spacing does not need.
    fn thin_out(&mut self) {
        while let [before, _, behind, ..] = &self.kept[self.thinned..]
            && (behind.now() + RECENT < self.kept[self.kept.len() - 1].now()
                || self.kept.len() - self.thinned > MAX_RECENT_KEYFRAMES)
        {
            if behind.last().0 - before.last().0 <= self.apart {
                self.kept.remove(self.thinned + 1);
            } else {
                self.thinned += 1;
            }
        }
    }
}
