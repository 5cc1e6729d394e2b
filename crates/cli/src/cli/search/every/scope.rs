//! The options that limit the scope of `--every`.

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};

use super::super::Arguments;
use crate::cli::file;
use crate::raft::rules::Rule;
use crate::script::Script;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::{Line, parse_line};
use crate::search::every::scope::{Kind, LateMessageKind, Order, Scope, setup_script};
use crate::sim::statement::Statement;

/// The scope of `--every`.
#[derive(Debug, Args)]
#[command(next_help_heading = "With --every")]
pub struct ScopeArguments {
    /// The highest term in which an election may begin [default: 3].
    #[arg(long, value_name = "N", requires = "every")]
    terms: Option<u64>,
    /// The maximum number of writes [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    writes: Option<u8>,
    /// The maximum number of reads [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    reads: Option<u8>,
    /// How often a server may be cut off [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    cuts: Option<u8>,
    /// How often a server may crash [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    crashes: Option<u8>,
    /// How often a leader may hand over [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    transfers: Option<u8>,
    /// How often a server may be added or removed [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    changes: Option<u8>,
    /// How often a leader may send heartbeats by hand [default: 0].
    #[arg(long, value_name = "N", requires = "every")]
    beats: Option<u8>,
    /// The maximum number of snapshots [default: 1].
    #[arg(long, value_name = "N", requires = "every")]
    snapshots: Option<u8>,
    /// The kind of message of which one copy may arrive late, `any` or `none` [default: AppendEntries; `none` if
    /// --order is given].
    #[arg(long, value_name = "KIND", requires = "every", value_parser = parse_late_choice)]
    late: Option<LateChoice>,
    /// The order in which messages arrive [default: settled].
    #[arg(long, value_enum, requires = "every")]
    order: Option<OrderChoice>,
    /// With --order, the maximum number of steps per run, including deliveries [default: 12].
    #[arg(long, value_name = "N", requires = "order")]
    steps: Option<usize>,
    /// A statement that may be carried out once, at any moment: --once "set sessions=off".
    #[arg(long, value_name = "STATEMENT", requires = "every", value_parser = parse_statement)]
    once: Option<Statement>,
    /// Settings that every run begins with, as after `set`: --settings "membership=joint".
    #[arg(long, value_name = "SETTINGS", requires = "every", conflicts_with = "start")]
    settings: Option<String>,
    /// A script that every run begins with. It should say `set timers=off fsync=0ms`.
    #[arg(long, value_name = "FILE", requires = "every", conflicts_with_all = ["servers", "broken", "table"])]
    start: Option<PathBuf>,
}

/// The messages that may be late, or `None` if none may.
#[derive(Clone, Copy, Debug)]
struct LateChoice(Option<LateMessageKind>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum OrderChoice {
    /// In the order sent, all before the next action.
    Settled,
    /// In order on each link; a message may also never arrive.
    Links,
    /// In any order, or never.
    Any,
}

/// Reads the script of `--start`.
fn read_start(path: &Path) -> Result<String, String> {
    let text = file::read_text(path, MAX_SCRIPT_BYTES)?;
    file::check_format(&text)?;
    match Script::parse(&text).map_or(1, |script| script.cases.len()) {
        1 => Ok(text),
        several => {
            Err(format!("there are {several} cases, but a search has one start: give it a file of its own"))
        }
    }
}

impl Arguments {
    /// Builds the search scope from the arguments, with the rule `broken` switched off.
    pub(super) fn scope(&self, broken: Option<Rule>) -> Result<Scope, String> {
        let (options, default) = (&self.scope, Scope::default());
        let actions = self.actions.map_or(Ok(default.actions), u8::try_from);
        let settings = match (&options.settings, broken) {
            (Some(settings), _) => settings.as_str(),
            (None, Some(Rule::JointMajorities)) => "membership=joint",
            (None, _) => "",
        };
        let setup_script = match &options.start {
            Some(path) => {
                read_start(path).map_err(|why| format!("{}: {why}", escaped(&path.display().to_string())))?
            }
            None => setup_script(self.servers.unwrap_or(3), settings, broken),
        };
        let order = options.order.map_or(Order::Settled, Order::from);
        let late = match (options.late, order) {
            (Some(LateChoice(late)), _) => late,
            (None, Order::Settled) => default.late_messages,
            (None, Order::Links | Order::Any) => None,
        };
        if late.is_some() && order != Order::Settled {
            return Err("with this --order any message may be late: leave out --late".into());
        }
        Ok(Scope {
            setup_script,
            actions: actions.map_err(|_| "with --every there are at most 255 actions")?,
            limits: options.limits(&default),
            max_term: options.terms.unwrap_or(default.max_term),
            late_messages: late,
            extra_statement: options.once.clone(),
            order,
            steps: options.steps.unwrap_or(default.steps),
        })
    }
}

impl ScopeArguments {
    fn limits(&self, default: &Scope) -> crate::search::every::scope::Counts {
        let given = [
            (Kind::Write, self.writes),
            (Kind::Read, self.reads),
            (Kind::Cut, self.cuts),
            (Kind::Crash, self.crashes),
            (Kind::Transfer, self.transfers),
            (Kind::MembershipChange, self.changes),
            (Kind::Heartbeat, self.beats),
            (Kind::Snapshot, self.snapshots),
            (Kind::Once, self.once.as_ref().map(|_| 1)),
        ];
        let given = given.into_iter().filter_map(|(kind, number)| Some((kind, number?)));
        given.fold(default.limits, |limits, (kind, number)| limits.with(kind, number))
    }
}

impl From<OrderChoice> for Order {
    fn from(choice: OrderChoice) -> Order {
        match choice {
            OrderChoice::Settled => Order::Settled,
            OrderChoice::Links => Order::Links,
            OrderChoice::Any => Order::Any,
        }
    }
}

fn parse_late_choice(text: &str) -> Result<LateChoice, String> {
    let known =
        || "expected a kind of message between servers, such as AppendEntries, or `any` or `none`".to_owned();
    if text == "none" {
        Ok(LateChoice(None))
    } else {
        LateMessageKind::from_name(text).map(|late| LateChoice(Some(late))).ok_or_else(known)
    }
}

fn parse_statement(text: &str) -> Result<Statement, String> {
    match parse_line(text) {
        Ok(Some(Line::Act(statement))) => Ok(statement),
        Ok(_) => Err("expected a statement, such as `set sessions=off`".into()),
        Err(error) => Err(error.message()),
    }
}
