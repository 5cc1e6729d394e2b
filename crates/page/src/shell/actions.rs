//! The way of an action: it is admitted or refused, ends what is in its way, and goes to its handler.

use crate::activities::{live, puzzles};
use crate::first_screen::stage;
use crate::model::Model;
use crate::model::action::{Action, HistoryAction, PageAction, SeekAction, TimeAction};
use crate::model::inside::InsideAction;
use crate::model::panes::Pane;
use crate::run::{assignment, compare_runs};
use crate::shell::dispatch::dispatch;
use crate::shell::update::finish;
use crate::tools::console::script_runner;
use crate::tools::history;

/// Carries out an action, unless it is refused.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn act(model: &mut Model, mut action: Action) {
    // The class must see a picture before anything changes it.
    let ends_blank = matches!(
        action,
        Action::GoToStop(_)
            | Action::Page(PageAction::Present)
            | Action::Escape
            | Action::Time(TimeAction::PlayOrPause)
    );
    if model.is_blank && ends_blank {
        model.is_blank = false;
        return;
    }
    // A presenter's press passes a comparison, because it may also start the timers, or open another item.
    let is_clicker = (model.lecture.is_on() || model.screen.present) && matches!(action, Action::GoToStop(_));
    if model.comparison_shown().is_some()
        && !is_clicker
        && compare_runs::intercept(&mut model.run.run_comparison, &model.run.playback, &action)
    {
        return;
    }
    // A forbidden action must neither leave an activity nor stop a script.
    if assignment::forbids(model, &action) {
        return;
    }
    // In a round, the arrows act as a clicker.
    if let (Action::Seek(SeekAction::Step(direction)), Some(_)) = (&action, &model.practice) {
        action = Action::GoToStop(*direction);
    }
    if model.shows_puzzles() && puzzles::intercept(model, &action) {
        return finish(model, None);
    }
    let time_use = TimeUse::of(&action);
    // For *Pause*, stopping a script or a skip is all.
    if time_use != TimeUse::None && stop_job(model) && action == Action::Time(TimeAction::PlayOrPause) {
        return;
    }
    prepare(model, &action, time_use);
    if !(model.live.is_some() && live::intercept(model, &action)) {
        dispatch(model, action);
    }
    finish(model, None);
}

/// What an action does with the run's time.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TimeUse {
    None,
    /// It may go to another moment or another run, so a script or a skip must stop first.
    MayMove,
    /// It goes to an event, which the headline then describes.
    GoesToEvent,
    /// It goes to a time without choosing an event, so the headline goes on describing the situation.
    Jumps,
}

impl TimeUse {
    fn of(action: &Action) -> TimeUse {
        match action {
            Action::Seek(SeekAction::Start | SeekAction::Latest | SeekAction::ToTime(_)) => TimeUse::Jumps,
            Action::Seek(_)
            | Action::Inside(InsideAction::Step(_) | InsideAction::Follow(_) | InsideAction::Visit(..)) => {
                TimeUse::GoesToEvent
            }
            Action::Time(TimeAction::PlayOrPause)
            | Action::GoToStop(_)
            | Action::Branch(_)
            | Action::Events(_)
            | Action::Lesson(_)
            | Action::Explain(_) => TimeUse::MayMove,
            _ => TimeUse::None,
        }
    }
}

/// Stops a script or a skip. Returns whether one was under way.
pub(super) fn stop_job(model: &mut Model) -> bool {
    let was_under_way = script_runner::is_running(model) || model.run.stage.skip.take().is_some();
    if was_under_way {
        script_runner::stop(model);
    }
    was_under_way
}

/// Records that the visitor has done something, which ends the idle time and any word that they were typing.
pub(super) fn note_visitor(model: &mut Model) {
    model.run.guide.idle_time = None;
    model.last_key = None;
}

/// Updates what depends only on the kind of an action, before its handler runs.
fn prepare(model: &mut Model, action: &Action, time_use: TimeUse) {
    note_visitor(model);
    if matches!(time_use, TimeUse::GoesToEvent | TimeUse::Jumps) {
        model.run.guide.shows_events = time_use == TimeUse::GoesToEvent;
        model.run.viewport.is_panned = false;
    }
    if matches!(
        action,
        Action::History(HistoryAction::Zoom { .. } | HistoryAction::Pan(_) | HistoryAction::Whole)
    ) && !model.shows_history()
    {
        model.screen.open.set(Pane::History, true);
        history::sync(model, None);
    }
    stage::before_action(&mut model.run.stage, action);
}
