//! `raftarium run --figures OUT.csv`: collects the statistics of all runs in one table.

use std::io;
use std::path::Path;

use crate::figures::{CSV_HEADER, Figures, rows};
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;

/// The statistics of each run so far, with the names of its file and case.
#[derive(Debug, Default)]
pub struct Table {
    runs: Vec<(String, String, Figures)>,
}

impl Table {
    /// Starts a new run.
    pub fn start_run(&mut self, file: &str, case: &str) {
        self.runs.push((file.into(), case.into(), Figures::default()));
    }

    /// Adds an event to the current run.
    pub fn record_event(&mut self, event: &Event, cluster: &Cluster) {
        if let Some((_, _, figures)) = self.runs.last_mut() {
            figures.record_event(event, cluster);
        }
    }

    /// Ends the current run at `now`, which may be later than its last event.
    pub fn end_run(&mut self, now: Time) {
        if let Some((_, _, figures)) = self.runs.last_mut() {
            *figures = figures.up_to(now);
        }
    }

    /// Writes the table to a file.
    pub fn write(&self, path: &Path) -> io::Result<()> {
        let row = |(file, case, figures): &(String, String, Figures)| {
            let run = format!("{},{}", quote_csv_field(file), quote_csv_field(case));
            rows(figures).map(|row| format!("{run},{row}\n")).collect::<String>()
        };
        let text: String = self.runs.iter().map(row).collect();
        std::fs::write(path, format!("file,case,{CSV_HEADER}\n{text}"))
    }
}

/// Quotes a CSV field if necessary (RFC 4180).
fn quote_csv_field(text: &str) -> String {
    match text.contains([',', '"', '\n', '\r']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text.into(),
    }
}
