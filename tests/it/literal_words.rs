//! Tests that stored lines such as `DEL user:*` keep their meaning, although they can't be typed any more.

use raftarium_course::lesson::check::check;
use raftarium_course::lesson::course::{Course, Files};
use raftarium_course::lesson::{json, parcel};
use raftarium_sim::recording::link::Link;
use raftarium_sim::recording::saved::SavedRun;
use serde_json::{Value, json};

use crate::invocation::{raftarium, text};

const FILE: &str = include_str!("../specimens/literal-words/run.raft");
const LINK: &str = include_str!("../specimens/literal-words/link.txt");
const DIGEST: &str = include_str!("../specimens/literal-words/digest.txt");
const LESSON: &str = include_str!("../specimens/literal-words/own-lesson.txt");

#[test]
fn a_run_keeps_its_digest_its_spelling_and_its_waiting_commands() {
    let shared = text(&raftarium(&["link", "-"], FILE).stdout);
    for input in [FILE, LINK, &shared] {
        assert!(text(&raftarium(&["digest", "-"], input).stdout).starts_with(DIGEST.trim()), "{input}");
        let run = Link::decode(input).map_or_else(|_| SavedRun::from_file(input).unwrap(), |link| link.run);
        let waiting = Vec::from_iter(run.open.waiting.iter().map(|it| it.statement.to_string()));
        assert_eq!(
            waiting,
            [r#"DEL "user:*""#, r#"DELEX z IFNE "nil""#, r#"HSET peers node:2 10.0.0.2:"2379""#]
        );
        assert!(run.to_file().contains(r#"text="set z me ifeq nil""#));
    }
}

#[test]
fn a_lesson_plays_from_its_link_and_its_author_is_told_of_each_line() {
    let files = parcel::decode(LESSON).unwrap().unwrap();
    let preview: Value = serde_json::from_str(&json::preview(&json!([files, {}]).to_string())).unwrap();
    assert_eq!(preview["faults"], json!([]));
    let faults = check(&Course::read(&files, &Files::new()).0);
    assert_eq!(faults.len(), 7, "{faults:?}");
    assert!(faults.iter().all(|fault| fault.message.starts_with("Did you mean")), "{faults:?}");
}
