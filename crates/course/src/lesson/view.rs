//! The view that a step chooses: the ring, the History, or the ring with the close-up of a server.
//!
//! An author chooses the view with a `view` block. The choice is stored as a comment at the end of the step's script,
//! so that the format of rendered lessons needs no new field.

use crate::raft::ServerId;

const COMMENT: &str = "# view: ";
const LABELS: &str = "labels:";
const SUBJECT: &str = "subject:";

/// The part of the picture that an author gives the room to during one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NamedSubject {
    Ring,
    Logs,
    Data,
}

impl NamedSubject {
    /// Returns the subject that a step's script names, if any.
    pub fn of(script: &str) -> Option<NamedSubject> {
        NamedSubject::named(find_value(script.lines().next_back()?.strip_prefix(COMMENT)?, SUBJECT)?)
    }

    fn named(name: &str) -> Option<NamedSubject> {
        match name.trim().to_ascii_lowercase().as_str() {
            "ring" => Some(NamedSubject::Ring),
            "logs" => Some(NamedSubject::Logs),
            "data" => Some(NamedSubject::Data),
            _ => None,
        }
    }
}

/// Returns a text up to its first key.
fn cut_at_key(text: &str) -> &str {
    &text[..[LABELS, SUBJECT].into_iter().filter_map(|key| text.find(key)).min().unwrap_or(text.len())]
}

/// Returns what follows a key in a block; `None` if the block lacks the key.
fn find_value<'a>(block: &'a str, key: &str) -> Option<&'a str> {
    Some(cut_at_key(block.split_once(key)?.1))
}

/// A value that the ring shows beside each server during one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    CommitIndex,
    NextIndex,
    Data,
    Deleted,
}

impl Reading {
    /// Returns the reading that a step's script chooses, if any.
    pub fn of(script: &str) -> Option<Reading> {
        Reading::named(find_value(script.lines().next_back()?.strip_prefix(COMMENT)?, LABELS)?)
    }

    fn named(name: &str) -> Option<Reading> {
        match name.trim().to_ascii_lowercase().as_str() {
            "commitindex" => Some(Reading::CommitIndex),
            "nextindex" => Some(Reading::NextIndex),
            "data" => Some(Reading::Data),
            "deleted" => Some(Reading::Deleted),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Ring,
    History,
    Inside(ServerId),
}

impl View {
    /// Returns the view that a step's script chooses; `None` if the step keeps the previous step's view.
    pub fn of(script: &str) -> Option<View> {
        View::named(script.lines().next_back()?.strip_prefix(COMMENT)?)
    }

    /// Returns a script without the comment that chooses a view.
    pub fn strip(script: &str) -> &str {
        View::of(script).and(script.rsplit_once(COMMENT)).map_or(script, |(before, _)| before)
    }

    pub(super) fn named(block: &str) -> Option<View> {
        if let Some(name) = find_value(block, LABELS) {
            Reading::named(name)?;
        }
        if let Some(name) = find_value(block, SUBJECT) {
            NamedSubject::named(name)?;
        }
        match cut_at_key(block).to_ascii_lowercase().split_whitespace().collect::<Vec<_>>()[..] {
            ["ring"] => Some(View::Ring),
            ["history"] => Some(View::History),
            ["inside", server] => {
                Some(View::Inside(ServerId(server.strip_prefix('s')?.parse().ok().filter(|n| *n > 0)?)))
            }
            _ => None,
        }
    }

    /// Returns a script that also chooses what a `view` block says.
    #[cfg(feature = "texts")]
    pub(super) fn add_to(script: &str, block: &str) -> String {
        let end = if script.is_empty() || script.ends_with('\n') { "" } else { "\n" };
        let name = block.to_ascii_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        format!("{script}{end}{COMMENT}{name}")
    }
}
