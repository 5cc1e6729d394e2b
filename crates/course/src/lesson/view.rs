//! The view that a step chooses: the ring or the History.
//!
//! An author chooses the view with a `view` block. The choice is stored as a comment at the end of the step's script,
//! so that the format of rendered lessons needs no new field.

const COMMENT: &str = "# view: ";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Ring,
    History,
}

impl View {
    const NAMES: [(View, &str); 2] = [(View::Ring, "ring"), (View::History, "history")];

    /// Returns the view that a step's script chooses; `None` if the step keeps the previous step's view.
    pub fn of(script: &str) -> Option<View> {
        View::named(script.lines().next_back()?.strip_prefix(COMMENT)?)
    }

    /// Returns a script without the comment that chooses a view.
    pub fn strip(script: &str) -> &str {
        View::of(script).and(script.rsplit_once(COMMENT)).map_or(script, |(before, _)| before)
    }

    pub(super) fn named(name: &str) -> Option<View> {
        View::NAMES.into_iter().find(|(_, own)| name.trim().eq_ignore_ascii_case(own)).map(|(view, _)| view)
    }

    /// Returns a script that also chooses this view.
    #[cfg(feature = "texts")]
    pub(super) fn add_to(self, script: &str) -> String {
        let end = if script.is_empty() || script.ends_with('\n') { "" } else { "\n" };
        format!("{script}{end}{COMMENT}{}", View::NAMES[self as usize].1)
    }
}
