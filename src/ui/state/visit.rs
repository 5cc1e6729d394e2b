//! Where the visitor is, and the places that they have left.
//!
//! [`Model::go`], in `visit/moves.rs`, is the only function that changes the activity. It keeps the whole model as a
//! snapshot and continues with a fresh one, to which `visit/visitor.rs` copies only what belongs to the visitor. So an
//! activity can't inherit anything from the one before, and no feature has to tidy up after another.
//!
//! `visit/address.rs` derives the address and the browser's history from the place. `visit/bookmark.rs` describes a
//! place in a few values, and `visit/reload.rs` keeps those over a reload.

pub(crate) mod address;
mod bookmark;
mod first_bookmark;
mod moves;
pub(crate) mod reload;
mod visitor;

use std::cell::Cell;
use std::rc::Rc;

use crate::examples::scenarios::Scenario;
use crate::ui::state::model::Model;
use crate::ui::state::types::activity::{Activity, HistoryChange, HistoryEntry, PlaceId};
use crate::ui::state::types::bookmark::{Bookmark, Kind};
use crate::ui::state::types::runs::TextHash;
use crate::ui::state::types::screen::Dialog;

/// The visitor's way through the page. Only this module and its children can change the fields.
#[derive(Clone, Default)]
pub(crate) struct Visit {
    here: Place,
    /// The places that were left, oldest first. None of them has the id of `here`.
    left: Vec<Snapshot>,
    /// The highest id that was given to a place.
    latest_id: PlaceId,
    /// The place that Undo has just left; `None` once the visitor has done anything else.
    undone: Option<PlaceId>,
    bar: AddressBar,
}

#[derive(Clone, Default)]
struct Place {
    id: PlaceId,
    activity: Activity,
    /// The place to which *Leave* returns; `None` if the visit began here.
    came_from: Option<PlaceId>,
    /// The fragment from which the visitor's run was opened; empty if the run didn't come from a link.
    link: String,
    /// The bookmark to return to as soon as the lesson or the real run has loaded.
    pending: Option<Rc<Bookmark>>,
    /// The dialog that the browser's Back button has closed, and that Forward opens again.
    closed_dialog: Option<Dialog>,
}

/// A place that was left.
#[derive(Clone)]
struct Snapshot {
    bookmark: Rc<Bookmark>,
    /// The model as it was left. It is `None` after a reload, and for a run that is too long to keep in memory. The
    /// place is then opened again from its bookmark.
    model: Option<Rc<Model>>,
    /// The run's `Runs::seen`, which the browser layer updates when it has saved the run.
    seen: Rc<Cell<Option<TextHash>>>,
}

/// What the browser's history has, as far as the page knows.
#[derive(Clone, Default)]
struct AddressBar {
    entry: HistoryEntry,
    /// The derived address when the bar was last written. The browser may show another spelling of that address.
    address: String,
    /// The number of covers that were open after the previous message.
    covers: usize,
    /// Whether the browser reports the entry that it has gone to. Programs of earlier releases report only the address.
    has_entries: bool,
    /// Whether the browser's current entry has yet to get its `HistoryEntry`.
    is_unmarked: bool,
    changes: Vec<HistoryChange>,
}

impl Visit {
    /// Begins a visit whose places have ids from `first` on. With `None`, the browser's history has only addresses.
    pub fn new(first: Option<PlaceId>) -> Visit {
        let id = first.unwrap_or_default();
        let entry = HistoryEntry { place: id, is_cover: false };
        let bar =
            AddressBar { entry, has_entries: first.is_some(), is_unmarked: true, ..AddressBar::default() };
        Visit { here: Place { id, ..Place::default() }, latest_id: id, bar, ..Visit::default() }
    }

    /// Returns the changes that the browser has yet to make to its history.
    pub fn take_history_changes(&mut self) -> Vec<HistoryChange> {
        std::mem::take(&mut self.bar.changes)
    }

    /// Returns whether the visitor has moved since the address was last derived.
    pub fn has_moved(&self) -> bool {
        self.bar.entry.place != self.here.id
    }

    /// Takes over what a later copy of this visit knows about the browser, because the model has gone back to this copy.
    pub fn keep_browser_of(&mut self, later: Visit) {
        self.bar = later.bar;
        self.latest_id = later.latest_id;
    }

    /// Returns the kind of place to which *Leave* returns; `None` if that place is forgotten, or the visit began here.
    pub fn way_back(&self) -> Option<&Kind> {
        self.find(self.here.came_from?).map(|left| &left.bookmark.kind)
    }

    /// Returns the place to which Undo leads once the run has no steps left; `None` if it leads nowhere.
    fn undo_target(&self) -> Option<PlaceId> {
        self.here.came_from.filter(|id| self.here.activity.is_own() && self.find(*id).is_some())
    }

    /// Returns the place that Redo opens again; `None` unless Undo has just left one.
    fn redo_target(&self) -> Option<PlaceId> {
        self.undone.filter(|id| self.find(*id).is_some())
    }

    /// Returns whether Undo and Redo lead to another place when the run has no step for them.
    pub fn can_undo_and_redo(&self) -> (bool, bool) {
        (self.undo_target().is_some(), self.redo_target().is_some())
    }

    pub fn place(&self) -> PlaceId {
        self.here.id
    }

    pub fn forget_redo(&mut self) {
        self.undone = None;
    }

    /// Makes the open place continue the one that was left with this saved run, whose copy of the run may be stale.
    pub fn take_over(&mut self, run_name: &str) {
        let Some(position) = self.left.iter().position(|left| left.bookmark.has_saved_run(run_name)) else {
            return;
        };
        let Snapshot { bookmark, .. } = self.left.remove(position);
        self.here.id = bookmark.id;
        if self.here.came_from == Some(bookmark.id) {
            self.here.came_from = bookmark.came_from;
        }
    }

    /// Returns the `Runs::seen` of the latest place that was left with this saved run.
    pub fn find_seen(&self, run_name: &str) -> Option<&Rc<Cell<Option<TextHash>>>> {
        self.left.iter().rfind(|left| left.bookmark.has_saved_run(run_name)).map(|left| &left.seen)
    }

    /// Makes the lessons that were left load again on return, because other lessons have replaced the course.
    pub fn unload_lessons(&mut self) {
        for left in &mut self.left {
            left.model.take_if(|model| model.activity() == Activity::Course);
        }
    }

    fn find(&self, id: PlaceId) -> Option<&Snapshot> {
        self.left.iter().find(|left| left.bookmark.id == id)
    }

    /// Returns the latest place with a run of the visitor's own, among those that were left.
    fn find_home(&self) -> Option<PlaceId> {
        self.left.iter().rfind(|left| left.bookmark.kind.is_own()).map(|left| left.bookmark.id)
    }
}

impl Model {
    pub(crate) fn activity(&self) -> Activity {
        self.visit.here.activity
    }

    /// Returns whether the run is a scenario or a situation as we wrote it. A "what if" is always on another branch.
    pub(crate) fn is_prepared(&self) -> bool {
        self.activity().is_built_in_story() && self.branches.open == 0
    }

    /// Returns the open scenario, unless the visitor is in a "what if".
    pub(crate) fn unmodified_scenario(&self) -> Option<&'static Scenario> {
        self.activity().scenario().filter(|_| self.is_prepared())
    }
}
