//! The way of an action: it is admitted or refused, ends what is in its way, and goes to its handler.

use crate::base::direction::Direction;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::chart::state::ChartAction;
use crate::features::commands::controls;
use crate::features::demo::state::DemoAction;
use crate::features::history;
use crate::features::history::scrubbing::HistoryAction;
use crate::features::inside::state::InsideAction;
use crate::features::lessons::state::LessonAction;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::state::RunsAction;
use crate::features::runs::storage::backup;
use crate::features::share::assignment;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction, TimeAction};
use crate::model::activity::Move;
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::panes::Pane;
use crate::model::policy::{Delivery, Refusal};
use crate::recording::link::locks::Lock;
use crate::shell::dispatch::dispatch;
use crate::shell::model::Model;
use crate::shell::update::finish;
use crate::timeline::Timeline;

/// Carries out an action, unless it is refused.
pub(super) fn act(model: &mut Model, action: Action) {
    let action = interpret(&model.page(), action);
    // Views send these by themselves when they appear.
    if !matches!(action, Action::Practice(PracticeAction::LoadMissed) | Action::Demo(DemoAction::Opened)) {
        model.visit.stop_waiting();
    }
    // The class must see a picture before anything changes it.
    let ends_blank = matches!(
        action,
        Action::GoToStop(_)
            | Action::Page(PageAction::Present)
            | Action::Escape
            | Action::Time(TimeAction::PlayOrPause)
    );
    if model.place.screen.is_blank && ends_blank {
        model.place.screen.is_blank = false;
        return;
    }
    let has_run = model.page().policy().has_run();
    let resolved = model.page().policy().resolve(&action);
    match resolved {
        Ok(Delivery::Now | Delivery::InTurn | Delivery::ToRealServers) => {}
        Ok(Delivery::ToComparison) => {
            model.with_run(|run, _, _| run.compare.steer(&run.timeline, &action));
            return;
        }
        Ok(Delivery::AfterGoingHome) => {
            model.go(Move::Home);
            model.place.screen.close_library();
            return act(model, action);
        }
        // Each statement is resolved again when it is run, so that *Commands* lists the refusal under its line.
        Err(refusal)
            if has_run && matches!(action, Action::Command(_)) && refusal != Refusal::Lock(Lock::Console) => {
        }
        Err(refusal) => {
            // The view has emptied the field at Enter.
            model.effects.extend(matches!(action, Action::Command(_)).then_some(Effect::FillLine));
            return assignment::show_refusal(&mut model.place.screen.notice, refusal);
        }
    }
    let time_use = TimeUse::of(&action);
    // While the run is paused, stopping a script or a skip is all that the button does.
    if time_use != TimeUse::None
        && model.try_with_run(|run, _, _| stop_job(&mut run.timeline)).unwrap_or_default()
        && action == Action::Time(TimeAction::PlayOrPause)
        && !model.page().is_playing()
    {
        return;
    }
    prepare(model, &action, time_use);
    dispatch(model, action);
    finish(model, None);
}

/// Replaces an action that means something else here, or with this content.
fn interpret(page: &Page, action: Action) -> Action {
    match action {
        // In a round, the arrows act as a clicker.
        Action::Seek(SeekAction::Step(direction)) if page.practice().is_some() => Action::GoToStop(direction),
        Action::Lesson(LessonAction::Next) if page.shows_puzzles() => Action::GoToStop(Direction::Onward),
        Action::Lesson(LessonAction::Back) if page.shows_puzzles() => Action::GoToStop(Direction::Back),
        Action::Open(
            OpenAction::Text { name, text: Ok(text) } | OpenAction::File { name, text: Ok(text) },
        ) if backup::has_header(&text) => RunsAction::MergeBackup { name, text }.into(),
        other => other,
    }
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
            Action::Seek(SeekAction::Start | SeekAction::Latest | SeekAction::ToTime(_))
            | Action::Chart(ChartAction::Pick(_) | ChartAction::PickOutage(_)) => TimeUse::Jumps,
            Action::Seek(_)
            | Action::Inside(InsideAction::Step(_) | InsideAction::Follow(_) | InsideAction::Visit(..)) => {
                TimeUse::GoesToEvent
            }
            Action::Lesson(LessonAction::SwitchProse | LessonAction::UnfoldLogs) => TimeUse::None,
            Action::Time(TimeAction::PlayOrPause)
            | Action::GoToStop(_)
            | Action::Branch(_)
            | Action::Events(_)
            | Action::Lesson(_)
            | Action::Marks(MarksAction::Show(_))
            | Action::Explain(_) => TimeUse::MayMove,
            _ => TimeUse::None,
        }
    }
}

/// Stops a script or a skip. Returns whether one was under way.
pub(super) fn stop_job(timeline: &mut Timeline) -> bool {
    let was_under_way = timeline.runs_script() || timeline.take_skip().is_some();
    if was_under_way {
        timeline.stop_script();
    }
    was_under_way
}

/// Records that the visitor has done something, which ends the idle time and any word that they were typing.
pub(super) fn note_visitor(model: &mut Model) {
    model.with_run(|run, _, _| run.guide.end_idle_time());
    model.last_key = None;
}

/// Updates what depends only on the kind of an action, before its handler runs.
fn prepare(model: &mut Model, action: &Action, time_use: TimeUse) {
    note_visitor(model);
    if matches!(time_use, TimeUse::GoesToEvent | TimeUse::Jumps) {
        model.with_run(|run, _, _| {
            run.timeline.set_shows_event(time_use == TimeUse::GoesToEvent);
            run.viewport.return_to_playhead();
        });
    }
    if matches!(
        action,
        Action::History(HistoryAction::Zoom { .. } | HistoryAction::Pan(_) | HistoryAction::Whole)
    ) && !model.page().shows_history()
    {
        model.place.screen.open.set(Pane::History, true);
        model.with_run(|run, role, cx| history::sync(run, role, cx, None));
    }
    model.with_run(|run, _, _| controls::before_action(&mut run.commands, action));
}
