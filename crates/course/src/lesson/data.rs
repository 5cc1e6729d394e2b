//! Rendered lessons and challenges: `lesson build` writes these types as JSON, and the page reads them.
//!
//! | file | type |
//! |---|---|
//! | `index.json` | [`Contents`] |
//! | `NAME.json` | [`Lesson`] |
//! | `challenge-NAME.json` | [`Sheet`] |
//! | `challenges.all.json` | a list of [`Sheet`]: every edition of every challenge |
//! | `glossary.json`, `misconceptions.json` | a map from names to [`Definition`] |
//!
//! Scripts and conditions are strings in the script language. An `id` is the name that links use.

mod fields;
mod question;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::outline::{Outline, count_first_actions};
use super::view::ViewBlock;
use super::{Challenge, Goal, Means};

pub use question::{AnswerMethod, Ask, Choice};

/// The name, without extension, of the file that holds every edition of every challenge. The dot prevents a clash with
/// a lesson's name.
pub const ALL_CHALLENGES: &str = "challenges.all";

/// The file with the page *Figure 2*. Even the English file is in its language's folder,
/// whose files are fetched only when they are used.
pub const FIGURE_2_FILE: &str = "figure-2.page.json";

/// How `index.json` begins on a site that has its owner's lessons in place of the course.
#[cfg(feature = "texts")]
pub const OWN_COURSE_START: &str = r#"{"own":true,"#;

/// The table of contents of a course.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Contents {
    /// In teaching order.
    pub lessons: Vec<LessonSummary>,
    /// From easy to hard.
    pub challenges: Vec<ChallengeSummary>,
}

/// A [`Lesson`] in the table of contents.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LessonSummary {
    pub id: String,
    pub title: String,
    pub minutes: u64,
    pub question: String,
    #[serde(default, rename = "builders")]
    pub for_builders: bool,
    pub steps: Vec<StepSummary>,
}

/// A [`Step`] in the table of contents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepSummary {
    pub id: String,
    pub title: String,
    /// Whether it has no question, task or challenge.
    #[serde(default, rename = "read", skip_serializing_if = "is_default")]
    pub is_reading: bool,
    /// The id of its challenge, if it is one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub challenge: Option<String>,
}

/// A [`Challenge`] in the table of contents.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChallengeSummary {
    pub id: String,
    pub title: String,
    /// The difficulty, from 1 to 5.
    pub level: u8,
    /// The number of actions in a good solution.
    pub par: usize,
    /// Whether it starts with one of Raft's rules switched off.
    #[serde(default, rename = "breaks", skip_serializing_if = "is_default")]
    pub breaks_rule: bool,
    /// The first lesson that contains it or links to it, or `None` if none does.
    #[serde(default, skip_serializing_if = "is_default")]
    pub lesson: Option<String>,
}

/// A rendered lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Lesson {
    pub id: String,
    pub title: String,
    pub minutes: u64,
    /// Whether the lesson is aimed at people who implement Raft.
    #[serde(default, rename = "builders")]
    pub for_builders: bool,
    /// Whether the cluster view and its caption avoid Raft jargon.
    #[serde(default, rename = "beginners", skip_serializing_if = "is_default")]
    pub for_beginners: bool,
    /// The question that the lesson answers.
    pub question: String,
    /// The text before the first step, as HTML.
    pub intro: String,
    /// Never empty.
    pub steps: Vec<Step>,
}

/// A step of a lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Step {
    pub id: String,
    pub title: String,
    pub html: String,
    /// The script that plays when the step opens; empty if there is none.
    #[serde(default, skip_serializing_if = "is_default")]
    pub show: String,
    /// `None` if the step keeps the previous step's view.
    #[serde(skip_serializing_if = "is_default")]
    pub view: Option<ViewBlock>,
    /// The notes in `show`, at which playback pauses. `None` if there is no script.
    #[serde(skip_serializing_if = "is_default")]
    pub cues: Option<Vec<String>>,
    #[serde(flatten)]
    pub part: Part,
    /// The speaker's notes, as HTML.
    #[serde(default, skip_serializing_if = "is_default")]
    pub notes: String,
    /// How long the step takes in a lecture, or 0 if the notes don't say.
    #[serde(default, skip_serializing_if = "is_default")]
    pub seconds: u64,
}

/// What the learner does in a step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "fields::PartKeys", into = "fields::PartKeys")]
pub enum Part {
    /// The learner only reads the text.
    Read,
    /// The learner predicts what will happen.
    Ask(Ask),
    /// The learner must reach a goal.
    Do(Task),
    /// The learner solves the challenge with this id.
    Challenge(String),
}

/// A goal to reach.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Task {
    pub html: String,
    /// Conditions that must all hold at the same moment.
    pub goals: Vec<Goal>,
    /// The hints as HTML, ordered from vague to explicit.
    pub hints: Vec<String>,
    /// What just happened and what to notice, as HTML. Shown once the goal is reached.
    pub then: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub dial: Option<Dial>,
    /// A script that reaches the goal; empty if the site withholds it.
    pub solution: String,
    /// What takes the place of a withheld solution; `None` if the solution is there.
    #[serde(skip_serializing_if = "is_default")]
    pub outline: Option<Outline>,
    /// The statements that its text allows.
    #[serde(default, skip_serializing_if = "is_default")]
    pub means: Means,
}

impl Task {
    /// Returns whether the solution can be shown and played.
    pub fn has_solution(&self) -> bool {
        self.outline.is_none()
    }

    /// Returns the script from which the page derives the task's buttons and layout: the solution, or its outline.
    pub fn actions(&self) -> &str {
        self.outline.as_ref().map_or(&self.solution, |outline| &outline.script)
    }

    /// Returns how many actions the solution takes before it lets time pass.
    pub fn count_first_actions(&self) -> usize {
        self.outline.as_ref().map_or_else(|| count_first_actions(&self.solution), |it| it.first_actions)
    }
}

/// A slider in a task, which changes one setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dial {
    pub setting: String,
    /// The slider's positions. It starts at the first.
    pub values: Vec<String>,
}

impl Dial {
    /// Returns the line of script that sets the dial to a value.
    pub fn line(&self, value: &str) -> String {
        format!("set {}={value}", self.setting)
    }
}

/// A challenge with its text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(remote = "Self")] // `fields` wraps the derived code, to give the challenge its goals.
pub struct Sheet {
    #[serde(flatten, with = "fields::ChallengeKeys")]
    pub challenge: Challenge,
    pub html: String,
    #[serde(rename = "do")]
    pub task: Task,
}

/// An entry of the glossary, or a misconception.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Definition {
    pub title: String,
    pub html: String,
}

/// The content of [`FIGURE_2_FILE`].
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct Figure2 {
    /// The sections and rows, by their ids.
    pub texts: BTreeMap<String, Definition>,
    /// For a rule's id, a script that goes wrong without the rule.
    pub scripts: BTreeMap<String, String>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
