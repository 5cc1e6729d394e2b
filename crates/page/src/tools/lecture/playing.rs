//! Leads from one item of a lecture to the next.
//!
//! Each item takes over the place of the item before. So the whole lecture has one entry in the browser's history, and
//! leaving any item returns to where the lecture began.

use std::rc::Rc;

use super::items;
use crate::activities::lesson::{opening, preview, show, steps};
use crate::activities::{decide, puzzles, story};
use crate::base::direction::Direction;
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, PlaceId};
use crate::model::compare_runs::OtherRun;
use crate::model::lecture::item::Item;
use crate::model::lecture::{Arrival, Cursor, LectureAction};
use crate::model::lesson::link::Link;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::storage::Request;
use crate::model::time::playback::Pause;
use crate::model::{Model, plan};
use crate::raft::Time;
use crate::recording::link::locks::Lock;
use crate::run::{autosave, compare_runs};
use crate::stored::comparison::{ComparisonBookmark, StoredOtherRun, StoredStop, StoredView};
use crate::time::notes;
use crate::tools::route::Target;
use crate::tools::sharing;
use crate::words::language::phrase;

/// Presents a plan from its first item, or from the step that the address names.
pub fn present_plan(model: &mut Model, minutes: u8, step: Option<Link>) {
    let list = plan::list_items(minutes);
    let wanted = step.map_or_else(|| list[0].clone(), |link| Item::of_address(&link.fragment()));
    let cursor = Cursor::new(Some(minutes), list[wanted.find_in(&list).unwrap_or(0)].clone());
    if let Some(target) = items::find_target(&wanted) {
        open_target(model, target, Arrival { cursor, direction: Direction::Onward, is_start: true });
    }
}

/// Presents the visitor's lecture from this position.
pub(super) fn present(model: &mut Model, position: usize) {
    match model.lecture.items.iter().skip(position).find(|item| can_open(model, item)).cloned() {
        Some(item) => open(
            model,
            Arrival { cursor: Cursor::new(None, item), direction: Direction::Onward, is_start: true },
        ),
        None => model.lecture.status = phrase!("lecture.nothing").to_string(),
    }
}

/// Returns the item at which the latest lecture was left, with its position and the number of all items. Returns `None` if
/// no lecture has got beyond its first item, or the item was removed.
pub fn find_latest(model: &Model) -> Option<(Cursor, usize, usize)> {
    let cursor = model.pending.lecture_place.clone()?;
    let list = cursor.plan.map_or_else(|| model.lecture.items.clone(), plan::list_items);
    let position = cursor.item.find_in(&list)?;
    Some((cursor, position, list.len()))
}

pub(super) fn resume(model: &mut Model) {
    if let Some((cursor, ..)) = find_latest(model) {
        open(model, Arrival { cursor, direction: Direction::Onward, is_start: true });
    }
}

/// Opens the item at this position, or else the next one that can be opened.
pub(super) fn jump(model: &mut Model, position: usize, direction: Direction) {
    let item = model.lecture.list().iter().skip(position).find(|item| can_open(model, item)).cloned();
    let plan = model.lecture.plan();
    match item {
        Some(item) => open(model, Arrival { cursor: Cursor::new(plan, item), direction, is_start: false }),
        None => {
            let text = phrase!("lecture.end").to_string();
            model.notice =
                Some(Notice::new(text, phrase!("lesson.finish").text(), LectureAction::Finish.into()));
        }
    }
}

/// Returns whether a notice says that the lecture has ended.
pub fn is_about_end(notice: &Notice) -> bool {
    matches!(&notice.offer, Some((_, Action::Lecture(msg))) if matches!(**msg, LectureAction::Finish))
}

pub(super) fn finish(model: &mut Model) {
    model.visit.continue_lecture(None);
    model.go(Move::Leave);
    model.screen.set_presenting(false);
}

fn can_open(model: &Model, item: &Item) -> bool {
    let replaces_run =
        matches!(items::find_target(item), None | Some(Target::Scenario(_) | Target::Situation(_)));
    items::find_title(model, item).is_some() && !(replaces_run && model.locks.has(Lock::Settings))
}

/// Goes to the neighbouring item. From a detour, *Back* returns to the item at which the detour began.
fn turn(model: &mut Model, direction: Direction) {
    let Some(position) = model.lecture.position() else { return };
    let list = model.lecture.list().into_owned();
    let is_detour =
        items::find_shown(model).is_some_and(|shown| list.iter().all(|it| it.subject != shown.subject));
    match direction {
        Direction::Onward => jump(model, position + 1, direction),
        Direction::Back if is_detour => jump(model, position, Direction::Onward),
        Direction::Back => {
            if let Some(earlier) = list[..position].iter().rposition(|item| can_open(model, item)) {
                jump(model, earlier, direction);
            }
        }
    }
}

fn open(model: &mut Model, arrival: Arrival) {
    if let Some(target) = items::find_target(&arrival.cursor.item) {
        open_target(model, target, arrival);
    } else if let Some(name) = arrival.cursor.item.run_name() {
        autosave::schedule_save(model);
        model.effects.push(Effect::FetchRun(name.into()));
        model.lecture.fetching = Some(arrival);
    }
}

fn open_target(model: &mut Model, target: Target, arrival: Arrival) {
    preview::close(model);
    // From step to step, the loaded lesson stays. All else begins afresh, even a case or a puzzle that is open already.
    let stays = matches!(target, Target::Lesson { .. })
        && model.lesson.is_in_lecture
        && model.lecture.plan() == arrival.cursor.plan;
    let previous = model.visit.place();
    if !stays && !model.go(Move::Open(Activity::Course)) {
        return;
    }
    model.run.playback.pause(Pause::Waiting);
    arrive(model, arrival.clone(), previous);
    if let Target::Lesson { link, .. } = target {
        return opening::go_on_to(model, link);
    }
    let empty_place = model.visit.place();
    if sharing::open_target(model, target).is_ok() {
        arrive(model, Arrival { is_start: false, ..arrival }, empty_place);
    }
}

/// Makes the place that has just been opened the current item. `previous` is the place that was open before.
pub fn arrive(model: &mut Model, Arrival { cursor, direction, is_start }: Arrival, previous: PlaceId) {
    model.visit.continue_lecture((!is_start).then_some(previous));
    let place = Cursor::new(cursor.plan, cursor.item.clone());
    model.lecture.cursor = Some(cursor);
    // A lecture that is started by mistake doesn't erase the place.
    if direction == Direction::Back || model.lecture.position().is_some_and(|position| position > 0) {
        model.request_storage(Request::SaveLecturePlace(place));
    }
    model.lecture.entering = Some(direction);
    inform_lesson(model);
    if is_start {
        model.screen.set_presenting(true);
        model.effects.push(Effect::Paint);
    }
}

/// Brings the lecture up to date after a message.
pub fn sync(model: &mut Model) {
    let is_opening_screen =
        model.activity() == Activity::FreePlay && model.screen.dialog.is_none() && !model.screen.present;
    if model.lecture.is_on() || !is_opening_screen {
        sync_cursor(model);
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn sync_cursor(model: &mut Model) {
    if !model.screen.embedded && !std::mem::replace(&mut model.lecture.is_requested, true) {
        model.request_storage(Request::Refresh);
    }
    if let Some(direction) = model.lecture.passed_press.take() {
        turn(model, direction);
    }
    let is_loading = steps::pending_file(&model.lesson).is_some()
        || model.practice.as_ref().is_some_and(|round| round.shown.is_none());
    if let Some(direction) = model.lecture.entering.take_if(|_| !is_loading) {
        enter(model, direction);
    }
    move_to_shown(model);
    inform_lesson(model);
    let shows_list = model.lecture.is_on() || model.screen.shelf().is_some();
    if shows_list && model.lecture.items.iter().any(|item| item.run_name().is_none()) {
        opening::request_index(model);
    }
}

/// Moves the cursor to an item that the visitor has reached by another way. Presenting a listed run joins the lecture.
fn move_to_shown(model: &mut Model) {
    let Some(shown) = items::find_shown(model) else { return };
    let lecture = &mut model.lecture;
    let has_moved = match &lecture.cursor {
        Some(cursor) => cursor.item.run_name().is_none() && cursor.item.subject != shown.subject,
        None => model.screen.present && shown.run_name().is_some(),
    };
    if has_moved && shown.find_in(&lecture.list()).is_some() {
        let recorded_until = shown.run_name().map(|_| model.run.latest);
        lecture.cursor = Some(Cursor { recorded_until, ..Cursor::new(lecture.plan(), shown) });
    }
}

/// Copies what a lesson's views need to know about the lecture. The run of a puzzle is no item, and leads back to its puzzle.
fn inform_lesson(model: &mut Model) {
    let lecture = &model.lecture;
    let is_item = lecture.is_on() && model.activity() == Activity::Course && model.puzzles.is_none();
    let ends_plan = lecture.plan().is_some() && lecture.position() == Some(lecture.list().len() - 1);
    if (model.lesson.is_in_lecture, model.lesson.ends_plan) != (is_item, ends_plan) {
        let learning = Rc::make_mut(&mut model.lesson);
        learning.is_in_lecture = is_item;
        learning.ends_plan = ends_plan;
    }
}

/// Shows the first stop of an item that has loaded, or its last stop if the clicker went back.
fn enter(model: &mut Model, direction: Direction) {
    let Some(change) = model.lecture.cursor.as_ref().map(|cursor| cursor.item.change.clone()) else { return };
    let shows_answer = direction == Direction::Back && !model.locks.has(Lock::Solutions);
    match model.activity() {
        Activity::FreePlay | Activity::Story(_) => enter_run(model, direction),
        Activity::Course if !change.is_empty() => show::finish(model),
        Activity::Course if shows_answer => steps::show_outcome(model),
        Activity::Decide if shows_answer => decide::controls::turn(model, Direction::Onward),
        Activity::Puzzles if shows_answer => puzzles::show_last_answer(model),
        Activity::Course | Activity::Decide | Activity::Puzzles | Activity::Live => {}
    }
    if !change.is_empty() && !model.shows_puzzles() {
        let stop = match direction {
            Direction::Onward => StoredStop::Beginning,
            Direction::Back => StoredStop::Time { at: Time(u64::MAX), sentences: [None, None] },
        };
        let other = OtherRun::from_change(&change).into();
        let comparison = ComparisonBookmark { other, stop, view: StoredView::Rings, what_if: None };
        compare_runs::bookmark::restore(model, &comparison);
        if model.comparison_shown().is_none() && matches!(comparison.other, StoredOtherRun::Branches(..)) {
            model.notice = Some(Notice { text: phrase!("compare.no_branch").to_string(), offer: None });
        }
    }
}

fn enter_run(model: &mut Model, direction: Direction) {
    if let Some(cursor) = &mut model.lecture.cursor {
        cursor.recorded_until = Some(model.run.latest);
    }
    match (direction, notes::slide(model).count) {
        (Direction::Onward, 0) => notes::go_to_number(&mut model.run, 0),
        (Direction::Back, 0) => model.run.go_to_latest(),
        (Direction::Onward, _) => story::go_to_stop(model, notes::first_stop(model)),
        (Direction::Back, count) => story::go_to_stop(model, count),
    }
}

pub(super) fn go_to_compared_stop(model: &mut Model, number: usize) {
    let Some(mut comparison) = model.comparison_shown().map(compare_runs::bookmark::write) else { return };
    comparison.what_if = None;
    comparison.stop = number.checked_sub(1).map_or(StoredStop::Beginning, StoredStop::Caption);
    compare_runs::bookmark::restore(model, &comparison);
}
