//! A `view` block: whether a step shows the ring, the History or the close-up of a server, and what the picture stresses.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::raft::ServerId;
use crate::sim::statement::ClientId;

const LABELS: &str = "labels:";
const SUBJECT: &str = "subject:";
const POINT: &str = "point:";
const CLIENTS: &str = "clients:";

/// What a `view` block chooses. JSON keeps only the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ViewBlock {
    /// The block on one line, and in small letters unless it has names. It is part of a challenge's edition.
    pub(super) text: String,
    pub view: View,
    pub labels: Option<Reading>,
    pub subject: Option<NamedSubject>,
    /// What the step points at besides what its caption names, such as `S2, x = 1, timers`; empty if nothing.
    pub point: String,
    /// The names by which clients are called until the next block.
    pub clients: Vec<(ClientId, String)>,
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
                        a line `subject:` with `ring`, `logs` or `data`, a line such as `point: S2, x = 1`, \
                        and a line such as `clients: c1 Ann, c2 Bob`";
        let typed = block.split_whitespace().collect::<Vec<_>>().join(" ");
        let small = typed.to_ascii_lowercase();
        let find = |key| find_value(&small, key);
        let view = View::named(small[..find_key(&small)].trim()).ok_or(expected)?;
        let labels = find(LABELS).map(|at| Reading::named(small[at].trim()).ok_or(expected)).transpose()?;
        let subject =
            find(SUBJECT).map(|at| NamedSubject::named(small[at].trim()).ok_or(expected)).transpose()?;
        let point = find(POINT).map_or("", |at| typed[at].trim()).to_string();
        let clients =
            find(CLIENTS).map_or(Some(Vec::new()), |at| read_clients(&typed[at])).ok_or(expected)?;
        let text = if point.is_empty() && clients.is_empty() { small } else { typed };
        Ok(ViewBlock { text, view, labels, subject, point, clients })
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

/// Reads a list such as `c1 Ann, c2 Bob`; `None` if an item has another form.
fn read_clients(list: &str) -> Option<Vec<(ClientId, String)>> {
    let read = |item: &str| {
        let (id, name) = item.trim().split_once([' ', '='])?;
        let name = name.trim_start_matches([' ', '=']);
        let id = ClientId(id.strip_prefix(['c', 'C'])?.parse().ok()?);
        (!name.is_empty()).then(|| (id, name.to_string()))
    };
    list.split(',').map(read).collect()
}

/// Returns the position of a text's first key, or the text's length if it has none.
fn find_key(text: &str) -> usize {
    [LABELS, SUBJECT, POINT, CLIENTS].into_iter().filter_map(|key| text.find(key)).min().unwrap_or(text.len())
}

/// Returns the positions of what follows a key in a block; `None` if the block lacks the key.
fn find_value(block: &str, key: &str) -> Option<Range<usize>> {
    let start = block.find(key)? + key.len();
    Some(start..start + find_key(&block[start..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_their_capitals_also_through_json() {
        let block = ViewBlock::try_from(
            "Ring\nPoint: S2, x = A\nclients: c1 Ann, c2 = Bob B\nsubject: Logs".to_string(),
        );
        let block = ViewBlock::try_from(String::from(block.unwrap())).unwrap();
        assert_eq!(block.point, "S2, x = A");
        assert_eq!(block.clients, [(ClientId(1), "Ann".into()), (ClientId(2), "Bob B".into())]);
        assert_eq!(block.subject, Some(NamedSubject::Logs));
        assert!(ViewBlock::try_from("ring clients: Ann".to_string()).is_err());
    }
}
