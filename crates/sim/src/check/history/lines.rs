//! Divides the keys into groups that no command uses together, and keeps a [`Line`] for each group.
//!
//! There may be as many lines as keys, and every keyframe holds them all. So nothing here visits or copies all lines,
//! except the one command that joins them all.

use std::collections::BTreeSet;
use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use super::recent::RecentSteps;
use crate::check::linearize::{Line, Verdict};
use crate::check::model::{State, StoreModel};
use crate::check::sparse_table::SparseTable;
use crate::store::{Bytes, Command};

/// The maximum number of worlds explored for one answer. Beyond it the verdict is *not decided*.
const BUDGET: usize = 4_000;

/// The number of a line. It stays valid when the line is joined with another.
pub(super) type LineId = u64;

#[derive(Clone, Debug)]
pub(super) struct Lines {
    /// What the store held at the start.
    initial_keys: State,
    slots: SparseTable<Slot, 16>,
    next_id: LineId,
    line_of: RedBlackTreeMapSync<Bytes, LineId>,
    /// The line for all present and future keys, once a command such as `KEYS` has read them all.
    all_keys_line: Option<LineId>,
    /// The lines that aren't known to be linearizable.
    doubtful: Arc<BTreeSet<LineId>>,
    /// An additional limit on the steps of each search for an order.
    steps: usize,
}

/// A node of a union-find forest.
#[derive(Clone, Debug)]
enum Slot {
    Line(Arc<Group>),
    JoinedWith(LineId),
}

/// What is known of one group of keys.
#[derive(Clone, Debug)]
struct Group {
    line: Line<StoreModel>,
    /// The number of lines that it was joined from.
    size: usize,
    recent: RecentSteps,
}

impl Lines {
    pub fn new(initial_keys: State, steps: usize) -> Lines {
        Lines {
            initial_keys,
            slots: SparseTable::default(),
            next_id: 0,
            line_of: RedBlackTreeMapSync::new_sync(),
            all_keys_line: None,
            doubtful: Arc::default(),
            steps,
        }
    }

    /// Returns the worst verdict that `judge` gives any line.
    pub fn verdict(&self, judge: &dyn Fn(&Line<StoreModel>) -> Verdict) -> Verdict {
        self.doubtful.iter().map(|id| judge(&self.find(*id).1.line)).max().unwrap_or(Verdict::Linearizable)
    }

    /// Changes a line. Returns whether that has just stopped it from being linearizable.
    pub fn update(&mut self, id: LineId, change: impl FnOnce(&mut Line<StoreModel>)) -> bool {
        let id = self.find(id).0;
        let line = &mut self.group_mut(id).line;
        let was_broken = line.verdict() == Verdict::NotLinearizable;
        change(line);
        let (is_broken, is_doubtful) = (line.verdict() == Verdict::NotLinearizable, line.is_doubtful());
        self.set_doubtful(id, is_doubtful);
        is_broken && !was_broken
    }

    pub fn recent_steps(&self, id: LineId) -> &RecentSteps {
        &self.find(id).1.recent
    }

    /// Adds the history's step number `step` to a line's recent ones. Returns the line's previous step, if any.
    pub fn add_step(&mut self, id: LineId, step: u64) -> Option<u64> {
        let Group { line, recent, .. } = self.group_mut(id);
        recent.add(step, line)
    }

    /// Returns whether a key that a call has used belongs to this line.
    pub fn has_key(&self, id: LineId, key: &Bytes) -> bool {
        self.line_of.get(key).is_some_and(|own| self.find(*own).0 == self.find(id).0)
    }

    /// Returns what the keys of a line held at the start.
    pub fn initial_state(&self, id: LineId) -> State {
        self.initial_keys.select(self.initial_keys.keys(&[]).filter(|key| self.has_key(id, key)))
    }

    /// Returns the line for a command, joining lines if necessary.
    pub fn line_for(&mut self, command: &Command) -> LineId {
        if command.reads_all_keys() {
            return self.join_all();
        }
        self.join_keys(command.keys()).expect("a command names a key")
    }

    /// Joins the lines of these keys. Returns `None` if there is no key.
    fn join_keys(&mut self, keys: Vec<&Bytes>) -> Option<LineId> {
        let mut joined = None;
        for key in keys {
            let other = self.line_of_key(key);
            joined = Some(joined.map_or(other, |joined| self.join(joined, other)));
        }
        joined
    }

    /// Joins all lines into one, which also covers keys that appear later.
    fn join_all(&mut self) -> LineId {
        if let Some(id) = self.all_keys_line {
            return id;
        }
        let (initial_keys, line_of) = (self.initial_keys.clone(), self.line_of.clone());
        let joined = self.join_keys(initial_keys.keys(&[]).chain(line_of.keys()).collect());
        let id = joined.unwrap_or_else(|| self.add_line(State::default()));
        *self.all_keys_line.insert(id)
    }

    fn line_of_key(&mut self, key: &Bytes) -> LineId {
        if let Some(id) = self.line_of.get(key) {
            return *id;
        }
        let id = self.all_keys_line.unwrap_or_else(|| self.add_line(self.initial_keys.select([key])));
        self.line_of.insert_mut(key.clone(), id);
        id
    }

    fn add_line(&mut self, state: State) -> LineId {
        let line = Line::new(state, BUDGET).within(self.steps);
        *self.slots.slot(self.next_id) =
            Some(Slot::Line(Group { line, size: 1, recent: RecentSteps::default() }.into()));
        self.next_id += 1;
        self.next_id - 1
    }

    /// Joins two lines. The slot of the smaller one points to the larger one, which keeps the chains of slots short.
    fn join(&mut self, one: LineId, other: LineId) -> LineId {
        let (one, first) = self.find(one);
        let (other, second) = self.find(other);
        if one == other {
            return one;
        }
        let (larger, smaller) = if first.size < second.size { (other, one) } else { (one, other) };
        let second = self.find(smaller).1.clone();
        let group = self.group_mut(larger);
        group.line.join(second.line, State::union);
        group.size += second.size;
        group.recent.join(second.recent);
        let is_doubtful = group.line.is_doubtful();
        self.set_doubtful(smaller, false);
        self.set_doubtful(larger, is_doubtful);
        *self.slots.slot(smaller) = Some(Slot::JoinedWith(larger));
        larger
    }

    /// Follows the joins of a line. Returns the number and the group of the slot that holds it now.
    fn find(&self, mut id: LineId) -> (LineId, &Group) {
        loop {
            match self.slots.get(id).expect("every line has a slot") {
                Slot::Line(group) => return (id, group),
                Slot::JoinedWith(other) => id = *other,
            }
        }
    }

    fn group_mut(&mut self, id: LineId) -> &mut Group {
        let id = self.find(id).0;
        let Some(Slot::Line(group)) = self.slots.slot(id) else { unreachable!("`find` returns a line") };
        Arc::make_mut(group)
    }

    fn set_doubtful(&mut self, id: LineId, is_doubtful: bool) {
        if self.doubtful.contains(&id) != is_doubtful {
            let doubtful = Arc::make_mut(&mut self.doubtful);
            if is_doubtful {
                doubtful.insert(id)
            } else {
                doubtful.remove(&id)
            };
        }
    }
}
