//! Runs three nodes of openraft, with the types and the settings of its own benchmark.

mod log;
mod machine;
mod network;

use std::collections::BTreeSet;
use std::sync::Arc;

use log::Log;
use machine::Machine;
use network::Network;
use openraft::{Config, Raft, SnapshotPolicy};

use crate::clients::{Nodes, SNAPSHOT_EVERY, State};

openraft::declare_raft_types!(
    pub Types: D = u64, R = (), Node = (), Responder<T> = openraft::impls::OneshotResponder<Self, T>
);

type Node = Raft<Types, Machine>;

pub struct OpenraftNodes {
    leader: Node,
    machines: [Machine; 3],
}

impl Nodes for OpenraftNodes {
    async fn start() -> OpenraftNodes {
        let config = Config {
            election_timeout_min: 200,
            election_timeout_max: 2000,
            purge_batch_size: 1024,
            max_payload_entries: 1024,
            snapshot_policy: SnapshotPolicy::LogsSinceLast(SNAPSHOT_EVERY),
            ..Config::default()
        };
        let config = Arc::new(config.validate().expect("good settings"));
        let network = Network::default();
        let machines: [Machine; 3] = Default::default();
        let mut nodes = Vec::new();
        for (id, machine) in (0..).zip(machines.clone()) {
            let node = Node::new(id, config.clone(), network.clone(), Log::default(), machine).await;
            nodes.push(node.expect("the node starts"));
        }
        let leader = nodes[0].clone();
        network.connect(nodes);
        leader.initialize(BTreeSet::from([0_u64, 1, 2])).await.expect("a new cluster");
        leader.wait(None).applied_index_at_least(Some(1), "its first entry").await.expect("a leader");
        OpenraftNodes { leader, machines }
    }

    async fn write(&self, number: u64) {
        self.leader.client_write(number).await.expect("the write is applied");
    }

    fn states(&self) -> Vec<State> {
        self.machines.iter().map(Machine::state).collect()
    }
}
