//! Plays forward: interleaves simulator events with recorded statements, and takes keyframes.

use super::player::{Player, Settling};
use crate::check::MAX_SETTLE_STEPS;
use crate::raft::Time;
use crate::sim::event::Event;
use crate::sim::statement::Statement;

/// The result of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    Event,
    /// A recorded statement caused no event, such as a `settle` with nothing to deliver.
    Nothing,
}

/// Maximum number of events kept. It is lower in tests, which run unoptimised.
const MAX_KEPT_EVENTS: usize = if cfg!(test) { 6_000 } else { 20_000 };

/// Maximum number of events in one microsecond, as a guard against endless loops.
pub(super) const MAX_EVENTS_AT_ONCE: u32 = 100_000;

impl Player {
    /// Returns the time of the next event or recorded statement, or `None` if there is none.
    pub fn next_at(&self) -> Option<Time> {
        let settling = self.settling.map(|_| self.now());
        let act = self.recording.acts.get(self.acts_done).map(|act| act.at);
        [settling, act, self.watched.cluster.next_at()].into_iter().flatten().min()
    }

    /// Plays the next event or recorded statement. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        loop {
            match self.advance() {
                Some(Progress::Event) => return true,
                Some(Progress::Nothing) => {}
                None => return false,
            }
        }
    }

    /// Plays everything up to this time, and advances the clock to it.
    pub fn run_to(&mut self, to: Time) {
        while self.next_at().is_some_and(|at| at <= to) {
            if self.watched.cluster.events_now() > MAX_EVENTS_AT_ONCE || self.advance().is_none() {
                return;
            }
        }
        self.watched.cluster.pass_to(to);
        self.chronicle.extend_to(self.now());
    }

    fn advance(&mut self) -> Option<Progress> {
        if self.settling.is_none() && self.act_is_due() {
            return Some(self.do_next_act());
        }
        let event = match self.settling {
            Some(settling) => self.settle_once(settling),
            None => self.watched.step(),
        };
        event.map(|event| self.record_event(event))
    }

    /// Returns whether a recorded statement is due before the next event, and if so advances the clock to it.
    fn act_is_due(&mut self) -> bool {
        let Some(act) = self.recording.acts.get(self.acts_done) else { return false };
        let cluster = &mut self.watched.cluster;
        let event_first = |at: Time| at < act.at || at == act.at && act.nth > 0;
        if cluster.now < act.at && !cluster.next_at().is_some_and(event_first) {
            cluster.pass_to(act.at);
        }
        let nothing_before = || cluster.next_at().is_none_or(|at| at > act.at);
        cluster.now > act.at || cluster.now == act.at && (cluster.events_now() >= act.nth || nothing_before())
    }

    /// Executes the next recorded statement. For a `settle`, only its first event.
    pub(super) fn do_next_act(&mut self) -> Progress {
        let statement = self.recording.acts[self.acts_done].statement.clone();
        if let Statement::Settle(among) = &statement
            && !self.watched.is_settled(among)
        {
            let begun = Settling { messages: 0, since: self.last() };
            let event = self.settle_once(begun);
            return event.map_or(Progress::Nothing, |event| self.record_event(event));
        }
        self.acts_done += 1;
        let events = self.watched.act(&statement).unwrap_or_else(|why| {
            let now = self.now();
            self.chronicle.refused.get_or_insert((now, statement, why));
            Vec::new()
        });
        events.into_iter().fold(Progress::Nothing, |_, event| self.record_event(event))
    }

    fn settle_once(&mut self, settling: Settling) -> Option<Event> {
        let Statement::Settle(among) = &self.recording.acts[self.acts_done].statement else { return None };
        let event = self.watched.settle_once(among)?;
        let messages = settling.messages + usize::from(event.arrival().is_some());
        if self.watched.is_settled(among) || messages > MAX_SETTLE_STEPS {
            self.settling = None;
            self.acts_done += 1;
        } else {
            self.settling = Some(Settling { messages, ..settling });
        }
        Some(event)
    }

    fn record_event(&mut self, event: Event) -> Progress {
        let broke = self.watched.witness.violations().last().is_some_and(|latest| latest.event == event.id);
        self.chronicle.record(&event, &self.watched.cluster, broke);
        self.take_digest(event.id, event.at);
        self.figures.record_event(&event, &self.watched.cluster);
        if self.happened == self.events.len() {
            self.events.push(event);
        }
        self.happened += 1;
        if self.events.len() > MAX_KEPT_EVENTS && self.happened == self.events.len() {
            self.events.drain(..MAX_KEPT_EVENTS / 4);
            self.happened = self.events.len();
        }
        *self.frame.borrow_mut() = None;
        if self.settling.is_none() && self.keyframes.is_due(self.last()) {
            self.watched.share_memory();
            self.keyframes.keep(self.copy());
            self.free_memory();
        }
        self.check_wanted();
        Progress::Event
    }

    /// Drops keyframes if the memory limit is exceeded.
    fn free_memory(&mut self) {
        let Some(bound) = &mut self.bound else { return };
        let taken = (bound.taken)();
        if taken > bound.most {
            bound.most = taken;
            self.keyframes.free_memory();
        }
    }
}
