//! What is written on an entry.

use std::collections::BTreeSet;

use crate::facts::log_of as log;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Body, Packet};
use crate::store::{self, Command, shown, text};
use crate::story::effects::label_expiry;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of bytes of a key that are compared to find its entries.
const MAX_KEY_BYTES: usize = 64;
/// The number of characters of a command beside a count on the ring.
const MAX_RING_LETTERS: usize = 16;
/// The number of entries at the beginning of a log that are searched for placeholders.
const MAX_SEARCHED_ENTRIES: usize = 16;

#[derive(Clone, Debug, PartialEq)]
pub enum Label {
    /// Nothing but the term.
    Blank,
    /// The empty entry with which a leader begins.
    Flag,
    Words(String),
}

/// Returns the name by which an entry and a line of the data are matched.
pub fn key_name(key: &[u8]) -> String {
    text::escaped(&key[..key.len().min(MAX_KEY_BYTES)])
}

pub(super) fn key_of(payload: &Payload) -> Option<String> {
    command(payload).map(|command| key_name(command.key()))
}

/// Prints a client's whole command; `None` for any other entry.
pub(super) fn name_command(payload: &Payload) -> Option<String> {
    command(payload).map(|command| shown::name(&command))
}

/// Returns a client's command; `None` for any other entry.
pub fn command(payload: &Payload) -> Option<Command> {
    let Payload::Command(bytes) = payload else { return None };
    Some(store::decode_command(bytes).ok()?.0.command)
}

/// Returns whether a log has empty entries that no election explains. `given S1 log=1,1` writes such entries, where
/// only the terms matter.
pub(super) fn has_placeholders(log: &Log) -> bool {
    let mut entries = log.iter().take(MAX_SEARCHED_ENTRIES);
    entries.any(|(index, it)| it.payload == Payload::Noop && log.term(index.previous()) == Some(it.term))
}

/// Returns the whole label of the entry at an index.
pub(crate) fn label(cluster: &Cluster, own: &Log, index: Index, has_paper_words: bool) -> Label {
    let Some(entry) = own.get(index) else { return Label::Blank };
    let words = match &entry.payload {
        Payload::Noop => return Label::Flag,
        Payload::Command(_) => name_command(&entry.payload)
            .or_else(|| label_expiry(cluster, index, entry))
            .or_else(|| words::system_label(&entry.payload)),
        Payload::Configuration(new) if has_paper_words && new.is_joint() => Some("C_old,new".into()),
        Payload::Configuration(_)
            if has_paper_words && own.configuration_at(index.previous()).1.is_joint() =>
        {
            Some("C_new".into())
        }
        Payload::Configuration(new) => {
            // A server that joined later doesn't know the first configuration, but its entry must read the same.
            let logs = cluster.machines.values().map(log).filter(|_| !has_paper_words);
            let same = logs.filter(|other| other.get(index).is_some_and(|it| it.term == entry.term));
            let before = same.map(|other| other.configuration_at(index.previous()).1);
            let change = before.max_by_key(|old| old.voters.len()).and_then(|old| describe_change(old, new));
            Some(change.map_or_else(|| name_members(new), |change| change.to_string()))
        }
    };
    words.map_or(Label::Blank, Label::Words)
}

/// Returns the client's command at an index, for a count on the ring; `None` for any other entry, or if the command is
/// too long. The count then names the entry by its index.
pub(in crate::story) fn command_label(own: &Log, index: Index) -> Option<String> {
    name_command(&own.get(index)?.payload).filter(|name| words::count_letters(name) <= MAX_RING_LETTERS)
}

/// Returns the labels of the configurations that these messages carry, which depend on the entries before them.
pub fn label_changes<'a>(
    cluster: &Cluster,
    packets: impl Iterator<Item = &'a Packet>,
    has_paper_words: bool,
) -> Vec<(Entry, String)> {
    let mut labels = Vec::new();
    for packet in packets {
        let Body::Server(Message::AppendEntries(message)) = &packet.body else { continue };
        let entries = message.entries.iter().zip((message.prev_log_index.0 + 1..).map(Index));
        for (entry, index) in entries.filter(|(entry, _)| matches!(entry.payload, Payload::Configuration(_)))
        {
            let own = cluster.machines.values().map(log).find(|own| own.get(index) == Some(entry));
            if let Some(Label::Words(words)) = own.map(|own| label(cluster, own, index, has_paper_words)) {
                labels.push((entry.clone(), words));
            }
        }
    }
    labels
}

/// Describes a change that concerns one server; `None` for any other.
fn describe_change(old: &Configuration, new: &Configuration) -> Option<Phrase> {
    let only = |servers: BTreeSet<ServerId>| servers.first().copied().filter(|_| servers.len() == 1);
    let (voters, gone) = (&new.voters - &old.voters, &old.members() - &new.members());
    let joined = &new.members() - &old.members();
    match (voters.len(), gone.len()) {
        _ if new.is_joint() => None,
        (1, 0) => only(voters).map(|server| phrase!("log.votes", s = server)),
        (0, 1) if joined.is_empty() => only(gone).map(|server| phrase!("log.leaves", s = server)),
        (0, 0) => only(joined).map(|server| phrase!("log.joins", s = server)),
        _ => None,
    }
}

/// Names a configuration's members: `S1–3`, with a learner `S1–3 (S4)`, or in a joint change `S1–3 → S3–5`.
pub fn name_members(Configuration { voters, outgoing, learners }: &Configuration) -> String {
    let old = outgoing.as_ref().map(|old| format!("{} → ", name_servers(old))).unwrap_or_default();
    let learners = if learners.is_empty() { String::new() } else { format!(" ({})", name_servers(learners)) };
    format!("{old}{}{learners}", name_servers(voters))
}

/// Names servers in few characters: `S1–3,5`.
pub(crate) fn name_servers(servers: &BTreeSet<ServerId>) -> String {
    let ids: Vec<u16> = servers.iter().map(|id| id.0).collect();
    let ranges = ids.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, _, .., last] => format!("{first}–{last}"),
        few => few.iter().map(u16::to_string).collect::<Vec<_>>().join(","),
    });
    format!("S{}", ranges.collect::<Vec<_>>().join(","))
}
