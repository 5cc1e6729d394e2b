//! What is known of lessons, and which one is open.

use std::rc::Rc;

use crate::lesson::code::Unconfirmed;
use crate::lesson::pasted::Submission;
use crate::lesson::verdict::Confirmed;
use crate::raft::ServerId;
use crate::ui::state::learning::data::{self, Index, Lesson, Part, Sheet, Task, Words};
use crate::ui::state::learning::link::Link;
use crate::ui::state::learning::place::{Answer, Place};
use crate::ui::state::learning::progress::Progress;

/// All that is known of lessons, and which is open.
#[derive(Clone, Debug, Default)]
pub struct Learning {
    /// The list of all.
    pub index: Load<Index>,
    /// The words that are explained.
    pub glossary: Load<Words>,
    /// What people believe at first.
    pub misconceptions: Load<Words>,
    /// What is open, or on its way; none: the list.
    pub link: Option<Link>,
    /// The lesson, if one is open.
    pub lesson: Option<Rc<Lesson>>,
    /// The challenge, if one is open or stands in the step.
    pub sheet: Option<Rc<Sheet>>,
    /// Why what is wanted cannot be shown.
    pub trouble: Option<String>,
    /// Where one stands in it.
    pub at: Place,
    /// The word that is explained: `glossary` or `misconceptions`, and its name.
    pub aside: Option<(&'static str, String)>,
    /// Whether all steps are listed by their titles.
    pub listed: bool,
    /// What was done.
    pub progress: Progress,
    /// What came of the latest thing that was done with progress.
    pub said: String,
    /// The run that was open before: its name and its text.
    pub(crate) before: Option<(String, String)>,
    pub(crate) comeback: Comeback,
    /// Whether the open lesson is only there to ask a missed question again.
    pub(crate) is_review: bool,
    /// Every edition of every challenge, to judge result codes by.
    pub(crate) editions: Load<Vec<Sheet>>,
    /// The table of result codes, or `None` if it is closed.
    pub(crate) results: Option<Rc<Results>>,
}

/// What a returning learner is offered.
#[derive(Clone, Debug, Default)]
pub(crate) struct Comeback {
    /// Whether there was progress when the page opened.
    pub is_returning: bool,
    /// The local date, in days since 1970. `None` until the browser has reported it.
    pub today: Option<u32>,
    /// Lesson and step of the missed questions to choose from. The lesson of the last one is being loaded.
    pub candidates: Vec<(String, String)>,
    pub review: Option<Review>,
    /// Whether today's challenge opens as soon as the date and the index are known.
    pub wants_daily: bool,
}

/// A question that was missed in an earlier visit.
#[derive(Clone, Debug)]
pub(crate) struct Review {
    /// Its lesson, with the servers renamed if possible.
    pub lesson: Rc<Lesson>,
    pub step: usize,
}

/// Pasted result codes and their verdicts.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Results {
    pub text: String,
    pub submissions: Vec<Submission>,
    /// The verdicts so far, in the order of `submissions`.
    pub verdicts: Vec<Rc<Result<Confirmed, Unconfirmed>>>,
}

impl Learning {
    /// With what was done in earlier visits.
    pub fn new(progress: &str) -> Learning {
        let mut learning = Learning::default();
        // What is kept is ours; if it is not, there is no progress.
        let _ = learning.progress.take(progress);
        learning.comeback.is_returning = !learning.progress.is_empty();
        learning.comeback.candidates = learning.progress.missed().cloned().collect();
        learning
    }

    /// The step one stands at.
    pub fn step(&self) -> Option<&data::Step> {
        self.lesson.as_ref().and_then(|lesson| lesson.steps.get(self.at.step))
    }

    /// What is to be done here.
    pub fn task(&self) -> Option<&Task> {
        match (&self.sheet, self.step().map(|step| &step.part)) {
            (Some(sheet), _) => Some(&sheet.task),
            (None, Some(Part::Do(task))) => Some(task),
            _ => None,
        }
    }

    /// Returns today's rule to break, once the date and the index are known.
    pub(crate) fn daily_challenge(&self) -> Option<&data::Listed> {
        let Load::Here(index) = &self.index else { return None };
        index.daily_challenge(self.comeback.today?)
    }

    /// Returns whether a question is open and unanswered. The page must not give its answer away meanwhile.
    pub fn is_asking(&self) -> bool {
        let has_question = matches!(self.step().map(|step| &step.part), Some(Part::Ask(_)));
        has_question && self.is_staged() && self.at.answer == Answer::Open
    }

    /// Whether the run that is open is that of a step or a challenge.
    pub fn is_staged(&self) -> bool {
        (self.lesson.is_some() || self.sheet.is_some()) && !self.at.away
    }
}

/// What can be done with lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Learn {
    /// To the panel, as it was left.
    Show,
    /// Open a lesson, a step of it, or a challenge.
    Open(Link),
    /// To the next step; presenting, to the next thing to be seen.
    Next,
    /// To the step before.
    Back,
    /// To this step.
    Step(usize),
    /// List all steps, or do not.
    List,
    /// To the end of what is being shown.
    Skip,
    /// This is predicted; or nothing, but the answer is wanted.
    Answer(Option<usize>),
    /// This was typed as the number that is asked for.
    Number(String),
    /// One hint more.
    Hint,
    /// Show the solution; once it is shown, play it.
    Solution,
    /// The step anew.
    Again,
    /// The run is the reader's own from here on.
    TakeOver,
    /// Back to the step.
    ComeBack,
    /// To the list, and to the run that was open before.
    Leave,
    /// Explain a word of `glossary` or `misconceptions`.
    Explain(&'static str, String),
    /// No more.
    CloseAside,
    /// A file came, or why it did not.
    Loaded { file: String, text: Result<String, String> },
    /// Ask again for what did not come.
    Retry,
    /// Put a challenge's code on the clipboard.
    CopyCode,
    /// Hand the progress over as a file.
    Export,
    /// Take up what a file says.
    Import(Result<String, String>),
    /// Adds a server to the answer, or removes it.
    Pick(ServerId),
    /// Answers with the picked servers.
    AnswerPicked,
    /// Lets time pass in a task until the goal is reached or nothing more happens.
    Wait,
    /// Reports the local date, in days since 1970, and loads what is offered on that day.
    Today(u32),
    /// Opens the question that was missed in an earlier visit.
    OpenReview,
    /// Opens today's rule to break.
    OpenDaily,
    /// Opens the table of result codes, with this pasted text if any.
    ShowResults(Option<String>),
    /// Judges one more code of the table. One at a time keeps the page responsive.
    JudgeNext,
    /// Copies a link that checks the open challenge's code.
    CopyResultLink,
}

/// Something that is loaded when it is needed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Load<T> {
    /// Nobody asked for it.
    #[default]
    Not,
    /// It is on its way.
    Coming,
    /// Here it is.
    Here(Rc<T>),
    /// Why it did not come.
    Failed(String),
}
