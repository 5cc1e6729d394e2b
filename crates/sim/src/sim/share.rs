//! Fractions, for probabilities and for the speeds of clocks.

/// A fraction in parts per million: 20 % is 200,000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Share(pub u32);
