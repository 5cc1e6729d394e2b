//! What a visitor can do beyond the stage's buttons: settings, messages, disks, clocks, members and rules.

use super::visitor::Visitor;
use crate::raft::options::{Changes, Membership};
use crate::raft::rules::{RULES, Rule};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Between, Pattern};
use crate::sim::settings::{Reads, Setting, Share};
use crate::sim::statement::{ClientId, DiskFault, Ends, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::{Action, idle_client, offer};

const fn ms(millis: u64) -> Micros {
    Micros::millis(millis)
}

const fn percent(share: u32) -> Share {
    Share(share * 10_000)
}

/// Every setting, with values that change what happens. The most revealing settings are listed more than once, so that
/// they are picked more often.
const SETTINGS: &[Setting] = &[
    Setting::ElectionTimeout(ms(40), ms(60)),
    Setting::ElectionTimeout(ms(150), ms(150)),
    Setting::ElectionTimeout(ms(300), ms(600)),
    Setting::Heartbeat(ms(200)),
    Setting::Heartbeat(ms(30)),
    Setting::Latency(ms(100), ms(200)),
    Setting::Latency(ms(1), ms(50)),
    Setting::Loss(percent(0)),
    Setting::Loss(percent(30)),
    Setting::Loss(percent(100)),
    Setting::Duplicate(percent(30)),
    Setting::Fsync(ms(0), ms(0)),
    Setting::Fsync(ms(100), ms(200)),
    Setting::ClockDrift(percent(20)),
    Setting::Timers(false),
    Setting::Timers(true),
    Setting::Prevote(true),
    Setting::Stickiness(true),
    Setting::Checkquorum(true),
    Setting::Reads(Reads::Lease),
    Setting::Reads(Reads::Log),
    Setting::Reads(Reads::Local),
    Setting::Sessions(false),
    Setting::Membership(Membership::Joint),
    Setting::Membership(Membership::Joint),
    Setting::Changes(Changes::Book),
    Setting::EarlySend(true),
    Setting::Noop(false),
    Setting::Noop(false),
    Setting::SnapshotEvery(2),
    Setting::SnapshotChunk(16),
    Setting::MaxBatch(1),
    Setting::MaxInflight(4),
    Setting::MaxUncommitted(1),
    Setting::ClientTimeout(ms(40)),
    Setting::SessionTimeout(ms(100)),
    Setting::Revisions(1),
];

impl Visitor {
    pub fn change_setting(&mut self) -> Statement {
        Statement::Set(vec![self.pick(SETTINGS)])
    }

    /// Returns the statements of an action in the console or the inspector.
    pub fn use_console(&mut self, cluster: &Cluster) -> Vec<Statement> {
        let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
        let id = cluster.leader().filter(|_| self.below(3) == 0).unwrap_or_else(|| self.pick(&ids));
        match self.below(27) {
            0..=2 => vec![self.change_setting()],
            3..=6 => vec![self.handle_message(cluster, id)],
            7 | 8 => (0..=self.below(2)).map(|_| Statement::Timeout(self.pick(&ids).into())).collect(),
            9..=11 => self.reconfigure(&ids),
            12 => vec![Statement::Snapshot(id)],
            13 => vec![Statement::Kill(id), Statement::Wipe(id)],
            14 | 15 => vec![self.tamper_with_machine(id)],
            16..=18 => self.cut_links(&ids, id),
            19 => vec![self.change_member(&ids, id)],
            20 => vec![self.switch_rule(cluster)],
            21 | 22 => self.cut_around(&ids),
            23 | 24 => {
                let change = match self.below(3) {
                    0 => self.reconfigure(&ids),
                    1 => vec![self.change_member(&ids, id)],
                    _ => vec![Statement::Remove { server: id, at: None }],
                };
                [self.cut_around(&ids), change].concat()
            }
            25 => {
                let command = Command::Get { key: b"x".to_vec() };
                let operation = Operation { command, at: Some(id), how: ReadMode::Local, revision: None };
                vec![Statement::Ask { client: idle_client(cluster), operation }]
            }
            _ => offer(cluster, Action::Crash).statements,
        }
    }

    fn handle_message(&mut self, cluster: &Cluster, id: ServerId) -> Statement {
        let numbers: Vec<_> = cluster.network.in_flight.keys().copied().collect();
        let between = Some(Between { from: Some(id.into()), to: None, both: self.below(2) == 0 });
        let of_server = Pattern::Fits { between, kind: None, fields: Vec::new() };
        let held =
            cluster.network.in_flight.values().find(|flight| flight.held).map(|flight| flight.packet.id);
        let one = if numbers.is_empty() { of_server.clone() } else { Pattern::Number(self.pick(&numbers)) };
        match (self.below(8), held) {
            (0..=2, Some(held)) => Statement::Deliver(Pattern::Number(held)),
            (3 | 4, Some(_)) => Statement::Release(None),
            (0 | 1, _) => Statement::Hold(one),
            (2, _) => Statement::Hold(of_server),
            (3, _) => Statement::Deliver(one),
            (4, _) => Statement::Duplicate(one),
            (5, _) => Statement::Delay(one, ms(200)),
            _ => Statement::Drop(one),
        }
    }

    /// Returns statements that request a joint change to a random set of voters, which includes up to two new servers.
    fn reconfigure(&mut self, ids: &[ServerId]) -> Vec<Statement> {
        let last = ids[ids.len() - 1].0;
        let new = (1..=self.below(3) as u16).map(|nth| ServerId(last + nth));
        let voters = ids.iter().copied().filter(|_| self.below(4) > 0).chain(new).collect();
        vec![
            Statement::Set(vec![Setting::Membership(Membership::Joint)]),
            Statement::Reconfigure { voters, at: None },
        ]
    }

    fn change_member(&mut self, ids: &[ServerId], server: ServerId) -> Statement {
        match self.below(4) {
            0 => Statement::Add { server: ServerId(ids[ids.len() - 1].0 + 1), learner: true, at: None },
            1 => Statement::Promote { server: ids[ids.len() - 1], at: None },
            2 => Statement::Add { server, learner: false, at: None },
            _ => Statement::Demote { server, at: None },
        }
    }

    fn tamper_with_machine(&mut self, id: ServerId) -> Statement {
        match self.below(9) {
            0 => Statement::Disk(id, Some((ms(2_000), ms(2_000)))),
            1 => Statement::Disk(id, None),
            2 => Statement::Clock(id, percent(self.pick(&[10, 500]))),
            3 => Statement::ClockJump { server: id, by: ms(1_000), back: self.below(2) == 0 },
            4 => Statement::Beat(id),
            nth => Statement::DiskFault(id, DiskFault::ALL[nth - 5].0),
        }
    }

    /// Returns statements that cut some or all of a server's links in one direction, make those links lose every
    /// message, or cut the server off from the first client.
    fn cut_links(&mut self, ids: &[ServerId], id: ServerId) -> Vec<Statement> {
        let (is_deaf, is_all) = (self.below(2) == 0, self.below(2) == 0);
        let ends = |other: &ServerId| {
            let (from, to) = if is_deaf { (*other, id) } else { (id, *other) };
            Ends { from: from.into(), to: to.into(), both: false }
        };
        let mut links: Vec<Ends> = ids.iter().filter(|other| **other != id).map(ends).collect();
        links.retain(|_| is_all || self.below(2) == 0);
        match self.below(6) {
            0 => vec![Statement::Cut(Ends { from: ClientId(1).into(), to: id.into(), both: true })],
            1 => links.iter().map(|ends| Statement::Link(*ends, vec![Setting::Loss(percent(100))])).collect(),
            _ => links.into_iter().map(Statement::Cut).collect(),
        }
    }

    /// Returns the statements of a partial partition: one server keeps its links, and all or most others are cut.
    fn cut_around(&mut self, ids: &[ServerId]) -> Vec<Statement> {
        let hub = self.pick(ids);
        let is_star = self.below(2) == 0;
        let mut cuts = Vec::new();
        for from in ids.iter().filter(|id| **id != hub) {
            for to in ids.iter().filter(|id| **id != hub && *id > from) {
                if is_star || self.below(3) > 0 {
                    cuts.push(Statement::Cut(Ends { from: (*from).into(), to: (*to).into(), both: true }));
                }
            }
        }
        cuts
    }

    fn switch_rule(&mut self, cluster: &Cluster) -> Statement {
        let losing = [Rule::VoteForFreshLog, Rule::MajorityCommits, Rule::MajorityElects, Rule::KeepMatching];
        match cluster.rules.broken().next() {
            Some(rule) => Statement::Mend(vec![rule]),
            None if self.below(2) == 0 => Statement::Break(vec![self.pick(&losing)]),
            None => Statement::Break(vec![RULES[self.below(RULES.len())].rule]),
        }
    }
}
