//! Answers *Why?*: the root cause of a problem, the events that led to a state, the rule that decided it and
//! the function that implements the rule.
//!
//! Answers come from the recorded events, not from running the protocol again: each event names its cause and
//! each note its rule. For a question about a state, the answer starts at the event that last changed it.

pub mod code;
pub mod entry;

mod chain;
pub(crate) mod clients;
pub(crate) mod defeats;
mod difference;
pub(crate) mod elections;
mod explanation;
mod last_change;
pub(crate) mod majority;
mod ruling;
mod sentence;
pub(crate) mod stalls;
mod start;
mod violation;

use crate::check::Violation;
use crate::facts::{find_handled_message, find_refusal};
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId};
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Party};
use crate::words::{self, Sentence};

pub use chain::find;
pub(crate) use explanation::explain_outage;
pub use explanation::{Explanation, RootCause, explain_main_problem};
pub use ruling::rules;
pub use {explanation::other_remedy, stalls::stop_loss};

/// The thing that a user asks about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Subject {
    /// Why did this happen?
    Event(EventId),
    /// Why is this server leader, follower or down?
    Role(ServerId),
    /// Why is this server in its current term?
    Term(ServerId),
    /// Why did this server vote as it did?
    Vote(ServerId),
    /// Why is this server's commit index where it is?
    Commit(ServerId),
    /// Why does this server's log end where it does?
    Log(ServerId),
    /// Why is this entry committed, or not?
    Entry(ServerId, Index),
    /// Why was this message sent?
    Message(MessageId),
    /// Why is this link cut, or not?
    Link(Party, Party),
    /// Why did this client get its answer, or none yet?
    Client(ClientId),
}

/// The answer to a question about a [`Subject`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Why {
    pub subject: Subject,
    /// One sentence that describes the subject.
    pub sentence: String,
    /// Cause, consequence and remedy, if the subject is affected by a problem.
    pub explanation: Option<Explanation>,
    /// The event that brought this state about; `None` if no recorded event did.
    pub event: Option<EventId>,
    /// The chain of causes, oldest first and ending with `event`.
    pub steps: Vec<Step>,
    /// How many events before the first step are left out.
    pub earlier: usize,
    /// Other events that contributed, such as the votes of an election.
    pub parts: Vec<Step>,
    /// The deciding rule; `None` if no rule of Raft decided.
    pub rule: Option<Rule>,
    /// The sentence to show if `rule` is `None`. It attributes the event to the user, the network, a client, or a place
    /// where Raftarium differs from the paper and the dissertation. It is empty if there is no event, or if `rule` made a
    /// difference in it.
    pub unruled: String,
    /// Other rules that were involved.
    pub beside: Vec<Rule>,
}

impl Why {
    /// Returns the rule without which the event would have gone differently. Returns `None` if there is no event or no
    /// rule, or if the event obeys `rule` but would have gone the same way without it.
    pub fn decisive_rule(&self) -> Option<Rule> {
        self.rule.filter(|_| self.event.is_some() && self.unruled.is_empty())
    }
}

/// An event as it is listed in an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub event: EventId,
    pub at: Time,
    pub text: String,
    /// The section of the paper or dissertation to read.
    pub section: Option<&'static str>,
}

/// Explains a subject, or returns `None` if it doesn't exist. `events` are those up to the cluster's current
/// time; for [`Subject::Event`] they may include later ones.
pub fn why(cluster: &Cluster, events: &[Event], subject: Subject) -> Option<Why> {
    why_among(cluster, &[], events, subject)
}

/// Like [`why`], but also explains the events that caused `violations`.
pub fn why_among(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
    subject: Subject,
) -> Option<Why> {
    let flight = if let Subject::Message(id) = subject { cluster.network.in_flight.get(&id) } else { None };
    // A refusal is explained by its decision, and not by the end of the disk write for which it has waited.
    let refusal = flight.and_then(|flight| find_refusal(events, &flight.packet));
    let event =
        refusal.map(|(event, _)| event).or_else(|| last_change::deciding_event(cluster, events, subject));
    let sentence = match (subject, refusal) {
        (_, Some(refusal)) => words::explain_refusal(refusal).to_string(),
        (Subject::Event(_), None) => describe_event(events, event?),
        (_, None) => sentence::sentence(cluster, subject)?.to_string(),
    };
    let candidate = match subject {
        Subject::Role(id) => Some(id),
        Subject::Event(_) => event
            .filter(|event| defeats::is_of_latest_election(cluster, events, event))
            .and_then(defeats::answered_in),
        _ => None,
    };
    let sentence = match candidate.and_then(|id| defeats::explain(cluster, events, id)) {
        Some((cause, next)) => {
            words::join_sentences([sentence, words::join_sentences(cause.iter().chain([&next]))])
        }
        None => sentence,
    };
    let (mut steps, earlier) = event.map_or_else(Default::default, |event| chain::cause_chain(events, event));
    let news = match refusal {
        Some((event, news)) => Some(news).filter(|news| words::main_news(event) != Some(*news)),
        None => event.and_then(|event| last_change::relevant_detail(event, subject)),
    };
    if let (Some(news), Some(last)) = (news, steps.last_mut()) {
        let Sentence { text, section } = words::sentence(news);
        *last = Step { text, section, ..*last };
    }
    let rules_of = |event| ruling::rules_for_detail(event, news.or(words::main_news(event)));
    let mut rules = event.map_or_else(Vec::new, rules_of);
    if let Subject::Entry(server, index) = subject {
        let verdict = entry::entry_status(cluster, server, index)?.verdict.rule();
        rules.retain(|rule| *rule != verdict);
        rules.insert(0, verdict);
    }
    let mut rules = rules.into_iter();
    let difference = difference::describe(cluster, subject, event);
    let rule = if difference.is_some() { None } else { rules.next() };
    let is_decisive =
        |event: &&Event| rule.is_some_and(|rule| ruling::is_decisive(event, rule, cluster.rules));
    let other_cause =
        event.filter(|event| !is_decisive(event)).map(|event| sentence::describe_other_cause(cluster, event));
    Some(Why {
        subject,
        sentence,
        explanation: explanation::explain(cluster, violations, events, subject),
        event: event.map(|event| event.id),
        steps,
        earlier,
        parts: event.map_or_else(Vec::new, |event| chain::contributing_events(events, event)),
        rule,
        unruled: difference.or(other_cause).map_or_else(String::new, |cause| cause.to_string()),
        beside: rules.collect(),
    })
}

/// Returns an event's caption, and the reason of a refusal that arrives or leaves in it, unless the caption has that.
fn describe_event(events: &[Event], event: &Event) -> String {
    let caption = words::caption(event).text;
    let mut packets = find_handled_message(event).into_iter().chain(event.sent().map(|packet| &**packet));
    let refusal = packets.find_map(|packet| find_refusal(events, packet));
    match refusal.map(|refusal| words::explain_refusal(refusal).to_string()) {
        Some(reason) if reason != caption => words::join_sentences([caption, reason]),
        Some(_) | None => caption,
    }
}

fn step(event: &Event) -> Step {
    let sentence = words::caption(event);
    Step { event: event.id, at: event.at, text: sentence.text, section: sentence.section }
}

#[cfg(test)]
mod root_cause_tests;
#[cfg(test)]
mod tests;
