//! The branches of a run, and what can be done with them.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::{Moment, Origin, Recording};
use crate::ui::state::console::talk::Talk;
use crate::ui::state::types::runs::Mark;

/// All branches of a run, and what was undone.
#[derive(Clone, Debug, Default)]
pub struct Branches {
    /// In the order in which they began; the first is the trunk.
    pub all: Rc<Vec<Branch>>,
    /// The one that is open, by its number.
    pub open: u32,
    pub(crate) done: Vec<State>,
    pub(crate) undone: Vec<State>,
}

impl Branches {
    /// The same as it is kept: without what could be undone.
    pub fn as_kept(&self) -> Branches {
        Branches { all: self.all.clone(), open: self.open, ..Branches::default() }
    }
}

impl PartialEq for Branches {
    fn eq(&self, other: &Branches) -> bool {
        (self.open, self.can()) == (other.open, other.can())
            && (Rc::ptr_eq(&self.all, &other.all) || self.all == other.all)
    }
}

impl Eq for Branches {}

/// One of several futures.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// Its number, which it keeps.
    pub id: u32,
    /// What it is called.
    pub name: String,
    /// Which branch it left, and when; none: it is the trunk.
    pub left: Option<(u32, Time)>,
    /// What was recorded, where one stood, and the latest moment reached; of the open one as it was when it was opened.
    pub run: Rc<Recording>,
    /// Where one stood.
    pub now: Moment,
    /// The latest moment reached.
    pub latest: Time,
    /// Which version made it.
    pub(crate) origin: Origin,
    /// What was said in it.
    pub(crate) talk: Rc<Talk>,
}

/// What can be done with branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fork {
    /// Take back what was done last.
    Undo,
    /// Do again what was taken back last.
    Redo,
    /// Open this one.
    Open(u32),
    /// Call it this.
    Name(u32, String),
    /// Delete it; what left it stays.
    Delete(u32),
}

impl Branches {
    /// Of a run that begins: one trunk.
    pub fn begin(&mut self) {
        *self = Branches::default();
    }

    /// Of a run that is the first on this page: nothing was before it.
    pub fn is_first(&mut self) {
        self.done.clear();
    }

    /// The open run is called otherwise; so it is if something is undone.
    pub fn renamed(&mut self, old: &str, new: &str) {
        for state in self.done.iter_mut().chain(&mut self.undone).filter(|state| state.run_name == old) {
            state.run_name = new.into();
        }
    }

    /// Whether something can be undone, and redone.
    pub fn can(&self) -> (bool, bool) {
        (!self.done.is_empty(), !self.undone.is_empty())
    }

    /// The name of the open one.
    pub fn name(&self) -> &str {
        self.get(self.open).map_or("Main", |branch| &branch.name)
    }

    /// The branch of this number.
    pub fn get(&self, id: u32) -> Option<&Branch> {
        self.all.iter().find(|branch| branch.id == id)
    }

    pub(crate) fn get_mut(&mut self, id: u32) -> Option<&mut Branch> {
        Rc::make_mut(&mut self.all).iter_mut().find(|branch| branch.id == id)
    }
}

/// A name that none of these branches has: this one, or this one with a number.
pub(crate) fn free<'a>(all: impl Iterator<Item = &'a Branch> + Clone, wanted: &str) -> String {
    super::runs::free_name(wanted, wanted, |name| all.clone().any(|branch| branch.name == name))
}

impl Branch {
    /// A branch that was read.
    pub fn read(
        id: u32,
        name: String,
        left: Option<(u32, Time)>,
        run: Recording,
        now: Moment,
        latest: Time,
    ) -> Branch {
        let (run, origin) = (Rc::new(run), Origin::today());
        Branch { id, name, left, run, now, latest, origin, talk: Rc::default() }
    }
}

pub(crate) fn branch(state: &State, id: u32, name: String, left: Option<(u32, Time)>) -> Branch {
    let State { run, now, latest, origin, talk, .. } = state.clone();
    Branch { id, name, left, run, now, latest, origin, talk }
}

/// So many steps can be undone.
pub(crate) const MOST_UNDONE: usize = 100;

/// All that can be undone.
#[derive(Clone, Debug)]
pub(crate) struct State {
    pub all: Rc<Vec<Branch>>,
    pub open: u32,
    pub run: Rc<Recording>,
    pub now: Moment,
    pub latest: Time,
    /// Which version made the run.
    pub origin: Origin,
    /// Where one stands on the other side of what was done or undone from here on: whoever takes that back is here again.
    pub beyond: Option<Moment>,
    pub talk: Rc<Talk>,
    /// What the run is called, and what is kept of it under that name.
    pub run_name: String,
    pub seen: Option<Mark>,
}
