//! Typed and pasted requests get the answers of one store that runs them one after the other.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::commands::{paste, paused_cluster};
use super::stage::enter;
use super::*;
use crate::check::linearize::Model as _;
use crate::check::model::{ExpectedAnswer, KeyValue, Keys};
use crate::facts::Reply;
use crate::script::{Line, parse_line};
use crate::store::{Command, Guarantee, Request, Response, Store, USAGES};

/// Every command of the store, on few keys, so that most orders give other answers. `#` stands for a new number.
const LINES: &[&str] = &[
    "SET k #",
    "SET k # NX",
    "SET k # TTL 3600s",
    "GET k",
    "DEL k h s",
    "GETDEL k",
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

fn parse_command(line: &str) -> Command {
    let Ok(Some(Line::Act(Statement::Ask { operation, .. }))) = parse_line(line) else { panic!("{line}") };
    operation.command
}

/// Returns the answers of the reference model. It has no revisions, so a store of its own answers what depends on them.
fn answer_in_turn(lines: &[String]) -> Vec<Option<ExpectedAnswer>> {
    let (mut keys, mut store) = (Keys::new(), Store::new());
    let answer = |(line, index): (&String, u64)| {
        let command = parse_command(line);
        let request = Request::without_session(command.clone());
        let response = store.apply(index, 0, &request, Guarantee::ExactlyOnce).response;
        match command {
            Command::History { .. } | Command::Watch { .. } | Command::Unwatch => {
                ExpectedAnswer::from_response(&response)
            }
            _ => Some(KeyValue::step(&mut keys, &command)),
        }
    };
    lines.iter().zip(1..).map(answer).collect()
}

/// Lets all requests end, and returns their responses in the order in which they were sent.
fn collect_responses(model: &mut Model) -> Vec<Option<Response>> {
    enter(model, "run until leader");
    while queue_has_work(model) {
        assert!(model.now < Time(20_000_000), "a request hangs: {:?}", model.stage.queue);
        enter(model, "run 100ms");
    }
    let mut positions = std::collections::BTreeMap::new();
    let mut responses = Vec::new();
    for act in model.player.recording().acts.iter() {
        let Statement::Ask { client, .. } = act.statement else { continue };
        let position: &mut usize = positions.entry(client).or_default();
        responses.push(match Reply::of(&model.frame.cluster.clients[&client].closed[*position]) {
            Reply::Answered(response, _) => Some(response.clone()),
            _ => None,
        });
        *position += 1;
    }
    responses
}

fn queue_has_work(model: &Model) -> bool {
    crate::ui::state::commands::queue::has_open_request(&model.stage, &model.frame.cluster)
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
    assert_eq!(model.frame.cluster.leader(), Some(ServerId(3)));
}

#[test]
fn a_request_at_an_old_leader_holds_up_no_later_one() {
    for (stuck, later) in [("GET k", "SET k 1"), ("SET k 1", "GET k")] {
        let mut model = paused_cluster(3, true);
        let lines = ["set client-timeout=60s", stuck, "partition S1 | S2 S3", "run 1s", later, "run 100ms"];
        lines.iter().for_each(|line| enter(&mut model, line));
        let replies = super::stage::replies(&model);
        assert!(replies[0].starts_with(later) && !replies[0].contains("Waits"), "{replies:?}");
        let mut answers = model.transcript.items.iter().filter_map(|item| item.answer());
        assert!(answers.any(|it| it.command == stuck && it.is_stuck));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 2, ..ProptestConfig::default() })]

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
