//! What a tab still has to write to the browser's storage, and what the storage reports.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::state::{Cursor, NamedRun};
use crate::features::lessons::student::{OtherStudent, StudentId, StudentWork};
use crate::features::runs::state::{SavedRunInfo, TextHash};
use crate::stored::tab::PlaceId;

/// A tab's side of the storage, above all the work that isn't stored yet. It belongs to the visitor, so no move drops it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pending {
    /// What the page carries out after its next render. These aren't side effects, because `Effect` can't grow.
    pub requests: Vec<Request>,
    /// The name and the `Runs::seen` of each run whose `Effect::SaveClosedRun` is still to come.
    pub closing: Vec<(String, Option<TextHash>)>,
    /// The text of each saved run, as the tab last listed or closed it. A place that was left finds its run here.
    /// Nothing is ever stored from here.
    pub texts: Rc<BTreeMap<String, String>>,
    /// The name of the file that was just read, without `.raft`; `None` once a new run has been saved since.
    pub opened_file: Option<String>,
    /// The runs that the storage has refused, by name.
    pub runs: BTreeMap<String, UnsavedRun>,
    /// What *Undo* can bring back until the tab reloads. The latest deletion is the last.
    pub deleted: Vec<DeletedRun>,
    /// The changes to the lecture that aren't stored yet, oldest first. Every list of the lecture includes them.
    pub edits: Vec<LectureEdit>,
    /// Whether the storage has refused `edits`.
    pub has_refused_edits: bool,
    /// The item from which the latest lecture is resumed; `None` if no lecture was given.
    pub lecture_place: Option<Cursor>,
    /// The progress that the storage has refused, by student.
    pub progress: BTreeMap<StudentId, String>,
    /// Whether `progress` has a result code that the storage lacks.
    pub has_code: bool,
}

impl Pending {
    pub(crate) fn texts_mut(&mut self) -> &mut BTreeMap<String, String> {
        Rc::make_mut(&mut self.texts)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsavedRun {
    pub text: String,
    /// The content hash of the stored run that `text` may replace; `None` if the run was never stored.
    pub replaces: Option<TextHash>,
}

/// A run that the visitor has deleted, or its unsaved version that they have discarded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeletedRun {
    pub name: String,
    pub text: String,
    /// The items that the lecture lost with it, with their positions, which ascend.
    pub items: Vec<(usize, Item)>,
    /// Whether a fresh cluster took its place.
    pub was_open: bool,
    /// Where the visitor was right after the deletion.
    pub undo_position: UndoPosition,
}

/// A place, the hash of its run's name, and the number of its undo steps. The items of a lecture can share one place, but
/// each has its own run and its own steps.
pub type UndoPosition = (PlaceId, TextHash, usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Reads the storage again, and stores what is pending.
    Refresh,
    /// Deletes a run, unless the lecture has it or another tab has replaced the version `seen`.
    Withdraw {
        name: String,
        seen: TextHash,
    },
    /// Brings back the run that was deleted last.
    RestoreRun,
    /// Stores the runs of a received lecture. With `presents`, it is then presented.
    SaveLecture {
        runs: Vec<NamedRun>,
        presents: bool,
    },
    /// Stores the item from which the lecture is resumed.
    SaveLecturePlace(Cursor),
    SaveBackup,
    MergeBackup(Backup),
    /// Makes this student, or with `None` a new one, the student of all tabs.
    SwitchStudent(Option<StudentId>),
}

/// Everything that a visitor has made.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Backup {
    pub runs: Vec<NamedRun>,
    /// The lines of the stored lecture.
    pub playlist: Vec<String>,
    /// The text of a progress file. It has no progress if there are `students`.
    pub progress: String,
    /// The students of a shared browser, beginning with the current one; empty if the browser has only one.
    pub students: Vec<StudentWork>,
}

/// The students in the storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Students {
    pub current: StudentId,
    /// The text of the current student's progress file.
    pub progress: String,
    pub others: Vec<OtherStudent>,
}

/// A report from the storage, or an action on all that it holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageReport {
    /// What the storage holds, together with this tab's unsaved work.
    Listed { runs: Vec<SavedRunInfo>, lecture: Vec<Item>, students: Box<Students>, is_available: bool },
    /// The storage has refused to switch to another student.
    StudentRefused,
    /// The open run was saved under this new name, because another tab has changed the original.
    Moved(String),
    /// The runs of a received lecture are stored under these names.
    LectureSaved { names: Vec<String>, presents: bool },
    /// A copy of the model has saved the open run, because the page seemed to close. This is what the copy knows since.
    SavedByCopy { pending: Box<Pending>, seen: Option<TextHash> },
    /// The run with this name was left, and is now either saved or pending.
    Closed(String),
    /// The file that was opened is the same as the saved run with this name, so the open run is now that run.
    Reused(String),
    /// Another tab has changed or deleted the open run, which has this name.
    Outdated(String),
    /// A deleted run is back under this name.
    Restored { name: String, reopening: Reopening },
    /// The text of the backup file, or why there can be none.
    BackupWritten(Result<String, String>),
    /// A backup is merged. `added` is the number of new runs, or `None` if the storage had no room for them.
    BackupMerged { added: Option<usize>, has_runs: bool, has_lecture: bool, has_progress: bool },
}

/// What the page shows once a deleted run is back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reopening {
    /// The open run stays, because the deleted one wasn't open, or the visitor has gone on.
    Stay,
    /// The place that the deletion closed, with its waiting commands.
    Return,
    /// The run, which has had to take another name.
    Open,
}
