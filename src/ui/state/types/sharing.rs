//! What is chosen in the dialog *Share*.

use crate::recording::link::locks::Lock;
use crate::recording::link::{MOST, Options};
use crate::recording::{Digest, Moment};

/// What the dialog shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sharing {
    /// The fragment of the address.
    pub fragment: String,
    /// How it is to be shown.
    pub options: Options,
    /// Whether it opens at this moment, and not at the end.
    pub here: bool,
    /// Whether it leads to the step of the lesson, or the challenge, that is open, and not to the run.
    pub of_lesson: bool,
    /// How large the frame is in which another page shows it: its place among the sizes.
    pub size: usize,
    /// What stands for the run at the moment at which it opens, and that moment: the same on every machine.
    pub digest: Option<(Digest, Moment)>,
    /// What came of copying it.
    pub said: String,
    /// Whether the dialog was opened to make an assignment.
    pub is_assignment: bool,
}

/// What can be done about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Share {
    /// Show the address.
    Show,
    /// Show the address, with this chosen.
    ShowWith(Choice),
    /// An option is switched, by its name.
    Switch(Choice),
    /// Copy the address.
    Copy,
    /// Another size of the frame in another page, by its place among the sizes.
    Size(usize),
    /// Copy the element that shows it in another page.
    CopySnippet,
    /// It leads to the lesson; or to the run.
    OfLesson(bool),
    /// Show the address of an assignment.
    Assign,
    /// This is locked in the assignment, or is not.
    Lock(Lock),
    /// It was copied, or not.
    Copied(bool),
}

/// What can be chosen about a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// At this moment, not at the end.
    Here,
    /// Playing.
    Play,
    /// Embedded: only the stage and the history.
    Embed,
    /// Presenting.
    Present,
    /// Without the console.
    Bare,
}

impl Sharing {
    /// Whether it is too long for an address.
    pub fn is_long(&self) -> bool {
        self.fragment.len() > MOST
    }

    /// The choices, what they say, and whether each is made.
    pub fn choices(&self) -> [(Choice, &'static str, bool); 5] {
        let Options { playing, embedded, presenting, without_console, .. } = self.options;
        [
            (Choice::Here, "at this moment", self.here),
            (Choice::Play, "playing", playing),
            (Choice::Embed, "embedded", embedded),
            (Choice::Present, "presenting", presenting),
            (Choice::Bare, "without the console", without_console),
        ]
    }

    pub(crate) fn switch(&mut self, choice: Choice) {
        let on = match choice {
            Choice::Here => &mut self.here,
            Choice::Play => &mut self.options.playing,
            Choice::Embed => &mut self.options.embedded,
            Choice::Present => &mut self.options.presenting,
            Choice::Bare => &mut self.options.without_console,
        };
        *on = !*on;
    }
}
