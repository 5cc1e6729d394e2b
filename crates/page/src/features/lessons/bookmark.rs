//! Keeps the stop within a step over a reload: the cue point, the answer, the solution and the learner's actions.

use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{show, steps, sync};
use crate::features::runs::saved_run;
use crate::lesson::data::Part;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::stored::exercises::StepBookmark;
use crate::story::turning::stops::moment_of;
use crate::timeline::segment::SegmentKind;
use std::rc::Rc;

/// Returns the stop in the open step or challenge.
pub fn write(lesson: &LessonState, run: &Run) -> StepBookmark {
    let at = &lesson.at;
    let choice = match at.answer {
        AnswerState::Open => None,
        AnswerState::Given(choice) | AnswerState::Told(choice, _) => choice,
    };
    let segment = run.timeline.segment().filter(|_| show::is_under_way(run));
    let effect = segment.filter(|it| matches!(it.kind, SegmentKind::ActionEffect | SegmentKind::Delivery));
    // The learner's own run has its position in itself.
    let is_in_segment = segment.is_some() && !has_own_run(lesson, run);
    StepBookmark {
        fragment: lesson.link.fragment(),
        is_answered: at.answer != AnswerState::Open,
        choice,
        typed: at.typed.clone(),
        pressed_server: at.pressed_server,
        picked: at.picked.as_ref().map(|picked| picked.iter().copied().collect()),
        hints: at.hints,
        has_played_solution: at.solution == SolutionState::Played,
        was_revealed: at.is_helped(),
        position: is_in_segment.then(|| run.timeline.player().time_and_event_count()),
        is_playing: is_in_segment && run.timeline.playback().playing,
        is_away: at.away,
        left_at: at.left_at,
        effect: effect.map(|segment| (segment.kind.into(), segment.end)),
        review_variant: lesson.is_review.then_some(lesson.review_variant),
    }
}

/// Returns whether the run is more than the step's script, because the learner has acted or has let time pass.
pub(crate) fn has_own_run(lesson: &LessonState, run: &Run) -> bool {
    let has_gone_on = run.timeline.segment().is_some_and(|segment| {
        segment.kind != SegmentKind::Script
            || run.timeline.latest() > segment.end.0
            || run.timeline.player().time_and_event_count() > segment.end
    });
    lesson.at.away || lesson.at.actions > 0 || has_gone_on || !run.commands.queue().is_empty()
}

/// Returns to a stop in the step that has just loaded.
pub fn restore(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, bookmark: &StepBookmark) {
    let choices = match lesson.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) => ask.choices.len(),
        Some(Part::Read | Part::Do(_) | Part::Challenge(_)) | None => 0,
    };
    let has_solution = lesson.has_solution();
    let at = &mut Rc::make_mut(lesson).at;
    if bookmark.is_answered {
        at.answer = AnswerState::Given(bookmark.choice.filter(|choice| *choice < choices));
    }
    if bookmark.has_played_solution && has_solution {
        at.solution = SolutionState::Played;
    }
    at.typed.clone_from(&bookmark.typed);
    at.pressed_server = bookmark.pressed_server;
    at.picked = bookmark.picked.as_ref().map(|picked| picked.iter().copied().collect());
    at.left_at = bookmark.left_at;
    at.hints = bookmark.hints;
    at.was_revealed = bookmark.was_revealed;
    steps::load_step_run(lesson, run, cx, bookmark.position.is_some());
    if let Some(position) = bookmark.position {
        run.timeline.go_to_event(moment_of(position));
        if bookmark.is_playing {
            run.timeline.playback_mut().play();
        }
    }
}

/// Puts the learner's actions, and the time that has passed, back into the run of a step that has just been restored.
/// `text` is the saved run. Returns `false`, and changes nothing, if that run belongs to another task.
pub(crate) fn restore_attempt(run: &mut Run, role: &mut Role, cx: &mut Context, text: &str) -> bool {
    let Ok(attempt) = saved_run::read(text) else { return false };
    let task = run.timeline.player().recording();
    let shared = task.acts.iter().zip(attempt.open.recording.acts.iter()).take_while(|(a, b)| a == b).count();
    // The lesson may have been edited since, and the actions would then mean something else.
    let is_same_task = task.setup == attempt.open.recording.setup && shared == task.acts.len();
    if !is_same_task || run.timeline.switch_recording(attempt.open.recording.clone()).is_err() {
        return false;
    }
    // The goal counts only from the end of the set-up.
    show::finish(&mut run.timeline);
    run.timeline.wait_for(Vec::new());
    sync::sync_step(run, role, cx);
    run.timeline.restore(attempt.open.now, attempt.open.end);
    run.branches = saved_run::restore_branches(&attempt);
    run.commands.restore_queue(saved_run::restore_queue(&attempt.open));
    true
}
