//! A visitor who stays for an hour: writes realistic keys, grows and shrinks the cluster, changes the leader again and
//! again, and takes snapshots. Unlike a short visit, a sitting repairs what it breaks, so that it gets far.

use super::visitor::Visitor;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::{Action, Scene, idle_client, offer, reason};

/// The number of actions of a sitting.
pub(super) const SITTING_ACTIONS: usize = 160;
const MIN_SERVERS: usize = 3;
const MAX_SERVERS: usize = 9;
const MIN_TERM: u64 = 21;

const KEYS: [&str; 8] = [
    "deploy/version",
    "config/app/eu-west-1/feature-flags/checkout",
    "config/app/eu-west-2/feature-flags/checkout",
    "user:1001:session",
    "用户/名字",
    "заказ:42",
    "ключ с пробелом",
    "a",
];
const VALUES: [&str; 7] = [
    "v2.14.1",
    "v2.14.2",
    r#"{"image":"registry.example/api:2.14","replicas":3,"regions":["eu","us"]}"#,
    "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
    "北京市海淀区",
    "مرحبا بالعالم",
    "1",
];

/// What a sitting has gone through so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Sitting {
    is_shrinking: bool,
    was_largest: bool,
    was_smallest: bool,
    has_high_term: bool,
    has_snapshot: bool,
    pub has_gone_back: bool,
}

impl Sitting {
    /// Returns whether the sitting has been everywhere that it should.
    pub fn is_complete(&self) -> bool {
        self.was_largest && self.was_smallest && self.has_high_term && self.has_snapshot && self.has_gone_back
    }

    fn observe(&mut self, cluster: &Cluster, voters: usize) {
        self.was_largest |= voters == MAX_SERVERS;
        self.was_smallest |= voters == MIN_SERVERS;
        self.is_shrinking = voters >= MAX_SERVERS || self.is_shrinking && voters > MIN_SERVERS;
        self.has_high_term |= cluster.machines.values().any(|it| it.log().last_term().0 >= MIN_TERM);
        self.has_snapshot |= cluster.machines.values().any(|it| it.disk.durable.snapshot.is_some());
    }
}

impl Visitor {
    /// Returns the statements of the sitting's next action.
    pub fn continue_sitting(&mut self, sitting: &mut Sitting, cluster: &Cluster) -> Vec<Statement> {
        let scene = Scene::of(cluster);
        sitting.observe(cluster, scene.voters.len());
        if let Some(repair) = find_repair(cluster, &scene).filter(|_| self.below(3) > 0) {
            return repair;
        }
        let voter = self.pick(&scene.voters);
        let next = ServerId(cluster.machines.keys().last().map_or(0, |id| id.0) + 1);
        match self.below(20) {
            0..=5 => vec![self.type_realistic_command(cluster)],
            6..=10 if sitting.is_shrinking => vec![Statement::Remove { server: voter, at: None }],
            6..=10 => vec![Statement::Add { server: next, learner: false, at: None }],
            11 | 12 => vec![Statement::Timeout(voter.into())],
            13 | 14 => vec![Statement::Transfer { to: voter, at: None }],
            15 => vec![Statement::Snapshot(cluster.leader().unwrap_or(voter))],
            16 => offer(cluster, Action::Crash).statements,
            17 => offer(cluster, Action::Split).statements,
            18 => vec![Statement::Kill(voter)],
            _ => vec![Statement::Snapshot(voter)],
        }
    }

    fn type_realistic_command(&mut self, cluster: &Cluster) -> Statement {
        let key = self.pick(&KEYS).as_bytes().to_vec();
        let value = self.pick(&VALUES).as_bytes().to_vec();
        let command = match self.below(6) {
            0 => Command::Get { key },
            1 => Command::HSet { key: [&key[..], b"/meta"].concat(), fields: vec![(key, value)] },
            _ => Command::Set { key, value, ttl: None },
        };
        let operation = Operation { command, at: cluster.leader(), how: ReadMode::AsSet, revision: None };
        Statement::Ask { client: idle_client(cluster), operation }
    }
}

/// Returns the statements that end one fault; `None` if there is no fault.
fn find_repair(cluster: &Cluster, scene: &Scene) -> Option<Vec<Statement>> {
    let remedy = reason(cluster, &[], &[]).remedy;
    if matches!(remedy[..], [Statement::Kill(_)]) {
        Some(remedy)
    } else if cluster.network.any_cut() {
        Some(vec![Statement::Heal(None)])
    } else {
        (!scene.startable.is_empty()).then(|| scene.startable.iter().copied().map(Statement::Start).collect())
    }
}
