//! *Write the rule*: checks a condition of Figure 2 that a learner has written.

mod language;
mod rule;

pub use language::{Crash, Expression, Facts, MAX_LENGTH, Mistake, Name, Part, Problem, Value};
pub use rule::Rule;
