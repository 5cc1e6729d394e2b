//! What the visitor can ask for. Buttons, menus, the palette, shortcuts and notices all hold these values.

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::branches::state::BranchAction;
use crate::features::chart::state::ChartAction;
use crate::features::commands::action::{Command, FieldAction, QueueAction};
use crate::features::commands::console::edit::Edit;
use crate::features::compare::state::{CompareAction, WhatIfAction};
use crate::features::demo::state::DemoAction;
use crate::features::events::state::EventListAction;
use crate::features::history::scrubbing::HistoryAction;
use crate::features::inside::state::InsideAction;
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::state::{HandInAction, LessonAction};
use crate::features::log_editor::state::LogEditorAction;
use crate::features::pictures::state::{Format, View};
use crate::features::puzzles::state::PuzzleAction;
use crate::features::real_servers::state::LiveAction;
use crate::features::result_codes::state::MarksAction;
use crate::features::rules::state::SearchAction;
use crate::features::runs::state::RunsAction;
use crate::features::script::state::ScriptAction;
use crate::features::search::action::PaletteAction;
use crate::features::share::state::ShareAction;
use crate::features::story::action::StoryAction;
use crate::features::why::state::ExplainAction;
use crate::features::write_the_rule::state::RuleAction;
use crate::model::layout::{LibraryTab, Section, Tool};
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::model::screen::{Dialog, Preferences, TextSize};
use crate::raft::Time;
use crate::raft::rules::Rule;
use crate::timeline::target::SeekTarget;

/// The visitor's intent, which may be refused.
///
/// Actions that are allowed under the same conditions share a group. `policy/needs.rs` says what each group needs.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Command(Command),
    Queue(QueueAction),
    Seek(SeekAction),
    Time(TimeAction),
    /// *Next* or *Back*: moves by one step of a lesson, or else to a caption or a turning point.
    GoToStop(Direction),
    Story(StoryAction),
    Branch(BranchAction),
    History(HistoryAction),
    Chart(ChartAction),
    /// Sets or clears the selection.
    Select(Option<Selection>),
    Ring(RingAction),
    Edit(Edit),
    Field(FieldAction),
    Tool(ToolAction),
    Events(EventListAction),
    Explain(ExplainAction),
    Inside(InsideAction),
    LogEditor(LogEditorAction),
    Compare(CompareAction),
    WhatIf(Box<WhatIfAction>),
    Demo(DemoAction),
    Script(ScriptAction),
    Live(LiveAction),
    Download(DownloadAction),
    Open(OpenAction),
    Leave(LeaveAction),
    Runs(RunsAction),
    Share(ShareAction),
    Search(SearchAction),
    Lecture(Box<LectureAction>),
    Marks(MarksAction),
    HandIn(HandInAction),
    Lesson(LessonAction),
    Puzzle(PuzzleAction),
    Practice(PracticeAction),
    Rule(RuleAction),
    Palette(PaletteAction),
    /// Opens a dialog.
    Show(Dialog),
    /// Closes the dialog, or else clears the selection.
    Escape,
    Page(PageAction),
}

/// Lets a member of each group stand for its [`Action`] and its [`Msg`].
macro_rules! convert_groups {
    ($($variant:ident($group:ty)),* $(,)?) => {$(
        impl From<$group> for Action {
            fn from(action: $group) -> Action {
                Action::$variant(action.into())
            }
        }

        impl From<$group> for Msg {
            fn from(action: $group) -> Msg {
                Msg::Action(action.into())
            }
        }
    )*};
}

convert_groups! {
    Command(Command), Queue(QueueAction), Seek(SeekAction), Time(TimeAction), Story(StoryAction), Branch(BranchAction),
    History(HistoryAction), Ring(RingAction), Edit(Edit), Field(FieldAction), Tool(ToolAction), Events(EventListAction),
    Explain(ExplainAction), Inside(InsideAction), LogEditor(LogEditorAction), Compare(CompareAction), WhatIf(WhatIfAction),
    Demo(DemoAction), Script(ScriptAction), Live(LiveAction), Download(DownloadAction), Open(OpenAction),
    Leave(LeaveAction), Runs(RunsAction), Share(ShareAction), Search(SearchAction), Lecture(LectureAction),
    Marks(MarksAction), HandIn(HandInAction),
    Lesson(LessonAction), Puzzle(PuzzleAction), Practice(PracticeAction), Palette(PaletteAction),
    Rule(RuleAction),
    Page(PageAction), Chart(ChartAction),
}

/// The kinds of items that a shortcut can cycle through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SelectableKind {
    /// The links of the selected server.
    Link,
    /// The messages in flight.
    Message,
}

/// A move to another moment of the run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SeekAction {
    /// Steps forward or back by one event.
    Step(Direction),
    GoToTurningPoint(Direction),
    Start,
    /// Seeks to the latest time reached.
    Latest,
    ToTime(Time),
    /// Seeks to a named position, such as a term.
    GoTo(SeekTarget),
    /// Seeks to just before the first invariant violation.
    BeforeViolation,
}

/// A change of whether and how fast time passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeAction {
    PlayOrPause,
    Slower,
    Faster,
    /// Selects a speed by its index.
    Speed(usize),
    /// Lets time pass until the visitor's requests have their answers.
    SkipToAnswers,
    /// Lets time pass quickly until a key's deadline, which is at this time.
    SkipToDeadline(Time),
    StopSkip,
}

/// An action on the picture of the cluster that leaves the run as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RingAction {
    /// Selects a server by its zero-based position.
    SelectNth(usize),
    /// Selects the next link or message.
    SelectNext(SelectableKind),
    /// Shows all actions of the selection, or only the main ones.
    ExpandMenu(bool),
    /// Begins to group servers for a partition.
    StartGrouping,
    /// Shows the red line again after it has shrunk to a mark.
    ReopenAlarm,
    /// Switches between the ring and the logs, where a tool leaves room for only one.
    SwapPicture,
}

/// Opens or closes a tool, or changes what a tool shows.
#[derive(Clone, Debug, PartialEq)]
pub enum ToolAction {
    Open(Tool),
    OpenSection(Section),
    /// Opens a pane, or closes it.
    Toggle(Pane),
    /// Shows the short answer to *Why?* for the whole cluster.
    Explain,
    /// Opens the log editor with the present logs.
    EditLogs,
    Close,
    /// Hides or shows the open tool.
    Fold,
    /// Sets the key for the comparison of read modes.
    ReadKey(String),
    /// Compares the read modes, starting at the playhead.
    CompareReads,
}

/// Downloads something that is derived from the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownloadAction {
    /// The figures, as CSV.
    Figures,
    Picture(View, Format),
}

/// Opens another run.
#[derive(Clone, Debug, PartialEq)]
pub enum OpenAction {
    /// Starts a new default cluster.
    New,
    /// Starts over with this number of servers.
    FreshCluster(u16),
    /// Starts over with the playing cluster of a first visit.
    OpeningScreen,
    /// Starts a new cluster with the data of the open run's best survivor.
    FromSurvivor,
    /// Starts a run from a script.
    Begin { name: Option<String>, script: String, play: bool },
    /// Plays the scenario with this id from its beginning.
    Scenario(&'static str),
    /// Opens the ending of Figure 8 that has this id.
    Ending(&'static str),
    /// Opens the story of a script that goes wrong without this rule of Figure 2.
    RunWithout(Rule, String),
    /// Replays a recent repair of a follower's log with the setting `back-up=entry`, so that the leader lowers
    /// nextIndex by one entry at a time.
    RepairByEntry,
    /// Asks the storage for the saved run with this name.
    Saved(String),
    /// Opens a text as the run with this name, or reports why the text couldn't be read.
    Text { name: String, text: Result<String, String> },
    /// Like `Text`, for a file. Its name never means a saved run.
    File { name: String, text: Result<String, String> },
}

/// Returns to where an activity was opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaveAction {
    Scenario,
    /// Leaves a lesson, the puzzles, *Be a server* or *Write the rule*.
    Course,
    /// Returns from draft lessons to the course.
    Drafts,
}

/// An action on the page around the run: its dialogs, notice and appearance.
#[derive(Clone, Debug, PartialEq)]
pub enum PageAction {
    CloseDialog,
    OpenLibrary(LibraryTab),
    /// Opens the form *Set homework*.
    SetHomework,
    /// Saves the whole page as one HTML file.
    SaveOneFile,
    /// Toggles the presenter view.
    Present,
    /// Blanks the presenter view, or shows it again.
    Blank,
    /// Opens the window with the speaker's notes.
    OpenNotes,
    /// Toggles between light and dark.
    ChangeTheme,
    SetPreferences(Preferences),
    /// Switches between the paper's words and everyday ones.
    SwitchWords,
    /// Chooses the size of the presenter view's text.
    SetTextSize(TextSize),
    EnlargeText,
    ShrinkText,
    /// Chooses the language with this code. The palette's view handles it, because changing the language reloads the page.
    ChooseLanguage(String),
    /// Shows what the assignment locks.
    ShowLocks,
    /// Shows this entry of the glossary, as plain text.
    Define(String),
    /// Opens a URL. A notice shows it as a link, which the browser follows.
    Visit(String),
    /// Closes the notice.
    Dismiss,
}
