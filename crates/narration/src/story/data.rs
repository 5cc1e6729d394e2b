//! What each server's store holds, and whether they agree.
//!
//! A value is listed once, with the servers that hold it. The work doesn't grow with the number of keys: recent keys are
//! read from the end of the log, and only the first few others from the stores. Only while no running server has applied
//! all saved entries, a copy of a store applies them.

mod countdown;
mod difference;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::log::name_servers;
use crate::facts::{SavedEntries, TimeLeft, highest_index, log_of, lost_entries, running_server};
use crate::host::apply_to;
use crate::raft::log::{Log, Payload};
use crate::raft::{Index, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::store::{self, Bytes, Command, Contents, Record, Store, shown};
use crate::words::language::{Phrase, Slot, phrase};
pub use countdown::describe_countdown;
pub(super) use countdown::round_up;
use difference::Excerpt;

/// The number of entries at the end of the log that are read for recent keys and for writes that aren't applied.
const MAX_READ_ENTRIES: usize = 64;
/// The number of saved entries that are applied here, to show values that no running server has yet.
const MAX_UNAPPLIED_ENTRIES: u64 = 512;
/// The number of keys of a store that are compared besides the recent ones.
const MAX_OTHER_KEYS: usize = 64;
/// The number of characters of a value in its line, and when it is opened.
const MAX_VALUE_LETTERS: [usize; 2] = [120, store::MAX_LENGTH];

/// The data of a cluster at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Data {
    pub members: Vec<ServerId>,
    /// The members that have crashed, and so hold no data.
    pub down: Vec<ServerId>,
    /// The members whose logs lack the latest saved write.
    lacking: Vec<ServerId>,
    pub agreement: Agreement,
    pub verdict: String,
    /// Whether a store contradicts another store or the newest log. Unlike the loss of an entry, that can end.
    pub has_conflict: bool,
    pub lines: Vec<DataLine>,
    /// The number of keys in the store that is furthest ahead.
    pub key_count: usize,
    /// Whether there are more lines than fit.
    pub has_more: bool,
}

/// Whether the stores are the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Agreement {
    Agree,
    /// Some have not applied all saved writes.
    Behind,
    /// Two hold other data at the same index, or a committed entry is lost. Both break a guarantee.
    Disagree,
}

/// One value of one key.
#[derive(Clone, Debug, PartialEq)]
pub struct DataLine {
    pub key: Bytes,
    /// The value as text; `None` if the key is gone. Of several long values, only the parts that differ.
    pub value: Option<String>,
    /// Its type, its time to live, and whether it is old.
    pub remark: String,
    /// Whether a line with another value of the key comes before it.
    pub is_old: bool,
    /// Whether its holders have it only because they lag, and [`Sight::names_lag`] leaves saying that to their names.
    pub is_lagging: bool,
    /// Empty if the value is saved, but no running server has applied it.
    pub holders: Vec<ServerId>,
    /// `None` if the value has no time to live.
    pub countdown: Option<TimeLeft>,
}

/// Which lines to list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sight {
    /// The number of lines that fit.
    pub lines: usize,
    /// The number of further lines, to which the reader can scroll.
    pub further_lines: usize,
    /// What the keys must begin with.
    pub prefix: String,
    /// The key whose whole value is shown, if there is one.
    pub opened: Option<Bytes>,
    /// Whether a lesson's question is open. If so, values that are committed but not yet applied aren't shown, because
    /// they could give the answer away.
    pub is_quiz: bool,
    /// Whether the key that was just written comes first, then those whose time is up. Otherwise keys keep their places.
    pub is_latest_first: bool,
    /// The time for the countdowns, if it is later than the cluster's.
    pub now: Time,
    /// The length up to which different values of one key are shown whole. Short values always are.
    pub whole_letters: usize,
    /// Whether the names of an old value's holders say why they have it, in place of the remark "old value".
    pub names_lag: bool,
}

/// The members that are up, with their stores. The one that is furthest ahead comes first.
struct Stores<'a> {
    all: Vec<(ServerId, &'a Store)>,
    /// The data after all saved entries; `None` if a running server has that, or if it isn't shown.
    saved: Option<Store>,
    /// Whether a guarantee is broken. Otherwise equal revisions mean equal values, which saves comparing large ones.
    is_suspect: bool,
}

impl Data {
    /// Summarizes the stores. `is_suspect` says whether the judge has found a broken guarantee.
    pub fn of(cluster: &Cluster, is_suspect: bool, sight: &Sight) -> Data {
        let saved = SavedEntries::of(cluster);
        let members = saved.members();
        let store = |id: &ServerId| Some((*id, &cluster.machines[id].host.as_ref()?.store));
        let mut stores = Stores { all: members.iter().filter_map(store).collect(), saved: None, is_suspect };
        stores.all.sort_by_key(|(_, store)| Reverse(store.applied()));
        let ahead = stores.all.first().map(|(_, store)| *store);
        let has_lost = cluster.has_lost_committed_entry();
        // A wrong answer to a client is no reason to doubt the logs.
        let is_log_sound = !is_suspect || !has_lost && !cluster.rules.are_modified();
        if is_log_sound && !sight.is_quiz && ahead.map_or(0, Store::applied) < saved.last_index().0 {
            stores.saved = apply_saved_entries(cluster, &saved, ahead);
        }
        let down: Vec<ServerId> = members.iter().copied().filter(|id| store(id).is_none()).collect();
        let writes = saved.newest.map_or_else(Vec::new, |log| recent_writes(log, &saved));
        let stray = stores.find_stray_entry(cluster, &saved);
        let is_divided = stores.find_disagreement(cluster).is_some();
        let (agreement, verdict) = match stray {
            Some((id, _)) if has_lost => (Agreement::Disagree, phrase!("data.lost", s = id)),
            Some((id, other)) => (Agreement::Disagree, phrase!("data.stray", s = id, other = other)),
            None if has_lost && !is_divided => {
                (Agreement::Disagree, phrase!("data.lost.entry", n = lost_entries(cluster).len().max(1)))
            }
            None => stores.judge(cluster, &saved, &writes, &down),
        };
        let has_conflict = stray.is_some() || is_divided;
        let (lines, has_more) = stores.lines(cluster, &writes, sight);
        let lacking =
            members.iter().copied().filter(|id| lacks_latest_write(cluster, &saved, &writes, *id)).collect();
        let key_count = stores.saved.as_ref().or(ahead).map_or(0, Store::key_count);
        Data {
            members,
            down,
            lacking,
            agreement,
            verdict: verdict.to_string(),
            has_conflict,
            lines,
            key_count,
            has_more,
        }
    }

    /// Returns whether every member that is up holds a line's value.
    pub fn is_shared(&self, line: &DataLine) -> bool {
        !line.holders.is_empty() && line.holders.len() + self.down.len() == self.members.len()
    }

    /// Names the holders of a value that isn't shared. Servers that lag come in groups, each with the reason; otherwise the
    /// reason is empty.
    pub fn name_holders(&self, line: &DataLine) -> Vec<(String, String)> {
        const MAX_LISTED_HOLDERS: usize = 4;
        let mut groups = Vec::new();
        for is_behind in [false, true].into_iter().filter(|_| !self.is_shared(line)) {
            let is_in_group = |id: &ServerId| (line.is_lagging && self.lacking.contains(id)) == is_behind;
            let servers = Vec::from_iter(line.holders.iter().copied().filter(is_in_group));
            let n = servers.len();
            let names = match n {
                0 => continue,
                1..=MAX_LISTED_HOLDERS => Vec::from_iter(servers.iter().map(ServerId::to_string)).join(", "),
                _ => name_servers(&servers.into_iter().collect()),
            };
            let reason = match (line.is_lagging, is_behind) {
                (false, _) => String::new(),
                (true, false) => phrase!("data.lag.unapplied", n = n).to_string(),
                (true, true) => phrase!("data.lag.behind", n = n).to_string(),
            };
            groups.push((names, reason));
        }
        groups
    }

    /// Returns the keys of the lines, which must stay different when they are shortened.
    pub fn keys(&self) -> Vec<Bytes> {
        self.lines.iter().map(|line| line.key.clone()).collect()
    }

    /// Says of the page's own first write that it is an example.
    pub fn mark_example(&mut self) {
        let (key, value) = super::writes::EXAMPLE;
        let is_example =
            |line: &&mut DataLine| line.key == key.as_bytes() && line.value.as_deref() == Some(value);
        let plain = self.lines.iter_mut().filter(is_example).filter(|line| line.remark.is_empty());
        plain.for_each(|line| line.remark = phrase!("data.example").to_string());
    }
}

/// Returns the data after all saved entries, beginning with the store that is furthest ahead, or with a snapshot.
/// Returns `None` if they are too many, or if no log has them.
fn apply_saved_entries(cluster: &Cluster, saved: &SavedEntries, ahead: Option<&Store>) -> Option<Store> {
    let (log, last) = (saved.newest?, saved.last_index().0);
    let mut store = ahead.cloned().unwrap_or_default();
    let applied = store.applied().max(log.prefix.index.0);
    if last > applied + MAX_UNAPPLIED_ENTRIES {
        return None;
    }
    if store.applied() < applied {
        let mut snapshots =
            cluster.machines.values().filter_map(|machine| machine.disk.durable.snapshot.as_ref());
        store = Store::from_snapshot(&snapshots.find(|snapshot| snapshot.prefix == log.prefix)?.data).ok()?;
    }
    for index in (applied + 1..=last).map(Index) {
        apply_to(log.get(index).filter(|_| saved.is_saved_in(log, index))?, &mut store, index);
    }
    Some(store)
}

/// Returns the latest saved writes, newest first.
fn recent_writes(log: &Log, saved: &SavedEntries) -> Vec<(Index, Command)> {
    let indexes = (1..=saved.last_index().0).rev().take(MAX_READ_ENTRIES).map(Index);
    let indexes = indexes.filter(|index| saved.is_saved_in(log, *index));
    let commands = indexes.filter_map(|index| match &log.get(index)?.payload {
        Payload::Command(bytes) => Some((index, store::decode_command(bytes).ok()?.0.command)),
        Payload::Noop | Payload::Configuration(_) => None,
    });
    commands.filter(|(_, command)| !command.reads_only()).collect()
}

/// Returns whether a server's log lacks the latest of the saved `writes`.
fn lacks_latest_write(
    cluster: &Cluster,
    saved: &SavedEntries,
    writes: &[(Index, Command)],
    id: ServerId,
) -> bool {
    writes.first().is_none_or(|(latest, _)| !saved.is_saved_in(log_of(&cluster.machines[&id]), *latest))
}

/// Describes the stores that are not up to date. For the servers in `lacking`, `lags` has the number of saved writes that
/// their logs lack. For the others, it has the number that they haven't applied.
fn describe_lag(lags: &BTreeMap<ServerId, u64>, lacking: &[ServerId]) -> Phrase {
    let mut named = lags.clone();
    named.retain(|id, _| lacking.is_empty() || lacking.contains(id));
    let most = named.values().copied().max().unwrap_or_default();
    let n = named.len();
    let who = name_or_count(&Vec::from_iter(named.keys().copied()));
    let count = spelled(most);
    let verdict = match (lacking.is_empty(), named.values().all(|lag| *lag == most)) {
        (true, true) => phrase!("data.to_apply", who = who, n = n, count = count, writes = most),
        (true, false) => phrase!("data.to_apply.up_to", who = who, count = count),
        (false, true) => phrase!("data.behind", who = who, n = n, count = count, writes = most),
        (false, false) => phrase!("data.behind.up_to", who = who, count = count),
    };
    let others = Vec::from_iter(lags.keys().copied().filter(|id| !named.contains_key(id)));
    match others.len() {
        0 => verdict,
        n => phrase!("data.behind.and_unapplied", behind = verdict, who = name_or_count(&others), n = n),
    }
}

impl Stores<'_> {
    fn judge(
        &self,
        cluster: &Cluster,
        saved: &SavedEntries,
        writes: &[(Index, Command)],
        down: &[ServerId],
    ) -> (Agreement, Phrase) {
        if let Some((one, other)) = self.find_disagreement(cluster) {
            return (Agreement::Disagree, phrase!("data.disagree", servers = Slot::list([one, other])));
        }
        let Some((_, first)) = self.all.first() else { return (Agreement::Behind, phrase!("data.all_down")) };
        let compacted = saved.newest.map_or(0, |log| log.prefix.index.0);
        let last_unread = saved.last_index().0.saturating_sub(MAX_READ_ENTRIES as u64).max(compacted);
        // A rule that was broken only for a moment can leave a committed entry out of the newest log.
        let last = saved.last_index();
        let has_all = last == Index(0) || saved.newest.is_none_or(|log| saved.is_saved_in(log, last));
        let is_log_sound = has_all
            && !self.is_suspect
            && !cluster.rules.are_modified()
            && !cluster.has_lost_committed_entry();
        let lag = |store: &Store| {
            let unapplied =
                |store: &Store| writes.iter().filter(|(index, _)| index.0 > store.applied()).count() as u64;
            if is_log_sound && store.applied() >= last_unread {
                return unapplied(store);
            }
            // Where the writes can't be read, count revisions instead. An expiry is a revision too.
            unapplied(store).max(first.revision().saturating_sub(store.revision()) + unapplied(first))
        };
        let mut behind: BTreeMap<ServerId, u64> =
            self.all.iter().map(|(id, store)| (*id, lag(store))).filter(|(_, lag)| *lag > 0).collect();
        if behind.is_empty() {
            // Without a write, only an expiry makes a revision.
            let late = self.all.iter().filter(|(_, store)| store.revision() < first.revision());
            let late: Vec<ServerId> = late.map(|(id, _)| *id).collect();
            return match late.len() {
                0 => (Agreement::Agree, self.agreement(cluster, down)),
                n => (Agreement::Behind, phrase!("data.holds_expired", who = name_or_count(&late), n = n)),
            };
        }
        // Beside logs that have the writes, "behind" would seem to contradict the picture. But a server that lacks a write
        // has nothing to apply.
        let lacks_write = |id: &ServerId| lacks_latest_write(cluster, saved, writes, *id);
        let lacking = Vec::from_iter(behind.keys().copied().filter(lacks_write));
        for (id, lag) in behind.iter_mut().filter(|(id, _)| lacking.contains(id)) {
            let log = log_of(&cluster.machines[id]);
            // A log that has one write has all earlier ones too.
            if let Some(missing) = writes.iter().position(|(index, _)| saved.is_saved_in(log, *index)) {
                *lag = missing as u64;
            }
        }
        (Agreement::Behind, describe_lag(&behind, &lacking))
    }

    fn agreement(&self, cluster: &Cluster, down: &[ServerId]) -> Phrase {
        let is_any_paused = self.all.iter().any(|(id, _)| cluster.machines[id].paused);
        let count = spelled(self.all.len() as u64);
        let up = cluster.machines.values().filter(|machine| machine.host.is_some()).count();
        match (&self.all[..], down.is_empty()) {
            ([(_, ahead), ..], _) if ahead.applied() == 0 && highest_index(cluster).0 > 1 => {
                phrase!("data.nothing_applied")
            }
            ([(only, _)], _) if up > 1 => phrase!("data.alone.member", s = *only),
            ([(only, store)], _) if store.key_count() == 0 => phrase!("data.alone.empty", s = *only),
            ([(only, _)], true) => phrase!("data.alone.copy", s = *only),
            ([(only, _)], false) => phrase!("data.alone", s = *only),
            ([_, _], true) => phrase!("data.agree.both"),
            (_, true) => phrase!("data.agree", count = count),
            (_, false) if up > self.all.len() => phrase!("data.agree.members", count = count),
            (_, false) if is_any_paused || self.all.len() == 2 => phrase!("data.agree.up", count = count),
            (_, false) => phrase!("data.agree.running", count = count),
        }
    }

    /// Returns a server that has applied an entry which the newest log lacks, and the server with that log. That takes a
    /// broken rule. A leader that has yet to write in its term counts as the newest too.
    fn find_stray_entry(&self, cluster: &Cluster, saved: &SavedEntries) -> Option<(ServerId, ServerId)> {
        let newest = saved.newest.filter(|_| self.is_suspect && self.find_disagreement(cluster).is_none())?;
        let leader = cluster.leader().and_then(|id| running_server(cluster, id));
        let newest =
            leader.filter(|it| it.current_term > newest.last_term()).map_or(newest, |leader| &leader.log);
        let has_lost = |(id, store): &&(ServerId, &Store)| {
            let (index, own) = (Index(store.applied()), log_of(&cluster.machines[id]));
            index >= newest.prefix.index.max(own.prefix.index)
                && (own.term(index) != newest.term(index) || index > newest.last_index())
                && store.key_count() > 0
        };
        let (other, _) = cluster.machines.iter().find(|(_, it)| std::ptr::eq(log_of(it), newest))?;
        self.all.iter().find(has_lost).map(|(id, _)| (*id, *other))
    }

    fn find_disagreement(&self, cluster: &Cluster) -> Option<(ServerId, ServerId)> {
        // Stores that have made the same number of changes must be equal too, even if one has applied further no-ops.
        // A store that has applied a lost write has made one change more, so its number says nothing if it only lags.
        let is_only_late = |[(ahead, _), (behind, store)]: [(ServerId, &Store); 2]| {
            let [ahead, behind] =
                [ahead, behind].map(|id| log_of(&cluster.machines[&id]).term(Index(store.applied())));
            !lost_entries(cluster).is_empty() && (ahead.is_none() || ahead == behind)
        };
        let are_level = |pair @ [(_, one), (_, other)]: [(ServerId, &Store); 2]| {
            one.applied() == other.applied() || one.revision() == other.revision() && !is_only_late(pair)
        };
        let differ = |pair: &&[(ServerId, &Store)]| {
            let [one, other] =
                [pair[0].1, pair[1].1].map(|store| store.records().map(|(key, it)| (key, &it.value)));
            self.is_suspect && are_level([pair[0], pair[1]]) && !one.eq(other)
        };
        self.all.windows(2).find(differ).map(|pair| (pair[0].0, pair[1].0))
    }

    /// Returns the lines that fit, and whether there are more. Keys that differ are chosen first, then the most recently
    /// written. New keys are listed on top, and then keep their place, unless the latest is to come first.
    fn lines(&self, cluster: &Cluster, writes: &[(Index, Command)], sight: &Sight) -> (Vec<DataLine>, bool) {
        let (prefix, all) = (sight.prefix.as_bytes(), sight.lines + sight.further_lines);
        // The first and the last index at which each key was recently written; zero if it wasn't.
        let mut keys: BTreeMap<&[u8], (u64, u64)> = BTreeMap::new();
        for (index, command) in writes {
            for key in command.keys().into_iter().filter(|key| key.starts_with(prefix)) {
                keys.entry(key).or_insert((index.0, index.0)).0 = index.0;
            }
        }
        let ends = self.all.first().into_iter().chain(self.all.last()).map(|(_, store)| *store);
        for store in ends.chain(&self.saved) {
            for (key, _) in store.records_with_prefix(prefix).take(MAX_OTHER_KEYS.max(all + 1)) {
                keys.entry(key).or_default();
            }
        }
        let mut keys: Vec<_> =
            keys.into_iter().map(|(key, written)| (key, written, self.versions(key))).collect();
        keys.retain(|(_, _, versions)| versions.iter().any(|version| version.record.is_some()));
        let applied = self.all.first().map_or(0, |(_, store)| store.applied());
        let is_overdue = |version: &Version| {
            let time_left =
                version.record.and_then(|it| Some(TimeLeft::of(cluster, it.deadline?, cluster.now)));
            time_left.is_some_and(|it| !matches!(it, TimeLeft::Until(_)))
        };
        keys.sort_by_key(|(_, (_, last), versions)| {
            let is_changing = sight.is_latest_first && (*last >= applied || versions.iter().any(is_overdue));
            // A snapshot replaces the writes, but the keys keep their revisions.
            let revision = versions.iter().find_map(|version| Some(version.record?.revision));
            (!is_changing, !is_changing && versions.len() == 1, Reverse(*last), Reverse(revision))
        });
        let (mut chosen, mut count, mut has_more) = (Vec::new(), 0, false);
        for (key, (first, _), versions) in keys {
            has_more |= count >= sight.lines;
            if count >= all {
                break;
            }
            let mut lines = lines_of(cluster, key, versions, writes, sight);
            has_more |= count + lines.len() > sight.lines;
            lines.truncate(all - count);
            // Further lines keep the order in which they are chosen, so that scrolling only appends to them.
            let place = (count.max(sight.lines.saturating_sub(1)), Reverse(first));
            count += lines.len();
            chosen.push((place, key, lines));
        }
        if !sight.is_latest_first {
            chosen.sort_by_key(|(place, key, _)| (*place, *key));
        }
        (chosen.into_iter().flat_map(|(_, _, lines)| lines).collect(), has_more)
    }

    /// Returns the different values of a key, newest first.
    fn versions(&self, key: &[u8]) -> Vec<Version<'_>> {
        let is_same = |one: Option<&Record>, other: Option<&Record>| match one.zip(other) {
            Some((one, other)) if !self.is_suspect && one.revision == other.revision => true,
            Some((one, other)) => one.deadline == other.deadline && one.value == other.value,
            None => one.is_none() && other.is_none(),
        };
        let mut versions: Vec<Version> = Vec::new();
        if let Some(store) = &self.saved {
            versions.push(Version { record: store.get(key), store, holders: Vec::new() });
        }
        for (id, store) in &self.all {
            let record = store.get(key);
            match versions.iter_mut().find(|version| is_same(version.record, record)) {
                Some(version) => version.holders.push(*id),
                None => versions.push(Version { record, store, holders: vec![*id] }),
            }
        }
        versions.iter_mut().for_each(|version| version.holders.sort());
        versions
    }
}

/// A key's value on some servers.
struct Version<'a> {
    /// `None` if they don't have the key.
    record: Option<&'a Record>,
    /// The store that is furthest ahead among theirs.
    store: &'a Store,
    holders: Vec<ServerId>,
}

/// Returns whether the last write of a key that a server has applied is a lost entry.
fn holds_lost_write(cluster: &Cluster, id: ServerId, key: &[u8]) -> bool {
    let machine = &cluster.machines[&id];
    let applied = machine.host.as_ref().map_or(0, |host| host.store.applied());
    let is_applied_write = |index: Index, term, payload: &Payload| {
        let Payload::Command(bytes) = payload else { return false };
        let Ok((request, _)) = store::decode_command(bytes) else { return false };
        let writes_key =
            !request.command.reads_only() && request.command.keys().into_iter().any(|it| it == key);
        writes_key && cluster.committed().is_applied_entry(id, index, term, payload)
    };
    for index in (1..=applied).rev().take(MAX_READ_ENTRIES).map(Index) {
        if lost_entries(cluster)
            .iter()
            .any(|it| it.index == index && is_applied_write(index, it.term, &it.payload))
        {
            return true;
        }
        if log_of(machine).get(index).is_none_or(|it| is_applied_write(index, it.term, &it.payload)) {
            return false;
        }
    }
    false
}

/// Returns whether a server has only applied saved entries that the server `ahead` has applied too. With a rule off, its
/// values may instead be newer, or never have been saved.
fn only_lags(cluster: &Cluster, id: ServerId, ahead: ServerId) -> bool {
    let record = cluster.committed();
    let applied = cluster.machines[&id].host.as_ref().map_or(0, |host| host.store.applied());
    let is_shared = |index: Index| {
        log_of(&cluster.machines[&ahead]).get(index).is_none_or(|entry| {
            let is_applied = |id| record.is_applied_entry(id, index, entry.term, &entry.payload);
            record.contains(index, entry.term, Some(&entry.payload)) == Some(true)
                && is_applied(id)
                && is_applied(ahead)
        })
    };
    (1..=applied).rev().take(MAX_READ_ENTRIES).map(Index).all(is_shared)
}

/// Returns a line for each value. Servers that don't have the key yet need none.
fn lines_of(
    cluster: &Cluster,
    key: &[u8],
    versions: Vec<Version>,
    writes: &[(Index, Command)],
    sight: &Sight,
) -> Vec<DataLine> {
    let is_opened = sight.opened.as_deref() == Some(key);
    let now = sight.now.max(cluster.now);
    let writes = if versions.len() > 1 { list_writes_of(key, writes) } else { Vec::new() };
    let records: Vec<&Record> = versions.iter().filter_map(|version| version.record).collect();
    let values: Vec<&Contents> = records.iter().map(|record| &record.value).collect();
    let newest = versions.first().map(|version| version.store.applied());
    let is_lost = |holders: &[ServerId]| {
        !lost_entries(cluster).is_empty()
            && !holders.is_empty()
            && holders.iter().all(|id| holds_lost_write(cluster, *id, key))
    };
    let is_sound = !cluster.committed().is_suspect() && !cluster.rules.are_modified();
    let ahead = versions.first().and_then(|version| version.holders.first().copied()).filter(|_| !is_sound);
    let is_outdated = |Version { store, holders, .. }: &Version| {
        Some(store.applied()) != newest
            && !is_lost(holders)
            && ahead.is_none_or(|ahead| holders.iter().all(|id| only_lags(cluster, *id, ahead)))
    };
    // The newest store has removed a key only if it once had the other stores' values. With a rule off, it may not have.
    let is_removal = versions.iter().skip(1).all(is_outdated);
    let mut lines: Vec<DataLine> = Vec::new();
    for (nth, version) in versions.into_iter().enumerate() {
        if version.record.is_none() && (nth > 0 || !is_removal) {
            continue;
        }
        let is_outdated = is_outdated(&version);
        let Version { record, store, holders } = version;
        let repeats_value = record.is_some_and(|own| {
            records.iter().take_while(|it| !std::ptr::eq(**it, own)).any(|it| it.value == own.value)
        });
        let is_lagging = is_outdated && sight.names_lag && !sight.is_quiz;
        let age = match nth {
            _ if is_lost(&holders) && record.is_some() => Some(phrase!("data.lost.value")),
            0 if record.is_none() && has_expired(store, key, &records, &writes) => {
                Some(phrase!("data.expired"))
            }
            0 => record.is_none().then(|| phrase!("data.deleted")),
            _ if repeats_value && !is_lagging && !sight.is_quiz => Some(phrase!("data.other.deadline")),
            _ if !is_outdated => (!lines.is_empty()).then(|| phrase!("data.other")),
            _ => (!sight.is_quiz && !is_lagging).then(|| phrase!("data.old")),
        };
        let wait = holders.is_empty().then(|| phrase!("data.only_saved"));
        let kind = record.and_then(|record| kind(&record.value));
        let countdown = record.and_then(|record| Some(TimeLeft::of(cluster, record.deadline?, now)));
        let time = countdown.map(|countdown| match nth == 0 || matches!(countdown, TimeLeft::Until(_)) {
            true => describe_countdown(countdown, now),
            // An old value only waits for its servers to catch up.
            false => phrase!("data.time_up"),
        });
        let is_counting = matches!(countdown, Some(TimeLeft::Until(_)));
        let stall = is_counting.then(|| crate::facts::find_stalled_log_time(cluster)).flatten();
        let stall = stall.map(|(_, lead)| phrase!("data.log_time", span = round_up(lead)));
        let mut value = record.map(|record| print(&record.value, MAX_VALUE_LETTERS[usize::from(is_opened)]));
        let mut lack = None;
        if let Some(record) = record.filter(|_| values.len() > 1 && !is_opened) {
            let Excerpt { text, lacking } = Excerpt::of(&record.value, &values, &writes, sight.whole_letters);
            value = Some(text);
            lack = (!lacking.is_empty()).then(|| phrase!("data.without", names = Slot::list(&lacking)));
        }
        let remark: Vec<String> =
            [lack, age, wait, kind, time, stall].iter().flatten().map(Phrase::to_string).collect();
        let is_old = !lines.is_empty();
        lines.push(DataLine {
            key: key.to_vec(),
            value,
            remark: remark.join(", "),
            is_old,
            is_lagging,
            holders,
            countdown,
        });
    }
    lines
}

fn kind(value: &Contents) -> Option<Phrase> {
    match value {
        Contents::String(_) => None,
        Contents::Hash(fields) => Some(phrase!("data.hash", n = fields.len())),
        Contents::Set(members) => Some(phrase!("data.set", n = members.len())),
    }
}

/// Returns the writes of one key, newest first, including those within a `MULTI`.
fn list_writes_of<'a>(key: &[u8], writes: &'a [(Index, Command)]) -> Vec<&'a Command> {
    let parts = writes.iter().flat_map(|(_, command)| command.parts().iter().rev());
    parts.filter(|part| !part.reads_only() && part.keys().into_iter().any(|it| it == key)).collect()
}

/// Returns whether a store lacks a key because its time was up. `older` are the key's records in other stores.
fn has_expired(store: &Store, key: &[u8], older: &[&Record], writes: &[&Command]) -> bool {
    let deadline = match store.history(key).into_iter().rev().find_map(|(_, record)| record) {
        Some(last) => last.deadline,
        None => older.first().and_then(|record| record.deadline),
    };
    let is_deleted =
        matches!(writes.first(), Some(Command::Del { .. } | Command::DelEx { .. } | Command::GetDel { .. }));
    !is_deleted && deadline.is_some_and(|deadline| deadline <= store.clock())
}

/// Names the first values in a server's snapshot, or the size of a snapshot that is too large to decode for every picture.
pub(super) fn describe_snapshot(machine: &Machine) -> String {
    const MAX_DECODED_BYTES: usize = 1_000;
    const MAX_NAMED_KEYS: usize = 3;
    const MAX_LETTERS: usize = 40;
    let snapshot = machine.host.as_ref().map_or(&machine.disk.durable.snapshot, |host| &host.server.snapshot);
    let Some(data) = snapshot.as_ref().map(|it| &it.data) else { return String::new() };
    if data.len() > MAX_DECODED_BYTES {
        return format!("{} kB", data.len() / 1_000);
    }
    let store = Store::from_snapshot(data).unwrap_or_default();
    let mut records = store.records();
    let mut parts = Vec::new();
    for (key, record) in records.by_ref().take(MAX_NAMED_KEYS) {
        parts.push(format!("{} = {}", shown::whole(key), print(&record.value, MAX_LETTERS)));
    }
    parts.extend(records.next().map(|_| "…".into()));
    shown::abridge(&parts.join(", "), &|words| words.chars().count() <= MAX_LETTERS).unwrap_or_default()
}

/// Prints the beginning of a value, without reading the rest.
fn print(value: &Contents, max_letters: usize) -> String {
    let begin = |bytes: &Bytes| shown::value(bytes, max_letters + 1);
    let items: Box<dyn Iterator<Item = String>> = match value {
        Contents::String(bytes) => Box::new([begin(bytes)].into_iter()),
        Contents::Hash(fields) => {
            Box::new(fields.iter().map(|(name, it)| format!("{} → {}", begin(name), begin(it))))
        }
        Contents::Set(members) => Box::new(members.names().map(begin)),
    };
    let mut printed = String::new();
    for item in items {
        printed += &format!("{}{item}", if printed.is_empty() { "" } else { ", " });
        if printed.len() > 4 * max_letters {
            break;
        }
    }
    shown::cut(&printed, max_letters)
}

fn name_or_count(servers: &[ServerId]) -> Slot {
    if servers.len() <= 2 { Slot::list(servers) } else { phrase!("count.servers", n = servers.len()).into() }
}

/// Writes a small number as a word.
fn spelled(number: u64) -> Slot {
    Slot::Phrase(match number {
        1 => phrase!("number.1"),
        2 => phrase!("number.2"),
        3 => phrase!("number.3"),
        4 => phrase!("number.4"),
        5 => phrase!("number.5"),
        6 => phrase!("number.6"),
        7 => phrase!("number.7"),
        8 => phrase!("number.8"),
        9 => phrase!("number.9"),
        _ => return Slot::Number(number),
    })
}
