//! The servers that a `partition` doesn't name. They form one more side.

use crate::raft::ServerId;

/// Returns those of the servers that are in no group.
pub fn list_unnamed(groups: &[Vec<ServerId>], servers: impl IntoIterator<Item = ServerId>) -> Vec<ServerId> {
    servers.into_iter().filter(|id| groups.iter().all(|group| !group.contains(id))).collect()
}

/// Adds a group with the servers that are in no group, if there are any.
pub fn add_other_side(groups: &mut Vec<Vec<ServerId>>, servers: impl IntoIterator<Item = ServerId>) {
    let unnamed = list_unnamed(groups, servers);
    if !unnamed.is_empty() {
        groups.push(unnamed);
    }
}
