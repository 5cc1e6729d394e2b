//! Checks what leaders send: their right to lead, their logs, and what they commit.

use super::{Judge, Leadership, Proof, entry_key};
use crate::foreign::counting::Append;
use crate::foreign::entries::Slot;
use crate::foreign::log::{Answer, Call, Index, Position, Rpc, Term};
use crate::foreign::rules::Rule;
use crate::foreign::spans::Span;

const GHOST_LEADS: &str = "the tester let a crashed server lead a term that has another leader";

impl Judge<'_> {
    /// Returns the leadership of a request's term. The first sender is its leader.
    fn leadership(&mut self, call: &Call) -> &mut Leadership {
        let new = || Leadership { first: call.sent, leader: call.from, ..Leadership::default() };
        self.leaderships.entry(call.term).or_insert_with(new)
    }

    /// Notes a request from a crashed server. Its receiver is judged, its sender is not.
    pub(super) fn on_ghost(&mut self, call: &Call) {
        let server = self.server(call.from);
        server.haunt(call.term);
        let has_campaigned_again =
            server.campaigns.get(&call.term).is_some_and(|step| *step > server.started) && !server.is_down;
        if self.leadership(call).leader != call.from || has_campaigned_again {
            self.stop = Some(GHOST_LEADS);
        }
        self.committable =
            self.committable.max(call.commit.map_or(0, |commit| self.counting.commit(commit).1));
        let Some(append) = self.append(call) else { return };
        for span in append.terms() {
            self.work += 1;
            let log = &mut self.leadership(call).log;
            log.gaps(span.first, span.last, |_| true)
                .into_iter()
                .for_each(|(first, last)| log.set(first, last, span.value));
        }
    }

    pub(super) fn on_leader_request(&mut self, call: &Call) {
        let (id, term, log) = (call.from, call.term, self.log);
        self.server(id).last_led = Some((term, call.sent));
        let known = self.leaderships.get(&term).map(|leadership| (leadership.leader, leadership.first));
        if known.is_some_and(|(_, first)| log.call_at(first).is_some_and(|first| first.is_ghost)) {
            self.stop = Some(GHOST_LEADS);
            return;
        }
        if known.is_none_or(|(leader, _)| leader != id) {
            self.check_election(call);
        }
        if let Some((leader, first)) = known.filter(|(leader, _)| *leader != id) {
            let prove = |judge: &Self| {
                Proof::new(format!("leads term {term}, and so does {}", judge.name(leader)), [Some(first)])
            };
            return self.fault(Rule::TwoLeaders, id, prove);
        }
        self.leadership(call);
        if let Some(append) = self.append(call) {
            self.check_log(call, &append);
        }
        if let Some(commit) = call.commit.filter(|_| call.rpc == Rpc::Append) {
            self.check_commit(call, commit);
        }
    }

    fn check_log(&mut self, call: &Call, append: &Append) {
        let (no_term, now, Position { term, index }) = (self.counting.no_term, self.now, append.previous);
        let server = self.server(call.from);
        // The request may be old, and a handler may have changed the log since.
        let is_current = server.handlers.is_empty() && server.bound.is_none_or(|(term, _)| term <= call.term);
        let mut spans = vec![Span { first: index, last: index, value: term }];
        // A leader sends the same entries again and again. Only the new ones need a look.
        let checked = &mut self.leadership(call).checked;
        let new = checked.differences(&append.pieces);
        new.iter().for_each(|piece| checked.set(piece.first, piece.last, piece.value));
        for piece in new {
            for span in append.split(piece) {
                let before = append.term_at(span.first - 1).unwrap_or(term);
                if span.value > no_term {
                    self.check_entries(
                        call,
                        span,
                        piece.value,
                        Some(before).filter(|term| *term > no_term || span.first == 1),
                    );
                }
                self.work += 1;
                match spans
                    .last_mut()
                    .filter(|last| (last.last + 1, last.value) == (span.first, span.value) && last.first > 0)
                {
                    Some(last) => last.last = span.last,
                    None => spans.push(span),
                }
            }
        }
        spans.retain(|span| span.first > 0 && span.value > no_term);
        for span in &spans {
            self.check_terms(call, *span);
            self.server(call.from).offered.set(
                entry_key(span.value, span.first),
                entry_key(span.value, span.last),
                (),
            );
        }
        if is_current && (index == 0 || term > no_term) {
            self.work += self.server(call.from).hold(call, spans.into_iter(), now);
        }
    }

    /// Compares entries of one term with those of the same index and term that were sent before. `shift` is their slot
    /// minus their index, and `before` the term of the entry before the first.
    fn check_entries(&mut self, call: &Call, span: Span<Term>, shift: Slot, before: Option<Term>) {
        let (term, log) = (span.value, self.log);
        let (first, last) = (entry_key(term, span.first), entry_key(term, span.last));
        let index = |key| key - entry_key(term, 0);
        let is_known = self.slots.within(first, last).next() == Some(Span { first, last, value: shift });
        if is_known && (before.is_none() || self.predecessors.get(first) == before) {
            return;
        }
        let mut different = None;
        for known in self.slots.within(first, last).filter(|known| known.value != shift) {
            self.work += (known.last - known.first) as usize / 16 + 1;
            let command = |key, shift| log.entries.get(index(key) + shift).command;
            let differs = |key: &i64| match [command(*key, shift), command(*key, known.value)] {
                [0, _] | [_, 0] => false,
                [one, other] => one != other,
            };
            different =
                (known.first..=known.last).find(differs).map(|key| (key, "another command")).or(different);
        }
        self.slots.set(first, last, shift);
        for (first, last, before) in [(first, first, before), (first + 1, last, Some(term))] {
            let Some(before) = before else { continue };
            let other = self.predecessors.within(first, last).find(|known| known.value != before);
            different = different.or(other.map(|known| (known.first, "an entry of another term before it")));
            self.predecessors.set(first, last, before);
        }
        if let Some((key, difference)) = different {
            self.fault(Rule::LogMatching, call.from, |judge| {
                let sent = if log.is_merged { "is also sent" } else { "was sent earlier" };
                let text = format!("sends {}, which {sent} with {difference}", judge.entry(index(key), term));
                Proof::new(text, [judge.carried.get(key)]).about(index(key))
            });
        }
        self.carried.set(first, last, self.now);
    }

    /// Compares the terms of a leader's entries with what it sent before, and with what is committed.
    fn check_terms(&mut self, call: &Call, span: Span<Term>) {
        let (term, now) = (span.value, self.now);
        let Some(leadership) = self.leaderships.get_mut(&call.term) else { return };
        let changed = leadership
            .log
            .within(span.first, span.last)
            .inspect(|_| self.work += 1)
            .filter(|old| old.value != term)
            .last();
        let mut lost = None;
        for (first, last) in leadership.log.gaps(span.first, span.last, |_| true) {
            leadership.log.set(first, last, term);
            leadership.shown.set(first, last, now);
            let committed = self.committed.within(first, last).inspect(|_| self.work += 1);
            lost = committed.filter(|old| old.value.0 != term && old.value.1 < call.term).last().or(lost);
        }
        if let Some(Span { first, value: (old, committed_in), .. }) = lost {
            self.fault(Rule::CommittedEntryLost, call.from, |judge| {
                let text = format!(
                    "leads term {} with {}, but one of term {old} was committed there",
                    call.term,
                    judge.entry(first, term)
                );
                let commits = |earlier: &&Call| {
                    let commit = earlier.commit.map(|commit| judge.counting.commit(commit).0);
                    earlier.term == committed_in && commit >= Some(first)
                };
                let earlier = &judge.leaderships[&committed_in];
                let announcement =
                    judge.log.calls.iter().filter(|call| call.from == earlier.leader).find(commits);
                Proof::new(text, [earlier.shown.get(first), announcement.map(|call| call.sent)]).about(first)
            });
        }
        if changed.is_some() || term > call.term {
            self.fault(Rule::LeaderLogChanged, call.from, |judge| {
                let (index, leadership) =
                    (changed.map_or(span.first, |old| old.first), &judge.leaderships[&call.term]);
                let text = format!("sends {} as leader of term {}", judge.entry(index, term), call.term);
                match changed {
                    Some(old) => Proof::new(
                        format!("{text}, but earlier had one of term {} there", old.value),
                        [leadership.shown.get(index)],
                    ),
                    None => Proof::new(
                        format!("{text}, which is earlier than the entry"),
                        [Some(leadership.first)],
                    ),
                }
                .about(index)
            });
        }
    }

    fn check_commit(&mut self, call: &Call, own_commit: Index) {
        let ((commit, highest), needed) = (self.counting.commit(own_commit), self.majority());
        let is_complete = self.servers.len() == self.full_size;
        let server = self.server(call.from);
        server.compactable = server.compactable.max(highest);
        let leadership = self.leadership(call);
        if commit <= leadership.announced {
            return;
        }
        leadership.announced = commit;
        let copies = 1 + leadership.confirmed.values().filter(|(index, _)| *index >= commit).count();
        if self.misses_entries {
            return;
        }
        if commit > self.committable {
            let rule = if copies >= needed { Rule::CommitOfOldTerm } else { Rule::CommitWithoutMajority };
            self.fault(rule, call.from, |judge| judge.prove_early_commit(call, commit, copies));
        } else if copies == needed && is_complete {
            let server = self.server(call.from);
            server.counted = server.counted.max(commit);
        }
        let Some(leadership) = self.leaderships.get_mut(&call.term) else { return };
        let last = commit.min(leadership.committable);
        for span in leadership.log.within(leadership.recorded + 1, last) {
            self.work += self.committed.within(span.first, span.last).count();
            for (first, last) in self.committed.gaps(span.first, span.last, |_| true) {
                self.committed.set(first, last, (span.value, call.term));
            }
        }
        leadership.recorded = leadership.recorded.max(last);
    }

    fn prove_early_commit(&self, call: &Call, commit: Index, copies: usize) -> Proof {
        let (leadership, needed, term) = (&self.leaderships[&call.term], self.majority(), call.term);
        let mut confirmed: Vec<_> = leadership.confirmed.values().copied().collect();
        confirmed.sort_unstable_by(|one, other| other.cmp(one));
        let text = match leadership.log.get(commit).filter(|_| copies >= needed) {
            Some(old) => format!(
                "commits {} by counting copies in term {term}, before a majority has confirmed an entry of that term",
                self.entry(commit, old)
            ),
            None if copies >= needed => {
                format!(
                    "commits entry {} in term {term}, before a majority has confirmed an entry of that term",
                    self.counting.own_index(commit)
                )
            }
            None => format!(
                "commits entry {} in term {term}, but knows of {copies} of {} copies, its own included, and needs {needed}",
                self.counting.own_index(commit),
                self.servers.len()
            ),
        };
        // The confirmations on which the majority depends.
        let decisive = confirmed.into_iter().take(needed - 1).rev().take(2).map(|(_, step)| Some(step));
        Proof::new(text, decisive.chain([leadership.confirmed.is_empty().then_some(leadership.first)]))
            .about(commit)
    }

    /// Notes what a leader may conclude from a reply that has arrived.
    pub(super) fn count_confirmation(&mut self, call: &Call) {
        let (needed, size, now, counting) = (self.majority(), self.servers.len(), self.now, self.counting);
        let Some(leadership) = self.leaderships.get_mut(&call.term) else { return };
        if call.answer == Answer::No || call.from == call.to || call.from != leadership.leader {
            return;
        }
        // A reply may also confirm entries whose own reply was lost, if it names an index.
        let accepted = leadership.accepted.get(&call.to).copied().unwrap_or(0);
        let stated = call.reply_index.map_or(0, |index| counting.index(index));
        let stated = if call.answer == Answer::Yes { stated.min(accepted) } else { accepted };
        let tip = counting.tip_of(self.log, call).unwrap_or(0).max(stated);
        let confirmed = leadership.confirmed.entry(call.to).or_insert((-1, now));
        if tip <= confirmed.0 {
            return;
        }
        *confirmed = (tip, now);
        let mut ranked: Vec<Index> = leadership.confirmed.values().map(|(index, _)| *index).collect();
        ranked.sort_unstable_by(|one, other| other.cmp(one));
        let Some(index) = ranked.get(needed - 2).copied() else { return };
        if leadership.log.get(index).is_none_or(|term| term == call.term) {
            leadership.committable = leadership.committable.max(index);
        }
        // What every server stores is safe too (§5.4.2).
        leadership.committable = leadership.committable.max(ranked.get(size - 2).copied().unwrap_or(0));
        self.committable = self.committable.max(leadership.committable);
        // The leader may commit and compact before it says so.
        let leader = self.server(call.from);
        leader.compactable = leader.compactable.max(index);
    }
}
