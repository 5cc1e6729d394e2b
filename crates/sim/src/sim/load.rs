//! Load generators: clients that send operations at a steady rate.
//!
//! Each has its own random stream, so adding one doesn't change the others. A turn is skipped while the previous
//! operation is open, so no queue builds up during an outage.

use super::cluster::Cluster;
use super::event::{EventId, Trigger};
use super::rng::{RandomStream, StreamPurpose};
use super::statement::{ClientId, Operation, ReadMode};
use crate::raft::{Micros, Time};
use crate::store::{Bytes, Command};

/// The maximum number of operations a second.
pub const MAX_RATE: u32 = 10_000;

/// The maximum number of keys of each type.
pub const MAX_KEYS: u32 = 1_000;

/// The operations that a generator sends, and their rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    /// Operations a second: 1 to [`MAX_RATE`].
    pub rate: u32,
    /// The relative weight of each kind. Not empty, and without repeats or zeros.
    pub mix: Vec<(Kind, u32)>,
    /// The number of keys of each type: 1 to [`MAX_KEYS`].
    pub keys: u32,
}

/// A kind of generated command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    Get,
    Set,
    Del,
    Incr,
    Append,
    Cas,
    Hset,
    Hget,
    Sset,
    Shas,
    Multi,
}

/// The state of a load generator.
#[derive(Clone, Debug)]
pub struct Generator {
    /// The operations that it sends, and their rate.
    pub load: Load,
    /// When its next operation is due.
    pub at: Time,
    pub(super) started_by: EventId,
    pub(super) queue_order: u64,
    stream: RandomStream,
    operation_count: u64,
}

impl Kind {
    /// All kinds with their names in scripts.
    pub const ALL: [(Kind, &str); 11] = [
        (Kind::Get, "get"),
        (Kind::Set, "set"),
        (Kind::Del, "del"),
        (Kind::Incr, "incr"),
        (Kind::Append, "append"),
        (Kind::Cas, "cas"),
        (Kind::Hset, "hset"),
        (Kind::Hget, "hget"),
        (Kind::Sset, "sset"),
        (Kind::Shas, "shas"),
        (Kind::Multi, "multi"),
    ];

    /// Returns its name in scripts.
    pub fn word(self) -> &'static str {
        Kind::ALL.iter().find(|(kind, _)| *kind == self).map_or("", |(_, word)| word)
    }

    /// Builds a command for key number `key`. `turn` makes written values unique.
    fn command(self, key: u64, turn: u64) -> Command {
        let of = |kind: &str| Bytes::from(format!("{kind}{key}"));
        let (value, field) = (Bytes::from(turn.to_string()), b"f".to_vec());
        match self {
            Kind::Get => Command::Get { key: of("k") },
            Kind::Set => Command::Set { key: of("k"), value, ttl: None },
            Kind::Del => Command::Del { keys: vec![of("k")] },
            Kind::Incr => Command::Incr { key: of("n"), by: 1 },
            Kind::Append => Command::Append { key: of("a"), value: b".".to_vec() },
            Kind::Cas => Command::Cas { key: of("k"), expected: None, new: value },
            Kind::Hset => Command::HSet { key: of("h"), fields: vec![(field, value)] },
            Kind::Hget => Command::HGet { key: of("h"), field },
            Kind::Sset => Command::SSet { key: of("s"), members: vec![value] },
            Kind::Shas => Command::SHas { key: of("s"), member: value },
            Kind::Multi => Command::Multi {
                commands: vec![
                    Command::Set { key: of("k"), value, ttl: None },
                    Command::Incr { key: of("n"), by: 1 },
                ],
                is_guarded: false,
            },
        }
    }
}

impl Default for Load {
    fn default() -> Load {
        Load { rate: 10, mix: vec![(Kind::Get, 1), (Kind::Set, 1)], keys: 3 }
    }
}

impl Load {
    /// Returns the default mix at a rate at which a healthy cluster answers each request before the next turn. The arguments
    /// are the longest times of a message and of a write.
    pub fn sustainable(latency: Micros, write: Micros) -> Load {
        // A request takes up to four round trips: to a server that redirects it, to the leader, for an earlier entry that
        // the leader is still sending, and for its own entry. Each of these entries is written twice.
        let longest = 8 * latency.0 + 4 * write.0;
        let rate = [5, 2].into_iter().find(|rate| longest * u64::from(*rate) < 1_000_000).unwrap_or(1);
        Load { rate, ..Load::default() }
    }
}

impl Generator {
    /// Schedules the next operation one interval from now.
    pub(super) fn restart(&mut self, now: Time, since: EventId) {
        (self.at, self.started_by) = (now + self.interval(), since);
    }

    fn interval(&self) -> Micros {
        Micros(1_000_000 / u64::from(self.load.rate.max(1)))
    }

    fn random_command(&mut self) -> Command {
        let below =
            |stream: &mut RandomStream, n: u64| stream.within((Micros(0), Micros(n.saturating_sub(1)))).0;
        let all = self.load.mix.iter().map(|(_, weight)| u64::from(*weight)).sum();
        let mut drawn = below(&mut self.stream, all);
        let mut kinds = self.load.mix.iter();
        let kind = kinds.find(|(_, weight)| match drawn.checked_sub(u64::from(*weight)) {
            Some(rest) => {
                drawn = rest;
                false
            }
            None => true,
        });
        let key = 1 + below(&mut self.stream, self.load.keys.into());
        kind.map_or(Kind::Get, |(kind, _)| *kind).command(key, self.operation_count)
    }
}

impl Cluster {
    /// Returns the [sustainable](Load::sustainable) load for the cluster's slowest link.
    pub fn sustainable_load(&self) -> Load {
        let own = self.network.own_settings().map(|(_, link)| link.latency.1);
        Load::sustainable(own.fold(self.settings.link.latency.1, Micros::max), self.settings.fsync.1)
    }

    /// Starts or replaces a client's load.
    pub(super) fn begin_load(&mut self, id: ClientId, load: Load) {
        let stream = RandomStream::new(self.seed, StreamPurpose::Load(id));
        let (at, since, order) = (self.now, self.current.id, self.allocate_order());
        let mut generator =
            Generator { load, at, started_by: since, queue_order: order, stream, operation_count: 0 };
        generator.at = at + generator.interval();
        self.loads.insert(id, generator);
    }

    /// Sends a generator's next operation, unless its client is busy.
    pub(super) fn send_next_load_operation(&mut self, id: ClientId) {
        let order = self.allocate_order();
        let is_busy = self.clients.get(&id).is_some_and(|client| client.open.is_some());
        let Some(generator) = self.loads.get_mut(&id) else { return };
        let cause = generator.started_by;
        generator.at = generator.at + generator.interval();
        generator.queue_order = order;
        generator.operation_count += 1;
        let command = generator.random_command();
        self.begin_event();
        if !is_busy {
            self.call(id, Operation { command, at: None, how: ReadMode::AsSet, revision: None });
        }
        self.end_event(Some(cause), Trigger::Load(id));
    }
}
