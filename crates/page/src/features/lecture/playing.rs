//! Decides which item of a lecture comes next, and at which stop it opens.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::be_a_server::controls;
use crate::features::compare;
use crate::features::compare::state::OtherRun;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::{Arrival, Cursor, LectureAction};
use crate::features::lecture::{items, plan};
use crate::features::lessons::link::Link;
use crate::features::lessons::{show, steps};
use crate::features::story::notes;
use crate::features::write_the_rule;
use crate::features::{puzzles, story};
use crate::model::action::Action;
use crate::model::activity::{Activity, Role};
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::model::route::Target;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::raft::Time;
use crate::recording::link::locks::Lock;
use crate::stored::comparison::{ComparisonBookmark, StoredOtherRun, StoredStop, StoredView};
use crate::words::language::phrase;

/// Where a lecture goes.
pub(crate) enum Destination {
    /// To something that is built in.
    Target(Target, Arrival),
    /// To the saved run with this name.
    SavedRun(String, Arrival),
    /// Past its last item.
    End,
    /// Nowhere, because none of its items can be opened.
    Nowhere,
}

impl Destination {
    fn of(cursor: Cursor, direction: Direction, is_start: bool) -> Option<Destination> {
        let arrival = Arrival { cursor, direction, is_start };
        Some(match items::find_target(&arrival.cursor.item) {
            Some(target) => Destination::Target(target, arrival),
            None => Destination::SavedRun(arrival.cursor.item.run_name()?.to_owned(), arrival),
        })
    }
}

/// Returns a plan's first item, or the step that the address names.
pub(crate) fn find_in_plan(minutes: u8, step: Option<Link>) -> Option<Destination> {
    let list = plan::list_items(minutes);
    let wanted = step.map_or_else(|| list[0].clone(), |link| Item::of_address(&link.fragment()));
    let cursor = Cursor::new(Some(minutes), list[wanted.find_in(&list).unwrap_or(0)].clone());
    let arrival = Arrival { cursor, direction: Direction::Onward, is_start: true };
    Some(Destination::Target(items::find_target(&wanted)?, arrival))
}

/// Returns where the visitor's lecture begins if it is presented from this position.
pub(crate) fn find_start(page: &Page, position: usize) -> Option<Destination> {
    match page.visitor.lecture.items.iter().skip(position).find(|item| can_open(page, item)) {
        Some(item) => Destination::of(Cursor::new(None, item.clone()), Direction::Onward, true),
        None => Some(Destination::Nowhere),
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

/// Returns where the latest lecture goes on.
pub(crate) fn find_resumption(page: &Page) -> Option<Destination> {
    Destination::of(find_latest(page)?.0, Direction::Onward, true)
}

/// Returns the item at this position of the lecture that is being given, or else the next one that can be opened.
pub(crate) fn find_item(page: &Page, position: usize, direction: Direction) -> Option<Destination> {
    match page.lecture_list().iter().skip(position).find(|item| can_open(page, item)) {
        Some(item) => Destination::of(Cursor::new(page.lecture.plan(), item.clone()), direction, false),
        None => Some(Destination::End),
    }
}

/// Returns the neighbouring item. From a detour, *Back* returns to the item at which the detour began.
pub(crate) fn find_neighbour(page: &Page, direction: Direction) -> Option<Destination> {
    let position = page.lecture_position()?;
    let list = page.lecture_list();
    let is_detour =
        items::find_shown(page).is_some_and(|shown| list.iter().all(|it| it.subject != shown.subject));
    match direction {
        Direction::Onward => find_item(page, position + 1, direction),
        Direction::Back if is_detour => find_item(page, position, Direction::Onward),
        Direction::Back => {
            find_item(page, list[..position].iter().rposition(|item| can_open(page, item))?, direction)
        }
    }
}

fn can_open(page: &Page, item: &Item) -> bool {
    let replaces_run =
        matches!(items::find_target(item), None | Some(Target::Scenario(_) | Target::Situation(_)));
    items::find_title(page, item).is_some() && !(replaces_run && page.visitor.locks.has(Lock::Settings))
}

/// Says that the lecture has ended. It takes a button to leave, so that one press too many on a clicker does no harm.
pub(crate) fn announce_end() -> Notice {
    Notice::new(
        phrase!("lecture.end").to_string(),
        phrase!("lesson.finish").text(),
        LectureAction::Finish.into(),
    )
}

/// Returns whether a notice says that the lecture has ended.
pub fn is_about_end(notice: &Notice) -> bool {
    matches!(&notice.offer, Some((_, Action::Lecture(msg))) if matches!(**msg, LectureAction::Finish))
}

/// Returns whether the page is in a lecture, or may be about to join or list one. The opening screen is neither.
pub(crate) fn needs_sync(page: &Page) -> bool {
    let is_opening_screen = matches!(page.role(), Some(Role::FreePlay))
        && page.screen.dialog.is_none()
        && !page.surface.is_presenting;
    page.lecture.is_on() || !is_opening_screen
}

/// Returns the cursor of an item that the visitor has reached by another way. Presenting a listed run joins the lecture.
pub(crate) fn find_reached(page: &Page) -> Option<Cursor> {
    let shown = items::find_shown(page)?;
    let has_moved = match &page.lecture.cursor {
        Some(cursor) => cursor.item.run_name().is_none() && cursor.item.subject != shown.subject,
        None => page.surface.is_presenting && shown.run_name().is_some(),
    };
    if !has_moved || shown.find_in(&page.lecture_list()).is_none() {
        return None;
    }
    let recorded_until = shown.run_name().and(page.run()).map(|run| run.timeline.latest());
    Some(Cursor { recorded_until, ..Cursor::new(page.lecture.plan(), shown) })
}

/// Copies what a lesson's views need to know about the lecture. The run of a puzzle is no item, and leads back to its puzzle.
pub(crate) fn inform_lesson(activity: &mut Activity, cx: &mut Context) {
    let (Activity::Run(_, Role::Lesson(lesson)) | Activity::Loading(lesson)) = activity else { return };
    let own = &cx.visitor.lecture;
    let is_item = cx.lecture.is_on() && lesson.puzzle().is_none();
    let ends_plan =
        cx.lecture.plan().is_some() && cx.lecture.position(own) == Some(cx.lecture.list(own).len() - 1);
    steps::set_place_in_lecture(lesson, is_item, ends_plan);
}

/// Shows the first stop of an item that has loaded, or its last stop if the clicker went back.
pub(crate) fn enter(activity: &mut Activity, cx: &mut Context, direction: Direction) {
    let shows_answer = direction == Direction::Back && !cx.visitor.locks.has(Lock::Solutions);
    match activity {
        Activity::Run(run, role @ (Role::FreePlay | Role::Story(_))) => enter_run(run, role, cx, direction),
        Activity::Run(run, Role::Lesson(_)) if cx.lecture.is_at_comparison() => {
            show::finish(&mut run.timeline)
        }
        Activity::Run(run, Role::Lesson(lesson)) if shows_answer => steps::show_outcome(lesson, run, cx),
        Activity::Practice(round) if shows_answer => {
            controls::turn(Rc::make_mut(round), cx, Direction::Onward)
        }
        Activity::Rule(sheet) => write_the_rule::enter_in_lecture(Rc::make_mut(sheet), cx, shows_answer),
        Activity::Puzzle(open) if shows_answer => puzzles::show_last_answer(Rc::make_mut(open), cx),
        Activity::Run(_, Role::Lesson(_) | Role::Live)
        | Activity::Loading(_)
        | Activity::Connecting
        | Activity::Practice(_)
        | Activity::Puzzle(_) => {}
    }
}

/// Opens the comparison of the item that has just been entered, if the item is one.
pub(crate) fn enter_comparison(run: &mut Run, role: &Role, cx: &mut Context, direction: Direction) {
    let Some(cursor) = cx.lecture.cursor.as_ref().filter(|_| cx.lecture.is_at_comparison()) else { return };
    let stop = match direction {
        Direction::Onward => StoredStop::Beginning,
        Direction::Back => StoredStop::Time { at: Time(u64::MAX), sentences: [None, None] },
    };
    let other = OtherRun::from_change(&cursor.item.change).into();
    let comparison = ComparisonBookmark { other, stop, view: StoredView::Rings, what_if: None };
    compare::bookmark::restore(run, role, cx, &comparison);
    if cx.screen.dialog != Some(Dialog::Comparison)
        && matches!(comparison.other, StoredOtherRun::Branches(..))
    {
        cx.screen.notice = Some(Notice { text: phrase!("compare.no_branch").to_string(), offer: None });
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
