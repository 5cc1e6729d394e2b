//! Drives our core through a schedule.

use std::collections::VecDeque;

use raftarium_benches::ours::Shortest;
use raftarium_raft::raft::configuration::Configuration;
use raftarium_raft::raft::log::{Entry, Payload};
use raftarium_raft::raft::message::Message;
use raftarium_raft::raft::options::Options;
use raftarium_raft::raft::rules::Rules;
use raftarium_raft::raft::server::{Durable, Effect, Input, RequestId, Server};
use raftarium_raft::raft::{ServerId, Time};

use super::{Action, Cluster, Network, State};

pub struct Ours {
    nodes: Vec<(Server, Durable)>,
    messages: VecDeque<(ServerId, ServerId, Message)>,
}

fn start(id: u64, disk: Durable) -> (Server, Durable) {
    let (options, rules) = (Options::default(), Rules::default());
    (Server::new(ServerId(id as u16), &disk, options, rules, false, Time(0), &mut Shortest), disk)
}

impl Ours {
    fn input(&mut self, place: usize, input: Input) {
        let (server, disk) = &mut self.nodes[place];
        let (mut effects, mut written) = (Vec::new(), None);
        server.step(Time(0), &mut Shortest, input, &mut effects);
        for effect in effects {
            if let Effect::Persist(id, write) = effect {
                disk.write(&write);
                written = Some(id);
            } else if let Effect::Send { to, message, .. } = effect {
                self.messages.push_back((server.id, to, message));
            }
        }
        if let Some(id) = written {
            self.input(place, Input::Synced(id));
        }
    }
}

impl Cluster for Ours {
    fn new(servers: u64) -> Ours {
        let disk = Durable::new(Configuration::of_voters(servers as u16));
        Ours { nodes: (1..=servers).map(|id| start(id, disk.clone())).collect(), messages: VecDeque::new() }
    }

    fn act(&mut self, server: u64, action: Action) {
        let place = server as usize - 1;
        match action {
            Action::Campaign => self.input(place, Input::ElectionTimeout),
            Action::Restart => self.nodes[place] = start(server, self.nodes[place].1.clone()),
            Action::Heartbeat => self.input(place, Input::HeartbeatTimeout),
            Action::Propose(number) => {
                let command = number.to_le_bytes().into();
                self.input(place, Input::Propose { request: RequestId(number), command });
            }
        }
    }

    fn settle(&mut self, network: &Network) {
        while let Some((from, to, message)) = self.messages.pop_front() {
            let place = usize::from(to.0) - 1;
            let is_vote = matches!(message, Message::RequestVote(_) | Message::RequestVoteReply(_));
            // raft-rs ignores a request of an older term, where we refuse it.
            let is_stale = message.term() < self.nodes[place].0.current_term;
            if network.delivers(from.0.into(), to.0.into(), is_vote) && !is_stale {
                self.input(place, Input::Receive { from, message });
            }
        }
    }

    fn state(&self, server: u64) -> State {
        let (server, disk) = &self.nodes[server as usize - 1];
        let bytes = |entry: &Entry| match &entry.payload {
            Payload::Command(bytes) => bytes.to_vec(),
            Payload::Noop | Payload::Configuration(_) => Vec::new(),
        };
        State {
            term: disk.current_term.0,
            is_leader: server.is_leader(),
            vote: disk.voted_for.map(|id| id.0.into()),
            log: disk.log.iter().map(|(_, entry)| (entry.term.0, bytes(entry))).collect(),
            commit: server.commit_index.0,
        }
    }
}
