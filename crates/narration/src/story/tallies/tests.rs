//! Tests of the ballots and counts in `Tallies`. Each test plays a short script to reach the moment that it checks.

use super::*;
use crate::fixture::play_lines;
use crate::recording::Player;
use crate::sim::statement::Setup;

const ELECTED: &str = "timeout S1\nsettle";

/// Plays the statements in `lines` with timers switched off, and returns the ballots and the counts as text.
fn tally(servers: u16, lines: &str) -> (Vec<String>, Vec<String>) {
    describe(&play(servers, lines))
}

fn play(servers: u16, lines: &str) -> Player {
    play_lines(servers, format!("set timers=off fsync=0ms changes=book\n{lines}").lines())
}

fn describe(player: &Player) -> (Vec<String>, Vec<String>) {
    let Tallies { ballots, counts } = Tallies::of(&player.checked().cluster, player.events());
    let ballot = |it: &Ballot| {
        let answer =
            it.denial.map_or(if it.is_pre { "would" } else { "yes" }.into(), |why| format!("{why:?}"));
        format!(
            "{} to {}: {}, {:?}",
            it.voter,
            it.candidate,
            answer.split([' ', '(']).next().unwrap(),
            it.delivery
        )
    };
    let count =
        |it: &Count| format!("{}: {}{}", it.server, it.describe(), if it.is_reached { "!" } else { "" });
    (ballots.iter().map(ballot).collect(), counts.iter().map(count).collect())
}

#[test]
fn a_split_vote_has_each_yes_and_each_no() {
    let (ballots, counts) = tally(
        5,
        "kill S1\ntimeout S2\ntimeout S4\ndeliver S2 -> S3 RequestVote\ndeliver S4 -> S5 RequestVote\nsettle",
    );
    let expected = [
        "S3 to S2: yes, Arrived",
        "S4 to S2: AlreadyVoted, Arrived",
        "S5 to S2: AlreadyVoted, Arrived",
        "S2 to S4: AlreadyVoted, Arrived",
        "S3 to S4: AlreadyVoted, Arrived",
        "S5 to S4: yes, Arrived",
    ];
    assert_eq!(ballots, expected);
    assert_eq!(counts, ["S2: 2 votes, needs 3", "S4: 2 votes, needs 3"]);
}

#[test]
fn a_vote_counts_only_when_it_arrives() {
    let after = |lines: &str| tally(5, &format!("timeout S1\ndeliver S1 -> S2 RequestVote\n{lines}"));
    for (lines, delivery, count) in [
        ("", "OnItsWay", "1 vote"),
        ("drop S2 -> S1", "Lost", "1 vote"),
        ("deliver S2 -> S1", "Arrived", "2 votes"),
    ] {
        let expected = (vec![format!("S2 to S1: yes, {delivery}")], vec![format!("S1: {count}, needs 3")]);
        assert_eq!(after(lines), expected);
    }
    assert_eq!(after("timeout S1").0, [""; 0], "a new election begins without votes");
}

#[test]
fn a_vote_has_no_ballot_until_it_is_sent() {
    for (lines, ballots) in [("", 0), ("kill S2\nstart S2", 0), ("sync S2", 1)] {
        assert_eq!(
            tally(3, &format!("disk S2 1ms\ntimeout S1\ndeliver S1 -> S2\n{lines}")).0.len(),
            ballots,
            "{lines}"
        );
    }
}

#[test]
fn a_short_log_is_refused_in_a_pre_vote_too() {
    let lines = format!(
        "{ELECTED}\nkill S3\nSET x 1\nsettle\nstart S3\nkill S1\nset prevote=on stickiness=off\ntimeout S3\nsettle"
    );
    assert_eq!(
        tally(3, &lines),
        (vec!["S2 to S3: ShorterLog, Arrived".into()], vec!["S3: 1 yes, needs 2".into()])
    );
}

#[test]
fn the_deciding_vote_and_the_deciding_receipt_stay_until_there_is_news() {
    let mut lines = String::from("timeout S1\ndeliver S1 -> S2 RequestVote");
    for (next, ballots, count) in [
        ("deliver S2 -> S1", 1, "S1: elected!"),
        ("deliver S1 -> S2 AppendEntries", 0, "S1: 1 receipt, needs 2"),
        ("deliver S2 -> S1", 0, "S1: a majority has it!"),
        ("settle\nSET x 1\ndeliver c1 -> S1", 0, "S1: 1 receipt, needs 2"),
        ("settle", 0, "S1: a majority has it!"),
    ] {
        lines = format!("{lines}\n{next}");
        let found = tally(3, &lines);
        assert_eq!((found.0.len(), found.1), (ballots, vec![count.into()]), "{lines}");
    }
}

#[test]
fn a_commit_without_a_majority_does_not_ask_for_more_receipts() {
    let lines = format!("break majority-commits\n{ELECTED}\nSET x 1\ndeliver c1 -> S1");
    assert_eq!(tally(3, &lines).1, ["S1: without a majority!"]);
}

#[test]
fn receipts_that_arrive_after_the_majority_are_counted_last() {
    let player = play(3, "timeout S1\nsettle S1 S3\nsettle");
    let counts = Tallies::of(&player.checked().cluster, player.events()).counts;
    assert_eq!(counts[0].rows[0].got, [1, 3, 2].map(crate::raft::ServerId));
}

#[test]
fn a_reached_count_goes_away_after_a_while() {
    let mut player = Player::new(Setup::default()).unwrap();
    assert!((0..200).any(|_| player.step() && describe(&player).1 == ["S1: a majority has it!"]));
    player.run_to(player.now() + crate::raft::Micros::millis(100));
    assert_eq!(describe(&player), (vec![], vec![]));
}

#[test]
fn a_single_server_counts_nothing() {
    assert_eq!(tally(1, "timeout S1\nSET x 1\ndeliver c1 -> S1"), (vec![], vec![]));
}

#[test]
fn a_joint_change_needs_both_majorities() {
    let joint = format!(
        "set membership=joint\n{ELECTED}\nadd S4 learner\nsettle\nadd S5 learner\nsettle\nreconfigure S3 S4 S5"
    );
    let after = |servers: &[&str]| {
        let answers =
            servers.iter().map(|id| format!("\ndeliver S1 -> {id} AppendEntries\ndeliver {id} -> S1"));
        tally(3, &format!("{joint}{}", answers.collect::<String>())).1
    };
    assert_eq!(after(&[]), ["S1: needs old and new voters"]);
    assert_eq!(after(&["S3"]), ["S1: needs 1 more of S4,5"]);
    assert_eq!(after(&["S3", "S4"]), ["S1: both majorities agree!"]);
}

#[test]
fn a_leaving_voter_keeps_the_receipt_that_it_has_sent() {
    let joint = format!("set membership=joint\n{ELECTED}\nadd S4 learner\nsettle\nreconfigure S3 S4");
    for (servers, expected) in [(&["S2", "S3", "S4"][..], vec![1, 2, 3]), (&["S3", "S4"], vec![1, 3])] {
        let answers =
            servers.iter().map(|id| format!("\ndeliver S1 -> {id} AppendEntries\ndeliver {id} -> S1"));
        let player = play(3, &format!("{joint}{}", answers.collect::<String>()));
        let count = &Tallies::of(&player.checked().cluster, player.events()).counts[0];
        let mut old_voters = Vec::from_iter(count.rows[0].got.iter().map(|id| id.0));
        old_voters.sort_unstable();
        assert_eq!((count.is_reached, old_voters), (true, expected));
    }
}

#[test]
fn a_leader_does_not_count_entries_of_earlier_terms() {
    let lines = format!(
        "set noop=off\n{ELECTED}\nSET x 1\ndeliver c1 -> S1\ndeliver S1 -> S2\nkill S1\ntimeout S2\nsettle"
    );
    assert_eq!(tally(3, &lines).1, ["S2: waits for a newer entry"]);
}

#[test]
fn a_majority_is_shown_until_the_next_action_while_the_clock_is_off() {
    assert_eq!(tally(3, &format!("{ELECTED}\nnote \"Look\"\nsettle")).1.len(), 1);
    for action in ["beat S1", "kill S3", "partition S1 | S2 S3", "SET x 1"] {
        assert_eq!(tally(3, &format!("{ELECTED}\n{action}")), (vec![], vec![]), "{action}");
    }
}

#[test]
fn an_entry_of_an_earlier_term_waits_for_a_newer_one_only_once_a_majority_has_it() {
    let lines = format!(
        "set noop=off\n{ELECTED}\nSET x 1\ndeliver c1 -> S1\ndeliver S1 -> S2\nkill S1\nhold AppendEntries\ntimeout S2\n\
         settle\nbeat S2"
    );
    assert_eq!(tally(3, &lines).1, [""; 0]);
}

#[test]
fn no_count_asks_for_a_majority_that_a_broken_rule_doesnt_need() {
    let count = |rule: &str, request: &[&str]| {
        let lines = ["set timers=off fsync=0ms", "timeout S1", "settle", "set fsync=5ms", rule];
        let player = crate::fixture::play_lines(3, lines.iter().chain(request).copied());
        Tallies::of(&player.checked().cluster, player.events())
            .counts
            .iter()
            .filter(|it| !it.is_reached)
            .count()
    };
    let write = ["SET x 1 @S1", "deliver c1 -> S1"];
    assert_eq!([count("break majority-elects", &write), count("break majority-commits", &write)], [1, 0]);
    let election = ["timeout S2"];
    assert_eq!(
        [count("break majority-elects", &election), count("break majority-commits", &election)],
        [0, 1]
    );
}
