//! Where the visitor is, and the places that they have left.
//!
//! A move, in `shell/visit/moves.rs`, exchanges the whole [`Place`]. So an activity can't inherit anything from the one
//! before, and no feature has to tidy up after another.
//!
//! `shell/visit/address.rs` derives the address and the browser's history from the place. `shell/visit/bookmark.rs` describes a
//! place in a few values, and `shell/visit/reload.rs` keeps those over a reload.

use std::rc::Rc;

use crate::features::lecture::state::{Cursor, Lecture};
use crate::model::activity::{Activity, HistoryChange, HistoryEntry, PlaceId};
use crate::model::screen::{Dialog, Screen};
use crate::stored::bookmark::{Bookmark, Kind};

/// The visitor's way through the page. Only this file and `shell/visit/` may use the fields.
#[derive(Clone, Default)]
pub struct Visit {
    pub here: PlaceInfo,
    /// The places that were left, oldest first. None of them has the id of `here`.
    pub left: Vec<Snapshot>,
    /// The highest id that was given to a place.
    pub latest_id: PlaceId,
    /// The place that Undo has just left; `None` once the visitor has done anything else.
    pub undone: Option<PlaceId>,
    /// The place at which the visitor has switched the presenter view on; `None` if they have switched it off, or never on.
    pub presented_from: Option<PlaceId>,
    /// The work that may take the page when it finishes; `None` once the visitor has acted or moved since it began.
    awaited: Option<LateWork>,
    pub bar: AddressBar,
}

/// Work that finishes some time after the visitor has asked for it, and whose result is another place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LateWork {
    /// The search for a run that fails without a rule.
    Search,
    PickedFile,
    DailyChallenge,
    /// The check of draft lessons, from a folder or a link.
    Drafts,
}

/// An activity, with all that the page shows around it.
#[derive(Clone)]
pub struct Place {
    pub activity: Activity,
    pub screen: Screen,
    pub lecture: Lecture,
}

impl Place {
    pub fn new(activity: Activity) -> Place {
        Place { activity, screen: Screen::default(), lecture: Lecture::default() }
    }

    /// Ends what lasts only for a moment, and so shouldn't come back with the place.
    pub(crate) fn end_moment(&mut self, keeps_dialog: bool) {
        if let Some(run) = self.activity.run_mut() {
            run.hovered = None;
            run.timeline.set_batching(false);
            run.timeline.playback_mut().held = false;
        }
        let screen = &mut self.screen;
        screen.notice = None;
        screen.is_blank = false;
        screen.parting = false;
        screen.palette = Rc::default();
        screen.dialog.take_if(|_| !keeps_dialog);
    }
}

/// What the visit knows about a place.
#[derive(Clone, Default)]
pub struct PlaceInfo {
    pub id: PlaceId,
    /// The place to which *Leave* returns; `None` if the visit began here.
    pub came_from: Option<PlaceId>,
    /// The fragment from which the visitor's run was opened; empty if the run didn't come from a link.
    pub link: String,
    /// The bookmark to return to as soon as the lesson or the real run has loaded.
    pub pending: Option<Rc<Bookmark>>,
    /// The dialog that the browser's Back button has closed, and that Forward opens again.
    pub closed_dialog: Option<Dialog>,
    /// The runs that the visitor has named here or put into the lecture. They stay saved even without a "what if".
    pub claimed_runs: Vec<String>,
}

/// A place that was left. It only names a saved run, so on return it shows whatever has become of that run.
#[derive(Clone)]
pub struct Snapshot {
    pub bookmark: Rc<Bookmark>,
    /// The place as it was left. It is `None` after a reload, and for a run that is too long to keep in memory. The
    /// place is then opened again from its bookmark, as it is if its saved run has changed meanwhile.
    pub place: Option<Rc<(PlaceInfo, Place)>>,
}

/// What the browser's history has, as far as the page knows.
#[derive(Clone, Default)]
pub struct AddressBar {
    pub entry: HistoryEntry,
    /// The derived address when the bar was last written. The browser may show another spelling of that address.
    pub address: String,
    /// The number of covers that were open after the previous message.
    pub covers: usize,
    /// Whether the page has loaded with a cover that has no entry yet, such as the list of `#lessons`.
    pub began_covered: bool,
    /// Whether the browser's current entry has yet to get its `HistoryEntry`.
    pub is_unmarked: bool,
    pub changes: Vec<HistoryChange>,
}

impl Visit {
    /// Begins a visit whose places have ids from `id` on.
    pub fn new(id: PlaceId) -> Visit {
        let entry = HistoryEntry::new(id, 0);
        let bar = AddressBar { entry, is_unmarked: true, ..AddressBar::default() };
        Visit { here: PlaceInfo { id, ..PlaceInfo::default() }, latest_id: id, bar, ..Visit::default() }
    }

    /// Returns the changes that the browser has yet to make to its history.
    pub(crate) fn take_history_changes(&mut self) -> Vec<HistoryChange> {
        std::mem::take(&mut self.bar.changes)
    }

    /// Returns whether the visitor has moved since the address was last derived.
    pub(crate) fn has_moved(&self) -> bool {
        self.bar.entry.place != self.here.id
    }

    /// Takes over what a later copy of this visit knows about the browser, because the model has gone back to this copy.
    pub(crate) fn keep_browser_of(&mut self, later: Visit) {
        self.bar = later.bar;
        self.latest_id = later.latest_id;
    }

    /// Returns the kind of place to which *Leave* returns; `None` if that place is forgotten, or the visit began here.
    pub fn way_back(&self) -> Option<&Kind> {
        self.find(self.here.came_from?).map(|left| &left.bookmark.kind)
    }

    /// Returns the row of *Figure 2* to which *Leave* returns; `None` unless the place was opened from that page.
    pub(crate) fn figure_2_row(&self) -> Option<&str> {
        self.find(self.here.came_from?)?.bookmark.figure_2.as_deref()
    }

    /// Returns whether the place is the run of the written rule to which *Leave* returns.
    pub(crate) fn shows_written_rule(&self) -> bool {
        let left = self.here.came_from.and_then(|id| self.find(id));
        left.is_some_and(|left| left.bookmark.run_of_rule == Some(self.here.id))
    }

    /// Returns the place to which Undo leads once the run has no steps left; `None` if it leads nowhere.
    pub(crate) fn undo_target(&self, is_own_run: bool) -> Option<PlaceId> {
        self.here.came_from.filter(|id| is_own_run && self.find(*id).is_some())
    }

    /// Returns the place that Redo opens again; `None` unless Undo has just left one.
    pub(crate) fn redo_target(&self) -> Option<PlaceId> {
        self.undone.filter(|id| self.find(*id).is_some())
    }

    /// Returns whether Undo and Redo lead to another place when the run has no step for them.
    pub fn can_undo_and_redo(&self, is_own_run: bool) -> (bool, bool) {
        (self.undo_target(is_own_run).is_some(), self.redo_target().is_some())
    }

    pub fn place(&self) -> PlaceId {
        self.here.id
    }

    /// Returns the id that the next new place gets.
    pub(crate) fn next_place(&self) -> PlaceId {
        PlaceId(self.latest_id.0 + 1)
    }

    /// Lets this work take the page when it finishes, unless the visitor does anything else first.
    pub(crate) fn wait_for(&mut self, work: LateWork) {
        self.awaited = Some(work);
    }

    pub(crate) fn is_waiting_for(&self, work: LateWork) -> bool {
        self.awaited == Some(work)
    }

    pub(crate) fn stop_waiting(&mut self) {
        self.awaited = None;
    }

    pub(crate) fn forget_redo(&mut self) {
        self.undone = None;
    }

    /// Makes *Leave* return to where the lecture began, and lets the open place replace that of the `previous` item.
    pub(crate) fn continue_lecture(&mut self, previous: Option<PlaceId>) {
        for _ in 0..self.left.len() {
            let Some(left) = self.here.came_from.and_then(|id| self.find(id)) else { break };
            if left.bookmark.is_in_lecture {
                self.here.came_from = left.bookmark.came_from;
            }
        }
        if let Some(id) = previous {
            self.left.retain(|left| left.bookmark.id != id);
            self.here.id = id;
        }
    }

    /// Returns whether the visitor's open run has taken the place of this saved run. Going from link to link doesn't count.
    pub(crate) fn has_replaced(&self, run_name: &str, is_own_run: bool) -> bool {
        self.undo_target(is_own_run).and_then(|id| self.find(id)).is_some_and(|left| {
            left.bookmark.has_saved_run(run_name)
                && (left.bookmark.link.is_empty() || self.here.link.is_empty())
        })
    }

    /// Records that only the visitor may delete this run.
    pub(crate) fn claim_run(&mut self, name: &str) {
        if !self.is_claimed(name) {
            self.here.claimed_runs.push(name.into());
        }
    }

    pub fn is_claimed(&self, name: &str) -> bool {
        self.here.claimed_runs.iter().any(|claimed| claimed == name)
    }

    /// Lets the places that name a saved run use its new name.
    pub(crate) fn rename_run(&mut self, old: &str, new: &str) {
        for left in self.left.iter_mut().filter(|left| left.bookmark.has_saved_run(old)) {
            let bookmark = Rc::make_mut(&mut left.bookmark);
            bookmark.run_name = new.into();
            bookmark.is_claimed = true;
            bookmark.lecture = bookmark.lecture.take().map(|stored| {
                let mut cursor = Cursor::from(stored);
                cursor.item.rename_run(&[(&old.into(), &new.into())].into());
                cursor.into()
            });
        }
    }

    /// Makes the lessons that were left load again on return, because other lessons have replaced the course.
    pub(crate) fn unload_lessons(&mut self) {
        for left in &mut self.left {
            left.place.take_if(|_| left.bookmark.kind == Kind::Course);
        }
    }

    /// Makes the lessons that were left, or are still loading, begin their step again for another student.
    pub(crate) fn forget_steps(&mut self) {
        self.unload_lessons();
        let left = self.left.iter_mut().map(|left| &mut left.bookmark);
        for bookmark in left.chain(&mut self.here.pending).filter(|bookmark| bookmark.kind == Kind::Course) {
            Rc::make_mut(bookmark).forget_step();
        }
    }

    pub fn find(&self, id: PlaceId) -> Option<&Snapshot> {
        self.left.iter().find(|left| left.bookmark.id == id)
    }

    /// Returns the latest place with a run of the visitor's own, among those that were left.
    pub fn find_home(&self) -> Option<PlaceId> {
        self.left.iter().rfind(|left| left.bookmark.kind.is_own()).map(|left| left.bookmark.id)
    }
}
