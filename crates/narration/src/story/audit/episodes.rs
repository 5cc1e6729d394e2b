//! Short series of actions that random presses hardly ever put together. Each delays what usually follows at once, or
//! changes who counts, so that a sentence which comes too early stays on the page.

use super::visitor::Visitor;
use crate::raft::rules::Rule;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Pattern;
use crate::sim::schedule::{RandomFaults, Rhythm, RollingRestart};
use crate::sim::statement::{DiskFault, Ends, Statement};
use crate::story::{Action, offer};

/// A list of actions, each of which is a list of statements. Time passes between two actions.
type Episode = Vec<Vec<Statement>>;

const STUCK: Micros = Micros::millis(1_500);
const HELD_KINDS: [&str; 5] =
    ["TimeoutNow", "TimeoutNow", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
/// Rules without which entries get lost, and rules that only help progress. After the latter are mended, every sentence
/// must be true again.
const MENDED_RULES: [Rule; 6] = [
    Rule::VoteForFreshLog,
    Rule::MajorityCommits,
    Rule::MajorityElects,
    Rule::RandomTimeout,
    Rule::BackUpNextIndex,
    Rule::CandidateYields,
];

impl Visitor {
    pub fn choose_episode(&mut self, cluster: &Cluster) -> Episode {
        let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
        let other = self.pick(&ids);
        let leader = cluster.leader().unwrap_or(other);
        let write = offer(cluster, Action::Write).statements;
        match self.below(5) {
            0 => self.outlive_voters(&ids, write),
            1 => self.stop_disk(leader, other, write),
            2 => self.hold_messages(other, write),
            3 => self.schedule_faults(leader, other, write),
            _ => self.mend_rule(leader, &ids, write),
        }
    }

    /// Adds a learner, and then crashes most or all of the other servers.
    fn outlive_voters(&mut self, ids: &[ServerId], write: Vec<Statement>) -> Episode {
        let server = ServerId(ids[ids.len() - 1].0 + 1);
        let crashed = &ids[self.below(ids.len().div_ceil(2))..];
        vec![
            vec![Statement::Add { server, learner: true, at: None }],
            write,
            crashed.iter().copied().map(Statement::Kill).collect(),
            crashed.iter().copied().map(Statement::Start).collect(),
        ]
    }

    /// Stops the disk of a leader that gets a write, or of a server whose timer runs out.
    fn stop_disk(&mut self, leader: ServerId, other: ServerId, write: Vec<Statement>) -> Episode {
        let (id, input) =
            if self.below(3) > 0 { (leader, write) } else { (other, vec![Statement::Timeout(other.into())]) };
        let stop = match self.below(2) {
            0 => Statement::Disk(id, Some((STUCK, STUCK))),
            _ => Statement::DiskFault(id, DiskFault::Blocks(STUCK, STUCK)),
        };
        vec![[vec![stop], input].concat(), vec![Statement::Disk(id, None)]]
    }

    /// Holds all messages of one kind during a handover or a write.
    fn hold_messages(&mut self, to: ServerId, write: Vec<Statement>) -> Episode {
        let kind = self.pick(&HELD_KINDS);
        let hold = Statement::Hold(Pattern::Fits { between: None, kind: Some(kind), fields: Vec::new() });
        let request =
            if kind.starts_with("Append") { write } else { vec![Statement::Transfer { to, at: None }] };
        vec![[vec![hold], request].concat(), Vec::new(), vec![Statement::Release(None)]]
    }

    /// Starts a fault that comes and goes, writes and waits while it acts, and switches it off.
    fn schedule_faults(&mut self, leader: ServerId, other: ServerId, write: Vec<Statement>) -> Episode {
        let period = Micros::millis(self.pick(&[100, 400]));
        let rhythm = Rhythm { down: period, up: period };
        let (start, stop) = match self.below(3) {
            0 if leader != other => {
                let ends = Ends { from: leader.into(), to: other.into(), both: self.below(2) == 0 };
                (Statement::Flap(ends, rhythm), Statement::FlapOff(None))
            }
            1 => {
                let restart = RollingRestart { rhythm, hands_over: self.below(2) == 0 };
                (Statement::RollingRestart(Some(restart)), Statement::RollingRestart(None))
            }
            _ => {
                let faults = RandomFaults { every: Micros(2 * period.0), ..RandomFaults::default() };
                (Statement::RandomFaults(Some(faults)), Statement::RandomFaults(None))
            }
        };
        vec![vec![start], write, Vec::new(), Vec::new(), vec![stop]]
    }

    /// Switches a rule off while the leader is alone and gets a write, and then mends the rule and the network.
    fn mend_rule(&mut self, leader: ServerId, ids: &[ServerId], write: Vec<Statement>) -> Episode {
        let rules = vec![self.pick(&MENDED_RULES)];
        let others = ids.iter().copied().filter(|id| *id != leader).collect();
        let split = Statement::Partition(vec![vec![leader], others]);
        vec![
            [vec![Statement::Break(rules.clone()), split], write].concat(),
            vec![Statement::Heal(None)],
            vec![Statement::Mend(rules)],
        ]
    }
}
