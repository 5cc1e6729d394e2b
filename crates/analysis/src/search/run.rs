//! A run that the search builds step by step.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Add;

use super::milestones::{MilestoneCounts, Milestones};
use crate::check::CheckedCluster;
use crate::check::invariants::{Invariant, Violation};
use crate::raft::Micros;
use crate::raft::note::Note;
use crate::script::line::Line;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::{Refused, Statement};

/// One step of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchStep {
    Do(Statement),
    /// Advances time and runs the events that become due, like `run 200ms`.
    Pass(Micros),
}

/// The length of a run.
///
/// Each of these is one event: a timeout, a request with its answer, a client's call, a restart, a membership change,
/// a transfer, a snapshot, a wait, and the arrival of a duplicate. Disk writes and answers to clients aren't counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Length {
    pub events: usize,
    /// The length, counting every message between servers as one event.
    pub messages: usize,
}

/// A run under way.
#[derive(Clone, Debug)]
pub(super) struct SearchRun {
    pub checked: CheckedCluster,
    pub steps: Vec<SearchStep>,
    pub length: Length,
    /// An order-independent hash of the elections, commits and answers so far.
    pub history_hash: u64,
    /// The elections, commits and answers reached so far.
    pub milestones: Milestones,
}

impl SearchRun {
    pub fn new(start: &CheckedCluster) -> SearchRun {
        SearchRun {
            checked: start.clone(),
            steps: Vec::new(),
            length: Length::default(),
            history_hash: 0,
            milestones: Milestones::default(),
        }
    }

    /// Plays these steps from the start, skipping refused ones.
    pub fn replay(start: &CheckedCluster, steps: &[SearchStep]) -> SearchRun {
        let mut play = SearchRun::new(start);
        play.apply_steps(steps);
        play
    }

    /// Plays these steps, skipping refused ones.
    pub(crate) fn apply_steps(&mut self, steps: &[SearchStep]) {
        steps.iter().for_each(|step| drop(self.apply_step(step.clone())));
    }

    /// Plays one step and returns its events.
    pub(crate) fn apply_step(&mut self, step: SearchStep) -> Result<Vec<Event>, Refused> {
        let (price, events) = match &step {
            SearchStep::Do(statement) => (self.statement_length(statement), self.checked.act(statement)?),
            SearchStep::Pass(span) => self.advance_time(*span),
        };
        self.length = self.length + price;
        let marks = events.iter().flat_map(|event| &event.news).map(lasting_effect_hash);
        self.history_hash = marks.fold(self.history_hash, u64::wrapping_add);
        events.iter().flat_map(|event| &event.news).for_each(|news| self.milestones.record(news));
        self.steps.push(step);
        Ok(events)
    }

    /// Returns the first violation that matches the target.
    pub fn violation(&self, target: Target) -> Option<&Violation> {
        self.checked
            .witness
            .violations()
            .iter()
            .find(|violation| target.matches_invariant(violation.invariant))
    }

    fn advance_time(&mut self, span: Micros) -> (Length, Vec<Event>) {
        let end = self.checked.cluster.now + span;
        let (mut length, mut events) = (ONE_EVENT, Vec::new());
        while self.checked.cluster.next_at().is_some_and(|at| at <= end) {
            let event = self.checked.step();
            if let Some(Trigger::Arrival(packet)) = event.as_ref().map(|event| &event.trigger) {
                length = length + arrival_length(packet);
            }
            events.extend(event);
        }
        self.checked.cluster.pass_to(end);
        (length, events)
    }

    fn statement_length(&self, statement: &Statement) -> Length {
        match statement {
            Statement::Deliver(pattern) => {
                let flight = self.checked.cluster.network.oldest(pattern);
                flight.map_or(Length::default(), |flight| arrival_length(&flight.packet))
            }
            Statement::Start(_)
            | Statement::Wipe(_)
            | Statement::Beat(_)
            | Statement::Sync(_)
            | Statement::Duplicate(_) => Length::default(),
            _ => ONE_EVENT,
        }
    }
}

/// Hashes a detail if it has a lasting effect.
fn lasting_effect_hash(news: &EventDetail) -> u64 {
    let mut hasher = DefaultHasher::new();
    match news {
        EventDetail::Server(id, note @ (Note::Elected { .. } | Note::Committed { .. })) => {
            (0, id, note).hash(&mut hasher)
        }
        EventDetail::Started { server } => (2, server).hash(&mut hasher),
        EventDetail::Applied { server, index, term, .. } => (3, server, index, term).hash(&mut hasher),
        EventDetail::Closed { client, outcome, .. } => (4, client, outcome).hash(&mut hasher),
        _ => return 0,
    }
    hasher.finish()
}

const ONE_EVENT: Length = Length { events: 1, messages: 1 };

/// Returns the length that a message's arrival adds.
fn arrival_length(packet: &Packet) -> Length {
    match &packet.body {
        Body::Server(_) => {
            let counts = is_request(packet) || packet.copy_of.is_some();
            Length { events: counts.into(), messages: 1 }
        }
        Body::Request(_) | Body::Reply(_) | Body::Watch(_) | Body::News(_) => Length::default(),
    }
}

impl Add for Length {
    type Output = Length;

    fn add(self, more: Length) -> Length {
        Length { events: self.events + more.events, messages: self.messages + more.messages }
    }
}

/// The condition that a run should reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    /// This invariant is broken; `None` for any.
    Broken(Option<Invariant>),
    /// The run has reached these milestones, and differs from the same run with all rules on.
    Diverged(MilestoneCounts),
}

impl Target {
    fn matches_invariant(self, invariant: Invariant) -> bool {
        match self {
            Target::Broken(wanted) => wanted.is_none_or(|wanted| wanted == invariant),
            Target::Diverged(_) => false,
        }
    }
}

/// Whether it is a request between servers.
pub(super) fn is_request(packet: &Packet) -> bool {
    packet.message().is_some_and(|message| !message.kind().ends_with("Reply"))
}

impl From<SearchStep> for Line {
    fn from(step: SearchStep) -> Line {
        match step {
            SearchStep::Do(statement) => Line::Act(statement),
            SearchStep::Pass(span) => Line::Run(span),
        }
    }
}
