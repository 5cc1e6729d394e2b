//! The names that methods had in release 0.1.0, for programs written against it. Each calls the method that new code
//! uses. Old names of types and functions are aliases in their modules.

use crate::export::tla::Tracer;
use crate::fuzz;
use crate::fuzz::{FuzzRun, Plan};
use crate::search::{Outcome, Search};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;

#[doc(hidden)]
impl Tracer {
    pub fn traces(&mut self, event: &Event, now: &Cluster) -> Vec<serde_json::Value> {
        self.trace_event(event, now)
    }
}

#[doc(hidden)]
impl FuzzRun {
    pub fn live(&mut self, plan: &Plan) -> Option<fuzz::Fault> {
        self.run(plan)
    }
}

#[doc(hidden)]
impl Search {
    pub fn learn(&mut self, outcomes: Vec<Outcome>) {
        self.record_outcomes(outcomes)
    }
}
