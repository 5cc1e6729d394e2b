//! Keeps the browser's mark, and the identities and progress of each student who shares the browser.
//!
//! Each student has keys of their own, and a switch only writes who is current. So a switch moves nothing, and a tab that
//! hasn't noticed it yet still saves its progress for the right student.

use std::collections::{BTreeMap, BTreeSet};

use super::{SavedWork, Storage};
use crate::features::lessons::progress::Progress;
use crate::features::lessons::student::{
    Identities, OtherStudent, Student, StudentId, StudentWork, find_name,
};
use crate::features::runs::pending::Students;

const MARK_KEY: &str = "browser-mark";
const CURRENT_KEY: &str = "student";
const STUDENT_PREFIX: &str = "student.";
const IDENTITY_PREFIX: &str = "identity.";
const PROGRESS_KEY: &str = "progress";

/// Returns the key of one of a student's items. Those of the first student have no prefix.
fn key_of(student: StudentId, item: &str) -> String {
    if student == 0 { item.into() } else { format!("{STUDENT_PREFIX}{student}.{item}") }
}

pub(super) fn progress_key(student: StudentId) -> String {
    key_of(student, PROGRESS_KEY)
}

pub fn load_current(storage: &dyn Storage) -> StudentId {
    storage.get(CURRENT_KEY).and_then(|text| text.parse().ok()).unwrap_or_default()
}

fn load_identities(storage: &dyn Storage, student: StudentId) -> Identities {
    storage.list(&key_of(student, IDENTITY_PREFIX))
}

/// Returns a stored student. `fallback` has what counts if the storage has nothing, as when it is blocked.
pub fn load(storage: &dyn Storage, id: StudentId, fallback: &Student) -> Student {
    let mut student = fallback.clone();
    match storage.get(MARK_KEY).and_then(|text| text.parse().ok()) {
        Some(mark) => student.browser_mark = mark,
        None => _ = storage.set(MARK_KEY, &student.browser_mark.to_string()),
    }
    student.identities.extend(load_identities(storage, id));
    student
}

/// Returns `false` if the storage has refused the identity.
pub fn save_identity(storage: &dyn Storage, student: StudentId, label: &str, identity: &str) -> bool {
    let key = key_of(student, &format!("{IDENTITY_PREFIX}{label}"));
    let is_saved = storage.set(&key, identity);
    // If the storage is full, the earlier answer must not come back in place of the corrected one.
    if !is_saved {
        storage.remove(&key);
    }
    is_saved
}

impl StudentWork {
    fn is_empty(&self) -> bool {
        find_name(&self.identities).is_none() && Progress::read(&self.progress).is_empty()
    }

    /// Returns whether both have answered the same label alike, and none differently.
    fn has_same_name(&self, other: &StudentWork) -> bool {
        let normalize = |identity: &str| identity.to_lowercase().replace(char::is_whitespace, "");
        let mut is_alike = false;
        for (label, own) in &self.identities {
            match other.identities.get(label) {
                Some(theirs) if normalize(theirs) == normalize(own) => is_alike = true,
                Some(_) => return false,
                None => {}
            }
        }
        is_alike
    }

    /// Returns whether merging the other's progress would add nothing.
    fn contains_progress(&self, other: &StudentWork) -> bool {
        let own = Progress::read(&self.progress);
        let mut merged = own.clone();
        merged.take(&other.progress).is_ok() && merged == own
    }
}

impl SavedWork<'_> {
    fn list_student_ids(&self) -> BTreeSet<StudentId> {
        let keys = self.storage.list(STUDENT_PREFIX).into_keys();
        let stored = keys.filter_map(|key| key.split_once('.')?.0.parse().ok());
        stored.chain([0, load_current(self.storage)]).chain(self.pending.progress.keys().copied()).collect()
    }

    fn load_work(&self, student: StudentId) -> StudentWork {
        StudentWork {
            identities: load_identities(self.storage, student),
            progress: self.load_progress(student).write(),
        }
    }

    /// Returns the work of each student but the current one, unless they have none.
    fn load_others(&self) -> Vec<(StudentId, StudentWork)> {
        let current = load_current(self.storage);
        let others = self.list_student_ids().into_iter().filter(|id| *id != current);
        others.map(|id| (id, self.load_work(id))).filter(|(_, work)| !work.is_empty()).collect()
    }

    pub(crate) fn list_students(&self) -> Students {
        let current = load_current(self.storage);
        // The key exists from the first switch or the first shared backup on.
        let others =
            if self.storage.get(CURRENT_KEY).is_some() { self.describe_others() } else { Vec::new() };
        Students { current, progress: self.load_progress(current).write(), others }
    }

    fn describe_others(&self) -> Vec<OtherStudent> {
        let describe = |(id, work): (StudentId, StudentWork)| OtherStudent {
            id,
            name: find_name(&work.identities).map(String::from),
            solved: Progress::read(&work.progress).count_solved(),
        };
        self.load_others().into_iter().map(describe).collect()
    }

    /// Takes a number that no student has had. Returns `None` if the storage refuses.
    fn add_student(&self) -> Option<StudentId> {
        let id = self.list_student_ids().last()?.checked_add(1)?;
        self.storage.set(&progress_key(id), &Progress::default().write()).then_some(id)
    }

    /// Makes a student current, or with `None` a new one. Returns `false` if the storage refuses.
    pub(crate) fn switch_student(&self, student: Option<StudentId>) -> bool {
        self.storage.ask_to_persist();
        student
            .or_else(|| self.add_student())
            .is_some_and(|id| self.storage.set(CURRENT_KEY, &id.to_string()))
    }

    /// Returns the students for a backup, beginning with the current one; empty if no other student has any work.
    pub(super) fn back_up_students(&self) -> Vec<StudentWork> {
        let mut students: Vec<StudentWork> = self.load_others().into_iter().map(|(_, work)| work).collect();
        if !students.is_empty() {
            students.insert(0, self.load_work(load_current(self.storage)));
        }
        students
    }

    /// Merges each student of a backup into the same student here, or else adds them. Two students never become one.
    /// Returns `None` if the storage refuses a student.
    pub(super) fn merge_students(&mut self, students: &[StudentWork]) -> Option<()> {
        let current = load_current(self.storage);
        self.storage.set(CURRENT_KEY, &current.to_string()).then_some(())?;
        let mut unmatched: BTreeMap<StudentId, StudentWork> =
            self.list_student_ids().into_iter().map(|id| (id, self.load_work(id))).collect();
        for work in students.iter().filter(|work| !work.is_empty()) {
            let unused = unmatched.get(&current).is_some_and(StudentWork::is_empty).then_some(current);
            let id = find_same_student(&unmatched, work).or(unused).or_else(|| self.add_student())?;
            let known = unmatched.remove(&id).unwrap_or_default();
            for (label, identity) in
                work.identities.iter().filter(|(it, _)| !known.identities.contains_key(*it))
            {
                save_identity(self.storage, id, label, identity).then_some(())?;
            }
            self.merge_progress(id, &work.progress);
        }
        Some(())
    }
}

/// Finds the student whose work this is: one with its name, or for nameless work one who has all of it.
fn find_same_student(known: &BTreeMap<StudentId, StudentWork>, work: &StudentWork) -> Option<StudentId> {
    let is_named = find_name(&work.identities).is_some();
    let mut candidates = known.iter().filter(|(_, own)| !is_named || own.has_same_name(work));
    let complete = candidates.clone().find(|(_, own)| own.contains_progress(work));
    complete.or_else(|| candidates.next().filter(|_| is_named)).map(|(id, _)| *id)
}
