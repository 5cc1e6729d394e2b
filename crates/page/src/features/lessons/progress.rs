//! A learner's progress. It stays in the browser and in backups, as a text with one line for each fact:
//!
//! ```text
//! # Progress in the lessons of Raftarium
//! step 02-leader-election nobody-leads-yet right
//! reviewed 02-leader-election why-a-majority
//! solved elect-s3 1 elect-s3.AQ…
//! finished 01-one-server 01-one-server.AA…
//! credited two-leaders
//! decided last-term 5 2 1 yes
//! recent last-term 5 ...yy.....
//! puzzle 20 wrong
//! left 02-leader-election make-one-lead
//! ```
//!
//! A line `finished` keeps a lesson's code, so that the lesson still counts after an edit. A line `credited` names a lesson
//! or challenge that counts although its code is on another computer.
//!
//! A line `decided` has a topic of *Be a server*, and the fields of its `Record`. A line `recent` adds the record's
//! recent mistakes, unless `decided` implies them. It repeats the number of answers, because an earlier release may have
//! updated only `decided`. Lines that can't be read are kept, because a later release may have written them.
//! The lines `draft` and `wrote` belong to *Write the rule*.

use std::collections::{BTreeMap, BTreeSet};

use crate::decide::{Mastery, Record, Topic};
use crate::features::lessons::link::is_safe_name;
use crate::features::write_the_rule::drafts::RuleDrafts;
use crate::lesson::checklist::{self, Checklist};
use crate::lesson::code::Code;
use crate::lesson::data::StepSummary;
use crate::lesson::homework::Item;

/// The first line of a progress file.
pub(crate) const FILE_HEADER: &str = "# Progress in the lessons of Raftarium";

/// The steps that a learner has opened and the challenges they have solved.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The steps that were seen, by lesson and step.
    steps: BTreeMap<(String, String), StepOutcome>,
    /// The best solution of each challenge: its number of actions, and its code.
    solved: BTreeMap<String, (usize, String)>,
    /// Missed questions that were answered correctly when they were asked again.
    reviewed: BTreeSet<(String, String)>,
    /// The code of each lesson that has counted.
    finished: BTreeMap<String, String>,
    /// What a learning platform has reported as solved, without its code.
    credited: BTreeSet<Item>,
    /// The lesson and step that were open last; `None` if that isn't known, as in the progress of earlier releases.
    left_at: Option<(String, String)>,
    pub practice: Practice,
    unknown_lines: BTreeSet<String>,
}

/// The results of practice outside the lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Practice {
    pub mastery: Mastery,
    /// For each numbered puzzle that was answered, whether the first answer was right.
    pub puzzles: BTreeMap<u32, bool>,
    pub rules: RuleDrafts,
}

/// The words for a record's last mistake.
const MISTAKE_NAMES: [(Option<bool>, &str); 3] = [(None, "none"), (Some(true), "yes"), (Some(false), "no")];
/// The letters for a record's recent answers.
const MISTAKE_LETTERS: [(Option<bool>, char); 3] = [(None, '.'), (Some(true), 'y'), (Some(false), 'n')];

impl Practice {
    fn write(&self) -> String {
        let mut text = String::new();
        for (topic, record) in &self.mastery.0 {
            let Record { answers, right_yes, right_no, mistake, recent } = record;
            let mistake = MISTAKE_NAMES.iter().find(|(it, _)| it == mistake).map_or("none", |(_, name)| name);
            text += &format!("decided {} {answers} {right_yes} {right_no} {mistake}\n", topic.id());
            if *record != record.with_last_mistake_only() {
                let find = |given: &Option<bool>| Some(MISTAKE_LETTERS.iter().find(|(it, _)| it == given)?.1);
                let letters: String = recent.iter().filter_map(find).collect();
                text += &format!("recent {} {answers} {letters}\n", topic.id());
            }
        }
        for (number, is_right) in &self.puzzles {
            text += &format!("puzzle {number} {}\n", if *is_right { "right" } else { "wrong" });
        }
        text + &self.rules.write()
    }

    /// Merges the words of one line. Returns `None` if the line can't be read.
    fn take(&mut self, words: &[&str]) -> Option<()> {
        match *words {
            ["decided", topic, answers, right_yes, right_no, mistake] => {
                let topic = Topic::named(topic)?;
                let record = Record {
                    answers: answers.parse().ok()?,
                    right_yes: right_yes.parse().ok()?,
                    right_no: right_no.parse().ok()?,
                    mistake: MISTAKE_NAMES.iter().find(|(_, name)| *name == mistake)?.0,
                    ..Record::default()
                };
                if record.answers > self.mastery.of(topic).answers {
                    self.mastery.0.insert(topic, record.with_last_mistake_only());
                }
            }
            ["recent", topic, answers, letters] => {
                let find = |letter: char| Some(MISTAKE_LETTERS.iter().find(|(_, it)| *it == letter)?.0);
                let recent = letters.chars().map(find).collect::<Option<Vec<_>>>()?.try_into().ok()?;
                let answers: u32 = answers.parse().ok()?;
                if let Some(record) =
                    self.mastery.0.get_mut(&Topic::named(topic)?).filter(|it| it.answers == answers)
                {
                    record.recent = recent;
                }
            }
            ["puzzle", number, mark @ ("right" | "wrong")] => {
                self.puzzles.entry(number.parse().ok()?).or_insert(mark == "right");
            }
            _ => self.rules.take(words)?,
        }
        Some(())
    }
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
    /// Records a step's outcome. The first answer stays, but a right one after a wrong one puts the step right.
    pub fn note(&mut self, lesson: &str, step: &str, mark: StepOutcome) {
        let known = self.steps.entry((lesson.into(), step.into())).or_insert(mark);
        if *known == StepOutcome::Seen {
            *known = mark;
        } else if (*known, mark) == (StepOutcome::Wrong, StepOutcome::Right) {
            self.mark_reviewed(lesson, step);
        }
    }

    /// Returns whether a step's question or task has been got right, at once or later.
    pub fn is_right(&self, lesson: &str, step: &str) -> bool {
        self.of(lesson, step) == Some(StepOutcome::Right)
            || self.reviewed.contains(&(lesson.into(), step.into()))
    }

    /// Returns the steps that keep a lesson from counting. This is the only definition of a finished lesson: none is left.
    pub fn list_missing<'a>(&self, lesson: &'a Checklist) -> Vec<&'a StepSummary> {
        if self.is_solved(&Item::Lesson(lesson.id.clone())) {
            return Vec::new();
        }
        let is_done = |step: &StepSummary| {
            self.is_right(&lesson.id, &step.id)
                || step.is_reading && self.of(&lesson.id, &step.id).is_some()
                || step.challenge.as_ref().is_some_and(|id| self.is_solved(&Item::Challenge(id.clone())))
        };
        lesson.steps.iter().filter(|step| !is_done(step)).collect()
    }

    /// Keeps the code of each of these lessons that has come to count.
    pub(crate) fn finish_lessons(&mut self, lessons: &[Checklist]) {
        for lesson in lessons {
            if !self.finished.contains_key(&lesson.id) && self.list_missing(lesson).is_empty() {
                self.finished.insert(lesson.id.clone(), lesson.make_code());
            }
        }
    }

    /// Returns whether a challenge is solved, or a lesson is kept as finished. [`Self::list_missing`] also knows of a
    /// lesson whose steps have only just been merged.
    pub(super) fn is_solved(&self, item: &Item) -> bool {
        self.find_code(item).is_some() || self.credited.contains(item)
    }

    /// Returns the code that is kept for a lesson or challenge.
    pub(super) fn find_code(&self, item: &Item) -> Option<&String> {
        match item {
            Item::Lesson(id) => self.finished.get(id),
            Item::Challenge(id) => self.solved.get(id).map(|(_, code)| code),
        }
    }

    /// Counts a lesson or challenge that was solved elsewhere. A code that isn't an intact one of it is ignored.
    pub(crate) fn restore(&mut self, item: Item, code: Option<String>) {
        let code = code.filter(|code| Item::of_code(code) == item && !code.contains(char::is_whitespace));
        match (&item, code) {
            (Item::Lesson(id), Some(code)) if checklist::is_intact(&code) => {
                self.finished.entry(id.clone()).or_insert(code);
            }
            (Item::Challenge(id), Some(code)) if let Ok(read) = Code::read(&code) => {
                self.solve(id, read.acts.len(), code);
            }
            _ if is_safe_name(item.id()) && !self.is_solved(&item) => _ = self.credited.insert(item),
            _ => {}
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
    pub(crate) fn solve(&mut self, challenge: &str, actions: usize, code: String) {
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
    fn mark_reviewed(&mut self, lesson: &str, step: &str) {
        self.reviewed.insert((lesson.into(), step.into()));
    }

    /// Returns the number of actions and the code of a challenge's best solution.
    pub fn solution(&self, challenge: &str) -> Option<&(usize, String)> {
        self.solved.get(challenge)
    }

    /// Returns the number of lessons and challenges that have a code.
    pub(crate) fn count_solved(&self) -> usize {
        self.solved.len() + self.finished.len()
    }

    /// Returns whether a text is a progress file.
    pub(crate) fn is_progress_file(text: &str) -> bool {
        text.lines().next().is_some_and(|line| line.trim_end() == FILE_HEADER)
    }

    pub fn is_empty(&self) -> bool {
        !self.has_begun_course()
            && self.practice.mastery.0.is_empty()
            && self.practice.puzzles.is_empty()
            && self.practice.rules.is_empty()
    }

    /// Returns whether any step of a lesson has been opened.
    pub fn has_begun(&self, lesson: &str) -> bool {
        self.steps.keys().any(|(id, _)| id == lesson)
    }

    pub fn has_begun_course(&self) -> bool {
        !(self.steps.is_empty()
            && self.solved.is_empty()
            && self.finished.is_empty()
            && self.credited.is_empty())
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
        let finished = self.finished.iter().map(|(id, code)| format!("finished {id} {code}\n"));
        let credited = self.credited.iter().map(|item| format!("credited {item}\n"));
        let lines = steps.chain(reviewed).chain(solved).chain(finished).chain(credited);
        let lines = lines.chain([self.practice.write()]).chain(left);
        let lines = lines.chain(self.unknown_lines.iter().map(|line| format!("{line}\n")));
        format!("{FILE_HEADER}\n{}", lines.collect::<String>())
    }

    /// Merges a progress file. The file's last step counts only if this progress has none.
    ///
    /// # Errors
    /// If the text is not a progress file.
    pub fn take(&mut self, text: &str) -> Result<(), String> {
        if !Progress::is_progress_file(text) {
            return Err(format!("expected a file that begins with `{FILE_HEADER}`"));
        }
        self.take_lines(text);
        Ok(())
    }

    fn take_lines(&mut self, text: &str) {
        for line in text.lines().skip(1).map(str::trim_end) {
            if self.take_line(line).is_none() {
                self.unknown_lines.insert(line.into());
            }
        }
    }

    /// Merges one line. Returns `None` if it can't be read.
    fn take_line(&mut self, line: &str) -> Option<()> {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["step", lesson, step, mark] => {
                self.note(lesson, step, OUTCOME_NAMES.iter().find(|(_, name)| *name == mark)?.0);
            }
            ["reviewed", lesson, step] => self.mark_reviewed(lesson, step),
            ["left", lesson, step] if self.left_at.is_none() => self.leave_at(lesson, step),
            ["left", _, _] | [""] => {}
            ["solved", id, actions, code] => self.solve(id, actions.parse().ok()?, code.into()),
            ["finished", id, code] if checklist::is_intact(code) => {
                self.restore(Item::Lesson(id.into()), Some(code.into()))
            }
            ["credited", name] => _ = self.credited.insert(Item::parse(name)),
            ref words => self.practice.take(words)?,
        }
        Some(())
    }

    /// Reads stored progress. A text of another kind counts as none.
    pub fn read(text: &str) -> Progress {
        let mut progress = Progress::default();
        progress.merge_later(text);
        progress
    }

    /// Merges progress that was made after this one: its last step counts, and the earlier first answers stay.
    pub(crate) fn merge_later(&mut self, text: &str) {
        if Progress::is_progress_file(text) {
            let earlier = self.left_at.take();
            self.take_lines(text);
            self.left_at = self.left_at.take().or(earlier);
        }
    }

    pub(crate) fn has_same_codes(&self, other: &Progress) -> bool {
        self.solved == other.solved && self.finished == other.finished
    }

    /// Returns whether a file ends within a line. A result code doesn't show where it ends, so it needs its line end.
    pub fn is_cut_short(text: &str) -> bool {
        let last = text.rsplit_once('\n').map_or("", |(_, last)| last.trim_end());
        last.starts_with("solved ")
            || last.starts_with("credited ")
            || Progress::default().take_line(last).is_none()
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
        here.finish_lessons(&[Checklist { id: "b".into(), ..Checklist::default() }]);
        here.restore(Item::parse("lesson:c"), None);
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
        assert!(here.is_right("a", "two"), "what was right in one browser is right in both");
        assert_eq!(here.solution("elect-s3"), Some(&(1, "elect-s3.BB".to_string())));
    }

    #[test]
    fn of_two_records_of_a_topic_the_one_with_more_answers_stays() {
        let read = |lines: &[&str]| {
            let mut progress = Progress::default();
            lines.iter().for_each(|lines| progress.take(&format!("{FILE_HEADER}\n{lines}")).unwrap());
            progress.write().replace(FILE_HEADER, "")
        };
        let older = "decided tail 3 2 1 none\npuzzle 20 wrong\n";
        let newer = "decided tail 4 0 0 yes\npuzzle 20 right\n";
        assert_eq!(read(&[older, newer]), "\ndecided tail 4 0 0 yes\npuzzle 20 wrong\n");
        assert_eq!(read(&[newer, older]), "\ndecided tail 4 0 0 yes\npuzzle 20 right\n");
        let counted = "decided tail 3 0 0 yes\nrecent tail 3 ynn.......\n";
        assert_eq!(read(&[counted]), format!("\n{counted}"));
        assert_eq!(read(&[newer, counted]), format!("\n{newer}"));
        let unknown = "decided new 1 1 0 none\ndecided tail 1 -1 0 none\npuzzle x right\n";
        assert_eq!(read(&[unknown, unknown]), format!("\n{unknown}"));
    }

    #[test]
    fn other_files_are_refused_and_bad_lines_are_skipped() {
        let mut progress = Progress::default();
        assert!(progress.take("cluster 5\n").is_err());
        progress.take(&format!("{FILE_HEADER}\nstep a b great\nsolved x many code\nstep a\n")).unwrap();
        assert!(progress.is_empty());
    }
}
