//! A partition being edited. A click moves a server to the next group.

use std::collections::BTreeMap;

use crate::raft::ServerId;
use crate::sim::statement::Statement;

/// Which server is in which group, from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Groups {
    group_by_server: BTreeMap<ServerId, usize>,
}

impl Groups {
    /// Puts all servers into one group.
    pub fn new(servers: &[ServerId]) -> Groups {
        Groups { group_by_server: servers.iter().map(|id| (*id, 0)).collect() }
    }

    /// Returns the letter of a server's group.
    pub fn letter(&self, id: ServerId) -> char {
        let group = self.group_by_server.get(&id).copied().unwrap_or(0);
        char::from(b'A' + group as u8)
    }

    /// Moves a server to the next group, then to a new one, then back to the first.
    pub fn cycle(&mut self, id: ServerId) {
        let others = self.group_by_server.iter().filter(|(other, _)| **other != id).map(|(_, group)| *group);
        let max = others.max().map_or(0, |group| group + 1);
        if let Some(group) = self.group_by_server.get_mut(&id) {
            *group = if *group >= max { 0 } else { *group + 1 };
        }
    }

    /// Returns the partition, or `None` while there is only one group.
    pub fn statement(&self) -> Option<Statement> {
        let mut groups: BTreeMap<usize, Vec<ServerId>> = BTreeMap::new();
        for (id, group) in &self.group_by_server {
            groups.entry(*group).or_default().push(*id);
        }
        (groups.len() > 1).then(|| Statement::Partition(groups.into_values().collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clicks_put_servers_into_any_groups() {
        let [s1, s2, s3] = [1, 2, 3].map(ServerId);
        let mut groups = Groups::new(&[s1, s2, s3]);
        assert_eq!(groups.statement(), None);
        groups.cycle(s2);
        groups.cycle(s3);
        groups.cycle(s3);
        assert_eq!([s1, s2, s3].map(|id| groups.letter(id)), ['A', 'B', 'C']);
        assert_eq!(groups.statement(), Some(Statement::Partition(vec![vec![s1], vec![s2], vec![s3]])));
        groups.cycle(s3);
        assert_eq!(groups.statement(), Some(Statement::Partition(vec![vec![s1, s3], vec![s2]])));
    }
}
