//! The state of the tool *Inside*.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::event::EventId;
use crate::sim::packet::MessageId;
use crate::story::inside::CloseUp;

#[derive(Clone, Debug, Default)]
pub struct Inside {
    /// The server that is looked into while none is selected, as in a lesson; `None` shows all servers then.
    pub server: Option<ServerId>,
    pub shown: Option<Rc<CloseUp>>,
    /// The rule that the server breaks in `shown`; `None` except at the stop of a story that tells of this mistake.
    pub mistake: Option<Rule>,
    /// The moment for which `shown` is right.
    pub valid_at: Option<Viewpoint>,
    /// Whether the server has handled heartbeats since the decision that is shown.
    pub is_quiet_since: bool,
    /// The real microseconds of play since `shown` has changed.
    pub age: f64,
    pub guesses_first: bool,
    /// The number of uncovered checks while time stands just before the decision that is shown; otherwise `None`.
    pub uncovered: Option<usize>,
}

/// Everything that a close-up depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewpoint {
    pub revision: u32,
    pub event: EventId,
    pub server: Option<ServerId>,
    /// The selected message in flight.
    pub message: Option<MessageId>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum InsideAction {
    /// Goes to the server's next or previous decision, or covers or uncovers one check.
    Step(Direction),
    /// Goes to the arrival of a message.
    Follow(MessageId),
    /// Goes to the arrival of a message that waits for the disk, at this position among the held-back effects.
    FollowWaiting(usize),
    /// Goes to what a server did in an event.
    Visit(ServerId, EventId),
    /// Selects a server, or with `None` shows all servers side by side.
    Show(Option<ServerId>),
    SwitchGuessing,
}
