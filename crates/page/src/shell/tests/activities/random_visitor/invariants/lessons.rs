//! Parts of invariants 3 and 14: a lock doesn't silently shorten a lecture, and a review shows the server that it asks about.

use super::super::observation::{Activity, Observation, Refuser, Surface};
use super::super::session::Session;
use super::super::step::{Step, Verb};
use super::{Change, Violation, require, take_steps};

/// If a lock makes a presenter's *Next* skip something, the page has said so. A puzzle says it on its card.
pub fn check_skipped_solution(change: &Change) -> Result<(), Violation> {
    let before = change.before;
    let is_presented = before.surface == Surface::Presenter && before.activity != Activity::Puzzle;
    let is_said = before.statuses.iter().any(|status| status.refuser == Some(Refuser::Lock));
    if *change.step != Step::new(Verb::Press, "Next") || !is_presented || before.locks.is_empty() || is_said {
        return Ok(());
    }
    let has_left = |before: &Observation, after: &Observation| {
        before.description.lines().next() != after.description.lines().next()
    };
    let mut unlocked = change.session_before.without_locks();
    let start = unlocked.observe();
    unlocked.take(change.step);
    let has_skipped = has_left(before, change.after) && !has_left(&start, &unlocked.observe());
    require(!has_skipped, "under a lock, Next skips a stop without a word", || change.show_both())
}

/// A review's text names the server of its close-up in the same places as the lesson's text does.
pub fn check_review(change: &Change) -> Result<(), Violation> {
    let Some(review) = change.after.close_up.as_ref().filter(|close_up| close_up.is_in_review) else {
        return Ok(());
    };
    let mut lesson = Session::open(&review.address, false);
    lesson.finish_loading();
    let expected = lesson.observe().close_up.map(|close_up| close_up.mentions);
    require(
        expected.as_ref() == Some(&review.mentions),
        "a review looks inside another server than its lesson",
        || change.show_both(),
    )
}

#[test]
fn a_locked_plan_says_why_it_plays_no_solution_and_then_goes_on() {
    let steps =
        "open #challenge=elect-s3&locks=hints,solutions\nlink #plan=45&lesson=01-one-server&step=lose-one\n";
    let end = take_steps(3, &(steps.to_string() + &"press Next\n".repeat(8)));
    assert!(end.is_in_lecture && !end.description.contains("step=lose-one"), "{end}");
}

#[test]
fn a_review_looks_inside_the_renamed_server() {
    let steps = "open #lesson=17-handing-over&step=question-1\npress Answer otherwise\nframes 200\nlink #lessons\npress List the missed questions\npress Ask again";
    let close_up = take_steps(14, steps).close_up.expect("the question has a close-up");
    assert!(close_up.is_in_review && !close_up.mentions.is_empty());
    assert_ne!(close_up.server, "S3", "the review has other names than the lesson");
}
