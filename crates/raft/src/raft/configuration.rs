//! The members of the cluster: voters and learners, with two sets of voters during a joint change (§6, D 4).

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::ServerId;

/// The servers of one configuration (D 4.1). The latest one in a server's log is in force.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Configuration {
    /// The servers that vote and count towards majorities.
    pub voters: BTreeSet<ServerId>,
    /// While joint: the voters of the outgoing configuration, whose majority is needed too (D 4.3).
    pub outgoing: Option<BTreeSet<ServerId>>,
    /// The servers that receive the log but don't count towards majorities (D 4.2.1).
    pub learners: BTreeSet<ServerId>,
}

impl Configuration {
    /// Servers S1 to S`n`, all voters.
    pub fn of_voters(n: u16) -> Configuration {
        Configuration { voters: (1..=n).map(ServerId).collect(), ..Configuration::default() }
    }

    /// Whether it votes, in the incoming or the outgoing set.
    pub fn is_voter(&self, id: ServerId) -> bool {
        self.voters.contains(&id) || self.outgoing.as_ref().is_some_and(|o| o.contains(&id))
    }

    /// Whether it is in the configuration at all.
    pub fn contains(&self, id: ServerId) -> bool {
        self.is_voter(id) || self.learners.contains(&id)
    }

    /// Whether two majorities are needed (D 4.3).
    pub fn is_joint(&self) -> bool {
        self.outgoing.is_some()
    }

    /// Every voter once, of both sets when joint.
    pub fn all_voters(&self) -> BTreeSet<ServerId> {
        let outgoing = self.outgoing.iter().flatten();
        self.voters.iter().chain(outgoing).copied().collect()
    }

    /// Every server once: voters of both sets and learners.
    pub fn members(&self) -> BTreeSet<ServerId> {
        let mut members = self.all_voters();
        members.extend(&self.learners);
        members
    }
}
