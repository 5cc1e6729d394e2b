//! Replicas with a network, disks and state machines, in virtual time. Everything passes through its encoding.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium::raft::{Micros, Time};
use raftarium::replica::{
    Event, Notice, Packet, ReceiveError, Record, Refusal, Replica, Role, Settings, Status,
};
use rand_core::Rng;
use rand_pcg::Pcg32;

use super::judge::Judge;

pub const IDS: [&str; 7] = ["a", "b", "c", "d", "e", "f", "g"];

/// The virtual time after which waiting counts as a hang, in milliseconds.
const PATIENCE: u64 = 60_000;

/// What goes wrong by chance. Rates are percent, and times are milliseconds.
#[derive(Clone, Copy, Default)]
pub struct Weather {
    pub loss: u64,
    /// A copy comes at once or up to three seconds later.
    pub copies: u64,
    pub max_latency: u64,
    pub max_write_time: u64,
    pub failed_writes: u64,
}

#[derive(Default)]
pub struct Node {
    /// `None` while it is down.
    pub replica: Option<Replica>,
    pub disk: Vec<Vec<u8>>,
    /// The first record since the start.
    pub first_record: Option<Vec<u8>>,
    pub is_disk_full: bool,
    /// Whether packets to it are lost.
    pub is_deaf: bool,
    /// Whether writes don't end.
    pub is_disk_stuck: bool,
    /// The write under way, and when it ends.
    writing: Option<(Time, Record)>,
    /// Each start has a clock that begins at zero.
    started_at: Time,
    /// The state machine: the commands applied so far.
    pub list: Vec<u64>,
    cluster: Option<u64>,
    /// The commands of `propose` that have no outcome yet, oldest first.
    proposed: VecDeque<u64>,
    /// The tickets of all requests that have no outcome yet.
    pub open: BTreeSet<u64>,
    pub notices: Vec<Notice>,
    pub errors: Vec<ReceiveError>,
    pub snapshots: usize,
    pub restores: usize,
}

pub struct World {
    pub nodes: Vec<Node>,
    pub settings: Settings,
    pub weather: Weather,
    /// The nodes on one side of a partition.
    pub cut: BTreeSet<usize>,
    pub now: Time,
    pub outcomes: BTreeMap<u64, Result<(), Refusal>>,
    /// The size of each command, at least 8 bytes.
    pub command_bytes: usize,
    /// Larger packets are lost.
    pub max_packet_bytes: usize,
    /// Whether the judge watches. It knows one history for each cluster, so a test that causes two turns it off.
    pub is_judged: bool,
    /// Whether every start calls `initialize`, as a careless operator would. An emptied node may then found a second cluster.
    pub initializes: bool,
    /// Every packet that was sent.
    pub sent: Vec<Vec<u8>>,
    /// The packets under way, by their time of arrival and a serial number, as positions in `sent`.
    network: BTreeMap<(Time, u64), usize>,
    judge: Judge,
    random: Pcg32,
    serial: u64,
    last_ticket: u64,
}

pub fn settings(founders: usize) -> Settings {
    let timeouts = (Micros::millis(150), Micros::millis(300));
    let settings = Settings::default().heartbeat(Micros::millis(50)).election_timeout(timeouts.0, timeouts.1);
    settings.founders(IDS[..founders].iter().copied())
}

// What a test does.
impl World {
    /// Creates nodes that are down.
    pub fn new(nodes: usize, settings: Settings, seed: u64) -> World {
        World {
            nodes: (0..nodes).map(|_| Node::default()).collect(),
            settings,
            weather: Weather::default(),
            cut: BTreeSet::new(),
            now: Time(0),
            outcomes: BTreeMap::new(),
            command_bytes: 8,
            max_packet_bytes: usize::MAX,
            is_judged: true,
            initializes: true,
            sent: Vec::new(),
            network: BTreeMap::new(),
            judge: Judge::default(),
            random: Pcg32::new(seed, 0),
            serial: 0,
            last_ticket: 0,
        }
    }

    /// Starts listed founders, and waits until they have all applied one command.
    pub fn running(nodes: usize, settings: Settings) -> World {
        let mut world = World::new(nodes, settings, 1);
        (0..nodes).for_each(|node| world.start(node));
        world.write(0);
        world.run_until_all_agree();
        world.run(100);
        world
    }

    /// Starts a node from its disk. One that runs is killed first.
    pub fn start(&mut self, node: usize) {
        self.kill(node);
        let records: Vec<Record> =
            self.nodes[node].disk.iter().map(|bytes| Record::from_bytes(bytes).unwrap()).collect();
        let replica =
            Replica::start(IDS[node], self.settings.clone(), &records, self.random.next_u64(), Time(0));
        (self.nodes[node].replica, self.nodes[node].started_at) = (Some(replica.unwrap()), self.now);
        if self.initializes {
            _ = self.replica(node).initialize();
        }
    }

    /// Ends a node at once. A write under way may reach the disk.
    pub fn kill(&mut self, node: usize) {
        let reaches_disk = self.happens(50);
        let node = &mut self.nodes[node];
        if let Some((_, record)) = node.writing.take().filter(|_| reaches_disk) {
            node.store(&record);
        }
        *node = Node { disk: std::mem::take(&mut node.disk), ..Node::default() };
    }

    /// Starts a node again without its stored state.
    pub fn wipe(&mut self, node: usize) {
        self.start_from(node, Vec::new());
    }

    /// Starts a node again from another disk, such as an old copy of its own.
    pub fn start_from(&mut self, node: usize, disk: Vec<Vec<u8>>) {
        self.kill(node);
        self.nodes[node].disk = disk;
        self.start(node);
    }

    pub fn replica(&mut self, node: usize) -> &mut Replica {
        self.nodes[node].replica.as_mut().expect("the node runs")
    }

    pub fn status(&self, node: usize) -> Status {
        self.nodes[node].replica.as_ref().expect("the node runs").status()
    }

    pub fn running_nodes(&self) -> Vec<usize> {
        (0..self.nodes.len()).filter(|node| self.nodes[*node].replica.is_some()).collect()
    }

    /// Makes a node greet all others.
    pub fn greet_all(&mut self, node: usize) {
        for other in (0..self.nodes.len()).filter(|other| *other != node) {
            self.replica(node).greet(IDS[other]).unwrap();
        }
    }

    /// Makes a request with a new ticket, and returns that.
    pub fn request(&mut self, node: usize, call: impl FnOnce(&mut Replica, u64)) -> u64 {
        self.last_ticket += 1;
        let ticket = self.last_ticket;
        self.nodes[node].open.insert(ticket);
        call(self.replica(node), ticket);
        ticket
    }

    /// Proposes a command that is its own ticket.
    pub fn propose(&mut self, node: usize) -> u64 {
        let size = self.command_bytes;
        let ticket = self.request(node, |replica, ticket| replica.propose(ticket, &command(ticket, size)));
        self.nodes[node].proposed.push_back(ticket);
        ticket
    }

    pub fn propose_here(&mut self, node: usize) -> u64 {
        let size = self.command_bytes;
        self.request(node, |replica, ticket| replica.propose_here(ticket, &command(ticket, size)))
    }

    pub fn read(&mut self, node: usize) -> u64 {
        let ticket = self.request(node, Replica::read);
        self.judge.begin_read(ticket);
        ticket
    }

    pub fn cancel(&mut self, node: usize, ticket: u64) {
        self.replica(node).cancel(ticket);
        self.nodes[node].open.remove(&ticket);
        self.nodes[node].proposed.retain(|open| *open != ticket);
    }

    /// Proposes a command and waits until it is applied.
    pub fn write(&mut self, node: usize) -> u64 {
        let ticket = self.propose(node);
        assert_eq!(self.outcome(ticket), Ok(()));
        ticket
    }

    /// Waits for the outcome of a request.
    pub fn outcome(&mut self, ticket: u64) -> Result<(), Refusal> {
        self.run_until("an outcome", |world| world.outcomes.contains_key(&ticket));
        self.outcomes[&ticket]
    }

    /// Waits for a leader that isn't cut off.
    pub fn leader(&mut self) -> usize {
        self.run_until("a leader", |world| world.find_leader().is_some());
        self.find_leader().unwrap()
    }

    pub fn find_leader(&self) -> Option<usize> {
        let leads = |node: &usize| self.status(*node).role() == Role::Leader && !self.cut.contains(node);
        self.running_nodes().into_iter().find(leads)
    }

    /// Waits for a leader, and returns it and the other nodes.
    pub fn roles(&mut self) -> (usize, Vec<usize>) {
        let leader = self.leader();
        (leader, (0..self.nodes.len()).filter(|node| *node != leader).collect())
    }

    /// Waits until every running node has finished its requests and applied all commands.
    pub fn run_until_all_agree(&mut self) {
        self.run_until("agreement", |world| {
            let mut running = world.nodes.iter().filter(|node| node.replica.is_some());
            let is_current =
                |node: &Node| node.cluster.is_some() && node.list.len() == world.judge.length(node.cluster);
            running.all(|node| node.open.is_empty() && is_current(node))
        });
    }

    pub fn run_until(&mut self, what: &str, holds: impl Fn(&World) -> bool) {
        let end = self.now + Micros::millis(PATIENCE);
        while !holds(self) {
            assert!(self.now < end, "waited in vain for {what}");
            self.run(1);
        }
    }

    pub fn run(&mut self, millis: u64) {
        let end = self.now + Micros::millis(millis);
        while let Some(next) = self.next_time().filter(|next| *next <= end) {
            self.now = self.now.max(next);
            self.deliver_due_packets();
            (0..self.nodes.len()).for_each(|node| self.run_node(node));
        }
        self.now = end;
    }

    pub fn below(&mut self, limit: u64) -> u64 {
        self.random.next_u64() % limit
    }

    pub fn happens(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }
}

// The caller's duties.
impl World {
    fn next_time(&self) -> Option<Time> {
        let polls = self.nodes.iter().filter_map(Node::deadline);
        let writes = self.nodes.iter().filter_map(Node::end_of_write);
        polls.chain(writes).chain(self.network.keys().next().map(|(arrival, _)| *arrival)).min()
    }

    fn deliver_due_packets(&mut self) {
        while let Some(due) = self.network.first_entry().filter(|entry| entry.key().0 <= self.now) {
            let packet = Packet::from_bytes(&self.sent[due.remove()]).unwrap();
            let [from, to] =
                [packet.sender(), packet.receiver()].map(|id| IDS.iter().position(|it| *it == &**id));
            let is_cut = self.cut.contains(&from.unwrap()) != self.cut.contains(&to.unwrap());
            let Some(node) = self.nodes.get_mut(to.unwrap()).filter(|node| !is_cut && !node.is_deaf) else {
                continue;
            };
            let now = node.clock(self.now);
            node.errors.extend(node.replica.as_mut().and_then(|replica| replica.receive(packet, now).err()));
        }
    }

    fn run_node(&mut self, node: usize) {
        let is_done = self.nodes[node].end_of_write().is_some_and(|end| end <= self.now);
        if let Some((_, record)) = self.nodes[node].writing.take_if(|_| is_done) {
            self.end_write(node, &record);
        }
        if self.nodes[node].deadline().is_some_and(|deadline| deadline <= self.now) {
            let now = self.nodes[node].clock(self.now);
            for event in self.replica(node).poll(now) {
                self.carry_out(node, event);
            }
        }
    }

    fn end_write(&mut self, node: usize, record: &Record) {
        let fails = self.happens(self.weather.failed_writes) || self.nodes[node].is_disk_full;
        if !fails || self.happens(50) && !self.nodes[node].is_disk_full {
            self.nodes[node].store(record);
        }
        if fails { self.replica(node).write_failed() } else { self.replica(node).written() }
    }

    fn carry_out(&mut self, number: usize, event: Event) {
        let node = &mut self.nodes[number];
        match event {
            Event::Write { record } => {
                let end = self.now + self.delay(self.weather.max_write_time);
                assert!(self.nodes[number].writing.replace((end, record)).is_none(), "two writes at once");
            }
            Event::Send { packet, .. } => self.send(&packet),
            Event::Apply { index, data, ticket } => {
                let command = u64::from_le_bytes(data[..8].try_into().unwrap());
                if self.is_judged {
                    self.judge.apply(node.cluster, &node.list, index.0, command);
                }
                node.list.push(command);
                assert_eq!(ticket, node.open.get(&command).copied());
                ticket.into_iter().for_each(|ticket| self.finish(number, ticket, Ok(())));
            }
            Event::Restore { index, data } => {
                let commands = data.chunks(self.command_bytes).map(|bytes| bytes[..8].try_into().unwrap());
                (node.list, node.restores) = (commands.map(u64::from_le_bytes).collect(), node.restores + 1);
                if self.is_judged {
                    self.judge.restore(node.cluster, &node.list, index.0);
                }
            }
            Event::SnapshotDue => {
                let state: Vec<u8> =
                    node.list.iter().flat_map(|it| command(*it, self.command_bytes)).collect();
                node.snapshots += 1;
                self.replica(number).snapshot(&state);
            }
            Event::Read { ticket } => {
                if self.is_judged {
                    self.judge.end_read(ticket, node.cluster, &node.list);
                }
                self.finish(number, ticket, Ok(()));
            }
            Event::Changed { ticket } => self.finish(number, ticket, Ok(())),
            Event::Refused { ticket, reason } => self.finish(number, ticket, Err(reason)),
            Event::Status(status) => node.cluster = status.cluster(),
            Event::Notice(notice) => node.notices.push(notice),
            other => panic!("unknown event {other:?}"),
        }
    }

    fn finish(&mut self, node: usize, ticket: u64, outcome: Result<(), Refusal>) {
        let node = &mut self.nodes[node];
        assert!(node.open.remove(&ticket), "ticket {ticket} isn't open");
        let position = node.proposed.iter().position(|open| *open == ticket);
        match outcome {
            Ok(()) => assert!(position.is_none_or(|position| position == 0), "{ticket} overtook a command"),
            Err(Refusal::ResultLost) => assert!(node.list.contains(&ticket), "{ticket} isn't applied"),
            Err(Refusal::NotLeader | Refusal::Busy | Refusal::TooLarge) => self.judge.refuse(ticket),
            Err(_) => {}
        }
        position.and_then(|position| node.proposed.remove(position));
        self.outcomes.insert(ticket, outcome);
    }

    fn send(&mut self, packet: &Packet) {
        let Weather { loss, copies, max_latency, .. } = self.weather;
        let bytes = packet.to_bytes();
        let copy = self.happens(copies).then(|| if self.happens(50) { max_latency } else { 3000 });
        for max_delay in [max_latency].into_iter().chain(copy) {
            if !self.happens(loss) && bytes.len() <= self.max_packet_bytes {
                self.serial += 1;
                let arrival = self.now + self.delay(max_delay);
                self.network.insert((arrival, self.serial), self.sent.len());
            }
        }
        self.sent.push(bytes);
    }

    fn delay(&mut self, max_millis: u64) -> Micros {
        Micros(100 + self.below(max_millis * 1000 + 1))
    }
}

/// Describes the nodes and the latest packets when a test fails.
impl Drop for World {
    fn drop(&mut self) {
        if std::thread::panicking() {
            for bytes in &self.sent[self.sent.len().saturating_sub(30)..] {
                eprintln!("{:.400}", format!("{:?}", Packet::from_bytes(bytes)));
            }
            for Node { replica, open, notices, .. } in &self.nodes {
                eprintln!("{replica:?}, open: {open:?}, notices: {notices:?}");
            }
        }
    }
}

impl Node {
    fn store(&mut self, record: &Record) {
        if record.replaces_all() {
            self.disk.clear();
        }
        self.disk.push(record.to_bytes());
        self.first_record.get_or_insert_with(|| record.to_bytes());
    }

    fn end_of_write(&self) -> Option<Time> {
        self.writing.as_ref().filter(|_| !self.is_disk_stuck).map(|(end, _)| *end)
    }

    fn clock(&self, now: Time) -> Time {
        Time(now.0 - self.started_at.0)
    }

    fn deadline(&self) -> Option<Time> {
        Some(self.replica.as_ref()?.next_deadline() + Micros(self.started_at.0))
    }
}

fn command(number: u64, size: usize) -> Vec<u8> {
    let mut bytes = number.to_le_bytes().to_vec();
    bytes.resize(size, 0);
    bytes
}
