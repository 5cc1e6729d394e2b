//! Feeds a real run to the player as it arrives.

use crate::features::real_servers::state::{Connection, Live, Loading};
use crate::model::page::RunPage;
use crate::raft::Time;
use crate::recording::Player;
use crate::timeline::{self, Timeline};

/// The lines between two looks at the stopwatch. With many clients, the judge can take milliseconds for one.
const LINES_PER_BATCH: u32 = 16;
/// A second limit, because some browsers have a coarse stopwatch.
const MAX_BATCHES_PER_FRAME: u32 = if cfg!(test) { 40 } else { 500 };
/// After this many microseconds without news, the page says that it waits.
pub(crate) const MAX_SILENCE: f64 = 3_000_000.0;

impl Live {
    /// Begins to replay the feed off screen.
    pub fn load(&mut self) {
        let Some(feed) = &self.feed else { return };
        match Player::open(feed.recording().clone()) {
            Ok(player) => {
                self.loading = Some(Loading { timeline: Timeline::new(player), until: feed.received_until() })
            }
            Err(why) => {
                (self.feed, self.loading, self.connection) =
                    (None, None, Connection::Unreadable(why.to_string()))
            }
        }
    }

    /// Plays towards `goal` for about `millis` milliseconds. Returns whether it has arrived.
    pub fn play(&mut self, timeline: &mut Timeline, goal: Time, stopwatch: fn() -> f64, millis: f64) -> bool {
        let deadline = stopwatch() + millis;
        timeline::jump(timeline, |timeline| {
            (0..MAX_BATCHES_PER_FRAME).take_while(|_| stopwatch() < deadline).any(|_| {
                let reach = self.supply(timeline, goal, LINES_PER_BATCH);
                timeline.play_towards(reach, LINES_PER_BATCH) && reach == goal
            })
        })
    }

    /// Gives a player up to `max` more lines if it needs them to reach `goal`. Returns how far it can play.
    pub(crate) fn supply(&mut self, timeline: &mut Timeline, goal: Time, max: u32) -> Time {
        let Some(feed) = &mut self.feed else { return timeline.player().now() };
        if feed.read_until() <= goal
            && let Err(why) = feed.read(max)
        {
            self.connection = Connection::Unreadable(why);
        }
        timeline.supply(feed);
        goal.min(feed.read_until())
    }
}

/// Returns whether the open run, or the run that it branched from, is one of the watched cluster.
pub(crate) fn is_of_this_cluster(page: &RunPage) -> bool {
    let (feed, run) = (
        page.services.live.as_ref().and_then(|live| live.feed.as_ref()),
        page.run.timeline.player().recording(),
    );
    run.is_real() && feed.is_some_and(|feed| feed.recording().setup.seed == run.setup.seed)
}

/// Returns whether the open run is what the watched cluster did, up to its end.
pub(crate) fn shows_real_run(page: &RunPage) -> bool {
    is_of_this_cluster(page) && page.run.timeline.player().recording().simulated_from().is_none()
}

/// Returns whether nothing can change until the servers send something.
pub(crate) fn is_idle(page: &RunPage) -> bool {
    let Some(live) = &page.services.live else { return false };
    let has_played_all =
        live.feed.as_ref().is_none_or(|feed| page.run.timeline.player().now() >= feed.received_until());
    let is_cut_off = match live.connection {
        Connection::Unreadable(_) => true,
        Connection::Lost | Connection::Waiting(_) => has_played_all,
        Connection::Opening | Connection::Open | Connection::Reopening => {
            has_played_all && live.silence > MAX_SILENCE
        }
    };
    is_cut_off && live.loading.is_none() && live.outbox.queue.is_empty()
}
