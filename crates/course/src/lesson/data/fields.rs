//! Values whose shape in JSON differs from their shape in Rust.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Ask, Part, Sheet, Task};
use crate::lesson::view::ViewBlock;
use crate::lesson::{Challenge, Goal, Passage};
use crate::raft::Micros;
use crate::script::print_span;
use crate::store::duration;

/// The JSON form of a [`Part`]: a step has at most one of these keys.
#[derive(Default, Serialize, Deserialize)]
pub struct PartKeys {
    #[serde(skip_serializing_if = "Option::is_none")]
    ask: Option<Ask>,
    #[serde(rename = "do", skip_serializing_if = "Option::is_none")]
    task: Option<Task>,
    #[serde(skip_serializing_if = "Option::is_none")]
    challenge: Option<String>,
}

impl From<PartKeys> for Part {
    fn from(PartKeys { ask, task, challenge }: PartKeys) -> Part {
        ask.map(Part::Ask).or(task.map(Part::Do)).or(challenge.map(Part::Challenge)).unwrap_or(Part::Read)
    }
}

impl From<Part> for PartKeys {
    fn from(part: Part) -> PartKeys {
        let none = PartKeys::default();
        match part {
            Part::Read => none,
            Part::Ask(ask) => PartKeys { ask: Some(ask), ..none },
            Part::Do(task) => PartKeys { task: Some(task), ..none },
            Part::Challenge(id) => PartKeys { challenge: Some(id), ..none },
        }
    }
}

/// The JSON fields of a [`Challenge`]. They omit the goals, which the enclosing sheet stores in its task.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Challenge")]
pub struct ChallengeKeys {
    id: String,
    title: String,
    level: u8,
    par: usize,
    /// The maximum number of actions, or `None` for no limit.
    most: Option<usize>,
    #[serde(default, serialize_with = "serialize_duration", deserialize_with = "deserialize_duration")]
    within: Option<Micros>,
    /// The allowed statements; see [`Challenge::only`].
    only: Option<Vec<String>>,
    /// The forbidden statements, by their first words.
    without: Vec<String>,
    #[serde(rename = "show")]
    start: Passage,
    #[serde(skip_serializing_if = "Option::is_none")]
    written_start: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    view: Option<ViewBlock>,
    #[serde(skip)]
    goals: Vec<Goal>,
}

impl Serialize for Sheet {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Sheet::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for Sheet {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Sheet, D::Error> {
        let mut sheet = Sheet::deserialize(deserializer)?;
        sheet.challenge.goals.clone_from(&sheet.task.goals);
        Ok(sheet)
    }
}

fn serialize_duration<S: Serializer>(span: &Option<Micros>, serializer: S) -> Result<S::Ok, S::Error> {
    span.map(print_span).serialize(serializer)
}

fn deserialize_duration<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Micros>, D::Error> {
    let Some(text) = Option::<String>::deserialize(deserializer)? else { return Ok(None) };
    let span =
        duration::parse(&text).ok_or_else(|| D::Error::custom(format!("`{text}` is not a duration")))?;
    Ok(Some(Micros(span)))
}
