//! `raftarium export --as FORM FILE`: prints a run in a format for other tools.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};

use super::file;
use super::output::Output;
use crate::check::CheckedCluster;
use crate::export::{Exporter, Form};
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::run::Observer;
use crate::script::{self, Script};
use crate::sim::event::Event;
use crate::store::text::quoted;

/// The arguments of `raftarium export`.
#[derive(Debug, Args)]
pub struct Export {
    /// The output format.
    #[arg(long = "as", value_name = "FORM")]
    form: FormatName,
    /// The case to export, if the script has several.
    #[arg(long, value_name = "NAME")]
    case: Option<String>,
    /// The recording or script, or a link to a run; `-` is the standard input.
    #[arg(value_name = "FILE")]
    file: PathBuf,
}

/// The values of `--as`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum FormatName {
    /// All events as JSON, one per line.
    Jsonl,
    /// A log for ShiViz, with the regular expression that parses it in the first line.
    Shiviz,
    /// A trace for the TLA+ specification of etcd's Raft.
    Tla,
}

/// Prints the run in the chosen format.
pub fn export(arguments: &Export) -> ExitCode {
    let name = escaped(&arguments.file.display().to_string());
    match read_case(arguments, &name) {
        Ok(script) => {
            let form = match arguments.form {
                FormatName::Jsonl => Form::JsonLines,
                FormatName::Shiviz => Form::ShiViz,
                FormatName::Tla => Form::Tla,
            };
            script::run(&script, &mut Printer { form, exporter: None, output: Output::new() });
            ExitCode::SUCCESS
        }
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

/// Reads the script and keeps only the chosen case.
fn read_case(arguments: &Export, name: &str) -> Result<Script, String> {
    let text =
        file::read_script(&arguments.file, MAX_SCRIPT_BYTES).map_err(|why| format!("{name}: {why}"))?;
    let mut script = Script::parse(&text).map_err(|unreadable| unreadable.explain(name))?;
    if let Some(case) = &arguments.case {
        script.cases.retain(|known| known.name.as_ref() == Some(case));
    }
    match script.cases.len() {
        1 => Ok(script),
        0 => {
            let case = quoted(arguments.case.as_deref().unwrap_or_default().as_bytes());
            Err(format!("{name}: there is no case {case}"))
        }
        several => Err(format!("{name}: there are {several} cases: say which with --case")),
    }
}

/// Prints each event in the chosen format.
struct Printer {
    form: Form,
    exporter: Option<Exporter>,
    output: Output,
}

impl Observer for Printer {
    fn began(&mut self, watched: &CheckedCluster) {
        let (exporter, head) = Exporter::new(self.form, &watched.cluster);
        self.exporter = Some(exporter);
        head.iter().for_each(|line| self.output.line(line));
    }

    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        let lines = self.exporter.iter_mut().flat_map(|exporter| exporter.event(event, &watched.cluster));
        lines.for_each(|line| self.output.line(line));
    }
}
