//! Keeps the stop within a step over a reload: the cue point, the answer, the solution and the learner's actions.

use crate::activities::lesson::{show, state_mut, steps, sync};
use crate::lesson::data::Part;
use crate::model::Model;
use crate::model::lesson::place::{AnswerState, SolutionState};
use crate::model::segment::SegmentKind;
use crate::run::saved_run;
use crate::stored::exercises::StepBookmark;
use crate::story::turning::stops::moment_of;

/// Returns the stop in the open step or challenge; `None` if there is none that its address would open again.
pub fn write(model: &Model) -> Option<StepBookmark> {
    let learning = &model.lesson;
    // A review has other names for its servers than the step at its address.
    let link = learning.link.as_ref().filter(|_| !learning.is_review)?;
    let at = &learning.at;
    let choice = match at.answer {
        AnswerState::Open => None,
        AnswerState::Given(choice) | AnswerState::Told(choice, _) => choice,
    };
    let segment = model.run.segment.as_ref().filter(|_| show::is_under_way(model));
    let effect = segment.filter(|it| matches!(it.kind, SegmentKind::ActionEffect | SegmentKind::Delivery));
    // The learner's own run has its position in itself.
    let is_in_segment = segment.is_some() && !has_own_run(model);
    Some(StepBookmark {
        fragment: link.fragment(),
        is_answered: at.answer != AnswerState::Open,
        choice,
        typed: at.typed.clone(),
        pressed_server: at.pressed_server,
        picked: at.picked.as_ref().map(|picked| picked.iter().copied().collect()),
        hints: at.hints,
        has_played_solution: at.solution == SolutionState::Played,
        position: is_in_segment.then(|| model.run.player.time_and_event_count()),
        is_playing: is_in_segment && model.run.playback.playing,
        is_away: at.away,
        left_at: at.left_at,
        effect: effect.map(|segment| (segment.kind.into(), segment.end)),
    })
}

/// Returns whether the run is more than the step's script, because the learner has acted or has let time pass.
pub fn has_own_run(model: &Model) -> bool {
    let has_gone_on = model.run.segment.as_ref().is_some_and(|segment| {
        segment.kind != SegmentKind::Script
            || model.run.latest > segment.end.0
            || model.run.player.time_and_event_count() > segment.end
    });
    model.lesson.at.away || model.lesson.at.actions > 0 || has_gone_on
}

/// Returns to a stop in the step that has just loaded.
pub fn restore(model: &mut Model, bookmark: &StepBookmark) {
    let choices = match model.lesson.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) => ask.choices.len(),
        Some(Part::Read | Part::Do(_) | Part::Challenge(_)) | None => 0,
    };
    let has_solution = model.lesson.has_solution();
    let at = &mut state_mut(model).at;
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
    steps::load_step_run(model, bookmark.position.is_some());
    if let Some(position) = bookmark.position {
        model.run.go_to_event(moment_of(position));
        if bookmark.is_playing {
            model.run.playback.play();
        }
    }
}

/// Puts the learner's actions, and the time that has passed, back into the run of a step that has just been restored.
/// `text` is the saved run.
pub fn restore_attempt(model: &mut Model, text: &str) {
    let Ok(attempt) = saved_run::read(text) else { return };
    let task = model.run.player.recording();
    let shared = task.acts.iter().zip(attempt.open.recording.acts.iter()).take_while(|(a, b)| a == b).count();
    // The lesson may have been edited since, and the actions would then mean something else.
    let is_same_task = task.setup == attempt.open.recording.setup && shared == task.acts.len();
    if !is_same_task || model.run.player.switch_recording(attempt.open.recording.clone()).is_err() {
        return;
    }
    // The goal counts only from the end of the set-up.
    show::finish(model);
    model.run.player.wait_for(Vec::new());
    sync::sync_step(model);
    model.run.restore(attempt.open.now, attempt.open.end);
    model.run.branches = saved_run::restore_branches(&attempt);
    model.run.sync();
}
