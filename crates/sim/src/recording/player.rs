//! The player's state and accessors.

use std::cell::RefCell;
use std::rc::Rc;

use super::Recording;
use super::digest_trail::DigestTrail;
use super::forward::MAX_KEPT_EVENTS;
use super::frame::{Bound, Frame};
use super::keyframes::{Keyframe, Keyframes, PackedCluster};
use super::origin::OtherVersionRun;
use super::timeline::Timeline;
use super::wait_condition::WaitConditions;
use crate::check::CheckedCluster;
use crate::figures::Figures;
use crate::figures::clients::ClientRecord;
use crate::raft::Time;
use crate::raft::chunked_vec::ChunkedVec;
use crate::sim::event::{Event, EventId};
use crate::sim::statement::{Refused, Setup};

/// Plays a recording, and can seek to any moment in it. The state at a moment is the same however it was reached.
#[derive(Clone, Debug)]
pub struct Player {
    pub(super) recording: Recording,
    pub(super) checked: CheckedCluster,
    /// The statistics up to the current moment.
    pub(super) figures: Figures,
    /// What the clients had seen at the farthest moment from which the player went back; `None` if it hasn't gone back.
    pub(super) farthest_clients: Option<ClientRecord>,
    /// Number of recorded statements already executed.
    pub(super) executed_statements: usize,
    /// A recorded `settle` that is still in progress.
    pub(super) settling: Option<SettleProgress>,
    /// A contiguous range of events, including those after the current moment. Long runs drop the oldest.
    pub(super) events: Vec<Event>,
    /// Number of `events` up to the current moment.
    pub(super) played_events: usize,
    pub(super) keyframes: Keyframes,
    pub(super) timeline: Timeline,
    /// Digests up to the farthest moment reached.
    pub(super) trail: DigestTrail,
    /// The comparison with another version's run; `None` if this version made or changed the recording.
    pub(super) other_version: Option<OtherVersionRun>,
    /// The memory limit, if any.
    pub(super) memory_limit: Option<Bound>,
    pub(super) frame: RefCell<Option<Rc<Frame>>>,
    /// Number of times the recording was changed.
    pub(super) edition: u32,
    pub(super) last_unchanged_event: EventId,
    /// The conditions being waited for.
    pub(super) wait_conditions: WaitConditions,
}

/// The progress of a `settle`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SettleProgress {
    /// Number of messages delivered.
    pub messages: usize,
    /// The latest event before it.
    pub since: EventId,
}

impl Player {
    /// Starts a new run.
    ///
    /// # Errors
    /// If the set-up is invalid.
    pub fn new(setup: Setup) -> Result<Player, Refused> {
        Player::open(Recording { setup, acts: ChunkedVec::default() })
    }

    /// Opens a recording at its start.
    ///
    /// # Errors
    /// If the set-up is invalid.
    pub fn open(recording: Recording) -> Result<Player, Refused> {
        let checked = CheckedCluster::new(&recording.setup)?;
        let first = Keyframe {
            checked: PackedCluster::of(&checked),
            figures: Figures::default(),
            acts_done: 0,
            latest_event: None,
        };
        Ok(Player {
            trail: if recording.is_real() { DigestTrail::sparse() } else { DigestTrail::default() },
            recording,
            timeline: Timeline::new(&checked.cluster),
            other_version: None,
            memory_limit: None,
            checked,
            figures: Figures::default(),
            farthest_clients: None,
            executed_statements: 0,
            settling: None,
            events: Vec::new(),
            played_events: 0,
            keyframes: Keyframes::new(first),
            frame: RefCell::new(None),
            edition: 0,
            last_unchanged_event: EventId(0),
            wait_conditions: WaitConditions::default(),
        })
    }

    /// Returns the whole recording, including statements after the current moment.
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Returns the current cluster and its invariant checker.
    pub fn checked(&self) -> &CheckedCluster {
        &self.checked
    }

    /// Returns the statistics up to the latest event.
    pub fn figures(&self) -> &Figures {
        &self.figures
    }

    /// Returns what the clients have seen up to the farthest moment reached.
    pub fn known_clients(&self) -> &ClientRecord {
        let present = self.figures.clients();
        self.farthest_clients.as_ref().filter(|farthest| farthest.is_ahead_of(present)).unwrap_or(present)
    }

    pub fn now(&self) -> Time {
        self.checked.cluster.now
    }

    /// Returns the kept events up to now, oldest first.
    pub fn events(&self) -> &[Event] {
        &self.events[..self.played_events]
    }

    /// Returns the number of recorded statements that were executed up to now.
    pub fn executed_statement_count(&self) -> usize {
        self.executed_statements
    }

    /// Returns the summary of the run up to the farthest moment reached.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns a counter that changes whenever the recording does, for invalidating caches.
    pub fn edition(&self) -> u32 {
        self.edition
    }

    /// Returns the latest event that the last change left untouched.
    pub fn last_unchanged_event(&self) -> EventId {
        self.last_unchanged_event
    }

    /// Sets the memory limit.
    pub fn set_memory_limit(&mut self, bound: Bound) {
        self.memory_limit = Some(bound);
        self.timeline.reserve_for_an_hour();
        self.events.reserve_exact((MAX_KEPT_EVENTS + 1).saturating_sub(self.events.len()));
    }

    /// Returns the memory limit, if one is set.
    pub fn bound(&self) -> Option<Bound> {
        self.memory_limit
    }

    /// Returns whether the run is over its memory limit and no more keyframes can be dropped.
    pub fn exceeds_memory_limit(&self) -> bool {
        self.keyframes.is_fully_thinned()
    }

    /// Returns the number of keyframes.
    pub fn keyframe_count(&self) -> usize {
        self.keyframes.count()
    }

    /// Returns all kept events, including those after the current moment.
    pub fn kept_events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the frame to draw. It is cached until the next event.
    pub fn frame(&self) -> Rc<Frame> {
        let draw = || {
            let cluster = self.checked.cluster.clone();
            let violations = self.checked.witness.share_violations();
            let linearizable = self.checked.witness.history().verdict();
            let figures = self.figures.clone();
            Rc::new(Frame {
                cluster,
                violations,
                linearizable,
                figures,
                event: self.events().last().cloned(),
            })
        };
        self.frame.borrow_mut().get_or_insert_with(draw).clone()
    }

    pub(super) fn last_event_id(&self) -> EventId {
        self.events().last().map_or(EventId(0), |event| event.id)
    }
}
