//! A rendered question. Also maps a clicked server or a typed number to one of its choices.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::lesson::Goal;
use crate::raft::ServerId;

/// A prediction question, whose answer is revealed by running a script.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Ask {
    pub html: String,
    #[serde(default)]
    pub by: AnswerMethod,
    pub choices: Vec<Choice>,
    /// The script that shows the answer.
    pub reveal: String,
    /// The notes in `reveal`, at which playback pauses.
    #[serde(default)]
    pub cues: Vec<String>,
}

/// How a question is answered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum AnswerMethod {
    /// By pressing a server in the ring, or a choice.
    Server,
    /// By picking any number of servers.
    Servers,
    /// By typing a number.
    Number,
    /// By pressing a choice. It is `null` in JSON.
    #[default]
    #[serde(untagged)]
    Choice,
}

/// A possible answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Choice {
    pub html: String,
    /// Whether the author marked this choice as correct. The page grades by evaluating `when` instead.
    #[serde(rename = "right")]
    pub is_right: bool,
    /// Conditions that hold after the reveal if this prediction was right.
    pub when: Vec<Goal>,
    /// The id of the misconception that leads to this answer.
    pub misconception: Option<String>,
    /// Why it is right or wrong, as HTML.
    pub why: Option<String>,
}

impl Ask {
    /// Returns the first choice that names this server.
    pub fn choice_of_server(&self, id: ServerId) -> Option<usize> {
        self.choices.iter().position(|choice| choice.servers().contains(&id))
    }

    /// Returns the first choice that names exactly these servers.
    pub fn choice_of_servers(&self, ids: &BTreeSet<ServerId>) -> Option<usize> {
        self.choices.iter().position(|choice| choice.servers() == *ids)
    }

    /// Returns the first choice that begins with this number.
    pub fn choice_of_number(&self, number: u64) -> Option<usize> {
        self.choices.iter().position(|choice| choice.number() == Some(number))
    }
}

impl Choice {
    /// Returns the number that the text begins with, if any.
    pub fn number(&self) -> Option<u64> {
        self.html.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
    }

    /// Returns the servers that the text names before its first colon.
    pub fn servers(&self) -> BTreeSet<ServerId> {
        let answer = self.html.split([':', '：']).next().unwrap_or_default();
        let words = answer.split(|c: char| !c.is_ascii_alphanumeric());
        words.filter_map(|word| word.strip_prefix('S')?.parse().ok().map(ServerId)).collect()
    }
}
