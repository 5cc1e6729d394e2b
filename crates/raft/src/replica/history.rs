//! Recognises a node whose log is from another history, and decides which of the two gives way.
//!
//! Raft's logs match because a term has one leader, which has all committed entries. That fails when enough nodes for a
//! majority start empty or from old copies. Nothing here repairs that; it only keeps the two histories apart.
//!
//! Each leader begins its term with a *mark*, an entry with a random number. Every packet has the *fingerprint* of its
//! sender's latest applied mark. If the receiver can't place that in its own log, it drops the packet, and the two
//! exchange their [`History`].
//!
//! A mark is written as the disk number of a node that doesn't exist. So earlier releases store it and pass it on, in
//! records and snapshots too.
//!
//! When a node hears from a node of another history, it gives up its own history in either of these cases:
//!
//! - The other history has more voters. Or it has the same number of voters, and only the other history has commands.
//! - The node's own history can no longer form a majority, because too many of its voters now belong to the other
//!   history. For example, the node's history has the voters `a`, `b` and `c`, but `b` and `c` are in the other
//!   history. This applies only if the other history has at least as many voters.
//!
//! A history with commands never gives way to a history without commands.

use serde::{Deserialize, Serialize};

use super::commands::UNANSWERED;
use super::content::Header;
use super::founding::holds_data;
use super::packet::{Append, Body, Envelope};
use super::{Event, Notice, Replica};
use crate::raft::quorum::majority;
use crate::raft::{Index, Input, Payload, ServerId};

/// How many marks are kept besides the first. A mark replaces the one of this number of terms earlier.
const MAX_MARKS: u64 = 32;

/// What the names of marks begin with. One byte follows: the slot.
const MARK_PREFIX: &str = "\0mark";

/// The entry with which a leader began its term. The default stands for the empty log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    /// Zero for the first mark of a history, which is never replaced.
    slot: u8,
    /// The term in the upper half, and the fingerprint in the lower.
    number: u64,
    pub index: Index,
}

/// What a node tells another about its log.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct History {
    /// The index up to which the log is known to be committed, and the marks are complete.
    settled: Index,
    /// The kept marks up to `settled`, and those in the log after it.
    marks: Vec<Mark>,
    voters: usize,
    has_data: bool,
}

/// Another node's history, as long as its packets have this fingerprint.
pub(super) struct KnownHistory {
    fingerprint: u32,
    history: History,
    conflicts: bool,
}

impl Mark {
    /// Reads a disk number as a mark; `None` if it is a real node's.
    pub fn from_disk(node: &str, number: u64, index: Index) -> Option<Mark> {
        let slot = *node.strip_prefix(MARK_PREFIX)?.as_bytes().first()?;
        (number != 0).then_some(Mark { slot, number, index })
    }

    /// Returns its 31 random bits; zero for the empty log.
    pub fn fingerprint(self) -> u32 {
        self.number as u32 & (u32::MAX >> 1)
    }
}

impl History {
    fn conflicts_with(&self, other: &History) -> bool {
        self.contradicts(other) || other.contradicts(self)
    }

    /// Whether the other has a second leader in one of this one's terms, or a committed mark that this one should have.
    fn contradicts(&self, other: &History) -> bool {
        other.marks.iter().any(|theirs| {
            let is_rival = |own: &Mark| own.number >> 32 == theirs.number >> 32 && own != theirs;
            let covers = |own: &Mark| own == theirs || own.slot == theirs.slot && own.index > theirs.index;
            let is_missing =
                theirs.index <= self.settled.min(other.settled) && !self.marks.iter().any(covers);
            is_missing || self.marks.iter().any(is_rival)
        })
    }

    /// Whether it has as many voters as the other, and data if that has.
    fn is_at_least(&self, other: &History) -> bool {
        self.voters >= other.voters && self.has_data >= other.has_data
    }
}

impl Replica {
    /// Appends a new leader's mark, before any command of its term.
    pub(super) fn append_mark(&mut self) {
        let term = self.server.current_term;
        if !self.server.is_leader() || std::mem::replace(&mut self.marked_term, term) == term {
            return;
        }
        let slot = if self.history().marks.is_empty() { 0 } else { 1 + (term.0 % MAX_MARKS) as u8 };
        let mut node = String::from(MARK_PREFIX);
        node.push(char::from(slot));
        let disk = term.0 << 32 | self.random.token() >> 17 | 1;
        self.step(Input::Propose {
            request: UNANSWERED,
            command: Header::Disk { node: &node, disk }.join(&[]),
        });
    }

    /// Finds the latest applied mark again, after the disk numbers have changed.
    pub(super) fn refresh_mark(&mut self) {
        self.mark = self.peers.marks().max_by_key(|mark| mark.index).unwrap_or_default();
    }

    /// Returns whether a packet is from this node's history, as far as can be told. If not, it has been dealt with.
    pub(super) fn check_history(&mut self, from: ServerId, envelope: &Envelope) -> bool {
        let is_refounded = envelope.cluster != self.cluster;
        let Some(fingerprint) = envelope.fingerprint() else {
            // An earlier release tells nothing but that its cluster has at least the two of us.
            if is_refounded && envelope.body.invites() {
                let history = History { voters: 2, has_data: true, ..History::default() };
                self.compare_histories(from, envelope, history);
            }
            return !is_refounded;
        };
        self.peers[from].history.take_if(|known| known.fingerprint != fingerprint);
        if let Body::History { history, is_reply } = &envelope.body {
            if !is_reply {
                self.writes.hold(from, Body::History { history: self.history(), is_reply: true });
            }
            self.compare_histories(from, envelope, history.clone());
            return false;
        }
        let fits = !is_refounded && self.fits_history(from, fingerprint, envelope.committed);
        if !fits {
            self.writes.hold(from, Body::History { history: self.history(), is_reply: false });
        }
        fits
    }

    /// Whether entries would replace some that this node knows to be committed.
    pub(super) fn overwrites_committed(&self, request: &Append) -> bool {
        let settled = self.server.commit_index.max(self.mark.index);
        let differs = |(index, term)| self.server.log.term(index).is_some_and(|own| own != term);
        request.term >= self.server.current_term
            && request.terms().take_while(|(index, _)| *index <= settled).any(differs)
    }

    /// Whether a sender with this latest mark and this commit index is known to share this node's history.
    fn fits_history(&self, from: ServerId, fingerprint: u32, committed: Index) -> bool {
        if fingerprint == self.mark.fingerprint() || self.server.log.last_index() <= Index(1) {
            return true;
        }
        let own = self.history();
        let checked = match &self.peers[from].history {
            Some(known) => (!own.conflicts_with(&known.history)).then_some(known.history.settled),
            None if fingerprint == 0 => Some(Index(0)),
            None => own.marks.iter().find(|mark| mark.fingerprint() == fingerprint).map(|mark| mark.index),
        };
        // The sender must not have passed a later mark of this node without applying it.
        let end = committed.min(own.settled);
        checked.is_some_and(|checked| !own.marks.iter().any(|mark| checked < mark.index && mark.index <= end))
    }

    fn compare_histories(&mut self, from: ServerId, envelope: &Envelope, history: History) {
        let own = self.history();
        let conflicts = envelope.cluster != self.cluster || own.conflicts_with(&history);
        let is_outweighed = history.is_at_least(&own) && !own.is_at_least(&history);
        let keeps_its_own = history.has_data;
        let known = KnownHistory { fingerprint: envelope.fingerprint().unwrap_or(0), history, conflicts };
        let was_known = self.peers[from].history.replace(known).is_some_and(|known| known.conflicts);
        if !conflicts {
            return;
        }
        if !is_outweighed && self.may_have_majority(&own) {
            if keeps_its_own {
                self.refuse_foreign(from);
            }
            if !was_known {
                self.emit(Event::Notice(Notice::OtherHistory(self.peers.id(from))));
            }
        } else if own.has_data {
            self.stop(Notice::Conflict(self.peers.id(from)));
        } else {
            self.enter_cluster(envelope.cluster, None);
        }
    }

    /// Whether a majority is left without the voters that are in another history of at least the same weight.
    fn may_have_majority(&self, own: &History) -> bool {
        let is_lost = |voter: &&ServerId| {
            let known = self.peers[**voter].history.as_ref();
            known.is_some_and(|known| known.conflicts && known.history.is_at_least(own))
        };
        own.voters - self.server.configuration().voters.iter().filter(is_lost).count() >= majority(own.voters)
    }

    fn history(&self) -> History {
        let (log, settled) = (&self.server.log, self.machine.applied.max(self.mark.index));
        let mut marks: Vec<Mark> = self.peers.marks().collect();
        for (index, entry) in log.iter().rev().take_while(|(index, _)| *index > settled) {
            if let Payload::Command(command) = &entry.payload
                && let Some((Header::Disk { node, disk }, _)) = Header::split(command)
            {
                marks.extend(Mark::from_disk(node, disk, index));
            }
        }
        let has_data = self.server.snapshot.is_some() || log.iter().any(|(_, entry)| holds_data(entry));
        History { settled, marks, voters: self.server.configuration().voters.len(), has_data }
    }
}
