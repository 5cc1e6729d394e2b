//! The stage's log: the newest entries of each server, which of them are saved, and the receipts for the last one.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use super::saved::{SavedEntries, Status, highest_index, log_of as log};
use super::sides::sides;
use super::standing::{is_old_leader, outsider_label};
use super::trace;
use crate::raft::configuration::Configuration;
use crate::raft::log::Entry;
use crate::raft::log::{Log, Payload};
use crate::raft::message::Message;
use crate::raft::quorum::majority;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, Packet};
use crate::store::{self, Command, text};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The width of a crown, and what an entry needs beside its label, in characters.
const CROWN_LETTERS: usize = 2;
const PADDING_LETTERS: usize = 3;
/// The characters that "2 receipts, needs 3" takes under the entries that aren't saved.
const WAITING_LETTERS: usize = 13;
/// The numbers of crowns in a row that share one column, and the characters that their count needs.
const MERGED_CROWNS: RangeInclusive<usize> = 3..=99;
const COUNT_LETTERS: usize = 3;
/// The number of bytes of a key that are compared to find its entries.
const MAX_KEY_BYTES: usize = 64;
/// From this number of servers on, equal logs always share a row.
const MIN_GROUPED_SERVERS: usize = 10;

/// The visible part of all logs.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct LogTable {
    /// The columns in sight, oldest first.
    pub columns: Vec<Column>,
    /// The number of entries before and after them.
    pub hidden: (u64, u64),
    pub groups: Vec<LogGroup>,
}

/// One index, or several crowns in a row that look the same in every log.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Column {
    /// The last index, whose entries are drawn.
    pub index: Index,
    /// The number of indexes.
    pub count: u64,
}

/// Logs that don't conflict, on one side of a wall.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct LogGroup {
    pub follows_wall: bool,
    pub rows: Vec<LogLine>,
    /// The number of columns under the brace "saved".
    pub saved: usize,
    /// What the last entry waits for; empty if it is saved.
    pub waiting: String,
}

/// The log of one server, or of several that are equal.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct LogLine {
    pub servers: Vec<ServerId>,
    /// Its role or state; empty for a follower.
    pub role: &'static str,
    /// One for each column.
    pub cells: Vec<LogCell>,
    /// The index of its last entry, if its log ends before the columns.
    pub ends_at: Option<Index>,
    /// Whether the leader has its receipt for the last entry, which isn't saved yet.
    pub has_receipt: bool,
}

#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub enum LogCell {
    Missing,
    InSnapshot,
    /// An entry. The label is `None` for the empty one with which a leader begins.
    Entry {
        term: Term,
        label: Option<String>,
        /// The beginning of the key that it writes or reads; `None` if it has no command.
        key: Option<String>,
        status: Status,
    },
}

/// How much of the logs fits.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Room {
    /// The width of all columns, in characters.
    pub letters: usize,
    /// The number of rows, braces and walls.
    pub rows: usize,
    /// The last index to show; `None` for the newest.
    pub until: Option<Index>,
    /// Whether a lesson's question is open, which "old leader" might answer.
    pub is_quiz: bool,
}

impl LogTable {
    pub fn of(cluster: &Cluster, room: Room) -> LogTable {
        let saved = SavedEntries::of(cluster);
        let members = saved.members();
        let is_shown = |id: &ServerId| members.contains(id) || cluster.machines[id].host.is_some();
        let servers: Vec<ServerId> = cluster.machines.keys().copied().filter(is_shown).collect();
        let end = highest_index(cluster);
        let mut builder = Builder { cluster, saved, columns: Vec::new(), is_quiz: room.is_quiz };
        let last = room.until.map_or(end, |until| until.min(end));
        builder.columns = builder.fit_columns(&servers, last, room.letters);
        let mut sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        sides.iter_mut().for_each(|side| side.retain(is_shown));
        sides.retain(|side| !side.is_empty());
        let sides = if sides.is_empty() { vec![servers.clone()] } else { sides };
        let mut groups = Vec::new();
        for (nth, side) in sides.iter().enumerate() {
            let of_side = without_conflicts(cluster, side).into_iter().enumerate();
            groups.extend(of_side.map(|(within, servers)| builder.group(&servers, nth > 0 && within == 0)));
        }
        let (first, last) = (builder.columns.first(), builder.columns.last());
        let hidden = first.zip(last).map_or((0, 0), |(first, last)| (first.before().0, end.0 - last.index.0));
        let mut table = LogTable { columns: builder.columns, hidden, groups };
        if table.height() > room.rows || servers.len() >= MIN_GROUPED_SERVERS {
            table.groups.iter_mut().for_each(LogGroup::share_rows);
        }
        table
    }

    /// Returns the number of rows, braces and walls.
    pub fn height(&self) -> usize {
        self.groups.iter().map(|group| group.rows.len() + 1 + usize::from(group.follows_wall)).sum()
    }
}

impl Column {
    /// Returns the index before its first.
    fn before(self) -> Index {
        Index(self.index.0 - self.count)
    }
}

/// Divides servers into groups whose logs don't conflict. Each group begins with its most up-to-date log.
fn without_conflicts(cluster: &Cluster, servers: &[ServerId]) -> Vec<Vec<ServerId>> {
    let log = |id: &ServerId| log(&cluster.machines[id]);
    let mut newest_first = servers.to_vec();
    newest_first.sort_by_key(|id| std::cmp::Reverse((log(id).last_term(), log(id).last_index())));
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    for id in newest_first {
        let (index, term) = (log(&id).last_index(), log(&id).last_term());
        let continues = |other: &Log| index < other.prefix.index || other.term(index) == Some(term);
        match groups.iter_mut().find(|group| continues(log(&group[0]))) {
            Some(group) => group.push(id),
            None => groups.push(vec![id]),
        }
    }
    groups
}

struct Builder<'a> {
    cluster: &'a Cluster,
    saved: SavedEntries<'a>,
    columns: Vec<Column>,
    is_quiz: bool,
}

impl Builder<'_> {
    /// Returns the columns up to `last` that fit, and at least one. What every server has compacted is left out.
    fn fit_columns(&self, servers: &[ServerId], last: Index, letters: usize) -> Vec<Column> {
        let machines: Vec<&Machine> = servers.iter().map(|id| &self.cluster.machines[id]).collect();
        let (mut columns, mut used, mut index) = (Vec::new(), 0, last);
        while index.0 > 0 {
            let Some(width) = self.width(&machines, index) else {
                columns.extend(columns.is_empty().then_some(Column { index, count: 1 }));
                break;
            };
            let column = Column { index, count: self.count_crowns(&machines, index) };
            used += width + if column.count > 1 { COUNT_LETTERS } else { 0 };
            let is_unsaved = |machine: &&Machine| {
                log(machine).get(index).is_some_and(|entry| !self.saved.contains(index, entry.term))
            };
            if machines.iter().any(is_unsaved) {
                used = used.max(WAITING_LETTERS);
            }
            if used > letters && !columns.is_empty() {
                break;
            }
            columns.insert(0, column);
            index = column.before();
        }
        columns
    }

    /// Returns the characters that the entries at an index need; `None` if no log has one.
    fn width(&self, machines: &[&Machine], index: Index) -> Option<usize> {
        let mut terms = BTreeSet::new();
        let logs = machines.iter().map(|machine| log(machine));
        let different = logs.filter(|log| log.get(index).is_some_and(|entry| terms.insert(entry.term)));
        let widths = different.map(|log| {
            label(self.cluster, log, index).map_or(CROWN_LETTERS, |label| words::count_letters(&label))
        });
        Some(widths.max()? + PADDING_LETTERS)
    }

    /// Returns the number of indexes that share the column which ends at `last`.
    fn count_crowns(&self, machines: &[&Machine], last: Index) -> u64 {
        // `None` stands for anything but a crown or a missing entry.
        let look = |machine: &Machine, index: Index| match log(machine).get(index) {
            Some(entry) if entry.payload == Payload::Noop => {
                Some(Some(self.status(machine, index, entry.term)))
            }
            None if index > log(machine).prefix.index => Some(None),
            Some(_) | None => None,
        };
        let is_alike = |index: &Index| {
            machines
                .iter()
                .all(|machine| look(machine, *index).is_some_and(|it| Some(it) == look(machine, last)))
        };
        let count = (1..=last.0).rev().map(Index).take(*MERGED_CROWNS.end()).take_while(is_alike).count();
        if MERGED_CROWNS.contains(&count) { count as u64 } else { 1 }
    }

    fn status(&self, machine: &Machine, index: Index, term: Term) -> Status {
        match machine.host.as_ref().is_some_and(|host| index.0 <= host.store.applied()) {
            true => Status::Applied,
            false if self.saved.contains(index, term) => Status::Committed,
            false => Status::Stored,
        }
    }

    fn group(&self, servers: &[ServerId], follows_wall: bool) -> LogGroup {
        let newest = log(&self.cluster.machines[&servers[0]]);
        let is_saved = |index: Index| {
            index <= newest.prefix.index
                || newest.term(index).is_some_and(|term| self.saved.contains(index, term))
        };
        let (waiting, receipts) = match newest.last_index() {
            last if is_saved(last) || !self.columns.iter().any(|column| column.index == last) => {
                (None, Vec::new())
            }
            _ => self.count_receipts(servers, newest),
        };
        let mut rows: Vec<LogLine> = servers.iter().map(|id| self.row(*id, receipts.contains(id))).collect();
        rows.sort_by_key(|row| row.servers[0]);
        let saved = self.columns.iter().take_while(|column| is_saved(column.index)).count();
        LogGroup {
            follows_wall,
            rows,
            saved,
            waiting: waiting.as_ref().map_or_else(String::new, Phrase::to_string),
        }
    }

    /// Returns what the last entry of a group waits for, and the voters whose receipt for it the leader has.
    fn count_receipts(&self, servers: &[ServerId], newest: &Log) -> (Option<Phrase>, Vec<ServerId>) {
        let (index, term) = (newest.last_index(), newest.last_term());
        let leader = servers.iter().find_map(|id| {
            let machine = &self.cluster.machines[id];
            let server = &machine.host.as_ref()?.server;
            let Role::Leader(leader) = &server.role else { return None };
            (server.log.term(index) == Some(term)).then_some((machine, server, leader))
        });
        let Some((machine, server, leader)) = leader else {
            return (Some(phrase!("log.unsaved")), Vec::new());
        };
        if term != server.current_term {
            return (Some(phrase!("log.older_term")), Vec::new());
        }
        let has_receipt = |id: &ServerId| match leader.progress.get(id) {
            Some(progress) => progress.match_index >= index,
            None => *id == server.id && machine.disk.durable.log.term(index) == Some(term),
        };
        // A joint configuration needs both majorities, so the one that lacks more is named.
        let configuration = server.configuration();
        let sets = [&configuration.voters].into_iter().chain(&configuration.outgoing);
        let counts =
            sets.map(|voters| (voters.iter().filter(|id| has_receipt(id)).count(), majority(voters.len())));
        let (n, needed) = counts.max_by_key(|(n, needed)| needed.saturating_sub(*n)).unwrap_or_default();
        let receipts = configuration.all_voters().into_iter().filter(has_receipt).collect();
        // After a change of voters, the leader counts again only at its next receipt.
        let waiting =
            if n < needed { phrase!("log.receipts", n = n, needed = needed) } else { phrase!("log.unsaved") };
        (Some(waiting), receipts)
    }

    fn row(&self, id: ServerId, has_receipt: bool) -> LogLine {
        let machine = &self.cluster.machines[&id];
        let end = log(machine).last_index();
        let ends_before =
            self.columns.first().is_some_and(|first| first.before().0 > 0 && end <= first.before());
        LogLine {
            servers: vec![id],
            role: self.role(id).map_or("", |role| role.text()),
            cells: self.columns.iter().map(|column| self.cell(machine, column.index)).collect(),
            ends_at: ends_before.then_some(end),
            has_receipt,
        }
    }

    fn cell(&self, machine: &Machine, index: Index) -> LogCell {
        let log = log(machine);
        match log.get(index) {
            None if index <= log.prefix.index => LogCell::InSnapshot,
            None => LogCell::Missing,
            Some(entry) => LogCell::Entry {
                term: entry.term,
                label: label(self.cluster, log, index),
                key: command(&entry.payload).map(|command| key_name(command.key())),
                status: self.status(machine, index, entry.term),
            },
        }
    }

    /// Returns the word beside a server's name; `None` for a follower.
    fn role(&self, id: ServerId) -> Option<Phrase> {
        match words::role_in(self.cluster, id) {
            "leader" if !self.is_quiz && is_old_leader(self.cluster, id) => Some(phrase!("label.old_leader")),
            "leader" => Some(phrase!("role.leader")),
            "crashed" => Some(phrase!("log.crashed")),
            "paused" => Some(phrase!("log.paused")),
            "removed" => Some(outsider_label(self.cluster, id)),
            _ => self.saved.configuration().filter(|it| !it.is_voter(id)).map(|_| phrase!("log.new")),
        }
    }
}

impl LogGroup {
    /// Merges the rows that look the same.
    fn share_rows(&mut self) {
        for row in std::mem::take(&mut self.rows) {
            let looks = |row: &LogLine| LogLine { servers: Vec::new(), ..row.clone() };
            match self.rows.iter_mut().find(|other| looks(other) == looks(&row)) {
                Some(other) => other.servers.extend(row.servers),
                None => self.rows.push(row),
            }
        }
    }
}

/// Returns the name by which an entry and a line of the data are matched.
#[doc(hidden)] // internal
pub fn key_name(key: &[u8]) -> String {
    text::escaped(&key[..key.len().min(MAX_KEY_BYTES)])
}

fn command(payload: &Payload) -> Option<Command> {
    let Payload::Command(bytes) = payload else { return None };
    Some(store::decode_command(bytes).ok()?.0.command)
}

/// Returns the words on an entry; `None` for a no-op.
fn label(cluster: &Cluster, own: &Log, index: Index) -> Option<String> {
    let entry = own.get(index)?;
    let label = match &entry.payload {
        Payload::Noop => return None,
        Payload::Command(_) => match command(&entry.payload) {
            Some(command) => trace::label(&command),
            None => words::system_label(&entry.payload)?,
        },
        Payload::Configuration(new) => {
            // A server that joined later doesn't know the first configuration, but its entry must read the same.
            let logs = cluster.machines.values().map(log);
            let same = logs.filter(|other| other.get(index).is_some_and(|it| it.term == entry.term));
            let before = same.map(|other| other.configuration_at(index.previous()).1);
            describe_change(before.max_by_key(|old| old.voters.len())?, new).to_string()
        }
    };
    Some(label)
}

/// Returns each change of members that these messages carry, with the words that it has in the log.
#[doc(hidden)] // internal
pub fn label_changes<'a>(
    cluster: &Cluster,
    packets: impl Iterator<Item = &'a Packet>,
) -> Vec<(Entry, String)> {
    let mut labels = Vec::new();
    for packet in packets {
        let Body::Server(Message::AppendEntries(message)) = &packet.body else { continue };
        let entries = message.entries.iter().zip((message.prev_log_index.0 + 1..).map(Index));
        for (entry, index) in entries.filter(|(entry, _)| matches!(entry.payload, Payload::Configuration(_)))
        {
            let own = cluster.machines.values().map(log).find(|own| own.get(index) == Some(entry));
            labels.extend(own.and_then(|own| label(cluster, own, index)).map(|words| (entry.clone(), words)));
        }
    }
    labels
}

fn describe_change(old: &Configuration, new: &Configuration) -> Phrase {
    let only = |servers: BTreeSet<ServerId>| servers.first().copied().filter(|_| servers.len() == 1);
    let gone = &(&old.voters | &old.learners) - &(&new.voters | &new.learners);
    match (only(&new.voters - &old.voters), only(gone), only(&new.members() - &old.members())) {
        (Some(server), None, _) => phrase!("log.votes", s = server),
        (None, Some(server), None) => phrase!("log.leaves", s = server),
        (None, None, Some(server)) => phrase!("log.joins", s = server),
        _ => phrase!("log.voters", n = new.voters.len()),
    }
}
