//! How a line that has fallen behind still reaches a verdict, without going through its whole history for every answer.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{CallEvent, CallId, Line, MAX_EVENTS, Verdict};
use crate::check::recorded::{Call, Calls, Lookahead, final_state};

/// The minimum number of events between two attempts while calls are open.
const MIN_RETRY_INTERVAL: u64 = 16;
const MAX_CHECKPOINTS: usize = 16;

/// The results of earlier attempts to catch up. A line is *idle* when no call waits for its answer.
#[derive(Clone, Debug)]
pub(super) struct CatchUp<M: Lookahead> {
    /// The event count at which to try again.
    retry_at: u64,
    /// Whether to try earlier, as soon as the line is idle.
    retries_when_idle: bool,
    /// False once a replay has failed in a way that later answers can't change.
    can_replay: bool,
    /// The latest idle moments, from which searches try to go on: the event count, and a state that was possible then.
    checkpoints: Vec<(u64, Arc<M::State>)>,
}

impl<M: Lookahead> CatchUp<M> {
    pub fn new() -> CatchUp<M> {
        CatchUp { retry_at: 0, retries_when_idle: true, can_replay: true, checkpoints: Vec::new() }
    }
}

impl<M: Lookahead> Line<M> {
    /// Updates the verdict of a line that is behind, if an attempt is due.
    pub(super) fn retry_if_due(&mut self) {
        let Some(behind) = self.behind.as_ref().filter(|_| self.verdict != Verdict::NotLinearizable) else {
            return;
        };
        if self.count > MAX_EVENTS {
            self.verdict = Verdict::NotDecided;
        } else if self.count >= behind.retry_at || behind.retries_when_idle && self.is_idle() {
            self.retry(behind.clone());
        }
    }

    fn is_idle(&self) -> bool {
        self.waiting_calls() == 0
    }

    fn waiting_calls(&self) -> usize {
        self.open_calls.iter().filter(|call| !call.lost).count()
    }

    fn retry(&mut self, mut behind: CatchUp<M>) {
        // At the replay's last answer, each subset of the waiting calls makes a world.
        if behind.can_replay && 2usize.saturating_pow(self.waiting_calls() as u32) <= self.budget {
            let replay = self.replay();
            if replay.behind.is_none() {
                *self = replay;
                return;
            }
            let is_waiting = |id| self.open_calls.iter().any(|call| call.id == id && !call.lost);
            behind.can_replay = replay.open_calls.iter().any(|call| is_waiting(call.id));
        }
        let found = self.search_order(self.usual_steps());
        self.verdict = found.as_ref().err().copied().unwrap_or(Verdict::Linearizable);
        behind.retry_at = self.count + (self.count / 2).max(MIN_RETRY_INTERVAL);
        behind.retries_when_idle = found.is_ok() || !self.is_idle();
        if let Ok(state) = found
            && self.is_idle()
        {
            behind.checkpoints.truncate(MAX_CHECKPOINTS - 1);
            behind.checkpoints.insert(0, (self.count, state));
        }
        self.behind = Some(behind);
    }

    /// Replays the recorded events with all answers known in advance. Stops if the new line falls behind too.
    fn replay(&self) -> Line<M> {
        let answers = self.answers_from(0);
        let mut line = Line::new(self.certain.as_ref().clone(), self.budget).within(self.steps);
        for (_, event) in self.events.iter() {
            match event {
                CallEvent::Begins(id, call) => {
                    let answer = answers.get(id).map(|(_, answer)| (*answer).clone());
                    line.begin_with_answer(*id, call.clone(), answer);
                }
                CallEvent::Answered(id, answer) => line.process_answer(*id, answer),
                CallEvent::Withdrawn(id) => line.withdraw(*id),
                CallEvent::Lost(id) => line.lose(*id),
            }
            if line.behind.is_some() {
                break;
            }
        }
        line
    }

    /// Searches for one order of the recorded calls, and returns the state after it.
    pub(super) fn search_order(&self, steps: usize) -> Result<Arc<M::State>, Verdict> {
        if self.count > MAX_EVENTS {
            return Err(Verdict::NotDecided);
        }
        let search = |first, state: &M::State| {
            final_state(&Calls { state: state.clone(), calls: self.calls_from(first) }, &mut { steps })
        };
        // Other states may have been possible at a checkpoint, so a failure from there proves nothing.
        let checkpoints = self.behind.iter().flat_map(|behind| &behind.checkpoints);
        let mut results = checkpoints.map(|(first, state)| search(*first, state));
        match results.find(|result| *result != Err(Verdict::NotLinearizable)) {
            Some(Ok(state)) => Ok(state),
            Some(Err(_)) | None => search(0, &self.certain),
        }
    }

    /// Returns the position and answer of each call that was answered from event `first` on.
    fn answers_from(&self, first: u64) -> BTreeMap<CallId, (u64, &M::Answer)> {
        let answered = self.events.from(first).filter_map(|(position, event)| {
            let CallEvent::Answered(id, answer) = event else { return None };
            Some((*id, (position, answer)))
        });
        answered.collect()
    }

    /// Returns the calls that began from event `first` on, except the withdrawn ones.
    fn calls_from(&self, first: u64) -> Vec<Call<M>> {
        let (answers, mut withdrawn) = (self.answers_from(first), BTreeSet::new());
        for (_, event) in self.events.from(first) {
            if let CallEvent::Withdrawn(id) = event {
                withdrawn.insert(id);
            }
        }
        let calls = self.events.from(first).filter_map(|(position, event)| {
            let CallEvent::Begins(id, call) = event else { return None };
            let end = answers.get(id).map(|(end, answer)| (*end as usize, (*answer).clone()));
            (!withdrawn.contains(id)).then(|| Call { begins: position as usize, deed: call.clone(), end })
        });
        calls.collect()
    }
}
