//! Exports a run for other programs.
//!
//! The formats are JSON Lines ([`events`]), a ShiViz log ([`shiviz`]), a trace for the TLA+ specification of etcd's
//! Raft ([`tla`]), and the clients' [`history`]. See `docs/exports.md` and `docs/history.md`.

pub mod events;
pub mod history;
pub mod shiviz;
pub mod tla;

use crate::raft::Time;
use crate::recording::{Player, Recording};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId};
use crate::sim::statement::Refused;

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// All events as JSON, one a line.
    JsonLines,
    /// A log for ShiViz.
    ShiViz,
    /// A trace for the TLA+ specification of etcd's Raft.
    Tla,
}

impl Form {
    /// Returns the suffix of file names in this format.
    pub fn file(self) -> &'static str {
        match self {
            Form::JsonLines => "events.jsonl",
            Form::ShiViz => "shiviz.log",
            Form::Tla => "trace.ndjson",
        }
    }
}

/// Exports a run, event by event.
#[derive(Clone, Debug)]
pub struct Exporter {
    form: Form,
    clocks: shiviz::Clocks,
    tracer: Option<tla::Tracer>,
    stamps: tla::Stamps,
}

impl Exporter {
    /// Starts an export before the first event. Also returns the header lines.
    pub fn new(form: Form, cluster: &Cluster) -> (Exporter, Vec<String>) {
        let (mut tracer, mut stamps) = (None, tla::Stamps::default());
        let head = match form {
            Form::JsonLines => Vec::new(),
            Form::ShiViz => vec![shiviz::PARSER.to_owned(), String::new()],
            Form::Tla => {
                let (first, traces) = tla::Tracer::new(cluster);
                tracer = Some(first);
                traces.iter().map(|trace| stamps.line(cluster.now, trace)).collect()
            }
        };
        (Exporter { form, clocks: shiviz::Clocks::default(), tracer, stamps }, head)
    }

    /// Returns the lines for an event. `now` is the cluster after it.
    pub fn event(&mut self, event: &Event, now: &Cluster) -> Vec<String> {
        match self.form {
            Form::JsonLines => vec![events::event(event, now.rules).to_string()],
            Form::ShiViz => self.clocks.lines(event),
            Form::Tla => {
                let traces = self.tracer.iter_mut().flat_map(|tracer| tracer.trace_event(event, now));
                traces.map(|trace| self.stamps.line(event.at, &trace)).collect()
            }
        }
    }
}

/// Exports a run from its start up to `end`.
///
/// # Errors
/// If the set-up is invalid.
pub fn export(recording: &Recording, end: Time, form: Form) -> Result<String, Refused> {
    let mut player = Player::open(recording.clone())?;
    let (mut teller, mut lines) = Exporter::new(form, &player.checked().cluster);
    let mut last = EventId(0);
    while player.next_at().is_some_and(|at| at <= end) && player.step() {
        let new = player.events().partition_point(|event| event.id <= last);
        for event in &player.events()[new..] {
            lines.extend(teller.event(event, &player.checked().cluster));
            last = event.id;
        }
    }
    Ok(lines.into_iter().map(|line| line + "\n").collect())
}

#[cfg(test)]
mod tests;
