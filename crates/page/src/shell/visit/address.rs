//! Derives the address and the browser's history from the place, and follows the browser when it goes elsewhere.
//!
//! Each move adds an entry to the history, and a step within an activity replaces the entry's address. A *cover* adds an
//! entry too, so that Back closes it: `features/screen/layers.rs` says which layers are covers. If the
//! visitor closes a cover with its button, its entry stays, and Back then skips that entry. Removing it at once would
//! take a call that finishes later, by which time the page may have added the next entry.
//!
//! Each cover gets its entry when it opens, and no entry is added in answer to Back. After such an entry, Chromium's Back
//! button would skip all entries of the page (see `docs/history_manipulation_intervention.md` in Chromium's sources).

use std::cmp::Ordering;

use crate::features::be_a_server::state::Source;
use crate::features::figure_2;
use crate::features::lessons::course::loading::LESSONS_FRAGMENT;
use crate::features::lessons::homework;
use crate::features::real_servers;
use crate::features::result_codes::state::VERIFY_FRAGMENT;
use crate::features::screen::layers::{self, Layer};
use crate::features::share::assignment::append_locks;
use crate::model::activity::{HistoryChange, HistoryEntry, Move, Role, Story};
use crate::model::layout::LibraryTab;
use crate::model::page::{ActivityRef, Page};
use crate::model::route::{Route, Target};
use crate::model::screen::Dialog;
use crate::model::visit::AddressBar;
use crate::shell::model::Model;
use crate::shell::sharing;

/// Returns the fragment that the address bar should have; empty for none.
pub fn derive(page: &Page) -> String {
    let is_own = page.is_own() && page.services.drafts.is_none() && page.visit.here.link.is_empty();
    match page.screen.library_tab() {
        Some(LibraryTab::Teaching) if page.visitor.marking.results().is_some() => VERIFY_FRAGMENT.into(),
        Some(LibraryTab::Figure2(marked)) => append_locks(&figure_2::fragment(marked), page.visitor.locks),
        Some(LibraryTab::Lessons) if is_own => append_locks(LESSONS_FRAGMENT, page.visitor.locks),
        _ => of_place(page),
    }
}

/// Returns the fragment of the place itself, whatever dialog is open. An assignment's locks are part of it.
pub(super) fn of_place(page: &Page) -> String {
    let parcel = page.services.drafts.as_ref().and_then(|drafts| drafts.received_link().cloned());
    let puzzle = page.puzzles().map(|open| append_locks(&open.fragment(), page.visitor.locks));
    let role = match page.activity {
        ActivityRef::Puzzle(_) => return puzzle.unwrap_or_default(),
        ActivityRef::Practice(round) => return append_locks(&round.source().fragment(), page.visitor.locks),
        ActivityRef::Rule(sheet) => return append_locks(&sheet.fragment(), page.visitor.locks),
        ActivityRef::Loading(lesson) => &Role::Lesson(lesson.clone()),
        ActivityRef::Connecting => &Role::Live,
        ActivityRef::Run(_, role) => role,
    };
    let fragment = match role {
        Role::Live => return real_servers::FRAGMENT.into(),
        Role::Story(Story::Mistake(number)) => Source::Single(*number).fragment() + "&watch",
        Role::Lesson(_) if let Some(puzzle) = puzzle => return puzzle + "&watch",
        Role::Lesson(lesson) => {
            let plan = page.lecture.plan().map(|minutes| format!("#plan={minutes}"));
            let route = parcel.or(plan).or_else(|| homework::fragment(lesson));
            route.map_or_else(|| lesson.link().fragment(), |route| lesson.link().append_to(&route))
        }
        Role::Story(Story::Scenario(scenario)) => scenario.fragment(),
        Role::FreePlay | Role::Story(Story::Situation(_) | Story::Solution | Story::Demo) => match parcel {
            _ if !page.visit.here.link.is_empty() => return page.visit.here.link.clone(),
            Some(parcel) => parcel,
            None if page.visitor.locks.is_empty() => return String::new(),
            None => LESSONS_FRAGMENT.into(),
        },
    };
    append_locks(&fragment, page.visitor.locks)
}

/// Returns the number of covers that are open.
pub(crate) fn count_covers(page: &Page) -> usize {
    layers::list_covers(page).count()
}

/// Brings the browser's history up to date with the model.
pub fn sync(model: &mut Model) {
    let adds_entries = model.surface.owns_history();
    let place = model.visit.here.id;
    if std::mem::take(&mut model.visit.bar.is_unmarked) {
        let bar = &mut model.visit.bar;
        bar.changes.push(HistoryChange::Replace(bar.entry, None));
    }
    if model.visit.bar.entry.place != place {
        let address = of_place(&model.page());
        let entry = model.visit.bar.entry;
        // The current entry is reused if it leads nowhere, or only to a cover that has been closed.
        let left = model.visit.find(entry.place).map(|left| &left.bookmark);
        // A lecture has one entry, which also serves a case's mistake and a puzzle's run.
        let stays_in_lecture = model.place.lecture.is_on() && left.is_some_and(|left| left.is_in_lecture);
        let is_needed = !stays_in_lecture && left.is_some_and(|left| !entry.is_cover || left.is_covered);
        model.visit.bar.write(HistoryEntry::new(place, 0), address, is_needed && adds_entries);
        model.visit.bar.covers = 0;
    }
    let address = derive(&model.page());
    let covers = count_covers(&model.page());
    let bar = &mut model.visit.bar;
    // The size of the screen is known only from the first message on.
    if model.surface.is_small && std::mem::take(&mut bar.began_covered) {
        bar.covers = 0;
    }
    let is_newly_covered = covers > std::mem::replace(&mut bar.covers, covers);
    if is_newly_covered && covers > bar.entry.covers() && adds_entries {
        for count in bar.entry.covers() + 1..=covers {
            bar.write(HistoryEntry::new(place, count), address.clone(), true);
        }
        model.visit.here.closed_dialog = None;
    } else if address != bar.address {
        bar.write(bar.entry, address, false);
    }
}

impl AddressBar {
    fn write(&mut self, mut entry: HistoryEntry, address: String, adds_entry: bool) {
        entry.position = self.entry.position + u32::from(adds_entry);
        let new_address =
            (entry.place != self.entry.place || address != self.address).then(|| address.clone());
        let change = if adds_entry { HistoryChange::Push } else { HistoryChange::Replace };
        self.changes.push(change(entry, new_address));
        self.entry = entry;
        self.address = address;
    }

    /// Goes on past an entry that shows nothing new. Its address is corrected first, in case there is no further entry.
    fn skip_entry(&mut self, skip: HistoryChange, address: String) {
        self.write(self.entry, address, false);
        self.changes.push(skip);
    }
}

/// Shows what belongs to the entry that the browser has gone to. `entry` is `None` if a link has just made the entry.
pub fn arrive(model: &mut Model, fragment: &str, entry: Option<HistoryEntry>) {
    let Some(entry) = entry else {
        return follow_link(model, fragment, |model| open(model, fragment));
    };
    let before = std::mem::replace(&mut model.visit.bar.entry, entry);
    model.visit.bar.address = fragment.into();
    model.visit.bar.is_unmarked = false;
    model.visit.bar.began_covered = false;
    let covers = count_covers(&model.page());
    let address = derive(&model.page());
    // A link to the open place adds an ordinary entry after those of its covers. Skipping between the two would never end.
    let direction = entry.position.cmp(&before.position);
    let change = entry.covers().cmp(&before.covers());
    let change = if change == direction.reverse() { Ordering::Equal } else { change };
    match change {
        _ if entry.place != model.visit.here.id => return_to_entry(model, fragment, entry),
        Ordering::Less if covers > entry.covers() => close_covers_beyond(model, entry),
        Ordering::Less => model.visit.bar.skip_entry(HistoryChange::SkipBack, address),
        Ordering::Greater if let Some(dialog) = model.visit.here.closed_dialog.take() => {
            model.place.screen.dialog = Some(dialog)
        }
        Ordering::Greater if covers < entry.covers() => {
            model.visit.bar.skip_entry(HistoryChange::SkipForward, address)
        }
        // A typed address can add an entry for another step of the same lesson.
        Ordering::Equal if !entry.is_cover && model.page().lesson().is_some() && fragment != address => {
            open(model, fragment)
        }
        Ordering::Equal if model.surface.is_small && direction.is_lt() => close_covers_beyond(model, entry),
        Ordering::Equal | Ordering::Greater => {}
    }
    // Adding an entry now would discard the entries that Forward leads to.
    model.visit.bar.covers = count_covers(&model.page());
}

fn return_to_entry(model: &mut Model, fragment: &str, entry: HistoryEntry) {
    if model.go(Move::Return(entry.place)) {
        if !entry.is_cover {
            model.place.screen.close_library();
        }
        if model.surface.is_small {
            close_covers_beyond(model, entry);
        }
        if let Target::Figure2(id) = Route::parse(fragment).target {
            model.place.screen.open_library(figure_2::find_library_tab(&id));
        }
        return;
    }
    // The page has forgotten the place, so its address opens afresh.
    open(model, fragment);
    model.visit.bar.entry.place = model.visit.here.id;
    model.visit.bar.is_unmarked = true;
}

/// Closes the covers that this entry doesn't stand for, because no further press of Back would close them.
fn close_covers_beyond(model: &mut Model, entry: HistoryEntry) {
    // Ending the presenter view brings back the tool that was open before, so the covers are counted again each time.
    while count_covers(&model.page()) > entry.covers() {
        let Some(cover) = layers::list_covers(&model.page()).next() else { return };
        if matches!(cover, Layer::Dialog | Layer::Comparison) {
            // The search and Share are filled when they open, so they can't simply be shown again.
            let is_filled =
                |dialog: &Dialog| matches!(dialog, Dialog::Palette | Dialog::Share | Dialog::Picture);
            model.visit.here.closed_dialog = model.place.screen.dialog.filter(|dialog| !is_filled(dialog));
        }
        model.with_selection(|selection, cx| cover.close(selection, cx));
    }
}

fn open(model: &mut Model, fragment: &str) {
    let place = model.visit.here.id;
    let dialog = model.place.screen.dialog;
    if fragment.is_empty() {
        model.go(Move::Home);
    } else {
        open_route(model, fragment, Route::parse(fragment), sharing::open_route);
    }
    // A dialog would hide the notice about a link that can't be opened.
    let has_failed = model.place.screen.notice.is_some() || fragment.is_empty();
    if has_failed && model.visit.here.id == place && model.place.screen.dialog == dialog {
        model.place.screen.dialog = None;
    }
}

/// Opens an address that the browser has already put into an entry of its own, and marks that entry. An address that
/// opens nothing stays unmarked, so that a reload tries it again. Under a lock, the open place takes its entry
/// instead, because that reload would end the lock.
fn follow_link(model: &mut Model, fragment: &str, open: impl FnOnce(&mut Model)) {
    let place = model.visit.here.id;
    let address_before = derive(&model.page());
    open(model);
    let address = derive(&model.page());
    let has_moved = model.visit.here.id != place;
    let has_opened = has_moved || address != address_before || address == fragment;
    let is_locked = !model.visitor.locks.is_empty();
    let is_course = model.page().lesson().is_some();
    let covers = count_covers(&model.page());
    let mut entry = HistoryEntry::new(model.visit.here.id, 0);
    entry.position = model.visit.bar.entry.position + 1;
    let bar = &mut model.visit.bar;
    bar.is_unmarked = has_opened || is_locked;
    if bar.is_unmarked {
        bar.entry = entry;
        bar.covers = covers;
        // A lesson's address names its step. Any other address stays as it was written, until it has to change.
        bar.address = if is_course || !has_opened { fragment.into() } else { address };
    }
}

/// Opens a route with `open`. If that opens the link's run in a new place, the link stays the address of that place.
fn open_route(model: &mut Model, fragment: &str, route: Route, open: fn(&mut Model, Route)) {
    let latest_id = model.visit.latest_id;
    let has_run = route.has_run();
    open(model, route);
    let here = &mut model.visit.here;
    if here.id > latest_id && model.place.activity.is_own() && has_run {
        here.link = fragment.into();
    }
}

/// Opens the address with which the page was loaded. With `has_run`, the visitor's copy of a link's run is already open.
pub(crate) fn open_first(model: &mut Model, fragment: &str, has_run: bool) {
    let route = Route::parse(fragment);
    let is_run_link = matches!(route.target, Target::Run(_));
    let open = if has_run { sharing::reopen_route } else { sharing::open_route };
    follow_link(model, fragment, |model| open_route(model, fragment, route, open));
    let here = &mut model.visit.here;
    if model.place.activity.is_own() {
        // There is nothing to undo before the page's first run.
        here.came_from = None;
        if has_run && is_run_link && model.place.screen.notice.is_none() {
            here.link = fragment.into();
            model.visit.bar.address = fragment.into();
            model.visit.bar.is_unmarked = true;
        }
    }
    sync(model);
    model.visit.bar.began_covered = model.visit.bar.covers > 0;
}

/// Records that the browser already shows the address of the place that a reload has restored.
pub fn accept(model: &mut Model, fragment: &str) {
    // A bookmark describes only the place under this page.
    if fragment.starts_with(figure_2::FRAGMENT) {
        sharing::open(model, fragment);
    }
    model.visit.bar.address = derive(&model.page());
    model.visit.bar.covers = count_covers(&model.page());
}
