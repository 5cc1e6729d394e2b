//! Searching for events, actions, causes, client operations, and runs that fail without a rule.

pub mod asking;
pub mod fate;
pub mod linking;
pub mod listing;
pub mod palette;
pub mod reads;
pub mod searching;
pub(crate) mod selecting;
pub mod trail;
pub mod worker;
