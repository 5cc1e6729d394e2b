//! What is known of lessons, and which one is open.

use std::rc::Rc;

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
}

impl Learning {
    /// With what was done in earlier visits.
    pub fn new(progress: &str) -> Learning {
        let mut learning = Learning::default();
        // What is kept is ours; if it is not, there is no progress.
        let _ = learning.progress.take(progress);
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
