//! The tool *Rules*: the search for a run that fails without a rule.

pub mod state;
pub mod worker;
