//! The four kinds of messages that change the model, and the side effects that it requests.

use crate::features::lessons::effects::LessonEffect;
use crate::features::pictures::state::{Format, View};
use crate::features::real_servers::state::LiveReport;
use crate::features::rules::worker::SearchRequest;
use crate::features::share::handout::Handout;
use crate::model::action::Action;
use crate::model::input::Input;
use crate::model::reply::{Reply, Ticket};
use crate::sim::statement::Statement;

#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    Action(Action),
    Input(Input),
    /// An animation frame, with the real microseconds since the last one.
    Frame(f64),
    Reply(Ticket, Reply),
}

impl Msg {
    /// Returns whether such messages come many times a second while time moves, and so must be drawn cheaply.
    pub fn is_continuous(&self) -> bool {
        matches!(
            self,
            Msg::Frame(_)
                | Msg::Input(Input::PointerMove(_))
                | Msg::Reply(_, Reply::Live(LiveReport::More(_)))
        )
    }
}

impl From<Action> for Msg {
    fn from(action: Action) -> Msg {
        Msg::Action(action)
    }
}

impl From<Input> for Msg {
    fn from(input: Input) -> Msg {
        Msg::Input(input)
    }
}

/// A side effect that the model asks the browser layer to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Copies the model's input into the command line's element, which was cleared on Enter.
    FillLine,
    /// Selects the text of the command line.
    SelectLine,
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
    SavePreferences,
    /// Save the console's input history.
    SaveInputHistory,
    /// Put a text on the clipboard.
    Copy(String),
    /// Save the open run.
    SaveRun,
    /// Save a run that has just been closed.
    SaveClosedRun { name: String, text: String },
    /// Load a saved run.
    FetchRun(String),
    /// Delete a saved run for good.
    DeleteRun(String),
    /// Delete a saved run, and keep it for *Undo*.
    TrashRun { name: String, was_open: bool },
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
    Download { name: String, text: String },
    /// Download the whole page as one HTML file.
    SaveOneFile(Handout),
    /// Download a view as a picture.
    SavePicture(View, Format),
    /// A side effect of a lesson.
    Learn(LessonEffect),
    /// Remember which panes are open.
    SavePanes,
    /// Start the next visit with a fresh cluster, unless a run is saved until then.
    OpenNoRun,
    /// Subscribe to the real cluster's recording, closing any earlier connection.
    Connect { after_millis: u32 },
    /// Send a statement to the real cluster.
    Order(Statement),
}
