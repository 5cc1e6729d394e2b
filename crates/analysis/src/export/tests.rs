use std::collections::{BTreeMap, BTreeSet};

use regex::Regex;
use serde_json::Value;

use super::*;
use crate::fixture::{parse_statement, play_lines};
use crate::sim::statement::Setup;

/// A run in which a client writes, a leader crashes and a server joins.
fn sample_recording() -> (Recording, Time) {
    let mut player = Player::new(Setup { servers: 3, ..Setup::default() }).unwrap();
    let acts = [
        "SET x \"a b\"",
        "add S4",
        "c2: INCR n",
        "set loss=10% duplicate=20%",
        "kill S1",
        "c1: GET x",
        "start S1",
        "c2: INCR n",
    ];
    for (act, second) in acts.into_iter().zip(1..) {
        player.run_to(Time(700_000 * second));
        let _ = player.act(parse_statement(act));
    }
    player.run_to(Time(9_000_000));
    (player.recording().clone(), Time(9_000_000))
}

fn export_sample(form: Form) -> String {
    let (recording, end) = sample_recording();
    export(&recording, end, form).unwrap()
}

#[test]
fn every_event_is_a_line_of_json() {
    let text = export_sample(Form::JsonLines);
    let events: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(events.len() > 500);
    for (event, number) in events.iter().zip(1..) {
        assert_eq!(event["event"], number);
        assert!(event["cause"].as_u64().is_none_or(|cause| cause < number));
    }
    assert!(events.is_sorted_by_key(|event| event["at"].as_u64()));
}

type Clock = BTreeMap<String, u64>;

/// Parses the log as ShiViz does, with the regular expression in its first line.
fn parse_shiviz_log(text: &str) -> Vec<(String, Clock, String)> {
    let (parser, rest) = text.split_once('\n').unwrap();
    let log = rest.strip_prefix('\n').expect("no second line: one execution");
    let parser = Regex::new(parser).unwrap();
    let found: Vec<_> = parser.captures_iter(log).collect();
    assert_eq!(
        found.iter().map(|found| found[0].len() + 1).sum::<usize>(),
        log.len(),
        "nothing is left over"
    );
    let event = |found: &regex::Captures| {
        let clock = serde_json::from_str(&found["clock"]).unwrap();
        (found["host"].to_owned(), clock, found["event"].to_owned())
    };
    found.iter().map(event).collect()
}

#[test]
fn the_shiviz_log_parses_and_has_valid_vector_clocks() {
    let events = parse_shiviz_log(&export_sample(Form::ShiViz));
    assert!(events.len() > 500);
    let mut known: BTreeMap<String, Clock> = BTreeMap::new();
    let (mut hosts, mut influenced) = (BTreeSet::new(), 0);
    for (host, clock, event) in &events {
        assert!(!event.is_empty());
        hosts.insert(host.clone());
        // A host's own counter rises by one, and its counters for other hosts never exceed theirs.
        let before = known.get(host).cloned().unwrap_or_default();
        assert_eq!(clock[host], before.get(host).copied().unwrap_or(0) + 1, "{event}");
        for (other, count) in clock {
            assert!(*count >= before.get(other).copied().unwrap_or(0), "{event}");
            let theirs = known.get(other).and_then(|known| known.get(other)).copied().unwrap_or(0);
            assert!(other == host || *count <= theirs, "{host} of {other}: {event}");
            influenced += usize::from(other != host);
        }
        known.insert(host.clone(), clock.clone());
    }
    assert!(["S1", "S2", "S3", "S4", "c1", "c2"].iter().all(|host| hosts.contains(*host)), "{hosts:?}");
    assert!(influenced > 1_000);
}

#[test]
fn the_trace_has_the_records_of_etcds_specification() {
    const NAMES: [&str; 17] = [
        "InitState",
        "BecomeCandidate",
        "BecomeFollower",
        "BecomeLeader",
        "Commit",
        "Replicate",
        "ChangeConf",
        "ApplyConfChange",
        "Ready",
        "SendAppendEntriesRequest",
        "ReceiveAppendEntriesRequest",
        "SendAppendEntriesResponse",
        "ReceiveAppendEntriesResponse",
        "SendRequestVoteRequest",
        "ReceiveRequestVoteRequest",
        "SendRequestVoteResponse",
        "ReceiveRequestVoteResponse",
    ];
    let text = export_sample(Form::Tla);
    let mut seen = BTreeSet::new();
    for line in text.lines() {
        let record: Value = serde_json::from_str(line).unwrap();
        assert_eq!(record["tag"], "trace");
        let event = &record["event"];
        let name = event["name"].as_str().unwrap().to_owned();
        for number in [&event["state"]["term"], &event["state"]["commit"], &event["log"]] {
            assert!(number.is_u64(), "{line}");
        }
        for name in [&event["nid"], &event["state"]["vote"]] {
            assert!(name.as_str().is_some_and(|name| name.parse::<u16>().is_ok()), "{line}");
        }
        assert!(
            ["StateFollower", "StateCandidate", "StateLeader"].contains(&event["role"].as_str().unwrap())
        );
        assert!(event["conf"].as_array().is_some_and(|conf| conf.len() == 2), "{line}");
        let message = &event["msg"];
        assert_eq!(message.is_object(), name.starts_with("Send") || name.starts_with("Receive"), "{line}");
        if message.is_object() {
            let ours = if name.starts_with("Send") { &message["from"] } else { &message["to"] };
            assert_eq!(ours, &event["nid"], "{line}");
            assert!(
                ["MsgApp", "MsgAppResp", "MsgVote", "MsgVoteResp", "MsgSnap"]
                    .contains(&message["type"].as_str().unwrap())
            );
        }
        if name == "BecomeLeader" {
            assert_eq!(event["role"], "StateLeader", "{line}");
        }
        if name == "ChangeConf" {
            let first = &event["prop"]["cc"]["changes"][0]["nid"];
            assert!(first.is_string(), "{line}");
        }
        seen.insert(name);
    }
    assert!(NAMES.iter().all(|name| seen.contains(*name)), "{seen:?}");
}

/// etcd's `tla/validate.sh` sorts the lines by what follows the second colon.
#[test]
fn the_trace_stays_in_order_when_etcds_script_sorts_it() {
    let text = export_sample(Form::Tla);
    let after_second_colon = |line: &str| line.splitn(3, ':').nth(2).unwrap().to_owned();
    let keys: Vec<String> = text.lines().map(after_second_colon).collect();
    assert!(keys.len() > 500 && keys.is_sorted_by(|one, next| one < next));
}

#[test]
fn a_joint_change_writes_no_empty_record() {
    let player = play_lines(3, ["set membership=joint", "run 1s", "reconfigure S1 S2 S4", "run 3s"]);
    let text = export(player.recording(), player.now(), Form::Tla).unwrap();
    let changes = |line: &str| {
        let record: Value = serde_json::from_str(line).unwrap();
        record["event"]["prop"]["cc"]["changes"].as_array().map(Vec::len)
    };
    let changes: Vec<usize> = text.lines().filter_map(changes).collect();
    assert!(!changes.is_empty() && changes.iter().all(|count| *count > 0), "{changes:?}");
}

/// The start matches etcd's `tla/example.ndjson` for each of three servers.
#[test]
fn the_trace_starts_with_etcds_bootstrap_records() {
    let text = export_sample(Form::Tla);
    let events: Vec<Value> =
        text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()["event"].take()).collect();
    let of = |server: &str, count: usize| {
        let its = events.iter().filter(|event| event["nid"] == server).take(count);
        its.map(|event| (event["name"].as_str().unwrap(), event["log"].as_u64().unwrap())).collect::<Vec<_>>()
    };
    for server in ["1", "2", "3"] {
        let joined = ("ApplyConfChange", 3);
        let first = [("InitState", 0), ("BecomeFollower", 0), ("BecomeFollower", 0)];
        assert_eq!(of(server, 7), [&first[..], &[joined; 3], &[("Ready", 3)]].concat());
    }
    let asks = events.iter().find(|event| event["name"] == "SendRequestVoteRequest").unwrap();
    let (message, term) = (&asks["msg"], &asks["state"]["term"]);
    assert_eq!((&message["index"], &message["logTerm"], term), (&3.into(), &1.into(), &2.into()));
    let begun = events.iter().find(|event| event["name"] == "Replicate").unwrap();
    assert_eq!((&begun["log"], &begun["state"]["commit"]), (&4.into(), &3.into()));
}

/// The specification requires a send, then the sender's `Ready`, then the receive. This includes a server's replies to
/// itself.
#[test]
fn messages_are_sent_before_they_are_received() {
    let text = export_sample(Form::Tla);
    let (mut queued, mut in_flight): (Vec<Value>, Vec<Value>) = (Vec::new(), Vec::new());
    let mut own = BTreeSet::new();
    for line in text.lines() {
        let event = serde_json::from_str::<Value>(line).unwrap()["event"].take();
        let (name, server, message) = (event["name"].as_str().unwrap(), &event["nid"], &event["msg"]);
        if name.starts_with("Send") {
            queued.push(message.clone());
        } else if name == "Ready" {
            in_flight.extend(queued.extract_if(.., |message| message["from"] == *server));
        } else if name.starts_with("Receive") {
            let position = in_flight.iter().position(|sent| sent == message);
            in_flight.swap_remove(position.unwrap_or_else(|| panic!("{line}")));
            if message["from"] == message["to"] {
                own.insert((server.to_string(), name.to_owned()));
            }
        } else if name == "InitState" {
            queued.retain(|message| message["from"] != *server);
        } else if name == "BecomeLeader" {
            assert!(own.contains(&(server.to_string(), "ReceiveRequestVoteResponse".to_owned())), "{line}");
        } else if name == "Commit" {
            assert!(own.contains(&(server.to_string(), "ReceiveAppendEntriesResponse".to_owned())), "{line}");
        }
    }
}

/// etcd persists the commit index.
#[test]
fn the_traced_commit_index_survives_a_crash() {
    let text = export_sample(Form::Tla);
    let mut commits: BTreeMap<String, u64> = BTreeMap::new();
    for line in text.lines() {
        let event = &serde_json::from_str::<Value>(line).unwrap()["event"];
        let commit = event["state"]["commit"].as_u64().unwrap();
        let before = commits.insert(event["nid"].to_string(), commit);
        assert!(before.is_none_or(|before| before <= commit), "{line}");
    }
}

/// Has S1 request a vote from S2, then runs `fault` and `arrives`. Returns the last line of the ShiViz log.
fn last_line_of_vote_request(fault: &str, arrives: &str) -> String {
    let player = play_lines(2, ["set timers=off fsync=0ms", "timeout S1", fault, arrives]);
    let mut clocks = shiviz::Clocks::default();
    player.events().iter().flat_map(|event| clocks.lines(event)).last().unwrap()
}

#[test]
fn only_a_received_message_advances_the_vector_clock() {
    for arrives in ["settle", "deliver RequestVote"] {
        let last = last_line_of_vote_request("kill S2", arrives);
        assert!(last.starts_with("S2 ") && !last.contains("\"S1\""), "{last}");
        let last = last_line_of_vote_request("cut S2 -> S1", arrives);
        assert!(last.starts_with("S2 ") && last.contains("\"S1\""), "its answer alone is lost: {last}");
    }
}

#[test]
fn a_joint_change_of_one_voter_is_traced_as_a_simple_one() {
    let script = "cluster 3\nset membership=joint\ntimeout S1\nrun 100ms\nreconfigure S1 S2\nrun 100ms";
    let (recording, end) = Recording::of_text(script).unwrap();
    let text = export(&recording, end, Form::Tla).unwrap();
    let appends = text
        .lines()
        .filter_map(|line| ["Replicate", "ChangeConf"].into_iter().find(|name| line.contains(name)));
    assert_eq!(appends.collect::<Vec<_>>(), ["Replicate", "ChangeConf", "Replicate"]);
    assert!(text.lines().all(|line| line.contains(",[]],")), "no record has outgoing voters");
}
