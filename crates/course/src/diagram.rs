//! A run as a space-time diagram: a row for each server, time from left to right, and an arrow for each message that matters.
//!
//! Events are placed one by one, oldest first, without looking at later ones. So what has been drawn stays where it is when
//! the run goes on.
//!
//! 1. `step` decides what of an event is worth drawing, and `captions` finds the words for it.
//! 2. `layout` gives the step its place in time, and `labels` gives each caption a place where it covers no other.
//! 3. The result is a `figure`, which `svg` writes as a file.
//!
//! `export` does all this for a script.

mod captions;
mod export;
mod figure;
mod labels;
mod layout;
mod step;
mod svg;
#[cfg(test)]
mod tests;

pub use export::{Refusal, Request, export};

/// How much of a run is drawn, and in which words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Style {
    /// Whether only the messages that decide something get arrows: counted votes, new entries, and what deposes a leader.
    /// Otherwise all messages do, except heartbeats and repeats that change nothing.
    is_outline: bool,
    has_paper_words: bool,
}
