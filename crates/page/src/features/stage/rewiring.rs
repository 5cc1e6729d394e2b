//! Finds the statements that cut and heal the links between servers as wanted.

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Statement};

/// Returns the statements that cut the `chosen` servers off from all others. They heal no link, so the chosen servers
/// become a further side of a split.
pub(crate) fn split_off(cluster: &Cluster, chosen: &[ServerId]) -> Vec<Statement> {
    rewire(cluster, chosen, &|one, other| {
        chosen.contains(&one) == chosen.contains(&other) && works(cluster, one, other)
    })
}

/// Returns the statements that link the `newcomers` with each other and with all servers of a `side`, and with no others.
pub(crate) fn join_side(cluster: &Cluster, newcomers: &[ServerId], side: &[ServerId]) -> Vec<Statement> {
    let is_inside = |id| newcomers.contains(&id) || side.contains(&id);
    rewire(cluster, newcomers, &|one, other| match newcomers.contains(&one) || newcomers.contains(&other) {
        true => is_inside(one) && is_inside(other),
        false => works(cluster, one, other),
    })
}

fn works(cluster: &Cluster, from: ServerId, to: ServerId) -> bool {
    !cluster.network.is_cut(from.into(), to.into())
}

/// Returns the statements after which exactly those directions work that `should_work` accepts. Only links between a
/// `moved` server and another server may have to change, and each in both directions.
fn rewire(
    cluster: &Cluster,
    moved: &[ServerId],
    should_work: &dyn Fn(ServerId, ServerId) -> bool,
) -> Vec<Statement> {
    let all = || cluster.machines.keys().copied();
    let reached_by = |one: ServerId| all().filter(|to| *to == one || should_work(one, *to)).collect();
    let mut groups: Vec<Vec<ServerId>> = all().map(reached_by).collect();
    groups.sort();
    groups.dedup();
    // If the groups don't overlap, a single `partition` is enough, which a challenge counts as only one action.
    if groups.len() > 1 && groups.iter().map(Vec::len).sum::<usize>() == all().count() {
        let first = groups.iter().position(|group| moved.iter().any(|id| group.contains(id)));
        groups[..=first.unwrap_or(0)].rotate_right(1);
        return vec![Statement::Partition(groups)];
    }
    let mut statements = Vec::new();
    for one in moved.iter().copied() {
        for other in all().filter(|other| !moved.contains(other)) {
            let wanted = should_work(one, other);
            if works(cluster, one, other) != wanted || works(cluster, other, one) != wanted {
                let ends = Ends { from: one.into(), to: other.into(), both: true };
                statements.push(if wanted { Statement::Heal(Some(ends)) } else { Statement::Cut(ends) });
            }
        }
    }
    statements
}
