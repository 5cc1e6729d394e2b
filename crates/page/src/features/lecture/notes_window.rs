//! Requests from the window with the speaker's notes.

/// A request to the presentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresenterMsg {
    /// Asks for the current notes, when the window opens.
    Tell,
    /// Goes past the next cue, or to the next step.
    Next,
    /// Goes to the previous step.
    Back,
    PlayOrPause,
}
