//! The messages that change the model, and the side effects that it requests.

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::model::article::ArticleMsg;
use crate::model::branches::BranchMsg;
use crate::model::compare_runs::CompareMsg as Beside;
use crate::model::editing::Edit;
use crate::model::event_list::EventListMsg;
use crate::model::explain::ExplainMsg;
use crate::model::lesson::LessonMsg;
use crate::model::lesson::effects::LessonEffect;
use crate::model::lesson_preview::PreviewMsg;
use crate::model::live::LiveMsg;
use crate::model::panes::Pane;
use crate::model::picture::{Format, View};
use crate::model::place::SeekTarget;
use crate::model::press::KeyPress;
use crate::model::puzzles::PuzzleMsg;
use crate::model::runs::RunsMsg;
use crate::model::screen::{Dialog, Preferences};
use crate::model::script_runner::ScriptMsg;
use crate::model::search::worker::SearchRequest;
use crate::model::sharing::ShareMsg;
use crate::model::stage::StageMsg;
use crate::model::{palette, presenter, search};
use crate::raft::Time;
use crate::sim::statement::Statement;
use crate::story::Action;

/// The kinds of items that a shortcut can cycle through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SelectableKind {
    /// The links of the selected server.
    Link,
    /// The messages in flight.
    Message,
}

/// An action on the cluster or on the selected server, link or message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserAction {
    /// Crashes the server, or restarts it.
    CrashOrStart,
    /// Fires the server's timer: the heartbeat timer of a leader, or else the election timer.
    TimeOut,
    /// Cuts the server off from the other servers.
    Isolate,
    /// Heals all links.
    Heal,
    PauseOrResume,
    /// Toggles the server's clock between half and normal speed.
    SlowClock,
    /// Compacts the server's log.
    Snapshot,
    /// Transfers leadership to the server.
    MakeLeader,
    /// Promotes a learner or demotes a voter.
    Promote,
    /// Removes the server from the cluster.
    Remove,
    /// Cycles a link through its cut directions, or duplicates a message.
    CutOrCopy,
    /// Holds or releases the message.
    Hold,
    /// Doubles the message's travel time.
    Delay,
    /// Delivers the message now.
    Deliver,
    /// Discards the message.
    Drop,
    AddServer,
    /// A client sets x to the next number.
    SetX,
}

/// A user action or a report from the browser.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// An animation frame, with the real microseconds since the last one.
    Tick(f64),
    PlayOrPause,
    /// Steps forward or back by one event.
    Step(Direction),
    /// Seeks to the next or previous turning point.
    Turn(Direction),
    /// Seeks to the start of the run.
    Start,
    /// Seeks to the latest time reached.
    Latest,
    Seek(Time),
    /// Seeks to a named position, such as a term.
    GoTo(SeekTarget),
    /// Seeks to just before the first invariant violation.
    BeforeViolation,
    Slower,
    Faster,
    /// Selects a speed by its index.
    Speed(usize),
    /// Runs a statement from a button or gesture.
    Say(Statement),
    /// Applies an action to the selection or the cluster.
    Do(UserAction),
    /// Runs a suggested line as if it had been typed.
    Try(String),
    /// Sets or clears the selection.
    Select(Option<Selection>),
    /// Selects a server by its zero-based position.
    SelectNth(usize),
    /// Selects the next link or message.
    SelectNext(SelectableKind),
    /// Starts or ends dragging a moving item. Time waits during the drag.
    Grasp(bool),
    /// Edits the command line.
    Edit(Edit),
    /// Focuses the command line.
    GoToCommand,
    /// Hides or shows both side panes.
    Fold,
    /// Toggles between light and dark.
    ChangeTheme,
    /// Sets the user's preferences.
    Look(Preferences),
    /// The system's theme has changed.
    DarkSystem(bool),
    /// Toggles the presenter view.
    Present,
    /// Opens a dialog.
    Show(Dialog),
    CloseDialog,
    /// The browser has closed this dialog. Another one may already be open.
    Closed(Dialog),
    /// Starts or stops grouping servers for a partition.
    Part(bool),
    /// Closes the dialog, or else clears the selection.
    Escape,
    /// The history's size was measured.
    Measured {
        width: f64,
        height: f64,
    },
    /// The pointer was pressed on the history.
    Grab {
        x: f64,
        y: f64,
    },
    /// The pointer was dragged to this x coordinate on the history.
    Drag(f64),
    /// The pointer moved over the history without a button pressed.
    Hover {
        x: f64,
        y: f64,
    },
    /// The press on the history ended.
    LetGo,
    /// The press on the history was cancelled, for example by a vertical swipe.
    Leave,
    /// Multiplies the history's visible duration by `factor`, around `x` or the playhead.
    Zoom {
        factor: f64,
        x: Option<f64>,
    },
    /// A pinch on the history, with the fingers' distance and midpoint in pixels.
    Pinch {
        /// The distance between the two fingers.
        apart: f64,
        x: f64,
    },
    /// Scrolls the history to the right by this many pixels.
    Pan(f64),
    /// Centres the history on this fraction of the run.
    LookAt(f64),
    /// Toggles the history between the whole run and the default zoom.
    Whole,
    /// An action on branches, or undo or redo.
    Fork(BranchMsg),
    /// An action in the comparison of two runs.
    Beside(Beside),
    /// An action in the Share dialog.
    Share(ShareMsg),
    /// An action on the open script.
    Lines(ScriptMsg),
    /// An update to the preview of draft lessons.
    Draft(PreviewMsg),
    /// Opens the speaker notes window.
    OpenNotes,
    /// The notes window could not be opened, for this reason.
    NoNotes(String),
    /// A request from the notes window.
    Notes(presenter::PresenterMsg),
    /// Shows what the assignment locks.
    Assignment,
    /// An action in a lesson.
    Learn(LessonMsg),
    /// Page Up or Page Down: moves by one lesson step, or else to a note or turning point.
    Page(Direction),
    /// Closes the notice.
    Dismiss,
    /// The system's preference for reduced motion has changed.
    Still(bool),
    /// Sets the key for the comparison of read modes.
    ReadKey(String),
    /// Compares the read modes, starting at the playhead.
    Compare,
    /// An action in the event list.
    List(EventListMsg),
    /// Sets the hovered item from a DOM attribute and its value, or clears it.
    PointAt(Option<(&'static str, String)>),
    /// A "Why?" question.
    Ask(ExplainMsg),
    /// Creates, opens, saves or exports a run.
    Runs(RunsMsg),
    /// The release that recorded the run can open it at this URL.
    Released(String),
    /// Opens a URL.
    Visit(String),
    Palette(palette::PaletteMsg),
    Search(search::SearchMsg),
    /// Downloads the figures as CSV.
    SaveFigures,
    /// Downloads a view as a picture.
    SavePicture(View, Format),
    /// A picture could not be saved, and why.
    Unsaved(String),
    /// One of the three buttons under the ring was pressed.
    Act(Action),
    /// Returns from a scenario to the run before.
    LeaveScenario,
    /// Shows the short answer to *Why?* for the whole cluster.
    Explain,
    /// Runs the statements that fix a problem, and resumes playback.
    Remedy(Vec<Statement>),
    /// Opens a pane, or closes it.
    Toggle(Pane),
    /// A report from the real cluster, or an action in its status bar.
    Live(LiveMsg),
    /// A character was typed outside the command line, at this time of the page in milliseconds.
    Key {
        press: KeyPress,
        at: f64,
    },
    /// An action at the stage's field, its seat or its menus.
    Stage(StageMsg),
    /// An action in the log puzzles.
    Puzzle(PuzzleMsg),
    /// A request from the article that embeds the page.
    Article(ArticleMsg),
}

/// A side effect that the model asks the browser layer to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Copies the model's input into the command line's element, which was cleared on Enter.
    FillLine,
    /// Focus the command line.
    FocusCommand,
    /// Focus the note field.
    FocusNote,
    /// Focus the left rail's open tab.
    FocusRail,
    /// Return the focus from the command line or note field to where it was.
    LeaveLine,
    /// Apply the theme and the presenter mode to the document.
    Paint,
    /// Save the user's preferences.
    KeepLook,
    /// Save the console's input history.
    KeepHistory,
    /// Put a text on the clipboard.
    Copy(String),
    /// Save the open run.
    KeepRun,
    /// Save a run that has just been closed.
    KeepText { name: String, text: String },
    /// Load a saved run.
    FetchRun(String),
    /// Delete a saved run for good.
    ForgetRun(String),
    /// Delete a saved run, and keep it for *Undo*.
    DeleteRun { name: String, was_open: bool },
    /// Save the open run under its new name and, if that succeeds, delete the copy with this old name.
    RenameRun(String),
    /// Copy the page's URL with this fragment, or an `<iframe>` of it if `frame` gives a size.
    CopyAddress { fragment: String, frame: Option<(u32, u32)> },
    /// Ask the user for a file to open.
    Import,
    /// Save the open run to a file that the user chooses.
    SaveAs,
    /// Download the open run.
    Export,
    /// Check whether this release is deployed, so that it can open the run in `fragment`.
    FindRelease { name: &'static str, fragment: String },
    /// Check these draft lessons in a worker.
    Judge(String),
    /// Stop watching the folder of draft lessons.
    CloseDrafts,
    /// Open the speaker notes window.
    OpenNotes,
    /// Start a search in a worker.
    Search(SearchRequest),
    /// Terminate the search's worker.
    EndSearch,
    /// Download the clients' history.
    ExportHistory,
    /// Download a text file.
    HandOver { name: String, text: String },
    /// Download a view as a picture.
    SavePicture(View, Format),
    /// A side effect of a lesson.
    Learn(LessonEffect),
    /// Remember which panes are open.
    KeepPanes,
    /// Start the next visit with a fresh cluster, unless a run is saved until then.
    OpenNoRun,
    /// Subscribe to the real cluster's recording, closing any earlier connection.
    Connect { after_millis: u32 },
    /// Send a statement to the real cluster.
    Order(Statement),
}
