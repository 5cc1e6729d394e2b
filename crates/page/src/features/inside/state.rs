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
    pub(super) server: Option<ServerId>,
    pub(super) shown: Option<Rc<CloseUp>>,
    /// The rule that the server breaks in `shown`; `None` except at the stop of a story that tells of this mistake.
    pub(super) mistake: Option<Rule>,
    /// The moment for which `shown` is right.
    pub(super) valid_at: Option<Viewpoint>,
    /// Whether the server has handled heartbeats since the decision that is shown.
    pub(super) is_quiet_since: bool,
    /// The real microseconds of play since `shown` has changed.
    pub(super) age: f64,
    pub(super) guesses_first: bool,
    /// The number of uncovered checks while time stands just before the decision that is shown; otherwise `None`.
    pub(super) uncovered: Option<usize>,
}

impl Inside {
    /// Returns the tool as a bookmark has kept it.
    pub(crate) fn restore(server: Option<ServerId>, guesses_first: bool) -> Inside {
        Inside { server, guesses_first, ..Inside::default() }
    }

    /// Returns the tool for a run that replaces its own.
    pub(crate) fn for_next_run(self) -> Inside {
        Inside { valid_at: None, shown: None, ..self }
    }

    pub fn server(&self) -> Option<ServerId> {
        self.server
    }

    pub fn shown(&self) -> Option<&Rc<CloseUp>> {
        self.shown.as_ref()
    }

    /// Returns the message in flight whose arrival the close-up foresees.
    pub fn awaited_message(&self) -> Option<MessageId> {
        self.valid_at?.message
    }

    pub fn mistake(&self) -> Option<Rule> {
        self.mistake
    }

    pub fn is_quiet_since(&self) -> bool {
        self.is_quiet_since
    }

    pub fn guesses_first(&self) -> bool {
        self.guesses_first
    }

    pub fn uncovered(&self) -> Option<usize> {
        self.uncovered
    }

    /// Lets a story mark the rule that the server breaks, and returns the close-up for further marks.
    pub(crate) fn mark(&mut self, mistake: Option<Rule>) -> Option<&mut CloseUp> {
        self.mistake = mistake;
        self.shown.as_mut().map(Rc::make_mut)
    }
}

/// Everything that a close-up depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Viewpoint {
    pub(super) revision: u32,
    pub(super) event: EventId,
    pub(super) server: Option<ServerId>,
    /// The selected message in flight.
    pub(super) message: Option<MessageId>,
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
