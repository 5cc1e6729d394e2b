//! The runs that are kept, and what can be done with them.

use std::cell::Cell;
use std::rc::Rc;

use crate::export::Form;
use crate::store::fnv;

/// The runs there are.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Runs {
    /// The name of the open one.
    pub name: String,
    /// What is kept.
    pub kept: Vec<Shelved>,
    /// Why the open one is not kept, if it should be and is not.
    pub trouble: Option<String>,
    /// What came of the latest thing that was done with runs.
    pub said: String,
    /// What is kept of the open one, as this page wrote or read it last: another page may have it open too.
    pub seen: Rc<Cell<Option<Mark>>>,
}

/// Stands for a text that is kept.
pub type Mark = u64;

/// The mark of a text (FNV-1a).
pub fn mark(text: &str) -> Mark {
    fnv::hash(text.as_bytes())
}

/// A run that is kept.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Shelved {
    /// Its name.
    pub name: String,
    /// Its size in bytes.
    pub size: usize,
    /// Whether a rule is off in it, sometime.
    pub modified: bool,
}

/// What can be done with runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// What is kept now; or why the open one cannot be.
    Kept(Result<Vec<Shelved>, String>),
    /// Another page goes on with the run of that name; the open one is kept under this name from now on.
    Moved(String),
    /// A fresh cluster.
    New,
    /// A run that begins with this script; whether it is played then.
    Begin { name: Option<String>, script: String, play: bool },
    /// Play the scenario of this name from its beginning.
    Scenario(&'static str),
    /// The open one is called this from now on.
    Name(String),
    /// One that is kept is wanted.
    Open(String),
    /// Here it is; a file comes this way too. Or why it could not be read.
    Opened { name: String, text: Result<String, String> },
    /// One is not to be kept any more.
    Forget(String),
    /// The reader is asked which file is to be opened.
    Import,
    /// The open one as a file, where the reader wants it.
    SaveAs,
    /// What came of that.
    Saved(String),
    /// The open one as a file.
    Export,
    /// The open one as a file for other programs.
    Tell(Form),
    /// The history of its clients as a file.
    ExportHistory,
}

/// Returns the first name that is not taken among `first`, `stem 2`, `stem 3` and so on.
pub(super) fn free_name(first: &str, stem: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut names = [first.to_owned()].into_iter().chain((2..).map(|number| format!("{stem} {number}")));
    names.find(|name| !is_taken(name)).expect("there are more numbers than names in use")
}

impl Runs {
    /// A name that no other run has: this one, or this one with a number.
    pub(crate) fn free(&self, wanted: &str) -> String {
        free_name(wanted, wanted, |name| self.has(name))
    }

    fn has(&self, name: &str) -> bool {
        self.kept.iter().any(|kept| kept.name == name)
    }

    /// Under which name the open one is kept, where this is kept under its own: another, if that was not written
    /// here, or is not what was read here.
    pub fn place(&self, stored: Option<&str>) -> String {
        match stored {
            Some(text) if self.seen.get() != Some(mark(text)) => self.free(&self.name),
            _ => self.name.clone(),
        }
    }

    /// A name for a fresh run.
    pub(crate) fn fresh(&self) -> String {
        free_name("Run 1", "Run", |name| name == self.name || self.has(name))
    }
}
