//! Finds voters and candidates that keep a cluster from having a leader.

use std::collections::{BTreeMap, BTreeSet};

use super::Sighting;
use super::pace::Pace;
use super::window::{Window, group};
use crate::foreign::log::{Answer, Call, Event, Position, Rpc, ServerId, StepId, Term};
use crate::foreign::text::seconds;

/// The number of terms in which a server only refuses.
const MIN_IDLE_TERMS: usize = 5;
/// The number of terms with a withheld vote, or a hasty campaign.
const MIN_TERMS: usize = 3;

fn count_terms(calls: &[&Call]) -> usize {
    calls.iter().map(|call| call.term).collect::<BTreeSet<_>>().len()
}

pub(super) fn find_idle_voter(window: &Window) -> Option<Sighting> {
    let mut busy = vec![window.change; window.log.servers.len()];
    for call in &window.calls {
        busy[call.from] = busy[call.from].max(Some(call.sent));
        busy[call.to] = busy[call.to].max(call.received.filter(|_| window.shown.may_reset_timer(call)));
    }
    let refused = window
        .requests(Rpc::Vote)
        .filter(|call| call.likely_answer == Answer::No && call.received > busy[call.to]);
    let is_idle = |(voter, calls): (ServerId, Vec<&Call>)| {
        let (first, terms) = (calls.first()?.replied?, count_terms(&calls));
        if terms < MIN_IDLE_TERMS || window.since(first) < window.pace.longest_timeout() {
            return None;
        }
        let text = format!(
            "{} refuses its vote in {terms} terms, and never campaigns itself, although in these last {} it grants no vote and hears from no current leader",
            window.name(voter),
            seconds(window.since(first))
        );
        let own = window.calls.iter().rfind(|call| call.from == voter).map(|call| call.sent);
        Some(Sighting::new(voter, first, [own, calls.last()?.replied], text))
    };
    group(refused, |call| call.to).into_iter().find_map(is_idle)
}

/// A time in which a server's log didn't change, and it had no leader.
#[derive(Default)]
struct Interregnum<'a> {
    /// The first of its own RequestVotes that claims the most for that log.
    claim: Option<&'a Call>,
    /// The requests that it refused although its vote was free.
    refused: Vec<&'a Call>,
    /// The step before it; `None` if it begins with the log.
    began: Option<StepId>,
}

pub(super) fn find_withheld_vote(window: &Window) -> Option<Sighting> {
    if window.log.calls.iter().any(|call| call.rpc == Rpc::Unknown) {
        return None;
    }
    let mut spent: BTreeSet<(ServerId, Term)> = BTreeSet::new();
    for call in window
        .events()
        .filter_map(|(step, _, call)| call.filter(|call| call.sent == step && call.rpc == Rpc::Vote))
    {
        spent.insert((call.from, call.term));
        spent.extend(
            (call.received.is_some() && call.likely_answer != Answer::No).then_some((call.to, call.term)),
        );
    }
    let mut servers: BTreeMap<ServerId, Interregnum> = BTreeMap::new();
    for (step, event, call) in window.events() {
        let is_leaders = |call: &Call| matches!(call.rpc, Rpc::Append | Rpc::Snapshot);
        let server = match (event, call) {
            (Event::Start(server), _) => server,
            (Event::Send(_), Some(call)) if call.rpc == Rpc::Vote && !call.is_ghost => {
                servers.entry(call.from).or_default().note_claim(window, call);
                continue;
            }
            (Event::Reply(_), Some(call)) if call.rpc == Rpc::Vote => {
                let is_free = !spent.contains(&(call.to, call.term)) && !window.shown.is_stale(call);
                servers
                    .entry(call.to)
                    .or_default()
                    .refused
                    .extend((is_free && window.contains(call)).then_some(call));
                continue;
            }
            // A thread of an earlier term may go on sending, but its server appends nothing any more.
            (Event::Send(_), Some(call)) if is_leaders(call) => {
                let claim = servers.get(&call.from).and_then(|server| server.claim);
                if claim.is_some_and(|claim| claim.term > call.term) {
                    continue;
                }
                call.from
            }
            (Event::Receive(_) | Event::Reply(_), Some(call))
                if is_leaders(call)
                    && (!window.shown.is_stale(call) || call.likely_answer == Answer::Yes) =>
            {
                call.to
            }
            _ => continue,
        };
        let ended = servers.insert(server, Interregnum { began: Some(step), ..Interregnum::default() });
        if let Some(sighting) = ended.and_then(|ended| ended.judge(window)) {
            return Some(sighting);
        }
    }
    servers.into_values().find_map(|server| server.judge(window))
}

impl<'a> Interregnum<'a> {
    fn note_claim(&mut self, window: &Window, call: &'a Call) {
        // A thread of an earlier campaign may repeat what is no longer true.
        let led = self.began.and_then(|step| window.log.call_at(step)).map(|request| request.term);
        if Some(call.term) > led && self.claim.is_none_or(|claim| claim.position < call.position) {
            self.claim = Some(call);
        }
    }

    fn judge(mut self, window: &Window) -> Option<Sighting> {
        let claim = self.claim.filter(|_| self.refused.len() >= MIN_TERMS)?;
        // Some refuse everyone for one timeout after they have heard from a leader (dissertation, §4.2.3).
        let is_loyal = |call: &Call| {
            self.began.is_some_and(|began| window.between(began, call.sent) < window.pace.timeout)
        };
        let is_new_enough = |call: &Call| {
            call.position.zip(claim.position).map_or(window.has_no_log, |(theirs, own)| theirs >= own)
        };
        self.refused.retain(|call| is_new_enough(call) && !is_loyal(call));
        let terms = Some(count_terms(&self.refused)).filter(|terms| *terms >= MIN_TERMS)?;
        let (first, last) = (self.refused.first()?, self.refused.last()?);
        let end = |at: Position| format!("index {} with term {}", at.index, at.term);
        let logs = first.position.zip(claim.position).map_or(String::new(), |(theirs, own)| {
            let candidate = window.name(first.from);
            format!(", although the candidate's log is at least as up to date: {candidate} says that its log ends at {}, and the voter says {}", end(theirs), end(own))
        });
        let text = format!(
            "{} refuses its vote in {terms} terms in which it neither campaigns nor votes for another{logs}",
            window.name(claim.from)
        );
        Some(Sighting::new(claim.from, first.replied?, [Some(claim.sent), last.replied], text))
    }
}

pub(super) fn find_hasty_candidate<'a>(window: &Window<'a>) -> Option<Sighting> {
    // If heartbeats don't reset a follower's election timer, the timer fires between two heartbeats. The follower then
    // starts an election at most one heartbeat interval after it last heard from its leader.
    let Pace { heartbeat, timeout } = window.pace;
    let soon = heartbeat.map_or(timeout, |interval| interval + interval / 8).clamp(timeout / 4, timeout / 3);
    let mut heard: Vec<Option<&Call>> = vec![None; window.log.servers.len()];
    // Each server's campaigns against a leader, with the last request that it had from that leader.
    let mut led: BTreeMap<ServerId, Vec<(&Call, &Call)>> = BTreeMap::new();
    for (_, event, call) in window.events() {
        match (event, call.filter(|call| window.contains(call))) {
            (Event::Reply(_), Some(call)) if call.rpc == Rpc::Append && !window.shown.is_stale(call) => {
                heard[call.to] = Some(call)
            }
            // A leader may ask it to take over.
            (Event::Receive(_), Some(call)) if matches!(call.rpc, Rpc::Harmless | Rpc::Unknown) => {
                heard[call.to] = None
            }
            (Event::Send(_), Some(call)) if call.rpc == Rpc::Vote => {
                if let Some(request) = heard[call.from].take().filter(|request| request.term + 1 == call.term)
                {
                    led.entry(call.from).or_default().push((request, call));
                }
            }
            _ => {}
        }
    }
    let keep_hasty = |(server, mut campaigns): (ServerId, Vec<(&'a Call, &'a Call)>)| {
        let all = campaigns.len();
        campaigns.retain(|(request, campaign)| {
            request.received.is_some_and(|step| window.between(step, campaign.sent) < soon)
        });
        // A timer may fire just as a late heartbeat arrives, but not most of the time.
        (campaigns.len() * 3 > all * 2).then_some((server, campaigns))
    };
    let (server, campaigns) = led
        .into_iter()
        .filter_map(keep_hasty)
        .max_by_key(|(_, all)| all.len())
        .filter(|(_, all)| all.len() >= MIN_TERMS)?;
    let waits = campaigns
        .iter()
        .filter_map(|(request, campaign)| Some(window.between(request.received?, campaign.sent)));
    let refusals = match campaigns.iter().filter(|(request, _)| request.likely_answer == Answer::No).count() {
        0 => String::new(),
        refusals => format!("; {refusals} of these it had refused"),
    };
    let text = format!(
        "{} campaigns {} times within {} of a request from the leader of its term{refusals}",
        window.name(server),
        campaigns.len(),
        seconds(waits.max()?.next_multiple_of(1_000))
    );
    let ((request, campaign), (_, last)) = (campaigns.first()?, campaigns.last()?);
    Some(Sighting::new(server, campaign.sent, [request.replied, Some(last.sent)], text))
}
