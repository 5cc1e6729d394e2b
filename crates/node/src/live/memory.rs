//! A cluster of [`Node`]s with disks, journals and links in memory. It is the smallest example of a caller, and lets
//! tests run a day in seconds.

use std::collections::{BTreeMap, VecDeque};

use super::faults::Faults;
use super::frame::{Contact, Contacts, Frame};
use super::gateway::{Failure, Ticket};
use super::journal::{Checkpoint, Segment};
use super::merge::{Liveness, Merger};
use super::node::Node;
use super::settings::ClusterInfo;
use crate::raft::configuration::Configuration;
use crate::raft::server::{Durable, Write};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::saved::ServerState;
use crate::store::Response;

const LATENCY: Micros = Micros(300);
const WRITE_TIME: Micros = Micros(900);
/// The number of segments that each journal keeps.
const MAX_SEGMENTS: usize = 16;

/// One machine of a [`MemoryCluster`].
#[derive(Debug)]
pub struct MemoryServer {
    /// The process and when it started, or `None` if it is down.
    pub process: Option<(Node, Time)>,
    pub is_paused: bool,
    pub disk: Durable,
    /// The number of finished writes.
    pub written: u64,
    /// The segments by epoch.
    pub journal: BTreeMap<Time, Vec<u8>>,
    /// Writes and encoded frames, each with the time at which it ends or arrives.
    writes: VecDeque<(Time, Write)>,
    inbox: VecDeque<(Time, Vec<u8>)>,
}

impl MemoryServer {
    fn new(configuration: Configuration) -> MemoryServer {
        let (journal, writes, inbox) = Default::default();
        let disk = Durable::new(configuration);
        MemoryServer { process: None, is_paused: false, disk, written: 0, journal, writes, inbox }
    }

    pub fn liveness(&self) -> Liveness {
        match (&self.process, self.is_paused) {
            (None, _) => Liveness::Down,
            (Some(_), true) => Liveness::Paused,
            (Some(_), false) => Liveness::Running,
        }
    }

    fn next_at(&self) -> Option<Time> {
        let (node, started) = self.process.as_ref().filter(|_| !self.is_paused)?;
        let queued = [self.writes.front().map(|(at, _)| *at), self.inbox.front().map(|(at, _)| *at)];
        Some(queued.into_iter().flatten().fold(*started + node.next_deadline(), Time::min))
    }

    fn finish_write(&mut self, by: Time) -> bool {
        let Some((_, write)) = self.writes.pop_front_if(|(at, _)| *at <= by) else { return false };
        self.disk.write(&write);
        self.written += 1;
        true
    }
}

/// Nodes, and everything around them. Its methods panic if they are misused.
#[derive(Debug)]
pub struct MemoryCluster {
    pub now: Time,
    pub servers: BTreeMap<ServerId, MemoryServer>,
    pub answers: BTreeMap<Ticket, Result<Response, Failure>>,
    info: ClusterInfo,
    contacts: Contacts,
}

impl MemoryCluster {
    /// Founds a cluster and starts its servers.
    pub fn new(servers: u16, info: ClusterInfo) -> MemoryCluster {
        let founders = Configuration::of_voters(servers);
        let servers = founders.voters.iter().map(|id| (*id, MemoryServer::new(founders.clone()))).collect();
        let contacts = founders.voters.iter().map(|id| (*id, Contact::default())).collect();
        let mut cluster = MemoryCluster { now: Time(0), servers, answers: BTreeMap::new(), info, contacts };
        founders.voters.iter().for_each(|id| cluster.start(*id, Micros(0)));
        cluster
    }

    /// Starts a new or crashed server, with a clock that is this far ahead of the others.
    pub fn start(&mut self, id: ServerId, ahead: Micros) {
        let nodes = || self.servers.values().filter_map(|server| server.process.as_ref());
        let times = nodes().map(|(node, started)| node.time(self.now - *started));
        let segments = self.servers.values().filter_map(|server| server.journal.values().next_back());
        let at = times.chain(segments.map(|bytes| decode(bytes).end())).max().unwrap_or_default() + ahead;
        let faults: Faults = nodes().map(|(node, _)| node.current().faults.clone()).max().unwrap_or_default();
        let epoch = self.newest_epoch();
        self.contacts.entry(id).or_default().starts += 1;
        let server = self.servers.entry(id).or_insert_with(|| MemoryServer::new(Configuration::default()));
        let state = ServerState { disk: server.disk.clone(), pending: VecDeque::new(), process: None };
        let (cluster, written) = (self.info.clone(), server.written);
        let checkpoint = Checkpoint { cluster, server: id, epoch, at, written, faults, state };
        let node = Node::start(checkpoint, self.contacts.clone(), server.journal.get(&epoch).map(Vec::len));
        server.process = Some((node.expect("the settings were checked"), self.now));
        self.with_node(id, |_, _| ());
    }

    /// Ends a process. Up to `kept` of its pending writes still reach the disk.
    pub fn kill(&mut self, id: ServerId, kept: usize) {
        let server = self.server(id);
        server.writes.truncate(kept);
        while server.finish_write(Time(u64::MAX)) {}
        server.inbox.clear();
        (server.process, server.is_paused) = (None, false);
    }

    pub fn server(&mut self, id: ServerId) -> &mut MemoryServer {
        self.servers.get_mut(&id).expect("the server exists")
    }

    /// Calls a node with its uptime, and carries out its output. Returns `None` if it isn't running.
    pub fn with_node<T>(&mut self, id: ServerId, call: impl FnOnce(&mut Node, Micros) -> T) -> Option<T> {
        let now = self.now;
        let server = self.servers.get_mut(&id).filter(|server| !server.is_paused)?;
        let (node, started) = server.process.as_mut()?;
        let result = call(node, now - *started);
        let output = node.poll(now - *started);
        assert_eq!(output.failure, None);
        for (epoch, bytes) in output.journal {
            server.journal.entry(epoch).or_default().extend(bytes);
        }
        while server.journal.len() > MAX_SEGMENTS {
            server.journal.pop_first();
        }
        server.writes.extend(output.writes.into_iter().map(|write| (now + WRITE_TIME, write)));
        for (to, frame) in output.frames {
            if let Some(receiver) = self.servers.get_mut(&to).filter(|receiver| receiver.process.is_some()) {
                receiver.inbox.push_back((now + LATENCY, frame.encode()));
            }
        }
        self.answers.extend(output.answers);
        Some(result)
    }

    /// Lets time pass.
    pub fn run(&mut self, span: Micros) {
        let end = self.now + span;
        loop {
            let next = self.servers.iter().filter_map(|(id, server)| Some((server.next_at()?, *id))).min();
            let Some((at, id)) = next.filter(|(at, _)| *at <= end) else { break };
            self.now = self.now.max(at);
            let is_written = self.server(id).finish_write(at);
            let frame = self.server(id).inbox.pop_front_if(|(arrives, _)| *arrives <= at);
            self.with_node(id, |node, uptime| {
                if is_written {
                    node.write_finished(uptime);
                }
                if let Some((_, bytes)) = frame {
                    node.receive(Frame::decode(&bytes).expect("a node encoded it"), uptime);
                }
            });
        }
        self.now = end;
    }

    /// Returns the running leader with the highest term.
    pub fn leader(&self) -> Option<ServerId> {
        let running = self.servers.values().filter(|server| !server.is_paused);
        let servers = running.filter_map(|server| Some(&server.process.as_ref()?.0.host().server));
        Some(servers.filter(|server| server.is_leader()).max_by_key(|server| server.current_term)?.id)
    }

    /// Has the leader record the disks of all servers, as a real one does once they all can read a format of the log.
    pub fn record_disks(&mut self, format: u8) {
        let servers = self.servers.keys().copied().collect();
        self.leader()
            .and_then(|id| self.with_node(id, |node, uptime| node.record_disks(&servers, format, uptime)));
    }

    pub fn newest_epoch(&self) -> Time {
        self.servers.values().flat_map(|server| server.journal.keys()).max().copied().unwrap_or_default()
    }

    /// Returns a merger that has all journals from an epoch on.
    pub fn merger(&self, epoch: Time) -> Merger {
        let journals = self.servers.values().filter_map(|server| {
            let mut segments = server.journal.range(epoch..).map(|(_, bytes)| decode(bytes));
            let mut first = segments.next().or_else(|| Some(decode(server.journal.values().next_back()?)))?;
            first.records.extend(segments.flat_map(|segment| segment.records));
            Some((first, server.liveness()))
        });
        Merger::new(epoch, journals.collect()).expect("a server has reached the epoch")
    }
}

fn decode(mut bytes: &[u8]) -> Segment {
    Segment::decode(&mut bytes).expect("a node encoded it")
}
