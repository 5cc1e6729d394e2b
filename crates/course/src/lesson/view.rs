//! A `view` block: whether a step shows the ring, the History or the close-up of a server, and what the picture stresses.

use serde::{Deserialize, Serialize};

use crate::raft::ServerId;

const LABELS: &str = "labels:";
const SUBJECT: &str = "subject:";

/// What a `view` block chooses. JSON keeps only the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ViewBlock {
    /// The block in small letters and on one line. It is part of a challenge's edition.
    pub(super) text: String,
    pub view: View,
    pub labels: Option<Reading>,
    pub subject: Option<NamedSubject>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Ring,
    History,
    Inside(ServerId),
}

/// A value that the ring shows beside each server during one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    CommitIndex,
    NextIndex,
    Data,
    Deleted,
}

/// The part of the picture that an author gives the room to during one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NamedSubject {
    Ring,
    Logs,
    Data,
}

impl TryFrom<String> for ViewBlock {
    type Error = &'static str;

    fn try_from(block: String) -> Result<ViewBlock, &'static str> {
        let expected = "expected `ring` or `history` in a `view` block, or a close-up such as `inside S2`. \
                        A line `labels:` may follow, with one of `commitIndex`, `nextIndex`, `data` and `deleted`, \
                        and a line `subject:` with `ring`, `logs` or `data`";
        let text = block.to_ascii_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        let view = View::named(cut_at_key(&text)).ok_or(expected)?;
        let labels =
            find_value(&text, LABELS).map(|name| Reading::named(name).ok_or(expected)).transpose()?;
        let subject =
            find_value(&text, SUBJECT).map(|name| NamedSubject::named(name).ok_or(expected)).transpose()?;
        Ok(ViewBlock { text, view, labels, subject })
    }
}

impl From<ViewBlock> for String {
    fn from(block: ViewBlock) -> String {
        block.text
    }
}

impl View {
    fn named(name: &str) -> Option<View> {
        match name {
            "ring" => Some(View::Ring),
            "history" => Some(View::History),
            _ => {
                Some(View::Inside(ServerId(name.strip_prefix("inside s")?.parse().ok().filter(|n| *n > 0)?)))
            }
        }
    }
}

impl Reading {
    fn named(name: &str) -> Option<Reading> {
        match name {
            "commitindex" => Some(Reading::CommitIndex),
            "nextindex" => Some(Reading::NextIndex),
            "data" => Some(Reading::Data),
            "deleted" => Some(Reading::Deleted),
            _ => None,
        }
    }
}

impl NamedSubject {
    fn named(name: &str) -> Option<NamedSubject> {
        match name {
            "ring" => Some(NamedSubject::Ring),
            "logs" => Some(NamedSubject::Logs),
            "data" => Some(NamedSubject::Data),
            _ => None,
        }
    }
}

/// Returns a text up to its first key, without surrounding spaces.
fn cut_at_key(text: &str) -> &str {
    text[..[LABELS, SUBJECT].into_iter().filter_map(|key| text.find(key)).min().unwrap_or(text.len())].trim()
}

/// Returns what follows a key in a block; `None` if the block lacks the key.
fn find_value<'a>(block: &'a str, key: &str) -> Option<&'a str> {
    Some(cut_at_key(block.split_once(key)?.1))
}
