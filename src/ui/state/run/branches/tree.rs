//! The parent and child relations between branches.

use crate::raft::Time;
use crate::recording::{Recording, Timed};
use crate::sim::statement::Statement;
use crate::ui::state::run::branches::{Branch, Branches};

impl Branches {
    /// Returns the branches in depth-first order, each with its depth.
    pub fn tree(&self) -> Vec<(usize, &Branch)> {
        let mut tree = Vec::new();
        self.grow(None, 0, &mut tree);
        tree
    }

    fn grow<'a>(&'a self, from: Option<u32>, depth: usize, tree: &mut Vec<(usize, &'a Branch)>) {
        for branch in self.all.iter().filter(|branch| branch.left.map(|(from, _)| from) == from) {
            tree.push((depth, branch));
            self.grow(Some(branch.id), depth + 1, tree);
        }
    }

    /// Returns the parent for a branch created at `at` while branch `id` is open. That is `id` itself, or an
    /// ancestor if `at` is before `id` diverged.
    pub(crate) fn root_of(&self, mut id: u32, new: &Recording, at: Time) -> u32 {
        let shared = deeds(new).count().saturating_sub(1);
        while let Some(branch) = self.get(id)
            && let Some((from, left)) = branch.left
            && let Some(parent) = self.get(from)
            && (at < left || at == left && shared <= in_common(&branch.run, &parent.run))
        {
            id = from;
        }
        id
    }
}

/// Returns a recording's statements without its notes, which do not affect the run.
fn deeds(run: &Recording) -> impl Iterator<Item = &Timed> {
    run.acts.iter().filter(|act| !matches!(act.statement, Statement::Note(_)))
}

/// Counts the actions that two recordings share from their start.
fn in_common(one: &Recording, other: &Recording) -> usize {
    let is_same = |(one, other): &(&Timed, &Timed)| (one.at, &one.statement) == (other.at, &other.statement);
    deeds(one).zip(deeds(other)).take_while(is_same).count()
}

/// Removes a branch. The child that diverged last shares the most with it, so that child replaces it and
/// becomes the parent of the others.
pub(crate) fn take_away(all: &mut Vec<Branch>, id: u32) {
    let Some(place) = all.iter().position(|branch| branch.id == id) else { return };
    let gone = all.remove(place);
    let when = |branch: &Branch| branch.left.filter(|(from, _)| *from == id).map(|(_, at)| at);
    let Some(heir) = all.iter().filter(|branch| when(branch).is_some()).max_by_key(|branch| when(branch))
    else {
        return;
    };
    let heir = heir.id;
    for branch in all.iter_mut() {
        match when(branch) {
            _ if branch.id == heir => branch.left = gone.left,
            Some(at) => branch.left = Some((heir, at)),
            None => {}
        }
    }
    // The file format requires parents to come before their children.
    let heir = all.iter().position(|branch| branch.id == heir).unwrap_or(place);
    all.get_mut(place..=heir).into_iter().for_each(|moved| moved.rotate_right(1));
}
