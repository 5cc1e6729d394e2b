//! Finds the students of a list whose identities are nearly equal.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use strsim::osa_distance;

use super::roster::Student;
use super::spelling::{fold, list_plain_words};

/// Each student is compared with at most this many others that look alike, which keeps the time linear.
const MAX_COMPARED_STUDENTS: usize = 8;
/// The lengths at which one different letter is a typing error. Shorter texts, such as Wang and Yang, differ on purpose.
const MISTYPED_LENGTHS: RangeInclusive<usize> = 6..=60;

/// What two identities have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    /// The same words, apart from accents, punctuation and order: "García, José" and "Jose Garcia".
    Words,
    /// The same text in one of several ticked columns.
    Cell,
    /// The same letters, after at most one is left out of each.
    Letters,
}

/// Returns for each student the others that may be the same person, but have another identity.
pub(super) fn find(students: &[Student]) -> Vec<BTreeSet<usize>> {
    let letters: Vec<String> =
        students.iter().map(|it| list_plain_words(&it.identity.join(" ")).concat()).collect();
    let mut groups: BTreeMap<(Likeness, String), BTreeSet<usize>> = BTreeMap::new();
    for (at, student) in students.iter().enumerate().filter(|(at, _)| !letters[*at].is_empty()) {
        for key in list_keys(student, &letters[at]) {
            groups.entry(key).or_default().insert(at);
        }
    }
    let mut similar = vec![BTreeSet::new(); students.len()];
    for ((likeness, _), group) in &groups {
        let is_near = |one: usize, other: usize| match likeness {
            Likeness::Words => true,
            // A cell that several share is a group or a common surname.
            Likeness::Cell => group.len() == 2,
            Likeness::Letters => is_mistyped(&letters[one], &letters[other]),
        };
        for &one in group {
            for &other in group.iter().take(MAX_COMPARED_STUDENTS) {
                if students[one].key != students[other].key && is_near(one, other) {
                    similar[one].insert(other);
                    similar[other].insert(one);
                }
            }
        }
    }
    similar
}

/// Returns the texts that a nearly equal identity has too.
fn list_keys(student: &Student, letters: &str) -> Vec<(Likeness, String)> {
    let mut words = list_plain_words(&student.identity.join(" "));
    words.sort_unstable();
    let mut keys = vec![(Likeness::Words, words.concat()), (Likeness::Letters, letters.to_owned())];
    if student.identity.len() > 1 {
        keys.extend(student.identity.iter().map(|cell| (Likeness::Cell, fold(cell))));
    }
    if MISTYPED_LENGTHS.contains(&letters.chars().count()) {
        for (at, letter) in letters.char_indices().filter(|(_, letter)| letter.is_alphabetic()) {
            keys.push((Likeness::Letters, [&letters[..at], &letters[at + letter.len_utf8()..]].concat()));
        }
    }
    keys
}

/// Returns whether two texts differ by at most one letter. Digits don't count as mistyped, because they are what tells
/// students apart: 501 and 502, or `liwei@` and `liwei2@`.
fn is_mistyped(one: &str, other: &str) -> bool {
    let list_digits = |text: &str| text.replace(|letter: char| !letter.is_numeric(), "");
    list_digits(one) == list_digits(other) && osa_distance(one, other) <= 1
}
