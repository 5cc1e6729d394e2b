//! `raftarium export --as FORM FILE`: prints a run as a diagram or a chart, or in a format for other tools.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};

use super::file;
use super::output::Output;
use crate::chart::{self, Chart, Options};
use crate::check::CheckedCluster;
use crate::diagram::svg::{self, Paint};
use crate::diagram::{self, Refusal, Request};
use crate::export::{Exporter, Form};
use crate::figures::Figures;
use crate::figures::clients::TimeRange;
use crate::raft::Time;
use crate::recording::saved::SavedRun;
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
    /// For `svg` and `chart`: whether the picture uses everyday words or the Raft paper's terms.
    #[arg(long, value_name = "WORDS")]
    words: Option<Words>,
    /// For `svg` and `chart`: the time of the run at which the picture begins, such as `250ms`.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    from: Option<Time>,
    /// For `svg` and `chart`: the time at which the picture ends.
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
    /// The clients' chart as SVG, with a mark for each request, and the faults and leaders.
    Chart,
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
        .and_then(|(text, script)| print(&text, &script, arguments).map_err(|why| format!("{name}: {why}")))
    {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn print(text: &str, script: &Script, arguments: &Export) -> Result<(), String> {
    if arguments.to.is_some_and(|to| to < arguments.from.unwrap_or_default()) {
        return Err("--to must not be before --from".into());
    }
    select_paper_words(arguments.words == Some(Words::Paper));
    let form = match arguments.form {
        FormatName::Jsonl => Form::JsonLines,
        FormatName::Shiviz => Form::ShiViz,
        FormatName::Tla => Form::Tla,
        FormatName::Svg => return print_diagram(script, arguments),
        FormatName::Chart => return print_chart(text, script, arguments),
    };
    if arguments.words.is_some() || arguments.from.or(arguments.to).is_some() {
        return Err("--words, --from and --to work only with --as svg and --as chart".into());
    }
    script::run(script, &mut Printer { form, exporter: None, output: Output::new() });
    Ok(())
}

fn print_diagram(script: &Script, &Export { words, from, to, .. }: &Export) -> Result<(), String> {
    let request =
        Request { from: from.unwrap_or_default(), to, has_paper_words: words == Some(Words::Paper) };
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

fn print_chart(text: &str, script: &Script, &Export { from, to, .. }: &Export) -> Result<(), String> {
    let mut counter = Counter::default();
    script::run(script, &mut counter);
    let mut record = counter.0.clients().clone();
    for command in SavedRun::parse(text).iter().flat_map(|run| &run.open.waiting) {
        record.add_unsent(&command.statement, command.entered_at);
    }
    let end = record.until();
    if from.is_some_and(|from| from > end) {
        return Err(format!("{}, before --from", Refusal::EndsEarlier(end)));
    }
    if to == Some(from.unwrap_or_default()) {
        return Err("--to must be after --from, which is 0s by default".into());
    }
    let range =
        from.or(to).map(|_| TimeRange { from: from.unwrap_or_default(), to: to.unwrap_or(end).min(end) });
    let chart = Chart::draw(&record, &Options::for_file(range), &Paint::print());
    Output::new()
        .line(svg::titled_document(&chart.drawing, &chart::words::write_headline(&record, &chart.summary)));
    Ok(())
}

/// Reads a time as the script language does.
fn parse_time(text: &str) -> Result<Time, String> {
    match script::parse_line(&format!("at {text}")) {
        Ok(Some(Line::At { time, nth: None, line: None })) => Ok(time),
        _ => Err("expected a time with its unit, such as 250ms or 1.5s".into()),
    }
}

/// Returns the file's text, and its script with only the chosen case.
fn read_case(arguments: &Export, name: &str) -> Result<(String, Script), String> {
    let text =
        file::read_script(&arguments.file, MAX_SCRIPT_BYTES).map_err(|why| format!("{name}: {why}"))?;
    let script = Script::parse(&text).map_err(|unreadable| unreadable.explain(name))?;
    let script =
        file::choose_case(script, arguments.case.as_deref()).map_err(|why| format!("{name}: {why}"))?;
    Ok((text, script))
}

/// Collects the figures of a run.
#[derive(Default)]
struct Counter(Figures);

impl Observer for Counter {
    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        self.0.record_event(event, watched);
    }

    fn ended(&mut self, _name: Option<&str>, watched: &CheckedCluster) {
        self.0 = self.0.up_to(watched.cluster.now);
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
