//! Tests that what commit 1884b4c1 stored keeps its meaning, also after it is shared again.

use std::fs;
use std::path::Path;

use raftarium_course::lesson::check::check;
use raftarium_course::lesson::code::Code;
use raftarium_course::lesson::course::{Course, Files};
use raftarium_course::lesson::verdict::verify_code;
use raftarium_course::lesson::{Challenge, Stage, parcel};
use raftarium_sim::recording::link::Link;
use raftarium_sim::recording::{Feed, Player};
use raftarium_sim::slices::finish;

use crate::invocation::{raftarium, text};

fn specimen(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/specimens/1884b4c1").join(name);
    fs::read_to_string(path).expect("a specimen")
}

/// Runs a command on a text, checks that it warns of nothing, and returns what it prints.
fn run_quietly(arguments: &[&str], input: &str) -> String {
    let output = raftarium(arguments, input);
    assert_eq!((text(&output.stderr), output.status.code()), (String::new(), Some(0)), "{input}");
    text(&output.stdout)
}

#[test]
fn runs_and_links_keep_their_digests_when_they_are_shared_again() {
    let mut count = 0;
    for line in
        specimen("digests.txt").lines().filter(|line| !line.contains('#') && !line.starts_with("stored/"))
    {
        let [name, digest, end] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let old = specimen(name);
        let shared = run_quietly(&["link", "-"], &old);
        for input in [&old, &shared] {
            assert!(run_quietly(&["digest", "--at", end, "-"], input).starts_with(digest), "{name}");
        }
        let link = Link::decode(&shared).expect("a link");
        assert!(link.run.open.origin.is_current(), "{name}");
        let mut player = Player::open(link.run.open.recording).expect("a run");
        player.run_to(link.run.open.end);
        assert_eq!(player.timeline().refused, None, "{name}");
        count += 1;
    }
    assert_eq!(count, 8);
}

#[test]
fn a_saved_run_has_the_old_meanings_and_the_same_lines_without_a_header_have_the_new_ones() {
    let lines = "cluster 5\nrun until leader S1\nSET lock me TTL 100ms\nrun 1s\npartition S1 S2\nrun 1s\n";
    let old = format!(
        "# Core 4\n{lines}expect all holds lock\nexpect S3 role=candidate\nexpect S4 role=candidate\nat 9s\n"
    );
    let new = format!("{lines}expect all lacks lock\nkill S1\nrun until leader\n");
    for script in [old, new] {
        run_quietly(&["run", "-"], &script);
    }
}

#[test]
fn result_codes_stay_valid() {
    let verdicts = run_quietly(&["verify", "-"], &specimen("codes.txt"));
    assert_eq!(verdicts.matches(": the goal is reached, ").count(), 35, "{verdicts}");
}

#[test]
fn the_run_that_an_old_server_sends_is_converted_as_it_arrives() {
    let run = specimen("../real/format-1.raft");
    let mut feed = Feed::new(&run[..=run.find("\nat ").expect("a statement")]).expect("a real run");
    feed.push("at 1s/0 partition S1\nat 2s/0 real request S1 1 c7: MULTI CAS k a nil EXEC\n");
    feed.read(10).expect("valid lines");
    let lines: Vec<String> = feed.recording().acts.iter().map(|act| act.statement.to_string()).collect();
    assert_eq!(
        lines,
        ["partition S1 | S2 | S3", "real request S1 1 c7: MULTI UNGUARDED CAS k a \"nil\" EXEC"]
    );
}

/// Returns the course in the old link, and the course that the same files are in their author's folder.
fn read_own_lesson() -> [Course; 2] {
    let received = parcel::decode(&specimen("own-lesson.txt")).expect("a link").expect("a lesson");
    let shared = parcel::encode(&parcel::select(&received, "locks/lesson.md")).expect("a link");
    let shared = parcel::decode(&shared).expect("a link").expect("a lesson");
    let folder: Files = received.into_iter().filter(|(path, _)| path.ends_with(".md")).collect();
    [shared, folder].map(|files| Course::read(&files, &Files::new()).0)
}

#[test]
fn a_lesson_keeps_the_old_meanings_in_its_link_but_not_in_its_files() {
    let [link, folder] = read_own_lesson();
    assert_eq!(check(&link), []);
    assert_ne!(check(&folder), []);
}

#[test]
fn codes_for_a_lesson_in_an_old_link_are_valid_there_and_with_its_files() {
    let courses = read_own_lesson();
    let sheet = &courses[0].challenges[0];
    let mut stage = Stage::default();
    stage.play(&sheet.challenge.start);
    let before = stage.acts().len();
    stage.play(&sheet.task.solution);
    let new = Code::new(&sheet.challenge, &stage.acts()[before..], stage.now()).print();
    for code in [specimen("own-code.txt"), new] {
        for course in &courses {
            finish(verify_code(course.editions(), &code)).expect("a valid code");
            check_digests(&course.challenges[0].challenge, &code);
        }
    }
}

#[test]
fn result_codes_replay_with_their_own_digests() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons/challenges");
    for code in specimen("codes.txt").lines() {
        let path = format!("challenges/{}.md", Code::read(code).expect("a code").challenge);
        let source = fs::read_to_string(folder.with_file_name(&path)).expect("a challenge");
        let (course, _) = Course::read(&Files::from([(path, source)]), &Files::new());
        check_digests(&course.challenges[0].challenge, code);
    }
}

fn check_digests(challenge: &Challenge, code: &str) {
    let code = Code::read(code).expect("a code");
    let (challenge, acts) = code.prepare(challenge);
    let (stage, _) = challenge.play(&acts, code.end).expect("an attempt");
    assert_eq!(stage.origin().trail, code.origin.trail, "{}", code.challenge);
}
