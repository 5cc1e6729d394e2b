//! Plain values that everything else in the user interface uses.

pub(crate) mod clients;
pub mod clock;
pub mod direction;
pub(crate) mod history_offset;
pub mod ids;
pub(crate) mod label;
pub mod moment;
pub(crate) mod paper_rules;
pub mod selection;
pub(crate) mod term;
