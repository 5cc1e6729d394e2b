//! One real server as a value.
//!
//! Its caller passes in frames, requests and finished writes, each with the time since the process started. Then it
//! calls [`Node::poll`] and carries out the [`Output`].
//!
//! The cluster keeps its own time and ignores the calendar. The caller says at which time a server begins. It puts its
//! clock forward if a frame comes from the future. So every message arrives after it was sent.

mod disks;
mod formats;
mod requests;
mod segments;

use std::collections::{BTreeMap, VecDeque};

use super::faults::{Fault, Faults};
use super::frame::{Contact, Contacts, Frame, FrameBody};
use super::gateway::{Failure, Gateway, RequestKey, RequestName, Ticket};
use super::journal::{ALIVE_INTERVAL, Admin, Checkpoint, JournalEvent, MessageKey, Record};
use crate::host::{Action, EXPIRY_INTERVAL, Host};
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::server::{Snapshot, Write};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::real;
use crate::sim::settings::Settings;
use crate::sim::statement::{ClientId, Operation, Refused};
use crate::store::system::SystemCommand;
use crate::store::{Response, snapshot};
use disks::KnownDisks;
use requests::Asked;
use segments::SegmentSize;

/// The size of the applied commands at which a snapshot replaces them, unless the last snapshot is larger.
const MAX_LOG_BYTES: usize = 256 << 10;
/// After a longer outage the replay begins again, so that it doesn't consist mostly of waiting.
pub const MAX_REPLAYED_OUTAGE: Micros = Micros::millis(60_000);
const DIGEST_INTERVAL: Micros = Micros::millis(2000);
const GOSSIP_INTERVAL: Micros = Micros::millis(500);

/// What the caller must do. Nothing may be done before the journal is written.
#[derive(Debug, Default)]
pub struct Output {
    /// Why the server must stop, or `None` if it may go on. If it must, nothing else here may be done.
    pub failure: Option<String>,
    /// Bytes to append, each with the epoch of their segment.
    pub journal: Vec<(Time, Vec<u8>)>,
    /// The contacts, if they changed and must be stored.
    pub contacts: Option<Contacts>,
    /// Writes for the disk, in order. Report each with [`Node::write_finished`].
    pub writes: Vec<Write>,
    pub frames: Vec<(ServerId, Frame)>,
    pub answers: Vec<(Ticket, Result<Response, Failure>)>,
}

/// A running server: the Raft core and its store, a gateway for clients, and the journal of all that happens.
#[derive(Debug)]
pub struct Node {
    /// How often the caller has found that the replay agrees with the servers.
    pub replay_checks: u64,
    /// The latest difference that any server has found, or `None` if none was reported to this one.
    pub replay_difference: Option<String>,
    current: Checkpoint,
    settings: Settings,
    /// The cluster's time at which the caller's clock showed zero.
    clock_origin: Time,
    /// Whether its time may still lack an outage.
    awaits_time: bool,
    contacts: Contacts,
    gateway: Gateway,
    disks: KnownDisks,
    /// The requests that wait for this server's answer.
    asked: BTreeMap<RequestKey, Asked>,
    /// When each pending write began.
    writes_began: VecDeque<Time>,
    /// The records that aren't in the output yet.
    records: Vec<Record>,
    segment: SegmentSize,
    /// The size of the commands applied since the last snapshot.
    applied_bytes: usize,
    digest_at: Time,
    gossip_at: Time,
    expire_at: Time,
    /// When the latest entries or snapshot arrived, or a heartbeat.
    heard_leader_at: Time,
    output: Output,
}

impl Node {
    /// Starts the server that is down in `checkpoint`. `segment_bytes` is the size of its segment for that epoch, or
    /// `None` if it has none yet.
    ///
    /// # Errors
    /// If the settings are invalid, or the snapshot is from a later release.
    pub fn start(
        checkpoint: Checkpoint,
        contacts: Contacts,
        segment_bytes: Option<usize>,
    ) -> Result<Node, String> {
        let settings = checkpoint.cluster.parse_settings()?;
        check_snapshot(checkpoint.state.disk.snapshot.as_deref())?;
        let Checkpoint { server, at, epoch, written, .. } = checkpoint;
        let earlier_starts =
            contacts.get(&server).ok_or("a server needs its own contact")?.starts.saturating_sub(1);
        let mut node = Node {
            replay_checks: 0,
            replay_difference: None,
            gateway: Gateway::new(server, earlier_starts, settings.clone()),
            segment: SegmentSize::new(segment_bytes.unwrap_or(0), &checkpoint.state.disk),
            current: checkpoint,
            settings,
            clock_origin: at,
            awaits_time: false,
            contacts,
            disks: KnownDisks::default(),
            asked: BTreeMap::new(),
            writes_began: VecDeque::new(),
            records: Vec::new(),
            applied_bytes: 0,
            digest_at: at,
            gossip_at: at,
            expire_at: at,
            heard_leader_at: at,
            output: Output::default(),
        };
        if segment_bytes.is_none() {
            node.begin_epoch(epoch);
        }
        node.handle(JournalEvent::Started { written }, at);
        node.handle(JournalEvent::Faults(None, node.current.faults.clone()), at);
        Ok(node)
    }

    /// Returns the server's present state.
    pub fn current(&self) -> &Checkpoint {
        &self.current
    }

    pub fn host(&self) -> &Host {
        &self.current.state.process.as_ref().expect("a node has started its process").host
    }

    pub fn contacts(&self) -> &Contacts {
        &self.contacts
    }

    pub fn own_contact(&self) -> &Contact {
        &self.contacts[&self.current.server]
    }

    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Whether a client waits for this server.
    pub fn has_open_requests(&self) -> bool {
        self.gateway.next_deadline().is_some() || !self.asked.is_empty()
    }

    /// Whether this server leads, or has heard its leader within an election timeout.
    pub fn is_in_touch(&self, uptime: Micros) -> bool {
        let (server, silence) = (&self.host().server, self.time(uptime) - self.heard_leader_at);
        server.is_leader() || server.leader().is_some() && silence < self.settings.server.election_timeout.1
    }

    /// Returns the cluster's time.
    pub fn time(&self, uptime: Micros) -> Time {
        (self.clock_origin + uptime).max(self.current.at)
    }

    /// Makes a node that has just started send no Raft messages, because its time may lack an outage. That lasts until
    /// it receives one, or until [`confirm_time`](Node::confirm_time). A lone voter would still elect itself.
    pub fn await_time(&mut self) {
        self.awaits_time = true;
    }

    pub fn awaits_time(&self) -> bool {
        self.awaits_time
    }

    /// Ends the wait for the time, and puts the clock forward to `time` if it is behind.
    pub fn confirm_time(&mut self, time: Time, uptime: Micros) {
        if self.skip_to(time, uptime) > MAX_REPLAYED_OUTAGE {
            self.save(uptime);
        }
        (self.awaits_time, self.gossip_at) = (false, self.current.at);
    }

    /// Puts the clock forward if it is behind, and returns by how much.
    fn skip_to(&mut self, time: Time, uptime: Micros) -> Micros {
        let behind = time - self.time(uptime);
        if behind > Micros(0) {
            self.clock_origin = self.clock_origin + behind;
            self.gateway.skip_time(behind);
            self.handle(JournalEvent::Skipped(behind), time);
        }
        behind
    }

    /// Returns the uptime by which [`poll`](Node::poll) must be called again.
    pub fn next_deadline(&self) -> Micros {
        let timers = [self.host().server.next_deadline(), self.gateway.next_deadline()];
        timers.into_iter().flatten().fold(self.current.at + ALIVE_INTERVAL, Time::min) - self.clock_origin
    }

    /// Handles a frame from another server.
    pub fn receive(&mut self, Frame { from, sent_at, epoch, body }: Frame, uptime: Micros) {
        self.skip_to(sent_at + Micros(1), uptime);
        let now = self.time(uptime);
        if epoch > self.current.epoch {
            self.handle(JournalEvent::Alive, now);
            self.begin_epoch(epoch);
        }
        match body {
            FrameBody::Gossip { contacts, faults } => self.merge_gossip(contacts, faults, now),
            _ if self.current.faults.cuts.contains(&(from, self.current.server)) => {}
            FrameBody::Raft { nth, message } => {
                // The sender knows the time, or it wouldn't have sent this.
                self.awaits_time = false;
                if matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_)) {
                    self.heard_leader_at = now;
                    self.segment.is_receiving_snapshot = matches!(message, Message::InstallSnapshot(_));
                    self.gateway.reopen();
                }
                self.handle(JournalEvent::Received(MessageKey { from, sent_at, nth }, message), now);
            }
            FrameBody::Request(request) => self.serve(from, request, now),
            FrameBody::Answer { client, sequence, answer } => self.on_answer((client, sequence), answer),
        }
    }

    /// Reports that the oldest pending write is on the disk.
    pub fn write_finished(&mut self, uptime: Micros) {
        let now = self.time(uptime).max(self.current.at + Micros(1));
        if let Some(began) = self.writes_began.pop_front() {
            self.handle(JournalEvent::Written(now - began), now);
        }
    }

    /// Takes a client's request. A later output has its answer.
    pub fn submit(
        &mut self,
        ticket: Ticket,
        operation: Operation,
        name: Option<RequestName>,
        uptime: Micros,
    ) {
        let answer = if !self.has_log_format(operation.command.log_format()) {
            Err(Failure::NotUpgraded)
        } else if let Some(Err(error)) = name.map(|name| self.gateway.check_number(name, &operation.command))
        {
            Ok(Response::Error(error))
        } else if let Err(failure) = self.gateway.submit(ticket, operation, name, self.time(uptime)) {
            Err(failure)
        } else {
            return;
        };
        self.output.answers.push((ticket, answer));
    }

    /// Begins a membership change, a transfer or a snapshot.
    ///
    /// # Errors
    /// If the server refuses.
    pub fn administer(&mut self, admin: Admin, uptime: Micros) -> Result<(), Refused> {
        self.check_new_members(&admin)?;
        if !admin.new_members().is_empty() && self.host().server.is_leader() {
            // The new server would write a long log twice, and then a snapshot of it.
            self.compact_beyond(2, self.time(uptime));
        }
        if admin == Admin::Snapshot && self.host().store.applied() > self.host().server.log.prefix.index.0 {
            // A trial would encode the data a second time.
            self.handle(JournalEvent::Admin(admin), self.time(uptime));
            return Ok(());
        }
        let trial = Record { at: self.time(uptime) + Micros(1), event: JournalEvent::Admin(admin) };
        for action in self.current.clone().step(&trial, &self.settings) {
            if let Action::Note(Note::ChangeRefused { why }) = action {
                return Err(Refused::ByServer { server: self.current.server, why });
            }
        }
        self.handle(trial.event, trial.at);
        Ok(())
    }

    /// Cuts or heals links, or slows a disk, anywhere in the cluster.
    pub fn cause_fault(&mut self, fault: Fault, uptime: Micros) {
        let (mut faults, now) = (self.current.faults.clone(), self.time(uptime));
        faults.apply(&fault, &self.contacts.keys().copied().collect::<Vec<_>>(), now);
        self.handle(JournalEvent::Faults(Some(fault), faults), now);
        self.gossip_at = now;
    }

    /// Makes all servers save their state, so that a replay can begin now.
    pub fn save(&mut self, uptime: Micros) {
        self.handle(JournalEvent::Alive, self.time(uptime));
        self.begin_epoch(self.current.at);
        self.gossip_at = self.current.at;
    }

    /// Does what is due, and returns everything that the caller must do.
    pub fn poll(&mut self, uptime: Micros) -> Output {
        let now = self.time(uptime);
        if self.host().server.next_deadline().is_some_and(|deadline| deadline <= now) {
            self.handle(JournalEvent::Timer, now);
        }
        self.upgrade_alone(uptime);
        self.run_gateway(now);
        self.expire_keys(now);
        // A server confirms nothing while it writes a snapshot, so each has a limit of its own.
        self.compact_beyond(8 - usize::from(self.current.server.0 % 5), now);
        if now >= self.digest_at {
            self.digest_at = now + DIGEST_INTERVAL;
            self.handle(JournalEvent::Digest(real::digest(self.host())), now);
        }
        if now >= self.current.at + ALIVE_INTERVAL {
            self.handle(JournalEvent::Alive, now);
        }
        if self.segment.is_full(&self.current.state) {
            self.save(uptime);
        }
        if self.time(uptime) >= self.gossip_at {
            self.gossip(now);
        }
        self.flush_records();
        std::mem::take(&mut self.output)
    }

    /// Takes a snapshot if the applied commands exceed this number of eighths of their limit.
    fn compact_beyond(&mut self, eighths: usize, now: Time) {
        let snapshot_bytes = self.host().server.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
        if self.applied_bytes > MAX_LOG_BYTES.max(snapshot_bytes) / 8 * eighths {
            self.applied_bytes = 0;
            self.handle(JournalEvent::Compacted, now);
        }
    }

    /// Appends an entry if a key is overdue and no later entry is under way, so that the key is gone from every disk.
    fn expire_keys(&mut self, now: Time) {
        let is_due = self.host().next_expiry().is_some_and(|deadline| deadline <= now);
        if is_due && self.host().store.disks().is_some() && now >= self.expire_at {
            self.expire_at = now + EXPIRY_INTERVAL;
            self.handle(JournalEvent::Proposed(SystemCommand::Expire.encode()), now);
        }
    }

    /// Applies an event and records it. Each event gets a microsecond of its own.
    fn handle(&mut self, event: JournalEvent, now: Time) {
        let record = Record { at: now.max(self.current.at + Micros(1)), event };
        let mut nth = 0;
        for action in self.current.step(&record, &self.settings) {
            match action {
                Action::Write(_, write) => {
                    if let Err(why) = check_snapshot(write.snapshot.as_ref().map(|it| &*it.snapshot)) {
                        self.output.failure = Some(why);
                    }
                    self.segment.count_write(&write);
                    self.writes_began.push_back(record.at);
                    self.output.writes.push(write);
                }
                Action::Send { to, message } => {
                    self.send(to, FrameBody::Raft { nth, message });
                    nth += 1;
                }
                Action::Answer { client, sequence, answer } => {
                    self.answer((ClientId(client), sequence), answer);
                }
                Action::Applied { index, payload: Payload::Command(bytes), response: None, .. }
                    if SystemCommand::decode(&bytes).is_none() =>
                {
                    self.output.failure = Some(describe_unreadable(&format!("entry {index}")));
                }
                Action::Applied { payload: Payload::Command(bytes), .. } => self.applied_bytes += bytes.len(),
                Action::Note(Note::Compacted { .. }) => self.applied_bytes = 0,
                Action::Tell { .. } | Action::Applied { .. } | Action::Expired { .. } | Action::Note(_) => {}
            }
        }
        self.records.push(record);
        self.refresh_disks();
    }

    fn send(&mut self, to: ServerId, body: FrameBody) {
        let Checkpoint { server: from, at: sent_at, epoch, ref faults, .. } = self.current;
        if self.awaits_time && matches!(body, FrameBody::Raft { .. }) {
            return;
        }
        if matches!(body, FrameBody::Gossip { .. }) || !faults.cuts.contains(&(from, to)) {
            self.output.frames.push((to, Frame { from, sent_at, epoch, body }));
        }
    }

    fn gossip(&mut self, now: Time) {
        self.gossip_at = now + GOSSIP_INTERVAL;
        let body = FrameBody::Gossip { contacts: self.contacts.clone(), faults: self.current.faults.clone() };
        let others: Vec<_> = self.contacts.keys().copied().filter(|id| *id != self.current.server).collect();
        others.into_iter().for_each(|id| self.send(id, body.clone()));
    }

    fn merge_gossip(&mut self, contacts: Contacts, faults: Faults, now: Time) {
        contacts.into_iter().for_each(|(id, contact)| self.add_contact(id, contact));
        if faults > self.current.faults {
            self.handle(JournalEvent::Faults(None, faults), now);
        }
    }
}

/// Fails if a snapshot has another format version. Restoring it would leave the store empty.
fn check_snapshot(snapshot: Option<&Snapshot>) -> Result<(), String> {
    let is_known = snapshot.is_none_or(|snapshot| snapshot::log_format(&snapshot.data).is_some());
    is_known.then_some(()).ok_or_else(|| describe_unreadable("the latest snapshot"))
}

fn describe_unreadable(what: &str) -> String {
    format!(
        "{what} was written by a later release, and skipping it would lose data. Upgrade this server and start it again"
    )
}
