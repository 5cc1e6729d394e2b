//! Opens log puzzles and rounds of *Be a server*, and passes messages to the open one.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::be_a_server::state::{PracticeAction, Round, Source};
use crate::features::be_a_server::{self, controls};
use crate::features::lessons::state::LoadState;
use crate::features::puzzles;
use crate::features::puzzles::state::{Mode, PuzzleAction, Puzzles};
use crate::model::activity::Activity;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::shell::course::{opening, review};
use crate::shell::model::Model;
use crate::words::language::phrase;

/// Opens the table of an address, or the example if the address has none.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_table(model: &mut Model, value: &str) {
    show(model, puzzles::read_address(value));
}

/// Opens a numbered puzzle. With `None`, it opens the first puzzle and says that the address had no number.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_puzzle(model: &mut Model, number: Option<u32>) {
    show(model, puzzles::practise(number.unwrap_or(1)));
    if number.is_none() {
        model.place.screen.notice =
            Some(Notice { text: phrase!("puzzle.no_number").to_string(), offer: None });
    }
}

/// Shows a table. If it is open already, it keeps its text and the answer that was given.
fn show(model: &mut Model, mode: Mode) {
    let new = puzzles::start(mode);
    let has_error = matches!(new.mode, Mode::Own { error: Some(_), .. });
    if !has_error && model.page().puzzles().is_some_and(|open| open.fragment() == new.fragment()) {
        opening::leave(model);
        model.place.screen.dialog = None;
    } else {
        model.open(Activity::Puzzle(new));
    }
}

/// Lends the open table to a handler; does nothing in any other activity.
pub(crate) fn with_puzzle(model: &mut Model, handle: impl FnOnce(&mut Puzzles, &mut Context)) {
    model.with_activity(|activity, cx| {
        if let Activity::Puzzle(open) = activity {
            handle(Rc::make_mut(open), cx);
        }
    });
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn update_puzzle(model: &mut Model, msg: PuzzleAction) {
    match msg {
        PuzzleAction::Show => open_table(model, ""),
        msg => with_puzzle(model, |open, cx| puzzles::update(open, cx, msg)),
    }
}

/// Opens a round or a case, unless it is open already.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_round(model: &mut Model, source: Source) {
    if model.page().practice().is_some_and(|open| open.source == source && !open.is_over()) {
        model.place.screen.dialog = None;
    } else {
        start_round(model, source);
    }
}

pub(crate) fn start_round(model: &mut Model, source: Source) {
    model.open(be_a_server::start(source, model.visit.next_place(), &model.visitor.course));
}

/// Lends the open round to a handler; does nothing in any other activity.
pub(crate) fn with_round(model: &mut Model, handle: impl FnOnce(&mut Round, &mut Context)) {
    model.with_activity(|activity, cx| {
        if let Activity::Practice(round) = activity {
            handle(Rc::make_mut(round), cx);
        }
    });
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn update_practice(model: &mut Model, msg: PracticeAction) {
    match msg {
        PracticeAction::Start(skill) => start_round(model, Source::Own(skill)),
        PracticeAction::StartRule(id) => open_round(model, Source::of_round(id)),
        PracticeAction::Retry => Rc::make_mut(&mut model.visitor.course).bank = LoadState::Not,
        PracticeAction::LoadMissed => review::load_missed(model),
        PracticeAction::AskAgain(lesson, step) => review::open_missed(model, &lesson, &step),
        msg => with_round(model, |round, cx| controls::update(round, cx, msg)),
    }
}

pub(crate) fn receive_bank(model: &mut Model, text: Result<String, String>) {
    Rc::make_mut(&mut model.visitor.course).bank = be_a_server::read_bank(text);
    with_round(model, |round, cx| round.sync(&cx.visitor.course));
}

/// Handles *Next* and *Back* in a puzzle or a round.
pub fn turn(model: &mut Model, direction: Direction) {
    model.with_activity(|activity, cx| match activity {
        Activity::Puzzle(open) => puzzles::turn(Rc::make_mut(open), cx, direction),
        Activity::Practice(round) => controls::turn(Rc::make_mut(round), cx, direction),
        Activity::Run(..) | Activity::Loading(_) | Activity::Connecting => {}
    });
}
