//! The card on which a slide shows a harm: what happened, the thing that it happened to, and the broken promise.

use super::{choose_violation, describe, describe_rival_commits, find_answered_call, name_guarantee};
use crate::check::{Invariant, Violation};
use crate::facts::{self, CommittedEntry, Reply, find_rival_commits, log_of, lost_entries};
use crate::raft::log::{Log, Payload};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::ClientId;
use crate::store::{Response, shown};
use crate::story::log::{entry_command, name_members, name_term};
use crate::story::pointing::Place;
use crate::words::language::{Phrase, Slot, phrase};

/// The number of characters of a command or an answer in an exhibit.
const MAX_EXHIBIT_LETTERS: usize = 20;

#[derive(Clone, Debug, PartialEq)]
pub struct HarmCard {
    /// What happened, in one sentence.
    pub heading: String,
    /// The thing that it happened to, in a few characters, such as `t1 x = 1`.
    pub exhibit: String,
    /// Whether the exhibit is gone or wrong, and so is struck through.
    pub is_struck: bool,
    /// The client that relied on a write which is gone, and whether its answer was a plain OK.
    pub victim: Option<(ClientId, bool)>,
    /// The broken promise in plain words.
    pub promise: String,
    /// Names that promise as the paper does; `None` in everyday words, and for our further checks.
    pub guarantee: Option<String>,
    /// Says which servers still have an entry that another has lost; `None` if none has.
    pub remainder: Option<String>,
    /// Where it happened; `None` if that isn't known.
    pub place: Option<Place>,
}

impl HarmCard {
    /// Describes the gravest harm of a run; `None` if there was none.
    pub fn of(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Option<HarmCard> {
        let violation = choose_violation(violations);
        let mut card = show_rival_commits(cluster)
            .or_else(|| show_loss(cluster, violations))
            .or_else(|| Some(show_violation(cluster, violation?, events)))?;
        if let Some(Violation { invariant, .. }) = violation {
            card.promise = state_promise(*invariant).to_string();
            card.guarantee = name_guarantee(*invariant).map(|it| it.to_string());
        }
        Some(card)
    }

    fn new(heading: &Phrase, exhibit: String, promise: Invariant, place: Option<Place>) -> HarmCard {
        HarmCard {
            heading: heading.to_string(),
            exhibit,
            is_struck: false,
            victim: None,
            promise: state_promise(promise).to_string(),
            guarantee: None,
            remainder: None,
            place,
        }
    }
}

fn show_rival_commits(cluster: &Cluster) -> Option<HarmCard> {
    let ([a, b], index) = find_rival_commits(cluster)?;
    let exhibit = contrast_entries(cluster, [a.id, b.id], index);
    let place = Some(Place::Entry(b.id, index));
    Some(HarmCard::new(&describe_rival_commits(cluster)?, exhibit, Invariant::StateMachineSafety, place))
}

/// Shows a saved entry that is lost, or that one server has deleted and still lacks.
fn show_loss(cluster: &Cluster, violations: &[Violation]) -> Option<HarmCard> {
    let deletion = violations.iter().find_map(|violation| find_deleted_copy(cluster, violation));
    let lost = prefer_write(lost_entries(cluster).iter().rev().cloned());
    let (heading, entry, server) = match (lost, deletion) {
        (Some(entry), deletion) => {
            let server = deletion.map(|(server, _)| server).or_else(|| cluster.leader());
            (phrase!("harm.card.lost"), entry, server)
        }
        (None, Some((s, entry))) if log(cluster, s)?.get(entry.index).is_some() => {
            (phrase!("harm.card.overwritten", s = s), entry, Some(s))
        }
        (None, Some((s, entry))) => (phrase!("harm.card.deleted", s = s), entry, Some(s)),
        (None, None) => return None,
    };
    let holders = cluster.machines.iter().filter(|(_, machine)| holds(log_of(machine), &entry));
    let holders = Vec::from_iter(holders.map(|(id, _)| *id));
    let remainder = phrase!("harm.card.holders", n = holders.len(), servers = Slot::list(holders.clone()));
    let place = server.map(|server| Place::Entry(server, entry.index));
    Some(HarmCard {
        is_struck: true,
        victim: find_victim(cluster, &entry),
        remainder: (!holders.is_empty()).then(|| remainder.to_string()),
        ..HarmCard::new(&heading, name_entry(&entry), Invariant::CommittedStays, place)
    })
}

/// Returns the server that has lost its copy of a saved entry in this violation, and that entry.
fn find_deleted_copy(cluster: &Cluster, violation: &Violation) -> Option<(ServerId, CommittedEntry)> {
    let (Invariant::CommittedStays, &[server, _]) = (violation.invariant, &violation.servers[..]) else {
        return None;
    };
    let own = log(cluster, server)?;
    let entry = find_saved(cluster, violation.index?)?;
    (entry.index >= own.first_index() && !holds(own, &entry)).then_some((server, entry))
}

fn show_violation(cluster: &Cluster, violation: &Violation, events: &[Event]) -> HarmCard {
    let Violation { invariant, servers, index, .. } = violation;
    let heading = describe(cluster, violation, events);
    let server = servers.first().copied();
    let entry_place = server.zip(*index).map(|(server, index)| Place::Entry(server, index));
    let server_place = server.map(Place::Server);
    let card = |exhibit, place| HarmCard::new(&heading, exhibit, *invariant, place);
    let all_servers = Vec::from_iter(servers.iter().map(ServerId::to_string)).join(" + ");
    match (invariant, &servers[..], *index) {
        (Invariant::Linearizability, ..) => match find_answered_call(cluster, violation, events) {
            Some((client, call)) => {
                let mut exhibit = shown::short_command(&call.operation.command, MAX_EXHIBIT_LETTERS);
                if let Reply::Answered(response, _) = Reply::of(call) {
                    exhibit = format!("{exhibit} → {}", shown::cut(&shown::response(response), 8));
                }
                HarmCard { is_struck: true, ..card(exhibit, Some(Place::Client(client))) }
            }
            None => card("≠".into(), None),
        },
        (Invariant::LogMatching | Invariant::StateMachineSafety, &[a, b], Some(index)) if a != b => {
            card(contrast_entries(cluster, [a, b], index), entry_place)
        }
        (Invariant::LeaderCompleteness, _, Some(index)) if let Some(entry) = find_saved(cluster, index) => {
            HarmCard { is_struck: true, ..card(name_entry(&entry), entry_place) }
        }
        (Invariant::ElectionSafety | Invariant::LoneLease | Invariant::SharedMajorities, [_, ..], _) => {
            card(all_servers, server_place)
        }
        (_, _, Some(index)) if entry_place.is_some() => {
            card(phrase!("harm.card.entry", index = index).to_string(), entry_place)
        }
        _ => card(server.map_or_else(|| "≠".into(), |server| server.to_string()), server_place),
    }
}

/// Says in plain words what an invariant promises.
fn state_promise(invariant: Invariant) -> Phrase {
    match invariant {
        Invariant::ElectionSafety => phrase!("promise.one_leader"),
        Invariant::LeaderAppendOnly => phrase!("promise.append_only"),
        Invariant::LogMatching => phrase!("promise.matching"),
        Invariant::LeaderCompleteness => phrase!("promise.complete"),
        Invariant::StateMachineSafety => phrase!("promise.same_entries"),
        Invariant::CommittedStays => phrase!("promise.stays"),
        Invariant::Monotonic => phrase!("promise.monotonic"),
        Invariant::WellFormed => phrase!("promise.well_formed"),
        Invariant::Linearizability => phrase!("promise.answers"),
        Invariant::TrueRefusals => phrase!("promise.refusals"),
        Invariant::TrueMatches => phrase!("promise.matches"),
        Invariant::LoneLease => phrase!("promise.lease"),
        Invariant::SharedMajorities => phrase!("promise.majorities"),
    }
}

/// Returns the client of a write if it has been answered, and whether the answer was a plain OK.
fn find_victim(cluster: &Cluster, entry: &CommittedEntry) -> Option<(ClientId, bool)> {
    let (client, sequence) = entry.request().filter(|_| is_write(entry))?;
    let call = cluster.clients.get(&ClientId(client))?.call(sequence)?;
    let Reply::Answered(response, _) = Reply::of(call) else { return None };
    Some((ClientId(client), *response == Response::Ok))
}

/// Returns the entry that was saved first at an index; `None` if there is none, or no log has it any more.
fn find_saved(cluster: &Cluster, index: Index) -> Option<CommittedEntry> {
    let term = cluster.committed().term(index)?;
    let mut entries = cluster.machines.values().filter_map(|machine| log_of(machine).get(index));
    let is_saved = |payload| cluster.committed().contains(index, term, Some(payload)) == Some(true);
    let entry = entries.find(|entry| entry.term == term && is_saved(&entry.payload))?;
    Some(CommittedEntry { index, term, payload: entry.payload.clone() })
}

/// Returns the first write, or else the first entry.
fn prefer_write(mut entries: impl Iterator<Item = CommittedEntry> + Clone) -> Option<CommittedEntry> {
    entries.clone().find(is_write).or_else(|| entries.next())
}

fn is_write(entry: &CommittedEntry) -> bool {
    entry_command(&entry.payload).is_some_and(|command| !command.reads_only())
}

fn holds(log: &Log, entry: &CommittedEntry) -> bool {
    log.get(entry.index).is_some_and(|it| it.term == entry.term && it.payload == entry.payload)
}

fn log(cluster: &Cluster, id: ServerId) -> Option<&Log> {
    cluster.machines.get(&id).map(log_of)
}

/// Names an entry as its cell does: by its term and its command.
fn name_entry(entry: &CommittedEntry) -> String {
    let words = match &entry.payload {
        Payload::Configuration(members) => name_members(members),
        payload => match entry_command(payload) {
            Some(command) => shown::abridge_to(&facts::label(&command), MAX_EXHIBIT_LETTERS),
            None => phrase!("harm.card.entry", index = entry.index).to_string(),
        },
    };
    format!("{}  {words}", name_term(entry.term))
}

/// Returns `x = 1 ≠ x = 2` if two servers hold different commands at an index, and otherwise `S1 ≠ S2`.
fn contrast_entries(cluster: &Cluster, [a, b]: [ServerId; 2], index: Index) -> String {
    let name = |id| {
        let command = entry_command(&log(cluster, id)?.get(index)?.payload)?;
        Some(shown::abridge_to(&facts::label(&command), MAX_EXHIBIT_LETTERS / 2))
    };
    match name(a).zip(name(b)).filter(|(one, other)| one != other) {
        Some((one, other)) => format!("{one} ≠ {other}"),
        None => format!("{a} ≠ {b}"),
    }
}

#[cfg(test)]
mod tests;
