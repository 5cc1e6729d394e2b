//! The data types of the loaded course.

pub(crate) mod read;

use std::collections::BTreeMap;

pub use crate::ui::state::lesson::data::read::{definitions, index, lesson, passage, sheet};
use crate::ui::state::lesson::progress::Progress;

pub use crate::lesson::data::{AnswerMethod, Ask, Choice, Dial, Lesson, Part, Sheet, Step, Task};

/// The list of lessons and challenges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Index {
    /// The lessons, in the order of the course.
    pub lessons: Vec<IndexEntry>,
    /// The challenges, from easy to hard.
    pub challenges: Vec<IndexEntry>,
}

/// A lesson or challenge in the list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IndexEntry {
    /// Its name in links.
    pub id: String,
    pub title: String,
    /// How long a lesson takes, in minutes; how hard a challenge is, from 1 to 5.
    pub weight: u64,
    /// The number of actions in a good solution of a challenge.
    pub par: u64,
    /// The names of a lesson's steps.
    pub steps: Vec<String>,
    /// Whether a lesson is for people who build Raft.
    pub for_builders: bool,
    /// Whether a challenge starts with one of Raft's rules switched off.
    pub breaks_rule: bool,
    /// The lesson that prepares for a challenge, or `None` if it needs none.
    pub lesson: Option<String>,
}

impl Index {
    /// Returns the challenge for `day` among those whose lesson is finished, preferably one that breaks a rule. If there
    /// is none, it is the first lesson's.
    pub(crate) fn fitting_challenge(&self, day: u32, progress: &Progress) -> Option<&IndexEntry> {
        let is_finished = |id: &String| {
            let lesson = self.lessons.iter().find(|lesson| lesson.id == *id);
            lesson.and_then(|lesson| lesson.steps.last()).is_some_and(|last| progress.of(id, last).is_some())
        };
        let mut fitting: Vec<&IndexEntry> =
            self.challenges.iter().filter(|listed| listed.lesson.as_ref().is_none_or(is_finished)).collect();
        if fitting.iter().any(|listed| listed.breaks_rule) {
            fitting.retain(|listed| listed.breaks_rule);
        }
        match (day as usize).checked_rem(fitting.len()) {
            Some(turn) => Some(fitting[turn]),
            None => self.lessons.iter().find_map(|lesson| {
                self.challenges.iter().find(|listed| listed.lesson.as_ref() == Some(&lesson.id))
            }),
        }
    }

    /// Returns the challenge for `day`, in days since 1970, for a learner who has finished every lesson.
    pub fn daily_challenge(&self, day: u32) -> Option<&IndexEntry> {
        let all: Vec<&IndexEntry> = self.challenges.iter().filter(|listed| listed.breaks_rule).collect();
        Some(all[(day as usize).checked_rem(all.len())?])
    }
}

/// The title and HTML of each glossary entry or misconception, by name.
pub type Definitions = BTreeMap<String, (String, String)>;
