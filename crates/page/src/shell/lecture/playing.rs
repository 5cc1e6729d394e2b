//! Leads from one item of a lecture to the next.
//!
//! Each item takes over the place of the item before. So the whole lecture has one entry in the browser's history, and
//! leaving any item returns to where the lecture began.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::compare;
use crate::features::compare::state::OtherRun;
use crate::features::lecture::item::Item;
use crate::features::lecture::items;
use crate::features::lecture::plan;
use crate::features::lecture::state::{Arrival, Cursor, LectureAction};
use crate::features::lessons::link::Link;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{show, steps};
use crate::features::runs::pending::Request;
use crate::features::story::notes;
use crate::features::{puzzles, story};
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, PlaceId, Role};
use crate::model::context::Context;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::{ActivityRef, Page};
use crate::model::route::Target;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::raft::Time;
use crate::recording::link::locks::Lock;
use crate::shell::course::{opening, preview};
use crate::shell::model::Model;
use crate::shell::{exercises, saving, sharing};
use crate::stored::comparison::{ComparisonBookmark, StoredOtherRun, StoredStop, StoredView};
use crate::words::language::phrase;

/// Presents a plan from its first item, or from the step that the address names.
pub(crate) fn present_plan(model: &mut Model, minutes: u8, step: Option<Link>) {
    let list = plan::list_items(minutes);
    let wanted = step.map_or_else(|| list[0].clone(), |link| Item::of_address(&link.fragment()));
    let cursor = Cursor::new(Some(minutes), list[wanted.find_in(&list).unwrap_or(0)].clone());
    if let Some(target) = items::find_target(&wanted) {
        open_target(model, target, Arrival { cursor, direction: Direction::Onward, is_start: true });
    }
}

/// Presents the visitor's lecture from this position.
pub fn present(model: &mut Model, position: usize) {
    match model
        .visitor
        .lecture
        .items
        .iter()
        .skip(position)
        .find(|item| can_open(&model.page(), item))
        .cloned()
    {
        Some(item) => open(
            model,
            Arrival { cursor: Cursor::new(None, item), direction: Direction::Onward, is_start: true },
        ),
        None => model.place.lecture.status = phrase!("lecture.nothing").to_string(),
    }
}

/// Returns the item at which the latest lecture was left, with its position and the number of all items. Returns `None` if
/// no lecture has got beyond its first item, or the item was removed.
pub fn find_latest(page: &Page) -> Option<(Cursor, usize, usize)> {
    let cursor = page.services.pending.lecture_place.clone()?;
    let list = cursor.plan.map_or_else(|| page.visitor.lecture.items.clone(), plan::list_items);
    let position = cursor.item.find_in(&list)?;
    Some((cursor, position, list.len()))
}

pub fn resume(model: &mut Model) {
    if let Some((cursor, ..)) = find_latest(&model.page()) {
        open(model, Arrival { cursor, direction: Direction::Onward, is_start: true });
    }
}

/// Opens the item at this position, or else the next one that can be opened.
pub fn jump(model: &mut Model, position: usize, direction: Direction) {
    let item =
        model.page().lecture_list().iter().skip(position).find(|item| can_open(&model.page(), item)).cloned();
    let plan = model.place.lecture.plan();
    match item {
        Some(item) => open(model, Arrival { cursor: Cursor::new(plan, item), direction, is_start: false }),
        None => offer_to_finish(model),
    }
}

/// Says that the lecture has ended. It takes a button to leave, so that one press too many on a clicker does no harm.
pub(crate) fn offer_to_finish(model: &mut Model) {
    let text = phrase!("lecture.end").to_string();
    model.place.screen.notice =
        Some(Notice::new(text, phrase!("lesson.finish").text(), LectureAction::Finish.into()));
}

/// Returns whether a notice says that the lecture has ended.
pub fn is_about_end(notice: &Notice) -> bool {
    matches!(&notice.offer, Some((_, Action::Lecture(msg))) if matches!(**msg, LectureAction::Finish))
}

pub fn finish(model: &mut Model) {
    model.visit.continue_lecture(None);
    model.go(Move::Leave);
    model.set_presenting(false);
}

fn can_open(page: &Page, item: &Item) -> bool {
    let replaces_run =
        matches!(items::find_target(item), None | Some(Target::Scenario(_) | Target::Situation(_)));
    items::find_title(page, item).is_some() && !(replaces_run && page.visitor.locks.has(Lock::Settings))
}

/// Goes to the neighbouring item. From a detour, *Back* returns to the item at which the detour began.
fn turn(model: &mut Model, direction: Direction) {
    let Some(position) = model.page().lecture_position() else { return };
    let list = model.page().lecture_list().into_owned();
    let is_detour = items::find_shown(&model.page())
        .is_some_and(|shown| list.iter().all(|it| it.subject != shown.subject));
    match direction {
        Direction::Onward => jump(model, position + 1, direction),
        Direction::Back if is_detour => jump(model, position, Direction::Onward),
        Direction::Back => {
            if let Some(earlier) = list[..position].iter().rposition(|item| can_open(&model.page(), item)) {
                jump(model, earlier, direction);
            }
        }
    }
}

fn open(model: &mut Model, arrival: Arrival) {
    if let Some(target) = items::find_target(&arrival.cursor.item) {
        open_target(model, target, arrival);
    } else if let Some(name) = arrival.cursor.item.run_name() {
        saving::schedule_save(model);
        model.effects.push(Effect::FetchRun(name.into()));
        model.place.lecture.fetching = Some(arrival);
    }
}

fn open_target(model: &mut Model, target: Target, arrival: Arrival) {
    preview::close(model);
    let previous = model.visit.place();
    // From step to step, the loaded lesson stays. All else begins afresh, even a case or a puzzle that is open already.
    match target {
        Target::Lesson { link, .. } => {
            let stays = model.page().lesson().is_some_and(|lesson| lesson.is_in_lecture)
                && model.place.lecture.plan() == arrival.cursor.plan;
            if stays || model.open(Activity::Loading(Rc::new(LessonState::new(link.clone())))) {
                arrive(model, arrival, previous);
                model.with_lesson(|lesson, run, cx| steps::go_on_to(lesson, run, cx, link));
            }
            return;
        }
        Target::Round(source) => exercises::start_round(model, source),
        Target::Puzzle(number) => {
            _ = model.open(Activity::Puzzle(puzzles::start(puzzles::practise(number.unwrap_or(1)))))
        }
        Target::Logs(table) => {
            _ = model.open(Activity::Puzzle(puzzles::start(puzzles::read_address(&table))))
        }
        // A scenario or a situation says itself why it doesn't open.
        other => _ = sharing::open_target(model, other),
    }
    if model.visit.place() != previous {
        arrive(model, arrival, previous);
    }
}

/// Makes the place that has just been opened the current item. `previous` is the place that was open before.
pub fn arrive(model: &mut Model, Arrival { cursor, direction, is_start }: Arrival, previous: PlaceId) {
    model.visit.continue_lecture((!is_start).then_some(previous));
    let place = Cursor::new(cursor.plan, cursor.item.clone());
    model.place.lecture.cursor = Some(cursor);
    // A lecture that is started by mistake doesn't erase the place.
    if direction == Direction::Back || model.page().lecture_position().is_some_and(|position| position > 0) {
        model.request_storage(Request::SaveLecturePlace(place));
    }
    model.place.lecture.entering = Some(direction);
    inform_lesson(model);
    if is_start {
        model.set_presenting(true);
        model.effects.push(Effect::Paint);
    }
}

/// Brings the lecture up to date after a message.
pub fn sync(model: &mut Model) {
    let is_opening_screen = matches!(model.page().role(), Some(Role::FreePlay))
        && model.place.screen.dialog.is_none()
        && !model.surface.is_presenting;
    if model.place.lecture.is_on() || !is_opening_screen {
        sync_cursor(model);
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn sync_cursor(model: &mut Model) {
    if !model.surface.is_embedded && !std::mem::replace(&mut model.visitor.lecture.is_requested, true) {
        model.request_storage(Request::Refresh);
    }
    if let Some(direction) = model.place.lecture.passed_press.take() {
        turn(model, direction);
    }
    let is_loading = model.page().lesson().is_some_and(|lesson| steps::pending_file(lesson).is_some())
        || model.page().practice().is_some_and(|round| round.shown.is_none());
    if let Some(direction) = model.place.lecture.entering.take_if(|_| !is_loading) {
        enter(model, direction);
    }
    move_to_shown(model);
    inform_lesson(model);
    let shows_list = model.place.lecture.is_on() || model.place.screen.library_tab().is_some();
    if shows_list && model.visitor.lecture.items.iter().any(|item| item.run_name().is_none()) {
        opening::request_index(model);
    }
}

/// Moves the cursor to an item that the visitor has reached by another way. Presenting a listed run joins the lecture.
fn move_to_shown(model: &mut Model) {
    let Some(shown) = items::find_shown(&model.page()) else { return };
    let has_moved = match &model.place.lecture.cursor {
        Some(cursor) => cursor.item.run_name().is_none() && cursor.item.subject != shown.subject,
        None => model.surface.is_presenting && shown.run_name().is_some(),
    };
    if has_moved && shown.find_in(&model.page().lecture_list()).is_some() {
        let recorded_until =
            shown.run_name().and(model.place.activity.run()).map(|run| run.timeline.latest());
        model.place.lecture.cursor =
            Some(Cursor { recorded_until, ..Cursor::new(model.place.lecture.plan(), shown) });
    }
}

/// Copies what a lesson's views need to know about the lecture. The run of a puzzle is no item, and leads back to its puzzle.
fn inform_lesson(model: &mut Model) {
    let page = model.page();
    let Some(lesson) = page.lesson() else { return };
    let is_item = page.lecture.is_on() && lesson.puzzle.is_none();
    let ends_plan =
        page.lecture.plan().is_some() && page.lecture_position() == Some(page.lecture_list().len() - 1);
    if (lesson.is_in_lecture, lesson.ends_plan) != (is_item, ends_plan)
        && let Some(lesson) = model.place.activity.lesson_mut()
    {
        lesson.is_in_lecture = is_item;
        lesson.ends_plan = ends_plan;
    }
}

/// Shows the first stop of an item that has loaded, or its last stop if the clicker went back.
fn enter(model: &mut Model, direction: Direction) {
    let Some(change) = model.place.lecture.cursor.as_ref().map(|cursor| cursor.item.change.clone()) else {
        return;
    };
    let shows_answer = direction == Direction::Back && !model.visitor.locks.has(Lock::Solutions);
    let page = model.page();
    match page.activity {
        ActivityRef::Run(run, Role::FreePlay | Role::Story(_)) => {
            let latest = run.timeline.latest();
            model.place.lecture.cursor.iter_mut().for_each(|cursor| cursor.recorded_until = Some(latest));
            model.with_run(|run, role, cx| enter_run(run, role, cx, direction));
        }
        ActivityRef::Run(_, Role::Lesson(_)) if !change.is_empty() => {
            model.with_run(|run, _, _| show::finish(run))
        }
        ActivityRef::Run(_, Role::Lesson(_)) if shows_answer => model.with_lesson(steps::show_outcome),
        ActivityRef::Practice(_) if shows_answer => exercises::turn(model, Direction::Onward),
        ActivityRef::Puzzle(_) if shows_answer => exercises::with_puzzle(model, puzzles::show_last_answer),
        ActivityRef::Run(_, Role::Lesson(_) | Role::Live)
        | ActivityRef::Loading(_)
        | ActivityRef::Connecting
        | ActivityRef::Practice(_)
        | ActivityRef::Puzzle(_) => {}
    }
    if !change.is_empty() && !model.page().shows_puzzles() {
        let stop = match direction {
            Direction::Onward => StoredStop::Beginning,
            Direction::Back => StoredStop::Time { at: Time(u64::MAX), sentences: [None, None] },
        };
        let other = OtherRun::from_change(&change).into();
        let comparison = ComparisonBookmark { other, stop, view: StoredView::Rings, what_if: None };
        model.with_run(|run, role, cx| compare::bookmark::restore(run, role, cx, &comparison));
        if model.place.screen.dialog != Some(Dialog::Comparison)
            && matches!(comparison.other, StoredOtherRun::Branches(..))
        {
            model.place.screen.notice =
                Some(Notice { text: phrase!("compare.no_branch").to_string(), offer: None });
        }
    }
}

fn enter_run(run: &mut Run, role: &mut Role, cx: &mut Context, direction: Direction) {
    match (direction, notes::slide(run).count) {
        (Direction::Onward, 0) => notes::go_to_number(run, 0),
        (Direction::Back, 0) => run.timeline.go_to_latest(),
        (Direction::Onward, _) => story::go_to_stop(run, role, cx, notes::first_stop(&cx.page(run, role))),
        (Direction::Back, count) => story::go_to_stop(run, role, cx, count),
    }
}

pub(crate) fn go_to_compared_stop(run: &mut Run, role: &Role, cx: &mut Context, number: usize) {
    let Some(mut comparison) = cx.page(run, role).comparison_shown().map(compare::bookmark::write) else {
        return;
    };
    comparison.what_if = None;
    comparison.stop = number.checked_sub(1).map_or(StoredStop::Beginning, StoredStop::Caption);
    compare::bookmark::restore(run, role, cx, &comparison);
}
