//! Keeps a learner's attempt at a task while they are elsewhere, and brings it back.
//!
//! Whatever replaces a task's run calls `keep` first. A task that opens goes on from its kept attempt, except in front of
//! a class. The tab stores the attempts over a reload.

use std::rc::Rc;

use crate::features::lessons::place::SolutionState;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{bookmark, consequence, steps, sync};
use crate::features::runs::saved_run;
use crate::model::activity::Role;
use crate::model::context::{Context, Request};
use crate::model::run::Run;

/// Returns whether the run on screen is a task's, and has none of its solution.
pub fn is_open(lesson: &LessonState) -> bool {
    // A step whose run is still to load has no servers.
    let has_loaded = lesson.is_staged() && !lesson.at.servers.is_empty();
    has_loaded && lesson.task().is_some() && lesson.at.solution != SolutionState::Played
}

/// Keeps the attempt on screen, and counts it if what is playing reaches the goal. The run itself stays as it is.
pub(crate) fn keep(lesson: &Rc<LessonState>, run: &Run, cx: &mut Context) {
    if !is_open(lesson) {
        return;
    }
    let mut judged = lesson.clone();
    let played = play_to_end(&mut judged, run, cx);
    // A solution that was copied would count when the step opens again.
    let is_copied =
        judged.at.reached.is_some() && !sync::can_count(&judged) && !sync::has_counted(lesson, cx);
    if is_copied || is_beaten(&judged, cx) {
        forget(lesson, cx);
    } else if sync::count_actions(run.timeline.player(), lesson) > 0 || !run.commands.queue().is_empty() {
        let key = cx.visitor.course.attempt_key(lesson);
        cx.request(Request::KeepAttempt(key, Some(saved_run::write(&played).into())));
    }
}

/// Returns whether the attempt has solved a challenge for which the learner has a better solution, whose code it would hide.
fn is_beaten(lesson: &LessonState, cx: &Context) -> bool {
    let (Some(sheet), Some(Ok((grade, _)))) = (&lesson.sheet, &lesson.at.reached) else { return false };
    cx.visitor.course.progress.solution(&sheet.challenge.id).is_some_and(|(best, _)| *best < grade.actions)
}

/// Like [`keep`], for any activity with a run.
pub(crate) fn keep_open(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if let Role::Lesson(lesson) = role {
        keep(lesson, run, cx);
    }
}

/// Returns a copy of the run at the end of what is playing, and records the goal if the copy has reached it.
fn play_to_end(lesson: &mut Rc<LessonState>, run: &Run, cx: &mut Context) -> Run {
    let mut copy = run.clone();
    let mut requests = Vec::new();
    let mut unseen =
        Context { screen: &mut cx.screen.clone(), effects: &mut Vec::new(), requests: &mut requests, ..*cx };
    copy.timeline.complete_seek();
    let runs_freely = copy.timeline.playback().playing && !copy.timeline.is_within_segment();
    copy.timeline.finish_segment();
    sync::sync_lesson(lesson, &mut copy, &mut unseen);
    if runs_freely && lesson.at.reached.is_none() {
        let mut later = copy.clone();
        consequence::let_time_pass(&mut later.timeline, lesson);
        later.timeline.finish_segment();
        sync::sync_lesson(lesson, &mut later, &mut unseen);
        if lesson.at.reached.is_some() {
            copy = later;
        }
    }
    cx.requests.extend(requests.into_iter().filter(|request| matches!(request, Request::Record(_))));
    copy
}

/// Forgets the kept attempt at the open task.
pub(super) fn forget(lesson: &LessonState, cx: &mut Context) {
    cx.request(Request::KeepAttempt(cx.visitor.course.attempt_key(lesson), None));
}

/// Lets a task that has just loaded go on from its kept attempt. A class doesn't see what the lecturer has rehearsed.
pub(crate) fn request_resume(lesson: &LessonState, cx: &mut Context) {
    if is_open(lesson) && cx.surface.records_answers() {
        cx.request(Request::ResumeAttempt);
    }
}

/// Puts the kept attempt, if there is one, into the run of a task that has just loaded.
pub(crate) fn resume(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let Some(lesson) = role.lesson().filter(|lesson| is_open(lesson)).cloned() else { return };
    let Some(text) = cx.visitor.course.find_attempt(&lesson).cloned() else { return };
    if !bookmark::restore_attempt(run, role, cx, &text) {
        forget(&lesson, cx);
    }
}

/// Begins the open step again for the student who has just taken over, with that student's own attempt.
pub(crate) fn hand_over(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let Role::Lesson(lesson) = role else { return };
    Rc::make_mut(lesson).given_answers.clear();
    if lesson.is_staged() {
        let at = &mut Rc::make_mut(lesson).at;
        at.hints = 0;
        let sequel = steps::restart(at);
        at.was_revealed = false;
        steps::carry_out(lesson, run, cx, sequel);
        request_resume(lesson, cx);
    }
}
