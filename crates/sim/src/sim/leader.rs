//! Finds the servers that a statement only implies, as in `kill leader` and `partition S1`. Recordings name them.

use std::borrow::Cow;

use super::cluster::Cluster;
use super::packet::Pattern;
use super::partition::{add_other_side, list_unnamed};
use super::statement::{Refused, Statement};
use crate::raft::ServerId;

impl Cluster {
    /// Replaces `leader` in a statement with the current leader, and names the other side of a `partition`.
    ///
    /// # Errors
    /// If the statement needs a leader and there is none.
    pub fn resolve_leader<'a>(&self, statement: &'a Statement) -> Result<Cow<'a, Statement>, Refused> {
        // Avoid cloning statements that can't contain it.
        if !may_name_leader(statement) {
            return Ok(Cow::Borrowed(statement));
        }
        let mut resolved = statement.with_leader(self.leader())?;
        // Removed servers stay unnamed, so that no sentence lists them as a side.
        if let Statement::Partition(groups) = &mut resolved
            && self.leaves_out_member(groups)
        {
            add_other_side(groups, self.machines.keys().copied());
        }
        Ok(Cow::Owned(resolved))
    }

    /// Returns whether a server in the groups knows of a member that is in none of them.
    fn leaves_out_member(&self, groups: &[Vec<ServerId>]) -> bool {
        let hosts = groups.iter().flatten().filter_map(|id| self.machines.get(id)?.host.as_ref());
        !list_unnamed(groups, hosts.flat_map(|host| host.server.configuration().members())).is_empty()
    }
}

impl Statement {
    /// Replaces `leader` with this server, or fails if it is needed and `None`.
    pub fn with_leader(&self, leader: Option<ServerId>) -> Result<Statement, Refused> {
        let (mut named, mut says_leader) = (self.clone(), false);
        // `partition leader | S1 S2 S3` separates the leader from the others, whichever it is.
        if let Statement::Partition(groups) = &mut named
            && groups.iter().any(|group| group.contains(&ServerId::LEADER))
        {
            groups.iter_mut().for_each(|group| group.retain(|id| Some(*id) != leader));
            groups.retain(|group| !group.is_empty());
        }
        named.each_server(&mut |id| {
            if *id == ServerId::LEADER {
                says_leader = true;
                *id = leader.unwrap_or(*id);
            }
        });
        match leader {
            None if says_leader => Err(Refused::NoLeaderToName),
            Some(id) if says_leader => without_repeats(named, id),
            _ => Ok(named),
        }
    }
}

/// Handles a server that is named twice once `leader` is resolved: removes the duplicate from a list of voters, and
/// refuses a link from the leader to itself.
fn without_repeats(mut statement: Statement, leader: ServerId) -> Result<Statement, Refused> {
    if let Statement::Reconfigure { voters, .. } = &mut statement {
        let mut is_named = false;
        voters.retain(|id| *id != leader || !std::mem::replace(&mut is_named, true));
    }
    let pattern = match &statement {
        Statement::Hold(pattern) | Statement::Release(Some(pattern)) | Statement::Delay(pattern, _) => {
            Some(pattern)
        }
        other => other.handles(),
    };
    let is_loop = match &statement {
        Statement::Cut(ends)
        | Statement::Heal(Some(ends))
        | Statement::Link(ends, _)
        | Statement::Flap(ends, _)
        | Statement::FlapOff(Some(ends)) => ends.from == ends.to,
        Statement::Send(message) => message.from == message.to,
        _ => matches!(pattern, Some(Pattern::Fits { between: Some(between), .. })
            if between.from.is_some() && between.from == between.to),
    };
    if is_loop { Err(Refused::LeaderIsBothEnds(leader)) } else { Ok(statement) }
}

fn may_name_leader(statement: &Statement) -> bool {
    match statement {
        Statement::Set(_) | Statement::Break(_) | Statement::Mend(_) | Statement::Note(_) => false,
        Statement::Ask { operation, .. } => operation.at == Some(ServerId::LEADER),
        Statement::Load { .. } | Statement::Real(_) => false,
        _ => true,
    }
}
