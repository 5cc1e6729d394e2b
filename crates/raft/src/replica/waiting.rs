//! Reports what a node without a leader waits for.

use super::founding::Initialization;
use super::peers::ME;
use super::{Event, Notice, Replica};
use crate::raft::quorum::majority;
use crate::raft::{ServerId, Time};

/// How long a node has been without a leader, and what it has said about that.
pub(super) struct Waiting {
    since: Time,
    reported: Option<Notice>,
}

impl Waiting {
    pub fn since(since: Time) -> Waiting {
        Waiting { since, reported: None }
    }
}

impl Replica {
    /// Reports the reason after two election timeouts without a leader, and again whenever it changes.
    pub(super) fn report_waiting(&mut self) {
        let timeout = self.settings.max_timeout;
        // A learner has no election timer, so it never forgets its leader.
        let is_alive = |leader: ServerId| leader == ME || self.now < self.peers[leader].heard_at + timeout;
        if self.server.leader().is_some_and(is_alive) {
            self.waiting = Waiting::since(self.now);
        } else if self.now >= self.waiting.since + timeout + timeout {
            let notice = self.reason_to_wait();
            self.waiting.since = self.now;
            if self.waiting.reported.replace(notice.clone()).as_ref() != Some(&notice) {
                self.emit(Event::Notice(notice));
            }
        }
    }

    fn reason_to_wait(&self) -> Notice {
        let voters = &self.server.configuration().voters;
        if self.is_founding() {
            return Notice::WaitsForFounding;
        }
        // Each packet from a cluster puts `found_at` off.
        let knows_no_cluster = self.cluster == 0 && self.now >= self.found_at;
        if knows_no_cluster && !matches!(self.initialization, Initialization::Refused(_)) {
            return Notice::WaitsForInitialize;
        }
        if !voters.contains(&ME) {
            return Notice::WaitsToBeAdded;
        }
        if self.lacks_committed_entries() {
            return Notice::WaitsForEntries(self.known_commit);
        }
        let is_missing =
            |voter: &&ServerId| **voter != ME && self.peers[**voter].heard_at <= self.waiting.since;
        let missing = voters.iter().filter(is_missing).map(|voter| self.peers.id(*voter)).collect();
        Notice::WaitsForMajority { needed: majority(voters.len()), missing }
    }
}
