//! A bookmark: the few values from which a place can be opened again. A tab stores its bookmarks over a reload.

use serde::{Deserialize, Serialize};

use super::TextHash;
use super::comparison::{ComparisonBookmark, StoredStop};
use super::exercises::{PuzzleBookmark, StepBookmark, StoredRound};
use super::lecture::StoredCursor;
use super::tab::PlaceId;
use crate::raft::{ServerId, Time};
use crate::story::turning::stops::Position;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Bookmark {
    pub id: PlaceId,
    pub came_from: Option<PlaceId>,
    pub kind: Kind,
    /// The place's address, which opens a lesson, a puzzle or the real servers again.
    pub address: String,
    /// The fragment from which the visitor's run was opened; empty if the run didn't come from a link.
    pub link: String,
    #[serde(rename = "is_plan")]
    pub is_in_lecture: bool,
    /// `None` outside a lecture, and in a bookmark of an earlier release, whose address names its plan.
    pub lecture: Option<StoredCursor>,
    pub is_presenting: bool,
    /// Whether a dialog or a tool covered the picture.
    #[serde(skip)]
    pub is_covered: bool,
    /// The marked row of the page *Figure 2*, or an empty text for no row; `None` unless that page was open.
    pub figure_2: Option<String>,
    pub run_name: String,
    /// The run in the format of a saved run; `None` if it is among the saved runs, or if the address alone opens it.
    pub run: Option<String>,
    /// Whether the run is the saved run called `run_name`.
    pub is_saved: bool,
    /// Whether the visitor has named the run, or has put it into the lecture.
    pub is_claimed: bool,
    /// The version of the saved run that the place last showed.
    pub seen: Option<TextHash>,
    /// Where the place was in that version; `None` for where the run's story was last left.
    pub playhead: Option<PlayheadBookmark>,
    /// Whether the run's only statement is the write that the page has made by itself.
    pub has_only_auto_write: bool,
    /// The commands that waited for their turn, in a bookmark of an earlier release. Now the run has them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub waiting: Vec<String>,
    /// The unfinished text in the command field.
    pub typed: String,
    /// The entered lines that hadn't ended, such as a long `run until` and those after it. They run from the playhead.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub pending_lines: Vec<String>,
    pub script: Option<ScriptBookmark>,
    pub step: Option<StepBookmark>,
    pub puzzle: Option<PuzzleBookmark>,
    pub round: Option<StoredRound>,
    /// The place in which a written rule's run was opened; `None` if none was.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run_of_rule: Option<PlaceId>,
    pub comparison: Option<ComparisonBookmark>,
    /// The result codes that were pasted for checking, in a bookmark of an earlier release; `None` if their table was closed.
    /// Now the visit has them, and what the next four fields hold.
    #[serde(skip_serializing)]
    pub result_codes: Option<String>,
    /// The files that were dropped beside them: each one's name, its text, and whether it has bytes that aren't UTF-8.
    #[serde(skip_serializing)]
    pub result_files: Vec<(String, String, bool)>,
    /// The namesakes among those codes whom the teacher has joined.
    #[serde(skip_serializing)]
    pub joined_students: Vec<String>,
    /// The homework by which those codes are marked.
    #[serde(skip_serializing)]
    pub marked_homework: String,
    /// The columns that identify a student among those codes; `None` if none is ticked.
    #[serde(skip_serializing)]
    pub student_columns: Option<Vec<String>>,
    pub shows_result_codes: bool,
    /// The playhead in the past of real servers, with a hash of their recording's set-up; `None` at their present.
    pub real_past: Option<(Position, TextHash)>,
    /// `None` in a bookmark of an earlier release, which leaves the view to the activity.
    pub view: Option<ViewBookmark>,
}

/// An activity in a form that can be stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    #[default]
    FreePlay,
    /// The scenario with this id.
    Scenario(String),
    /// The situation with this English title.
    Situation(String),
    Demo,
    Course,
    Puzzles,
    Live,
    Decide,
    /// The mistake in the case with this number.
    Mistake(u32),
    Solution,
    WrittenRule,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct PlayheadBookmark {
    pub branch: u32,
    pub at: Time,
    /// The number of events at that time that had happened; `None` for all.
    pub after: Option<u32>,
    pub latest: Time,
}

/// How the run was shown and played.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ViewBookmark {
    /// The open tool's id.
    pub tool: Option<String>,
    /// The server in the tool *Inside*.
    pub inside: Option<ServerId>,
    /// The text in the tool *Edit the logs*; `None` if that was never opened.
    pub edited_logs: Option<String>,
    pub guesses_first: bool,
    pub has_history: bool,
    pub has_chart: bool,
    /// The range that was chosen in the clients' chart; `None` for the whole run.
    pub range: Option<(crate::raft::Time, crate::raft::Time)>,
    pub prefers_logs: bool,
    /// The index of the speed.
    pub speed: usize,
    pub is_playing: bool,
    pub is_pause_chosen: bool,
    /// The stop to which *Next* was playing; `None` if the run's own playhead is the stop.
    pub stop: Option<Position>,
    /// The sentence about the event at the playhead; `None` if the headline was shown.
    pub sentence: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ScriptBookmark {
    /// The lines, each with its number in the file.
    pub lines: Vec<(usize, String)>,
    /// The number of lines that have run.
    pub done: usize,
    pub failed: Option<(usize, String)>,
    /// If the file has several runs: their names, the file's text, and the index of the open run.
    pub cases: Option<(Vec<String>, String, usize)>,
}

impl Bookmark {
    /// Removes the stored sentences, which are in the language of the moment at which the bookmark was written. When the
    /// place opens again, the page writes a new headline in their place.
    pub(crate) fn forget_sentences(&mut self) {
        if let Some(view) = &mut self.view {
            view.sentence = None;
        }
        if let Some(StoredStop::Time { sentences, .. }) = self.comparison.as_mut().map(|it| &mut it.stop) {
            *sentences = [None, None];
        }
    }

    /// Removes what a student has done in a lesson's step, because another student has taken over.
    pub(crate) fn forget_step(&mut self) {
        if self.kind == Kind::Course {
            self.step = None;
            self.run = None;
            self.is_saved = false;
        }
    }

    /// Returns whether the bookmark has or names a run.
    pub fn has_run(&self) -> bool {
        self.is_saved || self.run.is_some()
    }

    pub(crate) fn has_saved_run(&self, name: &str) -> bool {
        self.is_saved && self.run_name == name
    }
}

impl Kind {
    pub fn is_own(&self) -> bool {
        matches!(self, Kind::FreePlay | Kind::Demo)
    }
}
