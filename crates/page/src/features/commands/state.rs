//! The state of the stage's command field and of the commands that wait for their turn.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::branches::state::StepScope;
use crate::features::commands::named_clients::NamedClients;
use crate::features::commands::queue::state::Queue;
use crate::features::commands::queue::state::{Waiting, WaitingId};
use crate::features::log_editor::state::LogEditor;
use crate::raft::{ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::timeline::Timeline;

/// What the stage remembers besides the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    /// The queue of the open branch.
    pub queue: Queue,
    /// When each request that names its client was entered, by client and sequence number.
    pub named_requests: BTreeMap<(ClientId, u64), Time>,
    /// The named clients as of the latest command. Bring them up to date before use.
    pub named_clients: NamedClients,
    /// Whether the field asks for a name, which then needs no quotes.
    pub asks_name: bool,
    /// Why the line in the field wasn't run; `None` once it is edited.
    pub mistake: Option<Mistake>,
    /// The typed and pasted texts that wait for the end of a far seek, oldest first.
    pub postponed: Vec<Rc<PostponedLines>>,
    /// How often the visitor has entered a line.
    pub submissions: usize,
    /// The open help, if there is one.
    pub help: Option<Help>,
    /// The leader that was chosen while there are two; `None` for the one that can save.
    pub target: Option<ServerId>,
    /// The state of the tool *Edit the logs*; `None` until it is opened.
    pub log_editor: Option<Rc<LogEditor>>,
}

impl Stage {
    /// Returns whether the stage has nothing left to run.
    pub(crate) fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.queue.leaving.is_empty() && self.queue.reopened_at.is_none()
    }

    /// Returns the servers that wait to be added at the playhead, in order.
    pub fn waiting_servers(&self, timeline: &Timeline) -> Vec<ServerId> {
        self.queue.entered(timeline).filter_map(Waiting::added_server).collect()
    }

    /// Returns the id after those of all servers that exist or wait in line.
    pub fn unused_server(&self, cluster: &Cluster) -> ServerId {
        let all =
            cluster.machines.keys().copied().chain(self.queue.commands().filter_map(Waiting::added_server));
        ServerId(all.max().map_or(1, |last| last.0 + 1))
    }
}

/// A line that can't be run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The command that was probably meant, if there is one.
    pub offer: Option<String>,
    /// The other reading of an ambiguous line; `None` unless there are two.
    pub alternative: Option<String>,
    pub reason: String,
    /// The label of a button and the lines that it runs in place of a refused paste; `None` if there is no such offer.
    pub rest: Option<(String, Rc<RunnableLines>)>,
}

/// What can be run of a refused paste.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunnableLines {
    pub lines: Vec<PlannedLine>,
    /// The number of the first line that stays in the field; `None` if none does.
    pub kept_from: Option<usize>,
}

/// The rest of a text, which waits until a far seek has arrived, as the `kill` of `run 300s; kill S1` does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PostponedLines {
    pub lines: Vec<PlannedLine>,
    /// The time at which the lines are to run.
    pub at: Time,
    pub progress: PasteProgress,
    /// Whether the lines join the undo step of the lines before them.
    pub step_scope: StepScope,
}

/// What the summary of a paste reports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PasteProgress {
    /// The number of lines in the text, including empty ones.
    pub row_count: usize,
    pub command_count: usize,
    /// The number of lines that were skipped as a transcript's answers.
    pub answers: usize,
    /// For each line that has queued commands, the last of them.
    pub last_ids: Vec<WaitingId>,
}

impl Stage {
    /// Returns the postponed lines as a text for the field.
    pub(crate) fn print_postponed(&self) -> String {
        let lines = self.postponed.iter().flat_map(|it| &it.lines);
        Vec::from_iter(lines.map(|line| line.text.as_str())).join("\n")
    }
}

/// A line of a paste that has passed its checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedLine {
    /// The line of the text on which it begins, from 1.
    pub number: usize,
    /// A number that orders the commands of one line.
    pub part: usize,
    pub text: String,
    /// The page's own answer to a line that isn't run; `None` for a line that is.
    pub note: Option<String>,
}

impl Mistake {
    pub fn new(offer: Option<String>, reason: String) -> Mistake {
        Mistake { offer, alternative: None, reason, rest: None }
    }
}

/// What `help` has opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Help {
    /// Five lines of examples.
    Overview,
    /// The text of one topic.
    Topic(String),
}
