//! An attempt at a task outlasts every way of leaving it, and a played solution never counts.

use super::saving::{press_offer, type_line};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::lessons::place::SolutionState;
use crate::features::lessons::show;
use crate::model::action::LeaveAction;

const CHALLENGE: &str = "#challenge=stop-the-service";
const HOMEWORK: &str = "#homework=make-logs-differ,elect-s3";
/// A challenge, a lesson's own task, and a challenge as a lesson's step, each with an action that doesn't solve it.
const TASKS: [(&str, &str); 3] = [
    (CHALLENGE, "kill S1"),
    ("#lesson=02-leader-election&step=make-one-lead", "timeout S2"),
    ("#lesson=04-heartbeats&step=challenge", "SET y 1"),
];

pub(super) fn open_and_type(address: &str, lines: &[&str]) -> Tab {
    let mut tab = Tab::open(address);
    tab.send(LessonAction::Skip);
    lines.iter().for_each(|line| type_line(&mut tab, line));
    tab
}

fn count_actions(tab: &Tab) -> usize {
    tab.model.open_lesson().at().actions
}

pub(super) fn is_solved(tab: &Tab, challenge: &str) -> bool {
    tab.model.visitor.course.progress().solution(challenge).is_some()
}

fn play_solution(tab: &mut Tab) {
    tab.send(LessonAction::Solution);
    tab.send(LessonAction::Solution);
    assert_eq!(tab.model.open_lesson().at().solution, SolutionState::Played);
}

const WAYS_OUT: [fn(&mut Tab); 8] = [
    |tab| tab.send(LessonAction::Next),
    |tab| tab.send(LessonAction::Back),
    |tab| tab.send(LeaveAction::Course),
    |tab| tab.send(LessonAction::Open(Link::challenge("elect-s3"))),
    |tab| tab.click_link("#scenario=crash"),
    |tab| tab.click_link(QUESTION),
    |tab| tab.click_link(""),
    play_solution,
];

#[test]
fn an_attempt_is_there_again_after_every_way_out() {
    for (address, line) in TASKS {
        let begun = open_and_type(address, &[line]);
        let recording = begun.model.run().timeline.player().recording().clone();
        assert_eq!(count_actions(&begun), 1, "{address}");
        for (nth, leave) in WAYS_OUT.iter().enumerate() {
            let mut tab = begun.clone();
            leave(&mut tab);
            if nth % 2 == 0 {
                tab.reload();
            }
            tab.click_link(address);
            assert_eq!(count_actions(&tab), 1, "{address}, way {nth}");
            assert_eq!(*tab.model.run().timeline.player().recording(), recording, "{address}, way {nth}");
        }
    }
}

#[test]
fn a_solution_that_is_still_playing_counts_after_every_way_out() {
    let begun = open_and_type(HOMEWORK, &["partition S1 | S2 S3", "SET x 1", "timeout S2", "settle"]);
    assert!(show::is_under_way(begun.model.run()) && !is_solved(&begun, "make-logs-differ"));
    for (nth, leave) in WAYS_OUT.into_iter().chain([Tab::reload as fn(&mut Tab)]).enumerate() {
        let mut tab = begun.clone();
        leave(&mut tab);
        assert!(is_solved(&tab.open_beside(), "make-logs-differ"), "way {nth}");
    }
}

#[test]
fn an_attempt_comes_back_from_the_solution_and_can_still_be_finished() {
    let ways_back: [fn(&mut Tab); 4] = [
        press_offer,
        |tab| tab.send(BranchAction::Undo),
        |tab| {
            tab.reload();
            tab.send(LessonAction::ResumeAttempt);
        },
        |tab| {
            tab.send(LessonAction::Again);
            tab.send(LessonAction::ResumeAttempt);
        },
    ];
    for (nth, go_back) in ways_back.iter().enumerate() {
        let mut tab = open_and_type(CHALLENGE, &["kill S1", "kill S2", "kill S3"]);
        play_solution(&mut tab);
        go_back(&mut tab);
        assert_eq!((count_actions(&tab), is_solved(&tab, "stop-the-service")), (3, false), "way {nth}");
        type_line(&mut tab, "SET x 2");
        type_line(&mut tab, "run 3s");
        tab.send(LessonAction::Skip);
        assert!(is_solved(&tab, "stop-the-service"), "way {nth}");
    }
}

#[test]
fn a_played_solution_counts_after_no_way_out() {
    for has_ended in [false, true] {
        let mut begun = open_and_type(CHALLENGE, &[]);
        play_solution(&mut begun);
        if has_ended {
            begun.send(LessonAction::Skip);
        }
        for (nth, leave) in WAYS_OUT.iter().enumerate() {
            let mut tab = begun.clone();
            leave(&mut tab);
            tab.reload();
            tab.click_link(CHALLENGE);
            tab.send(LessonAction::Skip);
            assert_eq!((count_actions(&tab), is_solved(&tab, "stop-the-service")), (0, false), "way {nth}");
        }
    }
}

#[test]
fn an_attempt_stays_away_after_reset_and_from_a_class() {
    let mut tab = open_and_type(CHALLENGE, &["kill S1"]);
    tab.click_link(QUESTION);
    let mut presented = tab.clone();
    presented.send(PageAction::Present);
    presented.click_link(CHALLENGE);
    assert_eq!(count_actions(&presented), 0);
    tab.click_link(CHALLENGE);
    tab.send(LessonAction::Again);
    tab.click_link(QUESTION);
    tab.click_link(CHALLENGE);
    assert_eq!(count_actions(&tab), 0);
}
