//! Keeps the student's identities and the browser's mark.

use super::Storage;
use crate::model::lesson::student::Student;

const MARK_KEY: &str = "browser-mark";
const IDENTITY_PREFIX: &str = "identity.";

/// Returns the stored student. `fallback` has what counts if the storage has nothing, as when it is blocked.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn load(storage: &dyn Storage, fallback: &Student) -> Student {
    let mut student = fallback.clone();
    match storage.get(MARK_KEY).and_then(|text| text.parse().ok()) {
        Some(mark) => student.browser_mark = mark,
        None => _ = storage.set(MARK_KEY, &student.browser_mark.to_string()),
    }
    student.identities.extend(storage.list(IDENTITY_PREFIX));
    student
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn save_identity(storage: &dyn Storage, label: &str, identity: &str) {
    let key = format!("{IDENTITY_PREFIX}{label}");
    // If the storage is full, the earlier answer must not come back in place of the corrected one.
    if !storage.set(&key, identity) {
        storage.remove(&key);
    }
}
