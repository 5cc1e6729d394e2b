//! The numbers of a candidate's votes. They are drawn as a [`count`](super::count).

/// The votes of a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Votes {
    /// The number of votes received.
    pub got: usize,
    /// The size of a majority.
    pub needed: usize,
    /// The number of voters.
    pub voters: usize,
    /// Whether these are pre-votes.
    pub pre: bool,
}
