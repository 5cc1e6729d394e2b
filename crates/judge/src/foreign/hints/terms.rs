//! Finds old leaders that never learn of a later term.

use super::Sighting;
use super::window::{Window, group};
use crate::foreign::judge::server::Bound;
use crate::foreign::log::{Answer, Call, Event, Log, Rpc, StepId, Term};
use crate::foreign::names::Matching;
use crate::foreign::text::seconds;

/// The number of replies from which on it is no accident.
const MIN_REPLIES: usize = 5;

/// The terms that servers have shown since their latest start.
pub(crate) struct ShownTerms {
    /// For each `receive` of a request with a lower term than its receiver had shown: that term, and where. In order.
    higher: Vec<(StepId, (Term, StepId))>,
    /// Each server's highest term at the end.
    last: Vec<Bound>,
}

impl ShownTerms {
    pub(crate) fn of(log: &Log) -> ShownTerms {
        let (mut higher, mut last): (_, Vec<Bound>) = (Vec::new(), vec![None; log.servers.len()]);
        let is_read = |call: &&Call| matches!(call.rpc, Rpc::Vote | Rpc::Append | Rpc::Snapshot);
        for step in 0..log.steps.len() {
            let (server, term) = match (log.steps[step].event, log.call_at(step).filter(is_read)) {
                (Event::Start(server), _) => {
                    last[server] = None;
                    continue;
                }
                (Event::Receive(_), Some(call)) => {
                    higher.extend(
                        last[call.to].filter(|(term, _)| *term > call.term).map(|bound| (step, bound)),
                    );
                    continue;
                }
                (Event::Send(_), Some(call)) if !call.is_ghost => (call.from, Some(call.term)),
                (Event::Reply(_), Some(call)) => {
                    // A refusal may just repeat the request's term, or name that of a conflict.
                    let stated = call.reply_term.filter(|term| *term > call.term);
                    (call.to, stated.or((call.likely_answer == Answer::Yes).then_some(call.term)))
                }
                _ => continue,
            };
            if term > last[server].map(|(term, _)| term) {
                last[server] = term.map(|term| (term, step));
            }
        }
        ShownTerms { higher, last }
    }

    /// Returns the term that a request's receiver had shown, if it is higher than the request's.
    fn higher_term(&self, call: &Call) -> Bound {
        let found = self.higher.binary_search_by_key(&call.received?, |(step, _)| *step);
        found.ok().map(|at| self.higher[at].1)
    }

    /// Whether a request's receiver had a later term, and so was right to refuse it.
    pub(crate) fn is_stale(&self, call: &Call) -> bool {
        call.reply_term > Some(call.term) || self.higher_term(call).is_some()
    }

    /// Whether a request may be a reason for its receiver to put off its election.
    pub(super) fn may_reset_timer(&self, call: &Call) -> bool {
        match call.rpc {
            Rpc::Append | Rpc::Snapshot => !self.is_stale(call),
            Rpc::Vote => call.likely_answer != Answer::No,
            Rpc::Unknown => true,
            Rpc::Harmless => false,
        }
    }
}

pub(super) fn find_stubborn_leader(window: &Window) -> Option<Sighting> {
    group(window.requests(Rpc::Append), |call| (call.from, call.term)).into_iter().find_map(|((leader, term), calls)| {
        let told: Vec<_> = calls.iter().filter(|call| call.reply_term > Some(term)).filter_map(|call| window.returned(call)).collect();
        let (first, last) = (*told.iter().min()?, calls.last()?.sent);
        // Threads of an earlier term may go on sending after their server has stepped down.
        let has_moved_on = window.shown.last[leader].is_some_and(|(shown, _)| shown > term);
        let time = window.between(first, last);
        (told.len() >= MIN_REPLIES && time >= window.pace.max_normal_delay() && !has_moved_on).then(|| {
            let text = format!(
                "{} gets {} replies with a higher term, but still sends as leader of term {term} {} after the first",
                window.name(leader),
                told.len(),
                seconds(time)
            );
            Sighting::new(leader, first, [Some(last), None], text)
        })
    })
}

pub(super) fn find_hidden_term(window: &Window) -> Option<Sighting> {
    let stale = window
        .requests(Rpc::Append)
        .filter(|call| window.returned(call).is_some() && window.shown.is_stale(call));
    group(stale, |call| (call.to, call.from, call.term)).into_iter().find_map(|((server, leader, term), calls)| {
        let (first, last) = (calls.first()?, calls.last()?);
        let (higher, shown) = window.shown.higher_term(first)?;
        let time = window.between(first.sent, last.sent);
        let is_hidden = calls.len() >= MIN_REPLIES
            && time >= window.pace.max_normal_delay()
            && calls.iter().all(|call| call.reply_term <= Some(term))
            && !window.log.matchings.iter().any(Matching::lacks_reply_term);
        let text = || {
            let (server, leader) = (window.name(server), window.name(leader));
            format!(
                "{server} has shown term {higher}, but for {} its {} replies to {leader}, the leader of term {term}, name no higher term",
                seconds(time),
                calls.len()
            )
        };
        first.replied.filter(|_| is_hidden).map(|step| Sighting::new(server, step, [Some(shown), last.replied], text()))
    })
}
