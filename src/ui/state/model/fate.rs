//! Answers "was my write lost?" for programs. The page itself asks `facts::Trace`, which these types wrap.

use std::sync::Arc;

use crate::facts::{Location, Trace};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::story::clients::{describe_location, name_location};

/// A client and a sequence number.
pub type Operation = (ClientId, u64);

/// What became of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The write is committed at this index.
    Happened(Index),
    /// A store applied it; its entry is compacted away.
    Applied,
    /// These servers hold it at this index, uncommitted. It may still be committed or overwritten.
    Waits { index: Index, on: Vec<ServerId>, needed: usize },
    /// These servers hold it at an index where another entry is committed, so it never happened.
    Overruled { index: Index, on: Vec<ServerId> },
    /// It is in no log yet, but a message carries it.
    Travels,
    /// The write is in no log and no message. It can only take effect if the client retries.
    Lost,
}

/// Looks up what became of the operations at one moment.
#[derive(Clone, Debug, Default)]
pub struct Fates {
    cluster: Option<Arc<Cluster>>,
}

impl Fates {
    /// Keeps a copy of the cluster as it is now.
    pub fn of(cluster: &Cluster) -> Fates {
        Fates { cluster: Some(Arc::new(cluster.clone())) }
    }

    /// Returns the fate of an operation. One that no client has begun counts as lost.
    pub fn find(&self, (client, sequence): Operation) -> Option<Fate> {
        let locate = |cluster: &Cluster| {
            Some(Trace::of(cluster, client, cluster.clients.get(&client)?.call(sequence)?).location(cluster))
        };
        Some(match self.cluster.as_deref().and_then(locate).unwrap_or(Location::Nowhere) {
            Location::Committed(index) => Fate::Happened(index),
            Location::Applied => Fate::Applied,
            Location::Copied { index, on, needed, .. } => Fate::Waits { index, on, needed },
            Location::Overruled { index, on } => Fate::Overruled { index, on },
            Location::InFlight => Fate::Travels,
            Location::Nowhere => Fate::Lost,
        })
    }
}

impl Fate {
    /// Describes the fate for the user.
    pub fn describe(&self) -> String {
        describe_location(&self.location()).to_string()
    }

    /// Returns a short label to show next to *unknown*.
    pub fn word(&self) -> &'static str {
        name_location(&self.location()).text()
    }

    fn location(&self) -> Location {
        match self.clone() {
            Fate::Happened(index) => Location::Committed(index),
            Fate::Applied => Location::Applied,
            Fate::Waits { index, on, needed } => {
                Location::Copied { index, missing: needed.saturating_sub(on.len()), on, needed }
            }
            Fate::Overruled { index, on } => Location::Overruled { index, on },
            Fate::Travels => Location::InFlight,
            Fate::Lost => Location::Nowhere,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::run_line;
    use crate::recording::Player;
    use crate::sim::statement::Setup;

    /// A player of three servers led by S1.
    fn player_with_leader() -> Player {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in ["set timers=off", "timeout S1", "settle"] {
            run_line(&mut player, line);
        }
        player
    }

    fn fate(player: &Player) -> Fate {
        Fates::of(&player.checked().cluster).find((ClientId(1), 1)).unwrap()
    }

    #[test]
    fn a_write_is_in_flight_then_uncommitted_then_committed() {
        let mut player = player_with_leader();
        run_line(&mut player, "SET x 1");
        assert_eq!(fate(&player), Fate::Travels);
        run_line(&mut player, "cut S1 - S3");
        run_line(&mut player, "cut S1 - S2");
        run_line(&mut player, "settle c1 S1");
        let waits = Fate::Waits { index: Index(2), on: vec![ServerId(1)], needed: 2 };
        assert_eq!(fate(&player), waits);
        run_line(&mut player, "heal");
        run_line(&mut player, "beat S1");
        run_line(&mut player, "settle");
        assert_eq!(fate(&player), Fate::Happened(Index(2)));
    }

    #[test]
    fn a_write_that_was_overwritten_or_never_arrived_did_not_happen() {
        let mut player = player_with_leader();
        run_line(&mut player, "partition S1 | S2 S3");
        run_line(&mut player, "SET x 1 @S1");
        run_line(&mut player, "settle c1 S1");
        assert!(matches!(fate(&player), Fate::Waits { .. }));
        run_line(&mut player, "timeout S2");
        run_line(&mut player, "settle");
        assert_eq!(fate(&player), Fate::Overruled { index: Index(2), on: vec![ServerId(1)] });
        run_line(&mut player, "heal");
        run_line(&mut player, "beat S2");
        run_line(&mut player, "settle");
        assert_eq!(fate(&player), Fate::Lost);

        let mut player = player_with_leader();
        run_line(&mut player, "cut c1 - S1");
        run_line(&mut player, "SET x 1 @S1");
        assert_eq!(fate(&player), Fate::Lost);
    }

    #[test]
    fn a_write_on_every_server_waits_for_a_leader_and_not_for_copies() {
        let mut player = player_with_leader();
        for line in ["cut S2 -> S1", "cut S3 -> S1", "SET x 1 @S1", "settle", "kill S1"] {
            run_line(&mut player, line);
        }
        let text = fate(&player).describe();
        assert!(text.contains("S1, S2 and S3. A leader still has to") && !text.contains("needed"), "{text}");
        run_line(&mut player, "timeout S2");
        run_line(&mut player, "settle");
        assert_eq!(fate(&player), Fate::Happened(Index(2)));
    }
}
