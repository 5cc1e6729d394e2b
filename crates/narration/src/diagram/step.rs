//! A step lists what to draw for one event, before the layout gives it a position. Steps come from our own runs, or
//! from the message log of another Raft implementation.

use super::figure::{ArrowKind, Caption, Cuts, Look, Mark};
use crate::raft::{ServerId, Time};
use crate::sim::event::{EventId, Loss};
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Party};

#[derive(Debug, Default)]
pub struct Step {
    pub event: EventId,
    pub at: Time,
    /// All messages that were sent. The flag says whether the message is notable, which means that it gets an arrow no
    /// matter what happens to it later.
    pub sent: Vec<(Post, bool)>,
    pub ended: Vec<End>,
    pub marks: Vec<(Party, Mark)>,
    /// Small marks of routine events, which take no room of their own.
    pub ticks: Vec<(Party, Mark)>,
    pub captions: Vec<Caption>,
    /// The servers whose line changes its look, because their role, state or term has changed.
    pub looks: Vec<(ServerId, Look)>,
    /// The cut links; `None` if they are as before.
    pub cuts: Option<Cuts>,
    /// Whether this event cuts or heals one more link right after the previous event did the same, as when one press
    /// cuts all links of a server. The step then replaces the previous step's cut links, which never had an effect.
    pub replaces_cuts: bool,
    /// The clients whose request begins (`true`) or ends (`false`) in this event.
    pub calls: Vec<(ClientId, bool)>,
    /// Whether there is routine traffic, such as a `load`, whose requests get only small marks. During such traffic,
    /// time is drawn to scale instead of being folded (compressed).
    pub is_busy: bool,
}

/// The facts about a message that a diagram needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Post {
    pub id: MessageId,
    pub from: Party,
    pub to: Party,
    pub kind: ArrowKind,
    /// The kind of message, in a word or two.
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
    /// Why the message was lost; `None` if it arrived.
    pub loss: Option<Loss>,
    pub is_drawn: bool,
}

impl Step {
    /// Returns whether the step draws nothing that needs room on the time axis, so that the time around the step may be
    /// folded (compressed).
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
