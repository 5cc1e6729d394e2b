//! The table of result codes.

use std::sync::atomic::{AtomicU32, Ordering};

use super::*;
use crate::features::result_codes::state::MarksAction;
use crate::lesson::code::Code;
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::page_fixture::{self, run_command_line};
use crate::raft::Time;

/// Judges all codes, and returns each label with whether its code is confirmed.
fn table(model: &mut Model) -> Vec<(String, bool)> {
    serve_requested_files(model);
    for _ in 0..model.visitor.marking.results().unwrap().class.submissions.len() {
        learn(model, Input::JudgeNext);
    }
    let results = model.visitor.marking.results().unwrap();
    let judgements = results.judgements.iter().enumerate();
    judgements
        .map(|(at, judgement)| (results.roster.get_name(at).into(), judgement.verdict.is_ok()))
        .collect()
}

fn paste(text: &str) -> Vec<(String, bool)> {
    let mut model = new_model();
    learn(&mut model, MarksAction::Show(Some(text.into())));
    table(&mut model)
}

const RELEASED_CODES: &str = include_str!("../../../../../../tests/specimens/codes.txt");

#[test]
fn codes_of_earlier_editions_are_confirmed() {
    let rows = paste(RELEASED_CODES);
    assert!(rows.len() >= 24 && rows.iter().all(|(_, is_confirmed)| *is_confirmed), "{rows:?}");
}

#[test]
fn each_pasted_code_gets_a_name_and_a_verdict() {
    let code = RELEASED_CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap();
    let (head, tail) = code.split_at(code.len() - 5);
    let text = format!("A One: {code}\nB: {head}\nC\n{code}\n> D {head}\n> {tail}\n{code} E");
    let expected = [("A One", true), ("B", false), ("", true), ("D", true), ("E", true)];
    assert_eq!(paste(&text), expected.map(|(label, is_confirmed)| (label.to_owned(), is_confirmed)));
    assert_eq!(paste("no code"), [(String::new(), false)]);
    assert_eq!(paste(" \n"), []);
}

#[test]
fn copying_a_code_says_whether_it_worked() {
    let mut model = open(Link::challenge("hand-over"));
    // The goal doesn't ask for the shortest way.
    for line in ["transfer S2", "run 300ms", "transfer S3", "run 300ms"] {
        assert!(run_command_line(&mut model, line), "{line}");
        update(&mut model, Msg::Frame(1.0));
    }
    update(&mut model, LessonAction::CopyCode);
    update(&mut model, Reply::Copied(true));
    assert_eq!(model.open_lesson().at().copy_status, Some("Copied."));
}

#[test]
fn a_solved_challenge_shows_the_code_of_its_best_solution_again() {
    let earlier =
        |model: &Model| model.open_lesson().earlier_solution(model.visitor.course.progress()).cloned();
    let solve = |model: &mut Model, lines: &[&str]| {
        lines.iter().for_each(|line| enter_line(model, line));
        assert_eq!(earlier(model), None, "the attempt has a code of its own");
        model.open_lesson().earned_code().unwrap().clone()
    };
    let mut model = open(Link::challenge("everybody-wins"));
    assert_eq!(earlier(&model), None);
    let best = solve(&mut model, &["timeout S1", "timeout S3"]);
    learn(&mut model, LessonAction::Again);
    assert_ne!(solve(&mut model, &["kill S2", "timeout S1", "timeout S3"]), best);

    learn(&mut model, LessonAction::Open(Link::challenge("elect-s3")));
    assert_eq!(earlier(&model), None);
    learn(&mut model, LessonAction::Open(Link::challenge("everybody-wins")));
    assert_eq!(earlier(&model), Some((2, best.clone())));
    update(&mut model, LessonAction::CopyCode);
    assert!(model.effects.iter().any(|effect| matches!(effect, Effect::Copy(text) if *text == best)));
}

#[test]
fn a_shared_link_checks_its_code() {
    let mut model = open(Link::challenge("everybody-wins"));
    enter_line(&mut model, "timeout S1");
    enter_line(&mut model, "timeout S3");
    update(&mut model, LessonAction::CopyResultLink);
    let fragment = model.effects.iter().find_map(|effect| {
        if let Effect::CopyAddress { fragment, .. } = effect { Some(fragment.clone()) } else { None }
    });
    let mut friend = page_fixture::at_address(&fragment.unwrap());
    assert_eq!(table(&mut friend), [(String::new(), true)]);
    learn(&mut friend, LessonAction::Leave);
    assert!(friend.visitor.marking.results().is_none());
}

#[test]
fn a_long_solution_is_judged_over_several_turns_and_never_for_another_text() {
    static MILLIS: AtomicU32 = AtomicU32::new(0);
    let short = RELEASED_CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap();
    let mut long = Code::read(short).unwrap();
    long.end = (Time(20_000_000), 7);
    let mut model = new_model();
    learn(&mut model, MarksAction::Show(Some(long.print())));
    serve_requested_files(&mut model);
    model.services.stopwatch = || f64::from(MILLIS.fetch_add(20, Ordering::Relaxed));
    let judge = |model: &mut Model| {
        learn(model, Input::JudgeNext);
        model.visitor.marking.results().unwrap().judgements.first().map(|it| it.verdict.is_ok())
    };
    assert_eq!([judge(&mut model), judge(&mut model)], [None; 2]);
    assert_eq!((0..100).find_map(|_| judge(&mut model)), Some(false));

    learn(&mut model, MarksAction::Show(Some(format!("Eve: {}", long.print()))));
    assert_eq!(judge(&mut model), None);
    learn(&mut model, MarksAction::Show(Some(short.into())));
    assert_eq!((0..100).find_map(|_| judge(&mut model)), Some(true));
}
