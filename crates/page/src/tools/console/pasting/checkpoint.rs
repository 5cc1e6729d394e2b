//! Takes a paste back when one of its lines is refused.

use std::rc::Rc;

use crate::model::Model;
use crate::model::console::InputHistory;
use crate::model::lesson::LessonState;
use crate::model::live::Live;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::runs::Runs;
use crate::model::screen::Screen;
use crate::model::visit::Visit;

/// The run before a paste, and what else its lines can change.
pub(super) struct Checkpoint {
    run: Run,
    /// A command can turn a lesson's step or a story into the visitor's own run, which then gets a name.
    lesson: Rc<LessonState>,
    visit: Visit,
    runs: Runs,
    /// The statements for real servers are only sent after the paste.
    live: Option<Box<Live>>,
    screen: Screen,
    notice: Option<Notice>,
    input_history: InputHistory,
    effect_count: usize,
}

impl Checkpoint {
    pub fn of(model: &Model) -> Checkpoint {
        Checkpoint {
            run: model.run.clone(),
            lesson: model.lesson.clone(),
            visit: model.visit.clone(),
            runs: model.runs.clone(),
            live: model.live.clone(),
            screen: model.screen.clone(),
            notice: model.notice.clone(),
            input_history: model.input_history.clone(),
            effect_count: model.effects.len(),
        }
    }

    /// Returns to the state before the paste. The paste's effects are dropped, because none has run yet.
    pub fn restore(self, model: &mut Model) {
        model.run = self.run;
        model.lesson = self.lesson;
        model.visit = self.visit;
        model.runs = self.runs;
        model.live = self.live;
        model.screen = self.screen;
        model.notice = self.notice;
        model.input_history = self.input_history;
        model.effects.truncate(self.effect_count);
        // Copies of a run share this log, so it has the steps that were taken back.
        model.run.operation_log.0.borrow_mut().sync(model.run.player.events());
    }
}
