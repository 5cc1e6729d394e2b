//! Leads from one item of a lecture to the next.
//!
//! Each item takes over the place of the item before. So the whole lecture has one entry in the browser's history, and
//! leaving any item returns to where the lecture began.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::be_a_server;
use crate::features::lecture::editing;
use crate::features::lecture::playing::{self, Destination};
use crate::features::lecture::state::{Arrival, Cursor, LectureAction};
use crate::features::lessons::course::loading;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::steps;
use crate::features::puzzles;
use crate::features::runs::pending::Request;
use crate::model::activity::{Activity, Move, PlaceId, Role};
use crate::model::msg::Effect;
use crate::model::route::Target;
use crate::shell::model::Model;
use crate::shell::{drafts, saving, sharing};
use crate::words::language::phrase;

pub fn update(model: &mut Model, action: LectureAction) {
    model.place.lecture.set_status(String::new());
    match action {
        LectureAction::Present(position) => go(model, playing::find_start(&model.page(), position)),
        LectureAction::Resume => go(model, playing::find_resumption(&model.page())),
        LectureAction::Jump(position, direction) => {
            go(model, playing::find_item(&model.page(), position, direction))
        }
        LectureAction::GoToComparedStop(number) => {
            model.with_run(|run, role, cx| playing::go_to_compared_stop(run, role, cx, number))
        }
        LectureAction::Finish => {
            model.visit.continue_lecture(None);
            model.go(Move::Leave);
            model.set_presenting(false);
        }
        edit => {
            let open_run = model.page().run_name().map(String::from);
            model.with_lecture(|lecture, own, cx| {
                editing::update(lecture, own, cx, open_run.as_deref(), edit)
            });
        }
    }
}

pub(crate) fn go(model: &mut Model, destination: Option<Destination>) {
    let (target, arrival) = match destination {
        Some(Destination::Target(target, arrival)) => (target, arrival),
        Some(Destination::SavedRun(name, arrival)) => {
            saving::schedule_save(model);
            model.effects.push(Effect::FetchRun(name));
            return model.place.lecture.await_run(arrival);
        }
        Some(Destination::End) => return model.place.screen.notice = Some(playing::announce_end()),
        Some(Destination::Nowhere) => {
            return model.place.lecture.set_status(phrase!("lecture.nothing").to_string());
        }
        None => return,
    };
    drafts::close(model);
    let previous = model.visit.place();
    // From step to step, the loaded lesson stays. All else begins afresh, even a case or a puzzle that is open already.
    match target {
        Target::Lesson { link, .. } => {
            let stays = model.page().lesson().is_some_and(|lesson| lesson.is_in_lecture())
                && model.place.lecture.plan() == arrival.cursor.plan;
            if stays || model.open(Activity::Loading(Rc::new(LessonState::new(link.clone())))) {
                arrive(model, arrival, previous);
                model.with_lesson(|lesson, run, cx| steps::go_on_to(lesson, run, cx, link));
            }
            return;
        }
        Target::Round(source) => {
            _ = model.open(be_a_server::start(source, model.visit.next_place(), &model.visitor.course))
        }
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
    model.place.lecture.arrive(cursor, direction);
    // A lecture that is started by mistake doesn't erase the place.
    if direction == Direction::Back || model.page().lecture_position().is_some_and(|position| position > 0) {
        model.request_storage(Request::SaveLecturePlace(place));
    }

    model.with_activity(playing::inform_lesson);
    if is_start {
        model.set_presenting(true);
        model.effects.push(Effect::Paint);
    }
}

/// Brings the lecture up to date after a message.
pub fn sync(model: &mut Model) {
    if !model.surface.is_embedded && model.visitor.lecture.request_items() {
        model.request_storage(Request::Refresh);
    }
    if let Some(direction) = model.place.lecture.take_passed_press() {
        go(model, playing::find_neighbour(&model.page(), direction));
    }
    let page = model.page();
    let is_loading = page.lesson().is_some_and(|lesson| steps::pending_file(lesson).is_some())
        || page.practice().is_some_and(|round| round.shown().is_none());
    let is_recorded = matches!(page.role(), Some(Role::FreePlay | Role::Story(_)));
    let recorded_until = page.run().filter(|_| is_recorded).map(|run| run.timeline.latest());
    if !is_loading && let Some(direction) = model.place.lecture.enter(recorded_until) {
        model.with_activity(|activity, cx| playing::enter(activity, cx, direction));
        model.with_run(|run, role, cx| playing::enter_comparison(run, role, cx, direction));
    }
    if let Some(cursor) = playing::find_reached(&model.page()) {
        model.place.lecture.set_cursor(Some(cursor));
    }
    model.with_activity(playing::inform_lesson);
    let shows_list = model.place.lecture.is_on() || model.place.screen.library_tab().is_some();
    if shows_list && model.visitor.lecture.items().iter().any(|item| item.run_name().is_none()) {
        model.with_course(loading::request_index);
    }
}
