//! Grading, and result codes that are intact, altered or forged.

use std::sync::Arc;

use super::code::{Code, VerifyError};
use super::{Challenge, Goal, Passage, Stage};
use crate::raft::Time;
use crate::recording::{CORE, DigestTrail, Origin, Timed};
use crate::script::{Line, parse_line};
use crate::slices::{SLICE_STEPS, finish, finish_and_count};

fn passage(text: &str) -> Passage {
    Passage { file: Arc::from("a.md"), line: 1, text: text.into() }
}

fn goal(text: &str) -> Goal {
    let Ok(Some(Line::Expect(condition))) = parse_line(&format!("expect {text}")) else { panic!("{text}") };
    Goal { said: passage(text), condition }
}

fn elect_s2() -> Challenge {
    Challenge {
        id: "elect-s2".into(),
        title: "Elect S2".into(),
        level: 1,
        par: 2,
        most: Some(2),
        within: None,
        only: None,
        without: vec!["kill S1".into()],
        start: passage("set timers=off fsync=0ms"),
        written_start: None,
        view: None,
        goals: vec![goal("leader S2")],
    }
}

/// Plays the lines and returns them as recorded actions.
fn record_actions(lines: &[&str]) -> Vec<Timed> {
    let mut stage = Stage::default();
    assert_eq!(stage.play(&passage("set timers=off fsync=0ms")), []);
    assert_eq!(stage.play(&passage(&lines.join("\n"))), []);
    stage.acts().to_vec()
}

fn end_moment(lines: &[&str]) -> (Time, u32) {
    let mut stage = Stage::default();
    stage.play(&passage("set timers=off fsync=0ms"));
    stage.play(&passage(&lines.join("\n")));
    stage.now()
}

fn check(lines: &[&str], expected: Result<usize, &str>) {
    let challenge = elect_s2();
    let graded = challenge.grade(&record_actions(lines), end_moment(lines));
    match expected {
        Ok(actions) => assert_eq!(graded.map(|grade| grade.actions), Ok(actions)),
        Err(why) => assert!(graded.as_ref().is_err_and(|found| found.contains(why)), "{graded:?}"),
    }
}

#[test]
fn a_challenge_is_graded_by_playing_it() {
    check(&["timeout S2", "settle"], Ok(2));
    check(&["timeout S2", "note \"now\"", "settle"], Ok(2));
    check(&["timeout S1", "settle"], Err("the goal is not reached: S1 leads in term 1, expected S2"));
    check(&["timeout S1", "timeout S2", "settle"], Err("it took 3 actions, and 2 are allowed"));
    check(&["kill S1", "settle"], Err("`kill S1` may not be used"));
    check(&["kill S3", "settle"], Err("the goal is not reached"));
    check(&["set timers=on", "timeout S2"], Err("`set timers=on` may not be used"));
}

#[test]
fn a_code_round_trips() {
    let challenge = elect_s2();
    let lines = ["timeout S2", "settle"];
    let code = Code::new(&challenge, &record_actions(&lines), end_moment(&lines));
    let read = Code::read(&format!(" {}\n", code.print())).unwrap();
    assert_eq!(read, code);
    assert!(read.is_for(&challenge));
    assert!(!read.is_for(&Challenge { goals: vec![goal("leader S3")], ..challenge }));
}

#[test]
fn changing_any_character_invalidates_a_code() {
    let lines = ["timeout S2", "settle"];
    let printed = Code::new(&elect_s2(), &record_actions(&lines), end_moment(&lines)).print();
    let letters: Vec<char> = printed.chars().collect();
    for at in 0..letters.len() {
        let mut other = letters.clone();
        other[at] = if other[at] == 'B' { 'C' } else { 'B' };
        let other: String = other.into_iter().collect();
        assert!(Code::read(&other).is_err(), "{other}");
        let cut: String = letters[..at].iter().collect();
        assert!(Code::read(&cut).is_err(), "{cut}");
    }
}

#[test]
fn a_forged_code_is_played_and_does_not_reach_the_goal() {
    let challenge = elect_s2();
    let forged = |acts: &[Timed], end| Code::read(&Code::new(&challenge, acts, end).print()).unwrap();
    let code = forged(&[], (Time(0), 0));
    assert!(challenge.grade(&code.acts, code.end).unwrap_err().contains("the goal is not reached"));
    let code = forged(&record_actions(&["timeout S2", "settle"]), (Time(u64::MAX), 0));
    assert!(challenge.grade(&code.acts, code.end).unwrap_err().contains("are allowed"));
    let mut later = record_actions(&["timeout S2", "settle"]);
    later[1].nth += 1;
    let code = forged(&later, end_moment(&["timeout S2", "settle"]));
    assert!(challenge.grade(&code.acts, code.end).unwrap_err().contains("cannot be done"));
    let Ok(Some(Line::Act(statement))) = parse_line("timeout S9") else { unreachable!() };
    let code = forged(&[Timed::new(Time(0), 0, statement)], (Time(0), 0));
    assert!(challenge.grade(&code.acts, code.end).unwrap_err().contains("unknown server S9"));
}

#[test]
fn a_long_code_is_replayed_once_and_in_slices() {
    let challenge = Challenge { start: passage("cluster 5"), goals: vec![goal("S1 term=99")], ..elect_s2() };
    let mut stage = Stage::default();
    assert_eq!(stage.play(&passage("cluster 5\nrun 20s")), []);
    let mut code = Code::new(&challenge, &[], stage.now());
    assert_eq!(code.origin, stage.origin(), "pauses change nothing");
    code.origin.core_version = CORE + 1;
    let (verdict, slices) = finish_and_count(code.confirm(&challenge));
    assert!(matches!(verdict, Err(VerifyError::Failed(why)) if why.contains("the goal is not reached")));
    assert!(slices > 5 && slices == stage.events().len().div_ceil(SLICE_STEPS), "{slices}");
}

#[test]
fn the_limit_of_events_counts_over_all_slices() {
    let mut stage = Stage::default();
    stage.play(&passage("cluster 5"));
    stage.max_events = Some(450);
    assert_eq!(finish(stage.advance_to(Time(20_000_000), 0)), Err("it takes too many events".into()));
    assert_eq!(stage.events().len(), 450);
}

#[test]
fn a_code_from_another_version_is_not_reported_as_failed() {
    let (challenge, lines) = (elect_s2(), ["timeout S1", "settle"]);
    let made = |core, trail| {
        let mut code = Code::new(&challenge, &record_actions(&lines), end_moment(&lines));
        code.origin = Origin { core_version: core, trail };
        finish(Code::read(&code.print()).unwrap().confirm(&challenge)).unwrap_err()
    };
    let why = "the goal is not reached: S1 leads in term 1, expected S2 (expected: leader S2)".to_string();
    let same = Code::new(&challenge, &record_actions(&lines), end_moment(&lines)).origin.trail;
    assert!(!same.is_empty());
    assert_eq!(made(CORE, DigestTrail::default()), VerifyError::Failed(why.clone()));
    assert_eq!(made(CORE + 1, DigestTrail::default()), VerifyError::OtherVersion(why.clone()));
    assert_eq!(made(CORE + 1, same), VerifyError::Failed(why), "it plays as it did there");
    let mut code =
        Code::new(&challenge, &record_actions(&["kill S1", "settle"]), end_moment(&["kill S1", "settle"]));
    code.origin.core_version = CORE + 1;
    assert!(
        matches!(finish(code.confirm(&challenge)), Err(VerifyError::Failed(_))),
        "no version allows that"
    );
}

#[test]
fn a_code_survives_mail_and_chat_formatting() {
    let lines = ["timeout S2", "settle"];
    let code = Code::new(&elect_s2(), &record_actions(&lines), end_moment(&lines)).print();
    let (head, tail) = code.split_at(15);
    let broken =
        [" ", "%20", "\u{200b}", "\u{ad}", "=\r\n", "\n> > "].map(|gap| format!("{head}{gap}{tail}. Bye"));
    let wrapped = ["[mine](#)", "<a href=\"#\">", "_#_", "#&amp;from=x", "\"B, b\";\"#\""]
        .map(|form| form.replace('#', &code));
    for text in broken.into_iter().chain(wrapped).chain([code.replace('-', "\\-")]) {
        assert_eq!(super::pasted::list_codes(&text), [code.as_str()], "{text}");
    }
}

#[test]
fn only_the_invariants_of_the_first_release_must_be_expected() {
    let mut stage = Stage::default();
    let setup = "break one-server-at-a-time\ncluster 3\nset timers=off fsync=0ms\ntimeout S1\nsettle\n\
                 hold S1 -> S2\nhold S1 -> S3\nreconfigure S1";
    assert_eq!(stage.play(&passage(setup)), []);
    assert_eq!(stage.check(&goal("violated shared-majorities")), Ok(()));
    let faults = stage.play(&passage("timeout S2\nsettle"));
    assert!(faults[0].message.starts_with("leader-completeness is broken"), "{faults:?}");
}

#[test]
fn a_view_is_part_of_the_edition_as_it_was_in_the_script() {
    let view = "Inside S2\nlabels:  data".to_owned().try_into().ok();
    let commented = passage("set timers=off fsync=0ms\n# view: inside s2 labels: data");
    let code = Code::new(&Challenge { start: commented, ..elect_s2() }, &[], (Time(0), 0));
    assert!(code.is_for(&Challenge { view, ..elect_s2() }) && !code.is_for(&elect_s2()));
}
