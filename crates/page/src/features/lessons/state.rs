//! The state and messages of an open lesson or challenge.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::lessons::link::{Homework, Link};
use crate::features::lessons::place::{AnswerState, GivenAnswer, StepState};
use crate::features::lessons::progress::Progress;
use crate::features::lessons::student::StudentId;
use crate::features::puzzles::state::Puzzles;
use crate::lesson::attempt::Assignment;
use crate::lesson::data::{AnswerMethod, Lesson, Part, Sheet, Step, Task};
use crate::lesson::means::Means;
use crate::lesson::view::View;
use crate::raft::ServerId;
use crate::script::line::Claim;
use crate::sim::statement::Statement;

/// The open lesson or challenge.
#[derive(Clone, Debug)]
pub struct LessonState {
    /// What is open or loading.
    pub(super) link: Link,
    /// The log puzzle whose answer this lesson shows; `None` for a lesson of the course.
    pub(super) puzzle: Option<Rc<Puzzles>>,
    /// The lesson, if one is open.
    pub(super) lesson: Option<Rc<Lesson>>,
    /// The open challenge, alone or as a lesson's step.
    pub(super) sheet: Option<Rc<Sheet>>,
    /// Why the lesson or step can't be shown.
    pub(super) error: Option<String>,
    pub(super) at: StepState,
    /// Whether the open lesson is only there to ask a missed question again.
    pub(super) is_review: bool,
    /// The number that chooses the servers' names in a review.
    pub(super) review_variant: u32,
    /// Whether the open step or challenge is an item of a lecture, so that *Next* leads to the next item.
    pub(super) is_in_lecture: bool,
    /// Whether it is the last item of a plan.
    pub(super) ends_plan: bool,
    /// The answers that were given since the lesson opened, by step.
    pub(super) given_answers: BTreeMap<usize, GivenAnswer>,
    /// The homework whose link was opened.
    pub(super) homework: Homework,
}

/// What a student does to hand in their homework.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandInAction {
    /// Answers what the teacher wants to know.
    SetIdentity(String),
    Save,
    /// Goes on as another student of this browser, or with `None` as a new one.
    SwitchStudent(Option<StudentId>),
}

impl LessonState {
    /// Creates the state of a lesson or challenge that has yet to load.
    pub fn new(link: Link) -> LessonState {
        LessonState {
            link,
            puzzle: None,
            lesson: None,
            sheet: None,
            error: None,
            at: StepState::default(),
            is_review: false,
            review_variant: 0,
            is_in_lecture: false,
            ends_plan: false,
            given_answers: BTreeMap::new(),
            homework: Homework::default(),
        }
    }

    /// Creates the state of a lesson that needn't load, at one of its steps.
    pub(crate) fn at_step(lesson: Rc<Lesson>, step: usize) -> LessonState {
        let link = Link::lesson(&lesson.id, Some(&lesson.steps[step].id));
        LessonState {
            lesson: Some(lesson),
            at: StepState { step, ..StepState::default() },
            ..LessonState::new(link)
        }
    }

    /// Like [`LessonState::new`], as a part of this homework.
    pub(crate) fn in_homework(link: Link, homework: Homework) -> LessonState {
        LessonState { homework, ..LessonState::new(link) }
    }

    /// Creates the state of the run that shows a puzzle's answer.
    pub(crate) fn of_puzzle(puzzle: Puzzles, lesson: Lesson, step: usize) -> LessonState {
        LessonState { puzzle: Some(Rc::new(puzzle)), ..LessonState::at_step(Rc::new(lesson), step) }
    }

    /// Returns whether the lesson or the challenge has arrived.
    pub fn is_loaded(&self) -> bool {
        self.lesson.is_some() || self.sheet.is_some()
    }

    /// Returns the open step.
    pub fn step(&self) -> Option<&Step> {
        self.lesson.as_ref().and_then(|lesson| lesson.steps.get(self.at.step))
    }

    /// Returns the task of the open step or challenge.
    pub fn task(&self) -> Option<&Task> {
        match (&self.sheet, self.step().map(|step| &step.part)) {
            (Some(sheet), _) => Some(&sheet.task),
            (None, Some(Part::Do(task))) => Some(task),
            _ => None,
        }
    }

    /// Returns whether a task or challenge is open whose solution can be shown. A teacher's site may withhold it.
    pub fn has_solution(&self) -> bool {
        self.task().is_some_and(Task::has_solution)
    }

    /// Returns what the open task or challenge is judged by.
    pub fn assignment(&self) -> Option<Assignment<'_>> {
        let task = self.task()?;
        Some(Assignment {
            goals: &task.goals,
            means: &task.means,
            solution: task.actions(),
            challenge: self.sheet.as_ref().map(|sheet| &sheet.challenge),
        })
    }

    /// Returns whether the open task or challenge allows a statement. The task's own limits end once its goal is reached.
    pub(crate) fn allows(&self, statement: &Statement) -> bool {
        self.sheet.as_ref().is_none_or(|sheet| sheet.challenge.check_allowed(statement).is_ok())
            && self.unsolved_task().is_none_or(|task| task.means.check_allowed(statement).is_ok())
    }

    /// Returns whether [`Self::allows`] refuses any statement. Every challenge forbids some.
    pub(crate) fn has_limits(&self) -> bool {
        self.sheet.is_some() || self.unsolved_task().is_some_and(|task| task.means != Means::default())
    }

    /// Returns the names of the statements and settings that the open task or challenge is limited to; empty if it has no
    /// such list.
    pub fn list_help_topics(&self) -> Vec<&str> {
        let of_task = self.unsolved_task().map(|task| task.means.list_only()).filter(|only| !only.is_empty());
        let only = of_task.or_else(|| self.sheet.as_ref()?.challenge.only.as_deref());
        let mut topics = Vec::new();
        for words in only.unwrap_or_default() {
            let topic = words.strip_prefix("set ").unwrap_or(words).split(' ').next().unwrap_or_default();
            // `command` stands for the store's commands, which have examples of their own.
            if topic != "command" && !topics.contains(&topic) {
                topics.push(topic);
            }
        }
        topics
    }

    /// Returns the open task or challenge; `None` once its goal is reached.
    pub(crate) fn unsolved_task(&self) -> Option<&Task> {
        self.task().filter(|_| self.at.reached.is_none())
    }

    /// Returns whether the goal of the open task or challenge was reached within its limits.
    pub(crate) fn is_solved(&self) -> bool {
        matches!(self.at.reached, Some(Ok(_)))
    }

    /// Returns whether the open step or challenge has nothing left to answer or to solve.
    pub fn is_done(&self) -> bool {
        match self.step().map(|step| &step.part) {
            Some(Part::Read) => true,
            Some(Part::Ask(_)) => matches!(self.at.answer, AnswerState::Told(..)),
            Some(Part::Do(_) | Part::Challenge(_)) | None => self.is_solved(),
        }
    }

    /// Returns the view that the open step or challenge has chosen; `None` if neither is loaded.
    pub(crate) fn chosen_view(&self) -> Option<View> {
        if let Some(sheet) = &self.sheet {
            // The view of the step around a challenge is for the explanation, once the goal is reached.
            let solved_step = self.step().filter(|_| self.at.reached.is_some());
            let view = solved_step.and_then(|step| step.view.as_ref()).or(sheet.challenge.view.as_ref());
            return Some(view.map(|block| block.view).unwrap_or_default());
        }
        let mut steps = self.lesson.as_ref()?.steps.iter().take(self.at.step + 1).rev();
        Some(steps.find_map(|step| Some(step.view.as_ref()?.view)).unwrap_or_default())
    }

    /// Returns the server whose close-up explains the step's question or challenge. That close-up opens only on request,
    /// because it would rearrange the page in the middle of the step.
    pub fn offered_close_up(&self) -> Option<ServerId> {
        let Some(View::Inside(server)) = self.chosen_view() else { return None };
        matches!(self.step()?.part, Part::Ask(_) | Part::Challenge(_)).then_some(server)
    }

    /// Returns the open lesson's or challenge's position in the homework, from 0; `None` if it isn't part of any homework.
    pub fn homework_position(&self) -> Option<usize> {
        self.homework.items.iter().position(|item| Link::of_item(item).file == self.link.file)
    }

    /// Returns the code that the current attempt has earned, if any.
    pub(crate) fn earned_code(&self) -> Option<&String> {
        self.at.reached.as_ref()?.as_ref().ok()?.1.as_ref()
    }

    /// Returns the number of actions and the code of the open challenge's best solution; `None` if there is none, or if
    /// the current attempt has earned a code.
    pub fn earlier_solution<'a>(&self, progress: &'a Progress) -> Option<&'a (usize, String)> {
        progress.solution(&self.sheet.as_ref()?.challenge.id).filter(|_| self.earned_code().is_none())
    }

    /// Returns whether the open lesson is shown in everyday words.
    pub fn is_for_beginners(&self) -> bool {
        self.is_staged() && self.is_lesson_for_beginners()
    }

    /// Like [`LessonState::is_for_beginners`], also while the learner experiments.
    pub(crate) fn is_lesson_for_beginners(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.for_beginners)
    }

    /// Returns whether the challenge with which a lecture plan ends is solved.
    pub fn has_ended_plan(&self) -> bool {
        self.ends_plan && self.is_solved()
    }

    /// Returns whether a question is open and unanswered. The page must not give its answer away meanwhile.
    pub fn is_asking(&self) -> bool {
        let has_question = matches!(self.step().map(|step| &step.part), Some(Part::Ask(_)));
        has_question && self.is_staged() && self.at.answer == AnswerState::Open
    }

    /// Returns whether the picture keeps to what the clients know. A lesson's task shows what became of an unanswered request
    /// only if its goal is about that, because the next step may ask for it.
    pub fn hides_fates(&self) -> bool {
        let Some(Part::Do(task)) = self.step().map(|step| &step.part) else { return false };
        self.is_staged() && !task.goals.iter().any(|goal| matches!(goal.condition.claim, Claim::Fate(..)))
    }

    /// Returns whether the open question is answered by pressing servers.
    pub fn asks_for_servers(&self) -> bool {
        let Some(Part::Ask(ask)) = self.step().map(|step| &step.part) else { return false };
        self.is_asking() && matches!(ask.by, AnswerMethod::Server | AnswerMethod::Servers)
    }

    /// Returns whether the open lesson is the run of a log puzzle. Such a lesson has no name, no address and no progress.
    pub(crate) fn is_generated(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.id.is_empty())
    }

    /// Returns whether the run on screen belongs to a step or challenge.
    pub fn is_staged(&self) -> bool {
        self.is_loaded() && !self.at.away
    }

    /// Forgets what has loaded, because other lessons have replaced the course. Returns the file to load again.
    pub(crate) fn unload(&mut self) -> String {
        self.lesson = None;
        self.sheet = None;
        self.error = None;
        self.is_review = false;
        self.given_answers.clear();
        self.forget_answer(self.at.step);
        self.link.file.clone()
    }

    /// Lets a step ask its question again when it opens next.
    pub(super) fn forget_answer(&mut self, step: usize) {
        self.given_answers.remove(&step);
        if self.at.step == step {
            self.at.answer = AnswerState::Open;
        }
    }

    pub(crate) fn end_homework(&mut self) {
        self.homework.items.clear();
    }

    pub fn link(&self) -> &Link {
        &self.link
    }

    pub fn puzzle(&self) -> Option<&Rc<Puzzles>> {
        self.puzzle.as_ref()
    }

    pub fn lesson(&self) -> Option<&Rc<Lesson>> {
        self.lesson.as_ref()
    }

    pub fn sheet(&self) -> Option<&Rc<Sheet>> {
        self.sheet.as_ref()
    }

    pub fn error(&self) -> Option<&String> {
        self.error.as_ref()
    }

    pub fn at(&self) -> &StepState {
        &self.at
    }

    pub fn is_review(&self) -> bool {
        self.is_review
    }

    pub fn is_in_lecture(&self) -> bool {
        self.is_in_lecture
    }

    pub fn homework(&self) -> &Homework {
        &self.homework
    }

    /// Records that the run is no longer the step's, once the lesson has loaded.
    pub(crate) fn leave_step(&mut self) {
        self.at.away |= self.is_loaded();
    }

    pub(crate) fn switch_prose(&mut self) {
        self.at.is_prose_switched ^= true;
    }

    pub(crate) fn unfold_logs(&mut self) {
        self.at.shows_logs = true;
    }

    pub(crate) fn set_copy_status(&mut self, status: &'static str) {
        self.at.copy_status = Some(status);
    }

    #[cfg(test)]
    pub(crate) fn set_lesson(&mut self, lesson: Lesson) {
        self.lesson = Some(Rc::new(lesson));
    }
}

/// A message about lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonAction {
    /// Shows the panel.
    Show,
    /// Opens a lesson, step or challenge.
    Open(Link),
    /// Goes to the next step; in a presentation, first through the rest of this one.
    Next,
    /// Goes to the previous step.
    Back,
    /// Goes to the step with this index.
    Step(usize),
    /// Skips to the end of the playback.
    Skip,
    /// Answers with this choice. `None` shows the answer without a guess.
    Answer(Option<usize>),
    /// Answers with a typed number.
    Number(String),
    /// Shows or hides the prose of a presented step.
    SwitchProse,
    /// Shows the logs that a phone has folded, until the step ends.
    UnfoldLogs,
    /// Shows the next hint.
    Hint,
    /// Shows the solution, or plays it if it is already shown.
    Solution,
    /// Restarts the step.
    Again,
    /// Returns to the learner's attempt at the task, which its solution or its beginning has replaced.
    ResumeAttempt,
    /// Makes the step's run the learner's own.
    TakeOver,
    /// Returns from the learner's own run to the step.
    ComeBack,
    /// Returns to the list, and restores the learner's own run.
    Leave,
    /// Opens an entry of `glossary` or `misconceptions`.
    Explain(&'static str, String),
    /// Closes that entry.
    CloseAside,
    /// Requests everything again that failed to load.
    Retry,
    /// Copies a challenge's result code.
    CopyCode,
    /// Adds a server to the answer, or removes it.
    Pick(ServerId),
    /// Adds a server to the answer because a drag touched it.
    Sweep(ServerId),
    /// Answers with the picked servers.
    AnswerPicked,
    /// Lets time pass in a task until the goal is reached or nothing more happens.
    Wait,
    /// Opens the question that was missed in an earlier visit.
    OpenReview,
    /// Opens today's challenge.
    OpenDaily,
    /// Copies a link that checks the open challenge's code.
    CopyResultLink,
}

/// Something that is loaded when it is needed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum LoadState<T> {
    /// Not requested yet.
    #[default]
    Not,
    /// Loading.
    Coming,
    /// Loaded.
    Here(Rc<T>),
    /// Failed, with the reason.
    Failed(String),
}

impl<T> LoadState<T> {
    /// Parses a file that has arrived, or keeps the reason why it hasn't.
    pub(crate) fn read(text: Result<String, String>, parse: fn(&str) -> Result<T, String>) -> LoadState<T> {
        text.and_then(|text| parse(&text))
            .map_or_else(LoadState::Failed, |here| LoadState::Here(Rc::new(here)))
    }
}
