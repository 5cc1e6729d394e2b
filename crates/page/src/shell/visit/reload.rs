//! Keeps the open place and the way back over a reload, as JSON in the tab's storage. Changing the language is a
//! reload too.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::features::result_codes;
use crate::features::runs::pending::UnsavedRun;
use crate::features::runs::{saved_run, storage};
use crate::model::activity::HistoryEntry;
use crate::model::page::Page;
use crate::model::visit::Snapshot;
use crate::recording::link::locks::Locks;
use crate::script::conversion::Conversion;
use crate::shell::model::Model;
use crate::shell::visit::moves::MAX_LEFT_PLACES;
use crate::shell::visit::{bookmark, first_bookmark, named_run};
use crate::stored::bookmark::{Bookmark, Kind, PlayheadBookmark};
use crate::stored::tab::{
    StoredUnsavedRun, StoredVisit, VERSION, VERSION_WITH_COPIES, VERSION_WITH_OLD_MEANINGS,
};
use crate::words::language::phrase;

/// The size of all runs together. Browsers give a tab about five million characters.
const MAX_STORED_BYTES: usize = 1 << 20;

/// What a tab remembers from before the page was loaded.
#[derive(Clone, Debug, Default)]
pub struct TabMemory {
    /// The text that [`write()`] returned when the page closed.
    pub text: String,
    /// Whether the tab still has the address with which the page closed.
    pub has_same_address: bool,
    /// The current entry of the browser's history; `None` if the page has never marked that entry.
    pub entry: Option<HistoryEntry>,
    /// The text of each stored run, by the name that a bookmark has.
    pub runs: BTreeMap<String, String>,
}

/// Returns the text to store as the page closes; `None` if the visitor has only watched the opening screen.
/// The caller must first save the open run.
pub fn write(page: &Page) -> Option<String> {
    let course = &page.visitor.course;
    let marking = &page.visitor.marking;
    let marks = marking
        .find_results()
        .map(|it| result_codes::store(it, marking.results().is_some()))
        .unwrap_or_default();
    let has_only_watched = page.run().is_some_and(|run| run.guide.is_idle()) && page.visit.left.is_empty();
    if !page.surface.uses_storage() || has_only_watched && course.attempts().is_empty() && marks.is_empty() {
        return None;
    }
    let mut room = MAX_STORED_BYTES;
    let mut unsaved = Vec::new();
    for (name, run) in &page.services.pending.runs {
        if let Some(rest) = room.checked_sub(run.text.len()) {
            room = rest;
            unsaved.push((name.clone(), run.clone().into()));
        }
    }
    let left = page.visit.left.iter().map(|left| (*left.bookmark).clone());
    let mut places = Vec::new();
    for mut place in left.chain([bookmark::write(page)]).rev() {
        named_run::take_text(&mut place);
        // After a reload, the page must connect to the real servers again.
        if place.kind == Kind::Live {
            place.run = None;
            place.is_saved = false;
        }
        if let Some(rest) = room.checked_sub(measure(&place)) {
            room = rest;
            places.insert(0, place);
        }
    }
    let mut attempts = Vec::new();
    for ((student, is_draft, task), run) in course.attempts() {
        if let Some(rest) = room.checked_sub(run.len()) {
            room = rest;
            attempts.push((*student, *is_draft, task.clone(), run.to_string()));
        }
    }
    let language = Some(phrase!("language.name").to_string());
    serde_json::to_string(&StoredVisit {
        version: VERSION,
        language,
        locks: page.visitor.locks.print(),
        places,
        unsaved,
        student: course.student_id(),
        attempts,
        marks,
    })
    .ok()
}

/// Returns the size of the texts that can be long.
fn measure(place: &Bookmark) -> usize {
    let script = place.script.as_ref().map_or(0, |script| {
        let lines: usize = script.lines.iter().map(|(_, line)| line.len()).sum();
        lines + script.cases.as_ref().map_or(0, |(_, text, _)| text.len())
    });
    place.run.as_ref().map_or(0, String::len)
        + script
        + place.typed.len()
        + place.address.len()
        + place.link.len()
}

/// Gives a blank model the list of marks, and opens the place of the browser's current entry. Returns `false` if the tab
/// doesn't remember that place, and the caller must then open the address.
pub fn restore(model: &mut Model, memory: &TabMemory) -> bool {
    let stored = serde_json::from_str::<StoredVisit>(&memory.text).ok();
    let stored = stored.filter(|it| (VERSION_WITH_COPIES..=VERSION).contains(&it.version));
    let Some(StoredVisit { version, locks, language, mut places, unsaved, student, attempts, marks }) =
        stored
    else {
        return false;
    };
    let course = Rc::make_mut(&mut model.visitor.course);
    for (student, is_draft, task, run) in attempts {
        course.keep_attempt((student, is_draft, task), Some(run.into()));
    }
    if student != course.student_id() {
        places.iter_mut().for_each(Bookmark::forget_step);
    }
    let position = places.iter().position(|place| memory.entry.is_some_and(|entry| entry.place == place.id));
    let position = position.filter(|position| position + 1 < places.len() || memory.has_same_address);
    if model.surface.uses_storage() {
        model.with_marking(|marking, cx| result_codes::restore(marking, cx, &marks, position.is_some()));
    }
    let Some((position, entry)) = position.zip(memory.entry) else { return false };
    if language.is_some_and(|name| name != phrase!("language.name").text()) {
        places.iter_mut().for_each(Bookmark::forget_sentences);
    }
    if version <= VERSION_WITH_OLD_MEANINGS {
        for line in places.iter_mut().flat_map(|place| &mut place.waiting) {
            *line = Conversion::default().convert_text(line).trim_end().into();
        }
    }
    restore_runs(model, &memory.runs, unsaved, &mut places);
    let here = named_run::catch_up(&model.page(), Rc::new(places.remove(position)));
    model.visitor.locks = Locks::read(&locks);
    bookmark::open(model, &here);
    model.surface.is_presenting = here.is_presenting;
    let visit = &mut model.visit;
    for place in places.into_iter().rev().take(MAX_LEFT_PLACES) {
        visit.latest_id = visit.latest_id.max(place.id);
        visit.left.insert(0, Snapshot { bookmark: Rc::new(place), place: None });
    }
    visit.latest_id = visit.latest_id.max(here.id);
    visit.presented_from = (here.is_presenting && entry.is_cover).then_some(here.id);
    visit.bar.entry = entry;
    visit.bar.is_unmarked = false;
    true
}

/// Gives the tab the runs that its places name. The copies that an earlier version kept in the places become such runs.
fn restore_runs(
    model: &mut Model,
    stored: &BTreeMap<String, String>,
    unsaved: Vec<(String, StoredUnsavedRun)>,
    places: &mut [Bookmark],
) {
    let pending = &mut model.services.pending;
    pending.texts = Rc::new(stored.clone());
    for (name, run) in unsaved {
        pending.texts_mut().insert(name.clone(), run.text.clone());
        pending.runs.insert(name, run.into());
    }
    let mut names = BTreeSet::new();
    for place in places.iter_mut().rev() {
        let seen = place.seen;
        let Some(text) = named_run::take_text(place) else { continue };
        place.playhead = read_playhead(&text);
        // Of several copies, the latest counts. It replaces no stored run, because it may be stale even so.
        if names.insert(place.run_name.clone()) {
            if !storage::is_seen(seen, &text) {
                pending
                    .runs
                    .insert(place.run_name.clone(), UnsavedRun { text: text.clone(), replaces: None });
            }
            pending.texts_mut().insert(place.run_name.clone(), text);
        }
    }
}

fn read_playhead(text: &str) -> Option<PlayheadBookmark> {
    let run = saved_run::read(text).ok()?;
    Some(PlayheadBookmark {
        branch: run.open_id(),
        at: run.open.now.at,
        after: run.open.now.after,
        latest: run.open.end,
    })
}

/// Applies the bookmark of an earlier release, after the page has opened its address.
pub(crate) fn restore_first_version(model: &mut Model, memory: &TabMemory) {
    if memory.has_same_address {
        first_bookmark::restore(model, &memory.text);
    }
}

/// Returns to the stop in a lesson or a real run that has loaded since its place was opened again.
pub fn finish(model: &mut Model) {
    if model.visit.here.pending.is_some() {
        bookmark::finish(model);
    }
}
