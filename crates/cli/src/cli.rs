//! The `raftarium` command line. The doc comments on arguments are the text of `--help`.

mod destination;
mod diff;
mod digest;
mod export;
mod figures;
mod file;
mod fuzz;
mod json;
mod judge;
pub mod lesson;
mod linearize;
mod link;
mod logs;
mod open;
mod output;
mod repl;
mod rule;
mod run;
mod search;
mod servers;
mod stop;
mod tap;
mod trace;
pub mod verify;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand};

pub use open::Page;

/// Raftarium: see and understand Raft.
#[derive(Debug, Parser)]
#[command(name = "raftarium", version = crate::version::VERSION, arg_required_else_help = true)]
#[command(
    about = "See and understand Raft: a real core and key-value store on a simulated network, live in the browser"
)]
pub struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Shows a live cluster in the browser.
    ///
    /// The page is built into this program and needs no network. It is served to this machine only, until you
    /// press Ctrl-C.
    Open(open::Open),
    #[command(flatten)]
    Servers(servers::Command),
    /// Runs scripts and prints each expectation that fails.
    ///
    /// Exit status: 0 if all expectations hold, 1 if one fails or an invariant is violated unexpectedly, 2 if
    /// a script cannot be read or an output cannot be written.
    Run(Run),
    /// Searches for a run that violates an invariant, and prints the shortest one found as a script.
    ///
    /// The search tries random schedules of messages, timers and crashes, continues from the points where the
    /// broken rule made a difference, and shrinks what it finds. If the rule needs a setting, that setting is
    /// switched on. The same arguments always give the same result.
    ///
    /// With --every, it tries every schedule of a small cluster instead, shortest first.
    ///
    /// Exit status: 0 if a run is found (with --table: one for every rule that guards an invariant), 1 if
    /// not, 2 if the arguments are invalid.
    Search(search::Arguments),
    /// Starts an interactive prompt for the script language.
    ///
    /// Input from a pipe or a file stops at an invalid line or a failed `expect`. It also stops at an error of the
    /// store or a `CAS` that answers no, unless the next line expects that reply.
    ///
    /// Exit status: 2 if it stopped, otherwise 0.
    Repl(Repl),
    /// Tests random clusters under random faults.
    ///
    /// Each seed determines a cluster's size, settings and faults. Every invariant is checked after every
    /// event. Then the faults stop for a majority of the servers, which must make progress. Failures are
    /// printed as scripts that replay them, followed by statistics.
    ///
    /// Exit status: 0 if no failure is found, 1 otherwise.
    Fuzz(fuzz::Fuzz),
    /// Checks recorded client histories for linearizability.
    ///
    /// Reads histories from Jepsen, Knossos, Maelstrom and porcupine (logs or EDN maps), and the JSON that
    /// `run --history` writes. The format is detected from the content. Prints a verdict for each file and,
    /// if a history is not linearizable, a small set of calls that cannot be ordered.
    ///
    /// Exit status: 0 if all are linearizable, 1 if one is not or is undecided, 2 if any file cannot be read.
    Linearize(linearize::Linearize),
    /// Makes the tests of MIT's Raft labs record their messages, for `judge`.
    ///
    /// Adds one file to the folder, six lines to its labrpc.go, and a few to the tester in ../raft or ../raft1. Your
    /// raft.go doesn't change. Then `RAFT_TAP=logs go test` writes a log for each test.
    ///
    /// Exit status: 0 on success, 2 if labrpc.go isn't recognised or cannot be changed.
    Tap(tap::Tap),
    /// Names the first rule of the paper that your own Raft broke, or why it stalled, from the messages of its test runs.
    ///
    /// Reads the logs that `tap` records, or that your own code writes as `docs/your-own-raft.md` describes. It says
    /// only what the messages prove, so a run without a finding may still have a mistake.
    ///
    /// Exit status: 1 if a rule is broken, otherwise 2 if a log was read only in part or not at all, otherwise 0.
    Judge(judge::Judge),
    /// Checks or renders lessons. Their format is described in `docs/lessons.md`.
    #[command(subcommand)]
    Lesson(lesson::Lesson),
    /// Answers three questions about a table of logs: could they happen, who can be elected, which entries are safe?
    ///
    /// A log is the terms of its entries: `raftarium logs "1 2 / 1 3 / 1"`. `-` is an empty log, `?` an unknown one, and
    /// `down` marks a server that misses the next election. `docs/puzzles.md` has the details.
    ///
    /// Exit status: 0 for every table that can be read, 2 otherwise.
    Logs(logs::Logs),
    /// Checks your version of a rule of Figure 2, and looks for a run in which it does harm.
    ///
    /// Write a condition as in your own language: `raftarium rule win 'votes >= servers / 2'`. The log starts at 1, `/`
    /// rounds down, and the server has already adopted any higher term.
    ///
    /// Exit status: 0 if it agrees with Figure 2 in every small case, 1 if it is unsafe or differs, 2 if the text has a
    /// mistake.
    #[command(after_help = rule::list_names())]
    Rule(rule::Arguments),
    /// Verifies result codes of challenges by replaying them.
    ///
    /// Exit status: 0 if all reach their goal, 1 if one does not or is invalid, 2 if a file cannot be read or
    /// written, 3 if one fails because another version of Raftarium made it.
    Verify(verify::Verify),
    /// Compares two runs: prints their first difference and statistics for each.
    ///
    /// Exit status: 0 if all their events are the same, 1 if they differ, 2 if one cannot be read.
    Diff(diff::Diff),
    /// Prints a fingerprint of each run.
    ///
    /// If another machine, or the page under *Share*, shows the same digest, it has exactly the same run.
    ///
    /// Exit status: 0 if all runs can be played, 2 otherwise.
    Digest(digest::Digest),
    /// Prints a run as a diagram, or its events in a format for other tools.
    ///
    /// Exit status: 0 on success, 2 otherwise.
    Export(export::Export),
    /// Prints a link that contains a whole run.
    ///
    /// `run` accepts such a link in place of a file.
    ///
    /// Exit status: 0 on success, 2 if the file does not contain a run.
    Link(link::Link),
}

/// The arguments of `raftarium run`.
#[derive(Debug, Args)]
pub struct Run {
    /// The scripts, or links to runs; `-` is the standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print every event.
    #[arg(long)]
    trace: bool,
    /// Print events and results as JSON, one object per line.
    #[arg(long)]
    json: bool,
    /// Write the clients' history of every run to a file, as JSON that `linearize` reads.
    #[arg(long, value_name = "FILE")]
    history: Option<PathBuf>,
    /// Write statistics over time as CSV: elections, terms, commit latency, messages and bytes per committed
    /// command, availability.
    #[arg(long, value_name = "OUT.csv")]
    figures: Option<PathBuf>,
    /// Let --history and --figures replace a file that isn't an earlier output of the same option.
    #[arg(long)]
    force: bool,
}

/// The arguments of `raftarium repl`.
#[derive(Debug, Args)]
pub struct Repl {
    /// The number of servers.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=i64::from(crate::sim::setup::MAX_SERVERS)))]
    servers: u16,
    /// Print every event in full.
    #[arg(long)]
    trace: bool,
    /// Let `save` replace a file that this prompt hasn't opened or saved.
    #[arg(long)]
    force: bool,
    /// Use the real cluster that this server belongs to.
    #[arg(long, value_name = "HOST:PORT", value_parser = crate::service::client::parse_address)]
    #[arg(conflicts_with_all = ["servers", "trace"])]
    connect: Option<String>,
    /// A file with that cluster's secret. Default: the environment variable RAFTARIUM_SECRET.
    #[arg(long, value_name = "FILE", requires = "connect")]
    secret_file: Option<PathBuf>,
}

/// Parses the arguments and runs the subcommand, which may serve this page.
pub fn run_with_page(page: Page) -> ExitCode {
    open::PAGE.get_or_init(|| page);
    let arguments = match Arguments::try_parse() {
        Ok(arguments) => arguments,
        Err(error) => return report_wrong_arguments(&error),
    };
    match arguments.command {
        Command::Open(arguments) => open::open(&arguments),
        Command::Servers(command) => servers::run(command),
        Command::Run(arguments) => run::run(&arguments),
        Command::Search(arguments) => search::search(&arguments),
        Command::Repl(arguments) => repl::repl(&arguments),
        Command::Fuzz(arguments) => fuzz::fuzz(&arguments),
        Command::Linearize(arguments) => linearize::linearize(&arguments),
        Command::Tap(arguments) => tap::tap(&arguments),
        Command::Judge(arguments) => judge::judge(&arguments),
        Command::Lesson(arguments) => lesson::lesson(&arguments),
        Command::Logs(arguments) => logs::logs(&arguments),
        Command::Rule(arguments) => rule::rule(&arguments),
        Command::Verify(arguments) => verify::verify(&arguments),
        Command::Diff(arguments) => diff::diff(&arguments),
        Command::Digest(arguments) => digest::digest(&arguments),
        Command::Export(arguments) => export::export(&arguments),
        Command::Link(arguments) => link::link(&arguments),
    }
}

/// Prints the help, the version or a mistake. A mistake repeats an argument, so it loses its colours if that has a
/// control character.
fn report_wrong_arguments(error: &clap::Error) -> ExitCode {
    if !std::env::args_os().any(|argument| argument.to_string_lossy().contains(char::is_control)) {
        error.exit();
    }
    eprintln!("{}", error.render().to_string().trim_end());
    ExitCode::from(2)
}
