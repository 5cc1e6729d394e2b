//! Checks the clients' numbers on random runs against the exported history, which the checker records by itself.

use std::collections::BTreeMap;

use raftarium::export::history;
use raftarium::raft::Time;
use raftarium_sim::figures::clients::{ClientRecord, TimeRange};
use raftarium_sim::recording::Player;
use rand_core::Rng;
use rand_pcg::Pcg32;
use serde_json::Value;

use crate::fixture::{parse_statement, play_at_random, play_lines, run_line};
use crate::long_runs::sized;

/// The time between two turns of each load, in microseconds.
const TURN: u64 = 100_000;
const LOADS: [u64; 2] = [1, 2];

/// A call of the exported history.
struct Call {
    client: u64,
    command: String,
    begins: u64,
    /// The time, the name of the outcome and its value; `None` while the call is open.
    end: Option<(u64, &'static str, Value)>,
}

fn read_history(player: &Player) -> Vec<Call> {
    let text = history::write([(None, player.checked().witness.history())]);
    let json: Value = serde_json::from_str(&text).unwrap();
    let mut calls = BTreeMap::new();
    for step in json["runs"][0]["steps"].as_array().unwrap() {
        let Some(key) = step["client"].as_u64().zip(step["call"].as_u64()) else { continue };
        let at = step["at"].as_u64().unwrap();
        if let Some(command) = step["invoke"].as_str() {
            calls.insert(key, Call { client: key.0, command: command.into(), begins: at, end: None });
        } else if let Some(outcome) = ["ok", "fail", "info"].into_iter().find(|name| step.get(name).is_some())
        {
            // The store's answer that a session has expired leaves the outcome open.
            let name = if step[outcome]["error"] == "SESSIONEXPIRED" { "info" } else { outcome };
            calls.get_mut(&key).unwrap().end = Some((at, name, step[outcome].clone()));
        }
    }
    calls.into_values().collect()
}

/// Returns the numbers of answered, refused, unknown and open calls.
fn count_endings<'a>(calls: impl Iterator<Item = &'a Call> + Clone) -> [u64; 4] {
    [Some("ok"), Some("fail"), Some("info"), None]
        .map(|name| calls.clone().filter(|call| call.end.as_ref().map(|end| end.1) == name).count() as u64)
}

fn record_of(player: &Player) -> ClientRecord {
    player.figures().up_to(player.now()).clients().clone()
}

/// Plays two loads among random faults and single requests. The first load counts `n1` up, and local reads ask for it.
fn play_with_faults(random: &mut Pcg32) -> Player {
    let mut player =
        play_lines(3, ["load c1 rate=10/s mix=incr:1 keys=1", "load c2 rate=10/s mix=get:1,set:1"]);
    for client in 3..30 {
        let server = 1 + random.next_u32() % 3;
        let line = match random.next_u32() % 9 {
            0 => format!("kill S{server}"),
            1 | 2 => format!("start S{server}"),
            3 => format!("partition S{server}"),
            4 => "heal".into(),
            5 => format!("c{client}: SET x {client} @S{server}"),
            _ => format!("c{client}: GET n1 @S{server} local"),
        };
        // A server may be down already, or up.
        _ = player.act(parse_statement(&line));
        run_line(&mut player, &format!("run {}us", 1 + random.next_u32() % 400_000));
    }
    player
}

/// Returns the bounds of the number of old reads. A read is old if it is below a count that was answered before it began,
/// and can only be old if it is below a count that had been asked for by then.
fn bound_old_reads(calls: &[Call], range: TimeRange) -> (u64, u64) {
    let increments = || calls.iter().filter(|call| call.client == 1);
    let mut bounds = (0, 0);
    for read in
        calls.iter().filter(|call| call.command.ends_with("local") && range.contains(Time(call.begins)))
    {
        let Some((_, "ok", answer)) = &read.end else { continue };
        let count: usize = answer["value"].as_str().map_or(0, |value| value.parse().unwrap());
        let answered = increments().filter(|call| call.end.as_ref().is_some_and(|end| end.0 < read.begins));
        bounds.0 += u64::from(count < answered.count());
        bounds.1 += u64::from(count < increments().filter(|call| call.begins <= read.begins).count());
    }
    bounds
}

#[test]
fn the_counts_of_any_range_agree_with_the_exported_history() {
    let mut totals = [0; 6];
    for seed in 0..sized(6, 300) {
        let mut random = Pcg32::new(seed, 0);
        let player = play_with_faults(&mut random);
        let (record, calls, end) = (record_of(&player), read_history(&player), player.now().0);
        for nth in 0..8 {
            let [one, other] = [0, end].map(|at| if nth == 0 { at } else { random.next_u64() % end });
            let range = TimeRange { from: Time(one.min(other)), to: Time(one.max(other)) };
            let sum = record.summarize(range);
            let inside = calls.iter().filter(|call| range.contains(Time(call.begins)));
            let context = format!("seed {seed}, {range:?}");
            assert_eq!(
                [sum.answered, sum.refused, sum.unknown, sum.waiting],
                count_endings(inside.clone()),
                "{context}"
            );
            let slowest =
                inside.clone().map(|call| call.end.as_ref().map_or(end, |end| end.0) - call.begins).max();
            assert_eq!(sum.slowest().map(|took| took.0), slowest, "{context}");

            let turns =
                (1..=end / TURN).filter(|turn| range.contains(Time(turn * TURN))).count() * LOADS.len();
            let sent = inside.filter(|call| LOADS.contains(&call.client)).count();
            assert_eq!(sum.missed, (turns - sent) as u64, "{context}");

            let (least, most) = bound_old_reads(&calls, range);
            assert!(
                least <= sum.old + sum.maybe_old && sum.old <= most && sum.wrong == 0,
                "{context}: {sum:?}"
            );

            let counts = [sum.answered, sum.refused, sum.unknown, sum.missed, least, sum.outages as u64];
            totals.iter_mut().zip(counts).for_each(|(total, count)| *total += count);
        }
    }
    assert!(totals.iter().all(|total| *total > 0), "the runs must have every outcome: {totals:?}");
}

#[test]
fn the_totals_agree_with_the_exported_history_whatever_is_done() {
    for seed in 0..sized(8, 500) {
        let player = play_at_random(seed, 300);
        let sum = record_of(&player).summarize(TimeRange::up_to(player.now()));
        let queued =
            player.checked().cluster.clients.values().map(|client| client.waiting.len() as u64).sum::<u64>();
        let counts = [sum.answered, sum.refused, sum.unknown, sum.waiting - queued];
        assert_eq!(counts, count_endings(read_history(&player).iter()), "seed {seed}");
    }
}
