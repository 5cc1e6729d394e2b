//! Plays a part of a run again without moving the run's `Player`, for code that needs the state after each event.

use std::ops::RangeInclusive;

use super::player::Player;
use crate::check::CheckedCluster;
use crate::sim::event::{Event, EventId};

/// A copy of a run that can only be played forward. It doesn't collect the events that it plays, and playing it doesn't
/// move the `Player` that it was made from.
#[derive(Clone, Debug)]
pub struct Replay {
    pub(super) copy: Player,
}

impl Player {
    /// Returns a replay that begins at the first keyframe among these events, or else at the last keyframe before them.
    pub fn replay_from(&self, events: RangeInclusive<EventId>) -> Replay {
        let before = self.keyframes.at_event(*events.start());
        let within = self.keyframes.next_after(*events.start()).filter(|next| next <= events.end());
        let keyframe = match within {
            Some(next) if before.last() < *events.start() => self.keyframes.at_event(next),
            _ => before,
        };
        let mut copy = self.temporary_player(keyframe.clone());
        copy.events.extend(keyframe.latest_event.clone());
        copy.played_events = copy.events.len();
        Replay { copy }
    }
}

impl Replay {
    /// Returns the latest event that has been played; zero at the start of the run.
    pub fn last_event(&self) -> EventId {
        self.copy.last_event_id()
    }

    /// Returns the state after the latest event that has been played.
    pub fn checked(&self) -> &CheckedCluster {
        &self.copy.checked
    }

    /// Returns whether everything that this replay has played is still part of the run of `player`. That run may have
    /// been changed since the replay was made.
    pub fn is_part_of(&self, player: &Player) -> bool {
        let (own, other) = (&self.copy.recording, &player.recording);
        let begun = self.copy.executed_statements + usize::from(self.copy.settling.is_some());
        let position = (self.copy.now(), self.copy.checked.cluster.events_now());
        own.setup == other.setup
            && self.last_event() <= player.timeline.last()
            && own.acts.iter().take(begun).eq(other.acts.iter().take(begun))
            && other.acts.get(begun).is_none_or(|next| (next.at, next.nth) >= position)
    }

    /// Advances this replay along the run of `player`, and passes each event and the state after it to `on_event`.
    /// Stops after the event `last`, or when `on_event` returns false.
    pub fn run(
        &mut self,
        player: &Player,
        last: EventId,
        on_event: &mut dyn FnMut(&Event, &CheckedCluster) -> bool,
    ) {
        let (copy, mut goes_on) = (&mut self.copy, true);
        if copy.last_event_id() < last {
            copy.recording.acts.clone_from(&player.recording.acts);
        }
        while goes_on && copy.last_event_id() < last {
            // Drop all events but the latest, from which `copy` knows its position in the run.
            copy.events.drain(..copy.events.len().saturating_sub(1));
            copy.played_events = copy.events.len();
            let known = copy.played_events;
            goes_on = copy.step();
            copy.events[known..].iter().for_each(|event| goes_on &= on_event(event, &copy.checked));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{ServerId, Time};
    use crate::sim::statement::{Setup, Statement};

    fn run_with_a_crash() -> Player {
        let mut player = Player::new(Setup::default()).unwrap();
        player.run_to(Time(2_000_000));
        player.act(Statement::Kill(ServerId(1))).unwrap();
        player.run_to(Time(4_000_000));
        player
    }

    #[test]
    fn a_replay_from_a_keyframe_has_the_events_of_the_run() {
        let player = run_with_a_crash();
        let (mut replay, mut seen) = (player.replay_from(EventId(100)..=EventId(200)), Vec::new());
        let first = replay.last_event().0 as usize;
        assert!((100..=200).contains(&first), "{first}");
        replay.run(&player, player.timeline().last(), &mut |event, _| {
            seen.push(event.clone());
            true
        });
        assert_eq!(seen, player.events()[first..]);
    }

    #[test]
    fn a_replay_is_no_longer_part_of_a_run_whose_past_was_changed() {
        let mut player = run_with_a_crash();
        let replays = [20, 200].map(|last| {
            let mut replay = player.replay_from(EventId(0)..=EventId(0));
            replay.run(&player, EventId(last), &mut |_, _| true);
            replay
        });
        player.seek_event(EventId(100));
        player.act(Statement::Kill(ServerId(2))).unwrap();
        player.run_to(Time(4_000_000));
        assert_eq!(replays.map(|replay| replay.is_part_of(&player)), [true, false]);
    }
}
