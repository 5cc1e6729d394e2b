//! The context of one `step` call.

use super::message::Message;
use super::note::{Note, Rejection};
use super::observation::{Check, Followup, Observer};
use super::server::{Effect, RequestId, SnapshotWrite};
use super::{Index, RandomSource, ServerId, Time};

/// The time, the random source, and the effects and changes so far.
pub(super) struct StepContext<'a> {
    pub(super) now: Time,
    pub(super) rng: &'a mut dyn RandomSource,
    pub(super) effects: &'a mut Vec<Effect>,
    /// The position of this call's first effect.
    pub(super) first_effect_index: usize,
    pub(super) term_changed: bool,
    pub(super) vote_changed: bool,
    pub(super) changed_from: Option<Index>,
    pub(super) snapshot: Option<SnapshotWrite>,
    pub(super) observer: Observer<'a>,
}

impl<'a> StepContext<'a> {
    pub(super) fn new(
        now: Time,
        rng: &'a mut dyn RandomSource,
        effects: &'a mut Vec<Effect>,
    ) -> StepContext<'a> {
        let first_effect_index = effects.len();
        StepContext {
            now,
            rng,
            effects,
            first_effect_index,
            term_changed: false,
            vote_changed: false,
            changed_from: None,
            snapshot: None,
            observer: Observer::default(),
        }
    }

    /// Whether the step left the persistent state unchanged.
    pub(super) fn changed_nothing(&self) -> bool {
        !self.term_changed && !self.vote_changed && self.changed_from.is_none() && self.snapshot.is_none()
    }

    /// Shows a condition and its values to the observer, if there is one. It has no effect on the server.
    #[inline(always)]
    pub(super) fn check<const N: usize>(&mut self, check: Check, holds: bool, values: [u64; N]) {
        self.observer.check(check, holds, values);
    }

    /// Shows a change to the observer, if there is one. It has no effect on the server.
    #[inline(always)]
    pub(super) fn observe(&mut self, change: Followup) {
        self.observer.follow_up(|| change);
    }

    #[inline]
    pub(super) fn note(&mut self, note: Note) {
        self.effects.extend([Effect::Note(note)]);
        self.observer.follow_last_note(self.effects);
    }

    pub(super) fn send(&mut self, to: ServerId, message: Message) {
        self.effects.push(Effect::Send { to, message, early: false });
    }

    pub(super) fn reject(&mut self, request: RequestId, why: Rejection) {
        self.note(Note::RequestRefused { why });
        self.effects.push(Effect::Reject { request, why });
    }

    /// Records that the log changed from this index on.
    pub(super) fn log_changed(&mut self, from: Index) {
        self.changed_from = Some(self.changed_from.map_or(from, |earlier| earlier.min(from)));
    }
}
