//! Runs the fuzz targets of `fuzz/` on random bytes and on mutations of valid input, and checks that a small
//! input never allocates much memory.

#![cfg(not(target_arch = "wasm32"))]

#[path = "common/memory.rs"]
mod memory;
#[path = "../fuzz/src/lib.rs"]
mod targets;

use std::sync::LazyLock;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use raftarium::check::CheckedCluster;
use raftarium::raft::log::Entry;
use raftarium::raft::message::Message;
use raftarium::script::conditions::CONDITIONS;
use raftarium::script::statements::STATEMENTS;
use raftarium_sim::host::wire;
use raftarium_sim::sim;
use raftarium_sim::sim::event::EventDetail;
use raftarium_sim::sim::packet::Body;
use raftarium_sim::store::compat::Compat;
use raftarium_sim::store::{Command, Request, encode_request};
use raftarium_sim::world::World;

/// Runs a target and checks that its peak memory is proportional to the input.
fn check(target: fn(&[u8]), bytes: &[u8]) {
    // The first error that is put into words loads the phrases, which stay for the whole program.
    target(bytes);
    let peak = memory::peak(|| target(bytes));
    assert!(peak <= (128 << 10) + 256 * bytes.len(), "{peak} bytes of memory for {} bytes", bytes.len());
}

/// Valid encodings, collected from random runs.
#[derive(Default)]
struct Corpus {
    messages: Vec<Vec<u8>>,
    snapshots: Vec<Vec<u8>>,
    commands: Vec<Vec<u8>>,
}

static CORPUS: LazyLock<Corpus> = LazyLock::new(|| {
    let mut corpus = Corpus::default();
    (0..12).for_each(|seed| collect_run(seed, &mut corpus));
    corpus
});

fn collect_run(seed: u64, corpus: &mut Corpus) {
    let mut world = World::new(seed);
    let mut watched = CheckedCluster::new(&world.setup).unwrap();
    for _ in 0..600 {
        let events = match world.statement(&watched.cluster) {
            Some(statement) => watched.act(&statement).unwrap_or_default(),
            None => watched.step().into_iter().collect(),
        };
        for news in events.iter().flat_map(|event| &event.news) {
            if let EventDetail::Sent(packet) = news {
                collect_body(&packet.body, corpus);
            }
        }
    }
    for host in watched.cluster.machines.values().filter_map(|machine| machine.host.as_ref()) {
        corpus.snapshots.push(host.store.to_snapshot());
        corpus.messages.extend(host.server.snapshot.iter().map(|snapshot| wire::encode_snapshot(snapshot)));
    }
}

fn collect_body(body: &Body, corpus: &mut Corpus) {
    corpus.messages.push(sim::wire::encode(body));
    match body {
        Body::Server(message) => {
            if let Message::AppendEntries(append) = message {
                corpus
                    .messages
                    .extend(append.entries.iter().take(1).map(|entry: &Entry| wire::encode_entry(entry)));
            }
        }
        Body::Request(request) => {
            let command: Command = request.operation.command.clone();
            corpus.commands.extend(Compat::of(&command).map(|compat| compat.encode()));
            let (client, sequence) = (request.client_id.0, request.sequence_num);
            let as_of = request.operation.revision;
            let request = Request { client, sequence, as_of, ..Request::without_session(command) };
            corpus.commands.push(encode_request(&request));
        }
        Body::Reply(_) | Body::Watch(_) | Body::News(_) => {}
    }
}

/// Generates short scripts from the examples of all statements and conditions.
fn scripts() -> impl Strategy<Value = Vec<u8>> {
    let statements = STATEMENTS.iter().flat_map(|info| info.examples).map(|example| (*example).to_owned());
    let conditions =
        CONDITIONS.iter().flat_map(|info| info.examples).map(|example| format!("expect {example}"));
    let lines: Vec<String> = statements.chain(conditions).collect();
    vec(select(lines), 1..6).prop_map(|lines| lines.join("\n").into_bytes())
}

/// Replaces, removes or inserts a few bytes.
fn damaged(corpus: impl Strategy<Value = Vec<u8>>) -> impl Strategy<Value = Vec<u8>> {
    let change = (
        any::<Index>(),
        0..3usize,
        vec(prop_oneof![any::<u8>(), select(&b"\x00\x01\xff ,*:=\"\\9"[..])], 0..6),
    );
    (corpus, vec(change, 0..4)).prop_map(|(mut bytes, changes)| {
        for (at, gone, new) in changes {
            let at = at.index(bytes.len() + 1);
            let end = (at + gone).min(bytes.len());
            bytes.splice(at..end, new);
        }
        bytes
    })
}

#[test]
fn valid_encodings_round_trip() {
    let Corpus { messages, snapshots, commands } = &*CORPUS;
    assert!(messages.len() > 1_000 && snapshots.len() > 20 && commands.len() > 100);
    let kinds: std::collections::BTreeSet<&str> =
        messages.iter().filter_map(|bytes| sim::wire::decode(bytes).ok()).map(|body| body.kind()).collect();
    assert!(kinds.len() >= 12, "{kinds:?}");
    messages.iter().for_each(|bytes| check(targets::message, bytes));
    snapshots.iter().for_each(|bytes| check(targets::snapshot, bytes));
    commands.iter().for_each(|bytes| check(targets::command, bytes));
}

/// Tries the huge length at every position, so that it hits the length fields.
#[test]
fn a_length_of_four_billion_allocates_little() {
    let Corpus { messages, snapshots, commands } = &*CORPUS;
    let check_all = |target, corpus: &[Vec<u8>]| {
        for bytes in corpus.iter().step_by(corpus.len() / 50 + 1) {
            for at in 1..bytes.len().min(300) {
                let length = b"\xff\xff\xff\xff\x0f";
                check(target, &[&bytes[..at], length, &bytes[at + 1..]].concat());
            }
        }
    };
    check_all(targets::message, messages);
    check_all(targets::snapshot, snapshots);
    check_all(targets::command, commands);
    check(targets::command, b"\x02\xff\xff\xff\xffx");
    check(targets::script, b"given S1 log=1*4294967295");
}

#[test]
fn a_script_with_an_expected_refusal_round_trips() {
    check(targets::script, b"# a comment\n\npromote S0\nexpect refused\n");
}

#[test]
fn repeated_entries_take_little_memory() {
    let command = format!("given S1 log=\"1:SET x {}\"*10000", "y".repeat(4096));
    check(targets::script, command.as_bytes());
    check(targets::script, "given S1 log=1*10000\n".repeat(200).as_bytes());
}

proptest! {
    #[test]
    fn arbitrary_bytes(bytes: Vec<u8>, version in 1..4u8) {
        let versioned = [&[version], &bytes[..]].concat();
        for target in [targets::script, targets::message, targets::snapshot, targets::command] {
            check(target, &bytes);
            check(target, &versioned);
        }
    }

    #[test]
    fn arbitrary_text(text: String) {
        check(targets::script, text.as_bytes());
    }

    #[test]
    fn damaged_scripts(bytes in damaged(scripts())) {
        check(targets::script, &bytes);
    }

    #[test]
    fn damaged_messages(bytes in damaged(select(&CORPUS.messages[..]))) {
        check(targets::message, &bytes);
    }

    #[test]
    fn damaged_snapshots(bytes in damaged(select(&CORPUS.snapshots[..]))) {
        check(targets::snapshot, &bytes);
    }

    #[test]
    fn damaged_commands(bytes in damaged(select(&CORPUS.commands[..]))) {
        check(targets::command, &bytes);
    }
}
