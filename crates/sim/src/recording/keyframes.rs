//! Keyframes: the copies of a run that seeking starts from. Recent ones are close together, and old ones are thinned
//! out.

use std::mem::take;

use super::Moment;
use crate::check::CheckedCluster;
use crate::figures::Figures;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::event::{Event, EventId};
use crate::sim::machine::Machine;

/// The full state of a run at one moment.
#[derive(Clone, Debug)]
pub(super) struct Keyframe {
    pub checked: PackedCluster,
    /// The statistics up to this moment.
    pub figures: Figures,
    /// Number of recorded statements already executed.
    pub acts_done: usize,
    /// The latest event, or `None` at the start.
    pub latest_event: Option<Event>,
}

/// A cluster with its checker packed, and its machines in a list. A `BTreeMap` has room for eleven, which would be a fifth
/// of a keyframe.
#[derive(Clone, Debug)]
pub(super) struct PackedCluster {
    rest: CheckedCluster,
    machines: Box<[(ServerId, Machine)]>,
}

impl PackedCluster {
    pub fn of(checked: &CheckedCluster) -> PackedCluster {
        let mut rest = checked.clone();
        let machines = take(&mut rest.cluster.machines).into_iter().collect();
        rest.witness.pack();
        PackedCluster { rest, machines }
    }

    pub fn unpack(self) -> CheckedCluster {
        let mut checked = self.rest;
        checked.cluster.machines.extend(self.machines);
        checked.witness.unpack();
        checked
    }
}

/// Keyframes, oldest first.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    frames: Vec<Keyframe>,
    /// The keyframes up to this index are already thinned out.
    thinned_up_to: usize,
    /// Maximum number of events between two old keyframes.
    max_spacing: u64,
    /// Whether new keyframes are added.
    can_grow: bool,
}

/// Minimum number of events between two keyframes.
const MIN_SPACING: u64 = 128;

/// Initial spacing of old keyframes, in events. It doubles whenever memory runs short.
const INITIAL_OLD_SPACING: u64 = 2_560;

/// Largest spacing of old keyframes, so that seeking stays fast.
const MAX_SPACING: u64 = 8 * INITIAL_OLD_SPACING;

/// The age at which a keyframe counts as old.
const RECENT: Micros = Micros(10_000_000);

/// A keyframe also counts as old once this many newer ones exist.
const MAX_RECENT_KEYFRAMES: usize = 96;

impl Keyframe {
    /// Returns the number of its latest event.
    pub fn last(&self) -> EventId {
        self.latest_event.as_ref().map_or(EventId(0), |event| event.id)
    }

    pub fn now(&self) -> Time {
        self.checked.rest.cluster.now
    }

    /// Returns its time, and the number of events so far at that time.
    pub fn position(&self) -> (Time, u32) {
        (self.now(), self.checked.rest.cluster.events_now())
    }
}

impl Keyframes {
    pub fn new(first: Keyframe) -> Keyframes {
        Keyframes { frames: vec![first], thinned_up_to: 0, max_spacing: INITIAL_OLD_SPACING, can_grow: true }
    }

    /// Creates a list that never grows, for a run that only plays forward.
    pub fn fixed(first: Keyframe) -> Keyframes {
        Keyframes { can_grow: false, ..Keyframes::new(first) }
    }

    /// Returns whether new keyframes are added as the run goes on. This is false for a temporary player.
    pub(crate) fn can_grow(&self) -> bool {
        self.can_grow
    }

    /// Returns the keyframe at the start of the run.
    pub fn first(&self) -> &Keyframe {
        &self.frames[0]
    }

    /// Returns the number of keyframes.
    pub fn count(&self) -> usize {
        self.frames.len()
    }

    /// Returns the last keyframe at or before this event.
    pub(crate) fn at_event(&self, last: EventId) -> &Keyframe {
        let behind = self.frames.partition_point(|keyframe| keyframe.last() <= last);
        &self.frames[behind.saturating_sub(1)]
    }

    /// Returns the latest event of the first keyframe after this event, if there is one.
    pub(crate) fn next_after(&self, event: EventId) -> Option<EventId> {
        let behind = self.frames.partition_point(|keyframe| keyframe.last() <= event);
        self.frames.get(behind).map(Keyframe::last)
    }

    /// Returns the last keyframe at or before this moment.
    pub fn at(&self, moment: Moment) -> &Keyframe {
        let behind = self.frames.partition_point(|keyframe| keyframe.position() <= moment.sort_key());
        &self.frames[behind.saturating_sub(1)]
    }

    /// Returns whether a new keyframe is due after this event.
    pub fn is_due(&self, last: EventId) -> bool {
        self.can_grow && self.frames.last().is_some_and(|newest| newest.last().0 + MIN_SPACING <= last.0)
    }

    pub fn keep(&mut self, keyframe: Keyframe) {
        self.frames.push(keyframe);
        self.thin_out();
    }

    /// Removes the first keyframe that fails `fits`, and all later ones.
    pub fn forget(&mut self, fits: impl Fn(&Keyframe) -> bool) {
        let keep = self.frames.partition_point(fits);
        self.frames.truncate(keep.max(1));
        self.thinned_up_to = self.thinned_up_to.min(self.frames.len() - 1);
    }

    /// Frees memory by doubling the spacing of old keyframes, up to its limit.
    pub(crate) fn free_memory(&mut self) {
        if self.max_spacing < MAX_SPACING {
            (self.max_spacing, self.thinned_up_to) = (2 * self.max_spacing, 0);
            self.thin_out();
        }
    }

    /// Returns whether the spacing has ever been doubled.
    pub(crate) fn is_thinned(&self) -> bool {
        self.max_spacing > INITIAL_OLD_SPACING
    }

    /// Returns whether the spacing has reached its limit.
    pub(crate) fn is_fully_thinned(&self) -> bool {
        self.max_spacing == MAX_SPACING
    }

    /// Removes the old keyframes that the spacing does not need.
    fn thin_out(&mut self) {
        while let [before, _, behind, ..] = &self.frames[self.thinned_up_to..]
            && (behind.now() + RECENT < self.frames[self.frames.len() - 1].now()
                || self.frames.len() - self.thinned_up_to > MAX_RECENT_KEYFRAMES)
        {
            if behind.last().0 - before.last().0 <= self.max_spacing {
                self.frames.remove(self.thinned_up_to + 1);
            } else {
                self.thinned_up_to += 1;
            }
        }
    }
}
