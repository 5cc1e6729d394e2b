//! A leader's volatile state, including the progress of each follower.

use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::effect::Snapshot;
use super::log::Log;
use super::membership::CatchUp;
use super::reads::PendingRead;
use super::server::RequestId;
use super::transfer::Transfer;
use super::{Index, Micros, ServerId, Time};

/// The state that exists only in a leader (Figure 2, volatile state on leaders).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Leader {
    /// What it knows of each other server of its configuration.
    pub progress: BTreeMap<ServerId, Progress>,
    /// When it sends the next heartbeats, on its own clock.
    pub heartbeat_deadline: Time,
    /// The requests whose entries are not applied yet, in the order of the log.
    pub(super) requests: VecDeque<(Index, RequestId)>,
    /// The number of the latest heartbeat round that confirms leadership for reads (D 6.4).
    pub(super) round: u64,
    pub(super) rounds_began: VecDeque<(u64, Time)>,
    pub(super) confirmed_round: u64,
    pub(super) reads: Vec<PendingRead>,
    /// When its lease ends, on its own clock; `None` if it has no lease (D 6.4.1).
    pub lease_until: Option<Time>,
    /// When it was elected, on its own clock.
    pub led_since: Time,
    /// The time from which silence counts for the quorum check, on its own clock.
    pub(super) watches_since: Time,
    /// Whether the election timeout was shortened and the running timers still need adjusting.
    pub(super) timeout_shortened: bool,
    /// The last index that it inherited from earlier terms.
    pub(super) inherited: Index,
    /// Compacted entries that it keeps in memory for followers that lag a little.
    pub compacted: Option<Log>,
    /// The handover in progress (D 3.10).
    pub transfer: Option<Transfer>,
    /// Whether it ever sent TimeoutNow. That can't be recalled and overrides stickiness, so it ends leases for the
    /// term.
    pub(super) ordered_election: bool,
    /// The change of voters that is not in the log yet, mostly because new servers are being caught up (D 4.2.1).
    pub catch_up: Option<CatchUp>,
    /// When this leader appended its latest change of voters; `None` if it made none or reverted it.
    pub(super) changed_at: Option<Time>,
}

/// What the leader knows of one server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// Index of the next log entry to send to that server.
    pub next_index: Index,
    /// Index of highest log entry known to be replicated on it.
    pub match_index: Index,
    /// Whether the follower rejected entries and has accepted none since. The leader then sends one batch at a time,
    /// until it finds where the logs match.
    pub probing: bool,
    /// The snapshot transfer under way to it.
    pub snapshot: Option<SnapshotProgress>,
    /// The snapshot being sent. The transfer continues with it even if the leader takes a newer one.
    sending: Option<Arc<Snapshot>>,
    /// The number of answers in a row that reported fewer bytes of the snapshot than an earlier answer.
    pub(super) lower_offsets: u8,
    /// When it last answered, on the leader's clock. Initially, when the leader began to track it.
    pub heard_at: Time,
    /// Whether it ever answered this leader. A vote is an answer.
    pub(super) has_answered: bool,
    /// When it last got more of the log or of a snapshot.
    pub(super) advanced_at: Time,
    pub(super) round_acknowledged: u64,
    unanswered: VecDeque<Sent>,
    /// How many AppendEntries were sent to it.
    sent: u64,
}

/// How far a snapshot was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SnapshotProgress {
    /// The last index that the snapshot covers.
    pub last_included_index: Index,
    /// The bytes that the follower said it holds.
    pub offset: u64,
}

/// An unanswered AppendEntries with the entries after `prev` up to `last`. Equal heartbeats in a row share one
/// record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Sent {
    prev: Index,
    last: Index,
    /// The sequence numbers of the messages that share this record.
    numbers: RangeInclusive<u64>,
}

/// The maximum number of unanswered messages tracked per follower. It bounds memory use while a follower is down.
const MAX_UNANSWERED: usize = 256;

impl Leader {
    /// Returns the state of a server that is elected `now`, with a log that ends at `inherited`.
    pub(super) fn new(now: Time, heartbeat: Micros, inherited: Index) -> Leader {
        Leader {
            progress: BTreeMap::new(),
            heartbeat_deadline: now + heartbeat,
            requests: VecDeque::new(),
            round: 0,
            rounds_began: VecDeque::new(),
            confirmed_round: 0,
            reads: Vec::new(),
            lease_until: None,
            led_since: now,
            watches_since: now,
            timeout_shortened: false,
            inherited,
            compacted: None,
            transfer: None,
            ordered_election: false,
            catch_up: None,
            changed_at: None,
        }
    }

    /// Returns the clients' requests that have no answer yet.
    pub(super) fn open_requests(self) -> impl Iterator<Item = RequestId> {
        let proposals = self.requests.into_iter().map(|(_, request)| request);
        proposals.chain(self.reads.into_iter().filter_map(|read| read.request()))
    }

    /// Removes and returns the request whose entry at `index` is being applied.
    pub(super) fn take_request(&mut self, index: Index) -> Option<RequestId> {
        if let Some((_, request)) = self.requests.pop_front_if(|(at, _)| *at == index) {
            return Some(request);
        }
        // Requests are out of order only if a rule is broken.
        let offset = self.requests.binary_search_by_key(&index, |(at, _)| *at).ok()?;
        self.requests.remove(offset).map(|(_, request)| request)
    }
}

impl Progress {
    pub(super) fn new(next_index: Index, now: Time) -> Progress {
        Progress {
            next_index,
            match_index: Index(0),
            probing: false,
            snapshot: None,
            sending: None,
            lower_offsets: 0,
            heard_at: now,
            has_answered: false,
            advanced_at: now,
            round_acknowledged: 0,
            unanswered: VecDeque::new(),
            sent: 0,
        }
    }

    /// Returns how many messages with entries are unanswered.
    pub fn inflight(&self) -> u64 {
        self.unanswered.iter().filter(|sent| sent.last > sent.prev).count() as u64
    }

    /// Records a sent message and returns its number. The record goes before those with entries after `on_the_way`,
    /// because such messages still wait for the leader's disk.
    pub(super) fn record_sent(&mut self, prev: Index, last: Index, on_the_way: Index) -> u64 {
        self.sent += 1;
        let number = self.sent;
        let overtaken = self.unanswered.iter().rev().take_while(|sent| sent.last > on_the_way).count();
        let offset = self.unanswered.len() - overtaken;
        match self.unanswered.range_mut(..offset).next_back() {
            Some(again) if prev == last && (again.prev, again.last) == (prev, last) => {
                again.numbers = *again.numbers.start()..=number;
            }
            _ => self.unanswered.insert(offset, Sent { prev, last, numbers: number..=number }),
        }
        if self.unanswered.len() > MAX_UNANSWERED {
            self.unanswered.pop_front();
        }
        number
    }

    /// Drops the acknowledged message and all sent before it. A hand-made reply is matched by its log range.
    pub(super) fn record_answer(&mut self, number: u64, prev: Index, last: Index) {
        let by_hand = number == 0;
        let offset = match by_hand {
            true => self.unanswered.iter().position(|sent| (sent.prev, sent.last) == (prev, last)),
            // Search from the end: an overtaken message's number may lie within an earlier record's range.
            false => self.unanswered.iter().rposition(|sent| sent.numbers.contains(&number)),
        };
        match offset {
            Some(offset) => {
                let it_too = by_hand || *self.unanswered[offset].numbers.end() == number;
                self.unanswered.drain(..offset + usize::from(it_too));
            }
            None => self.unanswered.retain(|sent| sent.last > last || sent.last == sent.prev),
        }
    }

    /// Records that the follower holds the log up to `index`, and ends a snapshot transfer that it no longer needs.
    pub(super) fn advance_to(&mut self, index: Index, now: Time) {
        self.match_index = index;
        self.advanced_at = now;
        if self.snapshot.is_some_and(|sent| sent.last_included_index <= index) {
            self.end_snapshot();
        }
    }

    /// Returns the snapshot being sent and its progress. Starts with `newest` if no transfer is under way.
    pub(super) fn snapshot_under_way(&mut self, newest: &Arc<Snapshot>) -> (Arc<Snapshot>, SnapshotProgress) {
        let new = SnapshotProgress { last_included_index: newest.prefix.index, offset: 0 };
        let snapshot = self.sending.get_or_insert_with(|| newest.clone()).clone();
        (snapshot, *self.snapshot.get_or_insert(new))
    }

    pub(super) fn end_snapshot(&mut self) {
        (self.snapshot, self.sending, self.lower_offsets) = (None, None, 0);
    }

    pub(super) fn forget_unanswered(&mut self) {
        self.unanswered.clear();
    }
}
