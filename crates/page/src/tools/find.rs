//! Searching for events, actions, causes, client operations, and runs that fail without a rule.

pub mod event_list;
pub mod explain;
pub mod highlight;
pub mod history_highlights;
pub mod palette;
pub mod selection;
