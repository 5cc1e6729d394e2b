//! Drives raft-rs through a schedule.

use std::collections::VecDeque;

use raft::eraftpb::{Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

use super::{Action, Cluster, Network, State};

pub struct RaftRs {
    nodes: Vec<RawNode<MemStorage>>,
    messages: VecDeque<Message>,
}

fn start(id: u64, storage: MemStorage) -> RawNode<MemStorage> {
    // Like ours, it starts without knowing what is committed.
    storage.wl().mut_hard_state().commit = 0;
    let config = Config { max_size_per_msg: 1 << 20, ..Config::new(id) };
    RawNode::new(&config, storage, &slog::Logger::root(slog::Discard, slog::o!()))
        .expect("a valid configuration")
}

impl RaftRs {
    /// Writes and sends all that a node has ready.
    fn flush(&mut self, place: usize) {
        let node = &mut self.nodes[place];
        while node.has_ready() {
            let mut ready = node.ready();
            node.store().wl().append(ready.entries()).expect("entries without a gap");
            if let Some(state) = ready.hs() {
                node.store().wl().set_hardstate(state.clone());
            }
            self.messages.extend(ready.take_messages());
            self.messages.extend(ready.take_persisted_messages());
            self.messages.extend(node.advance(ready).take_messages());
            node.advance_apply();
        }
    }
}

impl Cluster for RaftRs {
    fn new(servers: u64) -> RaftRs {
        let node = |id| start(id, MemStorage::new_with_conf_state((1..=servers, [])));
        RaftRs { nodes: (1..=servers).map(node).collect(), messages: VecDeque::new() }
    }

    fn act(&mut self, server: u64, action: Action) {
        let node = &mut self.nodes[server as usize - 1];
        match action {
            Action::Campaign => node.campaign().expect("a voter"),
            Action::Restart => *node = start(server, node.store().clone()),
            Action::Heartbeat => node.ping(),
            // A follower would forward the command, where ours refuses it.
            Action::Propose(_) if node.raft.state != StateRole::Leader => {}
            Action::Propose(number) => {
                node.propose(Vec::new(), number.to_le_bytes().into()).expect("a leader")
            }
        }
        self.flush(server as usize - 1);
    }

    fn settle(&mut self, network: &Network) {
        while let Some(message) = self.messages.pop_front() {
            let place = message.to as usize - 1;
            let is_vote = matches!(
                message.msg_type(),
                MessageType::MsgRequestVote | MessageType::MsgRequestVoteResponse
            );
            if network.delivers(message.from, message.to, is_vote) {
                self.nodes[place].step(message).expect("a message of a member");
                self.flush(place);
            }
        }
    }

    fn state(&self, server: u64) -> State {
        let raft = &self.nodes[server as usize - 1].raft;
        State {
            term: raft.term,
            is_leader: raft.state == StateRole::Leader,
            vote: Some(raft.vote).filter(|id| *id != raft::INVALID_ID),
            log: raft.raft_log.all_entries().into_iter().map(|entry| (entry.term, entry.data)).collect(),
            commit: raft.raft_log.committed,
        }
    }
}
