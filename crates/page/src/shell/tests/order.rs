//! Typed and pasted requests get the answers of one store that runs them one after the other.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::commands::{paste, paused_cluster};
use super::stage::enter;
use super::*;
use crate::check::linearize::Model as _;
use crate::check::model::{ExpectedAnswer, State, StoreModel};
use crate::facts::{self, Reply};
use crate::features::commands::answers;
use crate::features::commands::queue;
use crate::script::{Line, parse_line};
use crate::sim::fate::Fate;
use crate::store::{Command, Guarantee, Request, Response, Store, USAGES};

/// Every command of the store, on few keys, so that most orders give other answers. `#` stands for a new number.
const LINES: &[&str] = &[
    "SET k #",
    "SET k # NX",
    "SET k # TTL 3600s",
    "GET k",
    "DEL k h s",
    "GETDEL k",
    "DELEX k IFNE #",
    "INCR k",
    "APPEND k 0",
    "CAS k nil #",
    "STRLEN k",
    "EXPIRE k 3600s",
    "PERSIST k",
    "TTL k",
    "EXISTS k h s",
    "TYPE h",
    "KEYS",
    "HISTORY k",
    "HSET h f:# f#:1",
    "HGET h f",
    "HDEL h f",
    "HGETALL h",
    "HKEYS h",
    "HLEN h",
    "SSET s m m#",
    "SHAS s m",
    "SDEL s m",
    "SMEMBERS s",
    "SCARD s",
    "MULTI GET k; SET k # EXEC",
    "MULTI GET k; HLEN h EXEC",
    "WATCH k",
    "UNWATCH",
];

/// Faults under which S1 stays the leader, and their ends. The page sends requests from c1, c2 and so on.
const FAULTS: &[&str] = &[
    "set fsync=300ms",
    "disk S1 full",
    "disk S1 usual",
    "hold RequestVote",
    "hold AppendEntries",
    "hold ClientRequest",
    "hold ClientReply",
    "release",
    "kill S2 S3",
    "start S2",
    "set client-timeout=20ms",
    "set latency=1..90ms",
    "timeout c1",
    "cut c1 - S1",
    "cut S1 -> c2",
    "c99: SET lost 1",
];

fn parse_command(line: &str) -> Command {
    let Ok(Some(Line::Act(Statement::Ask { operation, .. }))) = parse_line(line) else { panic!("{line}") };
    operation.command
}

/// Returns the answers of the reference model. It has no revisions, so a store of its own answers what depends on them.
fn answer_in_turn(lines: &[String]) -> Vec<Option<ExpectedAnswer>> {
    let (mut keys, mut store) = (State::default(), Store::new());
    let answer = |(line, index): (&String, u64)| {
        let command = parse_command(line);
        let request = Request::without_session(command.clone());
        let response = store.apply(index, 0, &request, Guarantee::ExactlyOnce).response;
        match command {
            Command::History { .. } | Command::Watch { .. } | Command::Unwatch => {
                ExpectedAnswer::from_response(&response)
            }
            _ => Some(StoreModel::step(&mut keys, &command)),
        }
    };
    lines.iter().zip(1..).map(answer).collect()
}

/// Lets all requests end, and returns their responses in the order in which they were sent.
fn collect_responses(model: &mut Model) -> Vec<Option<Response>> {
    enter(model, "run until leader");
    while queue_has_work(model) {
        assert!(
            model.run().timeline.now() < Time(20_000_000),
            "a request hangs: {:?}",
            model.run().commands.queue()
        );
        enter(model, "run 100ms");
    }
    let mut positions = std::collections::BTreeMap::new();
    let mut responses = Vec::new();
    for act in model.run().timeline.player().recording().acts.iter() {
        let Statement::Ask { client, .. } = act.statement else { continue };
        let position: &mut usize = positions.entry(client).or_default();
        responses.push(
            match Reply::of(&model.run().timeline.frame().cluster.clients[&client].closed[*position]) {
                Reply::Answered(response, _) => Some(response.clone()),
                _ => None,
            },
        );
        *position += 1;
    }
    responses
}

fn queue_has_work(model: &Model) -> bool {
    queue::has_open_request(&model.run().commands, &model.run().timeline.frame().cluster)
}

fn check_answers(model: &mut Model, lines: &[String]) {
    let answers = collect_responses(model).into_iter().map(|it| ExpectedAnswer::from_response(&it?));
    assert_eq!(answers.collect::<Vec<_>>(), answer_in_turn(lines), "{lines:?}");
}

#[test]
fn the_random_lines_have_every_command() {
    let has_line = |name: &str| LINES.iter().any(|line| line.split(' ').next() == Some(name));
    assert_eq!(USAGES.iter().map(|usage| usage.name).find(|name| !has_line(name)), None);
}

#[test]
fn a_pasted_read_never_sees_the_line_after_it() {
    for servers in [1, 3, 5] {
        let mut model = paused_cluster(servers, servers > 1);
        let lines: Vec<String> = (0..10).flat_map(|n| [format!("SET k {n}"), "GET k".into()]).collect();
        paste(&mut model, &Vec::from_iter(lines.iter().map(String::as_str)));
        check_answers(&mut model, &lines);
    }
}

#[test]
fn no_request_is_refused_because_of_a_handover_in_the_same_paste() {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["INCR k", "GET k", "transfer S2", "run 70ms", "INCR k", "GET k"]);
    check_answers(&mut model, &["INCR k", "GET k", "INCR k", "GET k"].map(String::from));
    paste(&mut model, &["transfer S3", "INCR k"]);
    assert_eq!(collect_responses(&mut model).pop(), Some(Some(Response::Count(3))));
    assert_eq!(model.run().timeline.frame().cluster.leader(), Some(ServerId(3)));
}

#[test]
fn a_request_at_an_old_leader_holds_up_no_later_one() {
    for (stuck, later) in [("GET k", "SET k 1"), ("SET k 1", "GET k")] {
        let mut model = paused_cluster(3, true);
        let lines = ["set client-timeout=60s", stuck, "partition S1 | S2 S3", "run 1s", later, "run 100ms"];
        lines.iter().for_each(|line| enter(&mut model, line));
        let replies = super::stage::replies(&model);
        assert!(replies[0].starts_with(later) && !replies[0].contains("Waits"), "{replies:?}");
        let mut answers = model.run().commands.transcript().items.iter().filter_map(|item| item.answer());
        assert!(answers.any(|it| it.command == stuck && it.is_stuck));
    }
}

/// Ends the faults of servers and messages, and leaves the clients cut off. Then checks that every request was sent, and
/// that the answers are those of one store that runs the reads, and the writes that took effect.
fn check_answers_after_faults(model: &mut Model, lines: &[String]) {
    for line in ["release", "disk S1 usual", "set fsync=1ms", "start S2"] {
        enter(model, line);
    }
    while !model.run().commands.queue().is_empty() {
        assert!(
            model.run().timeline.now() < Time(20_000_000),
            "a request waits for ever: {:?}",
            model.run().commands.queue()
        );
        enter(model, "run 200ms");
    }
    enter(model, "run 1s");
    let clients =
        model.run().timeline.frame().cluster.clients.values().filter(|client| client.id != ClientId(99));
    let mut calls = Vec::from_iter(clients.flat_map(|client| client.closed.iter()));
    calls.sort_by_key(|call| call.invoked_in);
    assert_eq!(calls.len(), lines.len());
    let mut keys = State::default();
    for (call, line) in calls.into_iter().zip(lines) {
        let command = parse_command(line);
        assert_eq!(call.operation.command, command);
        if let Reply::Answered(response, _) = Reply::of(call) {
            assert_eq!(
                ExpectedAnswer::from_response(response),
                Some(StoreModel::step(&mut keys, &command)),
                "{line}"
            );
        } else if matches!(call.fate, Some(Fate::Happened(_))) {
            StoreModel::step(&mut keys, &command);
        }
    }
}

/// Returns a cluster that S1 leads for long, and whose client c99 can't reach S1.
fn steady_cluster() -> Model {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["set election-timeout=60..90s", "c99: GET k", "run 100ms", "cut c99 - S1"]);
    assert_eq!(model.run().commands.mistake(), None);
    model
}

#[test]
fn a_read_waits_for_every_write_that_can_still_be_saved() {
    for fault in ["kill S2 S3", "set fsync=50ms; hold RequestVote", "set fsync=300ms", "hold ClientRequest"] {
        let mut model = steady_cluster();
        enter(&mut model, fault);
        let lines = ["SET a 1", "SET b 2", "SET a 3", "GET a"];
        paste(&mut model, &lines);
        enter(&mut model, "run 700ms");
        check_answers_after_faults(&mut model, &lines.map(String::from));
        assert_eq!(collect_responses(&mut model).pop().flatten().unwrap().to_string(), "\"3\"", "{fault}");
    }
}

#[test]
fn a_waiting_request_says_why_and_can_be_sent_now() {
    let mut model = steady_cluster();
    paste(&mut model, &["kill S2 S3", "SET a 1", "GET a", "run 2s", "GET b @S1", "GET c @S1 local"]);
    let answer = answers::of_waiting(model.run(), model.run().commands.queue().commands().next().unwrap());
    assert_eq!(
        (&*answer.command, &*answer.detail),
        ("GET a", "The page holds it, so that it can't overtake SET a 1.")
    );
    update(&mut model, answer.send_now.unwrap());
    assert!(
        model.run().commands.queue().is_empty() && statements(&model).last().unwrap().ends_with("GET a @S1")
    );
}

#[test]
fn a_stuck_request_holds_others_up_only_at_its_server_and_a_named_client_only_for_a_timeout() {
    for (lines, millis) in [
        (&["c99: SET a 1", "c99: SET a 2", "c99: SET a 3"][..], 500),
        (&["set timers=off", "c99: SET a 1"], 500),
        (&["hold c1 -> S1", "c1: SET a 1 @S1"], 500),
        (&["set timers=off", "pause S3", "WATCH x @S3"], 0),
        (&["pause S3", "SET a 1 @S3", "SET a 2 @S3"], 0),
    ] {
        let mut model = steady_cluster();
        let start = model.run().timeline.now();
        paste(&mut model, &[lines, &["SET b 1", "run 2s"]].concat());
        let last = model.run().timeline.player().recording().acts.last().unwrap();
        assert!(last.statement.to_string().ends_with("SET b 1 @S1"), "{lines:?}");
        assert_eq!(last.at.0 - start.0, millis * 1_000, "{lines:?}");
    }
}

#[test]
fn every_pasted_change_runs_after_those_that_it_needs() {
    for (lines, claim) in [
        ("transfer S2\ntransfer S3\ntransfer S4\ntransfer S3", "leader S3"),
        ("add S6\nadd S7\ntransfer S7", "leader S7"),
        ("add S6 learner; promote S6; remove S2", "leader voters=S1,S3,S4,S5,S6"),
        ("remove S2\nadd S2", "leader voters=S1,S2,S3,S4,S5"),
    ] {
        let mut model = paused_cluster(5, true);
        paste(&mut model, &[lines, "run 2s", &format!("expect {claim}")]);
        assert_eq!(model.run().commands.mistake(), None, "{lines}");
    }
    let mut model = paused_cluster(5, true);
    paste(&mut model, &["remove leader", "remove leader", "remove leader", "run 3s"]);
    assert_eq!(facts::configuration(&model.run().timeline.frame().cluster).unwrap().voters.len(), 2);
}

#[test]
fn a_long_paste_is_batched_and_loses_no_write() {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["INCR n"; 130]);
    enter(&mut model, "run 200ms");
    assert!(model.run().commands.queue().len() < 120);
    paste(&mut model, &["run 2s", "expect all holds n=130"]);
    assert_eq!(model.run().commands.mistake(), None);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 2, ..ProptestConfig::default() })]

    #[test]
    fn faults_change_no_order_and_hold_no_request_up_for_ever(
        batches in vec((select(FAULTS), vec(select(&LINES[..10]), 1..4), select(&[0, 10, 40, 600][..])), 2..6),
    ) {
        let mut model = steady_cluster();
        let mut all: Vec<String> = Vec::new();
        for (fault, batch, millis) in batches {
            enter(&mut model, fault);
            let first = all.len();
            all.extend(batch.iter().zip(first..).map(|(line, n)| line.replace('#', &n.to_string())));
            all.push("GET k".into());
            paste(&mut model, &Vec::from_iter(all[first..].iter().map(String::as_str)));
            enter(&mut model, &format!("run {millis}ms"));
        }
        check_answers_after_faults(&mut model, &all);
    }

    #[test]
    fn every_answer_is_that_of_one_store(
        servers in 1..8u16,
        has_leader: bool,
        batches in vec((vec(select(LINES), 1..6), any::<bool>(), 0..40u32), 2..6),
    ) {
        let mut model = paused_cluster(servers, has_leader && servers > 1);
        let mut all: Vec<String> = Vec::new();
        for (batch, is_pasted, millis) in batches {
            let first = all.len();
            all.extend(batch.iter().zip(first..).map(|(line, n)| line.replace('#', &n.to_string())));
            let lines: Vec<&str> = all[first..].iter().map(String::as_str).collect();
            match is_pasted {
                true => paste(&mut model, &lines),
                false => lines.iter().for_each(|line| [*line, "step 3"].iter().for_each(|it| enter(&mut model, it))),
            }
            enter(&mut model, &format!("run {millis}ms"));
        }
        check_answers(&mut model, &all);
    }
}
