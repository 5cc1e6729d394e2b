//! A run as a space-time diagram: a line for each server, and an arrow for each message that matters.
//!
//! Events are placed one by one, oldest first, without looking at later ones. So what has been drawn stays where it is when
//! the run goes on.
//!
//! 1. `reader` decides what of an event is worth drawing, and `captions` what to say about it. Each caption's words are
//!    made from a `claim`. The result is a `step`.
//! 2. `layout` gives the step its place in time, and `labels` gives each caption a place where it covers no other.
//! 3. The result is a `figure`. `svg` draws it, and `places` says what is where in it.
//!
//! A `sheet` does all this for the part of a player's run that is in sight, and `export` for a file.

#[cfg(not(without_audits))]
#[doc(hidden)]
pub mod audit;
mod captions;
mod claim;
mod export;
mod figure;
mod labels;
mod layout;
mod old_logs;
mod places;
mod reader;
mod sheet;
mod step;
mod style;
mod summary;
pub mod svg;
#[cfg(test)]
mod tests;

pub use export::{Drawing, Refusal, Request, draw_events, export};
pub use figure::{Area, ArrowKind, Caption, Figure, Flight, Line, Look, Mark, Standing, Tone};
pub use layout::Layout;
pub use places::{Entry, Place, Target};
pub use sheet::{POINTER_LENGTH, Sheet};
pub use step::{End, Post, Step};
pub use style::{Level, Style};
