//! Notes what happens to a client's call that neither the client nor the servers remember. These notes never affect the
//! run.

use std::sync::Arc;

use super::client::{Call, Client};
use super::cluster::Cluster;
use super::effect::Effect;
use super::event::Outcome;
use super::statement::{ClientId, Operation};
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::store::Response;

/// The number of a client's latest calls among which a repeated request is looked for.
const MAX_SEARCHED_CALLS: usize = 64;

/// What the simulator has seen of one call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Observed {
    /// The highest index that any server had applied when the call began.
    pub applied_before: Index,
    /// The term in which a leader last put the request into its log; zero if no leader has.
    pub appended_in: Term,
    /// Whether the call ended because the client stopped waiting.
    pub has_timed_out: bool,
    /// `None` unless a second entry with this request was applied.
    pub repeat: Option<Repeat>,
    pub freshness: Freshness,
    /// What the server's clock showed when it answered a read; zero until then.
    pub answered_at: Time,
    /// How far the log's time was ahead of that clock; zero if it wasn't, or if no key had a time to live.
    pub log_time_lead: Micros,
    /// What a write did to the data; `None` until a store has applied it.
    pub effect: Option<Effect>,
    /// Whether the server that last turned the request away was a leader.
    pub was_refused_by_leader: bool,
    /// `None` unless the call ended because its server turned it away.
    pub refusal: Option<Refusal>,
}

/// What a server has said when it turned a request away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    NamesLeader(ServerId),
    KnowsNoLeader,
    /// It leads, but takes nothing new during a handover.
    HandsOver,
}

/// What the stores did with a second entry of one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeat {
    /// The client's session showed that it is a repeat, so the entry changed nothing.
    Recognised,
    /// The command was carried out again, because sessions are off.
    CarriedOut,
}

/// Whether the answer to a read reflects all writes that were applied before the read began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Freshness {
    #[default]
    Current,
    /// The answering server lacked entries, and no server that has applied them is up to compare with.
    MaybeOld,
    /// The answering server lacked entries, and a server that has applied them answers differently.
    Old,
}

impl Cluster {
    /// Returns a client's open call, if it has this sequence number.
    pub(super) fn open_call_mut(&mut self, id: ClientId, sequence: u64) -> Option<&mut Call> {
        self.clients.get_mut(&id)?.open.as_mut().filter(|call| call.sequence == sequence)
    }

    /// Returns a client's open call or one of its latest, if that has this sequence number and `is_wanted` accepts it.
    fn recent_call_mut(
        &mut self,
        id: ClientId,
        sequence: u64,
        is_wanted: fn(&Call) -> bool,
    ) -> Option<&mut Call> {
        let Client { open, closed, .. } = self.clients.get_mut(&id)?;
        let is_meant = |call: &Call| call.sequence == sequence && is_wanted(call);
        if let Some(call) = open.as_mut().filter(|call| call.sequence == sequence) {
            return is_meant(call).then_some(call);
        }
        let from_end = closed.iter().rev().take(MAX_SEARCHED_CALLS).position(|call| is_meant(call))?;
        closed.get_mut(closed.len() - 1 - from_end).map(Arc::make_mut)
    }

    /// Notes that a store has applied a new entry with this request, if the request had been applied before.
    pub(super) fn observe_repeat(&mut self, id: ClientId, sequence: u64, repeat: Repeat) {
        if let Some(call) = self.recent_call_mut(id, sequence, |call| call.applied_at().is_some()) {
            call.observed.repeat = Some(repeat);
        }
    }

    /// Notes what a store has made of a write. Without sessions, a write counts as done if any of its copies was.
    pub(super) fn observe_effect(&mut self, id: ClientId, sequence: u64, response: &Response) {
        let is_open =
            |call: &Call| !call.operation.command.reads_only() && call.observed.effect != Some(Effect::Done);
        if let Some(call) = self.recent_call_mut(id, sequence, is_open) {
            call.observed.effect = Some(Effect::of(&call.operation.command, response));
        }
    }

    /// Notes the clock of a server that answers a read, and whether that server lacks entries that were applied before the
    /// read began.
    pub(super) fn observe_answer(&mut self, server: ServerId, id: ClientId, sequence: u64) {
        let Some(machine) = self.machines.get(&server) else { return };
        let Some(host) = &machine.host else { return };
        let applied = Index(host.store.applied());
        let local_time = machine.clock.local_time(self.now);
        let lead = host.store.next_deadline().map_or(0, |_| host.store.clock().saturating_sub(local_time.0));
        let Some(call) = self.open_call_mut(id, sequence).filter(|it| it.operation.command.reads_only())
        else {
            return;
        };
        call.observed.answered_at = local_time;
        call.observed.log_time_lead = Micros(lead);
        if applied < call.observed.applied_before {
            call.observed.freshness = Freshness::MaybeOld;
        }
    }

    /// Notes whether a server that turns a request away is a leader. Its answer doesn't say that.
    pub(super) fn observe_refusal(&mut self, server: ServerId, id: ClientId, sequence: u64) {
        let host = self.machines.get(&server).and_then(|machine| machine.host.as_ref());
        let is_leader = host.is_some_and(|host| host.server.is_leader());
        if let Some(call) = self.open_call_mut(id, sequence) {
            call.observed.was_refused_by_leader = is_leader;
        }
    }

    /// Compares an answer that may be old with the latest answers at the start and at the end of its call. A write that
    /// was applied in between doesn't make it old.
    pub(super) fn compare_answer(&self, call: &Call, outcome: &Outcome) -> Freshness {
        let Outcome::Answered(response) = outcome else { return Freshness::Current };
        let at_end = self.read_latest(&call.operation, call.observed.applied_before);
        let latest = [call.answer_at_start.as_deref(), at_end.as_ref()];
        if latest.contains(&Some(response)) {
            Freshness::Current
        } else if latest == [None, None] {
            Freshness::MaybeOld
        } else {
            Freshness::Old
        }
    }

    /// Reads from the store that is furthest ahead; `None` unless a server that has applied `index` is up.
    pub(super) fn read_latest(&self, operation: &Operation, index: Index) -> Option<Response> {
        let stores = self.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.store));
        let ahead = stores.max_by_key(|store| store.applied()).filter(|store| store.applied() >= index.0)?;
        Some(ahead.read(&operation.command, operation.revision))
    }
}
