//! The parts of a bookmark that say how far a lesson's step, a puzzle or a round of *Be a server* has come.

use serde::{Deserialize, Serialize};

use crate::raft::ServerId;
use crate::story::turning::stops::Position;

/// The stop within a step, as far as the step's address doesn't name it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StepBookmark {
    /// The step's address.
    pub fragment: String,
    pub is_answered: bool,
    /// The chosen option; `None` if the answer matched no option, or was shown without a guess.
    pub choice: Option<usize>,
    pub typed: Option<String>,
    pub pressed_server: Option<ServerId>,
    pub picked: Option<Vec<ServerId>>,
    pub hints: usize,
    pub has_played_solution: bool,
    /// Whether the learner had seen the answer or the solution before their own.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub was_revealed: bool,
    /// The position in the step's segment; `None` for its end.
    pub position: Option<Position>,
    pub is_playing: bool,
    /// Whether the learner had taken over the step's run.
    #[serde(default)]
    pub is_away: bool,
    /// The position at which they took it over.
    #[serde(default)]
    pub left_at: Option<Position>,
    /// What was being played after an action or a wait, and where that ends; `None` if nothing was.
    #[serde(default)]
    pub effect: Option<(StoredSegmentKind, Position)>,
    /// The number that chose the servers' names; `None` unless a missed question was being asked again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub review_variant: Option<u32>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum StoredSegmentKind {
    Script,
    Delivery,
    ActionEffect,
    Story,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PuzzleBookmark {
    /// The typed table; `None` for a numbered puzzle.
    pub text: Option<String>,
    pub question: usize,
    pub progress: StoredDisclosure,
    pub picked: Vec<usize>,
    pub guess: Option<StoredGuess>,
    /// The run that was being watched, and its step; `None` if the table was shown.
    pub watched: Option<(StoredPuzzleRun, usize)>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum StoredDisclosure {
    Hidden,
    Revealed,
    Played,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum StoredGuess {
    Happens(bool),
    Electable(Vec<usize>),
    Safe(usize),
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum StoredPuzzleRun {
    Past,
    Election(usize),
    Loss(usize),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredRound {
    pub cases: Vec<StoredCase>,
    pub position: usize,
    pub shows_twin: bool,
    #[serde(default)]
    pub is_reopened: bool,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct StoredCase {
    pub number: u32,
    pub disclosure: StoredDisclosure,
    pub given: Option<StoredAnswer>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct StoredAnswer {
    pub answer: bool,
    pub is_right: bool,
    #[serde(default)]
    pub wrong_value: Option<u64>,
}
