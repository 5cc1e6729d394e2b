//! Plain values that everything else in the user interface uses.

pub mod clients;
pub mod clock;
pub mod direction;
pub mod emphasis;
pub mod history_offset;
pub mod ids;
pub mod label;
pub mod log_size;
pub mod moment;
pub mod paper_rules;
pub mod selection;
pub mod term;
