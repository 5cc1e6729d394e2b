//! Tests the facts of small scripted runs. `tests/transcripts/` shows the words that the page chooses for them.

pub(super) use crate::fixture::cluster;

use super::*;
use crate::raft::configuration::Configuration;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;

/// Returns three servers after S1's election and these lines, which are separated by semicolons.
fn after(lines: &str) -> Cluster {
    cluster(&format!("set timers=off fsync=0ms; timeout S1; settle; {lines}").replace(';', "\n"))
}

fn servers<T: FromIterator<ServerId>>(ids: &[u16]) -> T {
    ids.iter().copied().map(ServerId).collect()
}

fn trace(cluster: &Cluster) -> Trace<'_> {
    Trace::of(cluster, ClientId(1), cluster.clients[&ClientId(1)].latest().unwrap())
}

#[test]
fn a_write_has_one_state_and_one_location() {
    let stuck = "partition S1 | S2 S3; SET x 1 @S1; settle";
    let overruled = format!("{stuck}; timeout c1; timeout S2; settle");
    let index = Index(2);
    for (lines, state, location) in [
        ("SET x 1", WriteState::Pending, Location::InFlight),
        (stuck, WriteState::Pending, Location::Copied { index, on: servers(&[1]), missing: 1, needed: 2 }),
        (&overruled, WriteState::Lost, Location::Overruled { index, on: servers(&[1]) }),
        ("SET x 1 @S2; settle", WriteState::Refused, Location::Nowhere),
        ("SET x 1; settle; kill S1; kill S2; kill S3", WriteState::Saved, Location::Committed(index)),
        (
            "kill S3; SET x 1; settle; kill S1; kill S2; wipe S1; wipe S2",
            WriteState::Saved,
            Location::Nowhere,
        ),
    ] {
        let cluster = after(lines);
        assert_eq!((trace(&cluster).state, trace(&cluster).location(&cluster)), (state, location), "{lines}");
    }
}

#[test]
fn a_write_beyond_the_new_leaders_log_stays_lost_when_that_side_crashes() {
    let lost = "partition S1 | S2 S3; c2: SET y 1 @S1; SET x 1 @S1; settle; timeout c1; timeout S2; settle";
    for lines in [lost, &format!("{lost}; kill S2; kill S3")] {
        assert_eq!(trace(&after(lines)).state, WriteState::Lost, "{lines}");
    }
}

#[test]
fn a_second_entry_of_a_request_is_a_repeat() {
    let retry = "hold ClientReply; INCR n; settle; drop ClientReply; release; timeout c1; settle";
    assert_eq!(trace(&after(retry)).repeat(), Some(Repeat::Recognised));
    assert_eq!(trace(&after(&format!("set sessions=off; {retry}"))).repeat(), Some(Repeat::CarriedOut));
    assert_eq!(trace(&after("INCR n; drop ClientRequest; timeout c1; settle")).repeat(), None);
}

#[test]
fn a_read_is_old_only_if_a_newer_write_changed_its_answer() {
    for (lines, expected) in [
        ("GET x @S3 local", Freshness::Old),
        ("GET y @S3 local", Freshness::Current),
        ("GET x @S1 local", Freshness::Current),
        ("kill S1; kill S2; GET x @S3 local", Freshness::MaybeOld),
    ] {
        let cluster = after(&format!("partition S3 | S1 S2; SET x 1; settle; {lines}; settle"));
        let reply = Reply::of(trace(&cluster).call);
        assert!(
            matches!(reply, Reply::Answered(_, freshness) if freshness == expected),
            "{lines}: {reply:?}"
        );
    }
}

#[test]
fn a_change_goes_from_waiting_to_done_or_not_done_and_stays_there() {
    use ChangeFailure::{LeaderChanged, Replaced, TakenBack};
    use ChangeState::{Done, NotDone, Preparing, Saving, Undoing};
    let joint = "set membership=joint; reconfigure S1 S2";
    for (lines, expected) in [
        ("add S4", Preparing),
        ("add S4; settle", Done),
        ("add S4; settle; remove S4; settle", Done),
        ("add S4; kill S1", NotDone(LeaderChanged)),
        ("add S4; kill S4; settle; remove S4; settle", NotDone(Replaced)),
        ("remove S3", Saving),
        ("remove S3; partition S1 | S2 S3; timeout S2; settle", NotDone(LeaderChanged)),
        ("remove S3; deliver S1 -> S2; kill S1; start S1; timeout S2; settle", Done),
        ("remove S3; add S3", Undoing),
        ("remove S3; add S3; settle", NotDone(TakenBack)),
        (&format!("{joint}; deliver S1 -> S2; deliver S2 -> S1"), Saving),
        (&format!("{joint}; settle"), Done),
        ("transfer S2", Preparing),
        ("transfer S2; settle; transfer S3; settle", Done),
        ("transfer S2; kill S2; timeout S3; settle", NotDone(LeaderChanged)),
    ] {
        assert_eq!(recent_changes(&after(lines)).last().unwrap().state, expected, "{lines}");
    }
}

#[test]
fn an_election_is_split_only_without_a_winner_and_if_a_rival_could_have_won() {
    for (lines, expected) in [
        ("timeout S3", Election::Open),
        ("kill S1; timeout S2; timeout S3; settle", Election::Split(servers(&[2, 3]))),
        ("partition S1 | S2 | S3; timeout S2; timeout S3; settle", Election::Lost),
        (
            "partition S1 S2 | S3; timeout S2; timeout S3; settle; kill S2; kill S1",
            Election::WonBy(ServerId(2)),
        ),
    ] {
        assert_eq!(Election::of(&after(lines), ServerId(3)), Some(expected), "{lines}");
    }
}

#[test]
fn nobody_can_win_if_the_only_server_with_a_majority_lacks_an_entry() {
    let hub = "add S4; settle; add S5; settle; partition S3 | S1 S2 S4 S5; SET x 1; settle; kill S1; heal; cut S2 - S4; cut S2 - S5";
    assert_eq!(NextElection::of(&after(hub)), NextElection::Possible);
    assert_eq!(
        NextElection::of(&after(&format!("{hub}; cut S4 - S5"))),
        NextElection::LogsBehind(servers(&[3]))
    );
    assert_eq!(NextElection::of(&after("kill S1; kill S2")), NextElection::NoMajority);
}

#[test]
fn a_voter_of_both_sets_counts_for_both_majorities() {
    let joint = Configuration {
        voters: servers(&[3, 4, 5]),
        outgoing: Some(servers(&[1, 2, 3])),
        ..Configuration::default()
    };
    for (have, missing) in [(&[][..], 3), (&[1, 2], 2), (&[1, 4], 1), (&[3], 2), (&[1, 3, 4], 0)] {
        assert_eq!(Majority::count(&joint, &|id| have.contains(&id.0)).missing(), missing, "{have:?}");
    }
}

#[test]
fn the_entries_before_another_servers_snapshot_are_saved() {
    let cluster = cluster("given S2 term=2 log=1*3,2\ngiven S3 term=2 snapshot=3:1 log=2\nset timers=off");
    let saved = SavedEntries::of(&cluster);
    assert!(saved.contains(Index(1), Term(1)));
    assert!(!saved.contains(Index(4), Term(2)));
}

#[test]
fn a_change_is_done_even_if_it_takes_the_place_of_a_lost_entry() {
    let cluster = cluster(
        "set timers=off fsync=0ms\nbreak vote-for-fresh-log\ntimeout S1\nsettle\npartition S1 S2 | S3\n\
             SET x 1\nsettle\nSET x 2\nsettle\nheal\ntimeout S3\nsettle\nremove S1\nsettle",
    );
    assert_eq!(cluster.committed().term(Index(3)), Some(Term(1)));
    assert_eq!(cluster.change_requests()[0].state, ChangeState::Done);
}
