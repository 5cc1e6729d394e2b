//! What the messages show about one server.

use std::collections::{BTreeMap, BTreeSet};

use crate::foreign::log::{Call, CallId, Index, Rpc, ServerId, StepId, Term};
use crate::foreign::spans::{Span, Spans};

/// A term that a server has at least, and the step that shows it.
pub(crate) type Bound = Option<(Term, StepId)>;

/// An entry that a server surely holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Held {
    pub term: Term,
    /// The term of the request that showed it.
    pub since_term: Term,
    /// Whether the server sent it as leader, which it may do before the entry is on its disk.
    pub is_own: bool,
}

/// A handler that has begun and not replied.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handler {
    /// The server's term when it began.
    pub bound: Bound,
    /// Whether no other handler was running, and no later AppendEntries had overtaken its request.
    is_fresh: bool,
    /// The value of [`Server::begun`] after it began.
    number: usize,
}

impl Handler {
    /// Whether the server's term was above the request's when it began.
    pub(super) fn is_stale(&self, call: &Call) -> bool {
        self.bound.is_some_and(|(term, _)| call.term < term)
    }
}

#[derive(Debug, Default)]
pub(crate) struct Server {
    pub bound: Bound,
    pub is_down: bool,
    /// Its latest start.
    pub started: StepId,
    /// Its term at its latest start.
    pub(super) bound_at_start: Bound,
    /// For each term, whom it voted for.
    pub votes: BTreeMap<Term, (ServerId, StepId)>,
    /// Its first RequestVote of each term.
    pub campaigns: BTreeMap<Term, StepId>,
    /// The terms in which it campaigned or led after a crash, as a ghost.
    pub(super) haunted: BTreeSet<Term>,
    /// The entries that it surely holds, in its log or its snapshot.
    pub held: Spans<Held>,
    /// The step since which it holds each of them. It is apart from `held`, so that those spans can merge.
    pub(super) held_since: Spans<StepId>,
    /// The lowest index among the entries that it has sent as leader since its start.
    first_own: Option<Index>,
    /// By `entry_key`: the entries that it may have stored.
    pub offered: Spans<()>,
    /// It may hold any entry up to here, from a snapshot.
    pub snapshot: Index,
    /// It can have compacted its log up to here at most.
    pub(super) compactable: Index,
    /// The highest term whose leader may have changed its log.
    pub(super) written_in: Option<Term>,
    /// As leader, it has counted its own copy up to here.
    pub(super) counted: Index,
    /// The term and the step of its latest AppendEntries or snapshot.
    pub last_led: Option<(Term, StepId)>,
    /// Its latest yes to an AppendEntries.
    pub last_accepted: Option<StepId>,
    pub(super) handlers: BTreeMap<CallId, Handler>,
    /// The number of handlers that have begun.
    begun: usize,
    /// The latest `send` among the AppendEntries that it began to handle.
    newest_append: StepId,
}

impl Server {
    pub(super) fn raise_term(&mut self, term: Term, now: StepId) {
        if self.bound.is_none_or(|(bound, _)| term > bound) {
            self.bound = Some((term, now));
        }
    }

    pub(super) fn haunt(&mut self, term: Term) {
        self.haunted.insert(term);
    }

    pub(super) fn restart(&mut self, now: StepId, is_up: bool) {
        if let Some(first) = self.first_own.take() {
            let own =
                self.held.within(first.max(self.counted + 1), Index::MAX).filter(|span| span.value.is_own);
            own.collect::<Vec<_>>().into_iter().for_each(|span| self.held.remove(span.first, span.last));
        }
        self.is_down = !is_up;
        if is_up {
            (self.started, self.bound_at_start) = (now, self.bound);
        }
    }

    /// Notes that a handler begins. `snapshot` is the last index of the request's snapshot.
    pub(super) fn begin_handler(&mut self, id: CallId, call: &Call, snapshot: Option<Index>) {
        self.begun += 1;
        let is_fresh = self.handlers.is_empty() && call.sent >= self.newest_append;
        self.handlers.insert(id, Handler { bound: self.bound, is_fresh, number: self.begun });
        if call.rpc == Rpc::Append {
            self.newest_append = self.newest_append.max(call.sent);
        }
        self.snapshot = self.snapshot.max(snapshot.unwrap_or(0));
        let is_unread = call.rpc == Rpc::Unknown || call.rpc == Rpc::Snapshot && snapshot.is_none();
        self.compactable = if is_unread { Index::MAX } else { self.compactable.max(self.snapshot) };
    }

    /// Whether a handler that ends now ran alone, and on a request that nothing had overtaken.
    pub(super) fn was_undisturbed(&self, handler: &Handler) -> bool {
        handler.is_fresh && handler.number == self.begun
    }

    /// Notes that it holds entries of a request. Returns the work done.
    pub(super) fn hold(
        &mut self,
        call: &Call,
        spans: impl Iterator<Item = Span<Term>>,
        now: StepId,
    ) -> usize {
        if self.written_in > Some(call.term) {
            return 0;
        }
        self.written_in = Some(call.term);
        let (is_own, mut work) = (now == call.sent || call.from == call.to, 0);
        for span in spans {
            work += self.held.within(span.first, span.last).count();
            for (first, last) in self.held.gaps(span.first, span.last, |old| old.term == span.value) {
                self.held.set(first, last, Held { term: span.value, since_term: call.term, is_own });
                self.held_since.set(first, last, now);
                if is_own {
                    self.first_own = Some(self.first_own.map_or(first, |own| own.min(first)));
                }
            }
        }
        work
    }
}
