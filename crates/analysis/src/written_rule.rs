//! *Write the rule*: checks a condition of Figure 2 that a learner has written.
//!
//! A [`Check`] first compares the expression with Figure 2. That can't tell an unsafe version from a harmless one, so it
//! then looks for a run that does harm. In that run the real core takes every decision as the expression would.
//!
//! | files | what they do |
//! |---|---|
//! | `rule`, `language` | Name the rules, and read a learner's text |
//! | `case`, `cases`, `comparison` | Compare the expression with Figure 2 |
//! | `imitation`, `trial` | Make servers decide as the expression does |
//! | `schedule`, `random_run`, `search` | Find steps that lead to harm, and shorten them |
//! | `story` | Confirms those steps in the simulator, and writes them as a script |
//! | `check`, `answer` | Do all that in slices, and put the result into words |

mod answer;
mod case;
mod cases;
mod check;
mod comparison;
mod imitation;
mod language;
mod random_run;
mod rule;
mod schedule;
mod search;
mod story;
#[cfg(test)]
mod tests;
mod trial;

pub use answer::{Answer, Difference};
pub use case::Case;
pub use check::Check;
pub use language::{Crash, Expression, Facts, MAX_LENGTH, Mistake, Name, Part, Problem, Value};
pub use rule::Rule;
pub use story::{Story, WrongDecision};
