//! `raftarium run --figures OUT.csv`: collects the statistics of all runs in one table.

use std::path::Path;

use csv::{QuoteStyle, Reader, WriterBuilder};

use crate::check::CheckedCluster;
use crate::figures::{CLUSTER_COLUMNS, Figures, csv_header, rows};
use crate::raft::Time;
use crate::script::error::escaped;
use crate::sim::event::Event;

/// The statistics of each run so far, with the names of its file and case.
#[derive(Debug, Default)]
pub struct Table {
    runs: Vec<(String, String, Figures)>,
}

impl Table {
    /// Starts a new run.
    pub(crate) fn start_run(&mut self, file: &str, case: &str) {
        self.runs.push((escaped(file), escaped(case), Figures::default()));
    }

    /// Adds an event to the current run.
    pub fn record_event(&mut self, event: &Event, checked: &CheckedCluster) {
        if let Some((_, _, figures)) = self.runs.last_mut() {
            figures.record_event(event, checked);
        }
    }

    /// Ends the current run at `now`, which may be later than its last event.
    pub(crate) fn end_run(&mut self, now: Time) {
        if let Some((_, _, figures)) = self.runs.last_mut() {
            *figures = figures.up_to(now);
        }
    }

    /// Returns the table as a CSV file.
    pub fn to_csv(&self) -> Vec<u8> {
        let mut bytes = format!("file,case,{}\n", csv_header()).into_bytes();
        for (file, case, figures) in &self.runs {
            let names = [file, case]
                .map(|name| if needs_apostrophe(name) { format!("'{name}") } else { name.clone() });
            // A spreadsheet may also split at semicolons, which the writer doesn't know.
            let has_delimiter = names.iter().any(|name| name.contains(';'));
            let style = if has_delimiter { QuoteStyle::NonNumeric } else { QuoteStyle::Necessary };
            let mut writer = WriterBuilder::new().quote_style(style).from_writer(&mut bytes);
            for row in rows(figures) {
                let cells = names.iter().map(String::as_str).chain(row.split(','));
                writer.write_record(cells).expect("all rows are equally wide");
            }
            writer.flush().expect("writing to memory can't fail");
        }
        bytes
    }
}

/// Checks that a file is a table of figures to which nobody has added anything. An earlier release's has fewer columns.
pub fn check_earlier_table(path: &Path) -> Result<(), String> {
    let mut reader = Reader::from_path(path).map_err(|error| format!("cannot be read ({error})"))?;
    let heading = reader.headers().map(|titles| Vec::from_iter(titles).join(",")).unwrap_or_default();
    let earlier = format!("file,case,{CLUSTER_COLUMNS}");
    if !heading.starts_with(&earlier) {
        return Err("exists and is no earlier table of figures".into());
    }
    let is_own = heading == earlier || heading == format!("file,case,{}", csv_header());
    // The reader fails at a row that isn't as wide as the heading.
    match is_own && reader.byte_records().all(|row| row.is_ok()) {
        true => Ok(()),
        false => Err("has other columns than --figures writes".into()),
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

    /// Returns the cell that a case's name becomes, with its quotes.
    fn write_name(name: &str) -> String {
        let mut table = Table::default();
        table.start_run("", name);
        table.end_run(Time(1_000));
        let csv = String::from_utf8(table.to_csv()).unwrap();
        let (_, row) = csv.lines().nth(1).unwrap().split_once(',').unwrap();
        row.split_once(",0,").unwrap().0.into()
    }

    #[test]
    fn names_stay_text_in_a_spreadsheet() {
        for name in ["=1+1", " =A1", "+x", "-x", "@SUM(A1)", "007", "1.500", "3/5", "10%", "1e3"] {
            assert_eq!(write_name(name), format!("'{name}"));
        }
        for name in ["", "-", "3 servers", "./01.raft", "loss=10%"] {
            assert_eq!(write_name(name), name);
        }
        assert_eq!(write_name("=IF(1,\"a\")"), "\"'=IF(1,\"\"a\"\")\"");
        assert_eq!(write_name("a;=1"), "\"a;=1\"");
    }
}
