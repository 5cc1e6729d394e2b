//! Takes what the browser reports. Where that means an intent, as a shortcut does, it goes on as an action.

use crate::activities::decide;
use crate::activities::lesson::{preview, results, review};
use crate::base::direction::Direction;
use crate::model::Model;
use crate::model::action::{Action, TimeAction};
use crate::model::input::Input;
use crate::model::keys;
use crate::model::policy::{Delivery, Owner};
use crate::model::presenter::PresenterMsg;
use crate::model::press::KeyPress;
use crate::model::storage::Request;
use crate::shell::actions::{act, note_visitor, stop_job};
use crate::shell::dispatch::update_course;
use crate::shell::update::{changes_panels, finish};
use crate::shell::visit::address;
use crate::shell::{article, typing};
use crate::time::scrubbing;
use crate::tools::find::selection::{changes_highlights, find_by_attribute, find_in_history, select};
use crate::tools::screen;

/// Applies an input, and returns whether more than the ring and the caption must be re-rendered.
///
/// The inputs that are handled right here may come before the last part of the WebAssembly has loaded.
pub(super) fn receive(model: &mut Model, input: Input) -> bool {
    let hovered = match input {
        Input::PointAt(at) => find_by_attribute(model, at),
        Input::Hover { x, y } => find_in_history(model, x, y),
        Input::SmallScreen(is_small) => {
            model.screen.is_small = is_small;
            return false;
        }
        Input::StorageChanged => {
            model.request_storage(Request::Refresh);
            return true;
        }
        Input::PointerMove(_) => return changes_panels(model, |model| update(model, input)),
        _ => {
            update(model, input);
            return true;
        }
    };
    changes_highlights(std::mem::replace(&mut model.run.hovered, hovered), hovered)
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn update(model: &mut Model, input: Input) {
    match input {
        Input::PointerDown { .. }
        | Input::PointerMove(_)
        | Input::PointerUp
        | Input::Pinch { .. }
        | Input::Dragging(true)
        | Input::Grouping(true)
            if !model.policy().has_run() => {}
        Input::Key { press, at } => return press_key(model, &press, at),
        Input::Notes(PresenterMsg::Next) => return act(model, Action::GoToStop(Direction::Onward)),
        Input::Notes(PresenterMsg::Back) => return act(model, Action::GoToStop(Direction::Back)),
        Input::Notes(PresenterMsg::PlayOrPause) => return act(model, TimeAction::PlayOrPause.into()),
        // A request for the notes changes nothing.
        Input::Notes(PresenterMsg::Tell) => {}
        Input::Article(request) => {
            note_visitor(model);
            article::update(model, request);
        }
        Input::PointerDown { x, y } => {
            stop_job(model);
            note_visitor(model);
            scrubbing::press(&mut model.run.viewport, x, y);
        }
        Input::PointerMove(x) => scrubbing::drag(&mut model.run, x),
        Input::PointerUp => {
            if let Some(pressed) = scrubbing::release(&mut model.run) {
                select(&mut model.run, &mut model.screen, Some(pressed));
            }
        }
        Input::PointerCancel => scrubbing::cancel_press(&mut model.run.viewport),
        Input::Pinch { apart, x } => scrubbing::pinch(&mut model.run, apart, x),
        Input::Dragging(is_dragging) => {
            model.run.playback.held = is_dragging;
            if is_dragging {
                note_visitor(model);
            }
        }
        Input::Grouping(is_grouping) => {
            model.screen.parting = is_grouping;
            if is_grouping {
                note_visitor(model);
            }
        }
        Input::Measured { width, height } => model.run.viewport.measure(width, height),
        Input::DarkSystem(is_dark) => model.screen.dark_system = is_dark,
        Input::ReducedMotion(is_reduced) => model.run.playback.still = is_reduced,
        Input::FullyLoaded => model.screen.has_strip = true,
        Input::DialogClosed(dialog) => screen::on_dialog_closed(&mut model.screen, dialog),
        Input::Arrive(fragment, entry) => {
            // Both the place that is left and the one that opens have seen the visitor.
            note_visitor(model);
            address::arrive(model, &fragment, entry);
            note_visitor(model);
        }
        Input::FolderRead(report) => update_course(model, |model| preview::on_folder_read(model, &report)),
        Input::Today(day) => update_course(model, |model| review::begin_day(model, day)),
        Input::JudgeNext => results::judge_next(&mut model.lesson),
        // `receive` handles these.
        Input::PointAt(_) | Input::Hover { .. } | Input::SmallScreen(_) | Input::StorageChanged => {}
    }
    finish(model, None);
}

fn press_key(model: &mut Model, press: &KeyPress, at: f64) {
    if press.key == "Escape" {
        return act(model, screen::message_for_escape(model, press.on));
    }
    if let Some(action) =
        model.practice.as_ref().and_then(|round| decide::controls::translate_key(press, round))
    {
        return act(model, action);
    }
    // A puzzle has no field for words, and a stray key must not leave it.
    if model.policy().owner() == Owner::NoRun {
        let has_clicker = model.screen.present || model.is_blank;
        let presented = keys::message_while_presenting(press, false).filter(|_| has_clicker);
        let shortcut = presented.or_else(|| keys::message_for(press));
        if let Some(action) = shortcut.filter(|action| model.policy().resolve(action) == Ok(Delivery::Now)) {
            act(model, action);
        }
        return;
    }
    model.run.guide.idle_time = None;
    model.run.stage.mistake = None;
    typing::press(model, press, at, act);
    finish(model, None);
}
