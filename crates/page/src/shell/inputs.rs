//! Takes what the browser reports. Where that means an intent, as a shortcut does, it goes on as an action.

use crate::base::direction::Direction;
use crate::features::be_a_server::controls;
use crate::features::history::scrubbing;
use crate::features::inspector::selection::{changes_highlights, find_by_attribute, find_in_history, select};
use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::lessons::course::{review, students};
use crate::features::platform;
use crate::features::result_codes;
use crate::features::runs::pending::Request;
use crate::features::screen::{self, layers};
use crate::model::action::{Action, TimeAction};
use crate::model::input::Input;
use crate::model::keys;
use crate::model::policy::{Delivery, Owner};
use crate::model::press::KeyPress;
use crate::shell::actions::{act, note_visitor, stop_job};
use crate::shell::dispatch::update_course;
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::shell::update::{changes_panels, finish};
use crate::shell::visit::address;
use crate::shell::{article, typing};

/// Applies an input, and returns whether more than the ring and the caption must be re-rendered.
///
/// The inputs that are handled right here may come before the last part of the WebAssembly has loaded.
pub(super) fn receive(model: &mut Model, input: Input) -> bool {
    let hovered = match input {
        Input::PointAt(at) => model.activity().run().and_then(|run| find_by_attribute(run, at)),
        Input::Hover { x, y } => model.activity().run().and_then(|run| find_in_history(run, x, y)),
        Input::SmallScreen(is_small) => {
            model.surface.is_small = is_small;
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
    model
        .place
        .activity
        .run_mut()
        .is_some_and(|run| changes_highlights(std::mem::replace(&mut run.hovered, hovered), hovered))
}

fn update(model: &mut Model, input: Input) {
    if matches!(
        input,
        Input::Key { .. }
            | Input::Article(_)
            | Input::PointerDown { .. }
            | Input::Dragging(true)
            | Input::Grouping(true)
            | Input::Arrive(..)
    ) {
        model.visit.stop_waiting();
    }
    match input {
        Input::PointerDown { .. }
        | Input::PointerMove(_)
        | Input::PointerUp
        | Input::Pinch { .. }
        | Input::Dragging(true)
        | Input::Grouping(true)
            if !model.page().policy().has_run() => {}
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
            model.try_with_run(|run, _, _| stop_job(&mut run.timeline));
            note_visitor(model);
            model.with_run(|run, _, _| scrubbing::press(&mut run.viewport, x, y));
        }
        Input::PointerMove(x) => {
            model.with_run(|run, _, _| scrubbing::drag(&mut run.viewport, &mut run.timeline, x))
        }
        Input::PointerUp => model.with_run(|run, _, cx| {
            if let Some(pressed) = scrubbing::release(&mut run.viewport, &mut run.timeline) {
                select(run, cx, Some(pressed));
            }
        }),
        Input::PointerCancel => model.with_run(|run, _, _| scrubbing::cancel_press(&mut run.viewport)),
        Input::Pinch { apart, x } => model.with_run(|run, _, _| {
            scrubbing::pinch(&mut run.viewport, &run.timeline, &mut run.hovered, apart, x)
        }),
        Input::Dragging(is_dragging) => {
            model.with_run(|run, _, _| run.timeline.playback_mut().held = is_dragging);
            if is_dragging {
                note_visitor(model);
            }
        }
        Input::Grouping(is_grouping) => {
            model.place.screen.parting = is_grouping;
            if is_grouping {
                note_visitor(model);
            }
        }
        Input::Measured { width, height } => {
            model.surface.history_size =
                (width > 0.0 && height > 0.0).then_some((width, height)).or(model.surface.history_size);
            model.with_run(|run, _, _| run.viewport.measure(width, height));
        }
        Input::DarkSystem(is_dark) => model.surface.has_dark_system = is_dark,
        Input::ReducedMotion(is_reduced) => {
            model.surface.reduces_motion = is_reduced;
            model.with_run(|run, _, _| run.timeline.playback_mut().reduced_motion = is_reduced);
        }
        Input::FullyLoaded => model.surface.has_strip = true,
        Input::DialogClosed(dialog) => screen::on_dialog_closed(&mut model.place.screen, dialog),
        Input::Arrive(fragment, entry) => {
            // Both the place that is left and the one that opens have seen the visitor.
            note_visitor(model);
            address::arrive(model, &fragment, entry);
            note_visitor(model);
        }
        Input::FolderRead(report) => update_course(model, |model| drafts::on_folder_read(model, &report)),
        Input::Today(day) => {
            update_course(model, |model| model.with_course(|course, cx| review::begin_day(course, cx, day)))
        }
        Input::HomeworkShown(random) => model.effects.push(students::load(&model.visitor.course, random)),
        Input::Platform(msg) => {
            let mut state = std::mem::take(&mut model.visitor.platform);
            model.with_course(|course, cx| platform::receive(&mut state, course, cx, msg));
            model.visitor.platform = state;
        }
        Input::JudgeNext => result_codes::judge_next(
            &mut model.visitor.marking,
            &model.visitor.course,
            model.services.stopwatch,
        ),
        // `receive` handles these.
        Input::PointAt(_) | Input::Hover { .. } | Input::SmallScreen(_) | Input::StorageChanged => {}
    }
    finish(model, None);
}

fn press_key(model: &mut Model, press: &KeyPress, at: f64) {
    if press.key == "Escape" {
        return act(model, layers::message_for_escape(&model.page(), press.on));
    }
    if let Some(action) = model.page().practice().and_then(|round| controls::translate_key(press, round)) {
        return act(model, action);
    }
    // A puzzle has no field for words, and a stray key must not leave it.
    if model.page().policy().owner() == Owner::NoRun {
        let has_clicker = model.page().takes_clicker_keys();
        let presented = keys::message_while_presenting(press, false).filter(|_| has_clicker);
        let shortcut = presented.or_else(|| keys::message_for(press));
        if let Some(action) =
            shortcut.filter(|action| model.page().policy().resolve(action) == Ok(Delivery::Now))
        {
            act(model, action);
        }
        return;
    }
    model.with_run(|run, _, _| {
        run.guide.end_idle_time();
        run.commands.dismiss_mistake();
    });
    typing::press(model, press, at, act);
    finish(model, None);
}
