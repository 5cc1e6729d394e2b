//! The data types of the loaded course.

pub mod read;

use std::collections::BTreeMap;

pub use crate::features::lessons::data::read::{definitions, index, lesson, sheet};
use crate::features::lessons::progress::{Progress, StepOutcome};
use crate::lesson::checklist::Checklist;

/// The list of lessons and challenges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Index {
    /// The lessons, in the order of the course.
    pub lessons: Vec<IndexEntry>,
    /// The challenges, from easy to hard.
    pub challenges: Vec<IndexEntry>,
    /// What each lesson needs to count.
    pub checklists: Vec<Checklist>,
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
    /// Returns the lesson and step at which a learner continues: the step that they left. If they have solved that step
    /// and it ends its lesson, it is the next step that they never opened. `None` if no such step is left.
    pub fn step_to_continue(&self, progress: &Progress) -> Option<(&IndexEntry, &str)> {
        let all: Vec<(&IndexEntry, &str)> =
            self.lessons.iter().flat_map(|it| it.steps.iter().map(move |step| (it, step.as_str()))).collect();
        let outcome = |nth: usize| progress.of(&all[nth].0.id, all[nth].1);
        let is_unfinished = |nth: usize| outcome(nth) == Some(StepOutcome::Seen);
        let ends_lesson = |nth: usize| all[nth].0.steps.last().is_some_and(|last| last == all[nth].1);
        let find_unseen = |from: usize| (from..all.len()).chain(0..from).find(|nth| outcome(*nth).is_none());
        let left =
            all.iter().position(|(lesson, step)| progress.left_at() == Some((lesson.id.as_str(), *step)));
        let position = match left {
            Some(left) if is_unfinished(left) || !ends_lesson(left) => left,
            Some(left) => find_unseen(left)?,
            // The learner has most likely left at the step before the first that they never opened.
            None => {
                let unseen = find_unseen(0)?;
                unseen.checked_sub(1).filter(|it| is_unfinished(*it) && !ends_lesson(*it)).unwrap_or(unseen)
            }
        };
        Some(all[position])
    }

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
}

/// The title and HTML of each glossary entry or misconception, by name.
pub type Definitions = BTreeMap<String, (String, String)>;
