//! Snapshots: compaction, and InstallSnapshot in chunks (§7, Figure 13, D 5).
//!
//! A snapshot stands for a prefix of the log: the state machine's state, the last index and term it
//! covers, and the configuration there. A follower that needs entries which the leader has compacted
//! gets the snapshot instead.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::log::{Log, Prefix};
use super::message::{InstallSnapshot, InstallSnapshotReply, Message};
use super::note::{ChangeRefusal, CommittedBy, Note};
use super::observation::{Check, Followup, NONE};
use super::rules::Rule;
use super::server::{Effect, Role, Server, Snapshot, SnapshotWrite};
use super::step_context::StepContext;
use super::{Index, ServerId, Term, Time};

/// A partly received snapshot.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Incoming {
    /// The term of the leader that sends it.
    term: Term,
    last_included_index: Index,
    last_included_term: Term,
    #[serde(with = "super::bulk_bytes")]
    bytes: Vec<u8>,
}

/// How long a follower may be silent, in maximum election timeouts, before the leader stops keeping entries for it.
const MAX_SILENT_TIMEOUTS: u64 = 2;
/// The maximum number of compacted entries that a leader keeps for followers that lag.
const MAX_COMPACTED: u64 = 10_000;

/// How many replies in a row with a lower offset are ignored as late. After that, the leader assumes that the
/// follower has restarted and lost its chunks.
const MAX_LATE_OFFSETS: u8 = 2;

// Taking and sending snapshots.
impl Server {
    /// Replaces the log up to the applied index with a snapshot. With `keeps_entries`, a leader keeps in memory the
    /// entries that responsive followers still need.
    pub(super) fn compact(
        &mut self,
        applied: Index,
        data: Arc<[u8]>,
        keeps_entries: bool,
        context: &mut StepContext,
    ) {
        let label = if self.rules.keep(Rule::CompactAppliedOnly) { applied } else { self.log.last_index() };
        let term = self.log.term(label).filter(|_| label > self.log.prefix.index);
        context.check(Check::HasEntriesToCompact, term.is_some(), [label.0, self.log.prefix.index.0]);
        let Some(term) = term else {
            context.note(Note::ChangeRefused { why: ChangeRefusal::NothingToCompact });
            return;
        };
        let configuration = self.log.configuration_at(label).1.clone();
        let prefix = Prefix { index: label, term, configuration };
        if keeps_entries {
            self.keep_for_followers(label, context.now);
        } else {
            self.forget_compacted();
        }
        self.put_snapshot(Arc::new(Snapshot { prefix, data }), true, context);
        context.note(Note::Compacted { index: label });
    }

    fn put_snapshot(&mut self, snapshot: Arc<Snapshot>, keeps_log: bool, context: &mut StepContext) {
        let prefix = snapshot.prefix.clone();
        context.observe(Followup::PutSnapshot { index: prefix.index, term: prefix.term, keeps_log });
        if keeps_log {
            self.log.compact(prefix);
            self.stable = self.stable.max(self.log.prefix.index);
        } else {
            self.log = Log::after(prefix);
            self.stable = self.log.prefix.index;
        }
        let (index, configuration) = self.log.configuration_at(self.log.last_index());
        self.configuration = (index, configuration.clone());
        self.snapshot = Some(snapshot.clone());
        context.snapshot = Some(SnapshotWrite { snapshot, keeps_log, with_state: true });
    }

    /// Keeps compacted entries up to `index` in the leader's memory for responsive followers. That saves sending a
    /// snapshot to a follower that lags a little or has just installed an older one.
    fn keep_for_followers(&mut self, index: Index, now: Time) {
        let Role::Leader(leader) = &self.role else { return };
        let patience = self.max_election_timeouts(MAX_SILENT_TIMEOUTS);
        let followers = leader.progress.values().filter(|p| now < p.heard_at + patience);
        let held = followers.map(|p| p.snapshot.map_or(p.match_index, |sent| sent.last_included_index));
        // Keep nothing for a follower with an empty log, because it would need every entry.
        let held = held.filter(|held| *held > Index(0)).min();
        let Some(held) = held.filter(|held| *held < index) else { return self.forget_compacted() };
        let mut kept = leader.compacted.clone().unwrap_or_else(|| Log::after(self.log.prefix.clone()));
        let more = self.log.from(self.log.first_index()).take((index.0 - self.log.prefix.index.0) as usize);
        for entry in more {
            kept.append(entry.clone());
        }
        let oldest = Index(index.0.saturating_sub(MAX_COMPACTED)).max(held).max(kept.prefix.index);
        let term = kept.term(oldest).unwrap_or_default();
        kept.compact(Prefix { index: oldest, term, configuration: kept.prefix.configuration.clone() });
        if let Role::Leader(leader) = &mut self.role {
            leader.compacted = Some(kept);
        }
    }

    fn forget_compacted(&mut self) {
        if let Role::Leader(leader) = &mut self.role {
            leader.compacted = None;
        }
    }

    /// Returns the log with the entries after `prev`: the server's log, or the compacted entries kept for followers.
    pub(super) fn log_after(&self, prev: Index) -> &Log {
        match &self.role {
            Role::Leader(leader) if prev < self.log.prefix.index => {
                leader.compacted.as_ref().filter(|kept| prev >= kept.prefix.index).unwrap_or(&self.log)
            }
            _ => &self.log,
        }
    }

    /// Whether the entries that a follower needs next are compacted.
    pub(super) fn needs_snapshot(&self, to: ServerId) -> bool {
        self.progress(to).is_some_and(|p| {
            let prev = p.next_index.previous();
            p.next_index <= self.log.prefix.index && self.log_after(prev).prefix.index > prev
        })
    }

    /// Begins to send the snapshot, unless one is under way.
    pub(super) fn begin_snapshot(&mut self, to: ServerId, context: &mut StepContext) {
        if self.progress(to).is_some_and(|p| p.snapshot.is_none()) {
            context.note(Note::SnapshotNeeded { follower: to, index: self.log.prefix.index });
            self.send_chunk(to, context);
        }
    }

    /// Sends the follower's next chunk. It also serves as a heartbeat of the latest read round.
    pub(super) fn send_chunk(&mut self, to: ServerId, context: &mut StepContext) {
        let (Some(newest), id, term) = (self.snapshot.clone(), self.id, self.current_term) else { return };
        let chunk = self.options.snapshot_chunk;
        let outdated = self.is_sending_stale_snapshot(to);
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(progress) = leader.progress.get_mut(&to) else { return };
        if outdated {
            progress.end_snapshot();
        }
        let (snapshot, sent) = progress.snapshot_under_way(&newest);
        let prefix = &snapshot.prefix;
        let begin = (sent.offset as usize).min(snapshot.data.len());
        let rest = &snapshot.data[begin..];
        let data = if chunk == 0 { rest } else { &rest[..rest.len().min(chunk as usize)] };
        let message = InstallSnapshot {
            term,
            leader_id: id,
            last_included_index: prefix.index,
            last_included_term: prefix.term,
            configuration: Some(prefix.configuration.clone()),
            offset: sent.offset,
            done: data.len() == rest.len(),
            data: data.into(),
            round: leader.round,
        };
        context.send(to, Message::InstallSnapshot(message));
    }

    /// Whether the snapshot being sent should be replaced: the follower has none of it yet, and would need a newer
    /// one anyway.
    fn is_sending_stale_snapshot(&self, to: ServerId) -> bool {
        let sent = self.progress(to).and_then(|p| p.snapshot).filter(|sent| sent.offset == 0);
        let last = sent.map(|sent| sent.last_included_index);
        last.is_some_and(|last| self.log_after(last).prefix.index > last)
    }

    pub(super) fn on_install_snapshot_reply(
        &mut self,
        from: ServerId,
        reply: InstallSnapshotReply,
        context: &mut StepContext,
    ) {
        if self.is_outdated(reply.term, context) {
            context.note(Note::StaleIgnored { from, term: reply.term });
            return;
        }
        self.heard_follower(from, reply.round, context);
        context.check(Check::SnapshotIsInstalled, reply.installed, []);
        if reply.installed {
            self.on_snapshot_installed(from, reply.last_included_index, context);
        } else {
            self.on_chunk_stored(from, &reply, context);
            self.continue_change(context);
        }
        self.confirm_reads(context);
    }

    /// Handles a follower's confirmation of a snapshot, and resumes sending entries.
    fn on_snapshot_installed(&mut self, from: ServerId, index: Option<Index>, context: &mut StepContext) {
        let last = self.log.last_index();
        let Some(progress) = self.progress_mut(from) else { return };
        let sent = progress.snapshot.map(|sent| sent.last_included_index);
        let Some(index) = index.or(sent).filter(|index| *index > progress.match_index && *index <= last)
        else {
            return;
        };
        progress.advance_to(index, context.now);
        progress.next_index = progress.next_index.max(index.next());
        progress.probing = false;
        progress.forget_unanswered();
        context.note(Note::Matched { follower: from, index });
        self.advance_commit(context);
        self.follower_advanced(context);
        self.replicate(from, context);
    }

    /// Handles the answer to a chunk that didn't complete the snapshot.
    fn on_chunk_stored(&mut self, from: ServerId, reply: &InstallSnapshotReply, context: &mut StepContext) {
        let Some(progress) = self.progress_mut(from) else { return };
        let Some(sent) = &mut progress.snapshot else { return };
        if reply.last_included_index.is_some_and(|index| index != sent.last_included_index) {
            return;
        }
        let advances = reply.offset > sent.offset;
        context.check(Check::ChunkIsConfirmed, advances, [reply.offset, sent.offset]);
        if advances {
            sent.offset = reply.offset;
            progress.advanced_at = context.now;
            progress.lower_offsets = 0;
            self.send_chunk(from, context);
        } else if reply.offset == 0 {
            // The follower lost its chunks in a crash. The next heartbeat starts over with the newest snapshot.
            progress.end_snapshot();
        } else if reply.offset < sent.offset {
            progress.lower_offsets += 1;
            if progress.lower_offsets > MAX_LATE_OFFSETS {
                (sent.offset, progress.lower_offsets) = (reply.offset, 0);
            }
        }
    }
}

// Receiving snapshots.
impl Server {
    /// InstallSnapshot, receiver implementation (Figure 13).
    pub(super) fn on_install_snapshot(&mut self, request: InstallSnapshot, context: &mut StepContext) {
        let (leader, term) = (request.leader_id, request.term);
        if self.is_stale(term, context) {
            context.note(Note::StaleIgnored { from: leader, term });
            self.refuse_snapshot(leader, context);
            return;
        }
        if self.is_leader() {
            context.check(Check::YieldsToLeader, false, []);
            return;
        }
        self.heard_leader(leader, context);
        let index = request.last_included_index;
        let is_old = index <= self.commit_index;
        context.check(Check::SnapshotIsAhead, !is_old, [index.0, self.commit_index.0]);
        if is_old && self.rules.keep(Rule::IgnoreOldSnapshot) {
            context.note(Note::SnapshotIgnored { index, commit: self.commit_index });
            let held = request.offset + request.data.len() as u64;
            self.acknowledge_chunk(&request, held, context);
            return;
        }
        let held = self.take_chunk(&request, context);
        if request.done && held == Some(request.offset + request.data.len() as u64) {
            let bytes = self.incoming.take().map(|i| i.bytes).unwrap_or_default();
            self.install(&request, bytes.into(), context);
        }
        self.acknowledge_chunk(&request, held.unwrap_or(0), context);
    }

    /// Stores a chunk and returns the number of bytes held, or `None` if a newer snapshot is arriving. Duplicates and
    /// gaps change nothing. A newer snapshot or a newer leader starts over.
    fn take_chunk(&mut self, request: &InstallSnapshot, context: &mut StepContext) -> Option<u64> {
        let InstallSnapshot { term, last_included_index, last_included_term, .. } = *request;
        let held = self.incoming.as_ref().map(|i| (i.term, i.last_included_index, i.last_included_term));
        let asked = (term, last_included_index, last_included_term);
        if held.is_some_and(|held| asked < held) {
            context.check(Check::ChunkIsNext, false, []);
            return None;
        }
        if held != Some(asked) {
            self.incoming =
                Some(Incoming { term, last_included_index, last_included_term, bytes: Vec::new() });
        }
        let incoming = self.incoming.as_mut()?;
        let is_next = request.offset == incoming.bytes.len() as u64;
        context.check(Check::ChunkIsNext, is_next, [request.offset, incoming.bytes.len() as u64]);
        if is_next {
            context.check(Check::ChunkIsLast, request.done, []);
            incoming.bytes.extend_from_slice(&request.data);
        }
        Some(incoming.bytes.len() as u64)
    }

    /// Returns the last index of the snapshot that is arriving, and the number of its bytes so far; `None` if none is.
    pub fn incoming_snapshot(&self) -> Option<(Index, u64)> {
        let it = self.incoming.as_ref()?;
        let is_needed = it.term == self.current_term && it.last_included_index > self.commit_index;
        is_needed.then_some((it.last_included_index, it.bytes.len() as u64))
    }

    fn acknowledge_chunk(&self, request: &InstallSnapshot, offset: u64, context: &mut StepContext) {
        let reply = InstallSnapshotReply {
            term: self.current_term,
            offset,
            last_included_index: Some(request.last_included_index),
            installed: request.last_included_index <= self.commit_index,
            round: request.round,
        };
        context.send(request.leader_id, Message::InstallSnapshotReply(reply));
    }

    /// Refuses a snapshot from a leader of an older term. The reply carries only the current term.
    fn refuse_snapshot(&self, leader: ServerId, context: &mut StepContext) {
        let reply = InstallSnapshotReply {
            term: self.current_term,
            offset: 0,
            last_included_index: Some(Index(0)),
            installed: false,
            round: 0,
        };
        context.send(leader, Message::InstallSnapshotReply(reply));
    }

    /// If existing log entry has same index and term as snapshot's last included entry, retain log
    /// entries following it; else discard the entire log. Reset state machine using snapshot contents.
    fn install(&mut self, request: &InstallSnapshot, data: Arc<[u8]>, context: &mut StepContext) {
        let (index, term) = (request.last_included_index, request.last_included_term);
        let configuration = request.configuration.clone();
        let configuration = configuration.unwrap_or_else(|| self.log.prefix.configuration.clone());
        let before = self.log.last_index().0 - self.log.prefix.index.0;
        let own = self.log.term(index);
        let agrees = own == Some(term);
        context.check(
            Check::LogMatchesSnapshot,
            agrees,
            [index.0, term.0, self.log.last_index().0, own.map_or(NONE, |it| it.0)],
        );
        let keeps_log = agrees && self.rules.keep(Rule::KeepLogBehindSnapshot);
        let stays_whole =
            !agrees && self.log.last_index() >= index && !self.rules.keep(Rule::DropLogAgainstSnapshot);
        let snapshot = Arc::new(Snapshot { prefix: Prefix { index, term, configuration }, data });
        if !stays_whole {
            self.put_snapshot(snapshot.clone(), keeps_log, context);
        }
        let dropped = if agrees || stays_whole { 0 } else { before as usize };
        let kept = self.log.last_index().0.saturating_sub(index.0) as usize;
        context.note(Note::SnapshotInstalled { index, kept, dropped });
        context.effects.push(Effect::Restore(snapshot));
        self.last_applied = index;
        self.commit(index, CommittedBy::Snapshot, context);
        self.apply_up_to(self.commit_index, context);
    }
}
