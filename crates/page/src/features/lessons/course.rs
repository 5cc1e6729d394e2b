//! The loaded lists of the course, and the learner's progress.

pub mod loading;
pub mod progress_file;
pub mod review;
pub mod students;

use crate::decide::{Bank, Topic};
use crate::features::be_a_server::state::PracticeAction;
use crate::features::lessons::data::{self, Definitions, Index};
use crate::features::lessons::link::Link;
use crate::features::lessons::place::SolutionState;
use crate::features::lessons::progress::{Practice, Progress, StepOutcome};
use crate::features::lessons::state::{LessonState, LoadState};
use crate::features::lessons::student::{OtherStudent, Student, StudentId, find_name};
use crate::features::write_the_rule::drafts::RuleProgress;
use crate::lesson::checklist::Checklist;
use crate::lesson::data::{Lesson, Part, StepSummary};
use crate::lesson::hand_in::Sender;
use crate::lesson::homework::Item;
use std::collections::BTreeMap;
use std::rc::Rc;

/// What the page knows about the course, whichever activity is open.
#[derive(Clone, Debug, Default)]
pub struct Course {
    pub(super) index: LoadState<Index>,
    pub(super) glossary: LoadState<Definitions>,
    pub(super) misconceptions: LoadState<Definitions>,
    pub(super) progress: Progress,
    /// `None` until a homework's page has been shown.
    pub(super) student: Option<Rc<Student>>,
    /// The student whose progress and identities these are.
    pub(super) student_id: StudentId,
    pub(super) other_students: Vec<OtherStudent>,
    /// Who the student is according to a learning platform; `None` if they say so themselves.
    pub(super) sender: Option<Sender>,
    /// The saved run of each attempt that was left in this tab.
    pub(super) attempts: BTreeMap<AttemptKey, Rc<str>>,
    pub(super) review_state: ReviewState,
    /// Whether this site has its owner's lessons in place of the course.
    pub(super) is_own_course: bool,
    /// The progress in the course, while other lessons are open. Their names may be the same as ours.
    pub(super) course_progress: Option<Progress>,
    /// The cases of *Be a server*.
    pub(super) bank: LoadState<Bank>,
}

/// The student who made an attempt, whether its task is from a lesson that isn't ours, and the task's address.
pub type AttemptKey = (StudentId, bool, String);

/// Something that counts towards the learner's progress.
#[derive(Clone, Debug)]
pub enum Achievement {
    Step {
        lesson: String,
        step: String,
        outcome: StepOutcome,
    },
    /// The outcome of a question that was asked again.
    Review {
        lesson: String,
        step: String,
        outcome: StepOutcome,
    },
    /// The step at which the course continues.
    LeftAt {
        lesson: String,
        step: String,
    },
    Challenge {
        id: String,
        actions: usize,
        code: String,
    },
    /// A lesson or challenge that was solved elsewhere, with its code if that is known.
    Restored {
        item: Item,
        code: Option<String>,
    },
    Puzzle {
        number: u32,
        is_right: bool,
    },
    /// The yes or no of a case of *Be a server*.
    Case {
        topic: Topic,
        answer: bool,
        is_right: bool,
    },
    /// A wrong value in such a case.
    WrongValue(Topic),
    Rule(RuleProgress),
}

/// What a returning learner is offered.
#[derive(Clone, Debug, Default)]
pub struct ReviewState {
    /// Whether there was progress when the page opened.
    pub is_returning: bool,
    /// The local date, in days since 1970. `None` until the browser has reported it.
    pub today: Option<u32>,
    /// Lesson and step of the missed questions to choose from. The lesson of the last one is being loaded.
    pub candidates: Vec<(String, String)>,
    pub review: Option<Review>,
    /// The day and the id of the latest daily challenge, as they are stored: `20819 elect-s3`. `None` before the first.
    pub daily: Option<String>,
    pub is_daily_unsaved: bool,
    /// The lessons in which questions were missed, by their ids. They are loaded for the list of those questions.
    pub lessons: BTreeMap<String, LoadState<Lesson>>,
}

/// A question that was missed in an earlier visit.
#[derive(Clone, Debug)]
pub struct Review {
    /// Its lesson, with the servers renamed if possible.
    pub lesson: Rc<Lesson>,
    pub step: usize,
}

impl Review {
    pub fn ask_again(&self) -> PracticeAction {
        PracticeAction::AskAgain(self.lesson.id.clone(), self.lesson.steps[self.step].id.clone())
    }
}

impl Course {
    /// Creates the state from the saved progress.
    pub fn new(progress: &str) -> Course {
        let mut course = Course::default();
        // Unreadable progress counts as none.
        let _ = course.progress.take(progress);
        course.review_state.is_returning = !course.progress.is_empty();
        course.review_state.candidates = course.progress.missed().cloned().collect();
        course
    }

    /// Like [`Course::new`], for this student, and with the daily challenge that an earlier visit has chosen.
    pub(crate) fn of_student(student_id: StudentId, progress: &str, daily: Option<String>) -> Course {
        let mut course = Course { student_id, ..Course::new(progress) };
        course.review_state.daily = daily;
        course
    }

    /// Returns the results of practice. They are kept with the course's progress, also while other lessons are open.
    pub fn practice(&self) -> &Practice {
        &self.own_progress().practice
    }

    /// Returns the missed questions of the lessons that have loaded, in the order of the course.
    pub fn list_missed(&self) -> Vec<Review> {
        let mut missed = Vec::new();
        for (lesson, step) in self.progress.missed() {
            let Some(LoadState::Here(lesson)) = self.review_state.lessons.get(lesson) else { continue };
            let step = lesson.steps.iter().position(|it| it.id == *step && matches!(it.part, Part::Ask(_)));
            missed.extend(step.map(|step| Review { lesson: lesson.clone(), step }));
        }
        missed.sort_by(|a, b| (&a.lesson.id, a.step).cmp(&(&b.lesson.id, b.step)));
        missed
    }

    /// Returns the key of an attempt at the open task. A challenge has the same key alone and in its lesson.
    pub(crate) fn attempt_key(&self, open: &LessonState) -> AttemptKey {
        let challenge = open.sheet.as_ref().map(|sheet| Link::challenge(&sheet.challenge.id));
        (self.student_id, self.course_progress.is_some(), challenge.as_ref().unwrap_or(&open.link).fragment())
    }

    pub(crate) fn find_attempt(&self, open: &LessonState) -> Option<&Rc<str>> {
        self.attempts.get(&self.attempt_key(open))
    }

    /// Returns whether the open task has a kept attempt, and shows its solution or its beginning instead.
    pub fn offers_attempt(&self, open: &LessonState) -> bool {
        let shows_other = open.at.solution == SolutionState::Played || open.at.actions == 0;
        open.is_staged() && shows_other && self.find_attempt(open).is_some()
    }

    /// Returns whether the student has a name or any progress, which the next student shouldn't inherit.
    pub fn has_work(&self) -> bool {
        let has_name = self.student.as_ref().is_some_and(|student| find_name(&student.identities).is_some());
        has_name || !self.own_progress().is_empty()
    }

    /// Returns today's challenge, once the date and the index are known. Drafts have none.
    pub fn daily_challenge(&self) -> Option<&data::IndexEntry> {
        let LoadState::Here(index) = &self.index else { return None };
        let today = self.review_state.today.filter(|_| !self.has_drafts())?;
        let chosen = self.review_state.daily.as_ref().and_then(|it| it.strip_prefix(&format!("{today} ")));
        let chosen = index.challenges.iter().find(|listed| Some(listed.id.as_str()) == chosen);
        chosen.or_else(|| index.fitting_challenge(today, &self.progress))
    }

    /// Returns the missed question after the open one.
    pub(crate) fn find_next_missed(&self, open: &LessonState) -> Option<Review> {
        let open = (&open.lesson.as_ref()?.id, open.at.step);
        self.list_missed().into_iter().find(|it| (&it.lesson.id, it.step) > open)
    }

    /// Returns the challenge to try after the open one, in the order of the lessons: the next that isn't solved, or
    /// else simply the next.
    pub fn next_challenge(&self, open: &LessonState) -> Option<&data::IndexEntry> {
        let (LoadState::Here(index), Some(sheet)) = (&self.index, &open.sheet) else { return None };
        let mut all: Vec<&data::IndexEntry> = index.challenges.iter().collect();
        all.sort_by_key(|listed| index.lessons.iter().position(|it| Some(&it.id) == listed.lesson.as_ref()));
        let position = all.iter().position(|listed| listed.id == sheet.challenge.id)?;
        let others = || all[position + 1..].iter().chain(&all[..position]).copied();
        others()
            .find(|listed| !self.is_solved(&Item::Challenge(listed.id.clone())))
            .or_else(|| others().next())
    }

    pub fn record(&mut self, achievement: Achievement) {
        match achievement {
            Achievement::Step { lesson, step, outcome } => self.progress.note(&lesson, &step, outcome),
            Achievement::Review { lesson, step, outcome } => {
                self.progress.note(&lesson, &step, outcome);
                self.review_state.review = None;
            }
            Achievement::LeftAt { lesson, step } => self.progress.leave_at(&lesson, &step),
            Achievement::Challenge { id, actions, code } => self.progress.solve(&id, actions, code),
            Achievement::Restored { item, code } => self.progress.restore(item, code),
            Achievement::Puzzle { number, is_right } => {
                _ = self.own_progress_mut().practice.puzzles.entry(number).or_insert(is_right)
            }
            Achievement::Case { topic, answer, is_right } => {
                self.own_progress_mut().practice.mastery.0.entry(topic).or_default().add(answer, is_right)
            }
            Achievement::Rule(progress) => self.own_progress_mut().practice.rules.record(progress),
            Achievement::WrongValue(topic) => {
                self.own_progress_mut().practice.mastery.0.entry(topic).or_default().add_wrong_value()
            }
        }
        if let LoadState::Here(index) = &self.index {
            self.progress.finish_lessons(&index.checklists);
        }
    }

    /// Returns what a lesson needs to count; `None` if there is no such lesson, or the index hasn't loaded.
    pub fn find_checklist(&self, lesson: &str) -> Option<&Checklist> {
        let LoadState::Here(index) = &self.index else { return None };
        index.checklists.iter().find(|checklist| checklist.id == lesson)
    }

    /// Returns the steps that keep a lesson from counting; empty if the lesson isn't known.
    pub fn list_missing(&self, lesson: &str) -> Vec<&StepSummary> {
        self.find_checklist(lesson).map_or_default(|checklist| self.progress.list_missing(checklist))
    }

    /// Returns whether a lesson or challenge counts.
    pub fn is_solved(&self, item: &Item) -> bool {
        self.progress.is_solved(item) || self.find_code(item).is_some()
    }

    /// Returns the code of a lesson or challenge; `None` if it isn't solved, or was solved at another computer.
    pub fn find_code(&self, item: &Item) -> Option<String> {
        self.progress.find_code(item).cloned().or_else(|| {
            let Item::Lesson(id) = item else { return None };
            let checklist = self.find_checklist(id)?;
            self.progress.list_missing(checklist).is_empty().then(|| checklist.make_code())
        })
    }

    /// Returns the progress in the course, also while other lessons are open.
    pub(crate) fn own_progress(&self) -> &Progress {
        self.course_progress.as_ref().unwrap_or(&self.progress)
    }

    pub(crate) fn own_progress_mut(&mut self) -> &mut Progress {
        self.course_progress.as_mut().unwrap_or(&mut self.progress)
    }

    /// Puts the course's progress out of reach of other lessons.
    pub(crate) fn begin_drafts(&mut self) {
        if self.course_progress.is_none() {
            self.course_progress = Some(std::mem::take(&mut self.progress));
            self.review_state.review = None;
        }
    }

    pub(crate) fn end_drafts(&mut self) {
        self.progress = self.course_progress.take().unwrap_or_default();
    }

    pub fn index(&self) -> &LoadState<Index> {
        &self.index
    }

    pub fn glossary(&self) -> &LoadState<Definitions> {
        &self.glossary
    }

    pub fn misconceptions(&self) -> &LoadState<Definitions> {
        &self.misconceptions
    }

    pub fn progress(&self) -> &Progress {
        &self.progress
    }

    pub fn student(&self) -> Option<&Rc<Student>> {
        self.student.as_ref()
    }

    pub fn student_id(&self) -> StudentId {
        self.student_id
    }

    pub fn sender(&self) -> Option<&Sender> {
        self.sender.as_ref()
    }

    pub(crate) fn set_sender(&mut self, sender: Sender) {
        self.sender = Some(sender);
    }

    pub fn other_students(&self) -> &[OtherStudent] {
        &self.other_students
    }

    pub fn attempts(&self) -> &BTreeMap<AttemptKey, Rc<str>> {
        &self.attempts
    }

    pub fn review_state(&self) -> &ReviewState {
        &self.review_state
    }

    pub fn is_own_course(&self) -> bool {
        self.is_own_course
    }

    pub fn bank(&self) -> &LoadState<Bank> {
        &self.bank
    }

    /// Keeps the saved run of an attempt at a task, or with `None` forgets it.
    pub(crate) fn keep_attempt(&mut self, key: AttemptKey, run: Option<Rc<str>>) {
        match run {
            Some(run) => self.attempts.insert(key, run),
            None => self.attempts.remove(&key),
        };
    }

    pub(crate) fn set_other_students(&mut self, others: Vec<OtherStudent>) {
        self.other_students = others;
    }

    /// Returns the daily challenge as it is stored, and counts it as saved.
    pub(crate) fn save_daily(&mut self) -> String {
        self.review_state.is_daily_unsaved = false;
        self.review_state.daily.clone().unwrap_or_default()
    }

    /// Returns whether other lessons are open in place of the course.
    pub fn has_drafts(&self) -> bool {
        self.course_progress.is_some()
    }
}
