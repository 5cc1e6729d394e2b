//! Infers what the servers of one cluster know, and finds the rules that their messages prove broken.
//!
//! Three ideas keep it from raising false alarms:
//!
//! 1. A handler ran somewhere between `receive` and `reply`, and a request was composed at any time before `send`.
//! 2. What a server *surely* holds is kept apart from what it *may* hold.
//! 3. A check that argues from the absence of a message is off once a message wasn't understood.

mod answers;
mod elections;
mod leaders;
pub(super) mod server;

use std::collections::BTreeMap;

use super::counting::{Append, Counting};
use super::entries::Slot;
use super::log::{Call, CallId, Event, Index, Log, Rpc, ServerId, StepId, Term};
use super::rules::Rule;
use super::spans::Spans;
use server::Server;

/// A broken rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub rule: Rule,
    pub server: ServerId,
    /// The step that completes the proof.
    pub step: StepId,
    /// One sentence, in the author's names and numbers.
    pub text: String,
    /// The steps that prove it, in order.
    pub evidence: Vec<StepId>,
    /// What must be true of the author's code for the proof to hold; `None` if it needs nothing.
    pub assumption: Option<&'static str>,
    /// The index of the entry that it is about, counted from 1; `None` if it is about terms or votes.
    pub index: Option<Index>,
}

/// What a check says about a fault. It is written only for the first one.
struct Proof {
    /// The sentence, without the server at its beginning.
    text: String,
    /// The earlier steps.
    evidence: Vec<Option<StepId>>,
    assumption: Option<&'static str>,
    index: Option<Index>,
}

impl Proof {
    fn new(text: String, evidence: impl IntoIterator<Item = Option<StepId>>) -> Proof {
        Proof { text, evidence: evidence.into_iter().collect(), assumption: None, index: None }
    }

    fn about(self, index: Index) -> Proof {
        Proof { index: Some(index), ..self }
    }
}

/// What the messages of a term's leader show.
#[derive(Debug, Default)]
pub(super) struct Leadership {
    /// The first AppendEntries or snapshot.
    pub first: StepId,
    pub leader: ServerId,
    log: Spans<Term>,
    /// The entries that were checked already: the slot of each minus its index.
    checked: Spans<Slot>,
    /// The request that first showed each entry.
    shown: Spans<StepId>,
    /// The highest index that each follower may have accepted.
    accepted: BTreeMap<ServerId, Index>,
    /// The highest index that each follower may have confirmed in a reply that arrived, and the step of its arrival.
    confirmed: BTreeMap<ServerId, (Index, StepId)>,
    /// The highest index that these confirmations commit.
    committable: Index,
    /// The highest `leaderCommit`.
    pub announced: Index,
    /// Its entries up to here are in [`Judge::committed`].
    recorded: Index,
}

/// Joins a term and an index into one key, so that the entries of a term are neighbours.
pub(super) fn entry_key(term: Term, index: Index) -> i64 {
    (term << 32) + index
}

pub(super) struct Judge<'a> {
    log: &'a Log,
    counting: Counting,
    now: StepId,
    /// The members that have appeared so far.
    pub servers: BTreeMap<ServerId, Server>,
    /// The number of members at the end of the log.
    full_size: usize,
    pub leaderships: BTreeMap<Term, Leadership>,
    /// For each candidate and term, the voters whose yes may have arrived, with the step of its arrival.
    pub grants: BTreeMap<(ServerId, Term), BTreeMap<ServerId, StepId>>,
    /// By [`entry_key`]: the slot of the entry minus its index.
    slots: Spans<Slot>,
    /// By [`entry_key`]: the term of the entry before it.
    predecessors: Spans<Term>,
    /// By [`entry_key`]: the request that first carried the entry.
    carried: Spans<StepId>,
    /// The highest index that any leader was allowed to commit.
    committable: Index,
    /// The term of each committed entry, and the term in which it was committed.
    pub(super) committed: Spans<(Term, Term)>,
    has_seen_votes: bool,
    /// Whether a vote may have been given in a message that wasn't understood.
    misses_votes: bool,
    /// The same for entries and their confirmations.
    misses_entries: bool,
    pub first_fault: Option<Fault>,
    /// The number of faults about positions, and of all faults.
    pub score: (usize, usize),
    /// The number of spans that were visited.
    pub work: usize,
    /// Why nothing more can be said; `None` while judging goes on.
    pub stop: Option<&'static str>,
}

impl<'a> Judge<'a> {
    /// Creates the judge of a cluster with `full_size` members.
    pub(super) fn new(log: &'a Log, counting: Counting, full_size: usize) -> Judge<'a> {
        let is_incomplete = log.doubt.is_some() || counting.begins_late;
        Judge {
            log,
            counting,
            now: 0,
            servers: BTreeMap::new(),
            full_size,
            leaderships: BTreeMap::new(),
            grants: BTreeMap::new(),
            slots: Spans::default(),
            predecessors: Spans::default(),
            carried: Spans::default(),
            committable: 0,
            committed: Spans::default(),
            has_seen_votes: false,
            misses_votes: is_incomplete,
            misses_entries: is_incomplete,
            first_fault: None,
            score: (0, 0),
            work: 0,
            stop: None,
        }
    }

    pub(super) fn step(&mut self, step: StepId) {
        self.now = step;
        let calls = &self.log.calls;
        match self.log.steps[step].event {
            Event::Start(id) => self.restart(id, true),
            Event::Crash(id) => self.restart(id, false),
            Event::Send(id) => self.on_send(&calls[id]),
            Event::Receive(id) => self.on_receive(id, &calls[id]),
            Event::Reply(id) => self.on_reply(id, &calls[id]),
            Event::Return(id) => self.on_return(&calls[id]),
            Event::Link { .. } | Event::Lost(_) | Event::Apply(..) | Event::End => {}
        }
    }

    fn server(&mut self, id: ServerId) -> &mut Server {
        self.servers.entry(id).or_default()
    }

    pub(super) fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    fn name(&self, id: ServerId) -> String {
        self.log.server_name(id)
    }

    /// Describes an entry in the author's numbers.
    fn entry(&self, index: Index, term: Term) -> String {
        format!("entry {} of term {term}", self.counting.own_index(index))
    }

    fn append(&self, call: &Call) -> Option<Append<'a>> {
        self.counting.append(self.log, call)
    }

    /// Counts a fault of the current step, and keeps it if it is the first.
    fn fault(&mut self, rule: Rule, server: ServerId, prove: impl FnOnce(&Self) -> Proof) {
        self.score = (self.score.0 + usize::from(rule.is_about_positions()), self.score.1 + 1);
        if self.first_fault.is_none() {
            let Proof { text, evidence, assumption, index } = prove(self);
            let mut evidence: Vec<StepId> = evidence.into_iter().flatten().chain([self.now]).collect();
            evidence.sort_unstable();
            evidence.dedup();
            let text = Log::finish_sentence(&format!("{} {text}", self.name(server)));
            self.first_fault =
                Some(Fault { rule, server, step: self.now, text, evidence, assumption, index });
        }
    }

    /// Handles a crash or a start. A start implies a crash, in case the log has no line for that.
    fn restart(&mut self, id: ServerId, is_up: bool) {
        for (call, handler) in std::mem::take(&mut self.server(id).handlers) {
            let call = &self.log.calls[call];
            let append = self.append(call);
            self.allow_effects(call, append.as_ref(), &handler);
        }
        let now = self.now;
        self.server(id).restart(now, is_up);
    }

    fn on_send(&mut self, call: &Call) {
        self.server(call.to);
        self.server(call.from);
        match call.rpc {
            Rpc::Harmless | Rpc::Unknown => return,
            Rpc::Vote if call.is_ghost => return self.server(call.from).haunt(call.term),
            Rpc::Append | Rpc::Snapshot if call.is_ghost => return self.on_ghost(call),
            Rpc::Vote => self.on_campaign(call),
            Rpc::Append | Rpc::Snapshot => self.on_leader_request(call),
        }
        let now = self.now;
        self.server(call.from).raise_term(call.term, now);
    }

    fn on_receive(&mut self, id: CallId, call: &Call) {
        let is_unread = call.position.is_none() || call.rpc == Rpc::Append && call.entries.is_none();
        match call.rpc {
            Rpc::Harmless => return,
            Rpc::Unknown => (self.misses_votes, self.misses_entries) = (true, true),
            Rpc::Append | Rpc::Snapshot => self.misses_entries |= is_unread && !call.is_heartbeat,
            Rpc::Vote => {}
        }
        let snapshot = call
            .position
            .filter(|_| call.rpc == Rpc::Snapshot)
            .map(|last| self.counting.previous(last).index);
        self.server(call.to).begin_handler(id, call, snapshot);
    }

    fn on_return(&mut self, call: &Call) {
        match call.rpc {
            Rpc::Vote => self.count_vote(call),
            Rpc::Append => self.count_confirmation(call),
            Rpc::Snapshot | Rpc::Harmless | Rpc::Unknown => {}
        }
    }
}
