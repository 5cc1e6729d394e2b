//! One server's lane in the timeline.

use crate::raft::note::Note;
use crate::raft::server::Role;
use crate::raft::{Term, Time};
use crate::sim::event::{Event, EventId};
use crate::sim::machine::Machine;

/// A server's terms and roles over time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// The periods, oldest first.
    pub spans: Vec<Span>,
    /// When it won an election.
    pub crowns: Vec<(EventId, Time)>,
}

/// A period with one term and role, or one in which the server is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The event with which it begins.
    pub event: EventId,
    /// The start. A period lasts until the next one.
    pub from: Time,
    /// The term, or `None` if the server is down.
    pub term: Option<Term>,
    /// The role.
    pub part: Part,
    /// Whether the process is paused.
    pub paused: bool,
}

/// A server's role, as the timeline shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    /// Follower or learner.
    #[default]
    Follows,
    /// Candidate or pre-candidate.
    Stands,
    /// Leader.
    Leads,
}

impl Lane {
    /// Starts a lane in this term, or with the server down if `None`.
    pub fn new(term: Option<Term>) -> Lane {
        let first = Span { event: EventId(0), from: Time(0), term, part: Part::Follows, paused: false };
        Lane { spans: vec![first], crowns: Vec::new() }
    }

    /// Starts the lane of a machine. A real server can have any role when its recording begins.
    pub(super) fn of(machine: &Machine) -> Lane {
        let server = machine.host.as_ref().map(|host| &host.server);
        let mut lane = Lane::new(server.map(|server| server.current_term));
        lane.spans[0].part = match server.map(|server| &server.role) {
            Some(Role::Leader(_)) => Part::Leads,
            Some(Role::Candidate { .. } | Role::PreCandidate { .. }) => Part::Stands,
            Some(Role::Follower { .. }) | None => Part::Follows,
        };
        lane
    }

    /// Returns the period that contains this time.
    pub fn at(&self, time: Time) -> Option<&Span> {
        self.spans[..self.spans.partition_point(|span| span.from <= time)].last()
    }

    pub(super) fn record_note(&mut self, event: &Event, note: &Note) {
        match note {
            Note::ElectionStarted { term, .. } => self.change_role(event, Some(*term), Part::Stands),
            Note::PreVoteStarted { .. } => self.change_role(event, None, Part::Stands),
            Note::TermAdopted { term, .. } => {
                // Keep the role: with a rule off, a server can adopt a term without stepping down.
                let part = self.latest_span(event).part;
                self.change_role(event, Some(*term), part);
            }
            Note::SteppedDown { .. } => self.change_role(event, None, Part::Follows),
            Note::Elected { term } => {
                self.crowns.push((event.id, event.at));
                self.change_role(event, Some(*term), Part::Leads);
            }
            Note::Follows { term, .. } => self.change_role(event, Some(*term), Part::Follows),
            _ => {}
        }
    }

    pub(super) fn record_crash(&mut self, event: &Event) {
        let before = self.latest_span(event);
        self.start_span(event, Span { term: None, part: Part::Follows, paused: false, ..before });
    }

    /// Records a restart, in the term on the server's disk.
    pub(super) fn record_start(&mut self, event: &Event, term: Term) {
        self.change_role(event, Some(term), Part::Follows);
    }

    pub(super) fn set_paused(&mut self, event: &Event, paused: bool) {
        let before = self.latest_span(event);
        self.start_span(event, Span { paused, ..before });
    }

    fn change_role(&mut self, event: &Event, term: Option<Term>, part: Part) {
        let before = self.latest_span(event);
        self.start_span(event, Span { term: term.or(before.term), part, ..before });
    }

    fn latest_span(&self, event: &Event) -> Span {
        let never = Span { event: event.id, from: event.at, term: None, part: Part::Follows, paused: false };
        self.spans.last().copied().unwrap_or(never)
    }

    /// Starts a new period, unless nothing changed.
    fn start_span(&mut self, event: &Event, span: Span) {
        let span = Span { event: event.id, from: event.at, ..span };
        let is_as = |last: &Span| (last.term, last.part, last.paused) == (span.term, span.part, span.paused);
        match self.spans.last_mut() {
            Some(last) if is_as(last) => {}
            Some(last) if last.event == event.id => *last = span,
            _ => self.spans.push(span),
        }
    }

    pub(super) fn truncate_after(&mut self, event: EventId) {
        self.spans.truncate(self.spans.partition_point(|span| span.event <= event));
        self.crowns.truncate(self.crowns.partition_point(|(won, _)| *won <= event));
    }
}

#[cfg(test)]
mod tests {
    use crate::raft::{ServerId, Time};
    use crate::recording::Player;
    use crate::sim::statement::{Setup, Statement};

    fn spans(player: &Player, server: u16) -> Vec<Option<u64>> {
        let lane = &player.timeline().lanes[&ServerId(server)];
        let mut terms: Vec<_> = lane.spans.iter().map(|span| span.term.map(|term| term.0)).collect();
        terms.dedup();
        terms
    }

    #[test]
    fn a_lane_grows_with_events_and_is_truncated_when_the_past_changes() {
        let mut player = Player::new(Setup::default()).unwrap();
        let s1 = ServerId(1);
        player.act(Statement::Timeout(s1.into())).unwrap();
        player.act(Statement::Settle(Vec::new())).unwrap();
        player.run_to(Time(1_000));
        player.act(Statement::Kill(s1)).unwrap();
        player.run_to(Time(2_000));
        player.act(Statement::Start(s1)).unwrap();
        let whole = [Some(0), Some(1), None, Some(1)];
        assert_eq!(spans(&player, 1), whole);
        assert_eq!(player.timeline().lanes[&s1].crowns.len(), 1);

        player.seek(Time(500));
        assert_eq!(spans(&player, 1), whole);
        player.act(Statement::Pause(s1)).unwrap();
        assert_eq!(spans(&player, 1), [Some(0), Some(1)]);
        assert!(player.timeline().lanes[&s1].at(player.now()).unwrap().paused);
    }
}
