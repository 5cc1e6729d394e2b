//! What is written on an entry.

use std::collections::BTreeSet;

use crate::facts::log_of as log;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Body, Packet};
use crate::store::{self, Bytes, Command, shown, text};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of bytes of a key that are compared to find its entries.
const MAX_KEY_BYTES: usize = 64;
/// The number of characters of a command on an entry, unless there is room to spare, and beside a count on the ring.
pub(super) const USUAL_LETTERS: usize = 16;
const MAX_RING_LETTERS: usize = 12;
/// The number of entries before and after an entry from whose keys its own key stays different.
const MAX_NEIGHBOURS: u64 = 8;
/// The number of entries at the beginning of a log that are searched for placeholders.
const MAX_SEARCHED_ENTRIES: usize = 16;

#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub enum Label {
    /// Nothing but the term: a placeholder, or several entries.
    Blank,
    /// The empty entry with which a leader begins.
    Crown,
    Words(String),
}

impl Label {
    pub(super) fn is_shortened(&self) -> bool {
        matches!(self, Label::Words(words) if words.contains('…'))
    }
}

/// Returns the name by which an entry and a line of the data are matched.
#[doc(hidden)] // internal
pub fn key_name(key: &[u8]) -> String {
    text::escaped(&key[..key.len().min(MAX_KEY_BYTES)])
}

pub(super) fn key_of(payload: &Payload) -> Option<String> {
    command(payload).map(|command| key_name(command.key()))
}

/// Names a client's command without regard to other keys; `None` for any other entry.
pub(super) fn name_command(payload: &Payload) -> Option<String> {
    command(payload).map(|command| shown::label(&command, USUAL_LETTERS, &[]))
}

fn command(payload: &Payload) -> Option<Command> {
    let Payload::Command(bytes) = payload else { return None };
    Some(store::decode_command(bytes).ok()?.0.command)
}

/// Returns whether a log has empty entries that no election explains. `given S1 log=1,1` writes such entries, where
/// only the terms matter.
pub(super) fn has_placeholders(log: &Log) -> bool {
    let mut entries = log.iter().take(MAX_SEARCHED_ENTRIES);
    entries.any(|(index, it)| it.payload == Payload::Noop && log.term(index.previous()) == Some(it.term))
}

/// Returns the label of the entry at an index.
pub(crate) fn label(cluster: &Cluster, own: &Log, index: Index, has_paper_words: bool) -> Label {
    let label = label_within(cluster, own, index, has_paper_words, USUAL_LETTERS, &[]);
    match label.is_shortened() {
        true => {
            label_within(cluster, own, index, has_paper_words, USUAL_LETTERS, &list_keys_around(own, index))
        }
        false => label,
    }
}

fn list_keys_around(own: &Log, index: Index) -> Vec<Bytes> {
    let indexes = index.0.saturating_sub(MAX_NEIGHBOURS).max(1)..=index.0 + MAX_NEIGHBOURS;
    indexes.filter_map(|index| key_at(own, Index(index))).collect()
}

/// Returns the key of the client's command at an index; `None` for any other entry.
pub(super) fn key_at(own: &Log, index: Index) -> Option<Bytes> {
    Some(command(&own.get(index)?.payload)?.key().to_vec())
}

/// Like [`label`]. A command gets at most this many letters, and its key stays different from `keys`.
pub(super) fn label_within(
    cluster: &Cluster,
    own: &Log,
    index: Index,
    has_paper_words: bool,
    letters: usize,
    keys: &[Bytes],
) -> Label {
    let Some(entry) = own.get(index) else { return Label::Blank };
    let words = match &entry.payload {
        Payload::Noop => return Label::Crown,
        Payload::Command(_) => match command(&entry.payload) {
            Some(command) => Some(shown::label(&command, letters, keys)),
            None => words::system_label(&entry.payload),
        },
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

/// Returns the words of the client's command at an index; `None` for any other entry.
pub(in crate::story) fn command_label(own: &Log, index: Index) -> Option<String> {
    command(&own.get(index)?.payload)
        .map(|command| shown::label(&command, MAX_RING_LETTERS, &list_keys_around(own, index)))
}

/// Returns the labels that depend on the log, for the entries that these messages carry: those of configurations, and
/// those of writes whose keys are shortened.
#[doc(hidden)] // internal
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn label_changes<'a>(
    cluster: &Cluster,
    packets: impl Iterator<Item = &'a Packet>,
    has_paper_words: bool,
) -> Vec<(Entry, String)> {
    let mut labels = Vec::new();
    for packet in packets {
        let Body::Server(Message::AppendEntries(message)) = &packet.body else { continue };
        if let [entry] = &message.entries[..] {
            labels.extend(
                label_long_write(cluster, entry, message.prev_log_index.next())
                    .map(|words| (entry.clone(), words)),
            );
        }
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

/// Returns a write's label on a message; `None` if its key is too short to need the other keys in the log.
fn label_long_write(cluster: &Cluster, entry: &Entry, index: Index) -> Option<String> {
    let write = command(&entry.payload).filter(|it| it.key().len() > 2 * MAX_RING_LETTERS / 3)?;
    let own = cluster.machines.values().map(log).find(|own| own.get(index) == Some(entry))?;
    Some(
        shown::label(&write, MAX_RING_LETTERS + "  ".len(), &list_keys_around(own, index))
            .replacen(" = ", "=", 1),
    )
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
#[doc(hidden)] // internal
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn name_members(Configuration { voters, outgoing, learners }: &Configuration) -> String {
    let old = outgoing.as_ref().map(|old| format!("{} → ", name_servers(old))).unwrap_or_default();
    let learners = if learners.is_empty() { String::new() } else { format!(" ({})", name_servers(learners)) };
    format!("{old}{}{learners}", name_servers(voters))
}

/// Names servers in few characters: `S1–3,5`.
pub(in crate::story) fn name_servers(servers: &BTreeSet<ServerId>) -> String {
    let ids: Vec<u16> = servers.iter().map(|id| id.0).collect();
    let ranges = ids.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, _, .., last] => format!("{first}–{last}"),
        few => few.iter().map(u16::to_string).collect::<Vec<_>>().join(","),
    });
    format!("S{}", ranges.collect::<Vec<_>>().join(","))
}
