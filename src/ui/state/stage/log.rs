//! The stage's log: the newest entries of each server, which of them are saved, and the receipts for the last one.

use std::collections::BTreeSet;

use crate::raft::configuration::Configuration;
use crate::raft::log::{Log, Payload};
use crate::raft::quorum::majority;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::store::{self, Command, text};
use crate::ui::base::label::command_label;
use crate::ui::state::picture::cells::{Status, highest_index, log};
use crate::ui::state::picture::saved::SavedEntries;
use crate::ui::state::picture::sides::sides;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of characters of an entry.
const MAX_LABEL_LETTERS: usize = 16;
/// The width of a crown, and what an entry needs beside its label, in characters.
const CROWN_LETTERS: usize = 2;
const PADDING_LETTERS: usize = 3;
/// From this number of servers on, equal logs always share a row.
const MIN_GROUPED_SERVERS: usize = 10;

/// The visible part of all logs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogTable {
    /// The indexes in sight, oldest first.
    pub columns: Vec<Index>,
    /// The number of entries before and after them.
    pub hidden: (u64, u64),
    pub groups: Vec<LogGroup>,
}

/// Logs that don't conflict, on one side of a wall.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogGroup {
    pub follows_wall: bool,
    pub rows: Vec<LogLine>,
    /// The number of columns under the brace "saved".
    pub saved: usize,
    /// What the last entry waits for; empty if it is saved.
    pub waiting: String,
}

/// The log of one server, or of several that are equal.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogLine {
    pub servers: Vec<ServerId>,
    /// Its role or state; empty for a follower.
    pub role: String,
    /// One for each column.
    pub cells: Vec<LogCell>,
    /// The index of its last entry, if its log ends before the columns.
    pub ends_at: Option<Index>,
    /// Whether the leader has its receipt for the last entry, which isn't saved yet.
    pub has_receipt: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LogCell {
    Missing,
    InSnapshot,
    /// An entry. The label is `None` for the empty one with which a leader begins.
    Entry {
        term: Term,
        label: Option<String>,
        status: Status,
    },
}

/// How much of the logs fits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Room {
    /// The width of all columns, in characters.
    pub letters: usize,
    /// The number of rows, braces and walls.
    pub rows: usize,
    /// The last index to show; `None` for the newest.
    pub until: Option<Index>,
}

impl LogTable {
    pub fn of(cluster: &Cluster, room: Room) -> LogTable {
        let saved = SavedEntries::of(cluster);
        let members = saved.members();
        let is_shown = |id: &ServerId| members.contains(id) || cluster.machines[id].host.is_some();
        let servers: Vec<ServerId> = cluster.machines.keys().copied().filter(is_shown).collect();
        let end = highest_index(cluster);
        let columns =
            fit_columns(cluster, &servers, room.until.map_or(end, |until| until.min(end)), room.letters);
        let mut sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        sides.iter_mut().for_each(|side| side.retain(is_shown));
        sides.retain(|side| !side.is_empty());
        let sides = if sides.is_empty() { vec![servers.clone()] } else { sides };
        let builder = Builder { cluster, saved, columns };
        let mut groups = Vec::new();
        for (nth, side) in sides.iter().enumerate() {
            let of_side = without_conflicts(cluster, side).into_iter().enumerate();
            groups.extend(of_side.map(|(within, servers)| builder.group(&servers, nth > 0 && within == 0)));
        }
        let (first, last) = (builder.columns.first(), builder.columns.last());
        let hidden = first.zip(last).map_or((0, 0), |(first, last)| (first.0 - 1, end.0 - last.0));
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

/// Returns the indexes up to `last` that fit, and at least one. Those that every server has compacted are left out.
fn fit_columns(cluster: &Cluster, servers: &[ServerId], last: Index, letters: usize) -> Vec<Index> {
    let logs: Vec<&Log> = servers.iter().map(|id| log(&cluster.machines[id])).collect();
    let width = |index: Index| {
        let mut terms = BTreeSet::new();
        let different =
            logs.iter().filter(|log| log.get(index).is_some_and(|entry| terms.insert(entry.term)));
        let widths = different
            .map(|log| label(cluster, log, index).map_or(CROWN_LETTERS, |label| label.chars().count()));
        Some(widths.max()? + PADDING_LETTERS)
    };
    let (mut columns, mut used) = (Vec::new(), 0);
    for index in (1..=last.0).rev().map(Index) {
        let Some(width) = width(index) else {
            columns.extend(columns.is_empty().then_some(index));
            break;
        };
        used += width;
        if used > letters && !columns.is_empty() {
            break;
        }
        columns.insert(0, index);
    }
    columns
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
    columns: Vec<Index>,
}

impl Builder<'_> {
    fn group(&self, servers: &[ServerId], follows_wall: bool) -> LogGroup {
        let newest = log(&self.cluster.machines[&servers[0]]);
        let is_saved = |index: Index| {
            index <= newest.prefix.index
                || newest.term(index).is_some_and(|term| self.saved.contains(index, term))
        };
        let (waiting, receipts) = match newest.last_index() {
            last if is_saved(last) || !self.columns.contains(&last) => (None, Vec::new()),
            _ => self.count_receipts(servers, newest),
        };
        let mut rows: Vec<LogLine> = servers.iter().map(|id| self.row(*id, receipts.contains(id))).collect();
        rows.sort_by_key(|row| row.servers[0]);
        let saved = self.columns.iter().take_while(|index| is_saved(**index)).count();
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
        let (log, applied) = (log(machine), machine.host.as_ref().map_or(0, |host| host.store.applied()));
        let cell = |index: &Index| match log.get(*index) {
            None if *index <= log.prefix.index => LogCell::InSnapshot,
            None => LogCell::Missing,
            Some(entry) => {
                let status = match self.saved.contains(*index, entry.term) {
                    _ if index.0 <= applied => Status::Applied,
                    true => Status::Committed,
                    false => Status::Stored,
                };
                LogCell::Entry { term: entry.term, label: label(self.cluster, log, *index), status }
            }
        };
        let role = match words::role_in(self.cluster, id) {
            "leader" => phrase!("role.leader").to_string(),
            "crashed" => phrase!("log.crashed").to_string(),
            "paused" => phrase!("log.paused").to_string(),
            "removed" => phrase!("log.removed").to_string(),
            _ if self.saved.configuration().is_some_and(|it| !it.is_voter(id)) => {
                phrase!("log.new").to_string()
            }
            _ => String::new(),
        };
        let ends_before = self.columns.first().is_some_and(|first| first.0 > 1 && log.last_index() < *first);
        let ends_at = ends_before.then(|| log.last_index());
        LogLine {
            servers: vec![id],
            role,
            cells: self.columns.iter().map(cell).collect(),
            ends_at,
            has_receipt,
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

/// Returns the words on an entry; `None` for a no-op.
fn label(cluster: &Cluster, own: &Log, index: Index) -> Option<String> {
    let entry = own.get(index)?;
    let label = match &entry.payload {
        Payload::Noop => return None,
        Payload::Command(bytes) => match store::decode_command(bytes).ok()?.0.command {
            command @ Command::Set { .. } => command_label(&command),
            command => format!("{} {}", command.name(), text::escaped(command.key())),
        },
        Payload::Configuration(new) => {
            // A server that joined later doesn't know the first configuration, but its entry must read the same.
            let logs = cluster.machines.values().map(log);
            let same = logs.filter(|other| other.get(index).is_some_and(|it| it.term == entry.term));
            let before = same.map(|other| other.configuration_at(index.previous()).1);
            describe_change(before.max_by_key(|old| old.voters.len())?, new).to_string()
        }
    };
    Some(text::cut(label.trim_end(), MAX_LABEL_LETTERS))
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
