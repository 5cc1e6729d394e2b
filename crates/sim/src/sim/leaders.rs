//! Remembers the latest leaders. The servers' state doesn't show who won a term once that leader has crashed or stepped
//! down. This record only observes the run, and never affects what happens.

use std::sync::Arc;

use super::cluster::Cluster;
use super::event::EventId;
use crate::raft::note::Note;
use crate::raft::{ServerId, Term, Time};

/// The number of elections that are remembered.
const MAX_LEADERS: usize = 16;

/// The winner of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectedLeader {
    pub server: ServerId,
    pub term: Term,
    pub elected: (Time, EventId),
    /// `None` if it still leads, or crashed as the leader.
    pub stepped_down: Option<(Time, EventId)>,
}

impl Cluster {
    /// Returns the winners of the latest elections, oldest first.
    pub(crate) fn elected_leaders(&self) -> &[ElectedLeader] {
        &self.leaders
    }

    /// Records the election or the stepping down that a server's note reports, if any.
    pub(super) fn observe_leader(&mut self, server: ServerId, note: &Note) {
        if let Note::Elected { term } = note {
            self.record_election(server, *term);
        } else if let Note::SteppedDown { was: "leader", .. } = note {
            self.record_step_down(server);
        }
    }

    fn record_election(&mut self, server: ServerId, term: Term) {
        let leaders = Arc::make_mut(&mut self.leaders);
        if leaders.len() == MAX_LEADERS {
            leaders.remove(0);
        }
        leaders.push(ElectedLeader {
            server,
            term,
            elected: (self.now, self.current.id),
            stepped_down: None,
        });
    }

    fn record_step_down(&mut self, server: ServerId) {
        let Some(own) = self.leaders.iter().rposition(|leader| leader.server == server) else { return };
        Arc::make_mut(&mut self.leaders)[own].stepped_down = Some((self.now, self.current.id));
    }
}
