//! The view that a step chooses: the ring, the History, or the ring with the close-up of a server.
//!
//! An author chooses the view with a `view` block. The choice is stored as a comment at the end of the step's script,
//! so that the format of rendered lessons needs no new field.

use crate::raft::ServerId;

const COMMENT: &str = "# view: ";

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

    pub(super) fn named(name: &str) -> Option<View> {
        match name.to_ascii_lowercase().split_whitespace().collect::<Vec<_>>()[..] {
            ["ring"] => Some(View::Ring),
            ["history"] => Some(View::History),
            ["inside", server] => {
                Some(View::Inside(ServerId(server.strip_prefix('s')?.parse().ok().filter(|n| *n > 0)?)))
            }
            _ => None,
        }
    }

    /// Returns a script that also chooses this view.
    #[cfg(feature = "texts")]
    pub(super) fn add_to(self, script: &str) -> String {
        let end = if script.is_empty() || script.ends_with('\n') { "" } else { "\n" };
        let name = match self {
            View::Ring => "ring".into(),
            View::History => "history".into(),
            View::Inside(id) => format!("inside {id}"),
        };
        format!("{script}{end}{COMMENT}{name}")
    }
}
