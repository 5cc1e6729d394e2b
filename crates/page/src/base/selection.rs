//! The selected item, which the inspector shows and which buttons and shortcuts act on.

use crate::raft::{Index, ServerId};
use crate::sim::event::EventId;
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Ends};

/// An item that can be selected or hovered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Selection {
    Server(ServerId),
    /// A message in flight.
    Message(MessageId),
    /// A link, in both directions.
    Link(Ends),
    /// An entry in a server's log.
    Entry(ServerId, Index),
    Client(ClientId),
    Event(EventId),
}

impl Selection {
    /// Returns the selected server, or the owner of the selected entry.
    pub(crate) fn server(self) -> Option<ServerId> {
        if let Selection::Server(id) | Selection::Entry(id, _) = self { Some(id) } else { None }
    }
}
