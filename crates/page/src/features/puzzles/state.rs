//! The state and messages of the log puzzles.

use std::rc::Rc;

use crate::features::pictures::state::Format;
use crate::puzzle::{Answer, Feedback, Guess, Puzzle, Run, Solution, Table};

/// How the addresses of a typed table and of a numbered puzzle begin.
pub const LOGS_FRAGMENT: &str = "#logs";
pub const PUZZLE_FRAGMENT: &str = "#puzzle";

/// The open table. It stays while one of its runs is watched as a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Puzzles {
    pub(super) mode: Mode,
    /// A typed table whose search is still running. Until it ends, `mode` has the answers to the table before.
    pub(super) unsolved: Option<Table>,
    /// The question that is presented, and how far.
    pub(super) question: usize,
    pub(super) progress: Disclosure,
    /// The answer to a numbered puzzle; `None` until it is given, and if the solution was shown without a guess.
    pub(super) guess: Option<Guess>,
    /// The run that is being watched; `None` while the table is shown.
    pub(super) watched: Option<Run>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Mode {
    /// A table that the user typed. If `text` has an error, `solution` still belongs to the last valid table, and isn't
    /// shown.
    Own { text: String, error: Option<String>, solution: Rc<Solution>, answers: Rc<Vec<Answer>> },
    /// A generated puzzle. `feedback` is `None` until it is answered.
    Practice { number: u32, puzzle: Rc<Puzzle>, picked: Vec<usize>, feedback: Option<Rc<Feedback>> },
}

/// How much of an answer has been shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disclosure {
    Hidden,
    Revealed,
    Played,
}

/// A user action in the log puzzles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PuzzleAction {
    /// Opens an example of a typed table.
    Show,
    /// Replaces the text of the typed table.
    Type(String),
    /// Adds a server to the guess, or removes it.
    Pick(usize),
    /// Answers the puzzle. `None` shows the answer without a guess.
    Answer(Option<Guess>),
    Watch(Run),
    /// Goes to the next question about a typed table.
    Onward,
    /// Saves or copies the table as a picture.
    SavePicture(Format),
}

impl Puzzles {
    pub fn solution(&self) -> &Solution {
        match &self.mode {
            Mode::Own { solution, .. } => solution,
            Mode::Practice { puzzle, .. } => &puzzle.solution,
        }
    }

    /// Returns the answer to the current question; `None` while a puzzle is unanswered, or a text can't be read.
    pub fn answer(&self) -> Option<&Answer> {
        match &self.mode {
            Mode::Own { answers, error, .. } => answers.get(self.question).filter(|_| error.is_none()),
            Mode::Practice { feedback, .. } => feedback.as_ref().map(|feedback| &feedback.answer),
        }
    }

    pub fn fragment(&self) -> String {
        match &self.mode {
            Mode::Own { solution, .. } => {
                format!("{LOGS_FRAGMENT}={}", self.unsolved.as_ref().unwrap_or(&solution.table).to_link())
            }
            Mode::Practice { number, .. } => format!("{PUZZLE_FRAGMENT}={number}"),
        }
    }

    pub fn mode(&self) -> &Mode {
        &self.mode
    }

    pub fn unsolved(&self) -> Option<&Table> {
        self.unsolved.as_ref()
    }

    pub fn question(&self) -> usize {
        self.question
    }

    pub fn progress(&self) -> Disclosure {
        self.progress
    }
}
