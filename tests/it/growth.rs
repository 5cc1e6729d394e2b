//! A step costs about as much in a large run as in a small one. The cost is counted in allocated bytes and in visited items.

use std::ops::Range;

use raftarium_judge::histories::judge_text;
use raftarium_raft::raft::Time;
use raftarium_sim::check::Verdict;
use raftarium_sim::recording::Player;
use raftarium_sim::sim::event::EventDetail;
use raftarium_sim::sim::statement::Setup;
use raftarium_sim::store::work;

use crate::fixture::run_line;
use crate::memory;

/// Returns the bytes that `job` allocates, and the items of shared maps that it visits.
fn measure(job: impl FnOnce()) -> [u64; 2] {
    let mut bytes = 0;
    let items = work::of(|| bytes = memory::total(job));
    [bytes as u64, items]
}

/// Runs the lines once for each number, which replaces `#`. Waits for each answer, and takes a frame as the page does.
fn play_rounds(player: &mut Player, lines: &[&str], numbers: Range<usize>) {
    for number in numbers {
        for line in lines {
            run_line(player, &line.replace('#', &number.to_string()));
            while !player.events().last().is_some_and(|event| event.news.iter().any(is_answer)) {
                player.step();
            }
        }
        player.frame();
    }
}

fn is_answer(detail: &EventDetail) -> bool {
    matches!(detail, EventDetail::Closed { .. })
}

/// Checks that late rounds cost little more than early ones, although the run holds six times as much by then.
fn assert_steady_cost(first: &[&str], lines: &[&str]) {
    let mut player = Player::new(Setup { servers: 2, ..Setup::default() }).unwrap();
    player.run_to(Time(1_000_000));
    play_rounds(&mut player, first, 1..2);
    play_rounds(&mut player, lines, 2..70);
    let early = measure(|| play_rounds(&mut player, lines, 70..130));
    play_rounds(&mut player, lines, 130..560);
    let late = measure(|| play_rounds(&mut player, lines, 560..620));
    assert_eq!(player.frame().linearizable, Verdict::Linearizable);
    assert!(late[0] < early[0] * 5 / 4 && late[1] < early[1] * 2, "{early:?}, then {late:?}");
}

#[test]
fn a_write_costs_the_same_with_more_keys_and_deadlines() {
    assert_steady_cost(&[], &["MULTI SET k# v TTL 1000s; SET brief# v TTL 1ms EXEC"]);
}

#[test]
fn a_write_costs_the_same_with_more_keys_and_members_that_are_judged_together_and_watched() {
    assert_steady_cost(&["KEYS", "c2: WATCH other"], &["MULTI SET k# v; SSET s # EXEC"]);
}

/// Returns a history in which two appends overlap, and a read shows that the later one came first. Each round has a new key.
fn list_append_history(rounds: usize) -> String {
    let step = |process: u8, kind: &str, value: &str| {
        format!("{{:process {process}, :type :{kind}, :f :txn, :value [[{value}]]}}\n")
    };
    let round = [
        step(0, "invoke", ":append # 1"),
        step(1, "invoke", ":append # 2"),
        step(0, "ok", ":append # 1"),
        step(1, "ok", ":append # 2"),
        step(0, "invoke", ":r # nil"),
        step(0, "ok", ":r # [2 1]"),
    ];
    (0..rounds).map(|key| round.concat().replace('#', &key.to_string())).collect()
}

#[test]
fn ten_times_the_transactions_cost_about_ten_times_as_much() {
    let [few, many] = [150, 1500].map(|rounds| {
        let history = list_append_history(rounds);
        measure(|| assert_eq!(judge_text(&history, usize::MAX, None).unwrap().verdict, Verdict::Linearizable))
    });
    assert!(many[0] < 15 * few[0] && many[1] < 15 * few[1], "{few:?}, then {many:?}");
}
