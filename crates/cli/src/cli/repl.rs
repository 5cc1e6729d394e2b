//! `raftarium repl`: a prompt for the language.
//!
//! Only `run`, `step` and `at` advance time, with one exception: while timers are on, a store command waits up to ten
//! seconds for its answer.

mod answer;
mod batch;
mod history;
mod keep;
mod pipe;
mod remote;
mod saving;
mod status;
mod word;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{IsTerminal, stdin};
use std::process::ExitCode;

use rustyline::error::ReadlineError;
use rustyline::history::DefaultHistory;
use rustyline::{CompletionType, Config, Editor};

use self::answer::{Answer, Request};
use self::batch::{Batch, End};
use self::word::PromptCommand;
use super::output::Output;
use super::{Repl, trace};
use crate::check::CheckedCluster;
use crate::recording::Timed;
use crate::recording::saved::SavedRun;
use crate::script::line::{Claim, Condition, DEFAULT_TIME_LIMIT, Line, Reply};
use crate::script::{Completion, KnownNames, LineResult, Session, complete, help, usage};
use crate::sim::event::Event;
use crate::sim::statement::{ClientId, Statement};
use crate::words::{Weight, caption, format_time, modified, weight};

const PROMPT: &str = "> ";
const MODIFIED_PROMPT: &str = "modified Raft> ";
const TIME_HELP: &str =
    "Time passes only with `run`, `step` and `at`. A store command waits up to 10 s for its answer.";
const KEYS_HELP: &str = "`help` lists the statements, Tab completes them, Ctrl-D exits.";
const PROMPT_HELP: &str = "At this prompt
  status     Shows the leader and each server's log.
  save FILE  Writes the run to a file that `open`, the page and `raftarium run` read.
             With --force, it also replaces a file that this prompt hasn't opened or saved.
  open FILE  Continues a saved run, a script or a link. --case NAME chooses one of a script's cases.
  link [URL] Prints the run as a link to the page at URL.
  exit       Exits, like quit and Ctrl-D.";

/// Runs the prompt until the input ends or the user exits.
pub fn repl(arguments: &Repl) -> ExitCode {
    if let Some(address) = &arguments.connect {
        let remote = remote::Remote::connect(address, arguments);
        return remote
            .inspect_err(|why| eprintln!("{why}"))
            .map_or(ExitCode::from(2), |mut remote| read_input(&mut remote));
    }
    read_input(&mut Prompt::new(arguments))
}

/// The backend that executes input lines: a simulated cluster or a real one.
trait Interpreter {
    /// Runs one of the prompt's own commands, and prints the result.
    fn run_prompt_command(&mut self, command: &PromptCommand) -> Flow;
    /// Runs one statement of the line `text`, and prints the result.
    fn run_statement(&mut self, line: &Line, text: &str) -> Flow;
    /// Returns the store's answers that have arrived since the last call.
    fn take_answers(&mut self) -> Vec<Answer>;
    /// Prints a text at once.
    fn print(&mut self, text: &str);
    /// Returns the first line that a terminal shows.
    fn greeting(&self) -> &'static str;
    /// Returns the prompt string, such as `> `.
    fn sign(&self) -> &'static str;
    /// Returns the names that completion can offer.
    fn known(&self) -> KnownNames;
}

fn read_input(prompt: &mut dyn Interpreter) -> ExitCode {
    if !stdin().is_terminal() {
        return read_pipe(prompt);
    }
    match editor() {
        Ok(editor) => run_interactive(editor, prompt),
        Err(error) => {
            eprintln!("this terminal cannot be used: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Answers the lines of the standard input, up to the first one that fails.
fn read_pipe(prompt: &mut dyn Interpreter) -> ExitCode {
    let mut batch = Batch::default();
    let result = pipe::Lines::new(stdin().lock()).try_for_each(|line| match line {
        Ok(line) => batch.run_line(&line, prompt),
        Err(why) => {
            eprintln!("The input {why}.");
            Err(batch.refuse_line())
        }
    });
    let number = match result.and_then(|()| batch.finish()) {
        Ok(()) | Err(End::Exit) => return ExitCode::SUCCESS,
        Err(End::Failed(number)) => number,
        Err(End::Unexpected(number)) => {
            eprintln!(
                "A command has failed. If that is intended, put `expect reply` and its answer on the next line."
            );
            number
        }
    };
    eprintln!("Stopped at line {number}. Nothing after it was run.");
    ExitCode::from(2)
}

/// What became of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flow {
    Continue,
    /// It couldn't be carried out, or its condition doesn't hold. The lines that came with it don't run.
    Failed,
    Exit,
}

type LineEditor = Editor<Helper, DefaultHistory>;

fn editor() -> rustyline::Result<LineEditor> {
    let config = Config::builder().completion_type(CompletionType::List).auto_add_history(true).build();
    let mut editor = Editor::with_config(config)?;
    editor.set_helper(Some(Helper::default()));
    Ok(editor)
}

fn run_interactive(mut editor: LineEditor, prompt: &mut dyn Interpreter) -> ExitCode {
    let file = history::file();
    // The file does not exist on first use.
    file.iter().for_each(|file| drop(editor.load_history(file)));
    Output::new().line(format!("{}\n{KEYS_HELP}", prompt.greeting()));
    let status = read_lines(&mut editor, prompt);
    if let Some(file) = file
        && let Err(error) =
            history::create_parent(&file).map_err(Into::into).and_then(|()| editor.append_history(&file))
    {
        eprintln!("cannot save the command history to {}: {error}", file.display());
    }
    status
}

/// Answers lines until the user exits.
fn read_lines(editor: &mut LineEditor, prompt: &mut dyn Interpreter) -> ExitCode {
    loop {
        if let Some(helper) = editor.helper_mut() {
            helper.known = prompt.known();
        }
        match editor.readline(prompt.sign()) {
            Ok(lines) => {
                if answer_pasted_lines(&lines, prompt) == Flow::Exit {
                    return ExitCode::SUCCESS;
                }
            }
            Err(ReadlineError::Eof) => return ExitCode::SUCCESS,
            // Ctrl-C clears the line and keeps the run.
            Err(ReadlineError::Interrupted) => Output::new().line("Press Ctrl-D to exit."),
            Err(error) => {
                eprintln!("{error}");
                return ExitCode::FAILURE;
            }
        }
    }
}

/// Answers what was typed or pasted at a terminal. Like a pipe, a paste stops at the first line that fails.
fn answer_pasted_lines(text: &str, prompt: &mut dyn Interpreter) -> Flow {
    let lines: Vec<&str> = text.trim_end().split(['\n', '\r']).collect();
    let mut batch = Batch::default();
    let has_skipped = match lines.iter().try_for_each(|line| batch.run_line(line, prompt)) {
        Ok(()) => return Flow::Continue,
        Err(End::Exit) => return Flow::Exit,
        Err(End::Failed(number)) => number < lines.len(),
        Err(End::Unexpected(_)) => true,
    };
    if has_skipped {
        prompt.print("The lines after it weren't run.");
    }
    Flow::Failed
}

/// Provides completion and usage hints.
#[derive(Default, rustyline::Helper, rustyline::Validator)]
struct Helper {
    known: KnownNames,
}

impl rustyline::completion::Completer for Helper {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        at: usize,
        _: &rustyline::Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        let Completion { start, words } = complete(&line[..at], &self.known);
        // Add a space after a complete word, but not before a value.
        let ended = |word: String| if word.ends_with(['=', ':']) { word } else { word + " " };
        Ok((start, words.into_iter().map(ended).collect()))
    }
}

impl rustyline::hint::Hinter for Helper {
    type Hint = String;

    /// Returns the rest of the usage once a statement's first word is typed.
    fn hint(&self, line: &str, at: usize, _: &rustyline::Context<'_>) -> Option<String> {
        let name = line.strip_suffix(' ').filter(|name| at == line.len() && !name.contains(' '))?;
        let usage = usage(name)?;
        let (_, rest) = usage.split_once(' ')?;
        Some(rest.into())
    }
}

impl rustyline::highlight::Highlighter for Helper {
    fn highlight_hint<'h>(&self, hint: &'h str) -> Cow<'h, str> {
        Cow::Owned(format!("\x1b[2m{hint}\x1b[0m"))
    }
}

/// An interactive session with one run.
struct Prompt {
    session: Session,
    /// The statements executed so far, for `save` and `link`.
    statements: Vec<Timed>,
    /// The run that `open` has read, whose branches, lines and waiting commands `save` and `link` keep; else an empty run.
    opened: SavedRun,
    saver: saving::Saver,
    trace: bool,
    output: Output,
    /// Number of violations already reported.
    reported_violations: usize,
    /// The latest request of each client, until its answer is taken.
    awaited: BTreeMap<ClientId, Request>,
}

impl Interpreter for Prompt {
    fn known(&self) -> KnownNames {
        match &self.session.watched {
            Some(watched) => KnownNames::of(&watched.cluster),
            None => KnownNames { names: self.session.names(), ..KnownNames::default() },
        }
    }

    fn run_prompt_command(&mut self, command: &PromptCommand) -> Flow {
        let flow = self.carry_out(command);
        self.output.flush();
        flow
    }

    fn run_statement(&mut self, line: &Line, text: &str) -> Flow {
        let mut flow = Flow::Continue;
        match line {
            Line::Help(topic) => match help(topic.as_deref()) {
                Ok(help) if topic.is_none() => {
                    self.output.line(format!("{help}\n\n{PROMPT_HELP}\n\n{TIME_HELP}"))
                }
                Ok(help) => self.output.line(help),
                Err(why) => self.output.line(why),
            },
            Line::Case(name) => {
                self.reset(self.session.setup.servers);
                self.output.line(format!("A new run: {name}"));
            }
            line => match self.session.check_names(line, text) {
                Ok(()) => flow = self.execute(line, text),
                Err(error) => {
                    self.output.line(error.explain("repl", text));
                    flow = Flow::Failed;
                }
            },
        }
        self.output.flush();
        flow
    }

    fn take_answers(&mut self) -> Vec<Answer> {
        let mut answers = Vec::new();
        self.awaited.retain(|client, request| {
            let Some(printed) = self.session.scene().answer(Some(*client)) else { return true };
            answers.push(request.clone().answered(printed));
            false
        });
        answers
    }

    fn print(&mut self, text: &str) {
        self.output.line(text);
        self.output.flush();
    }

    fn greeting(&self) -> &'static str {
        TIME_HELP
    }

    fn sign(&self) -> &'static str {
        modified(self.session.rules()).map_or(PROMPT, |_| MODIFIED_PROMPT)
    }
}

impl Prompt {
    fn new(arguments: &Repl) -> Prompt {
        let mut session = Session::default();
        session.setup.servers = arguments.servers;
        Prompt {
            session,
            statements: Vec::new(),
            opened: SavedRun::default(),
            saver: saving::Saver::new(arguments),
            trace: arguments.trace,
            output: Output::new(),
            reported_violations: 0,
            awaited: BTreeMap::new(),
        }
    }

    fn reset(&mut self, servers: u16) {
        self.session = Session::default();
        self.session.setup.servers = servers;
        self.opened = SavedRun::default();
        self.awaited.clear();
        (self.statements, self.reported_violations) = (Vec::new(), 0);
    }

    fn execute(&mut self, line: &Line, text: &str) -> Flow {
        if self.session.needs_cluster(line) {
            self.ensure_started();
        }
        let mut acts = Vec::new();
        let before = self.session.now();
        let result =
            self.run_and_print_events(line, |session, on_event| session.record(line, &mut acts, on_event));
        self.statements.append(&mut acts);
        let flow = if matches!(result, LineResult::Failed(_)) { Flow::Failed } else { Flow::Continue };
        match result {
            LineResult::Done => {}
            LineResult::Held => self.output.line("It holds."),
            LineResult::Refused(why) => {
                self.output.line(format!("Refused: {why}."));
                return flow;
            }
            LineResult::Failed(found) => self.output.line(format!("It does not hold: {found}.")),
        }
        self.awaited.extend(Request::of(line, text).map(|request| (request.client, request)));
        if let Line::Act(Statement::Ask { client, .. }) = line {
            self.wait_for_answer(*client, line);
        }
        if self.session.now() > before {
            self.output.line(format!("It is {} now.", format_time(self.session.now())));
        }
        if let (Some(mark), true) = (modified(self.session.rules()), changes_rules(line)) {
            self.output.line(format!("{mark}."));
        }
        self.print_violations();
        flow
    }

    /// Builds the cluster, if there is none yet.
    fn ensure_started(&mut self) {
        for (given, refused) in self.session.begin() {
            self.output.line(format!("{given} is left out: {refused}"));
        }
    }

    /// Lets time pass until the client has its answer.
    fn wait_for_answer(&mut self, client: ClientId, line: &Line) {
        let pending = |negated| Condition { negated, claim: Claim::Reply(Some(client), Reply::Pending) };
        let timers = self.session.watched.as_ref().is_some_and(|watched| watched.cluster.settings.timers);
        if timers {
            self.run_and_print_events(line, |session, on_event| {
                session.wait(&pending(true), DEFAULT_TIME_LIMIT, on_event)
            });
        }
        match self.session.scene().answer(Some(client)) {
            Some(answer) => self.output.line(answer),
            None if timers => self.output.line("No answer yet; use `run` to wait longer."),
            None => self
                .output
                .line("No answer yet; timers are off: continue with `settle`, `deliver`, `step` or `run`."),
        }
    }

    /// Runs `act` and prints its events. Routine events are left out when the line only waits.
    fn run_and_print_events(
        &mut self,
        line: &Line,
        act: impl FnOnce(&mut Session, &mut dyn FnMut(&Event, &CheckedCluster)) -> LineResult,
    ) -> LineResult {
        let all = !matches!(
            line,
            Line::Run(_) | Line::RunUntil { .. } | Line::At { .. } | Line::Act(Statement::Ask { .. })
        );
        let (trace, output) = (self.trace, &mut self.output);
        act(&mut self.session, &mut |event, watched| {
            if trace {
                output.line(trace::format_event(event, watched.cluster.rules));
            } else if all || weight(event) > Weight::Dull {
                output.line(format!("{:>12}  {}", format_time(event.at), caption(event)));
            }
        })
    }

    fn print_violations(&mut self) {
        let Some(watched) = &self.session.watched else { return };
        for violation in &watched.witness.violations()[self.reported_violations..] {
            self.output.line(format!("BROKEN: {violation}."));
        }
        self.reported_violations = watched.witness.violations().len();
    }
}

fn changes_rules(line: &Line) -> bool {
    matches!(line, Line::Act(Statement::Break(_) | Statement::Mend(_)))
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::cli::{Arguments, Command};

    #[test]
    fn a_paste_stops_at_its_first_line_that_fails() {
        let Command::Repl(arguments) = Arguments::parse_from(["raftarium", "repl"]).command else {
            panic!("another command");
        };
        let mut prompt = Prompt::new(&arguments);
        assert!(answer_pasted_lines("kill S1\r\nkill S9\r\nkill S2", &mut prompt) == Flow::Failed);
        assert_eq!(prompt.statements.len(), 1);
        assert_eq!(answer_pasted_lines("CAS x 1 2\nDEL x", &mut prompt), Flow::Failed);
        assert_eq!(prompt.statements.len(), 2);
        // A person who types the next line has seen the answer.
        for typed in ["CAS x 1 2", "DEL x"] {
            assert_eq!(answer_pasted_lines(typed, &mut prompt), Flow::Continue);
        }
    }
}
