//! The sides of a network partition, under the path of release 0.1.0.

pub use crate::story::sides::{Side, sides};
