//! Remembers the latest leaders. The servers' state doesn't show who won a term once that leader has crashed or stepped
//! down. This record only observes the run, and never affects what happens.

use std::sync::Arc;

use crate::raft::note::Note;
use crate::raft::{ServerId, Term, Time};

/// The number of elections that are remembered.
const MAX_LEADERS: usize = 16;

/// The time of an event, and its number, which orders the events of one time.
type Moment = (Time, u64);

/// The winner of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectedLeader {
    pub server: ServerId,
    pub term: Term,
    pub elected: Moment,
    /// `None` if it still leads, or crashed as the leader.
    pub stepped_down: Option<Moment>,
}

/// Records the election or the stepping down that a server's note reports, if any.
pub(super) fn observe(leaders: &mut Arc<Vec<ElectedLeader>>, server: ServerId, note: &Note, now: Moment) {
    if let Note::Elected { term } = *note {
        let leaders = Arc::make_mut(leaders);
        if leaders.len() == MAX_LEADERS {
            leaders.remove(0);
        }
        leaders.push(ElectedLeader { server, term, elected: now, stepped_down: None });
    } else if let Note::SteppedDown { was: "leader", .. } = note
        && let Some(own) = Arc::make_mut(leaders).iter_mut().rfind(|leader| leader.server == server)
    {
        own.stepped_down = Some(now);
    }
}
