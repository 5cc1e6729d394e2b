//! The search for the next or previous stop. It can be interrupted, because a run can be quiet for any length of time.

use super::{AutomaticStop, Position, changes_state, describe_stop, moment_of, next_flight};
use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::sim::event::EventId;
use crate::story::turning::is_turning_point;

/// How long nothing may change after the last statement before a cluster counts as settled.
const MAX_QUIET_TIME: Micros = Micros::millis(10_000);
/// A run that has more events at one time is in an endless loop, so it never reaches a later stop.
const MAX_SIMULTANEOUS_EVENTS: u32 = 100_000;
/// The number of events by which a backward search steps back before each replay.
const EVENTS_PER_REPLAY: u64 = 256;

const BEGINNING: AutomaticStop = AutomaticStop { position: (Time(0), 0), sentence: None };

/// What a search has found out so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Found(AutomaticStop),
    /// There is no further stop. A backward search never ends like this, because the beginning is a stop.
    Settled,
    Unfinished,
}

/// A search in a copy of a run. Its result doesn't depend on how its work is divided among the calls of
/// [`Search::advance`].
#[derive(Clone, Debug)]
pub struct Search {
    player: Player,
    origin: Position,
    phase: Phase,
}

#[derive(Clone, Debug)]
enum Phase {
    Onward(Scan),
    /// Looks for the latest turning point up to this event.
    Rewinding(EventId),
    /// Plays from that turning point to the origin, and remembers the latest stop. Searching forwards makes going back
    /// the exact opposite of going on.
    Returning(Scan, AutomaticStop),
    Finished(Outcome),
}

impl Search {
    /// Begins a search for the first stop after the player's position.
    pub fn for_next(player: &Player) -> Search {
        Search::new(player, Phase::Onward(Scan::new(player)))
    }

    /// Begins a search for the last stop before the player's position, or else the beginning.
    pub fn for_previous(player: &Player) -> Search {
        // If the latest event happened just now, skip it, or going back from a turning point would stay there.
        let last = player.events().last().map_or(0, |event| event.id.0 - u64::from(event.at == player.now()));
        Search::new(player, Phase::Rewinding(EventId(last)))
    }

    fn new(player: &Player, phase: Phase) -> Search {
        Search { player: player.clone(), origin: player.time_and_event_count(), phase }
    }

    /// Searches on for about `max_events` events. A finished search returns its result again.
    pub fn advance(&mut self, max_events: u64) -> Outcome {
        let mut played = 0;
        loop {
            match &self.phase {
                Phase::Finished(outcome) => return outcome.clone(),
                _ if played >= max_events => return Outcome::Unfinished,
                Phase::Rewinding(last) => played += self.rewind(*last),
                Phase::Onward(_) | Phase::Returning(..) => {
                    self.play_event();
                    played += 1;
                }
            }
        }
    }

    /// Returns the position from which the search began.
    pub fn origin(&self) -> Position {
        self.origin
    }

    /// Returns the copy of the run. It can seek quickly to everything that the search has played.
    pub fn into_player(self) -> Player {
        self.player
    }

    /// Looks for a turning point among the events that end with `last`. Returns the number of events that it replayed.
    fn rewind(&mut self, last: EventId) -> u64 {
        let player = &mut self.player;
        let wanted = EventId(last.0.saturating_sub(EVENTS_PER_REPLAY));
        let mut replay = player.replay_from(wanted..=wanted);
        let first = replay.last_event();
        let mut found = None;
        replay.run(player, last, &mut |event, checked| {
            found = is_turning_point(event, checked).then_some(event.id).or(found);
            true
        });
        if let Some(event) = found {
            player.seek_event(event);
            player.back();
            self.phase = Phase::Returning(Scan::new(player), BEGINNING);
        } else if first < last {
            self.phase = Phase::Rewinding(first);
        } else {
            player.go_to(moment_of(BEGINNING.position));
            self.phase = Phase::Returning(Scan::new(player), BEGINNING);
        }
        last.0.saturating_sub(first.0)
    }

    fn play_event(&mut self) {
        let player = &mut self.player;
        let outcome = match &mut self.phase {
            Phase::Onward(scan) => scan.step(player),
            Phase::Returning(scan, latest) => match scan.step(player) {
                Outcome::Found(stop) if stop.position < self.origin => {
                    *latest = stop;
                    *scan = Scan::new(player);
                    Outcome::Unfinished
                }
                // A change before the origin is a stop if nothing follows it, so the scan may have to pass the origin.
                Outcome::Unfinished
                    if scan.last_change.unwrap_or(player.time_and_event_count()) < self.origin =>
                {
                    Outcome::Unfinished
                }
                Outcome::Found(_) | Outcome::Settled | Outcome::Unfinished => Outcome::Found(latest.clone()),
            },
            Phase::Rewinding(_) | Phase::Finished(_) => return,
        };
        if outcome != Outcome::Unfinished {
            self.phase = Phase::Finished(outcome);
        }
    }
}

/// The way forward to one stop.
#[derive(Clone, Debug)]
pub(super) struct Scan {
    /// The time at which the cluster counts as settled.
    end: Time,
    /// The position after the latest event that changed the picture; `None` if there was none.
    last_change: Option<Position>,
}

impl Scan {
    pub fn new(player: &Player) -> Scan {
        let last_statement = player.recording().acts.iter().next_back().map_or(Time(0), |act| act.at);
        Scan { end: player.now().max(last_statement) + MAX_QUIET_TIME, last_change: None }
    }

    /// Plays one event. The player ends up beyond the last stop, because only then is it known to be the last.
    pub fn step(&mut self, player: &mut Player) -> Outcome {
        let is_looping = player.checked().cluster.events_now() > MAX_SIMULTANEOUS_EVENTS;
        let Some(next_event) = player.next_at().filter(|at| *at <= self.end && !is_looping) else {
            return self.settle();
        };
        if let Some(flight) = next_flight(player).filter(|stop| stop.position.0 <= next_event) {
            player.go_to(moment_of(flight.position));
            return Outcome::Found(flight);
        }
        if !player.step() {
            return self.settle();
        }
        let position = player.time_and_event_count();
        if let Some(sentence) = describe_stop(player) {
            return Outcome::Found(AutomaticStop { position, sentence: Some(sentence) });
        }
        if player.events().last().is_some_and(changes_state) {
            self.last_change = Some(position);
        }
        Outcome::Unfinished
    }

    fn settle(&self) -> Outcome {
        match self.last_change {
            Some(position) => Outcome::Found(AutomaticStop { position, sentence: None }),
            None => Outcome::Settled,
        }
    }
}
