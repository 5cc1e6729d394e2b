//! Forward or back.

/// A direction in time or in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Forward: later in time, or further down a list.
    Onward,
    Back,
}
