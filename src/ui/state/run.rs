//! Changing and managing runs: statements, branches, saving and links.

pub(crate) mod acting;
pub mod assigning;
pub mod branches;
pub mod comparing;
pub mod deeds;
pub mod embed;
pub mod kept;
pub mod next_set;
pub(crate) mod noting;
pub mod origins;
pub mod plan;
pub mod presets;
pub mod runs;
pub(crate) mod scenario;
pub mod sharing;
pub mod zone;
