//! The picture, the sentence above it and the Write button match a lesson's text.

use super::*;
use crate::facts::{self, Activity};
use crate::features::commands::action::Command;
use crate::features::guide::{alarm, shows_headline, write_headline};
use crate::features::lessons::data;
use crate::features::lessons::requests::{delivery_statements, upcoming};
use crate::features::lessons::subject::{LogSummary, folds_logs, summarize_logs};
use crate::features::stage::network;
use crate::lesson::means::strip_expectations;
use crate::model::action::ToolAction;
use crate::model::panes::Pane;
use crate::model::reply::Reply;
use crate::raft::{Index, Term};
use crate::story::Action as Button;

fn open_step(lesson: &str, step: &str) -> Model {
    let mut model = open(Link::lesson(lesson, Some(step)));
    learn(&mut model, LessonAction::Skip);
    model
}

#[test]
fn logs_are_folded_unless_they_are_evidence() {
    let folded = |lesson, step| {
        let model = open_step(lesson, step);
        folds_logs(model.open_lesson()).then(|| summarize_logs(&model.run().timeline.frame().cluster))
    };
    assert_eq!(folded("02-leader-election", "nobody-leads-yet"), Some(LogSummary::Empty));
    assert_eq!(folded("13-reads", "whom-to-ask"), None, "the logs differ");
    assert_eq!(folded("01-one-server", "it-crashes"), Some(LogSummary::Equal(Index(2))));
    assert_eq!(folded("08-repairing-logs", "the-leader-dies"), None, "the logs decide the votes");
    assert_eq!(folded("05-replication", "a-guess-and-a-fact"), None, "the question is about matchIndex");
    assert_eq!(folded("15-membership", "the-bug-of-2015"), None, "the only entries change the members");
    assert_eq!(folded("11-crash-and-disk", "if-the-disk-is-lost"), None, "one log is gone");
    assert_eq!(folded("01-one-server", "one-server-one-store"), None, "the task is to write");
}

#[test]
fn folded_logs_open_for_an_answer_that_writes_or_on_request_and_fold_again_in_the_next_step() {
    let mut model = open_step("01-one-server", "more-than-half");
    learn(&mut model, LessonAction::Answer(None));
    assert!(!folds_logs(model.open_lesson()));

    let mut model = open_step("02-leader-election", "nobody-leads-yet");
    update(&mut model, LessonAction::UnfoldLogs);
    learn(&mut model, LessonAction::Answer(None));
    assert!(!folds_logs(model.open_lesson()));
    learn(&mut model, LessonAction::Step(1));
    assert!(folds_logs(model.open_lesson()));
}

#[test]
fn a_step_finds_its_subject_unless_its_author_names_one() {
    let find = |lesson, step| {
        let subject = lessons::subject::of(&open_step(lesson, step).page());
        (subject.has_logs, subject.has_data)
    };
    assert_eq!(find("02-leader-election", "nobody-leads-yet"), (false, false));
    assert_eq!(find("16-pre-vote", "the-same-with-pre-vote"), (false, false), "named, though it checks data");
    assert_eq!(find("06-committed", "two-of-five"), (true, false));
    assert_eq!(find("06-committed", "three-of-five"), (false, true));
    assert_eq!(find("08-repairing-logs", "all-of-figure-7"), (true, false), "the logs are given");
    assert_eq!(find("08-repairing-logs", "a-shortcut"), (true, false), "named, despite labels in the ring");
}

#[test]
fn a_step_names_the_options_that_are_on_or_have_changed_but_not_its_solution() {
    let list = |step| {
        let model = open_step("16-pre-vote", step);
        let options = lessons::options::list(model.open_lesson(), &model.run().timeline.frame().cluster);
        Vec::from_iter(options.iter().map(ToString::to_string)).join(" ")
    };
    assert_eq!(list("back-from-the-desert"), "");
    assert_eq!(list("ask-before-you-leap"), "prevote=on stickiness=on");
    assert_eq!(list("the-outage"), "prevote=off stickiness=off");
    assert_eq!(list("challenge"), "");
}

#[test]
fn clients_are_shown_before_they_ask() {
    let shown = |model: &Model| -> Vec<_> {
        upcoming(model.open_lesson(), &model.run().timeline.frame().cluster)
            .iter()
            .map(|request| (request.client.0, request.server))
            .collect()
    };
    let mut model = open_step("01-one-server", "more-than-half");
    assert_eq!(shown(&model), [(1, Some(ServerId(1))), (2, Some(ServerId(3)))]);
    learn(&mut model, LessonAction::Answer(None));
    learn(&mut model, LessonAction::Skip);
    assert_eq!(shown(&model), []);

    let model = open_step("13-reads", "through-the-log");
    assert!(upcoming(model.open_lesson(), &model.run().timeline.frame().cluster)[0].is_task);
}

#[test]
fn the_view_of_a_challenges_step_appears_with_the_goal() {
    let mut model = open_step("17-handing-over", "challenge");
    assert!(!model.page().shows_history());
    enter_line(&mut model, "transfer S3");
    learn(&mut model, LessonAction::Skip);
    assert!(model.page().shows_history());
    learn(&mut model, LessonAction::Again);
    assert!(!model.page().shows_history());
}

#[test]
fn the_write_button_solves_every_task_that_asks_for_a_write() {
    let mut solved = 0;
    for lesson in files().values().filter_map(|text| data::lesson(text).ok()) {
        for step in &lesson.steps {
            let Part::Do(task) = &step.part else { continue };
            if !task.solution.contains("SET ") {
                continue;
            }
            let mut model = open_step(&lesson.id, &step.id);
            for line in
                task.solution.lines().filter(|line| !line.starts_with("run") && !line.starts_with("expect"))
            {
                if line.contains("SET ") {
                    update(&mut model, Command::Button(Button::Write));
                } else {
                    enter_line(&mut model, line);
                }
                play_until(&mut model, |model| !model.run().timeline.playback().playing);
            }
            assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{}, {}", lesson.id, step.id);
            solved += 1;
        }
    }
    assert!(solved >= 4, "{solved} tasks");
}

#[test]
fn a_paused_lesson_still_reports_harm_after_later_events() {
    let mut model = open_step("11-crash-and-disk", "if-it-speaks-first");
    learn(&mut model, LessonAction::Answer(None));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "run 50ms");
    assert!(!model.run().timeline.throttled_frame().told.broken && shows_headline(&model.run_page()));
    assert_eq!(
        write_headline(&model.run_page(), &alarm::narrate(&model.run_page())),
        "S1 and S3 both became leader of term 1."
    );
}

#[test]
fn only_beginner_tasks_keep_the_plain_headline() {
    for (lesson, step, keeps) in
        [("01-one-server", "lose-one", true), ("02-leader-election", "make-one-lead", false)]
    {
        let mut model = open_step(lesson, step);
        assert!(shows_headline(&model.run_page()), "{step}");
        enter_line(&mut model, "timeout S2");
        play_until(&mut model, |model| !model.run().timeline.playback().playing);
        assert_eq!(shows_headline(&model.run_page()), keeps, "{step}");
    }
}

#[test]
fn the_delivery_button_solves_every_task_that_only_needs_messages_delivered() {
    let mut solutions = Vec::new();
    for lesson in files().values().filter_map(|text| data::lesson(text).ok()) {
        for step in &lesson.steps {
            let Part::Do(task) = &step.part else { continue };
            if strip_expectations(&task.solution).lines().all(|line| ["release", "settle"].contains(&line)) {
                let mut model = open_step(&lesson.id, &step.id);
                for statement in delivery_statements(task) {
                    update(&mut model, Command::Pressed(statement));
                }
                watch(&mut model);
                assert!(
                    matches!(model.open_lesson().at().reached, Some(Ok(_))),
                    "{}, {}",
                    lesson.id,
                    step.id
                );
                solutions.push(task.solution.clone());
            }
        }
    }
    assert!(solutions.concat().contains("release"), "{solutions:?}");
}

#[test]
fn a_step_chooses_its_view_and_the_learner_can_overrule_it() {
    let mut model = open(Link::lesson("03-split-votes", None));
    assert!(model.page().shows_history());
    learn(&mut model, LessonAction::Step(1));
    assert!(model.page().shows_history(), "a step without a choice keeps the view");
    learn(&mut model, LessonAction::Step(2));
    assert!(!model.page().shows_history());
    update(&mut model, ToolAction::Toggle(Pane::History));
    learn(&mut model, LessonAction::Step(3));
    assert!(model.page().shows_history());
    learn(&mut model, LessonAction::Leave);
    assert!(!model.page().shows_history());
}

#[test]
fn a_step_ends_on_its_last_event_without_the_losses_of_earlier_steps() {
    let text = "---\ntitle: A\nminutes: 5\nquestion: Who?\n---\n\n\
        ## One\n\n(§5)\n\n```show\ncluster 5\nset timers=off fsync=0ms\ntimeout S1\ndrop S1 -> S2\n```\n\n\
        ## Two\n\n(§5)\n\n```show\ntimeout S2\ndeliver S2 -> S3\n```\n";
    let (course, _) = Course::read(&Files::from([("a/lesson.md".into(), text.into())]), &Files::new());
    let rendered: Files = json::files(&course).into_iter().collect();
    let mut model = new_model();
    update(&mut model, LessonAction::Open(Link::lesson("a", None)));
    update(&mut model, Reply::CourseFile { file: "a".into(), text: Ok(rendered["a.json"].clone()) });
    watch(&mut model);
    assert_eq!(model.run().timeline.lost().len(), 1);
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    learn(&mut model, LessonAction::Step(1));
    watch(&mut model);
    assert!(model.run().timeline.lost().is_empty());
    assert_eq!(
        model.run().timeline.caption().event(),
        model.run().timeline.player().events().last().map(|event| event.id)
    );
}

/// Returns the receivers of the messages that are marked as lost after each of the `lines`.
fn list_marked_losses(setup: &[&str], lines: &[&str]) -> Vec<String> {
    let mut model = new_model();
    setup.iter().for_each(|line| enter_line(&mut model, line));
    let mut marked = Vec::new();
    for line in lines {
        enter_line(&mut model, line);
        marked.push(
            model
                .run()
                .timeline
                .lost()
                .iter()
                .map(|it| it.packet.to.to_string())
                .collect::<Vec<_>>()
                .join(" "),
        );
    }
    marked
}

#[test]
fn a_lost_message_is_marked_only_while_the_fault_that_lost_it_lasts() {
    let cut = ["set fsync=0ms", "cut S1 -> S2"];
    assert_eq!(list_marked_losses(&cut, &["timeout S1", "drop S1 -> S4", "heal"]), ["S2", "S2 S4", "S4"]);
    let crash = ["set fsync=0ms", "kill S2", "timeout S1"];
    assert_eq!(
        list_marked_losses(&crash, &["deliver S1 -> S2", "drop S1 -> S4", "start S2"]),
        ["S2", "S2 S4", "S4"]
    );
}

#[test]
fn without_a_clock_the_next_statement_ends_the_mark_of_a_loss_at_a_fault() {
    let cut = ["set timers=off fsync=0ms", "cut S1 -> S2"];
    assert_eq!(
        list_marked_losses(&cut, &["timeout S1", "note \"Lost\"", "drop S1 -> S4"]),
        ["S2", "S2", "S4"]
    );
    let crash = ["set timers=off fsync=0ms", "kill S2", "timeout S1"];
    assert_eq!(list_marked_losses(&crash, &["deliver S1 -> S2", "deliver S1 -> S3"]), ["S2", ""]);
}

#[test]
fn the_settings_of_a_step_offer_no_new_cluster() {
    let rows = network::rows(&open_step("06-committed", "two-of-five").run_page());
    assert_eq!(rows[0].choices[0].label, "0 %");
}

#[test]
fn the_caption_of_a_returning_leader_names_the_term_that_it_adopts() {
    let mut model = open_step("04-heartbeats", "an-old-leader-returns");
    enter_line(&mut model, "start S1");
    watch(&mut model);
    assert!(
        model.run().timeline.caption().told.text.starts_with("S1 learns of term 2"),
        "{}",
        model.run().timeline.caption().told.text
    );
}

#[test]
fn a_vote_that_was_sent_too_early_is_marked_until_the_disk_has_it() {
    let mut model = open(Link::challenge("vote-twice"));
    let mut is_marked_after = |line| {
        enter_line(&mut model, line);
        learn(&mut model, LessonAction::Skip);
        let unsaved = Activity::HasUnsavedVote { term: Term(1), vote: None };
        facts::list_activities(&model.run().timeline.frame().cluster, model.run().timeline.now(), true)
            .contains(&(ServerId(2), unsaved))
    };
    let lines = ["timeout S1", "sync S1", "deliver S1 -> S2", "sync S2", "sync S2"];
    assert_eq!(lines.map(&mut is_marked_after), [false, false, false, true, false]);
}
