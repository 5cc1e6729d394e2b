//! Changes the activity: sets the open place aside, and opens a fresh place or one that was left.

use std::rc::Rc;

use crate::features::figure_2;
use crate::features::lessons::{attempt, steps};
use crate::features::runs::autosave;
use crate::features::runs::saving::{find_other_name, save_closed_run};
use crate::features::runs::state::{ClosedRun, RunsAction};
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, PlaceId, Role, Story};
use crate::model::context::Request;
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::visit::{Place, PlaceInfo, Snapshot, Visit};
use crate::shell::model::Model;
use crate::shell::saving;
use crate::shell::visit::{bookmark, named_run};
use crate::stored::bookmark::Kind;
use crate::words::language::phrase;

/// The number of places that are remembered. An older one opens afresh from its address, and its run stays saved.
pub(super) const MAX_LEFT_PLACES: usize = 8;
/// A place with more events keeps only its bookmark, because the page limits its memory.
const MAX_EVENTS_IN_SNAPSHOT: u64 = 3_000;

impl Model {
    /// Goes to a new place with this activity. Returns `false` if the open run can't be left, and then changes nothing but
    /// the notice.
    pub(crate) fn open(&mut self, activity: Activity) -> bool {
        // A look at a scenario or a puzzle loses nothing, because the latest own run is always remembered.
        let is_glance = matches!(
            activity,
            Activity::Run(_, Role::Story(Story::Scenario(_) | Story::Mistake(_) | Story::Solution))
                | Activity::Puzzle(_)
                | Activity::Practice(_)
                | Activity::Rule(_)
        ) && (self.place.activity.is_own() || !autosave::needs_saving(&self.page()));
        if !is_glance && !self.place.may_leave() {
            // The storage is full or forbidden, so the visitor has to choose.
            let discard = Action::Runs(RunsAction::Discard);
            let screen = &mut self.place.screen;
            screen.notice =
                Some(Notice::new(screen.status.clone(), phrase!("notice.discard").text(), discard));
            return false;
        }
        open_fresh(self, activity);
        // A lesson that needn't load begins at once, and so does a story that the page has written.
        if let Some(step) =
            self.page().lesson().filter(|lesson| lesson.is_loaded()).map(|lesson| lesson.at().step)
        {
            self.with_lesson(|lesson, run, cx| steps::begin_step(lesson, run, cx, step));
        } else if self.page().role().is_some_and(|role| role.is_mistake() || role.is_solution())
            || self.visit.shows_written_rule()
        {
            self.with_run(notes::open_at_first);
        }
        true
    }

    /// Goes to a place that the visitor knows. Returns `false`, and changes nothing, if the move leads nowhere.
    pub fn go(&mut self, to: Move) -> bool {
        let here = self.visit.here.id;
        match to {
            Move::Leave => leave(self),
            Move::Abandon => {
                let has_left = leave(self);
                self.visit.left.retain(|left| left.bookmark.id != here);
                has_left
            }
            Move::Home => self.place.activity.is_own() || go_home(self),
            Move::Return(place) => return_to(self, place),
            Move::Undo => {
                let has_returned = self
                    .visit
                    .undo_target(self.place.activity.is_own())
                    .is_some_and(|place| return_to(self, place));
                self.visit.undone = has_returned.then_some(here);
                self.place.screen.close_library();
                has_returned
            }
            Move::Redo => self.visit.redo_target().is_some_and(|place| return_to(self, place)),
        }
    }
}

fn open_fresh(model: &mut Model, mut activity: Activity) {
    let PlaceInfo { id, came_from, .. } = model.visit.here;
    let (before, kind) = (bookmark::describe(model.page().activity), bookmark::describe(activity.borrow()));
    // After several lessons or scenarios in a row, Leave returns to where the first one was opened.
    let is_sequel =
        !kind.is_own() && !before.is_own() && (kind == before || is_story(&kind) && is_story(&before));
    let is_from_figure_2 = figure_2::find_open_row(model.place.screen.library_tab()).is_some();
    let came_from = if is_sequel && !is_from_figure_2 { came_from } else { Some(id) };
    // A lecture goes on in a case's mistake, in a puzzle's or a rule's run, and on a presenter's detour to another of the
    // same kind.
    let is_part_of_item = matches!(kind, Kind::Mistake(_))
        || before == Kind::Puzzles && kind == Kind::Course
        || model.page().rule_sheet().is_some_and(|sheet| sheet.watched() == Some(model.visit.next_place()));
    let is_detour = is_sequel && model.surface.is_presenting && kind != Kind::Decide;
    if let Some(run) = activity.run_mut().filter(|run| run.name.is_empty()) {
        run.name = model.visitor.saved_runs.new_name(model.place.activity.run().map(|open| &*open.name));
    }
    let mut fresh = Place::new(activity);
    fresh.lecture.set_cursor(model.place.lecture.cursor().cloned().filter(|_| is_part_of_item || is_detour));
    model.visit.latest_id = model.visit.next_place();
    let left = take_snapshot(model);
    exchange(model, left, PlaceInfo { id: model.visit.latest_id, came_from, ..PlaceInfo::default() }, fresh);
}

fn is_story(kind: &Kind) -> bool {
    matches!(kind, Kind::Scenario(_) | Kind::Situation(_) | Kind::Mistake(_) | Kind::Solution)
}

fn leave(model: &mut Model) -> bool {
    let came_from = model.visit.here.came_from;
    let marks = model.page().role().is_some_and(Role::is_solution).then_some(LibraryTab::Teaching);
    let library_tab = marks.or(model.visit.figure_2_row().map(figure_2::find_library_tab));
    if !came_from.is_some_and(|place| return_to(model, place)) {
        go_home(model);
    }
    match library_tab {
        Some(library_tab) => model.place.screen.open_library(library_tab),
        None => model.place.screen.close_library(),
    }
    true
}

fn go_home(model: &mut Model) -> bool {
    if !model.visit.find_home().is_some_and(|place| return_to(model, place)) {
        open_fresh(model, Activity::fresh(Role::FreePlay));
    }
    true
}

fn return_to(model: &mut Model, place: PlaceId) -> bool {
    let Some(position) = model.visit.left.iter().position(|left| left.bookmark.id == place) else {
        return false;
    };
    let snapshot = model.visit.left.remove(position);
    // The open place comes first, because it may have changed the run that the other place names.
    let left = take_snapshot(model);
    let bookmark = named_run::catch_up(&model.page(), snapshot.bookmark.clone());
    let is_unchanged = Rc::ptr_eq(&bookmark, &snapshot.bookmark);
    // A lecture starts the presenter view by itself, so the presenter view comes and goes with the lecture.
    let crosses_lecture = model.place.lecture.is_on() != bookmark.is_in_lecture;
    let is_presenting = if crosses_lecture { bookmark.is_presenting } else { model.surface.is_presenting };
    let has_name =
        |(_, kept): &(_, Place)| kept.activity.run().is_none_or(|run| run.name == bookmark.run_name);
    match snapshot.place.filter(|kept| is_unchanged && has_name(kept)) {
        Some(kept) => {
            let (info, mut place) = Rc::unwrap_or_clone(kept);
            place.activity.run_mut().into_iter().for_each(|run| run.seen = bookmark.seen);
            exchange(model, left, info, place);
            // The file that the lesson was waiting for may have arrived meanwhile, and was then ignored.
            let lesson = model.page().lesson().filter(|lesson| lesson.error().is_none());
            if let Some(file) = lesson.and_then(|lesson| steps::pending_file(lesson)) {
                model.with_context(|cx| cx.request(Request::Fetch(file)));
            }
        }
        None => {
            exchange(model, left, PlaceInfo::default(), Place::new(Activity::fresh(Role::FreePlay)));
            bookmark::open(model, &bookmark);
        }
    }
    model.surface.is_presenting = is_presenting;
    if let Some(name) = find_other_name(&model.page())
        && let Some(run) = model.place.activity.run_mut()
    {
        run.rename(name);
    }
    saving::schedule_save(model);
    true
}

/// Makes `next` the open place, and remembers the snapshot of the place that was open.
fn exchange(model: &mut Model, snapshot: Snapshot, info: PlaceInfo, mut next: Place) {
    // An article has chosen the picture of its embed, and has sized the embed for that picture.
    let screen = &model.place.screen;
    if model.surface.keeps_layout() && screen.lesson_view.is_none() {
        next.screen.open.set_picture(screen.open.picture().filter(|_| !screen.is_chart_subject));
    }
    model.place = next;
    // The limit of memory reserves some, so it is set only after the previous run has been dropped.
    if let Some(run) = model.place.activity.run_mut() {
        run.fit(&model.visitor, &model.surface, &model.services);
        run.timeline.track_real_time(false);
    }
    model.visit.stop_waiting();
    model.last_key = None;
    model.surface.revision += 1;
    model.visit.here = info;
    model.visit.undone = None;
    model.visit.left.push(snapshot);
    forget_oldest(&mut model.visit);
    model.effects.extend([Effect::FillLine, Effect::Paint]);
}

fn take_snapshot(model: &mut Model) -> Snapshot {
    model.with_run(attempt::keep_open);
    let keeps_dialog =
        model.place.screen.library_tab().is_some() || model.page().comparison_shown().is_some();
    model.place.end_moment(keeps_dialog);
    let mut bookmark = bookmark::write(&model.page());
    if let Some(text) = named_run::take_text(&mut bookmark) {
        let seen = model.activity().run().and_then(|run| run.seen);
        let closed = ClosedRun { name: bookmark.run_name.clone(), text, seen };
        save_closed_run(
            &mut model.services.pending,
            &mut model.visitor.saved_runs,
            &mut model.effects,
            closed,
        );
    }
    // A save that is still to come would save the next run.
    model.effects.retain(|effect| *effect != Effect::SaveRun);
    let rejoins = bookmark.kind == Kind::Live && !bookmark.has_run();
    let is_small = |run: &Run| run.timeline.player().timeline().last().0 <= MAX_EVENTS_IN_SNAPSHOT;
    let is_kept = model.place.activity.run().is_none_or(is_small) && !rejoins;
    // A copy has none of the player's reserved memory.
    let place = is_kept.then(|| Rc::new((model.visit.here.clone(), model.place.clone())));
    Snapshot { bookmark: Rc::new(bookmark), place }
}

/// Forgets the oldest place beyond the limit, but neither the latest own run nor the place to which Leave returns.
fn forget_oldest(visit: &mut Visit) {
    let kept = [visit.find_home(), visit.here.came_from];
    if visit.left.len() > MAX_LEFT_PLACES
        && let Some(oldest) = visit.left.iter().position(|left| !kept.contains(&Some(left.bookmark.id)))
    {
        visit.left.remove(oldest);
    }
}
