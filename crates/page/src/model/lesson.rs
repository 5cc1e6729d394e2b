//! The state and messages of the Learn panel.

pub mod data;
pub mod effects;
pub mod link;
pub mod place;
pub mod progress;
pub mod requests;
pub mod stage;

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::decide::Bank;
use crate::lesson::attempt::Assignment;
use crate::lesson::code::VerifyError;
use crate::lesson::data::{AnswerMethod, Step};
use crate::lesson::data::{Lesson, Part, Sheet, Task};
use crate::lesson::marks::{Concern, Marks};
use crate::lesson::means::Means;
use crate::lesson::pasted::{Author, Submission};
use crate::lesson::verdict::Confirmed;
use crate::lesson::view::View;
use crate::model::decide::PracticeAction;
use crate::model::lesson::data::{Definitions, Index};
use crate::model::lesson::link::Link;
use crate::model::lesson::place::{AnswerState, StepState};
use crate::model::lesson::progress::{Practice, Progress};
use crate::raft::ServerId;
use crate::sim::statement::Statement;

/// The loaded parts of the course, the open lesson and the learner's progress.
#[derive(Clone, Debug, Default)]
pub struct LessonState {
    /// Whether the library opens with *Set homework* unfolded.
    pub shows_homework_form: bool,
    pub index: LoadState<Index>,
    pub glossary: LoadState<Definitions>,
    pub misconceptions: LoadState<Definitions>,
    /// What is open or loading, or `None` for the list.
    pub link: Option<Link>,
    /// The lesson, if one is open.
    pub lesson: Option<Rc<Lesson>>,
    /// The open challenge, alone or as a lesson's step.
    pub sheet: Option<Rc<Sheet>>,
    /// Why the lesson or step can't be shown.
    pub trouble: Option<String>,
    pub at: StepState,
    /// The open explanation: `glossary` or `misconceptions`, and the entry's name.
    pub aside: Option<(&'static str, String)>,
    pub progress: Progress,
    /// The outcome of the last import of progress.
    pub said: String,
    pub review_state: ReviewState,
    /// Whether the open lesson is only there to ask a missed question again.
    pub is_review: bool,
    /// Every edition of every challenge, to judge result codes by.
    pub editions: LoadState<Vec<Sheet>>,
    /// The table of result codes, or `None` if it is closed.
    pub results: Option<Rc<Results>>,
    /// The table that was closed, which opens again as it was.
    pub closed_results: Option<Rc<Results>>,
    /// Whether the open step or challenge is an item of a lecture, so that *Next* leads to the next item.
    pub is_in_lecture: bool,
    /// Whether it is the last item of a plan.
    pub ends_plan: bool,
    /// The challenges of the homework link that was opened, in its order. Empty if there is no homework.
    pub homework: Vec<String>,
    /// Whether this site has its owner's lessons in place of the course.
    pub is_own_course: bool,
    /// The progress in the course, while other lessons are open. Their names may be the same as ours.
    pub course_progress: Option<Progress>,
    /// The cases of *Be a server*.
    pub bank: LoadState<Bank>,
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
    /// Whether today's challenge opens as soon as the date and the index are known.
    pub wants_daily: bool,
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

/// Pasted result codes and their verdicts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Results {
    pub text: String,
    /// The homework's link or its challenges, as they were typed.
    pub homework: String,
    /// The ids of the columns that the teacher has ticked to identify a student; `None` for the usual ones.
    pub student_columns: Option<Vec<String>>,
    pub submissions: Vec<Submission>,
    pub authors: Vec<Author>,
    /// The lines that got no verdict, each with its number.
    pub skipped: Vec<(usize, String)>,
    /// The lines whose codes have no name because of unpaired quotes, each with its number.
    pub unclear: Vec<(usize, String)>,
    /// The credited records that could also be read as several rows, each with the number of its first line.
    pub doubtful: Vec<(usize, String)>,
    /// The verdicts so far, in the order of `submissions`.
    pub verdicts: Vec<Rc<Result<Confirmed, VerifyError>>>,
    /// For each verdict, why today's challenge wouldn't accept a valid code.
    pub concerns: Vec<Option<Concern>>,
    /// The marks, or what is wrong with `homework`; `None` until there are codes, and all of them are judged.
    pub marks: Option<Result<Marks, String>>,
    /// The position of the submission whose solution was opened last.
    pub opened: Option<usize>,
}

/// An action in the list of marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarksAction {
    SetHomework(String),
    /// Ticks or unticks the column with this id among those that identify a student.
    ToggleColumn(String),
    /// Plays the submission at this position.
    OpenSolution(usize),
    Save,
}

impl LessonState {
    /// Creates the state from the saved progress.
    pub fn new(progress: &str) -> LessonState {
        let mut learning = LessonState::default();
        // Unreadable progress counts as none.
        let _ = learning.progress.take(progress);
        learning.review_state.is_returning = !learning.progress.is_empty();
        learning.review_state.candidates = learning.progress.missed().cloned().collect();
        learning
    }

    /// Returns the results of practice. They are kept with the course's progress, also while other lessons are open.
    pub fn practice(&self) -> &Practice {
        &self.course_progress.as_ref().unwrap_or(&self.progress).practice
    }

    pub fn practice_mut(&mut self) -> &mut Practice {
        &mut self.course_progress.as_mut().unwrap_or(&mut self.progress).practice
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

    /// Returns the missed question after the open one.
    pub fn find_next_missed(&self) -> Option<Review> {
        let open = (&self.lesson.as_ref()?.id, self.at.step);
        self.list_missed().into_iter().find(|it| (&it.lesson.id, it.step) > open)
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

    /// Closes the table of result codes, and keeps what was pasted.
    pub fn close_results(&mut self) {
        self.closed_results = self.results.take().or(self.closed_results.take());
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
    pub(super) fn allows(&self, statement: &Statement) -> bool {
        self.sheet.as_ref().is_none_or(|sheet| sheet.challenge.check_allowed(statement).is_ok())
            && self.unsolved_task().is_none_or(|task| task.means.check_allowed(statement).is_ok())
    }

    /// Returns whether [`Self::allows`] refuses any statement. Every challenge forbids some.
    pub fn has_limits(&self) -> bool {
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
    pub fn unsolved_task(&self) -> Option<&Task> {
        self.task().filter(|_| self.at.reached.is_none())
    }

    /// Returns the view that the open step or challenge has chosen; `None` if neither is loaded.
    pub fn chosen_view(&self) -> Option<View> {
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

    /// Returns the challenge to try after the open one, in the order of the lessons: the next that isn't solved, or
    /// else simply the next.
    pub fn next_challenge(&self) -> Option<&data::IndexEntry> {
        let (LoadState::Here(index), Some(sheet)) = (&self.index, &self.sheet) else { return None };
        let mut all: Vec<&data::IndexEntry> = index.challenges.iter().collect();
        all.sort_by_key(|listed| index.lessons.iter().position(|it| Some(&it.id) == listed.lesson.as_ref()));
        let position = all.iter().position(|listed| listed.id == sheet.challenge.id)?;
        let others = || all[position + 1..].iter().chain(&all[..position]).copied();
        others().find(|listed| self.progress.solution(&listed.id).is_none()).or_else(|| others().next())
    }

    /// Returns the open challenge's position in the homework, from 0; `None` if it isn't part of any homework.
    pub fn homework_position(&self) -> Option<usize> {
        let open = self.link.as_ref()?.to_challenge()?;
        self.homework.iter().position(|id| id == open)
    }

    /// Returns today's challenge, once the date and the index are known.
    pub fn daily_challenge(&self) -> Option<&data::IndexEntry> {
        let LoadState::Here(index) = &self.index else { return None };
        let today = self.review_state.today?;
        let chosen = self.review_state.daily.as_ref().and_then(|it| it.strip_prefix(&format!("{today} ")));
        let chosen = index.challenges.iter().find(|listed| Some(listed.id.as_str()) == chosen);
        chosen.or_else(|| index.fitting_challenge(today, &self.progress))
    }

    /// Returns whether the open lesson is shown in everyday words.
    pub fn is_for_beginners(&self) -> bool {
        self.is_staged() && self.is_lesson_for_beginners()
    }

    /// Like [`LessonState::is_for_beginners`], also while the learner experiments.
    pub fn is_lesson_for_beginners(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.for_beginners)
    }

    /// Returns whether the challenge with which a lecture plan ends is solved.
    pub fn has_ended_plan(&self) -> bool {
        self.ends_plan && matches!(self.at.reached, Some(Ok(_)))
    }

    /// Returns whether a question is open and unanswered. The page must not give its answer away meanwhile.
    pub fn is_asking(&self) -> bool {
        let has_question = matches!(self.step().map(|step| &step.part), Some(Part::Ask(_)));
        has_question && self.is_staged() && self.at.answer == AnswerState::Open
    }

    /// Returns whether the open question is answered by pressing servers.
    pub fn asks_for_servers(&self) -> bool {
        let Some(Part::Ask(ask)) = self.step().map(|step| &step.part) else { return false };
        self.is_asking() && matches!(ask.by, AnswerMethod::Server | AnswerMethod::Servers)
    }

    /// Returns whether the open lesson is the run of a log puzzle. Such a lesson has no name, no address and no progress.
    pub fn is_generated(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.id.is_empty())
    }

    /// Returns whether the run on screen belongs to a step or challenge.
    pub fn is_staged(&self) -> bool {
        (self.lesson.is_some() || self.sheet.is_some()) && !self.at.away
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
    /// Shows the next hint.
    Hint,
    /// Shows the solution, or plays it if it is already shown.
    Solution,
    /// Restarts the step.
    Again,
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
    /// Opens the table of result codes, with this pasted text if any.
    ShowResults(Option<String>),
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
