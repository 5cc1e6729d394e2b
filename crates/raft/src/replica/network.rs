//! Receiving and sending packets.

use super::packet::{Body, Envelope};
use super::peers::ME;
use super::{Event, IdError, Notice, Packet, ReceiveError, Replica};
use crate::raft::message::RequestVote;
use crate::raft::{Input, Message, Micros, ServerId, Time};

/// The numbers of a sender's latest 64 packets.
///
/// It only serves to report a transport that repeats packets. Raft is safe with copies, so an older one just passes.
#[derive(Default)]
pub(super) struct ReplayWindow {
    newest: u64,
    /// Bit `n` is set if packet `newest - n` has arrived.
    arrived: u64,
}

impl ReplayWindow {
    /// Records a packet, and returns whether it is new.
    fn insert(&mut self, number: u64) -> bool {
        if self.newest.abs_diff(number) >= u64::BITS.into() {
            *self = ReplayWindow { newest: number, arrived: 0 };
        } else if number > self.newest {
            *self = ReplayWindow { newest: number, arrived: self.arrived << (number - self.newest) };
        }
        let bit = 1 << (self.newest - number);
        let is_new = self.arrived & bit == 0;
        self.arrived |= bit;
        is_new
    }
}

impl Replica {
    /// Handles a packet of another node.
    ///
    /// # Errors
    /// If the packet is for another node, a recent copy, or from another cluster. The node goes on. It answers
    /// a copy of a request for votes or of an AppendEntries again, and drops the others.
    pub fn receive(&mut self, packet: Packet, now: Time) -> Result<(), ReceiveError> {
        let envelope = *packet.0;
        if envelope.to != self.peers[ME].id || envelope.from == envelope.to {
            return Err(ReceiveError::Misdirected(envelope.to));
        }
        if self.is_stopped {
            return Ok(());
        }
        let from = self.peers.number(&envelope.from)?;
        if self.peers[from].received.insert(envelope.number & u64::from(u32::MAX)) {
            return self.accept(from, envelope, now);
        }
        let sender = envelope.from.clone();
        // The transport may have retried because the answer was lost.
        if matches!(envelope.body, Body::RequestVote(_) | Body::PreVote(_) | Body::AppendEntries(_)) {
            self.accept(from, envelope, now)?;
        }
        Err(ReceiveError::Repeated(sender))
    }

    fn accept(&mut self, from: ServerId, envelope: Envelope, now: Time) -> Result<(), ReceiveError> {
        self.advance_clock(now);
        self.needs_poll = true;
        self.peers[from].is_earlier_release = Some(envelope.fingerprint().is_none());
        if !self.meet(from, &envelope)?
            || !self.check_history(from, &envelope)
            || !self.check_disks(from, &envelope)
        {
            return Ok(());
        }
        self.peers[from].heard_at = self.now;
        Ok(self.handle(from, envelope.body)?)
    }

    /// Handles a packet of this node's own cluster.
    fn handle(&mut self, from: ServerId, body: Body) -> Result<(), IdError> {
        let message = match body {
            Body::RequestVote(request) => Message::RequestVote(RequestVote { candidate_id: from, ..request }),
            Body::RequestVoteReply(reply) => Message::RequestVoteReply(reply),
            Body::PreVote(request) => Message::PreVote(RequestVote { candidate_id: from, ..request }),
            Body::PreVoteReply(reply) => Message::PreVoteReply(reply),
            Body::AppendEntries(request) if self.overwrites_committed(&request) => {
                self.stop(Notice::Conflict(self.peers.id(from)));
                return Ok(());
            }
            Body::AppendEntries(request) => request.into_message(from, &mut self.peers)?,
            Body::AppendEntriesReply(reply) => {
                self.check_lost_entries(from, &reply);
                Message::AppendEntriesReply(reply)
            }
            Body::InstallSnapshot(request) => request.into_message(from, &mut self.peers)?,
            Body::InstallSnapshotReply(reply) => Message::InstallSnapshotReply(reply),
            Body::ReadIndex(request) => Message::ReadIndex(request),
            Body::ReadIndexReply(reply) => Message::ReadIndexReply(reply),
            Body::TimeoutNow(order) => Message::TimeoutNow(order),
            Body::Transfer { term, to } if term == self.server.current_term => {
                return self.peers.number(&to).map(|to| self.begin_transfer(to));
            }
            Body::Hello | Body::HelloReply | Body::History { .. } | Body::Transfer { .. } => return Ok(()),
            Body::Commands(batch) => {
                self.append_batch(from, &batch);
                return Ok(());
            }
            Body::Wishes(requests) => return self.take_wishes(from, requests),
            Body::WishesReply(requests) => return self.end_fulfilled_wishes(&requests),
        };
        self.step(Input::Receive { from, message });
        Ok(())
    }

    /// Sends a message of the core, at once or after the writes that it depends on.
    pub(super) fn send_message(&mut self, to: ServerId, message: Message) {
        if let Message::InstallSnapshot(request) = &message {
            // The core repeats a chunk with every round of reads, which would flood the way to a node that is down.
            let (chunk, last) =
                ((request.last_included_index, request.offset), &mut self.peers[to].last_chunk);
            if last.0 == chunk && self.now < last.1 {
                return;
            }
            *last = (chunk, self.now + Micros(self.settings.heartbeat.0 / 2));
        }
        match Body::from_message(message, &self.peers) {
            // A leader's term is stored already, and it counts itself only for stored entries (D 10.2.1).
            // A configuration waits all the same: a demoted voter of an earlier release starts no election, so if only
            // it had the entry, neither node could be elected.
            Some(Body::AppendEntries(request)) if !request.changes_members() => {
                self.send_now(to, Body::AppendEntries(request));
            }
            Some(body) => self.writes.hold(to, body),
            None => {}
        }
    }

    /// Sends the packets whose writes are done.
    pub(super) fn release_held(&mut self) {
        while let Some((to, body)) = self.writes.release() {
            self.send_now(to, body);
        }
    }

    fn send_now(&mut self, to: ServerId, body: Body) {
        self.peers[to].sent += 1;
        if let Some(bytes) = body.data_bytes() {
            self.peers[to].last_data_bytes = bytes;
        }
        let envelope = Envelope {
            from: self.peers.id(ME),
            to: self.peers.id(to),
            number: Envelope::number(self.peers[to].sent, self.mark.fingerprint()),
            cluster: self.cluster,
            disk: self.disk,
            receiver_disk: self.peers[to].disk.seen,
            committed: self.server.commit_index,
            is_firm: if self.cluster == 0 { !self.is_founding() } else { self.check_firm() },
            body,
        };
        self.emit(Event::Send { to: self.peers.id(to), packet: Packet(Box::new(envelope)) });
    }
}

#[cfg(test)]
mod tests {
    use super::ReplayWindow;

    #[test]
    fn only_recent_copies_are_recognised() {
        let mut window = ReplayWindow::default();
        let numbers = [1000, 1002, 1001, 1001, 1000, 1063, 1000, 1064, 1000, 5, 5, u64::MAX];
        let new = [true, true, true, false, false, true, false, true, true, true, false, true];
        assert_eq!(numbers.map(|number| window.insert(number)), new);
    }
}
