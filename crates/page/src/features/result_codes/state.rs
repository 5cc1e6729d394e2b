//! The state and actions of *Check result codes*.

use std::fmt;
use std::pin::Pin;
use std::rc::Rc;

use crate::features::lessons::data;
use crate::features::lessons::state::LoadState;
use crate::lesson::data::Sheet;
use crate::lesson::marks::{Choices, Judgement, Marks, Roster};
use crate::lesson::pasted::{Class, Source};

/// The fragment of the table of result codes.
pub(crate) const VERIFY_FRAGMENT: &str = "#verify";

/// The teacher's table, which stays from one activity to the next.
#[derive(Clone, Debug, Default)]
pub struct Marking {
    /// `None` while the table is closed.
    pub(super) open: Option<Rc<Results>>,
    /// The table that was closed, which opens again as it was.
    pub(super) closed: Option<Rc<Results>>,
    /// Every edition of every challenge, to judge result codes by.
    pub(super) editions: LoadState<Vec<Sheet>>,
    pub(super) replay: Replay,
}

/// The judging of the open table's next code, if that has begun. A copy has none, and so begins that code again.
#[derive(Default)]
pub(super) struct Replay(pub Option<Pin<Box<dyn Future<Output = Judgement>>>>);

impl Clone for Replay {
    fn clone(&self) -> Replay {
        Replay(None)
    }
}

impl fmt::Debug for Replay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(std::any::type_name::<Replay>())
    }
}

impl Marking {
    /// Returns the table; `None` while it is closed.
    pub fn results(&self) -> Option<&Rc<Results>> {
        self.open.as_ref()
    }

    /// Returns the table, whether it is open or closed.
    pub fn find_results(&self) -> Option<&Results> {
        self.open.as_deref().or(self.closed.as_deref())
    }

    pub fn editions(&self) -> &LoadState<Vec<Sheet>> {
        &self.editions
    }

    #[cfg(test)]
    pub(crate) fn editions_mut(&mut self) -> &mut LoadState<Vec<Sheet>> {
        &mut self.editions
    }

    pub(crate) fn receive_editions(&mut self, text: Result<String, String>) {
        self.editions = LoadState::read(text, data::read::parse);
    }

    /// Closes the table, and keeps what was pasted.
    pub(crate) fn close(&mut self) {
        self.closed = self.open.take().or(self.closed.take());
    }

    /// Drops the open table and the challenges, because other lessons have replaced the course.
    pub(crate) fn unload(&mut self) {
        self.open = None;
        self.editions = LoadState::Not;
    }
}

/// What a teacher has pasted or dropped, and its verdicts. The large parts are shared, because each batch of verdicts copies it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Results {
    pub text: Rc<str>,
    pub files: Vec<Rc<Source>>,
    /// Why some of the files that were added last couldn't be read.
    pub unread_files: Vec<String>,
    /// The homework's link or its challenges, as they were typed.
    pub homework: String,
    pub choices: Choices,
    /// What `text` and `files` hold. Empty if they are refused.
    pub class: Rc<Class>,
    /// The outcome of [`Class::list_originals`], which each batch of verdicts needs.
    pub originals: Rc<Vec<usize>>,
    /// Why `text` and `files` are refused.
    pub refusal: Option<String>,
    pub roster: Rc<Roster>,
    /// The judgements so far, in the order of the class's submissions.
    pub judgements: Vec<Rc<Judgement>>,
    /// The marks, or what is wrong with `homework`. `None` until all codes are judged and the students are known.
    pub marks: Option<Result<Marks, String>>,
    /// The position of the submission whose solution was opened last.
    pub opened: Option<usize>,
    /// Whether the tab has no room for it, so that a reload would lose it.
    pub is_too_large: bool,
}

impl Results {
    pub fn is_busy(&self) -> bool {
        self.judgements.len() < self.class.submissions.len()
    }
}

/// An action in the list of marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarksAction {
    /// Opens the table, with this pasted text. With `None`, it keeps the text that was pasted before.
    Show(Option<String>),
    /// Opens the table, and adds a link's code.
    AddCode(String),
    SetHomework(String),
    /// Ticks or unticks the column with this id among those that identify a student.
    ToggleColumn(String),
    /// Joins the namesakes whose rows have this key, or separates them again.
    ToggleJoin(String),
    /// Counts the student with the key `alias` as the one with the key `name`, who has used the same browser.
    AddAlias {
        alias: String,
        name: String,
    },
    /// Takes back the aliases of the student with this key.
    RemoveAliases(String),
    /// Adds files and folders that were dropped or chosen. An `Err` says why one can't be read.
    AddFiles(Vec<Result<Source, String>>),
    RemoveFiles,
    /// Plays the submission at this position.
    OpenSolution(usize),
    Save,
}
