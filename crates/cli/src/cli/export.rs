//! `raftarium export --as FORM FILE`: prints a run as a diagram, or in a format for other tools.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};

use super::file;
use super::output::Output;
use crate::check::CheckedCluster;
use crate::diagram::{self, Refusal, Request};
use crate::export::{Exporter, Form};
use crate::raft::Time;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::run::Observer;
use crate::script::{self, Line, Script};
use crate::sim::event::Event;
use crate::words::language::current::select_paper_words;

/// The arguments of `raftarium export`.
#[derive(Debug, Args)]
pub struct Export {
    /// The output format.
    #[arg(long = "as", value_name = "FORM")]
    form: FormatName,
    /// The case to export, if the script has several.
    #[arg(long, value_name = "NAME")]
    case: Option<String>,
    /// For `svg`: whether the diagram uses everyday words or the Raft paper's terms.
    #[arg(long, value_name = "WORDS")]
    words: Option<Words>,
    /// For `svg`: the time of the run at which the diagram begins, such as `250ms`.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    from: Option<Time>,
    /// For `svg`: the time at which the diagram ends.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    to: Option<Time>,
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
    /// A space-time diagram, with a row for each server and arrows for the messages.
    Svg,
}

/// The values of `--words`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Words {
    /// Everyday words, such as "vote?" and "saved". This is the default.
    Everyday,
    /// The Raft paper's terms, such as "RequestVote" and "committed".
    Paper,
}

/// Prints the run in the chosen format.
pub fn export(arguments: &Export) -> ExitCode {
    let name = escaped(&arguments.file.display().to_string());
    match read_case(arguments, &name)
        .and_then(|script| print(&script, arguments).map_err(|why| format!("{name}: {why}")))
    {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn print(script: &Script, arguments: &Export) -> Result<(), String> {
    let form = match arguments.form {
        FormatName::Jsonl => Form::JsonLines,
        FormatName::Shiviz => Form::ShiViz,
        FormatName::Tla => Form::Tla,
        FormatName::Svg => return print_diagram(script, arguments),
    };
    if arguments.words.is_some() || arguments.from.or(arguments.to).is_some() {
        return Err("--words, --from and --to work only with --as svg".into());
    }
    script::run(script, &mut Printer { form, exporter: None, output: Output::new() });
    Ok(())
}

fn print_diagram(script: &Script, &Export { words, from, to, .. }: &Export) -> Result<(), String> {
    let request =
        Request { from: from.unwrap_or_default(), to, has_paper_words: words == Some(Words::Paper) };
    if to.is_some_and(|to| to < request.from) {
        return Err("--to must not be before --from".into());
    }
    select_paper_words(request.has_paper_words);
    let document = diagram::export(script, request).map_err(|why| match why {
        Refusal::TooLong(full) => format!(
            "{why}. Draw a part of it with --from and --to, such as --to {}ms",
            full.0.saturating_sub(1) / 1_000
        ),
        Refusal::EndsEarlier(_) => format!("{why}, before --from"),
    })?;
    Output::new().line(document);
    Ok(())
}

/// Reads a time as the script language does.
fn parse_time(text: &str) -> Result<Time, String> {
    match script::parse_line(&format!("at {text}")) {
        Ok(Some(Line::At { time, nth: None, line: None })) => Ok(time),
        _ => Err("expected a time with its unit, such as 250ms or 1.5s".into()),
    }
}

/// Reads the script and keeps only the chosen case.
fn read_case(arguments: &Export, name: &str) -> Result<Script, String> {
    let text =
        file::read_script(&arguments.file, MAX_SCRIPT_BYTES).map_err(|why| format!("{name}: {why}"))?;
    let script = Script::parse(&text).map_err(|unreadable| unreadable.explain(name))?;
    file::choose_case(script, arguments.case.as_deref()).map_err(|why| format!("{name}: {why}"))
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
