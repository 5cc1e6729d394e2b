//! Finds the students of a list who may be one person.

use std::collections::{BTreeMap, BTreeSet};

use super::roster::{Entry, Roster, Student, find_part};
use super::spelling::{blur, fold, list_near_spellings, may_be_name, may_be_student_number};
use crate::lesson::pasted::{Role, split_words};

/// If more students share an address or a number, it says nothing about who they are.
const MAX_SIMILAR_STUDENTS: usize = 5;

/// What two students have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    AddressOrNumber,
    Name,
    /// Their names differ by a letter.
    NearName,
}

/// Returns for each student the others that may be the same person: they share an address or a number, or have nearly the
/// same name.
pub(super) fn find(roster: &Roster, students: &[Student]) -> Vec<BTreeSet<usize>> {
    let mut users: BTreeMap<(Likeness, String), BTreeSet<usize>> = BTreeMap::new();
    for (at, student) in students.iter().enumerate().filter(|(_, student)| !student.name.is_empty()) {
        for key in student.entries.iter().flat_map(|entry| list_keys(roster, entry)) {
            users.entry(key).or_default().insert(at);
        }
    }
    users.retain(|(likeness, text), group| {
        text.contains(char::is_alphanumeric)
            && (*likeness == Likeness::Name || group.len() <= MAX_SIMILAR_STUDENTS)
    });
    let mut similar = vec![BTreeSet::new(); students.len()];
    for ((likeness, _), group) in &users {
        // One typing error explains one difference, but not two.
        let max_differences = match likeness {
            Likeness::AddressOrNumber => 2,
            Likeness::Name => 1,
            Likeness::NearName => 0,
        };
        for one in group {
            for other in group.iter().take(MAX_SIMILAR_STUDENTS).filter(|other| *other != one) {
                if count_differences(students[*one].entries[0], students[*other].entries[0])
                    <= max_differences
                {
                    similar[*one].insert(*other);
                }
            }
        }
    }
    similar
}

/// Returns the texts that another row of the same person may have too.
fn list_keys(roster: &Roster, entry: &Entry) -> Vec<(Likeness, String)> {
    let mut keys = Vec::new();
    for cell in &entry.cells {
        if cell.role.is_personal() {
            keys.push((Likeness::AddressOrNumber, fold(&cell.text)));
        } else if find_part(cell.role) == 0 {
            // A typed list has addresses and numbers among the words of a name.
            let is_number = |word: &str| cell.role == Role::Name && may_be_student_number(word);
            let words = split_words(&cell.text).filter(|word| word.contains('@') || is_number(word));
            keys.extend(words.map(|word| (Likeness::AddressOrNumber, fold(word))));
        }
    }
    let name = blur(&guess_name(roster, entry));
    keys.extend(list_near_spellings(&name).into_iter().map(|spelling| (Likeness::NearName, spelling)));
    keys.push((Likeness::Name, name));
    keys
}

/// Returns an entry's name, or in a table without a column of names the ticked cell that is most like a name.
fn guess_name(roster: &Roster, entry: &Entry) -> String {
    let name = entry.read(Role::Name);
    let unknown = entry.cells.iter().filter(|cell| roster.is_ticked(cell) && cell.role == Role::Unknown);
    let likeliest = unknown.min_by_key(|cell| !may_be_name(&cell.text));
    likeliest.filter(|_| name.is_empty()).map_or(name, |cell| cell.text.clone())
}

/// Counts one if two rows have different addresses, and one if they have different numbers.
fn count_differences(one: &Entry, other: &Entry) -> usize {
    let differs = |role| {
        let texts = [one, other].map(|entry| fold(&entry.read(role)));
        !texts.contains(&String::new()) && texts[0] != texts[1]
    };
    usize::from(differs(Role::Address)) + usize::from(differs(Role::StudentNumber) || differs(Role::Id))
}
