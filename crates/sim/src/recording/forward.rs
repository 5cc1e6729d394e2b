//! Plays forward: interleaves simulator events with recorded statements, and takes keyframes.

use super::player::{Player, SettleProgress};
use crate::check::MAX_SETTLE_STEPS;
use crate::raft::Time;
use crate::sim::event::Event;
use crate::sim::statement::Statement;

/// The result of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StepResult {
    Event,
    /// A recorded statement caused no event, such as a `settle` with nothing to deliver.
    NoEvent,
}

/// Maximum number of events kept. It is lower in tests, which run unoptimised.
pub(super) const MAX_KEPT_EVENTS: usize = if cfg!(test) { 6_000 } else { 20_000 };

/// Maximum number of events in one microsecond, as a guard against endless loops.
pub(super) const MAX_EVENTS_PER_MICROSECOND: u32 = 100_000;

impl Player {
    /// Returns the time of the next event or recorded statement, or `None` if there is none.
    pub fn next_at(&self) -> Option<Time> {
        let settling = self.settling.map(|_| self.now());
        let act = self.recording.acts.get(self.executed_statements).map(|act| act.at);
        [settling, act, self.checked.cluster.next_at()].into_iter().flatten().min()
    }

    /// Plays the next event or recorded statement. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        loop {
            match self.advance() {
                Some(StepResult::Event) => return true,
                Some(StepResult::NoEvent) => {}
                None => return false,
            }
        }
    }

    /// Plays everything up to this time, and advances the clock to it.
    pub fn run_to(&mut self, to: Time) {
        while self.next_at().is_some_and(|at| at <= to) {
            if self.checked.cluster.events_now() > MAX_EVENTS_PER_MICROSECOND || self.advance().is_none() {
                return;
            }
        }
        self.checked.cluster.pass_to(to);
        self.timeline.extend_to(self.now());
    }

    fn advance(&mut self) -> Option<StepResult> {
        if self.settling.is_none() && self.is_statement_due() {
            return Some(self.execute_next_statement());
        }
        let event = match self.settling {
            Some(settling) => self.settle_once(settling),
            None => self.checked.step(),
        };
        event.map(|event| self.record_event(event))
    }

    /// Returns whether a recorded statement is due before the next event, and if so advances the clock to it.
    fn is_statement_due(&mut self) -> bool {
        let Some(act) = self.recording.acts.get(self.executed_statements) else { return false };
        let cluster = &mut self.checked.cluster;
        let event_first = |at: Time| at < act.at || at == act.at && act.nth > 0;
        if cluster.now < act.at && !cluster.next_at().is_some_and(event_first) {
            cluster.pass_to(act.at);
        }
        let nothing_before = || cluster.next_at().is_none_or(|at| at > act.at);
        cluster.now > act.at || cluster.now == act.at && (cluster.events_now() >= act.nth || nothing_before())
    }

    /// Executes the next recorded statement. For a `settle`, only its first event.
    pub(super) fn execute_next_statement(&mut self) -> StepResult {
        let statement = self.recording.acts[self.executed_statements].statement.clone();
        if let Statement::Settle(among) = &statement
            && !self.checked.is_settled(among)
        {
            let begun = SettleProgress { messages: 0, since: self.last_event_id() };
            let event = self.settle_once(begun);
            return event.map_or(StepResult::NoEvent, |event| self.record_event(event));
        }
        let waited = self.recording.acts[self.executed_statements].line.waited;
        self.executed_statements += 1;
        let events = self.checked.act_after(&statement, waited).unwrap_or_else(|why| {
            self.figures.refused_statements += 1;
            let now = self.now();
            self.timeline.refused.get_or_insert((now, statement, why));
            Vec::new()
        });
        events.into_iter().fold(StepResult::NoEvent, |_, event| self.record_event(event))
    }

    fn settle_once(&mut self, settling: SettleProgress) -> Option<Event> {
        let Statement::Settle(among) = &self.recording.acts[self.executed_statements].statement else {
            return None;
        };
        let event = self.checked.settle_once(among)?;
        let messages = settling.messages + usize::from(event.arrival().is_some());
        if self.checked.is_settled(among) || messages > MAX_SETTLE_STEPS {
            self.settling = None;
            self.executed_statements += 1;
        } else {
            self.settling = Some(SettleProgress { messages, ..settling });
        }
        Some(event)
    }

    fn record_event(&mut self, mut event: Event) -> StepResult {
        if self.keyframes.can_grow() {
            let broke =
                self.checked.witness.violations().last().is_some_and(|latest| latest.event == event.id);
            self.timeline.record(&event, &self.checked.cluster, broke);
            self.take_digest(event.id, event.at);
            self.figures.record_event(&event, &self.checked);
        }
        if self.played_events == self.events.len() {
            // A list of the exact size saves megabytes. Shrinking the old one would leave holes in the heap.
            let mut news = Vec::with_capacity(event.news.len());
            news.append(&mut event.news);
            self.events.push(Event { news, ..event });
        }
        self.played_events += 1;
        if self.events.len() > MAX_KEPT_EVENTS && self.played_events == self.events.len() {
            self.events.drain(..MAX_KEPT_EVENTS / 4);
            self.played_events = self.events.len();
        }
        *self.frame.borrow_mut() = None;
        if self.settling.is_none() && self.keyframes.is_due(self.last_event_id()) {
            self.checked.share_memory();
            self.keyframes.keep(self.current_keyframe());
            self.free_memory();
        }
        self.check_wait_conditions();
        StepResult::Event
    }

    /// Drops keyframes when memory runs short. The first go before the limit, because WebAssembly's memory never shrinks.
    fn free_memory(&mut self) {
        let Some(bound) = &mut self.memory_limit else { return };
        let taken = (bound.taken)();
        if taken > bound.most {
            bound.most = taken;
            self.keyframes.free_memory();
        } else if taken > bound.most / 8 * 7 && !self.keyframes.is_thinned() {
            self.keyframes.free_memory();
        }
    }
}
