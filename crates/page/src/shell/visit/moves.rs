//! Changes the activity: sets the open place aside, and opens a fresh place or one that was left.

use std::mem::discriminant;
use std::rc::Rc;

use crate::activities::lesson::{loading, steps};
use crate::model::Model;
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, PlaceId, Story};
use crate::model::figure_2;
use crate::model::layout::Shelf;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::runs::RunsAction;
use crate::model::visit::{Place, Snapshot, Visit};
use crate::run::autosave;
use crate::shell::visit::{bookmark, named_run, visitor};
use crate::stored::bookmark::{Bookmark, Kind};
use crate::words::language::phrase;

/// The number of places that are remembered. An older one opens afresh from its address, and its run stays saved.
pub(super) const MAX_LEFT_PLACES: usize = 8;
/// A place with more events keeps only its bookmark, because the page limits its memory.
const MAX_EVENTS_IN_SNAPSHOT: u64 = 3_000;

impl Model {
    /// Changes what the visitor is doing. Returns `false` if the move is refused or leads nowhere, and then changes
    /// nothing but the notice.
    ///
    /// After a move, nearly all fields of the model belong to another place. So a caller must check its input first.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn go(&mut self, to: Move) -> bool {
        let here = self.visit.here.id;
        match to {
            Move::Open(activity) => open(self, activity),
            Move::Leave => leave(self),
            Move::Abandon => {
                let has_left = leave(self);
                self.visit.left.retain(|left| left.bookmark.id != here);
                has_left
            }
            Move::Home => self.activity().is_own() || go_home(self),
            Move::Return(place) => return_to(self, place),
            Move::Undo => {
                let has_returned = self.visit.undo_target().is_some_and(|place| return_to(self, place));
                self.visit.undone = has_returned.then_some(here);
                self.screen.close_library();
                has_returned
            }
            Move::Redo => self.visit.redo_target().is_some_and(|place| return_to(self, place)),
            Move::Become(activity) => {
                self.visit.here.activity = activity;
                true
            }
        }
    }

    /// Goes on with a story's run as free play, which shows no captions.
    pub fn end_story(&mut self) {
        if matches!(self.activity(), Activity::Story(_)) {
            self.go(Move::Become(Activity::FreePlay));
        }
    }
}

fn open(model: &mut Model, activity: Activity) -> bool {
    // A look at a scenario or a puzzle loses nothing, because the latest own run is always remembered.
    let is_glance = matches!(
        activity,
        Activity::Story(Story::Scenario(_) | Story::Mistake(_) | Story::Solution)
            | Activity::Puzzles
            | Activity::Decide
    ) && (model.activity().is_own() || !autosave::needs_saving(model));
    if !is_glance && !autosave::may_leave(&mut model.runs) {
        // The storage is full or forbidden, so the visitor has to choose.
        let discard = Action::Runs(RunsAction::Discard);
        model.notice = Some(Notice::new(model.runs.said.clone(), phrase!("notice.discard").text(), discard));
        return false;
    }
    open_fresh(model, activity);
    true
}

fn open_fresh(model: &mut Model, activity: Activity) {
    let Place { id, activity: before, came_from, .. } = model.visit.here;
    // After several lessons or scenarios in a row, Leave returns to where the first one was opened.
    let is_sequel =
        !activity.is_own() && !before.is_own() && discriminant(&activity) == discriminant(&before);
    let is_from_figure_2 = figure_2::find_open_row(model.screen.shelf()).is_some();
    let came_from = if is_sequel && !is_from_figure_2 { came_from } else { Some(id) };
    let mut fresh = Model::blank();
    // A lecture goes on in a case's mistake, in a puzzle's run, and on a presenter's detour to another of the same kind.
    let is_part_of_item =
        activity.is_mistake() || before == Activity::Puzzles && activity == Activity::Course;
    let is_detour = is_sequel && model.screen.present && activity != Activity::Decide;
    fresh.lecture.cursor = model.lecture.cursor.clone().filter(|_| is_part_of_item || is_detour);
    fresh.runs.name = model.runs.new_name();
    model.visit.latest_id.0 += 1;
    fresh.visit.here = Place { id: model.visit.latest_id, activity, came_from, ..Place::default() };
    let left = take_snapshot(model);
    exchange(model, left, fresh);
}

fn leave(model: &mut Model) -> bool {
    let came_from = model.visit.here.came_from;
    let marks = model.activity().is_solution().then_some(Shelf::Teaching);
    let shelf = marks.or(model.visit.figure_2_row().map(figure_2::find_shelf));
    if !came_from.is_some_and(|place| return_to(model, place)) {
        go_home(model);
    }
    match shelf {
        Some(shelf) => model.screen.open_library(shelf),
        None => model.screen.close_library(),
    }
    true
}

fn go_home(model: &mut Model) -> bool {
    if !model.visit.find_home().is_some_and(|place| return_to(model, place)) {
        open_fresh(model, Activity::FreePlay);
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
    let bookmark = named_run::catch_up(model, snapshot.bookmark.clone());
    let is_unchanged = Rc::ptr_eq(&bookmark, &snapshot.bookmark);
    // A lecture starts the presenter view by itself, so the presenter view comes and goes with the lecture.
    let crosses_lecture = model.lecture.is_on() != bookmark.is_in_lecture;
    let is_presenting = if crosses_lecture { bookmark.is_presenting } else { model.screen.present };
    match snapshot.model.filter(|kept| is_unchanged && kept.runs.name == bookmark.run_name) {
        Some(kept) => {
            exchange(model, left, Rc::unwrap_or_clone(kept));
            model.runs.seen = bookmark.seen;
            // The file that the lesson was waiting for may have arrived meanwhile, and was then ignored.
            if let Some(file) = steps::pending_file(&model.lesson).filter(|_| model.lesson.trouble.is_none())
            {
                loading::fetch(model, &file);
            }
        }
        None => {
            exchange(model, left, Model::blank());
            bookmark::open(model, &bookmark);
        }
    }
    model.screen.present = is_presenting;
    autosave::give_up_taken_name(model);
    autosave::schedule_save(model);
    true
}

/// Makes `next` the model, and remembers the snapshot of the place that was open.
fn exchange(model: &mut Model, snapshot: Snapshot, mut next: Model) {
    let memory_limit = model.run.player.bound();
    visitor::carry_over(model, &mut next);
    *model = next;
    // The limit reserves memory, so it is set only after the previous run has been dropped.
    memory_limit.into_iter().for_each(|limit| model.run.player.set_memory_limit(limit));
    model.visit.undone = None;
    model.visit.left.push(snapshot);
    forget_oldest(&mut model.visit);
    model.effects.extend([Effect::FillLine, Effect::Paint]);
}

fn take_snapshot(model: &mut Model) -> Snapshot {
    end_moment(model);
    // The result codes go along with the visitor.
    let mut bookmark = Bookmark { result_codes: None, ..bookmark::write(model) };
    if let Some(text) = named_run::take_text(&mut bookmark) {
        autosave::save_closed_run(model, &text);
    }
    // A save that is still to come would save the next run.
    model.effects.retain(|effect| *effect != Effect::SaveRun);
    let rejoins = bookmark.kind == Kind::Live && !bookmark.has_run();
    let is_kept = model.run.player.timeline().last().0 <= MAX_EVENTS_IN_SNAPSHOT && !rejoins;
    Snapshot { bookmark: Rc::new(bookmark), model: is_kept.then(|| copy(model)) }
}

/// Ends what lasts only for a moment, and so shouldn't come back with the place.
fn end_moment(model: &mut Model) {
    model.run.hovered = None;
    model.notice = None;
    model.last_key = None;
    model.run.is_batching = false;
    model.is_blank = false;
    model.run.playback.held = false;
    model.screen.parting = false;
    model.palette = Rc::default();
    if model.screen.shelf().is_none() && model.comparison_shown().is_none() {
        model.screen.dialog = None;
    }
}

/// Copies the model without the other places and the real servers. A copy has none of the player's reserved memory.
fn copy(model: &mut Model) -> Rc<Model> {
    let live = model.live.take();
    let mut copy = model.clone();
    model.live = live;
    copy.visit = Visit { here: copy.visit.here, ..Visit::default() };
    copy.effects.clear();
    copy.pending = Default::default();
    Rc::new(copy)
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
