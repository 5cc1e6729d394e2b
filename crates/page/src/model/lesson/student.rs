//! What this browser knows about the student who uses it. It leaves the browser only in a hand-in, and is in no backup.

use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    /// A random number that tells this browser's hand-ins from those of a namesake.
    pub browser_mark: u64,
    /// What the student has answered, by the label of the homework that asked. The empty label asks for the name.
    pub identities: BTreeMap<String, String>,
}
