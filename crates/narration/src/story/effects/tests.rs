//! Compares what the page says about conditional writes with a plain map.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;

use crate::fixture::{cluster, parse_statement};
use crate::raft::Micros;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};
use crate::story::answers::Answer;
use crate::story::card::Card;
use crate::story::last_action::LastAction;
use crate::story::{Scene, TriedActions, headline, next, writes};

/// Returns a write, and whether the map carries it out.
fn write(map: &mut BTreeMap<u8, u8>, (kind, key, value): (u8, u8, u8)) -> (String, bool) {
    let held = map.get(&key).copied();
    let (line, is_done) = match kind {
        0 => (format!("SET k{key} {value} NX"), held.is_none()),
        1 => (format!("SET k{key} {value} XX"), held.is_some()),
        2 => (format!("CAS k{key} 0 {value}"), held == Some(0)),
        3 => (format!("MULTI GET k{key}; SET k{key} {value} NX EXEC"), held.is_none()),
        4 => return (format!("DEL k{key}"), map.remove(&key).is_some()),
        5 => (format!("SET k{key} {value} IFNE 0"), held != Some(0)),
        6 => (format!("MULTI HSET h g:1; CAS k{key} 0 {value} EXEC"), held == Some(0)),
        7 => return (format!("DELEX k{key} IFEQ 0"), held == Some(0) && map.remove(&key).is_some()),
        _ => return (format!("HSET h f:{value}"), true),
    };
    map.extend(is_done.then_some((key, value)));
    (line, is_done)
}

/// Returns the headline, the card's status, the latest write's outcome and the answer.
fn list_sentences(cluster: &Cluster, statement: &Statement, since: crate::raft::Time) -> [String; 4] {
    let scene = Scene::of(cluster);
    let statements = [(since, statement)];
    let action = LastAction::find(cluster, &statements, &[]).unwrap();
    let answer = Answer::of_call(cluster, ClientId(1), cluster.clients[&ClientId(1)].latest().unwrap());
    [
        headline::headline(cluster, &scene).to_string(),
        Card::of(cluster, &action, &next(cluster, &TriedActions::default())).status.to_string(),
        writes::describe_latest_write(cluster, &scene).unwrap().to_string(),
        answer.result.iter().chain(&answer.detail).map(|it| format!("{it} ")).collect(),
    ]
}

proptest! {
    #[test]
    fn a_write_that_changes_nothing_is_never_called_saved(
        writes in vec((0..9u8, 0..2u8, 0..2u8), 3..7),
        loses_answers: bool,
    ) {
        let cut = if loses_answers { "cut S1 -> c1" } else { "" };
        let mut cluster = cluster(&format!("timeout S1\nrun 100ms\nset client-timeout=140ms\n{cut}"));
        let mut map = BTreeMap::new();
        for choice in writes {
            let (line, is_done) = write(&mut map, choice);
            let statement = parse_statement(&format!("{line} @S1"));
            let since = cluster.now;
            cluster.act(&statement).unwrap();
            let mut has_headline = false;
            while cluster.now < since + Micros::millis(200) {
                cluster.step();
                let sentences = list_sentences(&cluster, &statement, since);
                has_headline |= sentences[0].contains("changed nothing");
                for sentence in sentences.map(|it| it.to_lowercase()) {
                    let is_about_entry = sentence.contains("entry");
                    let claims_saving = sentence.contains("saved") && !sentence.contains("saved when") && !sentence.contains("not saved");
                    prop_assert!(is_done || !claims_saving || is_about_entry, "{}: {}", line, sentence);
                }
            }
            prop_assert_eq!(has_headline, !is_done, "{}", line);
            let entry = format!("The attempt is still entry {}.", cluster.highest_applied());
            for sentence in &list_sentences(&cluster, &statement, since)[1..] {
                prop_assert_eq!(sentence.contains(&entry), !is_done, "{}: {}", line, sentence);
            }
        }
    }
}

#[test]
fn the_answer_gives_the_reason_and_names_no_value() {
    for (line, expected) in [
        ("SET lock w2 NX", "Nothing changed. The key already existed. The attempt is still entry 4."),
        ("CAS lock nil w2", "Nothing changed. The key already existed. The attempt is still entry 4."),
        ("SET other w2 XX", "Nothing changed. There was no such key. The attempt is still entry 4."),
        (
            "CAS lock w3 w2",
            "Nothing changed. The key was missing, or had another value. The attempt is still entry 4.",
        ),
        (
            "DELEX lock IFEQ w2",
            "Nothing changed. The key was missing, or had another value. The attempt is still entry 4.",
        ),
        (
            "SET lock w2 IFNE w1",
            "Nothing changed. The key didn't have a different value. The attempt is still entry 4.",
        ),
        (
            "MULTI CAS lock w2 w2; DEL lock EXEC",
            "Nothing changed. A CAS didn't hold, so the whole MULTI was undone. The attempt is still entry 4.",
        ),
        (
            "MULTI DELEX lock IFEQ w2; INCR n EXEC",
            "Result: 0; 1. Saved, but one of its conditions didn't hold.",
        ),
        ("HDEL h g", "Nothing changed. There was nothing to delete. The attempt is still entry 4."),
        ("HSET h f:2", "1 field overwritten: f. Saved."),
        ("HSET h f:3 n:1", "Fields set: f, n. 1 of them is new. Saved."),
        (
            "MULTI SET lock w2 NX; INCR n EXEC",
            "Result: nil; 1. Saved, but one of its conditions didn't hold.",
        ),
    ] {
        let cluster = cluster(&format!("timeout S1\nrun 100ms\nSET lock w1\nHSET h f:1\n{line}\nrun 1s"));
        let answer = Answer::of_call(&cluster, ClientId(1), cluster.clients[&ClientId(1)].latest().unwrap());
        assert_eq!(format!("{} {}", answer.result.unwrap(), answer.detail.unwrap()), expected);
    }
}
