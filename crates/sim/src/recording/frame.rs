//! The frame that a player hands to the page, and the player's memory limit.

use std::sync::Arc;

use crate::check::{Verdict, Violation};
use crate::figures::Figures;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;

/// One moment of a run, to be drawn.
#[derive(Clone, Debug)]
pub struct Frame {
    pub cluster: Cluster,
    /// The invariants violated so far.
    pub violations: Arc<Vec<Violation>>,
    /// The verdict on the clients' history.
    pub linearizable: Verdict,
    /// The statistics so far.
    pub figures: Figures,
    /// The latest event, or `None` at the start.
    pub event: Option<Event>,
}

/// A memory limit. Above it, the player keeps fewer keyframes.
#[derive(Clone, Copy, Debug)]
pub struct Bound {
    /// Returns the bytes in use. In WebAssembly this never shrinks, although freed memory is reused.
    pub taken: fn() -> usize,
    /// The limit in bytes. Once exceeded, it is raised to the current use.
    pub most: usize,
}
