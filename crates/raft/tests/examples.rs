//! Five examples of the protocol, driven by hand through its public interface. [`cluster`] carries out the effects.

mod cluster;

use cluster::Cluster;
use raftarium_raft::raft::{Index, Input, ServerId, Term};

#[test]
fn a_candidate_with_the_votes_of_a_majority_becomes_leader() {
    let mut cluster = Cluster::new(3);

    // S1 times out and votes for itself. It has one vote, and needs two.
    cluster.step(1, Input::ElectionTimeout);
    assert_eq!(cluster.server(1).votes(), Some((1, 2)));
    assert!(cluster.leaders().is_empty());

    // The others grant their votes, and S1's first heartbeat tells them that it has won.
    cluster.deliver_messages();
    assert_eq!(cluster.leaders(), [1]);
    for id in 1..=3 {
        let server = cluster.server(id);
        assert_eq!(server.current_term, Term(1));
        assert_eq!(server.voted_for, Some(ServerId(1)));
        assert_eq!(server.leader(), Some(ServerId(1)));
    }
}

#[test]
fn a_split_vote_elects_nobody_until_the_next_term() {
    let mut cluster = Cluster::new(4);

    // S1 and S3 both campaign in term 1. Each reaches one other server, and gets two of the three votes that it needs.
    cluster.partition(&[1, 2]);
    cluster.run_election(1);
    cluster.run_election(3);
    assert_eq!(cluster.server(1).votes(), Some((2, 3)));
    assert_eq!(cluster.server(3).votes(), Some((2, 3)));
    assert!(cluster.leaders().is_empty());

    // Every server has already voted in term 1. S3 times out first, and in term 2 every server may vote again.
    cluster.heal();
    cluster.run_election(3);
    assert_eq!(cluster.leaders(), [3]);
    assert_eq!(cluster.server(3).current_term, Term(2));
}

#[test]
fn a_command_is_committed_once_a_majority_has_stored_it() {
    let mut cluster = Cluster::new(3);
    cluster.run_election(1);

    // The leader is cut off. It stores the command, but must not apply it without a majority.
    cluster.partition(&[1]);
    cluster.propose(1, "a");
    assert_eq!(cluster.log_terms(1), [1]);
    assert!(cluster.applied(1).is_empty());

    // S2 answers a heartbeat, and the leader sends the entry again. Two of three are a majority.
    cluster.partition(&[1, 2]);
    cluster.send_heartbeats(1);
    assert_eq!(cluster.applied(1), ["a"]);

    // S2 learns of the commit from the next heartbeat. S3 was never needed.
    assert!(cluster.applied(2).is_empty());
    cluster.send_heartbeats(1);
    assert_eq!(cluster.applied(2), ["a"]);
    assert!(cluster.log_terms(3).is_empty());
}

#[test]
fn a_new_leader_repairs_a_conflicting_log() {
    let mut cluster = Cluster::new(3);
    cluster.run_election(1);
    cluster.propose(1, "a");

    // S1 is cut off, and appends an entry that nobody else gets. S2 wins term 2, and commits another entry at index 2.
    cluster.partition(&[1]);
    cluster.propose(1, "lost");
    cluster.run_election(2);
    cluster.propose(2, "b");
    assert_eq!(cluster.log_terms(1), [1, 1]);
    assert_eq!(cluster.log_terms(2), [1, 2]);

    // S1 hears of term 2 and steps down. S2's entry replaces the conflicting entry, which was never applied.
    cluster.heal();
    cluster.send_heartbeats(2);
    assert_eq!(cluster.leaders(), [2]);
    assert_eq!(cluster.log_terms(1), [1, 2]);
    assert_eq!(cluster.applied(1), ["a", "b"]);
}

/// Plays Figure 8 of the paper. The letters (a) to (d) in the comments are the figure's steps.
#[test]
fn a_majority_does_not_commit_an_entry_of_an_earlier_term() {
    let mut cluster = Cluster::new(5);
    cluster.run_election(2);
    cluster.propose(2, "a");

    // (a) S1 leads term 2, and copies its entry at index 2 only to S2.
    cluster.run_election(1);
    cluster.partition(&[1, 2]);
    cluster.propose(1, "b");

    // (b) S3 and S4 elect S5 for term 3. S5 appends another entry at index 2, and copies it to nobody.
    cluster.run_election(5);
    cluster.partition(&[5]);
    cluster.propose(5, "c");
    assert_eq!(cluster.log_terms(5), [1, 3]);

    // (c) S1 restarts. S3 has already voted in term 3, so S1 wins only term 4. It then copies its old entry to S3.
    cluster.restart(1);
    cluster.partition(&[1, 2, 3]);
    cluster.run_election(1);
    cluster.run_election(1);
    assert!(cluster.server(1).is_leader());
    for id in 1..=3 {
        assert_eq!(cluster.log_terms(id), [1, 2]);
    }
    // A majority has the entry of term 2, and yet S1 doesn't commit it.
    assert!(cluster.server(1).commit_index < Index(2));

    // (d) S1 was right to wait. S5 restarts and wins term 5, because its last entry has a later term than the last
    // entries of the others. It overwrites the entry that a majority had.
    cluster.restart(5);
    cluster.partition(&[1]);
    cluster.run_election(5);
    cluster.run_election(5);
    for id in 2..=5 {
        assert_eq!(cluster.log_terms(id), [1, 3]);
    }
}
