//! The condition `write`, which looks for one write that has several properties.
//!
//! Two separate conditions can be met by two different writes: one has got OK, and another is missing from a log.

use std::sync::Arc;

use super::{ClaimResult, replies};
use crate::raft::Index;
use crate::raft::log::Entry;
use crate::script::line::{ExpectedFate, Reply, WriteProperty};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::fate::{Fate, request_in_entry};
use crate::sim::statement::ClientId;
use crate::store::Command;

/// A write that a client has sent.
#[derive(Clone, Copy, Debug)]
pub struct SentWrite<'a> {
    pub client: ClientId,
    pub call: &'a Call,
}

impl<'a> SentWrite<'a> {
    /// Returns a write that has all the properties, of one client if given.
    pub fn find(
        cluster: &'a Cluster,
        client: Option<ClientId>,
        properties: &[WriteProperty],
    ) -> Option<SentWrite<'a>> {
        list(cluster, client).find(|write| properties.iter().all(|property| write.has(property, cluster)))
    }

    /// Returns the write that an entry holds; `None` if no client of this run has sent it.
    pub fn in_entry(cluster: &'a Cluster, entry: &Entry) -> Option<SentWrite<'a>> {
        let (number, sequence) = request_in_entry(entry)?;
        let client = ClientId(number);
        let call = cluster.clients.get(&client)?.call(sequence)?;
        (!call.operation.command.reads_only()).then_some(SentWrite { client, call })
    }

    pub fn has(self, property: &WriteProperty, cluster: &Cluster) -> bool {
        match property {
            WriteProperty::Sets(key, value) => {
                self.call.operation.command.parts().iter().any(|part| sets(part, key, value))
            }
            WriteProperty::Ok => replies::matches(self.outcome(), &Reply::Ok),
            WriteProperty::Pending => self.call.end.is_none(),
            WriteProperty::Unknown => self.call.is_unknown(),
            WriteProperty::Fate(fate) => self.fate() == *fate,
            WriteProperty::Entry(index, id) => {
                let entry = cluster.machines.get(id).and_then(|machine| machine.log().get(*index));
                entry.is_some_and(|entry| self.is_in(entry))
            }
            WriteProperty::Forgotten => self.is_forgotten(cluster),
        }
    }

    /// Returns what has really become of the write, whether its client knows that or not.
    pub fn fate(self) -> ExpectedFate {
        match (self.call.fate, self.outcome()) {
            _ if self.call.applied_at().is_some() => ExpectedFate::Happened,
            (Some(Fate::CannotHappen), _) | (_, Some(Outcome::NotLeader | Outcome::Busy)) => {
                ExpectedFate::RuledOut
            }
            (_, Some(Outcome::Answered(_))) if !self.call.is_unknown() => ExpectedFate::Happened,
            (_, Some(Outcome::Answered(_) | Outcome::Unknown) | None) => ExpectedFate::Open,
        }
    }

    fn outcome(self) -> Option<&'a Outcome> {
        self.call.end.as_ref().map(|end| &end.outcome)
    }

    fn is_in(self, entry: &Entry) -> bool {
        request_in_entry(entry) == Some((self.client.0, self.call.sequence))
    }

    /// Returns whether the leader lacks the write, although it was elected afterwards, and for a later term.
    fn is_forgotten(self, cluster: &Cluster) -> bool {
        let (Some(end), Some(leader)) = (&self.call.end, cluster.leader()) else { return false };
        let election = cluster.leaders.iter().rfind(|elected| elected.server == leader);
        let is_later = election
            .is_some_and(|it| it.elected > (end.at, end.event.0) && it.term > self.call.observed.appended_in);
        if !is_later {
            return false;
        }
        let log = cluster.machines[&leader].log();
        // A snapshot doesn't show which requests it has replaced, so it counts as holding whatever was applied there.
        let is_at =
            |index: Index| index <= log.prefix.index || log.get(index).is_some_and(|it| self.is_in(it));
        !self.call.applied_at().is_some_and(is_at) && !log.iter().any(|(_, entry)| self.is_in(entry))
    }
}

/// Checks that one write has all the properties. The error says what the write that comes closest lacks.
pub(super) fn check(
    cluster: &Cluster,
    client: Option<ClientId>,
    properties: &[WriteProperty],
) -> ClaimResult {
    let name = |write: SentWrite| format!("{}: {}", write.client, write.call.operation.command);
    let count_held = |write: &SentWrite| properties.iter().take_while(|it| write.has(it, cluster)).count();
    let Some(closest) = list(cluster, client).max_by_key(count_held) else {
        return Err(client.map_or("no write was sent".into(), |id| format!("{id} has sent no write")));
    };
    match properties.get(count_held(&closest)) {
        None => Ok(format!("`{}` is such a write", name(closest))),
        Some(missing) => Err(format!("there is no such write; `{}` is not `{missing}`", name(closest))),
    }
}

/// Returns the writes of one client or of all, each client's oldest first.
fn list(cluster: &Cluster, only: Option<ClientId>) -> impl Iterator<Item = SentWrite<'_>> {
    let clients = cluster.clients.values().filter(move |client| only.is_none_or(|id| id == client.id));
    let calls = clients.flat_map(|client| {
        let calls = client.closed.iter().map(Arc::as_ref).chain(&client.open);
        calls.map(|call| SentWrite { client: client.id, call })
    });
    calls.filter(|write| !write.call.operation.command.reads_only())
}

fn sets(command: &Command, wanted_key: &[u8], wanted_value: &[u8]) -> bool {
    let (Command::Set { key, value, .. }
    | Command::SetIf { key, value, .. }
    | Command::SetIfValue { key, value, .. }
    | Command::Cas { key, new: value, .. }) = command
    else {
        return false;
    };
    key == wanted_key && value == wanted_value
}
