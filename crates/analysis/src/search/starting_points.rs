//! Promising runs to continue from.
//!
//! Nothing can go wrong until the broken rule has made a difference, so the search continues from runs in which it
//! has. Runs that already break another invariant are better still.

use std::collections::{BTreeMap, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use super::milestones::MilestoneCounts;
use super::run::{SearchRun, SearchStep, Target};
use super::scenario::Scenario;
use crate::check::CheckedCluster;
use crate::raft::rules::Rules;
use crate::raft::server::{Role, Server};
use crate::sim::cluster::Cluster;
use crate::sim::statement::Setup;
use crate::world::Dice;

/// A run to continue from.
#[derive(Clone, Debug)]
pub(super) struct StartingPoint {
    pub scenario: Scenario,
    pub steps: Vec<SearchStep>,
    /// Why it is promising: it breaks another invariant, or the rule made a difference.
    pub reached_target: Target,
}

/// The pool of starting points.
#[derive(Clone, Debug, Default)]
pub(super) struct StartingPoints {
    /// Runs that break another invariant.
    violating: PointQueue,
    /// Runs in which the rule made a difference. They are grouped by milestones, so rare advanced ones aren't crowded
    /// out.
    diverged: BTreeMap<MilestoneCounts, PointQueue>,
}

/// A bounded queue of starting points.
type PointQueue = VecDeque<Arc<StartingPoint>>;

/// The capacity of the `violating` queue, and of each `diverged` queue.
const MAX_VIOLATING_POINTS: usize = 32;
const MAX_DIVERGED_POINTS: usize = 8;

impl StartingPoints {
    /// Adds a starting point, dropping the oldest if its queue is full.
    pub fn add(&mut self, point: StartingPoint) {
        let (points, max) = match point.reached_target {
            Target::Broken(_) => (&mut self.violating, MAX_VIOLATING_POINTS),
            Target::Diverged(milestones) => {
                (self.diverged.entry(milestones).or_default(), MAX_DIVERGED_POINTS)
            }
        };
        points.push_back(Arc::new(point));
        if points.len() > max {
            points.pop_front();
        }
    }

    /// Whether the queue for these milestones is full.
    pub fn is_full(&self, milestones: MilestoneCounts) -> bool {
        self.diverged.get(&milestones).is_some_and(|points| points.len() >= MAX_DIVERGED_POINTS)
    }

    /// Picks a random starting point, or `None` to start from scratch.
    pub fn pick(&self, dice: &mut Dice) -> Option<Arc<StartingPoint>> {
        let some =
            |points: &PointQueue, dice: &mut Dice| points[dice.throw(points.len() as u64) as usize].clone();
        let strong = dice.one_in(2);
        if dice.one_in(4) {
            return None;
        }
        if strong {
            return (!self.violating.is_empty()).then(|| some(&self.violating, dice));
        }
        let nth = (!self.diverged.is_empty()).then(|| dice.throw(self.diverged.len() as u64))?;
        self.diverged.values().nth(nth as usize).map(|points| some(points, dice))
    }
}

/// A copy of a run with all rules on.
pub(super) struct AllRulesRun {
    run: SearchRun,
    replayed_steps: usize,
}

impl AllRulesRun {
    /// Creates the twin of a run that hasn't started.
    pub fn new(setup: &Setup) -> Option<AllRulesRun> {
        let setup = Setup { rules: Rules::default(), ..setup.clone() };
        Some(AllRulesRun { run: SearchRun::new(&CheckedCluster::new(&setup).ok()?), replayed_steps: 0 })
    }

    /// Repeats the run's new steps and returns whether the two have diverged.
    pub(crate) fn has_diverged(&mut self, play: &SearchRun) -> bool {
        let new = play.steps[self.replayed_steps..].iter();
        self.replayed_steps = play.steps.len();
        // Refusals are ignored: any difference shows in the state.
        new.for_each(|step| drop(self.run.apply_step(step.clone())));
        visible_state_hash(&self.run.checked.cluster) != visible_state_hash(&play.checked.cluster)
    }
}

/// Hashes servers, messages and clients, without times and pending writes.
pub(super) fn visible_state_hash(cluster: &Cluster) -> u64 {
    let mut hasher = DefaultHasher::new();
    for (id, machine) in &cluster.machines {
        id.hash(&mut hasher);
        machine.host.as_ref().map(|host| hash_server(&host.server, &mut hasher)).is_some().hash(&mut hasher);
    }
    for flight in cluster.network.in_flight.values() {
        (flight.packet.from, flight.packet.to, &flight.packet.body).hash(&mut hasher);
    }
    for client in cluster.clients.values() {
        client.open.as_ref().map(|call| (call.attempts, call.asked)).hash(&mut hasher);
        let ends = client.closed.iter().map(|call| call.end.as_ref().map(|end| &end.outcome));
        ends.for_each(|outcome| outcome.hash(&mut hasher));
    }
    hasher.finish()
}

fn hash_server(server: &Server, hasher: &mut impl Hasher) {
    (server.current_term, server.voted_for, server.commit_index, server.last_applied).hash(hasher);
    (server.log.prefix.index, server.log.last_index(), server.configuration()).hash(hasher);
    server.log.iter().for_each(|(_, entry)| (entry.term, &entry.payload).hash(hasher));
    match &server.role {
        Role::Follower { leader } => (0, leader).hash(hasher),
        Role::PreCandidate { votes } => (1, votes).hash(hasher),
        Role::Candidate { votes } => (2, votes).hash(hasher),
        Role::Leader(leader) => {
            let progress = leader.progress.iter();
            progress.for_each(|(id, p)| (3, id, p.next_index, p.match_index).hash(hasher));
        }
    }
}
