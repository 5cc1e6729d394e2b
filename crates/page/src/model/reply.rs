//! The answers to what the page has asked of the storage, the server, workers, real servers and the browser.

use crate::features::lessons::student::Student;
use crate::features::real_servers::state::LiveReport;
use crate::features::rules::worker::WorkerReport;
use crate::features::runs::pending::StorageReport;
use crate::model::screen::LanguageChoice;
use crate::puzzle::Solution;
use crate::stored::tab::PlaceId;
use crate::written_rule::{Answer, Expression, Rule};

/// Says who has asked for a reply. A reply is dropped if nobody holds its ticket any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ticket {
    /// The page as a whole, which takes the reply wherever the visitor is.
    Page,
    /// A place, for as long as it is open.
    Place(PlaceId),
    /// The search with this number, until another one begins.
    Search(u64),
    /// The connection to real servers with this number, until another one replaces it.
    Connection(u32),
}

/// An answer that may come late, or never. Each `Err` says why the request failed.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Storage(StorageReport),
    Live(LiveReport),
    /// A report from the search's worker; `None` if the worker failed.
    Search(Option<WorkerReport>),
    CourseFile {
        file: String,
        text: Result<String, String>,
    },
    /// The bank of cases for *Be a server*.
    Cases(Result<String, String>),
    /// The result of the worker that checks draft lessons; `None` if the worker failed.
    DraftsJudged(Option<String>),
    /// The result of a puzzle's search that took several slices.
    PuzzleSolved(Box<Solution>),
    /// The answer to a learner's version of a rule.
    RuleChecked(Box<(Rule, Expression, Answer)>),
    /// The site's languages, for the palette.
    Languages(Vec<LanguageChoice>),
    /// The text of a saved run.
    SavedRun {
        name: String,
        text: Result<String, String>,
    },
    /// The text of a file that the visitor has picked or dropped.
    File {
        name: String,
        text: Result<String, String>,
    },
    /// The text of a file with a learner's progress.
    ProgressFile(Result<String, String>),
    /// The student whom the storage knows.
    Student(Box<Student>),
    /// The status after *Save as*.
    FileSaved(String),
    /// How far the saving of the page as one file has come, or how it has ended.
    OneFile(String),
    /// The outcome of sharing or saving a lecture.
    LectureStatus(String),
    /// Whether a text was copied to the clipboard.
    Copied(bool),
    /// The release that recorded the run can open it at this URL.
    ReleaseFound(String),
    /// The picture with this name is on the clipboard.
    PictureCopied(String),
    /// Why a picture couldn't be saved or copied.
    PictureFailed(String),
    /// Why the browser couldn't open a window or start a download.
    Failed(String),
}
