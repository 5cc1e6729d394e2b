//! `raftarium diff A B`: prints the first difference between two runs, and statistics for each.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use super::file;
use super::output::Output;
use crate::check::CheckedCluster;
use crate::compare::{self, CheckedEvent};
use crate::figures::Figures;
use crate::figures::clients::ClientRecord;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::run::Observer;
use crate::script::{self, Script};
use crate::sim::event::Event;

/// The arguments of `raftarium diff`.
#[derive(Debug, Args)]
pub struct Diff {
    /// A recording, a script or a link to a run; `-` is the standard input.
    #[arg(value_name = "A")]
    left: PathBuf,
    /// The run to compare it with.
    #[arg(value_name = "B")]
    right: PathBuf,
}

/// Collects the events of all cases of a script, and what the clients of each case saw.
#[derive(Default)]
struct EventLog {
    events: Vec<CheckedEvent>,
    figures: Figures,
    clients: Vec<ClientRecord>,
}

impl Observer for EventLog {
    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        let broke = watched.witness.violations().last().is_some_and(|last| last.event == event.id);
        self.events.push(CheckedEvent { event: event.clone(), broke });
        self.figures.record_event(event, watched);
    }

    fn ended(&mut self, _name: Option<&str>, watched: &CheckedCluster) {
        self.clients.push(std::mem::take(&mut self.figures).up_to(watched.cluster.now).clients().clone());
    }
}

/// Compares two runs.
pub fn diff(arguments: &Diff) -> ExitCode {
    let logs = [&arguments.left, &arguments.right].map(|path| play_file(path));
    let [Some(left), Some(right)] = logs else { return ExitCode::from(2) };
    let mut comparison = compare::events(left.events.into_iter(), right.events.into_iter());
    comparison.counts[0].clients = left.clients;
    comparison.counts[1].clients = right.clients;
    let mut output = Output::new();
    output.line(format!("{}\n", comparison.sentence(["A", "B"])));
    output.line(format!("{:<26} {:>12} {:>12}", "", "A", "B"));
    for (what, left, right) in comparison.table() {
        output.line(format!("{what:<26} {left:>12} {right:>12}"));
    }
    ExitCode::from(u8::from(comparison.first.is_some()))
}

/// Plays a file and returns its events. Prints the error and returns `None` if it cannot be read.
fn play_file(path: &Path) -> Option<EventLog> {
    let name = escaped(&path.display().to_string());
    let text = file::read_script(path, MAX_SCRIPT_BYTES).map_err(|why| eprintln!("{name}: {why}")).ok()?;
    let script =
        Script::parse(&text).map_err(|unreadable| eprintln!("{}", unreadable.explain(&name))).ok()?;
    let mut log = EventLog::default();
    script::run(&script, &mut log);
    Some(log)
}
