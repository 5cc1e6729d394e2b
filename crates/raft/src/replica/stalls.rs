//! Reports what makes no progress although there may be a leader: a write, a follower, or this node's requests.

use super::peers::ME;
use super::{Event, Notice, Replica};
use crate::raft::message::AppendEntriesReply;
use crate::raft::{Micros, ServerId};

/// How long something may stand still before it is reported, in maximum election timeouts.
const MAX_STALLED_TIMEOUTS: u64 = 10;

/// Counts the ticks for which something has stood still. Unlike time, ticks don't pass while the process is paused.
#[derive(Default)]
pub(super) struct Stall {
    /// `None` if nothing waits.
    position: Option<(u64, u64)>,
    ticks: u64,
}

impl Stall {
    /// Notes the position at a tick. Returns `true` once, when it has been the same for `max_ticks`.
    fn has_lasted(&mut self, position: Option<(u64, u64)>, max_ticks: u64) -> bool {
        self.ticks = if position == self.position { self.ticks + 1 } else { 0 };
        self.position = position;
        position.is_some() && self.ticks == max_ticks
    }
}

impl Replica {
    /// Looks for stalls. Call it at each tick.
    pub(super) fn report_stalls(&mut self) {
        let patience = self.settings.max_timeout.0.saturating_mul(MAX_STALLED_TIMEOUTS);
        let max_ticks = patience / self.settings.heartbeat.0;
        let write = self.writes.under_way().map(|write| (write, 0));
        if self.stalled_write.has_lasted(write, max_ticks) {
            self.emit(Event::Notice(Notice::WriteOverdue(Micros(patience))));
        }
        // Its heartbeats would keep the others from electing a leader that can answer.
        let is_replaceable = self.server.is_leader() && self.server.configuration().voters.len() > 1;
        if write.is_some() && self.stalled_write.ticks >= max_ticks && is_replaceable {
            self.step_down();
        }
        self.peers.numbers().for_each(|node| self.report_stalled_follower(node, max_ticks));
        self.report_stalled_requests(max_ticks);
    }

    fn report_stalled_follower(&mut self, node: ServerId, max_ticks: u64) {
        let is_silent = self.now >= self.peers[node].heard_at + self.settings.max_timeout;
        let progress = self.server.progress(node);
        let held = progress.map(|it| it.match_index).unwrap_or_default();
        let position = progress
            .filter(|_| is_silent || held < self.server.log.last_index())
            .map(|it| (held.0, it.snapshot.map_or(0, |sent| sent.offset) << 1 | u64::from(is_silent)));
        if self.peers[node].stall.has_lasted(position, max_ticks) {
            let (bytes, node) = (self.peers[node].last_data_bytes, self.peers.id(node));
            self.emit(Event::Notice(Notice::FollowerStuck { node, held, bytes, is_silent }));
        }
    }

    /// Reports a follower's requests that a live leader doesn't answer. A leader reports its followers instead.
    fn report_stalled_requests(&mut self, max_ticks: u64) {
        let is_alive = |node: &ServerId| self.now < self.peers[*node].heard_at + self.settings.max_timeout;
        let leader = self.server.leader().filter(|leader| *leader != ME).filter(is_alive);
        let command = self.commands.oldest();
        let oldest = command.map(|(number, _)| (number, 0)).or(self.reads.oldest().map(|read| (0, read)));
        if self.stalled_requests.has_lasted(leader.and(oldest), max_ticks)
            && let Some(leader) = leader
        {
            let (leader, bytes) = (self.peers.id(leader), command.map_or(0, |(_, bytes)| bytes));
            let notice =
                if self.was_voter { Notice::Unanswered { leader, bytes } } else { Notice::WaitsToVote };
            self.emit(Event::Notice(notice));
        }
    }

    /// Lets a leader start over with a follower that keeps refusing entries that it has confirmed. The core takes each
    /// such refusal for a late one, because in Raft a disk forgets nothing.
    pub(super) fn check_lost_entries(&mut self, from: ServerId, reply: &AppendEntriesReply) {
        let held = self.server.progress(from).map(|it| it.match_index).unwrap_or_default();
        if reply.success || reply.term != self.server.current_term || reply.prev_log_index > held {
            self.peers[from].refuses_since = None;
        } else if held.0 > 0
            && self.now >= *self.peers[from].refuses_since.get_or_insert(self.now) + self.settings.min_timeout
        {
            self.server.forget_progress(from, self.now);
            self.emit(Event::Notice(Notice::LostEntries { node: self.peers.id(from), held }));
        }
    }
}
