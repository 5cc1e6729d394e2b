//! Recognises that a goal about one write is out of reach, because an answer and a fate never change.

use super::entries::{describe_entry, why_never_written};
use super::upper_limit;
use crate::lesson::Goal;
use crate::lesson::describe::{describe, describe_property, join};
use crate::raft::{Index, ServerId, Term};
use crate::script::condition::SentWrite;
use crate::script::line::{Claim, ClaimSubject, Condition, ExpectedFate, ServerField, WriteProperty};
use crate::sim::cluster::Cluster;
use crate::sim::committed::Commitment;
use crate::sim::statement::ClientId;
use crate::words::language::phrase;

/// Describes a write that has these properties for good, although the goal is that none has them.
pub(super) fn find_forbidden_write(
    cluster: &Cluster,
    client: Option<ClientId>,
    properties: &[WriteProperty],
) -> Option<String> {
    let write = SentWrite::find(cluster, client, properties).filter(|_| properties.iter().all(is_lasting))?;
    let what = join(properties.iter().map(describe_property).collect());
    Some(phrase!("late.write", command = &write.call.operation.command, what = what).to_string())
}

/// Describes why the entry that the properties name will never hold a write that has them all.
pub(super) fn find_wrong_entry(
    cluster: &Cluster,
    client: Option<ClientId>,
    properties: &[WriteProperty],
    goals: &[Goal],
) -> Option<String> {
    let (index, id) = properties.iter().find_map(named_entry)?;
    let last_term = find_last_term(goals, id);
    let Some(entry) = cluster.machines.get(&id)?.disk.durable.log.get(index) else {
        return why_never_written(cluster, id, index, Term(1)..=last_term?);
    };
    // Only the leader of a later term replaces an entry, and the server would take that leader's term.
    let stays = cluster.committed().commitment(index, entry.term) == Commitment::Committed
        || last_term.is_some_and(|term| term <= entry.term);
    if !stays || cluster.rules.are_modified() {
        return None;
    }
    let name = describe_entry(index, entry);
    let is_named = |write: &SentWrite| {
        let mut values = properties.iter().filter(|it| matches!(it, WriteProperty::Sets(..)));
        client.is_none_or(|id| id == write.client) && values.all(|it| write.has(it, cluster))
    };
    let Some(write) = SentWrite::in_entry(cluster, entry).filter(is_named) else {
        let goal = describe(&Condition::that(Claim::Write(client, properties.to_vec())));
        return Some(phrase!("late.has", s = id, entry = name, goal = goal).to_string());
    };
    let what = describe_property(&properties.iter().find_map(|it| find_opposite(write, it, cluster))?);
    Some(phrase!("late.entry_write", s = id, entry = name, what = what).to_string())
}

fn named_entry(property: &WriteProperty) -> Option<(Index, ServerId)> {
    if let WriteProperty::Entry(index, id) = property { Some((*index, *id)) } else { None }
}

/// Returns whether a write that has this property keeps it.
fn is_lasting(property: &WriteProperty) -> bool {
    match property {
        WriteProperty::Sets(..) | WriteProperty::Ok | WriteProperty::Unknown => true,
        WriteProperty::Fate(fate) => *fate != ExpectedFate::Open,
        WriteProperty::Pending | WriteProperty::Entry(..) | WriteProperty::Forgotten => false,
    }
}

/// Returns a property that a write has for good, and that excludes the wanted one.
fn find_opposite(write: SentWrite, wanted: &WriteProperty, cluster: &Cluster) -> Option<WriteProperty> {
    let rivals = match wanted {
        WriteProperty::Ok | WriteProperty::Pending | WriteProperty::Unknown => {
            [WriteProperty::Ok, WriteProperty::Unknown]
        }
        WriteProperty::Fate(_) => [ExpectedFate::Happened, ExpectedFate::RuledOut].map(WriteProperty::Fate),
        WriteProperty::Sets(..) | WriteProperty::Entry(..) | WriteProperty::Forgotten => return None,
    };
    rivals.into_iter().find(|rival| rival != wanted && write.has(rival, cluster))
}

/// Returns the last term that the goals allow a server to be in; `None` if they set no limit.
fn find_last_term(goals: &[Goal], id: ServerId) -> Option<Term> {
    let fields = goals.iter().flat_map(|goal| match &goal.condition.claim {
        Claim::Fields(ClaimSubject::One(who), fields) if *who == id && !goal.condition.negated => &fields[..],
        _ => &[],
    });
    fields.filter(|claim| claim.field == ServerField::Term).filter_map(upper_limit).min().map(Term)
}
