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

/// Writes a name as a CSV field, in quotes if necessary (RFC 4180). Spreadsheets may also split at semicolons and tabs.
fn quote_csv_field(name: &str) -> String {
    let text = if needs_apostrophe(name) { format!("'{name}") } else { name.into() };
    match text.contains([',', ';', '\t', '"', '\n', '\r']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text,
    }
}

/// Returns whether a spreadsheet would take a name for a formula, a number or a date, unless an apostrophe precedes it.
fn needs_apostrophe(name: &str) -> bool {
    let name = name.trim();
    let is_formula = name.len() > 1 && name.starts_with(['=', '+', '-', '@']);
    let has_digit = name.contains(|letter: char| letter.is_ascii_digit());
    is_formula || has_digit && (!name.contains(char::is_alphabetic) || name.parse::<f64>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_stay_text_in_a_spreadsheet() {
        for name in ["=1+1", " =A1", "+x", "-x", "@SUM(A1)", "007", "1.500", "3/5", "10%", "1e3"] {
            assert_eq!(quote_csv_field(name), format!("'{name}"));
        }
        for name in ["", "-", "3 servers", "./01.raft", "loss=10%"] {
            assert_eq!(quote_csv_field(name), name);
        }
        assert_eq!(quote_csv_field("=IF(1,\"a\")"), "\"'=IF(1,\"\"a\"\")\"");
        assert_eq!(quote_csv_field("a;=1"), "\"a;=1\"");
    }
}
