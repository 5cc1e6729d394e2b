//! Decides what *Next* and *Back* do, whether they come from a key, a button or the notes window.

use std::rc::Rc;

use crate::activities::lesson::{self, LessonAction};
use crate::activities::{decide, puzzles, story};
use crate::base::direction::Direction;
use crate::first_screen::stage::timers;
use crate::first_screen::stops;
use crate::model::Model;
use crate::model::action::Action;
use crate::model::inside::InsideAction;
use crate::model::layout::Narrator;
use crate::model::script_runner::ScriptAction;
use crate::model::stops::Stops;
use crate::run::compare_runs;
use crate::shell::article;
use crate::time::inside;
use crate::tools::console::script_runner;
use crate::tools::lecture::playing;

/// Goes to the next or previous stop. At the end of a lesson or a scenario, returns the message of the button that the
/// guide shows in place of *Next*, for the caller to apply.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn turn(model: &mut Model, direction: Direction) -> Option<Action> {
    model.notice.take_if(|notice| playing::is_about_end(notice));
    if direction == Direction::Onward && model.screen.present && timers::start_if_needed(model) {
        return None;
    }
    if model.comparison_shown().is_some() {
        turn_in_comparison(model, direction);
        return None;
    }
    let narrator = model.layout().narrator;
    // A lesson or a story keeps the clicker, unless the class has something to guess.
    let is_told = !matches!(narrator, None | Some(Narrator::Card)) || model.screen.embedded;
    if narrator == Some(Narrator::Puzzle) {
        puzzles::turn(model, direction);
    } else if narrator == Some(Narrator::Case) {
        decide::controls::turn(model, direction);
    } else if inside::current(model).is_some() && !is_told || inside::has_more_to_guess(model, direction) {
        inside::update(model, InsideAction::Step(direction));
    } else if let Some(key) = article::find_unused_page_key(model, direction) {
        article::pass_key(&mut model.article, key);
    } else if story::find_way_back(model).is_some() {
        story::go(model, direction);
    } else if let Some(msg) = find_final_message(model, narrator).filter(|_| direction == Direction::Onward) {
        return Some(msg);
    } else {
        turn_in_activity(model, narrator, direction);
    }
    None
}

/// Returns the message of the guide's button for going on; `None` if that button is the ordinary *Next*.
fn find_final_message(model: &Model, narrator: Option<Narrator>) -> Option<Action> {
    let Stops { next, .. } = match narrator? {
        Narrator::Lesson => {
            stops::lesson::of(&model.lesson, lesson::show::is_under_way(model), model.screen.present)
        }
        Narrator::Notes => stops::of_notes(model).0,
        Narrator::Card | Narrator::Script | Narrator::Puzzle | Narrator::Case => return None,
    };
    next.msg.filter(|msg| !matches!(msg, Action::GoToStop(_)))
}

fn turn_in_activity(model: &mut Model, narrator: Option<Narrator>, direction: Direction) {
    let has_line = model.run.script.as_ref().is_some_and(|script| script.next().is_some() && !script.goes);
    match (narrator == Some(Narrator::Lesson), direction) {
        (true, Direction::Onward) => lesson::update(model, LessonAction::Next),
        (true, Direction::Back) => lesson::update(model, LessonAction::Back),
        // Nothing comes after the present of real servers.
        (false, Direction::Onward) if model.is_live() => {}
        (false, Direction::Onward) if has_line => {
            script_runner::update(model, ScriptAction::Next);
        }
        (false, _) => story::go(model, direction),
    }
}

/// Moves both compared runs. A press that changes nothing was at their first or last stop, and goes to the lecture.
fn turn_in_comparison(model: &mut Model, direction: Direction) {
    let describe_stop = |model: &Model| {
        let both = model.comparison_shown().filter(|both| !both.is_moving())?;
        Some((both.players.each_ref().map(|player| player.time_and_event_count()), both.told.clone()))
    };
    let before = describe_stop(model);
    if let Some(both) = &mut model.run.run_comparison {
        compare_runs::steer(Rc::make_mut(both), &model.run.playback, &Action::GoToStop(direction));
    }
    if before.is_some() && before == describe_stop(model) {
        model.lecture.pass_on(direction);
    }
}
