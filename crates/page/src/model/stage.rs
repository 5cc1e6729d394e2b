//! The state of the stage's command field and of the commands that wait for their turn.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::model::activity::HistoryEntry;
use crate::model::compare_runs::WhatIfMsg;
use crate::model::decide::PracticeMsg;
use crate::model::demo::DemoMsg;
use crate::model::inside::InsideMsg;
use crate::model::layout::{Section, Shelf, Tool};
use crate::model::lecture::LectureMsg;
use crate::model::lesson::MarksMsg;
use crate::model::log_editor::{LogEditor, LogEditorMsg};
use crate::model::queue::Queue;
use crate::model::screen::{LanguageChoice, TextSize};
use crate::model::storage::StorageMsg;
use crate::raft::rules::Rule;
use crate::raft::{ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};

/// What the stage remembers besides the run. The console keeps the commands that have run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    /// The queue of the open branch.
    pub queue: Queue,
    /// When each request that names its client was entered, by client and sequence number.
    pub named_requests: BTreeMap<(ClientId, u64), Time>,
    /// The end of a run that was opened from storage or a link; `None` once it plays on from there. A recording doesn't
    /// store which servers to switch off, so those are then found from the removals that were under way.
    pub reopened_at: Option<Time>,
    /// Whether the field asks for a name, which then needs no quotes.
    pub asks_name: bool,
    /// Why the line in the field wasn't run; `None` once it is edited.
    pub mistake: Option<Mistake>,
    /// The line that is being submitted, before a prompt or `redis-cli` is dropped from it; `None` at any other time.
    pub submitted: Option<String>,
    /// How often the visitor has entered a line.
    pub submissions: usize,
    /// The open help, if there is one.
    pub help: Option<Help>,
    /// The leader that was chosen while there are two; `None` for the one that can save.
    pub target: Option<ServerId>,
    /// The state of the tool *Edit the logs*; `None` until it is opened.
    pub log_editor: Option<Rc<LogEditor>>,
    /// The skip that goes on in the next frame; `None` if none is under way.
    pub skip: Option<Skip>,
}

/// A skip that takes several frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip {
    pub target: SkipTarget,
    pub began_at: Time,
    /// Where the latest frame has left the playhead. If anything else moves it, the skip ends.
    pub reached: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkipTarget {
    /// The answers to the visitor's requests.
    Answers,
    /// A key's deadline, which is at this time.
    Deadline(Time),
}

impl Stage {
    /// Returns whether the stage has nothing left to run.
    pub fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.queue.leaving.is_empty() && self.reopened_at.is_none()
    }

    /// Returns the servers that wait to be added, in order.
    pub fn waiting_servers(&self) -> impl Iterator<Item = ServerId> {
        self.queue.statements().filter_map(|statement| match statement {
            Statement::Add { server, .. } => Some(*server),
            _ => None,
        })
    }

    /// Returns the id after those of all servers that exist or wait in line.
    pub fn unused_server(&self, cluster: &Cluster) -> ServerId {
        let all = cluster.machines.keys().copied().chain(self.waiting_servers());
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

/// Any message that the page has gained since [`Msg`](super::msg::Msg) was frozen, which can't get new variants.
///
/// The first ones come from the command field, the action buttons and the menus. The others carry whole features, such as the
/// storage, lectures, marks and the browser's history. `update` in `first_screen/stage.rs` passes each to its handler.
#[derive(Clone, Debug, PartialEq)]
pub enum StageMsg {
    /// Runs the line in the field.
    Submit,
    /// Runs the commands of a button, one on each line.
    Run(String),
    /// Lets time pass until the visitor's requests have their answers.
    SkipToAnswers,
    /// Shows the red line again after it has shrunk to a mark.
    ReopenAlarm,
    /// Adds the next server.
    AddServer,
    /// Takes the command with this id out of the queue.
    CancelWaiting(usize),
    /// Runs the waiting command with this id without waiting any longer.
    SendNow(usize),
    /// Runs the lines that are offered in place of a refused paste.
    RunRest,
    /// Begins the command that stores the visitor's name.
    AskName,
    /// Sends further commands to this leader.
    Target(ServerId),
    /// Switches between the paper's words and everyday ones.
    SwitchWords,
    /// Shows all actions of the selection, or only the main ones.
    ExpandMenu(bool),
    /// Opens the tool *Settings*.
    ShowNetwork,
    /// Closes the open tool.
    CloseDialog,
    /// Starts over with this number of servers.
    FreshCluster(u16),
    /// Opens the log editor with the present logs.
    EditLogs,
    /// An action in the log editor.
    LogEditor(LogEditorMsg),
    /// Replays a recent repair of a follower's log with the setting `back-up=entry`, so that the leader lowers
    /// nextIndex by one entry at a time.
    RepairByEntry,
    /// Opens the ending of Figure 8 that has this id.
    OpenEnding(&'static str),
    /// Shows this entry of the glossary, as plain text.
    Define(String),
    /// The site's languages have loaded, for the palette.
    Languages(Vec<LanguageChoice>),
    /// Chooses the language with this code. The palette's view handles this message, because changing the language
    /// reloads the page.
    ChooseLanguage(String),
    OpenTool(Tool),
    OpenSection(Section),
    OpenLibrary(Shelf),
    /// Opens the story of a script that goes wrong without this rule of Figure 2.
    RunWithout(Rule, String),
    /// Switches between the ring and the logs, where a tool leaves room for only one.
    SwapPicture,
    /// Lets time pass quickly until a key's deadline, which is at this time.
    SkipToDeadline(Time),
    StopSkip,
    /// Shows the logs that a phone has folded in a lesson, until the step ends.
    UnfoldLogs,
    /// Switches whether the field runs each line exactly as it is written.
    SwitchExactness,
    /// Goes to the stop of a scenario, a situation or a run with notes. The beginning is stop 0.
    GoToStop(usize),
    /// Leaves the lesson or the puzzles for the user's own run.
    LeaveCourse,
    Inside(InsideMsg),
    Practice(PracticeMsg),
    Lecture(Box<LectureMsg>),
    WhatIf(Box<WhatIfMsg>),
    Storage(StorageMsg),
    Demo(DemoMsg),
    Marks(MarksMsg),
    /// Returns from a "what if" to the story.
    ResumeStory,
    /// Shows or hides the prose of a presented step.
    SwitchProse,
    /// Opens the form *Set homework*.
    SetHomework,
    /// Blanks the presenter view, or shows it again.
    Blank,
    /// Chooses the size of the presenter view's text.
    SetTextSize(TextSize),
    EnlargeText,
    ShrinkText,
    /// Starts over with the playing cluster of a first visit.
    OpeningScreen,
    /// The browser has gone to this fragment, and to this entry of its history. A link has no entry yet.
    Arrive(String, Option<HistoryEntry>),
}
