//! Spreads the search for a distant automatic stop over several frames.

use crate::base::direction::Direction;
use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::story::turning::stops::{Outcome, Search, moment_of};

/// Events that a press searches at once. Lower in tests, which are not optimized.
const MAX_SYNCHRONOUS_EVENTS: u64 = if cfg!(test) { 5_000 } else { 40_000 };
/// Events that each later frame searches.
const EVENTS_PER_FRAME: u64 = if cfg!(test) { 1_000 } else { 4_000 };
/// For how many election timeouts *Next* shows a "what if" that never settles, before it returns to the story.
const MAX_REPEATED_TIMEOUTS: u64 = 2;

/// Returns the time by which a cluster that never settles has shown that for long enough.
pub(crate) fn find_end_of_repeats(player: &Player) -> Time {
    let changed_at = player.recording().acts.iter().next_back().map_or(Time(0), |act| act.at);
    let longest_timeout = player.checked().cluster.settings.server.election_timeout.1;
    changed_at + Micros(MAX_REPEATED_TIMEOUTS * longest_timeout.0)
}

/// A search for the stop next to a player's position. The player stays where it is meanwhile.
#[derive(Clone, Debug)]
pub struct StopSearch {
    pub direction: Direction,
    search: Search,
    /// The edition of the run that is searched.
    revision: u32,
    /// Whether the search has needed more than one frame.
    is_long: bool,
}

impl StopSearch {
    pub fn new(player: &Player, direction: Direction) -> StopSearch {
        let search = match direction {
            Direction::Onward => Search::for_next(player),
            Direction::Back => Search::for_previous(player),
        };
        StopSearch { direction, search, revision: player.edition(), is_long: false }
    }

    /// Returns whether the player still has the run and the position from which the search began.
    pub(crate) fn is_for(&self, player: &Player) -> bool {
        self.revision == player.edition() && self.search.origin() == player.time_and_event_count()
    }

    /// Does one frame's work.
    pub fn advance(&mut self) -> Outcome {
        let outcome =
            self.search.advance(if self.is_long { EVENTS_PER_FRAME } else { MAX_SYNCHRONOUS_EVENTS });
        self.is_long |= outcome == Outcome::Unfinished;
        outcome
    }

    /// Gives the player what a long search has simulated, so that going to the stop needn't simulate it again. The
    /// player keeps its position.
    pub(crate) fn hand_over(self, player: &mut Player) {
        let origin = self.search.origin();
        let copy = self.search.into_player();
        let knows_more = copy.timeline().last() > player.timeline().last();
        // The copy may have met a task's goal that the player has yet to reach.
        if self.is_long && knows_more && !player.is_waiting() && copy.recording() == player.recording() {
            *player = copy;
            player.go_to(moment_of(origin));
        }
    }
}

/// A press that waits for its stop to be found.
#[derive(Clone, Debug)]
pub struct WaitingPress {
    pub search: StopSearch,
    pub kind: PressKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PressKind {
    /// *Next* or *Back*, which may also end a "what if" or go on with the lecture.
    Story,
    /// A request for a turning point, which stays in the run.
    TurningPoint,
}
