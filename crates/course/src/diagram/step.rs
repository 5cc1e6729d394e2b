//! What is drawn of one event, before it has a place. Steps come from our own runs, or from the message log of another Raft.

use super::figure::{ArrowKind, Caption, Cuts, Look, Mark};
use crate::raft::{ServerId, Time};
use crate::sim::event::{EventId, Loss};
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Party};

#[derive(Debug, Default)]
pub struct Step {
    pub event: EventId,
    pub at: Time,
    /// All messages that were sent, and whether each is notable: whether it gets an arrow whatever becomes of it.
    pub sent: Vec<(Post, bool)>,
    pub ended: Vec<End>,
    pub marks: Vec<(Party, Mark)>,
    /// Small marks of routine events, which take no room of their own.
    pub ticks: Vec<(Party, Mark)>,
    pub captions: Vec<Caption>,
    /// The servers whose line changes.
    pub looks: Vec<(ServerId, Look)>,
    /// The cut links; `None` if they are as before.
    pub cuts: Option<Cuts>,
    /// The clients whose request begins or ends, and whether it begins.
    pub calls: Vec<(ClientId, bool)>,
    /// Whether a load is running, whose requests are only counted. Its time is drawn to scale, and isn't folded.
    pub is_busy: bool,
}

/// A message, as far as a diagram needs to know it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Post {
    pub id: MessageId,
    pub from: Party,
    pub to: Party,
    pub kind: ArrowKind,
    /// What it is, in a word or two.
    pub name: &'static str,
    pub sent_in: EventId,
    pub sent_at: Time,
    /// When it is expected to arrive.
    pub due: Time,
}

/// The end of a message's flight.
#[derive(Debug)]
pub struct End {
    pub post: Post,
    /// `None` if it arrived.
    pub loss: Option<Loss>,
    pub is_drawn: bool,
}

impl Step {
    /// Returns whether nothing of it takes room, so that its time may be folded.
    pub(super) fn is_quiet(&self) -> bool {
        let has_arrows =
            self.sent.iter().any(|(_, is_notable)| *is_notable) || self.ended.iter().any(|end| end.is_drawn);
        !has_arrows
            && self.marks.is_empty()
            && self.captions.is_empty()
            && self.looks.is_empty()
            && self.cuts.is_none()
    }
}
