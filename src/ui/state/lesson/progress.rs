//! A learner's progress. It stays in the browser and can be exported as a file, with one line for each fact:
//!
//! ```text
//! # Progress in the lessons of Raftarium
//! step 02-leader-election nobody-leads-yet right
//! reviewed 02-leader-election why-a-majority
//! solved elect-s3 1 elect-s3.AQ…
//! left 02-leader-election make-one-lead
//! ```

use std::collections::{BTreeMap, BTreeSet};

use crate::ui::state::lesson::link::is_safe_name;

/// The first line of a progress file.
pub const FILE_HEADER: &str = "# Progress in the lessons of Raftarium";

/// The steps that a learner has opened and the challenges they have solved.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The steps that were seen, by lesson and step.
    steps: BTreeMap<(String, String), StepOutcome>,
    /// The best solution of each challenge: its number of actions, and its code.
    solved: BTreeMap<String, (usize, String)>,
    /// Missed questions that were answered correctly when they were asked again.
    reviewed: BTreeSet<(String, String)>,
    /// The lesson and step that were open last; `None` if that isn't known, as in the progress of earlier releases.
    left_at: Option<(String, String)>,
}

/// The outcome of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StepOutcome {
    /// The step was opened.
    Seen,
    /// The first answer was wrong.
    Wrong,
    /// The first answer was right, or the task was solved.
    Right,
}

const OUTCOME_NAMES: [(StepOutcome, &str); 3] =
    [(StepOutcome::Seen, "seen"), (StepOutcome::Wrong, "wrong"), (StepOutcome::Right, "right")];

impl Progress {
    /// Records a step's outcome. Only the first answer counts.
    pub fn note(&mut self, lesson: &str, step: &str, mark: StepOutcome) {
        let known = self.steps.entry((lesson.into(), step.into())).or_insert(mark);
        if *known == StepOutcome::Seen {
            *known = mark;
        }
    }

    /// Returns the lesson and step that were open last, if that is known.
    pub(crate) fn left_at(&self) -> Option<(&str, &str)> {
        self.left_at.as_ref().map(|(lesson, step)| (lesson.as_str(), step.as_str()))
    }

    /// Records the step at which the learner will continue.
    pub(crate) fn leave_at(&mut self, lesson: &str, step: &str) {
        self.left_at = Some((lesson.into(), step.into()));
    }

    /// Records a solution, if it takes fewer actions than the best so far.
    pub fn solve(&mut self, challenge: &str, actions: usize, code: String) {
        let best = self.solved.get(challenge).is_none_or(|(known, _)| actions < *known);
        if best {
            self.solved.insert(challenge.into(), (actions, code));
        }
    }

    /// Returns a step's outcome, or `None` if it was never opened.
    pub fn of(&self, lesson: &str, step: &str) -> Option<StepOutcome> {
        self.steps.get(&(lesson.to_string(), step.to_string())).copied()
    }

    /// Returns the lesson and step of each question that was answered wrongly and not yet put right.
    pub fn missed(&self) -> impl Iterator<Item = &(String, String)> {
        let wrong = self.steps.iter().filter(|(_, mark)| **mark == StepOutcome::Wrong).map(|(step, _)| step);
        // The lesson's name may come from an imported file, and becomes part of an address.
        wrong.filter(|step| !self.reviewed.contains(step) && is_safe_name(&step.0))
    }

    /// Records that a missed question was answered correctly when it was asked again.
    pub fn mark_reviewed(&mut self, lesson: &str, step: &str) {
        self.reviewed.insert((lesson.into(), step.into()));
    }

    /// Returns the number of actions and the code of a challenge's best solution.
    pub fn solution(&self, challenge: &str) -> Option<&(usize, String)> {
        self.solved.get(challenge)
    }

    /// Returns whether a text is a progress file.
    pub fn is_progress_file(text: &str) -> bool {
        text.lines().next().is_some_and(|line| line.trim_end() == FILE_HEADER)
    }

    pub fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.solved.is_empty()
    }

    /// Returns the text of a progress file.
    pub fn write(&self) -> String {
        let name = |mark: StepOutcome| {
            OUTCOME_NAMES.iter().find(|(other, _)| *other == mark).map_or("seen", |(_, name)| name)
        };
        let steps =
            self.steps.iter().map(|((lesson, step), mark)| format!("step {lesson} {step} {}\n", name(*mark)));
        let solved =
            self.solved.iter().map(|(id, (actions, code))| format!("solved {id} {actions} {code}\n"));
        let reviewed = self.reviewed.iter().map(|(lesson, step)| format!("reviewed {lesson} {step}\n"));
        let left = self.left_at().map(|(lesson, step)| format!("left {lesson} {step}\n"));
        format!("{FILE_HEADER}\n{}", steps.chain(reviewed).chain(solved).chain(left).collect::<String>())
    }

    /// Merges a progress file, skipping lines that it cannot read. The file's last step counts only if this progress
    /// has none.
    ///
    /// # Errors
    /// If the text is not a progress file.
    pub fn take(&mut self, text: &str) -> Result<(), String> {
        if !Progress::is_progress_file(text) {
            return Err(format!("expected a file that begins with `{FILE_HEADER}`"));
        }
        for line in text.lines().skip(1) {
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["step", lesson, step, mark] => {
                    let mark = OUTCOME_NAMES.iter().find(|(_, name)| *name == mark);
                    mark.into_iter().for_each(|(mark, _)| self.note(lesson, step, *mark));
                }
                ["reviewed", lesson, step] => self.mark_reviewed(lesson, step),
                ["left", lesson, step] if self.left_at.is_none() => self.leave_at(lesson, step),
                ["solved", id, actions, code] => {
                    actions.parse().into_iter().for_each(|actions| self.solve(id, actions, code.into()));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips_and_merges() {
        let mut here = Progress::default();
        here.note("a", "one", StepOutcome::Seen);
        here.note("a", "two", StepOutcome::Wrong);
        here.solve("elect-s3", 3, "elect-s3.AA".into());
        here.leave_at("a", "two");
        let mut back = Progress::default();
        back.take(&here.write()).unwrap();
        assert_eq!(back, here);

        let mut other = Progress::default();
        other.note("a", "one", StepOutcome::Right);
        other.note("a", "two", StepOutcome::Right);
        other.solve("elect-s3", 1, "elect-s3.BB".into());
        other.leave_at("a", "one");
        here.take(&other.write()).unwrap();
        assert_eq!(here.left_at(), Some(("a", "two")), "saving merges what was stored before");
        assert_eq!(here.of("a", "one"), Some(StepOutcome::Right));
        assert_eq!(here.of("a", "two"), Some(StepOutcome::Wrong), "the first prediction counts");
        assert_eq!(here.solution("elect-s3"), Some(&(1, "elect-s3.BB".to_string())));
    }

    #[test]
    fn other_files_are_refused_and_bad_lines_are_skipped() {
        let mut progress = Progress::default();
        assert!(progress.take("cluster 5\n").is_err());
        progress.take(&format!("{FILE_HEADER}\nstep a b great\nsolved x many code\nstep a\n")).unwrap();
        assert!(progress.is_empty());
    }
}
