//! Entries and configurations as they are stored and sent: with ids instead of the core's numbers.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::encoding::Blob;
use super::peers::Peers;
use super::{IdError, NodeId};
use crate::raft::{Configuration, Entry, Payload, Term, Time};

/// An entry of the log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Item {
    pub term: Term,
    payload: ItemPayload,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
enum ItemPayload {
    Noop,
    Command(Blob),
    Members(Box<Members>),
}

/// A configuration. It is never joint, because a replica changes one voter at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Members {
    pub voters: Vec<NodeId>,
    pub learners: Vec<NodeId>,
}

impl Item {
    pub(super) fn changes_members(&self) -> bool {
        matches!(self.payload, ItemPayload::Members(_))
    }

    /// Estimates the encoded size, in bytes.
    pub(super) fn size(&self) -> usize {
        8 + match &self.payload {
            ItemPayload::Noop => 0,
            ItemPayload::Command(command) => command.0.len(),
            ItemPayload::Members(members) => {
                members.voters.iter().chain(&members.learners).map(|id| id.len() + 2).sum()
            }
        }
    }
}

impl Peers {
    pub fn name_members(&self, configuration: &Configuration) -> Members {
        let sets = [&configuration.voters, &configuration.learners];
        let [voters, learners] = sets.map(|numbers| numbers.iter().map(|number| self.id(*number)).collect());
        Members { voters, learners }
    }

    pub fn number_members(&mut self, members: &Members) -> Result<Arc<Configuration>, IdError> {
        let mut configuration = Configuration::default();
        for id in &members.voters {
            configuration.voters.insert(self.number(id)?);
        }
        for id in &members.learners {
            configuration.learners.insert(self.number(id)?);
        }
        Ok(Arc::new(configuration))
    }

    #[inline]
    pub fn name_entry(&self, entry: Entry) -> Item {
        let payload = match entry.payload {
            Payload::Noop => ItemPayload::Noop,
            Payload::Command(command) => ItemPayload::Command(Blob(command)),
            Payload::Configuration(configuration) => {
                ItemPayload::Members(self.name_members(&configuration).into())
            }
        };
        Item { term: entry.term, payload }
    }

    #[inline]
    pub fn number_entry(&mut self, item: Item) -> Result<Entry, IdError> {
        let payload = match item.payload {
            ItemPayload::Noop => Payload::Noop,
            ItemPayload::Command(command) => Payload::Command(command.0),
            ItemPayload::Members(members) => Payload::Configuration(self.number_members(&members)?),
        };
        Ok(Entry { term: item.term, stamp: Time(0), payload })
    }
}
