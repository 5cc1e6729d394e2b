//! Tests what the one file holds for students and teachers, and a teacher's way from a challenge's file to it.

use serde_json::json;

use super::classroom::send;
use super::*;
use crate::features::one_file::Contents;
use crate::features::share::dialog::describe_file;
use crate::features::share::handout::{ATTACHED_RUN_PATH, Audience, Handout, Opening, read_attached_name};
use crate::features::share::state::ShareAction;
use crate::lesson::hand_out::Included;
use crate::model::action::OpenAction;
use crate::model::input::Input;
use crate::page_fixture::at_address;
use crate::recording::link::locks::Locks;
use crate::slices::finish;

const CHALLENGE: &str = "---\ntitle: Mine\nlevel: 1\npar: 1\n---\nCrash one (§5.2).\n```show\ncluster 3\n```\n\
    ```do\nThe last is down.\ngoal: S3 state=crashed\nhint: HINT\n```\n```solution\nnote \"SOLUTION\"\nkill S3\n```\n";

fn open_folder(challenge: &str) -> Model {
    let mut model = at_address("");
    let report = json!({ "name": "week", "texts": { "mine.md": challenge }, "lent": { "glossary.md": "" } });
    send(&mut model, Input::FolderRead(report.to_string()));
    model
}

/// Returns the course of a file that a page with this course has saved.
fn list_course(course: &Files, contents: &Contents) -> Files {
    let mut course = course.clone();
    for (path, text) in &contents.files {
        course.extend(path.strip_prefix("lessons/").map(String::from).zip(text.clone()));
    }
    course
}

fn find_secrets(course: &Files) -> [bool; 3] {
    ["\"notes\":", "HINT", "SOLUTION"].map(|secret| course.values().any(|text| text.contains(secret)))
}

#[test]
fn the_students_file_has_the_course_of_a_teachers_site() {
    let handout = Handout::new("Week 1", Opening::Address(String::new()), Audience::Students, None);
    let mut site = course();
    site.withhold(Included::default());
    let saved = list_course(files(), &finish(handout.to_contents(files())).unwrap());
    for (name, text) in json::files(&site) {
        assert!(saved[&name] == text, "{name}");
    }
}

#[test]
fn a_homework_has_the_teachers_challenge_without_what_is_locked() {
    let model = open_folder(CHALLENGE);
    for (locks, secrets) in [("hints,solutions", [false, false, false]), ("solutions", [false, true, false])]
    {
        let fragment = format!("#homework=mine&locks={locks}");
        let handout = Handout::of_homework(&fragment, Locks::read(locks), model.services.drafts.clone());
        let contents = finish(handout.to_contents(files())).unwrap();
        assert_eq!(contents.address, fragment);
        let course = list_course(files(), &contents);
        assert_eq!(find_secrets(&course), secrets);
        assert!(course["index.json"].contains("\"mine\"") && course["index.json"].contains("\"elect-s3\""));
    }
}

#[test]
fn a_file_from_a_file_keeps_its_lessons_and_regains_nothing() {
    let save = |course: &Files, audience, drafts| {
        let handout = Handout::new("Week 1", Opening::Address(String::new()), audience, drafts);
        list_course(course, &finish(handout.to_contents(course)).unwrap())
    };
    let teachers = save(files(), Audience::Teacher, open_folder(CHALLENGE).services.drafts);
    assert_eq!(find_secrets(&teachers), [true; 3]);
    let students = save(&teachers, Audience::Students, None);
    assert_eq!(find_secrets(&students), [false; 3]);
    assert!(students.contains_key("challenge-mine.json"));
    assert!(save(&students, Audience::Teacher, None) == students);
}

#[test]
fn a_run_that_is_too_large_for_a_link_is_attached_to_this_file_only() {
    let run = Opening::Run { name: "Q&A #1".into(), text: "kill S3".into() };
    let contents =
        finish(Handout::new("Q&A", run, Audience::Teacher, None).to_contents(&Files::new())).unwrap();
    assert_eq!(read_attached_name(&contents.address).unwrap(), "Q&A #1");
    assert_eq!(contents.files[ATTACHED_RUN_PATH].as_deref(), Some("kill S3"));
    assert_eq!(
        finish(Handout::of_page(None).to_contents(&Files::new())).unwrap().files[ATTACHED_RUN_PATH],
        None
    );
}

#[test]
fn a_challenges_file_opens_and_is_shared_by_its_name() {
    let mut model = at_address("");
    send(&mut model, OpenAction::File { name: "mine.md".into(), text: Ok(CHALLENGE.into()) });
    assert_eq!(model.open_lesson().link(), &Link::challenge("mine"));
    assert!(model.open_lesson().task().is_some());
    send(&mut model, ShareAction::Show);
    assert_eq!(describe_file(&model.page(), ""), ("Mine".into(), Opening::Address("#challenge=mine".into())));
}

#[test]
fn a_script_error_has_its_line_and_keeps_the_file_from_a_class() {
    let faulty = CHALLENGE.replace("kill S3", "kil S3");
    let mut from_file = at_address("");
    send(&mut from_file, OpenAction::File { name: "mine.md".into(), text: Ok(faulty.clone()) });
    for model in [from_file, open_folder(&faulty)] {
        let drafts = model.services.drafts.unwrap();
        assert!(drafts.is_from_author());
        let refusal = finish(
            Handout::of_homework("#homework=mine", Locks::default(), Some(drafts)).to_contents(files()),
        );
        assert!(refusal.unwrap_err().contains("challenges/mine.md, line 17"));
    }
}
