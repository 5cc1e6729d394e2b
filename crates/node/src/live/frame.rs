//! What real servers send each other.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::codec;
use super::faults::Faults;
use crate::host::Answer;
use crate::raft::message::Message;
use crate::raft::{ServerId, Time};
use crate::sim::packet::ClientRequest;
use crate::sim::statement::ClientId;

/// The first byte of every frame.
pub const VERSION: u8 = 1;

/// One message between two servers. It may be lost.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Frame {
    pub from: ServerId,
    pub sent_at: Time,
    /// The sender's [epoch](super::journal).
    pub epoch: Time,
    pub body: FrameBody,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum FrameBody {
    /// A Raft message, and its position among those of the same event.
    Raft { nth: u32, message: Message },
    /// A client's request that the sender forwards.
    Request(ClientRequest),
    /// The answer to a forwarded request.
    Answer { client: ClientId, sequence: u64, answer: Answer },
    /// What servers share without Raft, so that it also spreads while there is no leader.
    Gossip { contacts: Contacts, faults: Faults },
}

/// Every server that ever joined the cluster.
pub type Contacts = BTreeMap<ServerId, Contact>;

/// Where a server is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// A random number that tells this server's disk from another one that claims its name.
    pub disk_id: u64,
    /// How often the server has started. The contact with the higher count is the newer one.
    pub starts: u64,
    /// `HOST:PORT`
    pub address: String,
    /// Its folder, in which servers on the same machine can read its journal while it is down.
    pub folder: String,
}

impl Frame {
    pub fn encode(&self) -> Vec<u8> {
        codec::encode_after(&[VERSION], self)
    }

    /// Decodes a frame.
    ///
    /// # Errors
    /// If it is damaged or has another version.
    pub fn decode(bytes: &[u8]) -> Result<Frame, String> {
        match bytes {
            [VERSION, rest @ ..] => postcard::from_bytes(rest).map_err(|_| "a frame is damaged".into()),
            [other, ..] => {
                Err(format!("a frame has version {other}, and this server reads only version {VERSION}"))
            }
            [] => Err("a frame is empty".into()),
        }
    }
}
