//! The state and messages of *Be a server*, and of the other practice that *Learn* offers with it.

use std::rc::Rc;

use crate::decide::{Case, Decision, Skill, ValueQuestion};
use crate::features::figure_2::{ROWS, Row};
use crate::features::puzzles::state::Disclosure;
use crate::story::inside::logs::AlignedLogs;

/// How the addresses of a round and of a single case begin.
const ROUND_FRAGMENT: &str = "#decide";
const CASE_FRAGMENT: &str = "#case";

/// The name of each skill in an address.
const SKILL_NAMES: [(Skill, &str); 8] = [
    (Skill::Vote, "voting"),
    (Skill::Lead, "winning"),
    (Skill::Accept, "accepting"),
    (Skill::Keep, "deleting"),
    (Skill::Commit, "committing"),
    (Skill::Timer, "timers"),
    (Skill::Disk, "disk"),
    (Skill::Reply, "replies"),
];

/// What an address asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// A round for this learner, about one skill or about all.
    Own(Option<Skill>),
    /// A round for this learner about one rule of Figure 2.
    Rule(&'static Row),
    /// A round that is the same for everybody.
    Numbered(u32),
    Single(u32),
    /// A fragment that begins like ours, but names nothing.
    Unknown(String),
}

impl Source {
    /// Returns what `#decide=` asks for with this value.
    pub(crate) fn of_round(value: &str) -> Source {
        if let Some(row) = ROWS.iter().find(|row| row.id == value && !row.topics.is_empty()) {
            return Source::Rule(row);
        }
        let skill = SKILL_NAMES.iter().find(|(_, known)| *known == value).map(|(skill, _)| *skill);
        match value.parse() {
            Ok(number) => Source::Numbered(number),
            Err(_) if value.is_empty() || skill.is_some() => Source::Own(skill),
            Err(_) => Source::Unknown(format!("{ROUND_FRAGMENT}={value}")),
        }
    }

    /// Returns what `#case=` asks for with this value.
    pub(crate) fn of_case(value: &str) -> Source {
        value.parse().map_or_else(|_| Source::Unknown(format!("{CASE_FRAGMENT}={value}")), Source::Single)
    }

    pub fn fragment(&self) -> String {
        match self {
            Source::Own(skill) => match SKILL_NAMES.iter().find(|(known, _)| Some(*known) == *skill) {
                Some((_, name)) => format!("{ROUND_FRAGMENT}={name}"),
                None => ROUND_FRAGMENT.into(),
            },
            Source::Rule(row) => format!("{ROUND_FRAGMENT}={}", row.id),
            Source::Numbered(number) => format!("{ROUND_FRAGMENT}={number}"),
            Source::Single(number) => format!("{CASE_FRAGMENT}={number}"),
            Source::Unknown(fragment) => fragment.clone(),
        }
    }

    /// Returns the round that follows this one.
    pub fn sequel(&self) -> Source {
        match self {
            Source::Own(_) | Source::Rule(_) => self.clone(),
            Source::Numbered(number) => Source::Numbered(number.wrapping_add(1)),
            Source::Single(_) | Source::Unknown(_) => Source::Own(None),
        }
    }
}

/// The open round, or the open single case.
#[derive(Clone, Debug, PartialEq)]
pub struct Round {
    pub(super) source: Source,
    /// The seed of a learner's own round.
    pub(super) seed: u64,
    pub(super) state: RoundState,
    /// The case on the screen; `None` until the bank has loaded, after the last case, and if there is no such case.
    pub(super) shown: Option<Rc<Replayed>>,
    /// The case that was asked, while its twin is on the screen.
    pub(super) compared: Option<Rc<Replayed>>,
}

/// How far a round has come.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RoundState {
    /// Empty until the bank has loaded.
    pub cases: Vec<Asked>,
    /// The index of the open case, or the number of cases once the round is over.
    pub position: usize,
    pub shows_twin: bool,
    /// Whether the case was opened from the round's end, and so leads back there.
    pub is_reopened: bool,
}

/// One case of a round.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Asked {
    pub number: u32,
    pub disclosure: Disclosure,
    /// `None` until the learner answers, and if the answer was revealed without one.
    pub given: Option<Given>,
}

impl Asked {
    /// Returns whether the yes or no is given, and the question for the value is open.
    pub fn awaits_value(self) -> bool {
        self.disclosure == Disclosure::Hidden && self.given.is_some()
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Given {
    pub answer: bool,
    /// Whether the yes or no is right.
    pub is_right: bool,
    /// The number that was chosen for the value; `None` unless it was wrong.
    pub wrong_value: Option<u64>,
}

impl Given {
    pub fn has_mistake(self) -> bool {
        !self.is_right || self.wrong_value.is_some()
    }
}

/// A case, with what the core has done in its replay.
#[derive(Debug, PartialEq)]
pub struct Replayed {
    pub case: Case,
    pub decision: Decision,
    /// `None` if the yes or no is all that is asked.
    pub value: Option<ValueQuestion>,
    pub logs_before: AlignedLogs,
    pub logs_after: AlignedLogs,
}

impl Replayed {
    /// Returns whether the wrong answer breaks a safety rule, and so can be played to its harm.
    pub fn is_dangerous(&self) -> bool {
        self.case.rule_at_stake(&self.decision).is_some()
    }

    pub fn right_answer(&self) -> bool {
        self.case.right_answer(&self.decision)
    }
}

impl Round {
    /// Returns the open case; `None` before and after the round.
    pub fn asked(&self) -> Option<Asked> {
        self.state.cases.get(self.state.position).copied()
    }

    pub fn is_over(&self) -> bool {
        !self.state.cases.is_empty() && self.asked().is_none()
    }

    /// Returns the address to hand on. Another learner's own round would have other cases, so its open case is named.
    pub(crate) fn fragment_to_share(&self) -> String {
        match (&self.source, self.asked()) {
            (Source::Own(_) | Source::Rule(_), Some(asked)) => Source::Single(asked.number).fragment(),
            (source, _) => source.fragment(),
        }
    }

    pub fn source(&self) -> &Source {
        &self.source
    }

    pub fn state(&self) -> &RoundState {
        &self.state
    }

    pub fn shown(&self) -> Option<&Rc<Replayed>> {
        self.shown.as_ref()
    }

    pub fn compared(&self) -> Option<&Rc<Replayed>> {
        self.compared.as_ref()
    }
}

/// A user action in *Be a server* or among the missed questions, or the arrival of the bank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PracticeAction {
    /// Opens a new round for this learner, about one skill or about all.
    Start(Option<Skill>),
    /// Opens a round about the row of Figure 2 that has this id.
    StartRule(&'static str),
    Retry,
    Answer(bool),
    /// Answers the question for the value.
    Value(u64),
    /// Plays the wrong answer to the open case.
    Watch,
    /// Switches between the open case and its twin.
    SwitchTwin,
    /// Goes to the next case, or from the round's end to another round.
    Next,
    /// Opens the case at this position again, from the round's end.
    Reopen(usize),
    /// Loads the lessons in which questions were missed.
    LoadMissed,
    /// Asks a missed question again, given its lesson and step.
    AskAgain(String, String),
}
