//! Lets the learner take over a step's run.

use crate::features::lessons::state::LessonState;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::recording::Player;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;
use std::rc::Rc;

/// Returns the name under which a step's run is saved when the learner takes it over.
fn adopted_run_name(lesson_state: &LessonState) -> String {
    match (&lesson_state.lesson, &lesson_state.sheet) {
        (Some(lesson), _) => {
            phrase!("lesson.run_name", title = &lesson.title, n = lesson_state.at.step + 1).to_string()
        }
        (None, Some(sheet)) => sheet.challenge.title.clone(),
        (None, None) => String::new(),
    }
}

/// Remembers the stop to which the learner returns if they take over the step's run now.
pub(crate) fn mark_stop(lesson: &mut Rc<LessonState>, player: &Player) {
    if lesson.is_staged() {
        Rc::make_mut(lesson).at.left_at = Some(player.time_and_event_count());
    }
}

/// Makes the step's run the learner's own: names it and saves it.
pub(crate) fn adopt_run(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if !lesson.is_staged() {
        return;
    }
    Rc::make_mut(lesson).at.away = true;
    // In front of a class, the "what if" waits for Next, so that everybody can predict what happens.
    let is_presented = cx.surface.asks_class() || lesson.is_in_lecture;
    run.timeline.playback_mut().pause(if is_presented { Pause::Chosen } else { Pause::Waiting });
    *run.timeline.segment_mut() = None;
    run.timeline.wait_for(Vec::new());
    run.name = cx.visitor.saved_runs.unique_name(&adopted_run_name(lesson));
    run.seen = None;
    cx.save();
}
