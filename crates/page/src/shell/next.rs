//! Decides what *Next* and *Back* do, whether they come from a key, a button or the notes window.

use crate::base::direction::Direction;
use crate::features::article;
use crate::features::commands::action::Command;
use crate::features::guide::stops;
use crate::features::guide::stops::state::Stops;
use crate::features::inside::state::InsideAction;
use crate::features::lecture::playing;
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::{self, LessonAction};
use crate::features::screen::layers::{self, Layer};
use crate::features::script;
use crate::features::script::state::ScriptAction;
use crate::features::stage::timers;
use crate::features::story;
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Narrator;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::shell::exercises;
use crate::shell::model::Model;

/// Goes to the next or previous stop. At the end of a lesson or a scenario, returns the message of the button that the
/// guide shows in place of *Next*, for the caller to apply.
pub fn turn(model: &mut Model, direction: Direction) -> Option<Action> {
    model.place.screen.notice.take_if(|notice| playing::is_about_end(notice));
    if direction == Direction::Onward
        && model.surface.has_clicker()
        && model.try_with_run(timers::start_if_needed).unwrap_or_default()
    {
        return None;
    }
    let layer = layers::find_for_clicker(&model.page(), direction);
    let narrator = model.page().layout().narrator;
    if layer == Some(Layer::Comparison) {
        model.with_run(|run, _, cx| run.compare.turn(&run.timeline, cx, direction));
    } else if layer == Some(Layer::Tool) {
        model.with_run(|run, _, cx| run.step_inside(cx.screen).update(InsideAction::Step(direction)));
    } else if matches!(narrator, Some(Narrator::Puzzle | Narrator::Case)) {
        model.with_activity(|activity, cx| exercises::turn(activity, cx, direction));
    } else if let Some(key) =
        model.page().with_run().and_then(|page| article::find_unused_page_key(&page, direction))
    {
        article::pass_key(&mut model.surface.article, key);
    } else if let Some(request) = model
        .page()
        .with_run()
        .filter(|_| direction == Direction::Onward)
        .and_then(|page| lessons::requests::find_postponed(page.lesson()?, &page.run.timeline))
    {
        return Some(Command::Pressed(request).into());
    } else if model.page().with_run().and_then(|page| story::find_way_back(&page)).is_some() {
        model.with_run(|run, role, cx| story::go(run, role, cx, direction));
    } else if let Some(msg) = model
        .page()
        .with_run()
        .and_then(|page| find_final_message(&page, narrator))
        .filter(|_| direction == Direction::Onward)
    {
        if msg != LectureAction::Finish.into() {
            return Some(msg);
        }
        model.place.screen.notice = Some(playing::announce_end());
    } else if narrator == Some(Narrator::Lesson) {
        return Some(match direction {
            Direction::Onward => LessonAction::Next.into(),
            Direction::Back => LessonAction::Back.into(),
        });
    } else {
        model.with_run(|run, role, cx| turn_in_run(run, role, cx, direction));
    }
    None
}

/// Returns the message of the guide's button for going on; `None` if that button is the ordinary *Next*.
fn find_final_message(page: &RunPage, narrator: Option<Narrator>) -> Option<Action> {
    let Stops { next, .. } = match narrator? {
        Narrator::Lesson => stops::lesson::of(
            page.lesson()?,
            &page.visitor.course,
            lessons::show::is_under_way(page.run),
            page.surface.asks_class(),
        ),
        Narrator::Notes => stops::of_notes(page).0,
        Narrator::Card | Narrator::Script | Narrator::Puzzle | Narrator::Case => return None,
    };
    next.msg.filter(|msg| !matches!(msg, Action::GoToStop(_)))
}

fn turn_in_run(run: &mut Run, role: &mut Role, cx: &mut Context, direction: Direction) {
    let has_line =
        run.script.as_ref().is_some_and(|script| script.next().is_some() && !run.timeline.runs_script());
    match direction {
        // Nothing comes after the present of real servers.
        Direction::Onward if run.timeline.is_live() => {}
        Direction::Onward if has_line => script::update(run, role, cx, ScriptAction::Next),
        Direction::Onward | Direction::Back => story::go(run, role, cx, direction),
    }
}
