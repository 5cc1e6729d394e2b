//! Linearizability of complete histories.
//!
//! With all answers known, a depth-first search for one order is usually much cheaper than tracking all of them
//! (`linearize.rs`). It checks imported histories, decides what the incremental checker couldn't, and finds the calls
//! to blame.

use std::sync::Arc;

pub mod cell;

mod hitting_set;
mod lookahead;
mod search;
mod smallest;

use super::linearize::Model;
pub use lookahead::Lookahead;
pub(super) use lookahead::keep_noticeable;
pub(super) use search::final_state;
pub use search::order;
pub use smallest::smallest;

/// One operation in a history, with its start and its end.
#[derive(Clone, Debug)]
pub struct Call<M: Model> {
    /// The start time. All start and end times in a history are distinct.
    pub begins: usize,
    /// The operation.
    pub deed: Arc<M::Call>,
    /// The time and the answer, or `None` if the call was lost: it may take effect at any later time, or never.
    pub end: Option<(usize, M::Answer)>,
}

/// The history of one object.
#[derive(Clone, Debug)]
pub struct Calls<M: Model> {
    /// The initial state.
    pub state: M::State,
    /// The calls, sorted by start time.
    pub calls: Vec<Call<M>>,
}

#[cfg(test)]
mod tests;
