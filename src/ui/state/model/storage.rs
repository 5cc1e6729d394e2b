//! What a tab still has to write to the browser's storage, and what the storage reports.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::ui::state::model::lecture::NamedRun;
use crate::ui::state::model::lecture::item::{Item, LectureEdit};
use crate::ui::state::model::runs::{SavedRunInfo, TextHash};

/// The work that isn't in the storage yet. All places of a visit share it, so no move can drop it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pending {
    /// What the page carries out after its next render. These aren't side effects, because `SideEffect` can't grow.
    pub requests: Vec<Request>,
    /// The name and the `Runs::seen` of each run whose `SideEffect::KeepText` is still to come.
    pub closing: Vec<(String, Rc<Cell<Option<TextHash>>>)>,
    /// The runs that the storage has refused, by name.
    pub runs: BTreeMap<String, UnsavedRun>,
    /// The changes to the lecture that the storage has refused, oldest first.
    pub edits: Vec<LectureEdit>,
    /// The progress that the storage has refused; `None` if it is saved.
    pub progress: Option<String>,
    /// Whether `progress` has a result code that the storage lacks.
    pub has_code: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct UnsavedRun {
    pub text: String,
    /// The content hash of the stored run that `text` may replace; `None` if the run was never stored.
    pub replaces: Option<TextHash>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// Reads the storage again, and retries what it has refused.
    Refresh,
    /// Compares the runs that a reload has restored with the stored ones.
    Resume,
    EditLecture(LectureEdit),
    /// Stores the runs of a received lecture. With `presents`, it is then presented.
    KeepLecture {
        runs: Vec<NamedRun>,
        presents: bool,
    },
    SaveBackup,
    MergeBackup(Backup),
}

/// Everything that a visitor has made.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Backup {
    pub runs: Vec<NamedRun>,
    /// The lines of the stored lecture.
    pub playlist: Vec<String>,
    /// The text of a progress file.
    pub progress: String,
}

/// A report from the storage, or an action on all that it holds.
#[doc(hidden)] // internal
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StorageMsg {
    /// Another tab may have written to the storage.
    Changed,
    /// What the storage holds, together with this tab's unsaved work.
    Listed {
        runs: Vec<SavedRunInfo>,
        lecture: Vec<Item>,
        progress: String,
        is_available: bool,
    },
    /// The run with this name was left, and is now either saved or pending.
    Closed(String),
    /// Another tab has changed or deleted the open run, which has this name.
    Outdated(String),
    /// A file was read. Unlike in `RunsMsg::Opened`, its name never means a saved run.
    FileRead {
        name: String,
        text: Result<String, String>,
    },
    /// Gives up the open run's changes, which the storage has refused.
    Discard,
    SaveBackup,
    /// The text of the backup file, or why there can be none.
    BackupWritten(Result<String, String>),
    /// The number of runs that a backup has added; `None` if the storage had no room for them.
    BackupMerged(Option<usize>),
}
