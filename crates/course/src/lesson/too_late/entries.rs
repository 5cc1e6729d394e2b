//! Recognises that a goal needs an entry which nobody has, and nobody can write any more.

use std::ops::RangeInclusive;

use crate::facts::{SavedEntries, are_majority};
use crate::raft::log::{Entry, Payload};
use crate::raft::message::Message;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::script::line::{FieldClaim, ServerField, Value};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, Comparison, Packet};
use crate::store::decode_command;
use crate::words::language::phrase;

/// Names an entry by its command, or else by its term.
pub(super) fn describe_entry(index: Index, entry: &Entry) -> String {
    let request = match &entry.payload {
        Payload::Command(bytes) => decode_command(bytes).ok(),
        Payload::Noop | Payload::Configuration(_) => None,
    };
    match request {
        Some((request, _)) => phrase!("late.command", command = &request.command, index = index).to_string(),
        None => phrase!("late.entry", index = index, term = entry.term).to_string(),
    }
}

/// Describes the first entry of a claimed log that can no longer come into being.
pub(super) fn find_missing_entry(cluster: &Cluster, id: ServerId, claim: &FieldClaim) -> Option<String> {
    let (ServerField::Log, Comparison::Is, Value::Terms(terms)) =
        (claim.field, claim.comparison, &claim.value)
    else {
        return None;
    };
    (1..).zip(terms).find_map(|(index, term)| why_never_written(cluster, id, Index(index), *term..=*term))
}

/// Returns why a server will never get an entry at an index from one of these terms; `None` if it still may.
pub(super) fn why_never_written(
    cluster: &Cluster,
    id: ServerId,
    index: Index,
    terms: RangeInclusive<Term>,
) -> Option<String> {
    let is_wanted = |entry: &Entry| terms.contains(&entry.term);
    // A snapshot would shift the list of terms that a goal names.
    let may_hold = |machine: &Machine| {
        let logs = [machine.log(), &machine.disk.durable.log];
        logs.iter().any(|log| log.prefix.index > Index(0) || log.get(index).is_some_and(is_wanted))
    };
    let carries = |packet: &Packet| match &packet.body {
        Body::Server(Message::AppendEntries(append)) => (append.prev_log_index.next().0..)
            .zip(append.entries.iter())
            .any(|(at, it)| at == index.0 && is_wanted(it)),
        _ => false,
    };
    let exists = cluster.machines.values().any(may_hold) || cluster.packets_under_way().any(carries);
    let is_final = !exists && !cluster.rules.are_modified() && are_over(cluster, &terms);
    is_final.then(|| phrase!("late.no_entry", s = id, index = index, term = *terms.end()).to_string())
}

/// Returns whether nobody leads or stands in these terms, and a majority has no vote left in any of them.
fn are_over(cluster: &Cluster, terms: &RangeInclusive<Term>) -> bool {
    let mut servers = cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server));
    let is_contested = servers.any(|server| {
        terms.contains(&server.current_term)
            && matches!(server.role, Role::Leader(_) | Role::Candidate { .. })
    });
    let has_no_vote_left = |id| {
        cluster.machines.get(&id).is_some_and(|machine| {
            let durable = &machine.disk.durable;
            (durable.current_term, durable.voted_for.is_some()) >= (*terms.end(), true)
        })
    };
    !is_contested
        && SavedEntries::of(cluster).configuration().is_some_and(|it| are_majority(it, has_no_vote_left))
}
