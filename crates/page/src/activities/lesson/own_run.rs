//! Lets the learner take over a step's run.

use crate::activities::lesson::loading::fetch;
use crate::model::activity::Role;
use crate::model::activity::{Activity, Move};
use crate::model::context::Context;
use crate::model::layout::Shelf;
use crate::model::lesson::LessonState;
use crate::model::lesson::LoadState;
use crate::model::lesson::link::Link;
use crate::model::lesson::place::StepState;
use crate::model::run::Run;
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::run::autosave;
use crate::shell::model::Model;
use crate::words::language::phrase;
use std::rc::Rc;

/// Returns the name under which a step's run is saved when the learner takes it over.
fn adopted_run_name(learning: &LessonState) -> String {
    match (&learning.lesson, &learning.sheet) {
        (Some(lesson), _) => {
            phrase!("lesson.run_name", title = &lesson.title, n = learning.at.step + 1).to_string()
        }
        (None, Some(sheet)) => sheet.challenge.title.clone(),
        (None, None) => String::new(),
    }
}

/// Remembers the stop to which the learner returns if they take over the step's run now.
pub fn mark_stop(learning: &mut Rc<LessonState>, player: &Player) {
    if learning.is_staged() {
        Rc::make_mut(learning).at.left_at = Some(player.time_and_event_count());
    }
}

/// Makes the step's run the learner's own: names it and saves it.
pub fn adopt_run(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if !learning.is_staged() {
        return;
    }
    Rc::make_mut(learning).at.away = true;
    // In front of a class, the "what if" waits for Next, so that everybody can predict what happens.
    let is_presented = cx.surface.is_presenting || learning.is_in_lecture;
    run.playback.pause(if is_presented { Pause::Chosen } else { Pause::Waiting });
    run.segment = None;
    run.player.wait_for(Vec::new());
    run.name = cx.visitor.saved_runs.unique_name(&adopted_run_name(learning));
    run.seen = None;
    cx.save();
}
