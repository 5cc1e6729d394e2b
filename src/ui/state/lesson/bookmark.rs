//! Keeps the stop within a step over a reload: the cue point, the answer, and whether the solution was played.

use crate::story::turning::stops::moment_of;
use crate::ui::state::lesson::place::{AnswerState, SolutionState};
use crate::ui::state::lesson::{show, state_mut, steps};
use crate::ui::state::model::Model;
use crate::ui::state::time::seek;
use crate::ui::state::types::lesson::StepBookmark;

/// Returns the stop in the open step or challenge; `None` if there is none that its address would open again.
pub(crate) fn write(model: &Model) -> Option<StepBookmark> {
    let learning = &model.learning;
    // A review has other names for its servers than the step at its address.
    let link = learning.link.as_ref().filter(|_| !learning.is_review && !learning.is_generated())?;
    let at = &learning.at;
    let choice = match at.answer {
        AnswerState::Open => None,
        AnswerState::Given(choice) | AnswerState::Told(choice, _) => choice,
    };
    // The learner's own actions aren't kept, so positions after them mean nothing.
    let is_in_stretch = !at.away && at.actions == 0 && show::is_under_way(model);
    Some(StepBookmark {
        fragment: link.fragment(),
        is_answered: at.answer != AnswerState::Open,
        choice,
        typed: at.typed.clone(),
        pressed_server: at.pressed_server,
        picked: at.picked.as_ref().map(|picked| picked.iter().copied().collect()),
        hints: at.hints,
        has_played_solution: at.solution == SolutionState::Played,
        position: is_in_stretch.then(|| model.player.time_and_event_count()),
        is_playing: is_in_stretch && model.playback.playing,
    })
}

/// Returns to a stop, as soon as its lesson or challenge has loaded.
pub(crate) fn restore(model: &mut Model, bookmark: StepBookmark) {
    state_mut(model).bookmark = Some(bookmark);
    restore_if_loaded(model);
}

/// Returns to the stop that waits for its files, unless the learner has gone elsewhere meanwhile.
pub(super) fn restore_if_loaded(model: &mut Model) {
    if model.learning.bookmark.is_none()
        || !model.learning.is_staged()
        || steps::pending_file(&model.learning).is_some()
    {
        return;
    }
    let learning = state_mut(model);
    let fragment = learning.link.as_ref().map(|link| link.fragment());
    if let Some(bookmark) = learning.bookmark.take().filter(|it| Some(&it.fragment) == fragment.as_ref()) {
        open_stop(model, bookmark);
    }
}

fn open_stop(model: &mut Model, bookmark: StepBookmark) {
    let at = &mut state_mut(model).at;
    if bookmark.is_answered {
        at.answer = AnswerState::Given(bookmark.choice);
    }
    if bookmark.has_played_solution {
        at.solution = SolutionState::Played;
    }
    at.typed = bookmark.typed;
    at.pressed_server = bookmark.pressed_server;
    at.picked = bookmark.picked.map(|picked| picked.into_iter().collect());
    at.hints = bookmark.hints;
    steps::load_step_run(model, bookmark.position.is_some());
    if let Some(position) = bookmark.position {
        seek::go_to_event(model, moment_of(position));
        model.playback.playing = bookmark.is_playing;
    }
}
