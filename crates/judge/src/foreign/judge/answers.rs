//! Checks replies, and follows what handlers may do to a server's log.

use super::server::Handler;
use super::{Judge, Proof, entry_key};
use crate::foreign::counting::Append;
use crate::foreign::log::{Answer, Call, CallId, Index, Position, Rpc, ServerId, StepId, Term};
use crate::foreign::rules::Rule;
use crate::foreign::spans::Span;

/// With more running handlers than this a server is stuck, and nothing is said about its log.
const MAX_HANDLERS: usize = 32;

const REFUSES_BY_THE_RULES: &str = "The server refuses only for the reasons in Figure 2. A refusal is always safe: if your \
     code also refuses for a reason of its own, the entry may still be there.";
const STORES_NOTHING_IT_REFUSES: &str = "A server that refuses a request doesn't store its entries.";

impl Judge<'_> {
    pub(super) fn on_reply(&mut self, id: CallId, call: &Call) {
        // There is no handler if the server has crashed since, and then its reply promises nothing.
        let Some(handler) = self.server(call.to).handlers.remove(&id) else {
            return self.allow_late_effects(call);
        };
        self.check_term(call, &handler);
        let append = self.append(call);
        match (&append, call.answer) {
            (_, Answer::Yes) if call.rpc == Rpc::Vote => self.on_grant(call),
            (Some(append), Answer::Yes) => self.check_acceptance(call, append),
            (Some(append), Answer::No) => self.check_refusal(call, append, &handler),
            _ => {}
        }
        self.allow_effects(call, append.as_ref(), &handler);
        let (now, no_term, is_yes) = (self.now, self.counting.no_term, call.answer == Answer::Yes);
        // Some say how far their log matches, which may be less than what was sent.
        let stated = call.reply_index.map_or(Index::MAX, |index| self.counting.index(index));
        let server = self.server(call.to);
        let mut work = 0;
        if let Some(append) = append.filter(|_| is_yes) {
            let tip = if stated < append.tip() { stated - 1 } else { append.tip() };
            let spans = append.terms().filter(|span| span.first > 0 && span.value > no_term);
            if append.previous.index == 0 || append.previous.term > no_term {
                work = server.hold(call, spans.map(|span| Span { last: span.last.min(tip), ..span }), now);
            }
            server.last_accepted = Some(now);
        }
        // A refusal may just repeat the request's term.
        let terms = [is_yes.then_some(call.term), call.reply_term.filter(|term| *term != call.term)];
        terms.into_iter().flatten().for_each(|term| server.raise_term(term, now));
        self.work += work;
    }

    fn allow_late_effects(&mut self, call: &Call) {
        if call.rpc == Rpc::Append {
            let append = self.append(call);
            self.offer(call, append.as_ref());
        }
    }

    fn check_term(&mut self, call: &Call, handler: &Handler) {
        let Some((bound, shown)) = handler.bound.filter(|_| call.rpc != Rpc::Unknown) else { return };
        // When logs don't match, some put the term of the conflict there.
        let is_conflict = call.rpc == Rpc::Append && call.answer != Answer::Yes && call.term >= bound;
        let (rule, deed) = match call.reply_term {
            _ if call.answer == Answer::Yes && call.term < bound => {
                (Rule::StaleTermAccepted, format!("accepts a request of term {}", call.term))
            }
            Some(term) if term < bound && term != call.term && !is_conflict => {
                (Rule::TermWentBack, format!("answers with term {term}"))
            }
            _ => return,
        };
        let restart = Some(self.server(call.to).started).filter(|started| shown < *started);
        self.fault(if restart.is_some() { Rule::TermForgotten } else { rule }, call.to, |_| {
            let when = if restart.is_some() { " before its crash" } else { "" };
            Proof::new(format!("had term {bound}{when}, and now {deed}"), [Some(shown), restart])
        });
    }

    fn check_acceptance(&mut self, call: &Call, append: &Append) {
        let previous = append.previous;
        // Some say yes to the term, and then how much they have.
        if call.reply_index.is_some_and(|index| self.counting.index(index) < previous.index) {
            return;
        }
        if previous.index > 0 && previous.term > self.counting.no_term && !self.may_hold(call.to, previous) {
            self.fault(Rule::AcceptedMismatch, call.to, |judge| {
                let entry = judge.entry(previous.index, previous.term);
                let text =
                    format!("accepts a request that follows {entry}, although it never accepted that entry");
                let proof = judge.prove_absence(call.to, previous, text);
                Proof { evidence: [proof.evidence, vec![Some(call.sent)]].concat(), ..proof }
            });
        }
    }

    /// Shows that a server lacks an entry: by its refusal, or by the last request that it accepted.
    pub(super) fn prove_absence(&self, id: ServerId, entry: Position, text: String) -> Proof {
        let server = &self.servers[&id];
        let refusals = self.log.calls.iter().filter(|call| call.to == id && call.answer == Answer::No);
        let refusals = refusals.filter(|call| self.carries(call, entry)).filter_map(|call| call.replied);
        let refusal = refusals.filter(|reply| *reply < self.now).max();
        let assumption = refusal.map(|_| STORES_NOTHING_IT_REFUSES);
        Proof {
            assumption,
            ..Proof::new(text, [refusal.or(server.last_accepted).or(Some(server.started))]).about(entry.index)
        }
    }

    fn check_refusal(&mut self, call: &Call, append: &Append, handler: &Handler) {
        let (server, previous) = (&self.servers[&call.to], append.previous);
        let is_held = server.held.get(previous.index).is_some_and(|held| held.term == previous.term);
        let Some(since) = server.held_since.get(previous.index).filter(|_| is_held) else { return };
        let has_same_term =
            handler.bound.is_some_and(|(term, _)| term == call.term) && call.reply_term == Some(call.term);
        // A candidate may step down and refuse the request that made it do so.
        let was_candidate = server.campaigns.contains_key(&call.term) && server.written_in < Some(call.term);
        let is_unexplained = has_same_term && !was_candidate && previous.index >= server.compactable;
        if is_unexplained
            && self.log.is_sent_after(call, since)
            && server.was_undisturbed(handler)
            && call.from != call.to
        {
            let restart = Some(server.started).filter(|started| since < *started);
            self.fault(
                if restart.is_some() { Rule::LogForgotten } else { Rule::EntryDropped },
                call.to,
                |judge| {
                    let when = if restart.is_some() { "after a restart" } else { "now" };
                    let text = format!(
                        "{}, but {when} refuses a request that follows it",
                        judge.describe_held(previous, since)
                    );
                    Proof {
                        assumption: Some(REFUSES_BY_THE_RULES),
                        ..Proof::new(text, [Some(since), restart]).about(previous.index)
                    }
                },
            );
        }
    }

    /// Notes all that a handler may have done to the log, when it ends or is interrupted.
    pub(super) fn allow_effects(&mut self, call: &Call, append: Option<&Append>, handler: &Handler) {
        let answer = if call.replied == Some(self.now) { call.answer } else { Answer::Unknown };
        if call.rpc == Rpc::Vote || answer == Answer::No && call.reply_term > Some(call.term) {
            return;
        }
        let removable = self.first_removable(call, handler);
        let commit =
            call.commit.filter(|_| answer != Answer::No).map_or(0, |commit| self.counting.commit(commit).1);
        let server = self.server(call.to);
        server.held.remove(removable, Index::MAX);
        server.written_in = server.written_in.max(Some(call.term));
        server.compactable = server.compactable.max(commit);
        if answer != Answer::No || !server.handlers.is_empty() {
            self.offer(call, append);
        }
    }

    /// Notes that a server may have stored the entries of a request.
    fn offer(&mut self, call: &Call, append: Option<&Append>) {
        let Some(append) = append else { return };
        let server = self.servers.entry(call.to).or_default();
        for span in append.new_terms() {
            server.offered.set(entry_key(span.value, span.first), entry_key(span.value, span.last), ());
            self.work += 1;
        }
        if let Some(leadership) = self.leaderships.get_mut(&call.term).filter(|_| call.answer != Answer::No) {
            let accepted = leadership.accepted.entry(call.to).or_default();
            *accepted = append.tip().max(*accepted);
        }
    }

    /// Returns the lowest index that a handler may remove under Figure 2.
    fn first_removable(&mut self, call: &Call, handler: &Handler) -> Index {
        let lowest = match call.rpc {
            Rpc::Unknown => return 0,
            Rpc::Vote | Rpc::Harmless => return Index::MAX,
            _ if handler.is_stale(call) => return Index::MAX,
            Rpc::Append if call.entries.is_some() && !call.is_heartbeat => {
                self.counting.start_of(self.log, call).map_or(0, |previous| previous.index)
            }
            Rpc::Append | Rpc::Snapshot => 0,
        };
        // An entry stays if the leader has it, or one after it.
        let theirs = self.leaderships.get(&call.term).map(|leadership| &leadership.log);
        let safe = self.servers[&call.to].held.within(lowest, Index::MAX).find_map(|held| {
            self.work += 1;
            if held.value.since_term >= call.term {
                return Some(held.last);
            }
            let mut theirs = theirs?.within(held.first, held.last).inspect(|_| self.work += 1);
            theirs.find(|span| span.value == held.value.term).map(|span| span.last)
        });
        safe.map_or(lowest, |safe| safe + 1)
    }

    /// Returns the last entry that a server surely held when it entered `term`, and the step that shows it.
    pub(super) fn last_held_before(&mut self, id: ServerId, term: Term) -> Option<(Position, StepId)> {
        let (log, handlers) =
            (self.log, Some(&self.servers[&id].handlers).filter(|all| all.len() <= MAX_HANDLERS)?.clone());
        let removable =
            handlers.iter().map(|(call, handler)| self.first_removable(&log.calls[*call], handler)).min();
        let server = &self.servers[&id];
        let mut held = server.held.within(1, removable.unwrap_or(Index::MAX) - 1).inspect(|_| self.work += 1);
        let span = held.find(|span| span.value.since_term < term)?;
        Some((Position { term: span.value.term, index: span.last }, server.held_since.get(span.last)?))
    }

    /// Whether the messages leave it open that a server holds an entry.
    pub(super) fn may_hold(&self, id: ServerId, entry: Position) -> bool {
        let (log, server) = (self.log, &self.servers[&id]);
        if self.misses_entries
            || entry.index <= server.snapshot
            || server.handlers.len() > MAX_HANDLERS
            || server.campaigns.contains_key(&entry.term)
            || server.haunted.contains(&entry.term)
            || server.offered.get(entry_key(entry.term, entry.index)).is_some()
        {
            return true;
        }
        server.handlers.keys().any(|call| self.carries(&log.calls[*call], entry))
    }

    fn carries(&self, call: &Call, entry: Position) -> bool {
        self.append(call).is_some_and(|append| append.term_at(entry.index) == Some(entry.term))
    }
}
