//! Turns records into statements. It replays them as it goes, to learn the simulator's message numbers and to compare
//! every message and digest with the real one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Liveness, MergeError};
use crate::live::faults::{Fault, Faults};
use crate::live::gateway;
use crate::live::journal::{JournalEvent, MessageKey, Record};
use crate::raft::message::Message;
use crate::raft::{Micros, ServerId, Time};
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::line::Line;
use crate::script::parse::MAX_TIME;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::machine::InboxItem;
use crate::sim::packet::Packet;
use crate::sim::partition::list_unnamed;
use crate::sim::real::{Durations, RealEvent};
use crate::sim::statement::{ClientId, Party, Setup, Statement};
use crate::words;

/// A message to a running server counts as lost if it is overdue by this time.
const MAX_DELAY: Micros = Micros::millis(250);
/// The room that is left for the last lines of a script.
const LAST_LINES_BYTES: usize = 1024;

/// The number of bytes of text after which the servers' equal data is made to share memory again.
const SHARING_INTERVAL: usize = 1 << 20;

type Translated = Result<(), MergeError>;

#[derive(Debug)]
pub(super) struct Translator {
    cluster: Cluster,
    /// The cluster's time at time 0 of the run.
    start: Time,
    text: String,
    /// The size of the text that was taken already.
    taken_bytes: usize,
    faults: Faults,
    /// The number of writes that each disk has finished.
    finished_writes: BTreeMap<ServerId, u64>,
    /// The messages that were sent and haven't been received.
    sent: BTreeMap<MessageKey, Arc<Packet>>,
    /// When to look whether each message is still in flight, in the run's time.
    in_flight_checks: BTreeSet<(Time, MessageKey)>,
    /// The durations of messages and writes that end in records which aren't merged yet.
    flight_times: BTreeMap<MessageKey, Micros>,
    write_times: BTreeMap<(ServerId, Time), Micros>,
}

impl Translator {
    pub fn new(setup: &Setup, start: Time, faults: &Faults, header: String) -> Result<Translator, String> {
        let mut translator = Translator {
            cluster: Cluster::new(setup).map_err(|refused| refused.to_string())?,
            start,
            text: header,
            taken_bytes: 0,
            faults: Faults::default(),
            finished_writes: BTreeMap::new(),
            sent: BTreeMap::new(),
            in_flight_checks: BTreeSet::new(),
            flight_times: BTreeMap::new(),
            write_times: BTreeMap::new(),
        };
        translator.set_faults(None, faults.clone()).map_err(|_| "the saved faults are invalid")?;
        Ok(translator)
    }

    pub(crate) fn run_time(&self) -> Time {
        self.cluster.now
    }

    /// Returns the time reached, on the cluster's clock.
    pub fn now(&self) -> Time {
        self.start + Micros(self.cluster.now.0)
    }

    /// Returns the size of the whole script so far.
    pub fn size(&self) -> usize {
        self.taken_bytes + self.text.len()
    }

    pub fn take_text(&mut self) -> String {
        self.taken_bytes += self.text.len();
        std::mem::take(&mut self.text)
    }

    pub(crate) fn set_written(&mut self, id: ServerId, written: u64) {
        self.finished_writes.insert(id, written);
    }

    /// Notes the duration of the message or write that ends in a future record.
    pub fn look_ahead(&mut self, id: ServerId, Record { at, event }: &Record) {
        if let JournalEvent::Received(key, _) = event {
            self.flight_times.insert(*key, *at - key.sent_at);
        } else if let JournalEvent::Written(took) = event {
            self.write_times.insert((id, Time(at.0.saturating_sub(took.0))), *took);
        }
    }

    /// Pauses or kills a server, unless that was done already.
    pub fn stop(&mut self, id: ServerId, liveness: Liveness) -> Translated {
        let Some(machine) = self.cluster.machines.get(&id) else { return Ok(()) };
        match liveness {
            Liveness::Paused if machine.is_running() => self.emit(Statement::Pause(id)),
            Liveness::Down if machine.host.is_some() => {
                self.emit(Statement::Kill(id))?;
                let waiting = self.cluster.clients.values().filter(|client| client.open.is_some());
                let orphans: Vec<ClientId> = waiting
                    .map(|client| client.id)
                    .filter(|client| gateway::owner(*client) == Some(id))
                    .collect();
                orphans.into_iter().try_for_each(|client| self.emit(Statement::Timeout(client.into())))
            }
            Liveness::Running | Liveness::Paused | Liveness::Down => Ok(()),
        }
    }

    /// Advances to a time on the cluster's clock, and ends the flights of messages that nobody received.
    pub fn pass_to(&mut self, time: Time) -> Translated {
        if time - self.start > MAX_TIME {
            return Err(MergeError::Full);
        }
        let time = Time((time - self.start).0);
        while let Some((at, key)) = self.in_flight_checks.first().copied().filter(|(at, _)| *at < time) {
            self.in_flight_checks.pop_first();
            self.cluster.pass_to(at);
            self.check_flight(key)?;
        }
        self.cluster.pass_to(time);
        Ok(())
    }

    fn check_flight(&mut self, key: MessageKey) -> Translated {
        let Some(Packet { id, to: Party::Server(to), arrives_at, .. }) = self.sent.get(&key).map(Arc::as_ref)
        else {
            return Ok(());
        };
        let (id, lost_at) = (*id, *arrives_at + MAX_DELAY);
        if !self.cluster.network.in_flight.contains_key(&id) {
            self.sent.remove(&key);
        } else if !self.cluster.machines.get(to).is_some_and(|machine| machine.is_running()) {
            self.emit(RealEvent::Arrival(id, Durations::default()))?;
        } else if self.cluster.now < lost_at {
            self.in_flight_checks.insert((lost_at, key));
        } else if !self.flight_times.contains_key(&key) {
            self.emit(RealEvent::Lost(id))?;
        }
        Ok(())
    }

    /// Adds the statements for one record of a server.
    pub fn translate(&mut self, id: ServerId, record: Record) -> Translated {
        if record.at < self.now() {
            return Err(MergeError::LateRecord);
        }
        self.pass_to(record.at)?;
        if self.cluster.machines.get(&id).is_some_and(|machine| machine.paused) {
            self.emit(Statement::Resume(id))?;
        }
        let written_before = self.finished_writes.get(&id).copied().unwrap_or(0);
        self.finished_writes.insert(id, record.count_writes(written_before));
        match record.event {
            JournalEvent::Started { written } => {
                self.emit(RealEvent::Start { server: id, kept: written.saturating_sub(written_before) })
            }
            JournalEvent::Timer => self.emit(RealEvent::Timer(id, self.durations(id))),
            JournalEvent::Received(key, message) => self.receive(id, key, message),
            JournalEvent::Written(took) => {
                self.write_times.remove(&(id, Time(record.at.0.saturating_sub(took.0))));
                self.emit(RealEvent::Written(id, self.durations(id)))
            }
            JournalEvent::Request(request) => self.emit(RealEvent::Request {
                server: id,
                client: request.client_id,
                sequence: request.sequence_num,
                operation: Arc::unwrap_or_clone(request.operation),
            }),
            JournalEvent::GaveUp(client, sequence) => {
                self.end_call(client, sequence, Statement::Timeout(client.into()))
            }
            JournalEvent::Refused(client, sequence) => {
                self.end_call(client, sequence, RealEvent::Refused(client).into())
            }
            JournalEvent::Admin(admin) => self.translate_admin(id, admin.statement(id)),
            JournalEvent::Faults(cause, faults) => self.set_faults(cause, faults),
            JournalEvent::Skipped(by) => self.emit(RealEvent::Skip(id, by)),
            JournalEvent::Digest(digest) => self.emit(RealEvent::Digest(id, digest)),
            JournalEvent::Compacted => self.emit(RealEvent::Compact(id)),
            JournalEvent::Proposed(command) => self.emit(RealEvent::Propose(id, command, self.durations(id))),
            JournalEvent::Alive => Ok(()),
        }
    }

    fn end_call(&mut self, client: ClientId, sequence: u64, statement: Statement) -> Translated {
        let open = self.cluster.clients.get(&client).and_then(|client| client.open.as_ref());
        if open.is_some_and(|call| call.sequence == sequence) { self.emit(statement) } else { Ok(()) }
    }

    /// Emits the statement for an administrator's request to the server `id`, such as adding a member. Fails if the
    /// journal of a member, or of a server that the statement names, is missing.
    fn translate_admin(&mut self, id: ServerId, mut statement: Statement) -> Translated {
        let host = self.cluster.machines.get(&id).and_then(|machine| machine.host.as_ref());
        let mut involved = host.map(|host| host.server.configuration().members()).unwrap_or_default();
        statement.each_server(&mut |id| involved.extend([*id]));
        if !involved.iter().all(|id| self.finished_writes.contains_key(id)) {
            return Err(MergeError::MissingJournal);
        }
        self.emit(statement)
    }

    fn receive(&mut self, to: ServerId, key: MessageKey, message: Message) -> Translated {
        self.flight_times.remove(&key);
        let (from, durations) = (key.from, self.durations(to));
        match self.sent.remove(&key) {
            Some(packet) if packet.to != to.into() || packet.message() != Some(&message) => {
                Err(self
                    .mismatch_error(&format!("{from} sent another {} than the real server", message.kind())))
            }
            Some(packet) if self.can_arrive(&packet, to) => {
                self.emit(RealEvent::Arrival(packet.id, durations))
            }
            _ => self.emit(RealEvent::Late { from, to, message, durations }),
        }
    }

    fn can_arrive(&self, packet: &Packet, to: ServerId) -> bool {
        let inbox = self.cluster.machines.get(&to).into_iter().flat_map(|machine| &machine.inbox);
        self.cluster.network.in_flight.contains_key(&packet.id)
            || inbox.filter_map(InboxItem::packet).any(|waiting| waiting.id == packet.id)
    }

    /// Returns the known durations of the messages and the write that a server begins now.
    fn durations(&self, from: ServerId) -> Durations {
        let key = |nth| MessageKey { from, sent_at: self.now(), nth };
        let write = self.write_times.get(&(from, self.now())).copied();
        let mut durations = Durations { write, ..Durations::default() };
        for (key, took) in self.flight_times.range(key(0)..key(u16::MAX.into())) {
            durations.messages.resize(key.nth as usize, None);
            durations.messages.push_back(Some(*took));
        }
        durations
    }

    fn set_faults(&mut self, cause: Option<Fault>, faults: Faults) -> Translated {
        // Faults are forgotten when all servers are down at once.
        let is_alone = self.cluster.machines.values().filter(|machine| machine.host.is_some()).count() == 1;
        if faults < self.faults && !is_alone {
            return Ok(());
        }
        let changes = cause.map_or_else(|| faults.changes_from(&self.faults), |cause| vec![cause]);
        self.faults = faults;
        for mut statement in changes.iter().map(Fault::statement) {
            if let Statement::Partition(groups) = &mut statement {
                // The groups may name former members that the replay lacks.
                let machines = &self.cluster.machines;
                groups.iter_mut().for_each(|group| group.retain(|id| machines.contains_key(id)));
                groups.retain(|group| !group.is_empty());
                groups.extend(list_unnamed(groups, machines.keys().copied()).into_iter().map(|id| vec![id]));
            }
            let mut are_all_here = true;
            statement.each_server(&mut |id| are_all_here &= self.cluster.machines.contains_key(id));
            if are_all_here {
                self.emit(statement)?;
            }
        }
        Ok(())
    }

    /// Replays a statement and writes it. A refused one is written too, so that the script fails where it differs.
    pub fn emit(&mut self, statement: impl Into<Statement>) -> Translated {
        let statement = statement.into();
        let (time, nth) = (self.cluster.now, Some(self.cluster.events_now()));
        let line = format!("{}\n", Line::At { time, nth, line: Some(Line::Act(statement.clone()).into()) });
        if self.size() + line.len() + LAST_LINES_BYTES > MAX_SCRIPT_BYTES {
            return Err(MergeError::Full);
        }
        if self.size() % SHARING_INTERVAL + line.len() >= SHARING_INTERVAL {
            self.cluster.share_records();
            self.cluster.share_memory();
        }
        self.text += &line;
        self.cluster.act(&statement).map_err(|refused| self.mismatch_error(&refused.to_string()))?;
        self.cluster.take_events().iter().try_for_each(|event| self.track_messages(event))
    }

    /// Notes the messages between servers. Those from and to clients take no time.
    fn track_messages(&mut self, event: &Event) -> Translated {
        let mut nth = 0;
        for packet in event.sent() {
            match (packet.from, packet.to) {
                (Party::Server(from), Party::Server(_)) => {
                    let key = MessageKey { from, sent_at: self.now(), nth };
                    self.sent.insert(key, packet.clone());
                    self.in_flight_checks.insert((packet.arrives_at, key));
                    nth += 1;
                }
                (Party::Client(_), Party::Server(to)) => {
                    self.emit(RealEvent::Arrival(packet.id, self.durations(to)))?;
                }
                (_, Party::Client(_)) => self.emit(RealEvent::Arrival(packet.id, Durations::default()))?,
            }
        }
        Ok(())
    }

    fn mismatch_error(&self, why: &str) -> MergeError {
        MergeError::Differs(format!("at {}, {why}", words::format_time(self.cluster.now)))
    }
}
