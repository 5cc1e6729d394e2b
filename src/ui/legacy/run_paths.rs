//! Modules that earlier releases had in `state::run`, which may not import them from the later folder `tools`.

pub use crate::ui::state::tools::{runs, sharing};
