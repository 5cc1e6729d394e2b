//! Filters events by text, server, kind, term and rule.

use crate::features::events::kind::Kind;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::raft::{ServerId, Term};
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::statement::Party;
use crate::{why, words};

/// The conditions that an event must meet. An empty or `None` field matches every event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// Text that must occur in the event's description, ignoring case.
    pub text: String,
    /// A server involved in the event.
    pub server: Option<ServerId>,
    pub kind: Option<Kind>,
    /// A term that the event mentions.
    pub term: Option<Term>,
    /// A rule that was applied in the event.
    pub rule: Option<Rule>,
}

impl Filter {
    /// Returns whether an event meets all conditions.
    pub fn matches(&self, event: &Event) -> bool {
        self.kind.is_none_or(|kind| kind.covers(event))
            && self.server.is_none_or(|server| servers(event).any(|id| id == server))
            && self.term.is_none_or(|term| mentions_term(event, term))
            && self.rule.is_none_or(|rule| why::rules(event).contains(&rule))
            && self.matches_text(event)
    }

    fn matches_text(&self, event: &Event) -> bool {
        if self.text.trim().is_empty() {
            return true;
        }
        let wanted = self.text.trim().to_lowercase();
        let has = |text: &str| text.to_lowercase().contains(&wanted);
        has(&words::caption(event).text) || event.news.iter().any(|detail| has(&words::sentence(detail).text))
    }
}

/// Returns the servers involved in an event, possibly with duplicates.
pub fn servers(event: &Event) -> impl Iterator<Item = ServerId> {
    let trigger: Vec<Party> = match &event.trigger {
        Trigger::Arrival(packet) => vec![packet.from, packet.to],
        Trigger::Written(id) | Trigger::Timer(id) => vec![(*id).into()],
        Trigger::Act(_) => event.handled.iter().flat_map(|packet| [packet.to, packet.from]).collect(),
        _ => vec![],
    };
    let parties = event.news.iter().flat_map(parties).chain(trigger);
    parties.filter_map(|party| match party {
        Party::Server(id) => Some(id),
        Party::Client(_) => None,
    })
}

/// Returns the servers and clients involved in one detail of an event.
fn parties(detail: &EventDetail) -> Vec<Party> {
    match detail {
        EventDetail::Server(id, _) => vec![(*id).into()],
        EventDetail::Sent(packet) | EventDetail::Lost(packet, _) | EventDetail::Queued(packet) => {
            vec![packet.from, packet.to]
        }
        EventDetail::Applied { server, .. }
        | EventDetail::Expired { server, .. }
        | EventDetail::WriteBegan { server, .. }
        | EventDetail::WriteEnded { server }
        | EventDetail::Crashed { server, .. }
        | EventDetail::Started { server }
        | EventDetail::Stalled { server, .. } => vec![(*server).into()],
        EventDetail::Asked { client, server, .. } => vec![(*client).into(), (*server).into()],
        EventDetail::Told { client, by, .. } => vec![(*client).into(), (*by).into()],
        EventDetail::Closed { client, asked, .. } => vec![(*client).into(), (*asked).into()],
        EventDetail::Invoked { client, .. }
        | EventDetail::Fate { client, .. }
        | EventDetail::Heard { client, .. } => {
            vec![(*client).into()]
        }
    }
}

/// Returns whether one of the event's messages, notes or applied entries has this term.
fn mentions_term(event: &Event, term: Term) -> bool {
    let arrived = match &event.trigger {
        Trigger::Arrival(packet) => packet.body.term() == Some(term),
        _ => false,
    };
    arrived
        || event.news.iter().any(|detail| match detail {
            EventDetail::Sent(packet) | EventDetail::Lost(packet, _) => packet.body.term() == Some(term),
            EventDetail::Applied { term: of, .. } => *of == term,
            EventDetail::Server(_, note) => term_of(note) == Some(term),
            _ => false,
        })
}

fn term_of(note: &Note) -> Option<Term> {
    match note {
        Note::ElectionStarted { term, .. }
        | Note::PreVoteStarted { term }
        | Note::TermAdopted { term, .. }
        | Note::VoteGranted { term, .. }
        | Note::VoteDenied { term, .. }
        | Note::Elected { term }
        | Note::Follows { term, .. }
        | Note::Appended { term, .. } => Some(*term),
        _ => None,
    }
}
