//! Linearizable reads at any node, by ReadIndex (D 6.4). Leases stay off, so no clock has to be right.

use std::collections::VecDeque;

use super::{Event, MAX_OPEN_REQUESTS, Refusal, Replica};
use crate::raft::effect::RequestId;
use crate::raft::{Input, Time};

/// This node's unfinished reads. All reads of one poll share a question to the core.
#[derive(Default)]
pub(super) struct Reads {
    /// The tickets, each with the first question that was asked after its call. Any answer from there on serves it.
    open: VecDeque<(u64, u64)>,
    /// The number of the latest question.
    asked: u64,
    /// When the question is repeated; `None` if there was an answer since the last poll, or no question.
    retry_at: Option<Time>,
}

impl Reads {
    /// Cancels a read, and returns whether the ticket is one's.
    pub fn cancel(&mut self, ticket: u64) -> bool {
        let position = self.open.iter().position(|(_, open)| *open == ticket);
        position.and_then(|position| self.open.remove(position)).is_some()
    }

    /// Returns the first question of the oldest read.
    pub fn oldest(&self) -> Option<u64> {
        self.open.front().map(|(question, _)| *question)
    }

    /// Ends all reads, and returns their tickets.
    pub fn take_tickets(&mut self) -> impl Iterator<Item = u64> {
        self.open.drain(..).map(|(_, ticket)| ticket)
    }
}

impl Replica {
    /// Asks for a linearizable read, whichever node leads.
    ///
    /// It waits while there is no majority. The ticket comes back in [`Event::Read`] or [`Event::Refused`].
    pub fn read(&mut self, ticket: u64) {
        if self.reads.open.len() >= MAX_OPEN_REQUESTS {
            return self.refuse(ticket, Refusal::Busy);
        }
        self.reads.open.push_back((self.reads.asked + 1, ticket));
        self.needs_poll = true;
    }

    /// Asks a question if there are new reads, or if the earlier questions may be lost.
    pub(super) fn send_reads(&mut self, is_new_leader: bool) {
        let is_overdue = is_new_leader || self.reads.retry_at.is_some_and(|retry_at| self.now >= retry_at);
        if is_overdue {
            self.server.forget_unanswered_reads();
            self.reads.retry_at = None;
        }
        let Some(&(newest, _)) = self.reads.open.back() else { return };
        self.reads.retry_at.get_or_insert(self.now + self.settings.min_timeout);
        if is_overdue || newest > self.reads.asked {
            self.reads.asked += 1;
            self.step(Input::Read { request: RequestId(self.reads.asked), as_follower: true });
        }
    }

    /// Ends the reads that were called for before this question was asked.
    pub(super) fn finish_reads(&mut self, RequestId(answered): RequestId) {
        while let Some((_, ticket)) = self.reads.open.pop_front_if(|(question, _)| *question <= answered) {
            self.reads.retry_at = None;
            self.emit(Event::Read { ticket });
        }
    }
}
