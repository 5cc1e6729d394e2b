//! Replays what real servers did: the `real …` statements.
//!
//! A run that begins with `saved` servers is a replay. Nothing happens by itself in it: each event is a statement that
//! was made from the servers' journals. The events look like simulated ones, so the judge, the page and *Why?* need not
//! know the difference. After `real off` the simulator takes over.
//!
//! Only the proposal that lets keys expire also works in a simulated run, because earlier releases recorded it there.

pub mod requests;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::cluster::{Cluster, Due};
use super::disk::PendingWrite;
use super::event::{EventDetail, EventId, Loss, Outcome, Trigger};
use super::machine::InboxItem;
use super::packet::{Body, MessageId, Packet};
use super::saved::Process;
use super::statement::{ClientId, Operation, Refused, Statement};
use crate::host::Host;
use crate::raft::configuration::Configuration;
use crate::raft::message::Message;
use crate::raft::server::Durable;
use crate::raft::{Micros, ServerId, Time};
use crate::store::fnv;
use crate::store::system::SystemCommand;

/// The largest snapshot size at which a server's digest includes the store's contents. Hashing more would be slow.
const MAX_DIGESTED_BYTES: usize = 1 << 20;
/// The smallest clock correction that is shown as an event. Tiny ones happen after every start.
const MIN_VISIBLE_SKIP: Micros = Micros::millis(100);

/// One step of a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RealEvent {
    /// `real timer S1`
    Timer(ServerId, Durations),
    /// `real arrival m17`
    Arrival(MessageId, Durations),
    /// `real lost m17`: a message was never received.
    Lost(MessageId),
    /// `real late S1 S2 BYTES`: a message arrives that was sent before the run began, or seemed lost.
    Late { from: ServerId, to: ServerId, message: Message, durations: Durations },
    /// `real written S1`: the oldest write is finished.
    Written(ServerId, Durations),
    /// `real request S2 12 c7: SET x 1`: a client sends its request with this number, perhaps again.
    Request { server: ServerId, client: ClientId, sequence: u64, operation: Operation },
    /// `real refused c7`: the client learns that no leader took its request.
    Refused(ClientId),
    /// `real start S1 2`: a server starts. `kept` is how many of the writes pending at its crash reached the disk.
    Start { server: ServerId, kept: u64 },
    /// `real skip S1 20s`: a server puts its clock forward to that of the cluster.
    Skip(ServerId, Micros),
    /// `real digest S1 123`: refused if the server's state differs from the real one.
    Digest(ServerId, u64),
    /// `real compact S1`: it takes a snapshot because of the size of its log.
    Compact(ServerId),
    /// `real off`
    Off,
    /// `real propose S1 BYTES`: it appends an entry of its own, to record disks or to let keys expire.
    Propose(ServerId, Vec<u8>, Durations),
}

/// The measured durations of an event's messages and write. They are only used for drawing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Durations {
    /// The travel time of each message to a server, in sending order; `None` if it isn't known to have arrived.
    pub messages: VecDeque<Option<Micros>>,
    pub write: Option<Micros>,
}

/// The additional state of a cluster during a replay.
#[derive(Clone, Debug, Default)]
pub(super) struct Replay {
    /// What the servers' clocks show at time 0.
    pub clock: Time,
    /// The measured durations for the current event.
    pub durations: Durations,
    /// The pending writes of crashed servers. Only the restart shows which of them reached the disk.
    pub interrupted: BTreeMap<ServerId, VecDeque<PendingWrite>>,
    /// Each client's last request from before the run.
    earlier_requests: Arc<BTreeMap<u32, u64>>,
}

impl Replay {
    pub fn new(clock: Time) -> Replay {
        Replay { clock, ..Replay::default() }
    }

    pub(crate) fn set_earlier_requests(&mut self, requests: impl Iterator<Item = (u32, u64)>) {
        for (client, sequence) in requests {
            let last = Arc::make_mut(&mut self.earlier_requests).entry(client).or_default();
            *last = sequence.max(*last);
        }
    }
}

impl From<RealEvent> for Statement {
    fn from(event: RealEvent) -> Statement {
        Statement::Real(Box::new(event))
    }
}

impl RealEvent {
    fn is_expiry(&self) -> bool {
        matches!(self, RealEvent::Propose(_, command, _) if *command == SystemCommand::Expire.encode())
    }
}

impl Statement {
    /// Returns whether a leader appends the entry that lets overdue keys expire.
    pub fn is_expiry(&self) -> bool {
        matches!(self, Statement::Real(event) if event.is_expiry())
    }
}

/// Returns the digest by which a real server and its replay are compared.
pub fn digest(Host { server, store, .. }: &Host) -> u64 {
    let is_small = server.snapshot.as_ref().is_none_or(|snapshot| snapshot.data.len() <= MAX_DIGESTED_BYTES);
    let numbers = [
        server.current_term.0,
        server.voted_for.map_or(0, |id| id.0.into()),
        server.leader().map_or(0, |id| id.0.into()),
        server.log.last_index().0,
        server.log.last_term().0,
        server.commit_index.0,
        server.election_deadline.0,
        store.revision(),
        if is_small { store.digest() } else { 0 },
    ];
    numbers.iter().fold(fnv::EMPTY, |hash, number| fnv::extend(hash, &number.to_le_bytes()))
}

impl Cluster {
    /// Whether the run replays real servers. In a replay, only statements cause events.
    pub fn is_replay(&self) -> bool {
        self.replay.is_some()
    }

    pub(super) fn replay_event(&mut self, event: &RealEvent) -> Result<(), Refused> {
        if !self.is_replay() && !event.is_expiry() {
            return Err(Refused::BadReplay(
                "`real` only works in the run of real servers, which begins with `saved`".into(),
            ));
        }
        match event {
            RealEvent::Timer(id, durations) => {
                self.require_running(*id)?;
                self.with_durations(durations, |cluster| cluster.fire_server_timer(*id));
            }
            RealEvent::Arrival(id, durations) => {
                let packet = self.take_packet(*id)?;
                self.with_durations(durations, |cluster| cluster.replay_arrival(packet));
            }
            RealEvent::Lost(id) => {
                let packet = self.take_packet(*id)?;
                self.begin_event();
                self.emit(EventDetail::Lost(packet.clone(), Loss::Chance));
                self.end_event(Some(packet.sent_in), Trigger::Arrival(packet));
            }
            RealEvent::Late { from, to, message, durations } => {
                self.require_running(*to)?;
                let body = Body::Server(message.clone());
                let packet = self.packet((*from).into(), (*to).into(), body, Micros(0), None);
                self.with_durations(durations, |cluster| cluster.replay_arrival(packet));
            }
            RealEvent::Written(id, durations) => {
                if !self.machines.get(id).is_some_and(|machine| machine.disk.can_finish()) {
                    return Err(Refused::NoPendingWrite(*id));
                }
                self.unqueue(Due::Written(*id));
                self.with_durations(durations, |cluster| cluster.process_due(Due::Written(*id)));
            }
            RealEvent::Request { server, client, sequence, operation } => {
                let ask = Statement::Ask { client: *client, operation: operation.clone() };
                self.as_event(ask, |cluster| cluster.replay_request(*server, *client, *sequence, operation));
            }
            RealEvent::Start { server, kept } => self.replay_start(*server, *kept)?,
            RealEvent::Skip(id, by) if *by < MIN_VISIBLE_SKIP => {
                let host = self.machines.get_mut(id).and_then(|machine| machine.host.as_mut());
                host.into_iter().for_each(|host| host.server.skip_time(*by));
            }
            RealEvent::Skip(id, by) => self.as_event(event.clone().into(), |cluster| {
                cluster.with_host(*id, |host, _| host.server.skip_time(*by));
            }),
            RealEvent::Digest(id, real) => {
                if self.machines.get(id).and_then(|machine| machine.host.as_ref()).map(digest) != Some(*real)
                {
                    return Err(Refused::BadReplay(format!(
                        "the replay of {id} differs from the real server"
                    )));
                }
            }
            RealEvent::Compact(id) => self.as_event(Statement::Snapshot(*id), |cluster| {
                cluster.with_host(*id, Host::compact_routinely);
            }),
            RealEvent::Propose(id, command, durations) => {
                self.require_running(*id)?;
                self.with_durations(durations, |cluster| {
                    cluster.as_event(event.clone().into(), |cluster| {
                        cluster.with_host(*id, |host, call| host.propose(command, call));
                    });
                });
            }
            RealEvent::Refused(id) => {
                self.as_event(Statement::Timeout((*id).into()), |cluster| {
                    cluster.close(*id, Outcome::NotLeader)
                });
            }
            RealEvent::Off => self.as_event(RealEvent::Off.into(), Cluster::end_replay),
        }
        Ok(())
    }

    fn as_event(&mut self, statement: Statement, run: impl FnOnce(&mut Cluster)) {
        self.begin_event();
        run(self);
        self.end_event(None, Trigger::Act(statement.into()));
    }

    fn with_durations(&mut self, durations: &Durations, run: impl FnOnce(&mut Cluster)) {
        self.replay.iter_mut().for_each(|replay| replay.durations = durations.clone());
        run(self);
        self.replay.iter_mut().for_each(|replay| replay.durations = Durations::default());
    }

    /// Takes a message out of flight, or out of the inbox of a server that was paused.
    fn take_packet(&mut self, id: MessageId) -> Result<Arc<Packet>, Refused> {
        if let Some(flight) = self.network.in_flight.remove(&id) {
            self.unqueue(Due::Arrival(id));
            return Ok(flight.packet);
        }
        let waiting = self.machines.values_mut().find_map(|machine| {
            let packet = machine.inbox.iter().filter_map(InboxItem::packet).find(|it| it.id == id)?.clone();
            // Links keep the order, so earlier messages from the same sender were lost.
            let is_over = |other: &Arc<Packet>| other.from == packet.from && other.id <= id;
            machine.inbox.retain(|arrived| !arrived.packet().is_some_and(is_over));
            Some(packet)
        });
        waiting.ok_or_else(|| Refused::BadReplay(format!("{id} is not in flight")))
    }

    fn replay_arrival(&mut self, packet: Arc<Packet>) {
        self.begin_event();
        self.arrive(&packet);
        self.end_event(Some(packet.sent_in).filter(|event| *event != EventId(0)), Trigger::Arrival(packet));
    }

    fn replay_start(&mut self, id: ServerId, kept: u64) -> Result<(), Refused> {
        if self.require_up(id).is_ok() {
            return Err(Refused::RunsAlready(id));
        }
        let interrupted = self.replay.as_ref().and_then(|replay| replay.interrupted.get(&id));
        if kept > interrupted.map_or(0, |writes| writes.len() as u64) {
            return Err(Refused::BadReplay(format!(
                "{id}'s disk has writes that its journal lacks, as after a power cut"
            )));
        }
        let interrupted = self.replay.as_mut().and_then(|replay| replay.interrupted.remove(&id));
        if !self.machines.contains_key(&id) {
            self.add_machine(id, Durable::new(Configuration::default()));
        }
        self.as_event(Statement::Start(id), |cluster| {
            let Some(machine) = cluster.machines.get_mut(&id) else { return };
            let disk = &mut machine.disk.durable;
            interrupted.iter().flatten().take(kept as usize).for_each(|pending| disk.write(&pending.write));
            let now = machine.clock.local_time(cluster.now);
            let Process { mut host, random } = Process::start(id, disk, &cluster.settings, cluster.seed, now);
            if cluster.store_digests.is_some() {
                host.enable_digests();
            }
            (machine.host, machine.rng) = (Some(host), random);
            cluster.emit(EventDetail::Started { server: id });
            cluster.set_timer(id);
        });
        Ok(())
    }

    fn end_replay(&mut self) {
        let Some(replay) = self.replay.take() else { return };
        // Simulated clients must not reuse a number that the store knows.
        for (id, last) in replay.earlier_requests.iter() {
            let client = self.client(ClientId(*id));
            client.next_sequence = client.next_sequence.max(last.saturating_add(1));
        }
        for id in self.machines.keys().copied().collect::<Vec<_>>() {
            self.read_inbox(id);
        }
    }
}
