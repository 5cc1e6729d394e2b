//! Opens log puzzles and rounds of *Be a server*, and gives the clicker to the open one.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::be_a_server::state::Source;
use crate::features::be_a_server::{self, controls};
use crate::features::puzzles;
use crate::features::puzzles::state::Mode;
use crate::features::write_the_rule;
use crate::model::activity::Activity;
use crate::model::context::Context;
use crate::shell::lessons;
use crate::shell::model::Model;

/// Shows a table. If it is open already, it keeps its text and the answer that was given.
pub(crate) fn open_table(model: &mut Model, mode: Mode) {
    let new = puzzles::start(mode);
    let has_error = matches!(new.mode(), Mode::Own { error: Some(_), .. });
    if !has_error && model.page().puzzles().is_some_and(|open| open.fragment() == new.fragment()) {
        lessons::leave(model);
        model.place.screen.dialog = None;
    } else {
        model.open(Activity::Puzzle(new));
    }
}

/// Opens a round or a case, unless it is open already.
pub(crate) fn open_round(model: &mut Model, source: Source) {
    if model.page().practice().is_some_and(|open| *open.source() == source && !open.is_over()) {
        model.place.screen.dialog = None;
    } else {
        model.open(be_a_server::start(source, model.visit.next_place(), &model.visitor.course));
    }
}

/// Handles *Next* and *Back* in a puzzle, a round or a rule to write.
pub fn turn(activity: &mut Activity, cx: &mut Context, direction: Direction) {
    match activity {
        Activity::Puzzle(open) => puzzles::turn(Rc::make_mut(open), cx, direction),
        Activity::Practice(round) => controls::turn(Rc::make_mut(round), cx, direction),
        Activity::Rule(sheet) => write_the_rule::turn(Rc::make_mut(sheet), cx, direction),
        Activity::Run(..) | Activity::Loading(_) | Activity::Connecting => {}
    }
}
