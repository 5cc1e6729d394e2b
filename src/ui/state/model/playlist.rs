//! The saved runs that are presented one after another.

use std::collections::BTreeSet;

use crate::raft::Time;
use crate::ui::base::direction::Direction;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Playlist {
    /// The names of the runs, in their order.
    pub names: Vec<String>,
    /// The direction in which the clicker went to the run that is being loaded; `None` if it loads no run.
    pub arrival: Option<Direction>,
    /// The time up to which the open run was recorded when the clicker reached it.
    pub recorded_until: Option<Time>,
    /// The runs of a playlist that came in a link or a file, until the visitor keeps them; otherwise empty.
    pub received: Vec<NamedRun>,
    /// The outcome of the latest attempt to share or keep a playlist.
    pub status: String,
}

/// A run on its way from one browser to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NamedRun {
    pub name: String,
    /// The run as it is saved.
    pub text: String,
}

/// An action on the playlist.
#[doc(hidden)] // internal
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PlaylistMsg {
    Add(String),
    /// Adds the open run. The press that sends this message may also end the typing of the run's new name.
    AddOpen,
    Remove(String),
    /// Swaps a run with the one before or after it.
    Move(String, Direction),
    /// Starts the presenter view with the first run.
    Present,
    /// Stores the received runs.
    Keep {
        presents: bool,
    },
    /// The browser has stored the received runs under these names. With `presents`, the first of them is to be presented.
    Kept {
        names: Vec<String>,
        presents: bool,
    },
    /// Forgets the received runs.
    Decline,
    /// Shows the outcome of sharing or keeping a playlist.
    Report(String),
}

impl Playlist {
    pub fn position(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|other| other == name)
    }

    /// Returns the position before or after a run; `None` at the list's ends, and if the run isn't listed.
    pub fn neighbour(&self, name: &str, direction: Direction) -> Option<usize> {
        let position = self.position(name)?;
        match direction {
            Direction::Back => position.checked_sub(1),
            Direction::Onward => Some(position + 1).filter(|next| *next < self.names.len()),
        }
    }
}

/// A change to the playlist. It names its items, so it also applies to a list that another tab has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PlaylistEdit {
    /// Puts these items at the end, also those that are listed already.
    Append(Vec<String>),
    /// Appends those of these items that aren't listed yet.
    Include(Vec<String>),
    Remove(String),
    Swap(String, String),
    /// Replaces the first name by the second.
    Rename(String, String),
}

impl PlaylistEdit {
    pub fn apply(&self, items: &mut Vec<String>) {
        let find = |name: &String| items.iter().position(|item| item == name);
        match self {
            PlaylistEdit::Append(new) => {
                items.retain(|item| !new.contains(item));
                items.extend_from_slice(new);
            }
            PlaylistEdit::Include(new) => {
                let mut listed: BTreeSet<String> = items.iter().cloned().collect();
                items.extend(new.iter().filter(|item| listed.insert((*item).clone())).cloned());
            }
            PlaylistEdit::Remove(name) => items.retain(|item| item != name),
            PlaylistEdit::Swap(one, other) => {
                if let Some((one, other)) = find(one).zip(find(other)) {
                    items.swap(one, other);
                }
            }
            PlaylistEdit::Rename(old, new) => match (find(old), find(new)) {
                (Some(position), None) => items[position].clone_from(new),
                (Some(position), Some(_)) => _ = items.remove(position),
                (None, _) => {}
            },
        }
    }
}
