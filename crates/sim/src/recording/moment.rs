//! An exact position in a run. A time is not enough, because several events can share one microsecond.

use std::fmt;

use super::Recording;
use super::forward::MAX_EVENTS_PER_MICROSECOND;
use super::player::Player;
use crate::raft::Time;

/// A time, and a position among the events at that time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moment {
    pub at: Time,
    /// Number of events at that time that have happened; `None` means all.
    pub after: Option<u32>,
}

impl Moment {
    /// Returns the moment after all events at this time.
    pub fn end_of(at: Time) -> Moment {
        Moment { at, after: None }
    }

    /// Clamps the moment to `end`.
    pub fn within(self, end: Time) -> Moment {
        if self.at > end { Moment::end_of(end) } else { self }
    }

    /// Parses `1862007 us` or `1862007 us after 3 events`.
    pub fn read(text: &str) -> Option<Moment> {
        let (at, rest) = text.split_once(" us")?;
        let after = match rest {
            "" => None,
            rest => Some(rest.strip_prefix(" after ")?.strip_suffix(" events")?.parse().ok()?),
        };
        Some(Moment { at: Time(at.parse().ok()?), after })
    }

    /// Returns the sort key.
    pub(super) fn sort_key(self) -> (Time, u32) {
        (self.at, self.after.unwrap_or(u32::MAX))
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} us", self.at.0)?;
        self.after.map_or(Ok(()), |after| write!(f, " after {after} events"))
    }
}

impl Recording {
    /// Returns whether a moment lies between two statements of one line, such as those of `kill S4 S5`.
    pub fn is_inside_line(&self, moment: Moment) -> bool {
        let simultaneous = self.acts.iter().rev().skip_while(|act| act.at > moment.at);
        let mut simultaneous = simultaneous.take_while(|act| act.at == moment.at);
        simultaneous.any(|act| act.line.continues && Some(act.nth) == moment.after)
    }
}

impl Player {
    /// Returns whether the player is between two statements of one line.
    pub fn is_inside_line(&self) -> bool {
        let next = self.recording.acts.get(self.executed_statements);
        next.is_some_and(|act| act.line.continues && (act.at, act.nth) == self.time_and_event_count())
    }

    /// Returns the exact current position.
    pub fn moment(&self) -> Moment {
        let at = self.now();
        let more = self.next_at().is_some_and(|next| next <= at);
        Moment { at, after: more.then(|| self.checked.cluster.events_now()) }
    }

    /// Goes to this moment, forward or back.
    pub fn go_to(&mut self, moment: Moment) {
        let Some(after) = moment.after else {
            return self.seek(moment.at);
        };
        let events_now = self.checked.cluster.events_now();
        self.jump_to_keyframe(moment, (self.now(), events_now) > (moment.at, after));
        while self.next_event_position().is_some_and(|(next, before)| {
            (next, before) < (moment.at, after) && before <= MAX_EVENTS_PER_MICROSECOND
        }) && self.step()
        {}
        self.checked.cluster.pass_to(moment.at);
    }

    /// Returns the time of the next event, and the number of events before it at that time.
    fn next_event_position(&self) -> Option<(Time, u32)> {
        let next = self.next_at()?.max(self.now());
        let before = if next == self.now() { self.checked.cluster.events_now() } else { 0 };
        Some((next, before))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::recording::{Author, CommandLine};
    use crate::sim::statement::{Setup, Statement};

    /// Returns a run in which many events share a microsecond.
    fn run_with_simultaneous_events() -> Player {
        let mut player = Player::new(Setup { servers: 3, ..Setup::default() }).unwrap();
        player.act(Statement::Timeout(ServerId(1).into())).unwrap();
        player.act(Statement::Settle(Vec::new())).unwrap();
        player.act(Statement::Kill(ServerId(3))).unwrap();
        player.run_to(Time(400_000));
        player
    }

    #[test]
    fn seeking_can_reach_every_event() {
        let mut player = run_with_simultaneous_events();
        let (recording, last) = (player.recording().clone(), player.now());
        let mut left = Vec::new();
        while player.back() {
            left.push((player.moment(), player.events().last().map(|event| event.id)));
        }
        let at_once = left.iter().filter(|(moment, _)| moment.after.is_some()).count();
        assert!(at_once > 10, "{at_once} moments in the midst of a microsecond");
        let mut other = Player::open(recording).unwrap();
        other.run_to(last);
        for (moment, event) in left.iter().chain(left.iter().rev()) {
            assert_eq!(Moment::read(&moment.to_string()), Some(*moment));
            for player in [&mut player, &mut other] {
                player.go_to(*moment);
                assert_eq!(player.events().last().map(|event| event.id), *event, "{moment}");
                assert_eq!(player.moment(), *moment);
            }
        }
    }

    #[test]
    fn a_line_stays_with_its_statement_and_changes_no_event() {
        let mut player = run_with_simultaneous_events();
        let mut plain = player.clone();
        let first = CommandLine { text: Some("kill S1 S2".into()), ..CommandLine::by(Author::Typed) };
        let second = CommandLine { continues: true, ..CommandLine::by(Author::Typed) };
        for (id, line) in [(1, first), (2, second)] {
            player.act_as(Statement::Kill(ServerId(id)), line).unwrap();
            plain.act(Statement::Kill(ServerId(id))).unwrap();
        }
        assert_eq!((player.recording(), player.events()), (plain.recording(), plain.events()));
        let mut inside = Vec::new();
        for _ in 0..3 {
            assert_eq!(player.recording().is_inside_line(player.moment()), player.is_inside_line());
            inside.push(player.is_inside_line());
            player.back();
        }
        assert_eq!(inside, [false, true, false]);
        player.note("Earlier").unwrap();
        assert_eq!(player.recording().acts[4].line.text.as_deref(), Some("kill S1 S2"));
    }

    #[test]
    fn seeking_an_impossible_moment_stops_at_the_nearest_one() {
        let mut player = run_with_simultaneous_events();
        player.go_to(Moment { at: Time(0), after: Some(1_000) });
        assert_eq!(player.moment(), Moment::end_of(Time(0)));
        for none in ["", "7", "x us", "7 us after", "7 us after x events", "7 us playing"] {
            assert_eq!(Moment::read(none), None, "{none}");
        }
    }
}
