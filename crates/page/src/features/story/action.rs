//! The actions in a story.

/// An action in a scenario, a situation or a run with captions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryAction {
    /// Goes to this stop. The beginning is stop 0.
    GoTo(usize),
    /// Returns from a "what if" to the story.
    Resume,
}
