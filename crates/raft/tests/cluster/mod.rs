//! A small cluster that carries out its servers' effects.
//!
//! Time stands still, so a timer fires only when a test says so. Writes finish at once, and messages wait until
//! [`Cluster::deliver_messages`]. Servers are named by their numbers, from 1.

use std::collections::VecDeque;
use std::sync::Arc;

use raftarium_raft::raft::effect::RequestId;
use raftarium_raft::raft::{
    Configuration, Durable, Effect, Input, Message, Micros, Options, Payload, RandomSource, Rules, Server,
    ServerId, Time,
};

const NOW: Time = Time(0);

/// Always draws the shortest timeout. No timer fires by itself, so the tests need no randomness.
struct Shortest;

impl RandomSource for Shortest {
    fn between(&mut self, low: Micros, _: Micros) -> Micros {
        low
    }
}

/// A server with its disk and its state machine.
struct Node {
    server: Server,
    disk: Durable,
    /// The commands that the server has applied since it started.
    applied: Vec<String>,
}

impl Node {
    fn start(id: u16, disk: Durable, restarted: bool) -> Node {
        // As in Figure 2, a new leader appends no empty entry. So logs hold only what the tests propose.
        let options = Options { noop: false, ..Options::default() };
        let server =
            Server::new(ServerId(id), &disk, options, Rules::default(), restarted, NOW, &mut Shortest);
        Node { server, disk, applied: Vec::new() }
    }
}

pub(crate) struct Cluster {
    nodes: Vec<Node>,
    /// The messages on their way, oldest first, each with its sender and its receiver.
    messages: VecDeque<(ServerId, ServerId, Message)>,
    /// The servers on one side of the partition; empty if the network is whole.
    cut_off: Vec<u16>,
}

impl Cluster {
    pub(crate) fn new(size: u16) -> Cluster {
        let start = |id| Node::start(id, Durable::new(Configuration::of_voters(size)), false);
        Cluster { nodes: (1..=size).map(start).collect(), messages: VecDeque::new(), cut_off: Vec::new() }
    }

    /// Fires a server's election timer, and delivers all messages.
    pub(crate) fn run_election(&mut self, id: u16) {
        self.step(id, Input::ElectionTimeout);
        self.deliver_messages();
    }

    /// Fires a leader's heartbeat timer, and delivers all messages.
    pub(crate) fn send_heartbeats(&mut self, id: u16) {
        self.step(id, Input::HeartbeatTimeout);
        self.deliver_messages();
    }

    /// Gives a leader a command, and delivers all messages.
    pub(crate) fn propose(&mut self, id: u16, command: &str) {
        // No client waits for an answer here, so all requests can have the same id.
        self.step(id, Input::Propose { request: RequestId(0), command: Arc::from(command.as_bytes()) });
        self.deliver_messages();
    }

    /// Crashes a server and starts it again. It keeps only what is on its disk.
    pub(crate) fn restart(&mut self, id: u16) {
        let node = &mut self.nodes[usize::from(id) - 1];
        *node = Node::start(id, node.disk.clone(), true);
    }

    /// Cuts these servers off from the others, in place of any earlier partition. Each side stays connected.
    pub(crate) fn partition(&mut self, side: &[u16]) {
        self.cut_off = side.to_vec();
    }

    pub(crate) fn heal(&mut self) {
        self.cut_off.clear();
    }

    /// Delivers messages and their replies until none is left. Messages across the partition are lost.
    pub(crate) fn deliver_messages(&mut self) {
        while let Some((from, to, message)) = self.messages.pop_front() {
            if self.cut_off.contains(&from.0) == self.cut_off.contains(&to.0) {
                self.step(to.0, Input::Receive { from, message });
            }
        }
    }

    /// Passes an input to a server, and carries out the effects.
    pub(crate) fn step(&mut self, id: u16, input: Input) {
        let node = &mut self.nodes[usize::from(id) - 1];
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            let mut effects = Vec::new();
            node.server.step(NOW, &mut Shortest, input, &mut effects);
            for effect in effects {
                match effect {
                    Effect::Persist(write_id, write) => {
                        node.disk.write(&write);
                        inputs.push_back(Input::Synced(write_id));
                    }
                    Effect::Send { to, message, .. } => self.messages.push_back((ServerId(id), to, message)),
                    Effect::Apply { entry, .. } => {
                        if let Payload::Command(command) = entry.payload {
                            node.applied.push(String::from_utf8_lossy(&command).into_owned());
                        }
                    }
                    // The examples have no snapshots, no reads and no clients that wait.
                    Effect::Restore(_) | Effect::Read { .. } | Effect::Reject { .. } | Effect::Note(_) => {}
                }
            }
        }
    }

    pub(crate) fn server(&self, id: u16) -> &Server {
        &self.node(id).server
    }

    /// Returns the servers that believe that they lead.
    pub(crate) fn leaders(&self) -> Vec<u16> {
        self.nodes.iter().filter(|node| node.server.is_leader()).map(|node| node.server.id.0).collect()
    }

    /// Returns the term of each entry in the log on a server's disk.
    pub(crate) fn log_terms(&self, id: u16) -> Vec<u64> {
        self.node(id).disk.log.iter().map(|(_, entry)| entry.term.0).collect()
    }

    /// Returns the commands that a server has applied since it started.
    pub(crate) fn applied(&self, id: u16) -> Vec<&str> {
        self.node(id).applied.iter().map(String::as_str).collect()
    }

    fn node(&self, id: u16) -> &Node {
        &self.nodes[usize::from(id) - 1]
    }
}
