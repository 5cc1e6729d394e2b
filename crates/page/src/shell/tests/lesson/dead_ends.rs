//! Tests that no learner gets stuck without being told why.

use super::*;
use crate::features::commands::action::Command;
use crate::features::lessons::data;
use crate::model::action::{PageAction, TimeAction};
use crate::model::input::Input;
use crate::sim::statement::ClientId;

/// Opens a step or a challenge, and watches the effect of each line.
fn play(link: Link, lines: &[&str]) -> Model {
    let mut model = open(link);
    learn(&mut model, LessonAction::Skip);
    for line in lines {
        enter_line(&mut model, line);
        watch(&mut model);
        update(&mut model, PageAction::Dismiss);
    }
    model
}

#[test]
fn writing_before_the_crash_is_too_late_until_the_reset() {
    let link = || Link::lesson("01-one-server", Some("lose-one"));
    let mut model = play(link(), &["SET x 0"]);
    let why = "S1 already has the command SET x 0 (entry 3) in its log, and it had to crash before that";
    assert_eq!(model.open_lesson().at().outlook.dead_end, Some(why.into()));
    learn(&mut model, LessonAction::Again);
    assert_eq!(model.open_lesson().at().outlook.dead_end, None);
    assert_eq!(play(link(), &["kill S1"]).open_lesson().at().outlook.dead_end, None);
}

#[test]
fn a_write_that_only_the_crashed_leader_has_stored_is_too_late_too() {
    let mut model = play(Link::challenge("outlive-two"), &[]);
    for line in ["SET x 2", "run until S1 last=3", "run 3ms", "kill S1"] {
        enter_line(&mut model, line);
    }
    assert_eq!(model.run().timeline.frame().cluster.highest_applied().0, 2, "the write isn't committed");
    let why = "S1 already has the command SET x 2 (entry 3) in its log, and it had to crash before that";
    assert_eq!(model.open_lesson().at().outlook.dead_end, Some(why.into()));
}

#[test]
fn a_detour_gets_no_advice_to_reset() {
    let model = play(Link::challenge("replace-all-three"), &["add S4", "add S5"]);
    assert_eq!(model.open_lesson().at().outlook.dead_end, None);
    let leader = &model.run().timeline.frame().cluster.machines[&ServerId(1)].host.as_ref().unwrap().server;
    assert_eq!(leader.configuration().voters.len(), 5, "time runs until each change is over");
}

#[test]
fn no_solution_passes_through_a_dead_end() {
    for listed in data::index(&files()["index.json"]).unwrap().challenges {
        let mut model = play(Link::challenge(&listed.id), &[]);
        for line in model.open_lesson().task().unwrap().solution.clone().lines() {
            assert_eq!(model.open_lesson().at().outlook.dead_end, None, "{}, before {line}", listed.id);
            enter_line(&mut model, line);
            lessons::consequence::finish_delivery(&mut model.run_mut().timeline);
        }
    }
}

#[test]
fn a_task_about_bob_sends_bobs_commands_to_his_side() {
    let link = || Link::lesson("07-partitions", Some("only-one-of-them-can-do-anything"));
    assert_eq!(play(link(), &[]).open_lesson().at().outlook.client, Some(ClientId(2)));
    let model = play(link(), &["SET x C"]);
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());
    let small_side = &model.run().timeline.frame().cluster.machines[&ServerId(1)];
    assert_eq!(small_side.disk.durable.log.last_index().0, 3, "only Ann's write reaches it");
    assert_eq!(play(link(), &["c3: SET x C @S3"]).open_lesson().at().reached, None);
}

#[test]
fn a_means_that_the_text_rules_out_is_refused() {
    for (link, line) in [
        (Link::lesson("02-leader-election", Some("make-one-lead")), "transfer S4"),
        (Link::challenge("elect-s3"), "transfer S3"),
        (Link::lesson("03-split-votes", Some("turn-the-dial")), "set election-timeout=2..4s latency=1ms"),
    ] {
        let model = play(link, &[line]);
        assert_eq!(model.open_lesson().at().actions, 0, "{line}");
        assert!(
            console_lines(&model).iter().any(|said| said.contains("is to be solved without that action")),
            "{line}"
        );
    }
}

#[test]
fn play_says_why_nothing_happens_while_the_clock_is_off() {
    let mut model = play(Link::challenge("lose-an-uncommitted-write"), &[]);
    update(&mut model, TimeAction::PlayOrPause);
    assert!(!model.run().timeline.playback().playing && model.open_lesson().at().outlook.is_clock_off);
    assert!(
        model.run().timeline.caption().told.text.starts_with("The clock is off"),
        "{}",
        model.run().timeline.caption().told.text
    );
}

#[test]
fn the_next_challenge_leads_through_all_of_them() {
    let mut model = open(Link::challenge("elect-s3"));
    learn(&mut model, Input::Today(1));
    let mut seen = std::collections::BTreeSet::new();
    while let Some(next) =
        model.visitor.course.next_challenge(model.open_lesson()).map(|next| next.id.clone())
        && seen.insert(next.clone())
    {
        learn(&mut model, LessonAction::Open(Link::challenge(&next)));
    }
    assert_eq!(seen.len(), data::index(&files()["index.json"]).unwrap().challenges.len());
}

#[test]
fn a_task_that_asks_for_a_read_takes_no_write_and_no_other_key() {
    for (line, is_reached) in [("GET x", true), ("GET y", false), ("INCR x", false)] {
        let model = play(Link::lesson("13-reads", Some("through-the-log")), &[line]);
        assert_eq!(model.open_lesson().at().reached.is_some(), is_reached, "{line}");
    }
}

#[test]
fn a_vote_for_somebody_else_is_a_dead_end() {
    let model = play(Link::challenge("split-a-vote"), &["timeout S1", "settle"]);
    let why = model.open_lesson().at().outlook.dead_end.clone().unwrap();
    assert!(why.starts_with("S3 has given its only vote of term 1 to S1"), "{why}");
}

#[test]
fn a_goal_that_held_before_the_task_began_does_not_count_when_the_run_is_replayed() {
    let mut model = play(Link::lesson("09-election-restriction", Some("make-somebody-lead")), &[]);
    enter_line(&mut model, "timeout S3");
    update(&mut model, Command::Pressed(Statement::Settle(Vec::new())));
    watch(&mut model);
    assert_eq!(
        (model.run().timeline.frame().cluster.leader(), &model.open_lesson().at().reached),
        (None, &None)
    );
}
