//! Works towards a line's verdict in slices: one at the end of each call.
//!
//! A slice tries three methods, until one of them decides:
//!
//! 1. The worlds process their backlog, as far as the outcomes of its calls are known.
//! 2. In a *trial*, a copy of the worlds processes the rest, as if the pending calls were lost.
//! 3. A search looks for a single order ([`recorded`](crate::check::recorded)).
//!
//! Each method has an [`Allowance`] of steps. So no event takes long, and all work is linear in the number of calls.

use std::sync::Arc;

use super::worlds::{Outcome, spend};
use super::{CallEvent, CallId, Line, Verdict};
use crate::check::recorded::{Call, Calls, Lookahead, final_state};

/// The steps that each method earns when a call ends.
pub(super) const STEPS_PER_CALL: usize = 200;
/// The maximum number of steps that a method saves up, and so spends in one slice.
pub(super) const MAX_SLICE_STEPS: usize = 30_000;

/// The budget of [`Line::verdict_now`]: a fixed number of steps, and a number for each event up to a maximum.
const MIN_FINAL_STEPS: usize = 40_000;
const FINAL_STEPS_PER_EVENT: usize = 20;
const MAX_PAID_EVENTS: u64 = 100_000;

/// The worlds wait for a pending call for this number of events, and for some more for each other pending call.
const MIN_WAIT_EVENTS: u64 = 32;
const WAIT_EVENTS_PER_CALL: u64 = 4;
/// The maximum number of pending calls with which the worlds go on. Each at least doubles them.
const MAX_PENDING_CALLS: usize = 8;

/// The minimum number of events between two searches while calls are pending.
const MIN_SEARCH_INTERVAL: u64 = 16;
const MAX_CHECKPOINTS: usize = 16;

/// What the earlier slices have left for the next. A line is *idle* when no call is pending.
#[derive(Clone, Debug)]
pub(super) struct Progress<M: Lookahead> {
    worlds: Allowance,
    trial: Allowance,
    search: Allowance,
    /// The event count at which to search again if the line isn't idle.
    search_at: u64,
    /// The latest idle moments, from which searches try to go on: the event count, and a state that was possible then.
    checkpoints: Vec<(u64, Arc<M::State>)>,
}

/// The steps that one method may spend.
#[derive(Clone, Copy, Debug)]
struct Allowance {
    steps: usize,
    /// The steps that the method saves up for its next attempt. Above [`MAX_SLICE_STEPS`], the method has given up.
    needed: usize,
}

impl Allowance {
    /// Returns whether there are enough steps for an attempt. That attempt then needs no saving up.
    fn begin_attempt(&mut self) -> bool {
        let is_ready = self.steps >= self.needed;
        if is_ready {
            self.needed = 0;
        }
        is_ready
    }

    /// Postpones the next attempt until there are twice the steps with which one has failed.
    fn record_failure(&mut self, steps: usize) {
        self.needed = (2 * steps).min(MAX_SLICE_STEPS);
    }
}

impl<M: Lookahead> Progress<M> {
    pub fn new() -> Progress<M> {
        let full = Allowance { steps: MAX_SLICE_STEPS, needed: 0 };
        Progress { worlds: full, trial: full, search: full, search_at: 0, checkpoints: Vec::new() }
    }

    /// Forgets what refers to the recorded events, because those have changed.
    pub fn forget_attempts(&mut self) {
        self.allowances().into_iter().for_each(|allowance| allowance.needed = 0);
        self.search_at = 0;
        self.checkpoints = Vec::new();
    }

    fn allowances(&mut self) -> [&mut Allowance; 3] {
        [&mut self.worlds, &mut self.trial, &mut self.search]
    }
}

impl<M: Lookahead> Line<M> {
    /// Returns an up-to-date verdict. If the slices haven't reached one, it spends many more steps than they do.
    pub fn verdict_now(&self) -> Verdict {
        let steps = MIN_FINAL_STEPS + FINAL_STEPS_PER_EVENT * self.count.min(MAX_PAID_EVENTS) as usize;
        self.verdict_after(steps.min(self.steps))
    }

    /// Returns an up-to-date verdict, for which a search and a trial may each spend `steps`.
    pub fn verdict_after(&self, steps: usize) -> Verdict {
        if self.is_decided {
            return self.verdict;
        }
        match self.search_order(&mut { steps }) {
            Ok(_) => Verdict::Linearizable,
            Err(Verdict::NotDecided) => self.run_trial(&mut { steps }).unwrap_or(Verdict::NotDecided),
            Err(verdict) => verdict,
        }
    }

    /// Updates the verdict after a call has ended.
    pub(super) fn run_slice(&mut self) {
        for allowance in self.progress.allowances() {
            allowance.steps = (allowance.steps + STEPS_PER_CALL).min(MAX_SLICE_STEPS);
        }
        let verdict =
            self.process_backlog().or_else(|| self.run_trial_if_due()).or_else(|| self.search_if_due());
        self.is_decided = verdict.is_some_and(|verdict| verdict != Verdict::NotDecided);
        self.verdict = verdict.unwrap_or(self.verdict);
    }

    /// Lets the worlds go on. Returns their verdict; `None` if a backlog remains.
    fn process_backlog(&mut self) -> Option<Verdict> {
        while self.worlds.count() > 0 {
            match self.events.get(self.processed) {
                None => return Some(Verdict::Linearizable),
                Some(CallEvent::Begins(call)) => self.worlds.open(call.clone()),
                Some(CallEvent::Answered(id)) => {
                    if self.awaits_outcomes() || !self.progress.worlds.begin_attempt() {
                        return None;
                    }
                    let is_final = self.count_pending_in_worlds() == 0;
                    let allowance = &mut self.progress.worlds;
                    let steps = allowance.steps;
                    if self.worlds.close(*id, self.budget, &mut allowance.steps).is_none() {
                        allowance.record_failure(steps);
                        // More steps can't help if there were all of them, or if some are left.
                        if is_final && (steps == MAX_SLICE_STEPS || allowance.steps > 0) {
                            allowance.needed = usize::MAX;
                        }
                        return None;
                    }
                }
            }
            self.processed += 1;
        }
        Some(Verdict::NotLinearizable)
    }

    /// Returns whether the worlds wait for pending calls. They don't wait for a few that take unusually long.
    fn awaits_outcomes(&self) -> bool {
        let calls = &self.pending[..self.count_pending_in_worlds()];
        let patience = MIN_WAIT_EVENTS + WAIT_EVENTS_PER_CALL * self.pending.len() as u64;
        calls.len() > MAX_PENDING_CALLS
            || calls.last().is_some_and(|(_, start)| start + patience > self.count)
    }

    fn run_trial_if_due(&mut self) -> Option<Verdict> {
        // Without pending calls, a trial would only repeat what the worlds have failed at.
        if self.count_pending_in_worlds() == 0 || !self.progress.trial.begin_attempt() {
            return None;
        }
        let steps = self.progress.trial.steps;
        let mut left = steps;
        let verdict = self.run_trial(&mut left);
        self.progress.trial.steps = left;
        if verdict.is_none() {
            self.progress.trial.record_failure(steps);
        }
        verdict
    }

    /// Processes the backlog in a copy of the worlds. Returns their verdict; `None` if the steps or the budget run out.
    fn run_trial(&self, steps: &mut usize) -> Option<Verdict> {
        let pending = &self.pending[..self.count_pending_in_worlds()];
        spend(steps, 1 + self.worlds.count() * pending.len())?;
        let mut worlds = self.worlds.clone();
        pending.iter().for_each(|(id, _)| worlds.learn(*id, Outcome::Lost));
        for (_, event) in self.events.from(self.processed) {
            match event {
                CallEvent::Begins(call) => {
                    let mut call = call.clone();
                    call.outcome.get_or_insert(Outcome::Lost);
                    worlds.open(call);
                }
                CallEvent::Answered(id) => worlds.close(*id, self.budget, steps)?,
            }
            if worlds.count() == 0 {
                return Some(Verdict::NotLinearizable);
            }
        }
        Some(Verdict::Linearizable)
    }

    /// Searches for an order, and returns the verdict; `None` if no search is due.
    fn search_if_due(&mut self) -> Option<Verdict> {
        let is_idle = self.pending.is_empty();
        // Only a search of an idle line leaves a checkpoint, so any other may spend only half of the steps.
        let steps = match is_idle {
            true if self.progress.search.begin_attempt() => self.progress.search.steps,
            false if self.count >= self.progress.search_at => self.progress.search.steps / 2,
            true | false => return None,
        };
        let steps = steps.min(self.steps);
        let mut left = steps;
        let found = self.search_order(&mut left);
        let progress = &mut self.progress;
        progress.search.steps -= steps - left;
        progress.search_at = self.count + (self.count / 2).max(MIN_SEARCH_INTERVAL);
        match &found {
            Ok(state) if is_idle => {
                progress.checkpoints.truncate(MAX_CHECKPOINTS - 1);
                progress.checkpoints.insert(0, (self.count, state.clone()));
            }
            Err(_) if is_idle => progress.search.record_failure(steps),
            Ok(_) | Err(_) => {}
        }
        Some(found.err().unwrap_or(Verdict::Linearizable))
    }

    /// Searches for one order of the recorded calls, and returns the state after it.
    fn search_order(&self, steps: &mut usize) -> Result<Arc<M::State>, Verdict> {
        // Other states may have been possible at a checkpoint, so a failure from there proves nothing. Half of the steps
        // are kept for the search from the beginning.
        let mut share = *steps / 2;
        *steps -= share;
        let mut checkpoints = self.progress.checkpoints.iter();
        let found = checkpoints.find_map(|(first, state)| self.search_from(*first, state, &mut share).ok());
        *steps += share;
        found.map_or_else(|| self.search_from(0, &self.certain, steps), Ok)
    }

    /// Searches for an order of the calls that began from event `first` on.
    fn search_from(&self, first: u64, state: &M::State, steps: &mut usize) -> Result<Arc<M::State>, Verdict> {
        // Listing the calls is work too. A search that can't pay for that doesn't begin.
        *steps = steps.checked_sub(1 + (self.count - first) as usize / 4).ok_or(Verdict::NotDecided)?;
        let mut calls: Vec<Call<M>> = Vec::new();
        let mut unanswered: Vec<(CallId, usize, &M::Answer)> = Vec::new();
        for (position, event) in self.events.from(first) {
            match event {
                CallEvent::Begins(open) if matches!(open.outcome, Some(Outcome::Withdrawn)) => {}
                CallEvent::Begins(open) => {
                    unanswered.extend(open.answer().map(|answer| (open.id, calls.len(), answer)));
                    calls.push(Call { begins: position as usize, deed: open.call.clone(), end: None });
                }
                CallEvent::Answered(id) => {
                    let Some(index) = unanswered.iter().position(|(open, ..)| open == id) else { continue };
                    let (_, call, answer) = unanswered.swap_remove(index);
                    calls[call].end = Some((position as usize, answer.clone()));
                }
            }
        }
        final_state(&Calls { state: state.clone(), calls }, steps)
    }
}
