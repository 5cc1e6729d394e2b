//! Gets this node's commands into the leader's log, and repeats them until they are applied.

use std::collections::VecDeque;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::content::{Header, Kind};
use super::encoding::Blob;
use super::limits::MAX_BATCH_BYTES;
use super::machine::Task;
use super::packet::Body;
use super::peers::{ME, Peer};
use super::sessions::Session;
use super::{MAX_COMMAND_BYTES, MAX_OPEN_REQUESTS, Refusal, Replica};
use crate::raft::effect::RequestId;
use crate::raft::{Index, Input, ServerId, Term, Time};

/// The core's request for every command of `propose_here`. The core answers them in order.
pub(super) const DIRECT: RequestId = RequestId(u64::MAX);

/// The core's request for entries whose answer nobody needs.
pub(super) const UNANSWERED: RequestId = RequestId(u64::MAX - 1);

/// The maximum number of uncommitted entries at which a leader takes commands.
const MAX_UNCOMMITTED: u64 = 10_000;

/// The maximum number of commands of `propose` that one node has under way. The others wait in its memory.
const MAX_IN_FLIGHT: usize = 1024;

/// This node's unfinished commands.
#[derive(Default)]
pub(super) struct Commands {
    /// The commands of `propose`. The first has the number `done + 1`.
    open: VecDeque<Proposal>,
    done: u64,
    /// The number of open commands that were ever sent. Their numbers are fixed.
    numbered: usize,
    /// The number of open commands that were sent to the current leader.
    sent: usize,
    retry_at: Time,
    /// The commands of `propose_here` since the last poll, with their tickets.
    unappended: Vec<(u64, Arc<[u8]>)>,
    /// The tickets of the appended commands of `propose_here`, in the order of the log.
    direct: VecDeque<u64>,
    /// The followers that wait to hear that their commands, up to this index, are committed.
    unannounced: Vec<(ServerId, Index)>,
}

struct Proposal {
    /// `None` if it was cancelled.
    ticket: Option<u64>,
    kind: Kind,
    data: Blob,
}

/// Commands that a follower sends to the leader, numbered from `first`. All earlier ones are applied.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Batch {
    session: Session,
    pub first: u64,
    commands: Vec<(Kind, Blob)>,
}

/// A follower's latest command that a leader has appended in its term.
#[derive(Default)]
pub(super) struct Appended {
    by: (Term, Session),
    number: u64,
}

impl Commands {
    /// Cancels a command of `propose`, and returns whether the ticket is one's.
    pub fn cancel(&mut self, ticket: u64) -> bool {
        let Some(position) = self.open.iter().position(|open| open.ticket == Some(ticket)) else {
            return false;
        };
        if position < self.numbered {
            // Later commands would wait for its number for ever.
            self.open[position] = Proposal { ticket: None, kind: Kind::Cancelled, data: Blob::default() };
        } else {
            self.open.remove(position);
        }
        true
    }

    /// Ends the oldest command of `propose` if its number is at most `applied`, and returns its ticket.
    pub fn finish_up_to(&mut self, applied: u64) -> Option<Option<u64>> {
        let proposal = self.open.pop_front_if(|_| self.done < applied)?;
        self.done += 1;
        (self.numbered, self.sent) = (self.numbered.saturating_sub(1), self.sent.saturating_sub(1));
        Some(proposal.ticket)
    }

    /// Whether the oldest command of `propose` was sent, and may be the one with these bytes.
    pub fn has_sent(&self, data: &[u8]) -> bool {
        let oldest = self.open.front().filter(|_| self.numbered > 0);
        oldest.is_some_and(|open| open.kind == Kind::Cancelled || *open.data.0 == *data)
    }

    /// Returns the highest number that was sent.
    pub fn last_sent(&self) -> u64 {
        self.done + self.numbered as u64
    }

    /// Returns the number and the size of the oldest command of `propose`.
    pub fn oldest(&self) -> Option<(u64, usize)> {
        self.open.front().map(|open| (self.done + 1, open.data.0.len()))
    }

    /// Numbers the open commands from 1 again, for another session.
    pub fn renumber(&mut self) {
        (self.done, self.numbered, self.sent) = (0, 0, 0);
    }

    /// Ends all commands, and returns their tickets.
    pub fn take_tickets(&mut self) -> Vec<u64> {
        let Commands { open, direct, unappended, .. } = std::mem::take(self);
        open.into_iter()
            .filter_map(|open| open.ticket)
            .chain(direct)
            .chain(unappended.into_iter().map(|(ticket, _)| ticket))
            .collect()
    }

    /// Ends the oldest command of `propose_here`, and returns its ticket.
    pub fn finish_direct(&mut self) -> Option<u64> {
        self.direct.pop_front()
    }
}

impl Replica {
    /// Has a command applied exactly once, whichever node leads. The commands of one node keep their order.
    ///
    /// It waits while there is no majority. The ticket comes back in [`Event::Apply`](super::Event::Apply) or
    /// [`Event::Refused`](super::Event::Refused).
    pub fn propose(&mut self, ticket: u64, command: &[u8]) {
        self.propose_as(Kind::Command, ticket, command);
    }

    /// Appends a command at the next poll, if this node leads. Unlike [`propose`](Replica::propose) it is never
    /// repeated, so it is refused when the node stops leading.
    pub fn propose_here(&mut self, ticket: u64, command: &[u8]) {
        self.needs_poll = true;
        match self.check_size(command).and_then(|()| self.check_room(self.commands.unappended.len())) {
            Ok(()) => {
                let command = Header::Direct.join(command);
                self.commands.unappended.push((ticket, command));
            }
            Err(reason) => self.refuse(ticket, reason),
        }
    }

    pub(crate) fn propose_as(&mut self, kind: Kind, ticket: u64, command: &[u8]) {
        self.needs_poll = true;
        match self.check_size(command) {
            Err(reason) => self.refuse(ticket, reason),
            Ok(()) if self.commands.open.len() >= MAX_OPEN_REQUESTS => self.refuse(ticket, Refusal::Busy),
            Ok(()) => {
                self.commands.open.push_back(Proposal {
                    ticket: Some(ticket),
                    kind,
                    data: Blob(command.into()),
                });
            }
        }
    }

    /// Appends an entry to a leader's log.
    pub(super) fn append(&mut self, request: RequestId, command: Arc<[u8]>) -> Result<(), Refusal> {
        self.check_room(0)?;
        self.step(Input::Propose { request, command });
        Ok(())
    }

    /// Appends entries in one step of the core. They must fit into the [room in the log](Replica::room_in_log).
    fn append_all(&mut self, request: RequestId, commands: Vec<Arc<[u8]>>) {
        if commands.is_empty() {
            return;
        }
        let proposals = commands.into_iter().map(|command| (request, command));
        self.server.propose_all(self.now, &mut self.random, proposals, &mut self.effects);
        self.route_effects();
    }

    /// Returns the number of entries that this node can append now; zero unless it leads.
    fn room_in_log(&self) -> usize {
        if !self.server.is_leader() || self.is_transferring() {
            return 0;
        }
        let uncommitted = self.server.log.last_index().0.saturating_sub(self.server.commit_index.0);
        MAX_UNCOMMITTED.saturating_sub(uncommitted) as usize
    }

    /// Checks that this node can append an entry after `pending` others.
    fn check_room(&self, pending: usize) -> Result<(), Refusal> {
        if pending < self.room_in_log() {
            return Ok(());
        }
        Err(if self.server.is_leader() { Refusal::Busy } else { Refusal::NotLeader })
    }

    /// Appends the commands of `propose_here` since the last poll, or refuses them.
    pub(super) fn append_direct_commands(&mut self) {
        let mut commands = Vec::with_capacity(self.commands.unappended.len());
        for (ticket, command) in std::mem::take(&mut self.commands.unappended) {
            match self.check_room(commands.len()) {
                Ok(()) => {
                    self.commands.direct.push_back(ticket);
                    commands.push(command);
                }
                Err(reason) => self.refuse(ticket, reason),
            }
        }
        self.append_all(DIRECT, commands);
    }

    pub(super) fn send_commands(&mut self, leader: ServerId, is_new_leader: bool) {
        if is_new_leader || leader != ME && self.now >= self.commands.retry_at {
            self.commands.sent = 0;
        }
        if leader == ME {
            self.append_own_commands();
        } else if self.commands.sent == 0 && !self.commands.open.is_empty() {
            // One batch at a time, so that a network that reorders packets causes no gap.
            self.forward_batch(leader);
        }
        self.commands.numbered = self.commands.numbered.max(self.commands.sent);
    }

    fn append_own_commands(&mut self) {
        let Commands { open, done, sent, .. } = &self.commands;
        let end = open.len().min(MAX_IN_FLIGHT).min(sent + self.room_in_log());
        if end <= *sent {
            return;
        }
        let unsent = open.range(*sent..end).map(|open| (open.kind, &open.data));
        let commands = add_headers(&self.peers[ME].id, self.session, done + *sent as u64 + 1, unsent);
        self.commands.sent = end;
        self.append_all(UNANSWERED, commands);
    }

    fn forward_batch(&mut self, leader: ServerId) {
        let (mut commands, mut bytes) = (Vec::new(), 0);
        for Proposal { kind, data, .. } in self.commands.open.iter().take(MAX_IN_FLIGHT) {
            bytes += data.0.len() + 4;
            if bytes > MAX_BATCH_BYTES && !commands.is_empty() {
                break;
            }
            commands.push((*kind, data.clone()));
        }
        (self.commands.sent, self.commands.retry_at) = (commands.len(), self.now + self.settings.min_timeout);
        let batch = Batch { session: self.session, first: self.commands.done + 1, commands };
        self.writes.hold(leader, Body::Commands(batch));
    }

    /// Appends a member's commands, except those that are in the log of this term already. A slow cluster would
    /// otherwise be slowed further by every retry.
    pub(super) fn append_batch(&mut self, from: ServerId, batch: &Batch) {
        // A node outside the configuration would never hear the result.
        if !self.server.configuration().contains(from) {
            return;
        }
        let by = (self.server.current_term, batch.session);
        let Peer { id, appended, .. } = &self.peers[from];
        let first = if appended.by == by { batch.first.max(appended.number + 1) } else { batch.first };
        let new = (batch.first..).zip(&batch.commands).filter(|(number, _)| *number >= first);
        let new = new.map(|(_, (kind, data))| (*kind, data)).take(self.room_in_log());
        let commands = add_headers(id, batch.session, first, new);
        if commands.is_empty() {
            return;
        }
        self.peers[from].appended = Appended { by, number: first + commands.len() as u64 - 1 };
        self.append_all(UNANSWERED, commands);
        self.commands.unannounced.retain(|(follower, _)| *follower != from);
        self.commands.unannounced.push((from, self.server.log.last_index()));
    }

    /// Sends heartbeats when a follower's commands are committed and it holds them. The core would report the commit
    /// only with its next message.
    pub(super) fn announce_commit(&mut self) {
        let (server, before) = (&self.server, self.commands.unannounced.len());
        self.commands.unannounced.retain(|(follower, index)| {
            server
                .progress(*follower)
                .is_some_and(|known| known.match_index.min(server.commit_index) < *index)
        });
        if self.commands.unannounced.len() < before {
            self.step(Input::HeartbeatTimeout);
        }
    }

    /// Refuses the commands of `propose_here` that a replaced core can't answer any more. The refusals queue behind the
    /// entries that it has committed.
    pub(super) fn abandon_direct_commands(&mut self) {
        for _ in 0..self.commands.direct.len() {
            self.machine.queue(Task::RefuseDirect);
        }
    }

    fn check_size(&self, command: &[u8]) -> Result<(), Refusal> {
        match self.settings.max_command_bytes {
            _ if command.len() > MAX_COMMAND_BYTES => Err(Refusal::TooLarge),
            limit if command.len() > limit => Err(Refusal::AboveLimit { bytes: command.len(), limit }),
            _ => Ok(()),
        }
    }
}

/// Turns a session's commands into those of the core, numbered from `first`.
fn add_headers<'a>(
    node: &str,
    session: Session,
    first: u64,
    commands: impl Iterator<Item = (Kind, &'a Blob)>,
) -> Vec<Arc<[u8]>> {
    let mut buffer = Vec::with_capacity(256);
    let join = |(number, (kind, data)): (u64, (Kind, &Blob))| {
        Header::Numbered { node, session, number, kind }.join_in(&mut buffer, &data.0)
    };
    (first..).zip(commands).map(join).collect()
}
