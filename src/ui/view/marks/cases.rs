//! Scripts that produce each sample in the gallery of symbols.

use std::sync::Arc;

use crate::recording::Player;
use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::event::EventDetail;
use crate::sim::packet::Packet;
use crate::sim::statement::{Setup, Statement};

/// One sample in the gallery, and the script that produces it.
#[derive(Clone, Copy, Debug)]
pub struct Case {
    /// The value of `data-mark`.
    pub name: &'static str,
    /// The caption.
    pub says: &'static str,
    /// The script that brings it about.
    pub script: &'static str,
}

const fn case(name: &'static str, says: &'static str, script: &'static str) -> Case {
    Case { name, says, script }
}

/// Samples of the states of server S1.
pub const SERVERS: &[Case] = &[
    case("follower", "A follower: the arc shows the time until its election timeout", "cluster 3"),
    case("leader", "A leader: solid, with a crown", "set timers=off fsync=0ms\ntimeout S1\nsettle"),
    case(
        "candidate",
        "A candidate: its votes, and a bar that marks the majority",
        "cluster 5\nset fsync=0ms\ntimeout S1",
    ),
    case(
        "candidate-7",
        "The same in a cluster of seven",
        "cluster 7\nset fsync=0ms\ntimeout S1\ndeliver S1 -> S2 RequestVote\ndeliver S2 -> S1 RequestVoteReply",
    ),
    case(
        "pre-candidate",
        "It asks first whether it could win",
        "cluster 5\nset prevote=on fsync=0ms\ntimeout S1",
    ),
    case(
        "learner",
        "A learner: gets the log, has no vote",
        "cluster 3\nset fsync=0ms timers=off\ntimeout S2\nsettle\nadd S4 learner\nsettle",
    ),
    case("writing", "It waits for its disk before it sends anything", "cluster 5\ntimeout S1"),
    case("paused", "A stalled process: its timer is stale", "cluster 3\npause S1"),
    case("slow-clock", "Its clock runs at a quarter of the others' pace", "cluster 3\nclock S1 25%"),
    case("slow-disk", "Its disk takes longer than the others", "cluster 3\ndisk S1 100ms"),
    case("crashed", "A crashed server: only its disk is left", "cluster 3\nkill S1"),
    case(
        "removed",
        "The cluster goes on without it, and nobody told it",
        "set timers=off fsync=0ms\ntimeout S2\nsettle\nremove S1\nsettle",
    ),
    case("selected", "Selected", "cluster 3"),
];

/// Samples of votes and counts.
pub(super) const VOTES: &[Case] = &[
    case(
        "votes",
        "An arrow for a yes, and a cross at the server that says no",
        "cluster 4\nset timers=off fsync=0ms\ntimeout S2\ntimeout S3\ndeliver S2 -> S1 RequestVote\ndeliver S3 -> S1 RequestVote\ndeliver S1 -> S3\ndeliver S1 -> S2",
    ),
    case(
        "pre-votes",
        "Pre-votes are lighter",
        "cluster 5\nset timers=off fsync=0ms prevote=on\ntimeout S2\ndeliver S2 -> S4\ndeliver S4 -> S2",
    ),
    case(
        "receipts",
        "A leader counts receipts",
        "set timers=off fsync=0ms\ntimeout S2\nsettle\nSET x 1 @S2\ndeliver c1 -> S2",
    ),
    case(
        "waiting",
        "A vote stays at its server until it is on the disk",
        "set timers=off\ntimeout S2\nsync S2\ndeliver S2 -> S3",
    ),
    case(
        "read",
        "A read waits until a majority confirms the leader",
        "set timers=off fsync=0ms\ntimeout S2\nsettle\nGET x @S2\ndeliver c1 -> S2",
    ),
    case(
        "lease",
        "A leader’s lease, and the followers’ promise not to vote",
        "set timers=off fsync=0ms stickiness=on reads=lease\ntimeout S2\nsettle\nbeat S2\nsettle",
    ),
    case(
        "handover",
        "A leader hands over to a server that lags",
        "set timers=off fsync=0ms\ntimeout S2\nsettle\nSET x 1 @S2\ndeliver c1 -> S2\ntransfer S3",
    ),
    case(
        "joint",
        "A joint change needs two majorities",
        "set timers=off fsync=0ms membership=joint changes=book\ntimeout S2\nsettle\nreconfigure S1 S2",
    ),
];

/// Messages; the last one sent is drawn.
pub const MESSAGES: &[Case] = &[
    case("request-vote", "asks for a vote", "send S1 -> S2 RequestVote term=1"),
    case("vote-granted", "gives its vote", "send S2 -> S1 RequestVoteReply term=1 voteGranted=true"),
    case("vote-denied", "denies its vote", "send S2 -> S1 RequestVoteReply term=2"),
    case("pre-vote", "asks whether it would get a vote", "send S1 -> S2 PreVote term=1"),
    case("pre-vote-granted", "would give its vote", "send S2 -> S1 PreVoteReply term=1 voteGranted=true"),
    case(
        "entries",
        "brings entries, in the hue of the last one’s term",
        "send S1 -> S2 AppendEntries term=4 entries=1,2,3,4",
    ),
    case("many-entries", "brings many entries", "send S1 -> S2 AppendEntries term=5 entries=4,4,4,5,5,5,5"),
    case("heartbeat", "heartbeat", "send S1 -> S2 AppendEntries term=1"),
    case("success", "a receipt: has stored them", "send S2 -> S1 AppendEntriesReply term=1 success=true"),
    case("failure", "refuses them", "send S2 -> S1 AppendEntriesReply term=2 success=false"),
    case("snapshot", "brings a snapshot", "send S1 -> S2 InstallSnapshot term=1"),
    case("snapshot-reply", "has stored it", "send S2 -> S1 InstallSnapshotReply term=1"),
    case("timeout-now", "tells it to stand for election", "send S1 -> S2 TimeoutNow term=1"),
    case("read-index", "asks for the read index", "send S2 -> S1 ReadIndex term=1"),
    case("read-index-reply", "returns the read index", "send S1 -> S2 ReadIndexReply term=1"),
    case("client-command", "a client's command", "SET x 1"),
    case(
        "client-answer",
        "the answer to a client",
        "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\ndeliver c1 -> S1\ndeliver S1 -> S2 AppendEntries\ndeliver S2 -> S1 AppendEntriesReply",
    ),
    case("term-1", "term 1", "send S1 -> S2 RequestVote term=1"),
    case("term-2", "term 2", "send S1 -> S2 RequestVote term=2"),
    case("term-3", "term 3", "send S1 -> S2 RequestVote term=3"),
    case("term-4", "term 4", "send S1 -> S2 RequestVote term=4"),
    case("term-5", "term 5", "send S1 -> S2 RequestVote term=5"),
    case("term-6", "term 6", "send S1 -> S2 RequestVote term=6"),
    case("term-7", "term 7", "send S1 -> S2 RequestVote term=7"),
    case("term-8", "term 8", "send S1 -> S2 RequestVote term=8"),
    case("term-9", "term 9", "send S1 -> S2 RequestVote term=9"),
    case("term-10", "term 10", "send S1 -> S2 RequestVote term=10"),
    case("copy", "a copy that the network made", "send S1 -> S2 RequestVote term=1"),
    case("held", "held by hand", "send S1 -> S2 RequestVote term=1"),
    case("lost", "lost here", "send S1 -> S2 RequestVote term=1"),
    case("tail", "where it comes from", "send S1 -> S2 AppendEntries term=1"),
];

/// Samples of the states of the link between S1 and S2.
pub const LINKS: &[Case] = &[
    case("link", "A link at rest", "cluster 2"),
    case("cut", "Cut both ways", "cluster 2\ncut S1 - S2"),
    case("cut-one-way", "Cut from S1 to S2 only", "cluster 2\ncut S1 -> S2"),
    case("slow", "Slower than others", "cluster 2\nlink S1 -> S2 latency=100ms"),
    case("selected-link", "Selected", "cluster 2"),
];

/// The sample of regions.
pub(super) const REGIONS: Case = case(
    "regions",
    "Two regions: groups of near servers, and how long a message takes from one to the other",
    "cluster 3\nlink S1 - S3 latency=70ms\nlink S2 - S3 latency=70ms",
);

/// The sample of a split.
pub(super) const SPLIT: Case = case(
    "split",
    "A split, and which side can save",
    "set timers=off fsync=0ms\ntimeout S1\nsettle\npartition S1 S2 | S3",
);

/// Samples of the states of client c1.
pub const CLIENTS: &[Case] = &[
    case("open", "It waits for an answer", "SET x 1"),
    case("answered", "It was answered", "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle"),
    case(
        "unknown",
        "No answer: it may or may not happen",
        "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1 @S1\ndeliver c1 -> S1\nkill S1\ntimeout c1",
    ),
    case("selected-client", "Selected", "SET x 1"),
];

/// Log tables that show the states of entries.
pub const LOGS: &[Case] = &[
    case(
        "log-conflict",
        "S1 leads. Stored, committed and applied entries; S3 conflicts with the leader from index 3 on. The line is commitIndex, and the arrow a nextIndex that isn’t matchIndex + 1",
        "given S1 log=1,1,2\ngiven S2 log=1,1\ngiven S3 log=1,1,1,1\nset timers=off fsync=0ms\ntimeout S1\nsettle S1 S2\nSET x 1\ndeliver c1 -> S1",
    ),
    case(
        "log-committed",
        "S2 knows that index 2 is committed, and applies it once index 3, which came with the news, is on its disk",
        "cluster 3\nset timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle\nset fsync=20ms\nSET y 2\ndeliver c1 -> S1\nsync S1\ndeliver S1 -> S2 AppendEntries",
    ),
    case(
        "log-snapshot",
        "S1's first entries are in a snapshot",
        "cluster 3\nset timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle\nSET y 2\nsettle\nSSET tag a\nsettle\nbeat S1\nsettle\nsnapshot S1",
    ),
    case(
        "log-configuration",
        "Two configurations, a no-op, and commands",
        "cluster 3\nset timers=off fsync=0ms\ntimeout S1\nsettle\nadd S4\nsettle\nSET x 1\nsettle",
    ),
    case(
        "log-unsynced",
        "S1's entry is in its memory, not yet on its disk",
        "cluster 3\nset timers=off\ntimeout S1\nsync S1\ndeliver S1 -> S2 RequestVote\nsync S2\ndeliver S2 -> S1 RequestVoteReply",
    ),
    case(
        "log-repeat",
        "Entry 3 repeats the request of entry 2, and changes nothing",
        "set timers=off fsync=0ms\ntimeout S1\nsettle\nINCR n @S1\nduplicate c1 -> S1\nsettle",
    ),
    case("log-empty", "Nothing is stored yet", "cluster 3"),
];

impl Case {
    /// Returns the cluster after the script.
    pub fn final_cluster(&self) -> Option<Cluster> {
        Some(self.run_script()?.frame().cluster.clone())
    }

    /// Returns the last message that the script sent.
    pub fn message(&self) -> Option<Arc<Packet>> {
        let player = self.run_script()?;
        let sent =
            player.events().iter().rev().flat_map(|event| event.news.iter()).filter_map(
                |detail| match detail {
                    EventDetail::Sent(packet) => Some(packet.clone()),
                    _ => None,
                },
            );
        let mut sent: Vec<Arc<Packet>> = sent.collect();
        let answer =
            sent.iter().position(|packet| self.name == "client-answer" && packet.kind() == "ClientReply");
        let kind = self.script.lines().last()?.strip_prefix("send ").and_then(|text| text.split(' ').nth(3));
        let named = sent.iter().position(|packet| kind.is_some_and(|kind| packet.kind() == kind));
        (!sent.is_empty()).then(|| sent.swap_remove(answer.or(named).unwrap_or(0)))
    }

    /// Runs the script. Returns `None` if a line is refused.
    pub(super) fn run_script(&self) -> Option<Player> {
        let mut setup = Setup { servers: 3, ..Setup::default() };
        let mut acts: Vec<Statement> = Vec::new();
        for line in self.script.lines() {
            match script::parse_line(line).ok()?? {
                Line::Cluster(servers) => setup.servers = servers,
                Line::Given(given) => setup.given.push(given),
                Line::Act(statement) => acts.push(statement),
                _ => return None,
            }
        }
        let mut player = Player::new(setup).ok()?;
        acts.into_iter().try_for_each(|act| player.act(act).ok())?;
        Some(player)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::view::ring::scene::Scene;

    #[test]
    fn every_case_runs() {
        for case in [SERVERS, VOTES, LINKS, CLIENTS, LOGS, &[REGIONS, SPLIT]].concat() {
            assert!(case.final_cluster().is_some(), "{}: {}", case.name, case.script);
        }
        for case in MESSAGES {
            assert!(case.message().is_some(), "{}", case.name);
        }
    }

    #[test]
    fn servers_are_in_the_states_they_are_shown_in() {
        let check = |name: &str, role: &str, state: &str| {
            let case = SERVERS.iter().find(|case| case.name == name).unwrap();
            let scene = Scene::of(&case.final_cluster().unwrap(), &Scene::default());
            let mark = scene.servers.iter().find(|mark| mark.id == ServerId(1)).unwrap();
            assert_eq!((mark.role_name(), mark.state_name()), (role, state), "{name}");
        };
        check("leader", "leader", "running");
        check("candidate", "candidate", "running");
        check("pre-candidate", "precandidate", "running");
        check("crashed", "none", "crashed");
        check("paused", "follower", "paused");
    }

    #[test]
    fn messages_are_of_the_kind_they_are_shown_as() {
        for case in MESSAGES {
            let kind =
                case.script.lines().last().and_then(|line| line.strip_prefix("send ")?.split(' ').nth(3));
            let packet = case.message().unwrap();
            match kind {
                Some(kind) => assert_eq!(packet.kind(), kind, "{}", case.name),
                None if case.name == "client-answer" => assert_eq!(packet.kind(), "ClientReply"),
                None => assert_eq!(packet.kind(), "ClientRequest", "{}", case.name),
            }
        }
    }
}
