//! The parent and child relations between branches.

use crate::features::branches::state::{Branch, Branches};
use crate::raft::Time;
use crate::recording::{Recording, Timed};
use crate::sim::statement::Statement;

impl Branches {
    /// Returns the branches in depth-first order, each with its depth.
    pub fn tree(&self) -> Vec<(usize, &Branch)> {
        let mut tree = Vec::new();
        self.collect_subtree(None, 0, &mut tree);
        tree
    }

    fn collect_subtree<'a>(&'a self, from: Option<u32>, depth: usize, tree: &mut Vec<(usize, &'a Branch)>) {
        for branch in self.all.iter().filter(|branch| branch.left.map(|(from, _)| from) == from) {
            tree.push((depth, branch));
            self.collect_subtree(Some(branch.id), depth + 1, tree);
        }
    }

    /// Returns the parent for a branch created at `at` while branch `id` is open. That is `id` itself, or an
    /// ancestor if `at` is before `id` diverged.
    pub(crate) fn parent_for(&self, mut id: u32, new: &Recording, at: Time) -> u32 {
        let shared = actions(new).count().saturating_sub(1);
        while let Some(branch) = self.get(id)
            && let Some((from, left)) = branch.left
            && let Some(parent) = self.get(from)
            && (at < left || at == left && shared <= common_prefix_len(&branch.run, &parent.run))
        {
            id = from;
        }
        id
    }

    /// Makes the open branch, which is new, a "what if" of the branch `story`.
    pub(crate) fn mark_what_if(&mut self, story: u32) {
        let position = |id: u32| self.all.iter().position(|branch| branch.id == id);
        let Some((parent, at)) = self.get(self.open).and_then(|branch| branch.left) else { return };
        // A "what if" can begin before the story left its own parent, and must still lead back to the story.
        let parent = if position(parent) < position(story) { story } else { parent };
        if let Some(branch) = self.get_mut(self.open) {
            branch.left = Some((parent, at));
            branch.is_what_if = true;
        }
    }
}

/// Returns a recording's statements without its notes, which are no actions.
fn actions(run: &Recording) -> impl Iterator<Item = &Timed> {
    run.acts.iter().filter(|act| !matches!(act.statement, Statement::Note(_)))
}

/// Counts the actions that two recordings share from their start.
fn common_prefix_len(one: &Recording, other: &Recording) -> usize {
    let is_same = |(one, other): &(&Timed, &Timed)| (one.at, &one.statement) == (other.at, &other.statement);
    actions(one).zip(actions(other)).take_while(is_same).count()
}

/// Removes a branch. The child that diverged last shares the most with it, so that child replaces it and
/// becomes the parent of the others.
pub(crate) fn remove_branch(all: &mut Vec<Branch>, id: u32) {
    let Some(index) = all.iter().position(|branch| branch.id == id) else { return };
    let removed = all.remove(index);
    let fork_time = |branch: &Branch| branch.left.filter(|(from, _)| *from == id).map(|(_, at)| at);
    let Some(replacement) =
        all.iter().filter(|branch| fork_time(branch).is_some()).max_by_key(|branch| fork_time(branch))
    else {
        return;
    };
    let replacement = replacement.id;
    for branch in all.iter_mut() {
        match fork_time(branch) {
            _ if branch.id == replacement => {
                branch.left = removed.left;
                branch.is_what_if = removed.is_what_if;
            }
            Some(at) => branch.left = Some((replacement, at)),
            None => {}
        }
    }
    // The file format requires parents to come before their children.
    let replacement = all.iter().position(|branch| branch.id == replacement).unwrap_or(index);
    all.get_mut(index..=replacement).into_iter().for_each(|moved| moved.rotate_right(1));
}
