//! Keeps runs, the lecture and progress in a key-value storage that several tabs share.
//!
//! | key | value |
//! |---|---|
//! | `run.NAME` | A [saved run](crate::recording::saved) |
//! | `playlist` | The lecture, with one [`Item`] on each line |
//! | `lecture-place` | Where the latest lecture was left: the minutes of its plan, or an empty line, and then an [`Item`] |
//! | `progress` | The text of a progress file |
//! | `identity.LABEL`, `browser-mark` | What a [student](crate::features::lessons::student) puts into their hand-ins |
//! | `student.N.progress`, `student.N.identity.LABEL` | The same for each further student who shares the browser |
//! | `student` | The number of the current student. The first has 0 |
//! | `open` | The name of the own run that was saved last, with which a new tab starts |
//!
//! These rules keep a tab from destroying anything:
//!
//! 1. A run replaces only the version from which it was made. If another tab has changed that version, both are kept.
//! 2. A run that the visitor hasn't changed replaces no other version, and doesn't come back after it was deleted.
//! 3. The lecture and the progress are read, changed and written in one step. Lines of unknown kinds stay.
//! 4. What the storage refuses stays in [`Pending`], and is tried again. The tab lists, opens and exports it meanwhile.

pub mod backup;
mod deleted;
pub mod student;

use std::collections::{BTreeMap, BTreeSet};

use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::state::{Cursor, NamedRun};
use crate::features::lessons::progress::Progress;
use crate::features::lessons::student::StudentId;
use crate::features::runs::pending::{Backup, Pending, UnsavedRun};
use crate::features::runs::saved_run::{self, hash_content};
use crate::features::runs::state::{SavedRunInfo, TextHash, free_name, hash_text};
use crate::recording::saved::{self, find_open_branch};

const RUN_PREFIX: &str = "run.";
const LECTURE_KEY: &str = "playlist";
const LECTURE_PLACE_KEY: &str = "lecture-place";
const OPEN_RUN_KEY: &str = "open";

/// A key-value storage, such as the browser's local storage.
pub trait Storage {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns `false`, and changes nothing, if the storage is full or blocked.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
    /// Returns the non-empty items whose keys start with `prefix`, by the rest of their keys.
    fn list(&self, prefix: &str) -> BTreeMap<String, String>;
    /// Returns `false` if the storage is blocked.
    fn is_available(&self) -> bool;
    /// Remembers the open run's name for this tab alone.
    fn set_open_in_tab(&self, name: &str);
    /// Asks that the items aren't deleted when they go unused for a while.
    fn ask_to_persist(&self);
}

/// Lists the stored runs.
pub fn list_runs(storage: &dyn Storage) -> Vec<SavedRunInfo> {
    describe_runs(&load_runs(storage))
}

/// Returns the text of each stored run, by its name.
pub fn load_runs(storage: &dyn Storage) -> BTreeMap<String, String> {
    storage.list(RUN_PREFIX)
}

pub(crate) fn describe_runs(runs: &BTreeMap<String, String>) -> Vec<SavedRunInfo> {
    runs.iter()
        .map(|(name, text)| SavedRunInfo {
            name: name.clone(),
            size: text.len(),
            modified: saved::is_modified(text),
        })
        .collect()
}

/// Returns the name and text of the run that was last open in any tab.
pub fn load_last_open(storage: &dyn Storage) -> Option<(String, String)> {
    let name = storage.get(OPEN_RUN_KEY)?;
    let text = load_run(storage, &name)?;
    Some((name, text))
}

pub fn load_run(storage: &dyn Storage, name: &str) -> Option<String> {
    storage.get(&run_key(name)).filter(|text| !text.is_empty())
}

/// Returns the version of a run that the storage has refused, or else the stored one.
pub fn load_latest(
    storage: &dyn Storage,
    unsaved: &BTreeMap<String, UnsavedRun>,
    name: &str,
) -> Option<String> {
    unsaved.get(name).map(|run| run.text.clone()).or_else(|| load_run(storage, name))
}

/// Returns the current student's stored progress; empty if there is none.
pub fn load_progress(storage: &dyn Storage) -> String {
    load_progress_of(storage, student::load_current(storage))
}

fn load_progress_of(storage: &dyn Storage, student: StudentId) -> String {
    storage.get(&student::progress_key(student)).unwrap_or_default()
}

fn run_key(name: &str) -> String {
    format!("{RUN_PREFIX}{name}")
}

/// Returns whether `seen` was taken from this run. Earlier releases hashed the whole text.
pub(crate) fn is_seen(seen: Option<TextHash>, text: &str) -> bool {
    seen.is_some_and(|seen| seen == hash_content(text) || seen == hash_text(text))
}

/// The visitor's work as one tab sees it: what is stored, overlaid with what the tab couldn't store.
pub(crate) struct SavedWork<'a> {
    pub storage: &'a dyn Storage,
    pub pending: &'a mut Pending,
}

impl SavedWork<'_> {
    fn load_run(&self, name: &str) -> Option<String> {
        load_latest(self.storage, &self.pending.runs, name)
    }

    pub(crate) fn load_all_runs(&self) -> BTreeMap<String, String> {
        let mut runs = load_runs(self.storage);
        for (name, run) in &self.pending.runs {
            runs.insert(name.clone(), run.text.clone());
        }
        runs
    }

    fn find_free_name(&self, wanted: &str) -> String {
        free_name(wanted, wanted, |name| self.load_run(name).is_some())
    }

    /// Saves a run that was made from the version `seen`, and returns the name under which it is kept.
    pub(crate) fn save_run(&mut self, name: &str, text: &str, seen: &mut Option<TextHash>) -> String {
        let content = hash_content(text);
        let before = seen.replace(content);
        match self.load_run(name) {
            Some(known) if hash_content(&known) == content => {
                self.save_playhead(name, text, &known);
                name.into()
            }
            _ if is_seen(before, text) => name.into(),
            Some(known) if !is_seen(before, &known) => {
                self.write_run(&self.find_free_name(name), UnsavedRun { text: text.into(), replaces: None })
            }
            Some(_) | None => {
                let earlier = self.pending.runs.remove(name);
                let replaces = earlier.map_or(before, |run| run.replaces);
                self.write_run(name, UnsavedRun { text: text.into(), replaces })
            }
        }
    }

    /// Saves where an otherwise unchanged run was left, unless another tab has played the same branch further.
    fn save_playhead(&mut self, name: &str, text: &str, known: &str) {
        let is_other_branch = find_open_branch(text) != find_open_branch(known);
        if let Some(run) = self.pending.runs.get_mut(name) {
            run.text = text.into();
        } else if is_other_branch || saved::read_end(text) >= saved::read_end(known) {
            // If this fails, the run merely opens at an earlier moment.
            self.storage.set(&run_key(name), text);
        }
    }

    /// Stores a run or leaves it pending, and returns its name. That is a new one if another tab has taken `name`.
    fn write_run(&mut self, name: &str, run: UnsavedRun) -> String {
        let is_taken = load_run(self.storage, name).is_some_and(|stored| {
            !is_seen(run.replaces, &stored) && hash_content(&stored) != hash_content(&run.text)
        });
        if is_taken {
            return self.write_run(&self.find_free_name(name), UnsavedRun { replaces: None, ..run });
        }
        if !self.storage.set(&run_key(name), &run.text) {
            self.pending.runs.insert(name.into(), run);
        }
        name.into()
    }

    /// Saves a run under a new name, and returns the name that it got. The old copy is deleted, unless another tab has
    /// changed it or the new copy doesn't fit.
    pub(crate) fn rename_run(
        &mut self,
        old: &str,
        new: &str,
        text: &str,
        seen: &mut Option<TextHash>,
    ) -> String {
        let mut before = seen.take();
        let is_own = self.load_run(old).is_some_and(|known| is_seen(before, &known));
        if is_own && let Some(unsaved) = self.pending.runs.remove(old) {
            before = unsaved.replaces;
        }
        let name = self.save_run(new, text, seen);
        let is_stored = !self.pending.runs.contains_key(&name);
        if is_stored && load_run(self.storage, old).is_some_and(|stored| is_seen(before, &stored)) {
            self.storage.remove(&run_key(old));
        }
        if self.load_run(old).is_none() {
            self.edit_lecture(LectureEdit::RenameRun(old.into(), name.clone()));
            if let Some(Cursor { plan, mut item, .. }) = self.load_lecture_place() {
                item.rename_run(&BTreeMap::from([(&old.to_owned(), &name)]));
                self.save_lecture_place(Cursor::new(plan, item));
            }
        }
        name
    }

    pub(crate) fn delete_run(&mut self, name: &str) {
        self.pending.runs.remove(name);
        self.storage.remove(&run_key(name));
        // A "what if" may take the name, and must not open by itself then.
        if self.storage.get(OPEN_RUN_KEY).as_deref() == Some(name) {
            self.storage.set(OPEN_RUN_KEY, "");
        }
        self.edit_lecture(LectureEdit::RemoveRun(name.into()));
    }

    pub(crate) fn withdraw_run(&mut self, name: &str, seen: TextHash) {
        // Another tab may have listed the run a moment ago.
        if self.load_lecture().iter().any(|item| item.run_name() == Some(name)) {
            return;
        }
        let unsaved = self.pending.runs.remove(name);
        let seen = unsaved.map_or(Some(seen), |run| run.replaces);
        if load_run(self.storage, name).is_none_or(|stored| is_seen(seen, &stored)) {
            self.delete_run(name);
        }
    }

    /// Remembers the run with which the next visit starts; empty for a fresh cluster. A failure is harmless.
    pub(crate) fn set_open(&self, name: &str) {
        self.storage.set(OPEN_RUN_KEY, name);
        self.storage.set_open_in_tab(name);
    }

    /// Stores runs from another browser, and returns their names and how many are new. A run that is stored already isn't
    /// added again. If they don't all fit, stores none and returns `None`.
    pub(crate) fn add_runs(&self, runs: &[NamedRun]) -> Option<(Vec<String>, usize)> {
        let mut names = Vec::new();
        let mut used = BTreeSet::new();
        let mut added: Vec<String> = Vec::new();
        for NamedRun { name, text } in runs {
            let name = free_name(name, name, |name| {
                used.contains(name)
                    || self.load_run(name).is_some_and(|known| !saved_run::is_copy_of(text, &known))
            });
            if self.load_run(&name).is_none() {
                if !self.storage.set(&run_key(&name), text) {
                    added.iter().for_each(|name| self.storage.remove(&run_key(name)));
                    return None;
                }
                added.push(name.clone());
            }
            used.insert(name.clone());
            names.push(name);
        }
        Some((names, added.len()))
    }

    /// Returns all items of the lecture, also those that this release can't play.
    pub(crate) fn load_lecture(&self) -> Vec<Item> {
        let stored = self.storage.get(LECTURE_KEY).unwrap_or_default();
        let mut items = stored.lines().map(|line| Item::from(line.to_owned())).collect();
        self.pending.edits.iter().for_each(|edit| edit.apply(&mut items));
        items
    }

    /// Returns where any tab has left the latest lecture; `None` if no lecture was given.
    pub(crate) fn load_lecture_place(&self) -> Option<Cursor> {
        let stored = self.storage.get(LECTURE_PLACE_KEY).unwrap_or_default();
        match stored.split_once('\n') {
            Some((minutes, item)) => Some(Cursor::new(minutes.parse().ok(), Item::from(item.to_owned()))),
            None => self.pending.lecture_place.clone(),
        }
    }

    pub(crate) fn save_lecture_place(&mut self, place: Cursor) {
        // If the storage is full, the old place must not hide the new one.
        self.storage.remove(LECTURE_PLACE_KEY);
        let minutes = place.plan.map(|minutes| minutes.to_string()).unwrap_or_default();
        self.storage.set(LECTURE_PLACE_KEY, &format!("{minutes}\n{}", String::from(place.item.clone())));
        self.pending.lecture_place = Some(place);
    }

    fn edit_lecture(&mut self, edit: LectureEdit) {
        self.pending.edits.push(edit);
        self.write_lecture();
    }

    fn write_lecture(&mut self) {
        let stored = self.storage.get(LECTURE_KEY).unwrap_or_default();
        let lines: Vec<String> = self.load_lecture().into_iter().map(String::from).collect();
        let text = lines.join("\n");
        let is_stored = text == stored || self.storage.set(LECTURE_KEY, &text);
        let pending = &mut self.pending;
        pending.has_refused_edits = !is_stored;
        if is_stored {
            pending.edits.clear();
        }
        if lines.len() > stored.lines().count() {
            self.storage.ask_to_persist();
        }
    }

    fn load_progress(&self, student: StudentId) -> Progress {
        let mut progress = Progress::read(&load_progress_of(self.storage, student));
        if let Some(unsaved) = self.pending.progress.get(&student) {
            progress.merge_later(unsaved);
        }
        progress
    }

    /// Merges a tab's progress into the stored one. Saved runs are never deleted to make room for it.
    pub(crate) fn save_progress(&mut self, student: StudentId, text: &str) {
        let stored = Progress::read(&load_progress_of(self.storage, student));
        let mut all = self.load_progress(student);
        all.merge_later(text);
        let text = all.write();
        let is_saved = all == stored || self.storage.set(&student::progress_key(student), &text);
        let has_new_code = !all.has_same_codes(&stored);
        if has_new_code {
            self.storage.ask_to_persist();
        }
        let pending = &mut self.pending;
        pending.progress.remove(&student);
        pending.has_code = has_new_code && !is_saved || pending.has_code && !pending.progress.is_empty();
        if !is_saved {
            pending.progress.insert(student, text);
        }
    }

    /// Adds what a progress file has and the student lacks.
    fn merge_progress(&mut self, student: StudentId, text: &str) {
        let mut progress = self.load_progress(student);
        if progress.take(text).is_ok() {
            self.save_progress(student, &progress.write());
        }
    }

    /// Tries again to store what is pending. Returns the old and the new name of each run that had to give up its name.
    pub fn retry(&mut self) -> Vec<(String, String)> {
        let progress = self.pending.progress.clone();
        progress.iter().for_each(|(student, text)| self.save_progress(*student, text));
        let mut moved = Vec::new();
        let names: Vec<String> = self.pending.runs.keys().cloned().collect();
        for old in names {
            let Some(run) = self.pending.runs.remove(&old) else { continue };
            let new = self.write_run(&old, run);
            if new != old {
                moved.push((old, new));
            }
        }
        if !self.pending.edits.is_empty() {
            self.write_lecture();
        }
        moved
    }

    pub(crate) fn make_backup(&self) -> Backup {
        let runs = self.load_all_runs();
        let mut items = self.load_lecture();
        // In another browser, the name of a run that no longer exists could mean a different run.
        items.retain(|item| item.run_name().is_none_or(|name| runs.contains_key(name)));
        let playlist = items.into_iter().map(String::from).collect();
        let runs = runs.into_iter().map(|(name, text)| NamedRun { name, text }).collect();
        let students = self.back_up_students();
        let only = students.is_empty().then(|| self.load_progress(student::load_current(self.storage)));
        Backup { runs, playlist, progress: only.unwrap_or_default().write(), students }
    }

    /// Adds what a backup has and the storage lacks, and returns the number of new runs. If those don't fit, changes
    /// nothing and returns `None`. Also returns `None` if a student doesn't fit.
    pub(crate) fn merge_backup(&mut self, backup: &Backup) -> Option<usize> {
        let (names, added) = self.add_runs(&backup.runs)?;
        let new_names: BTreeMap<_, _> = backup.runs.iter().map(|run| &run.name).zip(&names).collect();
        let mut items: Vec<Item> = backup.playlist.iter().cloned().map(Item::from).collect();
        items.iter_mut().for_each(|item| item.rename_run(&new_names));
        self.edit_lecture(LectureEdit::Include(items));
        self.merge_progress(student::load_current(self.storage), &backup.progress);
        if !backup.students.is_empty() {
            self.merge_students(&backup.students)?;
        }
        Some(added)
    }
}
