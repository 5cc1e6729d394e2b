//! Makes the browser's Back and Forward buttons lead out of lessons, challenges and scenarios, and into them again.
//!
//! Each of those gets one entry in the browser's history, and its steps replace that entry's address. The browser reports
//! only the address that it has gone to, so [`Home`] remembers what the page showed there.

use crate::ui::state::lesson::effects::LessonEffect;
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::opening::{self, LESSONS_FRAGMENT};
use crate::ui::state::lesson::results::VERIFY_FRAGMENT;
use crate::ui::state::lesson::update::{DAILY_FRAGMENT, LessonMsg};
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::run::runs::{self, RunsMsg};
use crate::ui::state::run::{assignment, scenario, sharing};
use crate::ui::state::screen;
use crate::ui::state::types::screen::Home;
use crate::ui::state::types::stage::StageMsg;

/// Prepares the way back, if `msg` opens a lesson, a challenge or a scenario.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn before_message(model: &mut Model, msg: &Msg) {
    let lesson = new_lesson_address(model, msg);
    let may_depart = lesson.is_some()
        || matches!(
            msg,
            Msg::Linked(_) | Msg::Runs(RunsMsg::Scenario(_)) | Msg::Stage(StageMsg::OpenEnding(_))
        );
    if may_depart && !is_away(model) {
        let screen = &model.screen;
        model.screen.home = Some(Home {
            tool: screen.tool(),
            shelf: screen.shelf(),
            is_presenting: screen.present,
            has_own_run: runs::needs_saving(model),
        });
    }
    // While the open run can't be saved, no lesson opens.
    if model.runs.trouble.is_some() {
        return;
    }
    let opens_lesson = lesson.is_some() || matches!(msg, Msg::Linked(to) if Link::read(to).is_some());
    if let Some(address) = lesson {
        model.errands.push(SideEffect::PushAddress(assignment::append_locks(&address, model.locks)));
    }
    // The lesson must set the visitor's own run aside, and not the scenario's.
    if opens_lesson && model.guide.unmodified_scenario().is_some() {
        scenario::leave(model);
    }
}

/// Returns the address of the lesson, challenge or results that a button opens; `None` if `msg` opens nothing new.
fn new_lesson_address(model: &Model, msg: &Msg) -> Option<String> {
    let learning = &model.learning;
    if let Msg::Learn(LessonMsg::Open(link)) = msg {
        learning.link.as_ref().is_none_or(|open| open.file != link.file).then(|| link.fragment())
    } else if let Msg::Learn(LessonMsg::OpenReview) = msg {
        Some(Link::lesson(&learning.review_state.review.as_ref()?.lesson.id, None).fragment())
    } else if let Msg::Learn(LessonMsg::ShowResults(_)) = msg {
        learning.results.is_none().then(|| VERIFY_FRAGMENT.into())
    } else {
        matches!(msg, Msg::Learn(LessonMsg::OpenDaily)).then(|| DAILY_FRAGMENT.into())
    }
}

/// Returns whether something with an address of its own covers the visitor's run.
fn is_away(model: &Model) -> bool {
    let learning = &model.learning;
    learning.link.is_some()
        || learning.results.is_some()
        || model.guide.scenario.is_some()
        || model.puzzles.is_some()
}

/// Shows what belongs to the address that the browser has gone to.
pub(crate) fn open_address(model: &mut Model, fragment: &str) {
    model.screen.dialog = None;
    let is_list = fragment.split('&').next() == Some(LESSONS_FRAGMENT);
    let is_home = is_away(model) && fragment == model.screen.home_fragment;
    // Opening a run's link again would hide what the visitor has done to that run.
    let keeps_run =
        is_home && !is_list && model.live.is_none() && model.screen.home.is_some_and(|home| home.has_own_run);
    if fragment.is_empty() || is_home || is_list && is_away(model) {
        return_home(model);
    }
    if !fragment.is_empty() {
        // Leaving a lesson clears the address, but this address isn't the lesson's.
        model.errands.retain(|effect| !matches!(effect, SideEffect::Learn(LessonEffect::Address(_))));
        if !keeps_run {
            sharing::open(model, fragment);
        }
    }
    remember_address(model, fragment);
}

/// Remembers the address that has just been opened, if it is one to return to.
pub(crate) fn remember_address(model: &mut Model, fragment: &str) {
    if !is_away(model) {
        model.screen.home_fragment = fragment.into();
    }
}

/// Leaves the lesson or scenario, and brings back the run, the tool and the library from before.
fn return_home(model: &mut Model) {
    let home = model.screen.home.take();
    // A lecture plan starts the presenter view by itself.
    if model.learning.plan.is_some() && model.screen.present && home.is_none_or(|home| !home.is_presenting) {
        screen::toggle_presenting(model);
    }
    opening::leave(model);
    scenario::leave(model);
    if let Some(home) = home.filter(|home| home.is_presenting == model.screen.present) {
        match home.tool {
            Some(tool) => model.screen.open_tool(tool),
            None => model.screen.close_tool(),
        }
        if let Some(shelf) = home.shelf {
            model.screen.open_library(shelf);
        }
    }
}
