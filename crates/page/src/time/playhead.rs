//! The part of the model that changes when the playhead moves.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::model::caption::CaptionState;
use crate::model::console::ConsoleState;
use crate::model::console::line::LineContent;
use crate::model::explain::OpenExplanation;
use crate::model::guide::Guide;
use crate::model::msg::SideEffect;
use crate::model::notice::Notice;
use crate::model::operation_log::SharedOperationLog;
use crate::model::stretch::Stretch;
use crate::model::time::lost::LostMark;
use crate::model::time::playback::Playback;
use crate::model::time::viewport::Viewport;
use crate::model::{Model, find_drag_target};
use crate::raft::Time;
use crate::recording::{Frame, Player};

/// The run, the position in it, and what the page says about that moment. The fields are borrowed from the [`Model`],
/// which describes them. The methods that move the playhead are in `seek.rs`.
///
/// A function that gets a `Playhead` can't change the activity, the layout, the lesson, the branches, the saved runs or
/// the connection to real servers. If it needs one of those too, it takes that field as a further argument.
pub struct Playhead<'a> {
    pub is_in_lesson: bool,
    pub tracks_real_time: bool,
    pub hurries: bool,
    pub player: &'a mut Player,
    pub frame: &'a mut Rc<Frame>,
    pub now: &'a mut Time,
    pub latest: &'a mut Time,
    pub goal: &'a mut Option<Time>,
    pub playback: &'a mut Playback,
    pub stretch: &'a mut Option<Stretch>,
    pub telling: &'a mut CaptionState,
    pub talk: &'a mut Rc<ConsoleState>,
    pub lost: &'a mut Rc<Vec<LostMark>>,
    pub trails: &'a SharedOperationLog,
    pub selection: &'a mut Option<Selection>,
    pub pointed: &'a mut Option<Selection>,
    pub asked: &'a mut Option<Rc<OpenExplanation>>,
    pub viewport: &'a mut Viewport,
    pub guide: &'a mut Guide,
    pub notice: &'a mut Option<Notice>,
    pub is_large: &'a mut bool,
    pub told_of_origin: &'a mut bool,
    pub errands: &'a mut Vec<SideEffect>,
}

/// Borrows a model's [`Playhead`] field by field, so that its other fields can be borrowed at the same time.
macro_rules! playhead {
    ($model:expr) => {
        $crate::time::playhead::Playhead {
            is_in_lesson: $model.learning.link.is_some(),
            tracks_real_time: $model.tracks_real_time(),
            hurries: $model.hurries,
            player: &mut $model.player,
            frame: &mut $model.frame,
            now: &mut $model.now,
            latest: &mut $model.latest,
            goal: &mut $model.goal,
            playback: &mut $model.playback,
            stretch: &mut $model.stretch,
            telling: &mut $model.telling,
            talk: &mut $model.talk,
            lost: &mut $model.lost,
            trails: &$model.trails,
            selection: &mut $model.selection,
            pointed: &mut $model.pointed,
            asked: &mut $model.asked,
            viewport: &mut $model.viewport,
            guide: &mut $model.guide,
            notice: &mut $model.notice,
            is_large: &mut $model.is_large,
            told_of_origin: &mut $model.told_of_origin,
            errands: &mut $model.errands,
        }
    };
}
pub(crate) use playhead;

impl Model {
    /// Borrows the playhead. To pass another field beside it, use [`playhead!`].
    #[inline(never)] // Otherwise each caller would grow by all the fields.
    pub fn playhead(&mut self) -> Playhead<'_> {
        playhead!(self)
    }
}

impl Playhead<'_> {
    /// Returns the target of an unfinished seek if it is within the known run.
    pub fn dragged_to(&self) -> Option<Time> {
        find_drag_target(*self.goal, self.player)
    }

    /// Returns whether there is a stretch that has not ended yet.
    pub fn is_within_stretch(&self) -> bool {
        self.stretch.as_ref().is_some_and(|stretch| !stretch.is_over(self.player))
    }

    /// Adds a line to the console's transcript.
    pub fn print(&mut self, line: LineContent) {
        Rc::make_mut(self.talk).append(*self.now, line);
    }
}
