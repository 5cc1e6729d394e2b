//! `raftarium run FILE…`: runs scripts without a browser.

use std::path::Path;
use std::process::ExitCode;

use serde_json::json;

use super::destination::{Destination, Guard, check_beginning};
use super::figures::{self, Table};
use super::output::Output;
use super::{Run, file, json, trace};
use crate::check::CheckedCluster;
use crate::check::history::History;
use crate::export::history;
use crate::script::file::{MAX_SCRIPT_BYTES, ScriptErrors, Source};
use crate::script::run::{Failure, Observer, Unexpected};
use crate::script::{self, Script};
use crate::sim::event::Event;
use crate::store::text::quoted;
use crate::why::{RootCause, explain_main_problem};

/// Runs all files and prints a summary.
pub fn run(arguments: &Run) -> ExitCode {
    let Ok(outputs) = Outputs::claim(arguments).map_err(|why| eprintln!("{why}")) else {
        return ExitCode::from(2);
    };
    let mut output = Output::new();
    let (mut passed, mut failed, mut is_fine, mut files_ok) = (0, 0, true, true);
    let mut has_run = false;
    let mut histories = Vec::new();
    let mut table = arguments.figures.as_ref().map(|_| Table::default());
    for path in &arguments.files {
        let file = path.display().to_string();
        let mut reporter = Reporter {
            file: &file,
            trace: arguments.trace,
            json: arguments.json,
            histories: arguments.history.is_some().then_some(&mut histories),
            output: &mut output,
            table: table.as_mut(),
            acts: Vec::new(),
            cause: None,
        };
        let Some(script) = reporter.read(path) else {
            files_ok = false;
            continue;
        };
        has_run = true;
        let report = script::run(&script, &mut reporter);
        passed += report.passed;
        failed += report.failures.len();
        is_fine &= report.is_fine();
    }
    // An earlier result is worth more than one of no run at all.
    if has_run {
        for why in outputs.write(&histories, table.as_ref()) {
            eprintln!("{why}");
            files_ok = false;
        }
    }
    if arguments.json {
        output.line(json!({ "passed": passed, "failed": failed }));
    } else {
        output.line(format!("{passed} passed, {failed} failed"));
    }
    ExitCode::from(match (files_ok, is_fine) {
        (false, _) => 2,
        (true, false) => 1,
        (true, true) => 0,
    })
}

type NamedHistory = (String, History);

/// The files of `--history` and `--figures`; `None` without the option.
struct Outputs {
    history: Option<Destination>,
    figures: Option<Destination>,
}

impl Outputs {
    fn claim(arguments: &Run) -> Result<Outputs, String> {
        let mut guard = Guard::new(&arguments.files, arguments.force);
        let beginning = format!("{{\"{}\":", history::MARK);
        let check_history = |old: &Path| check_beginning(old, &beginning, "earlier history");
        let history =
            arguments.history.as_deref().map(|path| guard.claim(path, check_history)).transpose()?;
        let figures =
            arguments.figures.as_deref().map(|path| guard.claim(path, figures::check_earlier_table));
        Ok(Outputs { history, figures: figures.transpose()? })
    }

    /// Writes the files, and returns an error for each one that fails.
    fn write(&self, histories: &[NamedHistory], table: Option<&Table>) -> Vec<String> {
        let runs = histories.iter().map(|(name, history)| (Some(name.as_str()), history));
        let history = self.history.as_ref().map(|file| file.write(history::write(runs).as_bytes()));
        let figures = self.figures.as_ref().zip(table).map(|(file, table)| file.write(&table.to_csv()));
        [history, figures].into_iter().flatten().filter_map(Result::err).collect()
    }
}

/// Prints and collects the results of one file.
struct Reporter<'a> {
    file: &'a str,
    trace: bool,
    json: bool,
    /// Collects the clients' histories; `None` without `--history`.
    histories: Option<&'a mut Vec<NamedHistory>>,
    output: &'a mut Output,
    table: Option<&'a mut Table>,
    /// The events of this case's statements, if it began with `given`.
    acts: Vec<Event>,
    /// What was made by hand and broke a guarantee in this case, until it is printed.
    cause: Option<String>,
}

impl Reporter<'_> {
    /// Parses a file. Prints the errors and returns `None` if that fails.
    fn read(&mut self, path: &Path) -> Option<Script> {
        let text = match file::read_script(path, MAX_SCRIPT_BYTES) {
            Ok(text) => text,
            Err(why) => {
                self.report_read_error(&why);
                return None;
            }
        };
        let script = Script::parse(&text).map_err(|unreadable| self.report_parse_errors(&unreadable)).ok()?;
        for source in &script.lines {
            let hint = script::hint(&source.text);
            hint.into_iter().for_each(|hint| {
                eprintln!("{}:{}: {hint}", script::error::escaped(self.file), source.number)
            });
        }
        Some(script)
    }

    fn report_read_error(&mut self, why: &str) {
        if self.json {
            self.output.line(json!({ "error": { "file": self.file, "message": why } }));
        } else {
            eprintln!("{}: {why}", script::error::escaped(self.file));
        }
    }

    fn report_parse_errors(&mut self, unreadable: &ScriptErrors) {
        if self.json {
            for (error, source) in &unreadable.errors {
                self.output.line(json::error(self.file, error, source));
            }
        } else {
            eprintln!("{}", unreadable.explain(self.file));
        }
    }
}

impl Observer for Reporter<'_> {
    fn case(&mut self, name: Option<&str>) {
        if let Some(table) = &mut self.table {
            table.start_run(self.file, name.unwrap_or_default());
        }
        match name {
            Some(name) if self.json => self.output.line(json!({ "case": name, "file": self.file })),
            Some(name) if self.trace => {
                self.output.line(format!("{}: case {}", self.file, quoted(name.as_bytes())))
            }
            _ => {}
        }
    }

    fn line(&mut self, source: &Source) {
        if self.json {
            self.output.line(json::statement(self.file, source));
        } else if self.trace {
            self.output.line(format!("{}:{}> {}", self.file, source.number, source.text.trim()));
        }
    }

    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        if let Some(table) = &mut self.table {
            table.record_event(event, watched);
        }
        if watched.cluster.given.is_some() && event.user_statement().is_some() {
            self.acts.push(event.clone());
        }
        let rules = watched.cluster.rules;
        if self.json {
            self.output.line(json::event(event, rules));
        } else if self.trace {
            self.output.line(trace::format_event(event, rules));
        }
    }

    fn ended(&mut self, name: Option<&str>, watched: &CheckedCluster) {
        let (violations, acts) = (watched.witness.violations(), std::mem::take(&mut self.acts));
        let is_suspect = watched.cluster.given.is_some() && !violations.is_empty();
        let problem = is_suspect.then(|| explain_main_problem(&watched.cluster, violations, &acts)).flatten();
        self.cause = problem.filter(|it| it.root_cause == RootCause::HandMade).map(|it| it.cause);
        if let Some(table) = &mut self.table {
            table.end_run(watched.cluster.now);
        }
        if let Some(histories) = &mut self.histories {
            let name = name.map_or(self.file.to_owned(), |name| format!("{}: {name}", self.file));
            histories.push((name, watched.witness.history().clone()));
        }
    }

    fn failure(&mut self, failure: &Failure) {
        if self.json {
            self.output.line(json::failure(self.file, failure));
        } else {
            self.output.line(failure.explain(self.file));
        }
    }

    fn violation(&mut self, unexpected: &Unexpected) {
        if self.json {
            self.output.line(json::violation(self.file, unexpected));
        } else {
            self.output.line(unexpected.explain(self.file));
            self.cause.take().into_iter().for_each(|cause| self.output.line(format!("  {cause}")));
        }
    }
}
