//! Describes events and clusters in sentences.
//!
//! Captions, event lists, the prompt and labels for screen readers all get their text here, so they use the
//! same terms, which are those of the paper. A sentence only restates the reason that a server gave in its
//! note; it never works the decision out again.
//!
//! Start with [`sentence`], which describes one effect of an event, and [`caption()`], which sums up a whole
//! event.

pub mod language;
pub mod rule_order;

mod act;
mod caption;
mod client;
mod grammar;
mod message;
mod note;
mod refusal;
mod refused;
mod risk;
mod stability;
mod status;
mod violation;

use std::fmt;

use self::language::{Language, Phrase, phrase, verbatim};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::event::{EventDetail, Loss};
use crate::sim::packet::Packet;
use crate::store;

pub use act::act;
pub use caption::{Weight, caption, main_news, weight};
pub use client::system_label;
pub use client::{answer, payload};
pub use grammar::{count_letters, format_rounded_time, gap_after, join_sentences, with_gap};
pub use grammar::{format_time, span};
pub use message::describe_message;
pub use message::{contents, message_label};
pub use risk::describe_risk;
pub use stability::{Concern, concerns, concerns_for_settings};
pub use status::{
    configuration, describe_clock_jumps, has_slow_disk, is_member, modified, name_crash, no_leader,
    no_majority, role, role_in, server, state, summary, wrong_clock,
};
pub use {
    caption::caption_phrase, caption::explain_refusal, stability::describe_timing, status::describe_minority,
    status::name_role, status::name_rules_off, status::name_state,
};

/// A sentence, with a reference for further reading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The sentence, with its full stop.
    pub text: String,
    /// A section or figure of the paper, or of the dissertation (`D 4.2`).
    pub section: Option<&'static str>,
}

/// A [`Sentence`] that has not been rendered in a language yet.
struct CitedPhrase {
    phrase: Phrase,
    section: Option<&'static str>,
}

/// Describes one effect of an event, in the current language.
pub fn sentence(news: &EventDetail) -> Sentence {
    describe_detail(news).render()
}

fn describe_detail(news: &EventDetail) -> CitedPhrase {
    match news {
        EventDetail::Server(server, note) => note::describe(*server, note),
        EventDetail::Sent(packet) => message::describe_send(packet),
        EventDetail::Lost(packet, loss) => describe_loss(packet, *loss).uncited(),
        EventDetail::Queued(packet) => {
            phrase!("queued", message = message::short_name(packet), to = packet.to).uncited()
        }
        EventDetail::Applied { server, index, payload, response, repeated, .. } => {
            client::describe_applied_entry(*server, *index, payload, response.as_ref(), *repeated)
        }
        EventDetail::Expired { server, index, keys } => client::describe_expired_keys(*server, *index, keys),
        EventDetail::WriteBegan { server, .. } => phrase!("write.began", s = *server).citing("Figure 2"),
        EventDetail::WriteEnded { server } => phrase!("write.ended", s = *server).citing("Figure 2"),
        EventDetail::Crashed { server, writes, held_back } => {
            describe_crash(*server, *writes, *held_back).uncited()
        }
        EventDetail::Started { server } => phrase!("started", s = *server).citing("§5.1"),
        EventDetail::Stalled { server, paused: true } => phrase!("stalled", s = *server).uncited(),
        EventDetail::Stalled { server, paused: false } => phrase!("goes_on", s = *server).uncited(),
        EventDetail::Invoked { client, command, .. } => client::describe_invocation(*client, command),
        EventDetail::Asked { client, server, attempt, .. } => {
            client::request_sent(*client, *server, *attempt)
        }
        EventDetail::Told { client, by, answer, .. } => client::reply_received(*client, *by, answer),
        EventDetail::Fate { client, command, fate, .. } => {
            client::describe_actual_outcome(*client, command, *fate)
        }
        EventDetail::Heard { client, heard, .. } => client::watch_notified(*client, heard),
        EventDetail::Closed { client, outcome, .. } => client::call_ended(*client, outcome),
    }
}

fn describe_loss(packet: &Packet, loss: Loss) -> Phrase {
    let why = match loss {
        Loss::Chance => phrase!("loss.chance"),
        Loss::Cut => phrase!("loss.cut"),
        Loss::ReceiverDown => phrase!("loss.down", to = packet.to),
        Loss::Dropped => phrase!("loss.dropped"),
    };
    phrase!("lost", message = message::short_name(packet), why = why)
}

fn describe_crash(s: ServerId, writes: usize, held_back: usize) -> Phrase {
    match (writes, held_back) {
        (0, 0) => phrase!("crashed", s = s),
        (0, held) => phrase!("crashed.held_back", s = s, n = held),
        (writes, _) => phrase!("crashed.writes", s = s, n = writes),
    }
}

/// Returns a rule's source as it is shown to users, such as `Figure 2` or `§5.2`.
pub fn rule_citation(rule: Rule) -> &'static str {
    match rule.info().source {
        "F2" => "Figure 2",
        "F2 §5.2" => "§5.2",
        source => source,
    }
}

/// Renders a citation such as `§5.2`, `Figure 8` or `§5.4.2 Figure 8` in a language. Only the word "Figure" changes.
pub fn name_citation(language: &Language, citation: &str) -> String {
    match Vec::from_iter(citation.split(' '))[..] {
        ["Figure", n] => language.render(&phrase!("message.figure", n = n)),
        [section, "Figure", n] if let Some(s) = section.strip_prefix('§') => {
            language.render(&phrase!("message.section_figure", s = s, n = n))
        }
        _ => citation.into(),
    }
}

/// Describes an error of the store, given the command that it answers.
pub fn describe_store_error(error: &store::Error, command: &store::Command) -> Phrase {
    error.find_phrase(command).map_or_else(|| verbatim(&error.sentence), Phrase::from)
}

impl Phrase {
    fn citing(self, section: &'static str) -> CitedPhrase {
        CitedPhrase { phrase: self, section: Some(section) }
    }

    fn uncited(self) -> CitedPhrase {
        CitedPhrase { phrase: self, section: None }
    }
}

impl CitedPhrase {
    fn render_in(&self, language: &Language) -> Sentence {
        Sentence { text: language.render(&self.phrase), section: self.section }
    }

    fn render(&self) -> Sentence {
        self.render_in(Language::current())
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.section {
            Some(section) => write!(f, "{} ({section})", self.text),
            None => f.write_str(&self.text),
        }
    }
}

#[cfg(test)]
mod tests;
