//! Evaluates conditions, and says what was found when one fails.
//!
//! A condition is evaluated on a [`Scene`]: the cluster, its checker, and the effects of the latest statement other
//! than `expect`.

mod leader;
mod replies;
mod server;
mod stored_values;
mod watch_events;
mod writes;

pub use replies::format_outcome;
pub use writes::SentWrite;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::line::{Claim, ClaimSubject, Condition, ExpectedFate, ExpectedWatchEvent, Reply};
use crate::check::{CheckedCluster, Invariant, InvariantChecker, Verdict, Violation};
use crate::raft::ServerId;
use crate::raft::rules::{Rule, Rules};
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::fate::Fate;
use crate::sim::machine::Machine;
use crate::sim::packet::{Comparison, Packet, Pattern};
use crate::sim::statement::{ClientId, Refused, Statement};
use crate::sim::watch::WatchEvent;

/// What happened during one statement.
#[derive(Clone, Debug, Default)]
pub struct StatementEffects {
    /// The messages sent, lost ones and copies included.
    sent: Vec<Arc<Packet>>,
    /// The latest count of messages, which a wait continues after each event.
    count: RefCell<Option<SentCount>>,
    /// The rules that decided something, and where.
    pub fired: BTreeSet<(Rule, ServerId)>,
    /// Why the statement was refused, if it was.
    pub refused: Option<String>,
}

/// How many of the first `examined` messages match a pattern.
#[derive(Clone, Debug)]
struct SentCount {
    pattern: Pattern,
    examined: usize,
    matching: u64,
}

/// Everything that a condition can refer to.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    pub cluster: &'a Cluster,
    pub witness: &'a InvariantChecker,
    /// The effects of the latest statement other than `expect`.
    pub deeds: &'a StatementEffects,
    /// The client of the latest operation.
    pub asker: Option<ClientId>,
}

/// A description of the actual state: `Ok` if it matches the claim, `Err` if not.
type ClaimResult = Result<String, String>;

impl StatementEffects {
    /// Creates the effects of a statement before its first event.
    pub fn new(refused: Option<String>) -> StatementEffects {
        StatementEffects { refused, ..StatementEffects::default() }
    }

    /// Records the effects of an event under these rules.
    pub fn record_event(&mut self, event: &Event, rules: Rules) {
        // A message injected with `send` does not count as sent.
        let by_hand = matches!(&event.trigger, Trigger::Act(act) if matches!(**act, Statement::Send(_)));
        event.news.iter().skip(usize::from(by_hand)).for_each(|news| self.record_detail(news, rules));
    }

    /// Records one detail of an event.
    pub fn record_detail(&mut self, news: &EventDetail, rules: Rules) {
        self.fired.extend(news.rules().filter(|(rule, _)| rules.keep(*rule)));
        if let EventDetail::Sent(packet) = news {
            self.sent.push(packet.clone());
        }
    }

    /// Returns the number of messages that match a pattern. If the pattern stays the same, each is examined only once.
    fn count_sent(&self, pattern: &Pattern) -> u64 {
        let mut count = self.count.borrow_mut();
        count.take_if(|count| count.pattern != *pattern);
        let count =
            count.get_or_insert_with(|| SentCount { pattern: pattern.clone(), examined: 0, matching: 0 });
        count.matching +=
            self.sent[count.examined..].iter().filter(|packet| pattern.fits(packet)).count() as u64;
        count.examined = self.sent.len();
        count.matching
    }
}

impl<'a> Scene<'a> {
    pub fn new(
        checked: &'a CheckedCluster,
        deeds: &'a StatementEffects,
        asker: Option<ClientId>,
    ) -> Scene<'a> {
        Scene { cluster: &checked.cluster, witness: &checked.witness, deeds, asker }
    }
}

impl Scene<'_> {
    /// Checks a condition. The error says what was found instead.
    pub fn check(&self, condition: &Condition) -> Result<(), String> {
        match (self.check_claim(&condition.claim), condition.negated) {
            (Ok(_), false) | (Err(_), true) => {}
            // No violation is reported, but the verdict may still find one.
            (Ok(_), true) if condition.claim == Claim::Linearizable => {}
            (Err(found), false) => return Err(found),
            (Ok(found), true) => return Err(format!("{found}, expected not")),
        }
        let Some(needed) = find_needed_verdict(condition) else { return Ok(()) };
        match self.witness.history().verdict_now() {
            verdict if verdict == needed => Ok(()),
            Verdict::Linearizable => Err("the history is linearizable, expected not".into()),
            Verdict::NotDecided => {
                Err("linearizability could not be decided: too many operations at once".into())
            }
            Verdict::NotLinearizable => Err("the history is not linearizable".into()),
        }
    }

    /// Returns whether a condition is known to hold. This is for asking after every event: unlike [`Scene::check`], it
    /// lists no messages, and doesn't search for an order of the clients' calls.
    pub fn holds(&self, condition: &Condition) -> bool {
        let Ok(claim) = self.resolve_leader(&condition.claim) else { return condition.negated };
        let is_true = match &*claim {
            Claim::Sent(pattern, count) => is_enough(self.deeds.count_sent(pattern), *count),
            Claim::Told(client, expected) => self.was_told(*client, expected),
            Claim::Violated(invariant) => self.witness.violated(*invariant),
            Claim::Linearizable => !condition.negated,
            other => self.check_claim(other).is_ok(),
        };
        is_true != condition.negated
            && find_needed_verdict(condition)
                .is_none_or(|needed| self.witness.history().verdict_after(0) == needed)
    }

    fn check_claim(&self, claim: &Claim) -> ClaimResult {
        match &*self.resolve_leader(claim)? {
            Claim::Leader(who) => self.leader(*who),
            Claim::Fields(who, fields) => {
                self.check_each_server(*who, |id, machine| server::fields(id, machine, fields))
            }
            Claim::Holds(who, item) => {
                self.check_each_server(*who, |id, machine| stored_values::holds(id, machine, item))
            }
            Claim::Lacks(who, item) => {
                self.check_each_server(*who, |id, machine| stored_values::lacks(id, machine, item))
            }
            Claim::Reply(client, reply) => self.check_reply(*client, reply),
            Claim::Fate(client, is) => self.check_fate(*client, *is),
            Claim::Write(client, properties) => writes::check(self.cluster, *client, properties),
            Claim::Told(client, expected) => self.check_watch_events(*client, expected),
            Claim::Sent(pattern, count) => self.check_sent(pattern, *count),
            Claim::Fired(rule, server) => self.check_fired(*rule, *server),
            Claim::Refused => match &self.deeds.refused {
                Some(why) => Ok(format!("it was refused: {why}")),
                None => Err("it was not refused".into()),
            },
            Claim::Safe => self
                .witness
                .violations()
                .first()
                .map_or(Ok("no invariant is broken".into()), |v| Err(describe_violation(v))),
            Claim::Violated(invariant) => self.check_violated(*invariant),
            Claim::Linearizable => self
                .find_violation(Invariant::Linearizability)
                .map_or(Ok("no wrong answer is known".into()), |violation| Err(violation.text())),
        }
    }

    fn leader(&self, who: Option<ServerId>) -> ClaimResult {
        let running = || self.cluster.machines.values().filter(|m| m.is_running()).filter_map(server::of);
        let Some(highest) = running().map(|s| s.current_term).max() else {
            return Err("no server is running".into());
        };
        let leads = |s: &&Server| s.is_leader() && s.current_term == highest;
        let leaders: Vec<ServerId> = running().filter(leads).map(|s| s.id).collect();
        let found = match leaders.as_slice() {
            [] => format!("no running server leads in term {highest}"),
            [one] => format!("{one} leads in term {highest}"),
            several => format!("{} lead in term {highest}", list_servers(several)),
        };
        match who {
            None if !leaders.is_empty() => Ok(found),
            None => Err(found),
            Some(id) if leaders.contains(&id) => Ok(found),
            Some(id) => Err(format!("{found}, expected {id}")),
        }
    }

    /// Checks one server, or every running server.
    fn check_each_server(
        &self,
        who: ClaimSubject,
        ask: impl Fn(ServerId, &Machine) -> ClaimResult,
    ) -> ClaimResult {
        let machines = &self.cluster.machines;
        match who {
            ClaimSubject::One(id) => {
                ask(id, machines.get(&id).ok_or_else(|| Refused::NoSuchServer(id).phrase().in_english())?)
            }
            ClaimSubject::All => {
                let running = machines.iter().filter(|(_, machine)| machine.is_running());
                let (held, failed) = split_results(running.map(|(id, machine)| ask(*id, machine)));
                if failed.is_empty() { Ok(held.join("; ")) } else { Err(failed.join("; ")) }
            }
        }
    }

    fn check_reply(&self, client: Option<ClientId>, expected: &Reply) -> ClaimResult {
        let Some(id) = client.or(self.asker) else { return Err("nothing was asked yet".into()) };
        if !self.cluster.clients.contains_key(&id) {
            return Err(format!("{id} has asked nothing yet"));
        }
        let outcome = self.outcome(id);
        let found = format!("{id} reply {}", outcome.map_or("pending".into(), format_outcome));
        if replies::matches(outcome, expected) {
            Ok(found)
        } else {
            Err(format!("{found}, expected {expected}"))
        }
    }

    /// Checks the fate of the client's latest operation with an unknown outcome.
    fn check_fate(&self, id: ClientId, expected: ExpectedFate) -> ClaimResult {
        let mut closed = self.cluster.clients.get(&id).into_iter().flat_map(|c| c.closed.iter().rev());
        let Some(call) = closed.find(|call| call.is_unknown()) else {
            return Err(format!("{id} has no operation with an unknown outcome"));
        };
        let (is, found) = match call.fate {
            None => (ExpectedFate::Open, "it is open whether it happened".into()),
            Some(Fate::Happened(index)) => (ExpectedFate::Happened, format!("it happened, at index {index}")),
            Some(Fate::CannotHappen) => (ExpectedFate::RuledOut, "it can no longer happen".into()),
        };
        let found = format!("{id}: {}: {found}", call.operation.command);
        if is == expected { Ok(found) } else { Err(found) }
    }

    /// Checks the watch events that a client received.
    fn check_watch_events(&self, id: ClientId, expected: &[ExpectedWatchEvent]) -> ClaimResult {
        let found = format!("{id} was told {}", watch_events::format_events(self.list_watch_events(id)));
        if self.was_told(id, expected) { Ok(found) } else { Err(found) }
    }

    fn was_told(&self, id: ClientId, expected: &[ExpectedWatchEvent]) -> bool {
        let mut events = self.list_watch_events(id);
        expected.iter().all(|one| events.next().is_some_and(|event| watch_events::matches(event, one)))
            && events.next().is_none()
    }

    fn list_watch_events(&self, id: ClientId) -> impl Iterator<Item = &WatchEvent> {
        self.cluster.clients.get(&id).into_iter().flat_map(|client| client.heard.iter().map(Arc::as_ref))
    }

    /// Returns the outcome of the client's latest operation, or `None` if it is pending.
    fn outcome(&self, client: ClientId) -> Option<&Outcome> {
        let client = self.cluster.clients.get(&client)?;
        let is_open = client.open.is_some() || !client.waiting.is_empty();
        client.closed.last().filter(|_| !is_open)?.end.as_ref().map(|end| &end.outcome)
    }

    /// Returns the printed answer to the latest operation, of one client if given. `None` while it is pending.
    pub fn answer(&self, client: Option<ClientId>) -> Option<String> {
        self.outcome(client.or(self.asker)?).map(format_outcome)
    }

    fn check_sent(&self, pattern: &Pattern, count: Option<(Comparison, u64)>) -> ClaimResult {
        let number = self.deeds.count_sent(pattern);
        let found = match number {
            0 => format!("no such message was sent; sent were {}", self.describe_sent()),
            1 => "1 such message was sent".into(),
            number => format!("{number} such messages were sent"),
        };
        match (is_enough(number, count), count) {
            (true, _) => Ok(found),
            (false, None) => Err(found),
            (false, Some((comparison, expected))) => {
                Err(format!("{found}, expected {}{expected}", sign(comparison)))
            }
        }
    }

    /// Lists the messages that the statement sent, by sender, receiver and kind.
    fn describe_sent(&self) -> String {
        let mut kinds: BTreeMap<String, usize> = BTreeMap::new();
        for packet in &self.deeds.sent {
            *kinds.entry(format!("{} -> {} {}", packet.from, packet.to, packet.kind())).or_default() += 1;
        }
        let some = kinds.iter().take(MAX_LISTED_KINDS).map(|(kind, count)| match count {
            1 => kind.clone(),
            count => format!("{count} {kind}"),
        });
        let list = some.collect::<Vec<_>>().join(", ");
        match kinds.len() {
            0 => "none".into(),
            1..=MAX_LISTED_KINDS => list,
            _ => format!("{list}, …"),
        }
    }

    fn check_fired(&self, rule: Rule, server: ServerId) -> ClaimResult {
        if self.deeds.fired.contains(&(rule, server)) {
            return Ok(format!("{} fired at {server}", rule.id()));
        }
        let others = self.deeds.fired.iter().filter(|(_, at)| *at == server).map(|(rule, _)| rule.id());
        let others: Vec<&str> = others.collect();
        let others = if others.is_empty() { "none".into() } else { others.join(", ") };
        Err(format!("{} did not fire at {server}; fired there: {others}", rule.id()))
    }

    fn check_violated(&self, invariant: Invariant) -> ClaimResult {
        match (self.find_violation(invariant), self.witness.violations().first()) {
            (Some(violation), _) => Ok(describe_violation(violation)),
            (None, None) => Err(format!("{} holds so far", invariant.id())),
            (None, Some(other)) => {
                Err(format!("{} holds so far, but {}", invariant.id(), describe_violation(other)))
            }
        }
    }

    fn find_violation(&self, invariant: Invariant) -> Option<&Violation> {
        self.witness.violations().iter().find(|violation| violation.invariant == invariant)
    }
}

/// Returns the verdict on the clients' history that a condition needs; `None` if any will do. An undecided history has
/// no reported violation, so without this it would pass for a linearizable one.
fn find_needed_verdict(condition: &Condition) -> Option<Verdict> {
    match (&condition.claim, condition.negated) {
        (Claim::Linearizable | Claim::Safe, false) | (Claim::Violated(Invariant::Linearizability), true) => {
            Some(Verdict::Linearizable)
        }
        (Claim::Linearizable, true) => Some(Verdict::NotLinearizable),
        _ => None,
    }
}

/// Returns whether a number of messages meets a `count`. Without one, there must be a message.
fn is_enough(number: u64, count: Option<(Comparison, u64)>) -> bool {
    let (comparison, expected) = count.unwrap_or((Comparison::AtLeast, 1));
    comparison.orders(&number, &expected)
}

/// Maximum number of message kinds listed.
const MAX_LISTED_KINDS: usize = 6;

/// Describes a violation, for the end of a sentence.
pub fn describe_violation(violation: &Violation) -> String {
    format!("{} is broken: {}", violation.invariant.id(), violation.text())
}

fn split_results(all: impl Iterator<Item = ClaimResult>) -> (Vec<String>, Vec<String>) {
    let (mut held, mut failed) = (Vec::new(), Vec::new());
    all.for_each(|found| match found {
        Ok(found) => held.push(found),
        Err(found) => failed.push(found),
    });
    (held, failed)
}

fn list_servers(ids: &[ServerId]) -> String {
    ids.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" and ")
}

/// Returns the sign of a comparison, or nothing for equality.
fn sign(comparison: Comparison) -> String {
    if comparison == Comparison::Is { String::new() } else { comparison.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;

    #[test]
    fn a_wait_examines_each_sent_message_once() {
        let player = fixture::play("run 1s");
        let mut effects = StatementEffects::default();
        player.events().iter().for_each(|event| effects.record_event(event, Rules::default()));
        let of_kind = |kind| Pattern::Fits { between: None, kind, fields: Vec::new() };
        let votes = effects.count_sent(&of_kind(Some("RequestVote")));
        let all = effects.count_sent(&of_kind(None));
        assert!(0 < votes && votes < all && all == effects.sent.len() as u64);
        // A count that goes on keeps this mistake, and one that begins again doesn't.
        effects.count.borrow_mut().as_mut().unwrap().matching = 0;
        effects.sent.push(effects.sent[0].clone());
        assert_eq!(effects.count_sent(&of_kind(None)), 1);
    }
}
