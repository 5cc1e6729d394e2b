//! The state of *Commands* and of the command field.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::branches::state::StepScope;
use crate::features::commands::console::line::{LineContent, Position, Unrecorded};
use crate::features::commands::console::output::{Output, Slot};
use crate::features::commands::named_clients::NamedClients;
use crate::features::commands::queue::state::Queue;
use crate::features::commands::queue::state::{Waiting, WaitingId};
use crate::features::commands::transcript::state::Transcript;
use crate::model::layout::Tool;
use crate::raft::{ServerId, Time};
use crate::recording::{Author, Moment};
use crate::script::Line;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};
use crate::timeline::Timeline;
use crate::timeline::last_statement::{KnownEffects, LastStatement};

/// What the page knows about commands besides the recording. The queue and the output belong to the open branch.
#[derive(Clone, Default)]
pub struct Commands {
    /// The queue of the open branch.
    pub(super) queue: Queue,
    /// What the console has printed in the open branch.
    pub(super) output: Rc<Output>,
    pub(super) transcript: Transcript,
    /// The outcome of the latest statement, for `expect`.
    pub(super) last_statement: LastStatement,
    /// When each request that names its client was entered, by client and sequence number.
    pub(super) named_requests: BTreeMap<(ClientId, u64), Time>,
    /// The named clients as of the latest command. Bring them up to date before use.
    pub(super) named_clients: NamedClients,
    /// Whether the field asks for a name, which then needs no quotes.
    pub(super) asks_name: bool,
    /// Why the line in the field wasn't run; `None` once it is edited.
    pub(super) mistake: Option<Mistake>,
    /// The command whose line the timeline's job plays, if that is `Job::Line`.
    pub(super) unfinished: Option<Rc<RunningCommand>>,
    /// The typed and pasted texts that wait for the end of a far seek or of that line, oldest first.
    pub(super) postponed: Vec<Rc<PostponedLines>>,
    /// How often the visitor has entered a line.
    pub(super) submissions: usize,
    /// The open help, if there is one.
    pub(super) help: Option<Help>,
    /// The leader that was chosen while there are two; `None` for the one that can save.
    pub(super) target: Option<ServerId>,
}

impl Commands {
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    pub fn output(&self) -> &Rc<Output> {
        &self.output
    }

    pub(crate) fn output_mut(&mut self) -> &mut Output {
        Rc::make_mut(&mut self.output)
    }

    pub fn transcript(&self) -> &Transcript {
        &self.transcript
    }

    pub fn mistake(&self) -> Option<&Mistake> {
        self.mistake.as_ref()
    }

    pub fn help(&self) -> Option<&Help> {
        self.help.as_ref()
    }

    pub fn submissions(&self) -> usize {
        self.submissions
    }

    pub(crate) fn target(&self) -> Option<ServerId> {
        self.target
    }

    /// Returns why the latest line was refused; `None` if it wasn't.
    pub(crate) fn refusal(&self) -> Option<&String> {
        self.last_statement.refused.as_ref()
    }

    /// Returns the clients that the visitor has named up to the playhead.
    pub(crate) fn find_named_clients(&self, timeline: &Timeline) -> NamedClients {
        self.named_clients.updated(timeline.player())
    }

    #[cfg(test)]
    pub(crate) fn cached_named_clients(&self) -> &NamedClients {
        &self.named_clients
    }

    /// Takes over from the earlier run in the same place, with an empty transcript.
    pub(crate) fn succeed(&mut self, earlier: Commands, timeline: &Timeline) {
        self.output = earlier.output;
        self.transcript = Transcript { source: None, ..earlier.transcript };
        self.clear_transcript(timeline);
    }

    /// Shows the queue of another branch, undo step or saved run.
    pub(crate) fn restore_queue(&mut self, queue: Queue) {
        self.queue = queue;
    }

    pub(crate) fn restore_output(&mut self, output: Rc<Output>) {
        self.output = output;
    }

    /// Empties the queue for a new branch, in which these servers are still to be switched off.
    pub(crate) fn begin_branch(&mut self, leaving: Vec<ServerId>) {
        self.queue = Queue::default();
        self.queue.leaving = leaving;
    }

    /// Lets the servers stay on whose removal was under way when the run was stored.
    pub(crate) fn keep_removed_servers_on(&mut self) {
        self.queue.reopened_at = None;
    }

    /// Makes `expect` ask about what happens from the playhead on.
    pub(crate) fn begin_line(&mut self, timeline: &Timeline) {
        self.begin_line_after(self.last_statement.asker, timeline);
    }

    /// Like [`Commands::begin_line`], if `expect reply` means the latest request of `asker`.
    pub(crate) fn begin_line_after(&mut self, asker: Option<ClientId>, timeline: &Timeline) {
        self.last_statement = LastStatement { asker, ..LastStatement::since(timeline.player()) };
    }

    pub(crate) fn dismiss_mistake(&mut self) {
        self.mistake = None;
    }

    /// Closes the help if the tool *Commands* is no longer open.
    pub(crate) fn close_hidden_help(&mut self, open: Option<Tool>) {
        self.help.take_if(|_| open != Some(Tool::Commands));
    }

    /// Returns what a screen reader has yet to hear, and forgets it.
    pub(crate) fn take_unspoken(&mut self) -> Vec<String> {
        std::mem::take(&mut self.transcript.unspoken)
    }

    /// Adds a line to the transcript.
    pub(crate) fn print(&mut self, timeline: &Timeline, line: LineContent) {
        let position = self.locate_playhead(timeline);
        self.output_mut().print(position, line);
    }

    fn locate_playhead(&self, timeline: &Timeline) -> Position {
        Position { next_waiting: self.queue.next_id(), ..Position::of(timeline.player(), timeline.now()) }
    }

    /// Returns the place below all lines of the transcript.
    pub(super) fn find_end_of_output(&self, timeline: &Timeline) -> Slot {
        self.output.find_end(self.locate_playhead(timeline))
    }

    /// Adds a command to the transcript that has left no statement in the recording.
    pub(crate) fn list_command(&mut self, timeline: &Timeline, command: Unrecorded) {
        let slot = self.find_end_of_output(timeline);
        self.output_mut().add_command(slot, command);
    }

    /// Empties the transcript. The statements so far stay in the recording.
    pub(crate) fn clear_transcript(&mut self, timeline: &Timeline) {
        self.output_mut().clear(timeline.player().recording().acts.len());
    }

    pub(crate) fn has_postponed_lines(&self) -> bool {
        !self.postponed.is_empty()
    }

    /// Returns the entered lines that haven't ended: the one that lets time pass, and the postponed ones.
    pub(crate) fn list_pending_lines(&self, timeline: &Timeline) -> Vec<String> {
        let unfinished =
            self.unfinished.iter().filter(|_| timeline.line_limit().is_some()).map(|it| &it.text);
        let postponed = self.postponed.iter().flat_map(|it| &it.lines).map(|line| &line.text);
        unfinished.chain(postponed).cloned().collect()
    }

    /// Returns whether nothing is left to run.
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

/// What *Commands* lists as one command, with what its lines have prepared so far.
#[derive(Clone)]
pub(super) struct RunningCommand {
    pub text: String,
    pub spelling: String,
    pub author: Author,
    /// The lines that are left: any number of statements, or one other line.
    pub lines: Vec<Line>,
    pub began: Moment,
    pub slot: Slot,
    pub statements: Vec<Statement>,
    pub has_passed_time: bool,
    /// What an unfinished line has seen in its earlier slices; `None` before the first.
    pub effects: Option<KnownEffects>,
}

/// The rest of a text, which waits until a far seek has arrived, as the `kill` of `run 300s; kill S1` does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PostponedLines {
    pub lines: Vec<PlannedLine>,
    /// The time at which the lines are to run; `None` until the unfinished line before them has succeeded.
    pub at: Option<Time>,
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
