//! What this browser knows about the students who use it.
//!
//! Each student has their own progress and identities. The browser's mark is the same for all, and leaves the browser only
//! in a hand-in. Identities are in a backup only if it has to tell several students apart.

use std::collections::BTreeMap;

/// The number of a student in this browser. The first has 0.
pub type StudentId = u32;

/// What a student has answered, by the label of the homework that asked. The empty label asks for the name.
pub type Identities = BTreeMap<String, String>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    /// A random number that tells this browser's hand-ins from those of a namesake.
    pub browser_mark: u64,
    pub identities: Identities,
}

/// A student who has used this browser, and can go on with their work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OtherStudent {
    pub id: StudentId,
    /// `None` if they have never said who they are.
    pub name: Option<String>,
    /// The number of lessons and challenges that they have solved.
    pub solved: usize,
}

/// All that belongs to one student.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StudentWork {
    pub identities: Identities,
    /// The text of a progress file.
    pub progress: String,
}

/// Returns the student's name, or else their answer to another label; `None` if they have given neither.
pub(crate) fn find_name(identities: &Identities) -> Option<&str> {
    identities.values().map(|identity| identity.trim()).find(|identity| !identity.is_empty())
}
