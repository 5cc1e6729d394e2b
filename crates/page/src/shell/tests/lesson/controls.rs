//! Tests what a step offers: the buttons that its solution needs, and no action that it would refuse.

use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::guide;
use crate::features::lessons::{data, requests};
use crate::features::search;
use crate::features::search::state::Item;
use crate::features::stage::menu;
use crate::lesson::hand_out::Included;
use crate::lesson::means::{needs_action_buttons, parse_lines};
use crate::lesson::verdict::verify_code;
use crate::model::action::{Action, ToolAction};
use crate::model::layout::Tool;
use crate::model::reply::Reply;
use crate::script::{self, Line};
use crate::slices::finish;
use crate::story;

/// Opens a challenge, and presses buttons of its box, each given by its label and its target.
fn solve_by_buttons(id: &str, presses: &[(&str, &str)]) {
    let mut model = open(Link::challenge(id));
    learn(&mut model, LessonAction::Skip);
    for (label, target) in presses {
        let controls = model.open_lesson().at().outlook.controls.clone();
        let mut targets = controls.iter().filter(|it| it.label == *label).flat_map(|it| &it.targets);
        let found = targets.find(|(name, _)| name.starts_with(target));
        for statement in &found.unwrap_or_else(|| panic!("{label} {target}: {controls:?}")).1 {
            update(&mut model, Command::Pressed(statement.clone()));
        }
        learn(&mut model, LessonAction::Skip);
    }
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{id}: {:?}", model.open_lesson().at());
}

#[test]
fn challenges_can_be_solved_without_typing() {
    solve_by_buttons("grow-to-five", &[("Add a server", ""); 2]);
    solve_by_buttons("hand-over", &[("Make leader", "S3")]);
    solve_by_buttons("unknown-but-happened", &[("Cut", "S1 → c1"), ("SET x 1", "S1")]);
    solve_by_buttons(
        "vote-twice",
        &[
            ("Time out", "S1"),
            ("Time out", "S3"),
            ("Finish a write", "S1"),
            ("Deliver one message", "S1 → S2"),
            ("Finish a write", "S2"),
            ("Deliver one message", "S2 → S1"),
            ("Crash", "S2"),
            ("Start", "S2"),
            ("Deliver within a group and finish disk writes", "S2 S3"),
        ],
    );
}

#[test]
fn a_refused_action_lets_the_effect_of_the_earlier_one_play_on() {
    let mut model = open(Link::challenge("grow-to-five"));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "add S4");
    enter_line(&mut model, "add S5");
    assert_eq!(answers::latest(&model.run_page())[0].result, "Not done:");
    play_until(&mut model, |model| !model.run().timeline.playback().playing);
    enter_line(&mut model, "add S5");
    watch(&mut model);
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());
}

#[test]
fn a_line_that_is_refused_halfway_says_so() {
    let mut model = open(Link::challenge("grow-to-five"));
    learn(&mut model, LessonAction::Skip);
    for (line, expected) in
        [("kill S2 S3", "Not done:"), ("add S4 S5", "Only partly done:"), ("add S5 S6", "Not done:")]
    {
        enter_line(&mut model, line);
        assert_eq!(answers::latest(&model.run_page())[0].result, expected, "{line}");
    }
}

/// Returns the labels in the menu of a server.
fn list_menu(model: &mut Model, server: u16) -> Vec<String> {
    update(model, Action::Select(Some(Selection::Server(ServerId(server)))));
    menu::open(&model.run_page()).unwrap().items.into_iter().map(|item| item.label).collect()
}

#[test]
fn a_task_offers_no_action_that_it_would_refuse() {
    let mut model = open(Link::lesson("01-one-server", Some("lose-one")));
    learn(&mut model, LessonAction::Skip);
    assert_eq!(list_menu(&mut model, 2), ["Crash", "Time out", "Send it a write"]);
    let cuts_off = |item: &Item| item.hint.starts_with("partition S");
    assert!(!search::items::all(&model.page()).iter().any(cuts_off));
    learn(&mut model, LessonAction::TakeOver);
    assert!(list_menu(&mut model, 3).contains(&"Cut off".to_string()));
    assert!(search::items::all(&model.page()).iter().any(cuts_off));
}

#[test]
fn a_solved_challenge_still_disables_the_buttons_that_its_front_matter_forbids() {
    let mut model = open(Link::challenge("two-leaders"));
    assert_solution_reaches_goal(&mut model, "two-leaders");
    let offers = story::offers(&model.run().timeline.frame().cluster)
        .map(|offer| guide::adapt_offer(&model.run_page(), offer));
    assert_eq!(offers.map(|offer| offer.statements.is_empty()), [false, true, false]);
}

#[test]
fn only_a_task_whose_solution_writes_crashes_or_splits_has_the_action_buttons() {
    let has_buttons =
        |id| needs_action_buttons(&open(Link::challenge(id)).open_lesson().task().unwrap().solution);
    assert_eq!(["unknown-but-happened", "vote-twice", "two-leaders"].map(has_buttons), [true; 3]);
    assert_eq!(["grow-to-five", "lose-an-uncommitted-write", "do-it-twice"].map(has_buttons), [false; 3]);
}

#[test]
fn next_plays_the_remaining_notes_before_it_leaves_the_step() {
    let mut model = open(Link::lesson("08-repairing-logs", Some("one-entry-back")));
    let step = model.open_lesson().at().step;
    let notes = model.open_lesson().step().unwrap().cues.clone().unwrap();
    let mut seen = Vec::new();
    while model.open_lesson().at().step == step {
        play_until(&mut model, |model| !model.run().timeline.playback().playing);
        seen.extend(model.open_lesson().at().remark.clone());
        update(&mut model, Action::GoToStop(Direction::Onward));
    }
    assert!(notes.len() > 1);
    assert_eq!(seen, notes);
}

#[test]
fn the_close_up_waits_for_the_learner_after_an_answer() {
    let mut model = open(Link::lesson("13-reads", None));
    learn(&mut model, LessonAction::Answer(None));
    learn(&mut model, LessonAction::Skip);
    assert_eq!(
        (model.place.screen.tool(), model.open_lesson().offered_close_up()),
        (None, Some(ServerId(3)))
    );
    update(&mut model, ToolAction::Open(Tool::Inside));
    assert_eq!(
        (model.place.screen.tool(), model.run().inside.server()),
        (Some(Tool::Inside), Some(ServerId(3)))
    );
    learn(&mut model, LessonAction::Step(1));
    assert_eq!(model.place.screen.tool(), None, "it would give the next answer away");
}

#[test]
fn help_explains_each_statement_that_a_task_is_limited_to() {
    let mut links = Vec::new();
    for lesson in files().values().filter_map(|text| data::lesson(text).ok()) {
        let tasks = lesson.steps.iter().filter(|step| matches!(step.part, Part::Do(_) | Part::Challenge(_)));
        links.extend(tasks.map(|step| Link::lesson(&lesson.id, Some(&step.id))));
    }
    let mut topics = std::collections::BTreeSet::new();
    for link in links {
        topics.extend(open(link).open_lesson().list_help_topics().into_iter().map(String::from));
    }
    for topic in &topics {
        assert!(script::help(Some(topic)).is_ok(), "help {topic}");
    }
    assert!(
        ["timeout", "election-timeout", "stickiness"].iter().all(|it| topics.contains(*it)),
        "{topics:?}"
    );
}

/// Opens a challenge on a site that withholds the solutions.
fn open_without_solution(id: &str) -> Model {
    static FILES: OnceLock<BTreeMap<String, String>> = OnceLock::new();
    let files = FILES.get_or_init(|| {
        let mut course = course();
        course.withhold(Included { solutions: false, ..Included::ALL });
        json::files(&course).into_iter().collect()
    });
    let mut model = new_model();
    let link = Link::challenge(id);
    update(&mut model, LessonAction::Open(link.clone()));
    let text = Ok(files[&format!("{}.json", link.file)].clone());
    update(&mut model, Reply::CourseFile { file: link.file, text });
    model
}

/// Describes all that the page derives from a challenge's solution.
fn describe_derived(model: &mut Model) -> String {
    learn(model, LessonAction::Skip);
    let (lesson, task) = (model.open_lesson(), model.open_lesson().task().unwrap());
    let has_line = |is_wanted: fn(Line) -> bool| parse_lines(task.actions()).any(is_wanted);
    let waits = has_line(|line| matches!(line, Line::Run(_) | Line::RunUntil { .. }));
    let sets = has_line(|line| matches!(line, Line::Act(Statement::Set(_))));
    let buttons = (needs_action_buttons(task.actions()), requests::delivery_statements(task), waits, sets);
    let write = requests::task_write(lesson).map(|(_, command)| command);
    let layout = (lesson.at().subject, lesson.at().shows_logs);
    format!("{:#?}", (&lesson.at().outlook, buttons, write, layout, task.count_first_actions()))
}

#[test]
fn every_challenge_has_the_same_buttons_and_layout_without_its_solution() {
    for sheet in course().challenges {
        let id = &sheet.challenge.id;
        let mut withheld = open_without_solution(id);
        assert_eq!(withheld.open_lesson().task().unwrap().solution, "", "{id}");
        assert_eq!(describe_derived(&mut withheld), describe_derived(&mut open(Link::challenge(id))), "{id}");
    }
}

#[test]
fn a_withheld_solution_is_never_played_and_the_challenge_gives_its_code() {
    let mut model = open_without_solution("elect-s3");
    for msg in [LessonAction::Skip, LessonAction::Solution, LessonAction::Solution] {
        learn(&mut model, msg);
    }
    model.with_lesson(lessons::steps::show_outcome);
    assert_eq!(model.open_lesson().at().solution, SolutionState::Closed);
    enter_line(&mut model, "timeout S3");
    watch(&mut model);
    let Some(Ok((_, Some(code)))) = &model.open_lesson().at().reached else {
        panic!("{:?}", model.open_lesson().at())
    };
    let mut withheld = course();
    withheld.withhold(Included { solutions: false, ..Included::ALL });
    assert!(finish(verify_code(withheld.editions(), code)).is_ok());

    let mut presented = open_without_solution("elect-s3");
    presented.surface.is_presenting = true;
    for msg in [LessonAction::Skip, LessonAction::Next] {
        learn(&mut presented, msg);
    }
    assert_eq!(presented.open_lesson().at().solution, SolutionState::Closed);
}
