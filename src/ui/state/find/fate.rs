//! Answers "was my write lost?" from the servers' logs, disks and sessions and the messages in flight.

use std::collections::{BTreeMap, BTreeSet};

use crate::raft::log::{Entry, Log, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, ServerId, Term, quorum};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Body;
use crate::sim::statement::ClientId;
use crate::words::language::phrase;
use crate::{store, words};

/// Number of entries searched at the end of each log.
const MAX_SEARCHED_ENTRIES: usize = 200;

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

/// An index of where each operation is at one moment.
#[derive(Clone, Debug, Default)]
pub struct Fates {
    positions: BTreeMap<Operation, Vec<(Index, Term, ServerId)>>,
    committed: BTreeMap<Operation, Index>,
    /// The terms of the entries that are committed.
    committed_terms: BTreeMap<Index, Term>,
    applied: BTreeMap<ClientId, u64>,
    in_flight: BTreeSet<Operation>,
    majority: usize,
    /// Whether any log has entries that were compacted or not searched.
    is_incomplete: bool,
}

impl Fates {
    /// Looks at every log, disk and message once.
    pub fn of(cluster: &Cluster) -> Fates {
        let voters = words::configuration(cluster).map_or(cluster.machines.len(), |now| now.voters.len());
        let mut fates = Fates { majority: quorum::majority(voters), ..Fates::default() };
        for (id, machine) in &cluster.machines {
            match &machine.host {
                Some(host) => {
                    fates.index_log(*id, &host.server.log, host.server.commit_index);
                    for (client, session) in host.store.sessions() {
                        let last = fates.applied.entry(ClientId(client)).or_default();
                        *last = session.last_sequence.max(*last);
                    }
                }
                None => fates.index_log(*id, &machine.disk.durable.log, Index(0)),
            }
        }
        for flight in cluster.network.in_flight.values() {
            match &flight.packet.body {
                Body::Request(request) => {
                    fates.in_flight.insert((request.client_id, request.sequence_num));
                }
                Body::Server(Message::AppendEntries(append)) => {
                    fates.in_flight.extend(append.entries.iter().filter_map(operation));
                }
                _ => {}
            }
        }
        fates
    }

    fn index_log(&mut self, id: ServerId, log: &Log, commit: Index) {
        self.is_incomplete |= log.prefix.index.0 > 0 || log.last_index().0 > MAX_SEARCHED_ENTRIES as u64;
        for (index, entry) in log.iter().rev().take(MAX_SEARCHED_ENTRIES) {
            if index <= commit {
                self.committed_terms.insert(index, entry.term);
            }
            let Some(operation) = operation(entry) else { continue };
            self.positions.entry(operation).or_default().push((index, entry.term, id));
            if index <= commit {
                // Only the first entry takes effect; retries are deduplicated.
                let first = self.committed.entry(operation).or_insert(index);
                *first = index.min(*first);
            }
        }
    }

    /// Returns the fate of an operation, or `None` if it is too old to find.
    pub fn find(&self, operation: Operation) -> Option<Fate> {
        let (client, sequence) = operation;
        if let Some(index) = self.committed.get(&operation) {
            return Some(Fate::Happened(*index));
        }
        let applied = self.applied.get(&client).copied();
        let in_flight = self.in_flight.contains(&operation);
        Some(match self.locate_entry(operation) {
            Some((index, on, true)) => Fate::Waits { index, on, needed: self.majority },
            // A client's operations are sequential, so its session shows whether this one was applied last.
            _ if applied == Some(sequence) => Fate::Applied,
            _ if self.is_incomplete && applied > Some(sequence) => return None,
            _ if in_flight => Fate::Travels,
            Some((index, on, false)) => Fate::Overruled { index, on },
            None => Fate::Lost,
        })
    }

    /// Returns an operation's highest index, the servers that hold it there, and whether it can still be committed
    /// there.
    fn locate_entry(&self, operation: Operation) -> Option<(Index, Vec<ServerId>, bool)> {
        let places = self.positions.get(&operation)?;
        let may = |(index, term, _): &(Index, Term, ServerId)| {
            self.committed_terms.get(index).is_none_or(|committed_terms| committed_terms == term)
        };
        let (index, may_yet) =
            places.iter().map(|place| (place.0, may(place))).max_by_key(|(at, may)| (*may, *at))?;
        let here = places.iter().filter(|place| place.0 == index && may(place) == may_yet);
        Some((index, here.map(|place| place.2).collect(), may_yet))
    }
}

/// Returns the operation that an entry carries, if any.
fn operation(entry: &Entry) -> Option<Operation> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    let (request, _) = store::decode_command(bytes).ok()?;
    Some((ClientId(request.client), request.sequence))
}

impl Fate {
    /// Describes the fate for the user.
    pub fn describe(&self) -> String {
        match self {
            Fate::Happened(index) => format!("It happened: entry {index} is committed and stays."),
            Fate::Applied => "It happened: a store has applied it.".into(),
            Fate::Waits { index, on, needed } => {
                let servers = words::format_list(on);
                match on.len() < *needed {
                    true => format!(
                        "Not committed: entry {index} is on {servers}, {needed} are needed. It may still happen."
                    ),
                    false => format!(
                        "Not confirmed yet: entry {index} is on {servers}. A leader still has to hear from a majority of voters in its own term."
                    ),
                }
            }
            Fate::Overruled { index, on } => {
                format!(
                    "It did not happen: entry {index} on {} was replaced by another one.",
                    words::format_list(on)
                )
            }
            Fate::Travels => "On its way: no log has it yet.".into(),
            Fate::Lost => "It did not happen: no log has it, and no message carries it.".into(),
        }
    }

    /// Returns a short label to show next to *unknown*.
    pub fn word(&self) -> &'static str {
        match self {
            Fate::Happened(_) | Fate::Applied => phrase!("tag.happened").text(),
            Fate::Waits { .. } | Fate::Travels => phrase!("tag.open").text(),
            Fate::Overruled { .. } | Fate::Lost => phrase!("tag.not_happened").text(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::Player;
    use crate::script;
    use crate::script::Line;
    use crate::sim::statement::Setup;

    /// A player of three servers led by S1.
    fn player_with_leader() -> Player {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in ["set timers=off", "timeout S1", "settle"] {
            run_line(&mut player, line);
        }
        player
    }

    fn run_line(player: &mut Player, line: &str) {
        let Ok(Some(Line::Act(statement))) = script::parse_line(line) else { panic!("{line}") };
        player.act(statement).unwrap();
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
