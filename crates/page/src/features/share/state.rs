//! The state and messages of the Share dialog.

use crate::lesson::hand_out::Included;
use crate::recording::link::locks::Lock;
use crate::recording::link::{MAX_LINK_LENGTH, Options};
use crate::recording::{Digest, Moment};
use crate::words::join_sentences;
use crate::words::language::phrase;

/// The link being shared and its options.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sharing {
    /// The fragment of the address.
    pub(super) fragment: String,
    /// The fragment on which the one file opens. It only names a lesson of one's own, because the file has that lesson.
    pub(super) file_fragment: String,
    /// Why there can be no link, or `None` if there is one.
    pub(super) refusal: Option<&'static str>,
    /// How the linked page opens.
    pub(super) options: Options,
    /// Whether the link opens at the playhead rather than at the end.
    pub(super) here: bool,
    /// Whether the link opens the current lesson, challenge or scenario rather than the recorded run.
    pub(super) of_lesson: bool,
    /// Index of the selected iframe size.
    pub(super) size: usize,
    /// The run's digest and the position at which the link opens. The digest is the same on every machine.
    pub(super) digest: Option<(Digest, Moment)>,
    /// The status message after copying.
    pub(super) status: String,
    /// Whether the dialog was opened to make an assignment.
    pub(super) is_assignment: bool,
    /// The number of the run's branches besides the open one; 0 unless the link is to a run.
    pub(super) other_branches: usize,
    /// Whether the link is to hold those branches; `None` until the visitor has chosen.
    pub(super) wants_branches: Option<bool>,
    /// The number of waiting commands that the link holds.
    pub(super) waiting_commands: usize,
    /// What a lesson of one's own has that isn't meant for students, and what of that the link is to hold.
    pub(super) private: Included,
    pub(super) included: Included,
}

/// A user action in the Share dialog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareAction {
    /// Opens the dialog.
    Show,
    /// Opens the dialog with this option toggled.
    ShowWith(LinkOption),
    /// Toggles an option.
    Switch(LinkOption),
    /// Copies the link.
    Copy,
    /// Selects an iframe size by its index.
    Size(usize),
    /// Copies the `<iframe>` element.
    CopySnippet,
    /// Chooses between linking to the lesson and to the run.
    OfLesson(bool),
    /// Opens the dialog to create an assignment.
    Assign,
    /// Toggles one of the assignment's locks.
    Lock(Lock),
    /// Downloads the link to a lesson of one's own as a file.
    SaveLesson,
    /// Downloads the run without its other branches.
    SaveOpenBranch,
}

/// An option of a shared link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkOption {
    /// Opens at the playhead rather than at the end.
    Here,
    /// Starts playing at once.
    Play,
    /// Embedded: only the stage and the history.
    Embed,
    /// Opens in the presenter view.
    Present,
    /// Without the console.
    Bare,
    /// With the run's other branches.
    Branches,
    /// With a lesson's speaker's notes.
    Notes,
    /// With the hints of its challenges.
    Hints,
    /// With the solutions of its challenges.
    Solutions,
}

impl Sharing {
    pub fn fragment(&self) -> &str {
        &self.fragment
    }

    pub fn refusal(&self) -> Option<&'static str> {
        self.refusal
    }

    pub fn options(&self) -> Options {
        self.options
    }

    pub fn of_lesson(&self) -> bool {
        self.of_lesson
    }

    pub fn size(&self) -> usize {
        self.size
    }

    pub fn digest(&self) -> Option<(Digest, Moment)> {
        self.digest
    }

    pub fn status(&self) -> &str {
        &self.status
    }

    pub fn is_assignment(&self) -> bool {
        self.is_assignment
    }

    pub fn other_branches(&self) -> usize {
        self.other_branches
    }

    #[cfg(test)]
    pub(crate) fn included(&self) -> Included {
        self.included
    }

    /// Returns whether the link is too long to share reliably.
    pub fn is_long(&self) -> bool {
        self.fragment.len() > MAX_LINK_LENGTH
    }

    /// Returns whether the run has branches that the link lacks. Unless the visitor chooses, an assignment lacks them,
    /// because one may be its solution.
    pub fn leaves_branches_out(&self) -> bool {
        self.other_branches > 0 && !self.wants_branches.unwrap_or(self.options.locks.is_empty())
    }

    /// Says what the link to a run holds.
    pub fn describe_run(&self) -> String {
        let run = match self.other_branches {
            0 => phrase!("share.anyone_who_opens"),
            _ if self.leaves_branches_out() => phrase!("share.open_branch"),
            others => phrase!("share.all_branches", n = others + 1),
        };
        let waiting =
            (self.waiting_commands > 0).then(|| phrase!("share.waiting", n = self.waiting_commands));
        join_sentences([run].into_iter().chain(waiting).map(|sentence| sentence.to_string()))
    }

    /// Returns each option for how the link opens, with its label and whether it is on.
    pub fn choices(&self) -> [(LinkOption, &'static str, bool); 5] {
        let Options { playing, embedded, presenting, without_console, .. } = self.options;
        [
            (LinkOption::Here, phrase!("share.at_moment").text(), self.here),
            (LinkOption::Play, phrase!("share.playing").text(), playing),
            (LinkOption::Embed, phrase!("share.embedded").text(), embedded),
            (LinkOption::Present, phrase!("share.presenting").text(), presenting),
            (LinkOption::Bare, phrase!("share.without_console").text(), without_console),
        ]
    }

    /// Returns each option that adds something private to a lesson's link, with its label and whether it is on.
    pub fn list_private_choices(&self) -> Vec<(LinkOption, &'static str, bool)> {
        let Sharing { private, included, .. } = self;
        let choices = [
            private.notes.then(|| (LinkOption::Notes, phrase!("share.with_notes").text(), included.notes)),
            private.hints.then(|| (LinkOption::Hints, phrase!("share.with_hints").text(), included.hints)),
            private
                .solutions
                .then(|| (LinkOption::Solutions, phrase!("share.with_solutions").text(), included.solutions)),
        ];
        choices.into_iter().flatten().collect()
    }

    pub(super) fn switch(&mut self, choice: LinkOption) {
        let on = match choice {
            LinkOption::Here => &mut self.here,
            LinkOption::Play => &mut self.options.playing,
            LinkOption::Embed => &mut self.options.embedded,
            LinkOption::Present => &mut self.options.presenting,
            LinkOption::Bare => &mut self.options.without_console,
            LinkOption::Notes => &mut self.included.notes,
            LinkOption::Hints => &mut self.included.hints,
            LinkOption::Solutions => &mut self.included.solutions,
            LinkOption::Branches => {
                let is_on = !self.leaves_branches_out();
                self.wants_branches.insert(is_on)
            }
        };
        *on = !*on;
    }
}
