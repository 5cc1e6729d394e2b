//! Random runs of correct Raft, and the search for harm after a mistake.

use raftarium_analysis::decide::{Dice, Label, Run, Step};
use raftarium_raft::raft::{Server, ServerId};
use raftarium_sim::check::Invariant;

/// The number of random sequels that are tried for one mistake, and the number of moves in each.
const SEQUELS: usize = 60;
const SEQUEL_MOVES: usize = 5;

/// A run, with the steps that it has played since it was created.
pub struct Walk {
    pub run: Run,
    pub steps: Vec<Step>,
}

impl Walk {
    /// Continues a copy of a run with those of `steps` that are possible, up to the first harm.
    pub fn after<'a>(start: &Run, steps: impl IntoIterator<Item = &'a Step>) -> Walk {
        let run = Run { checked: start.checked.clone(), statements: Vec::new(), writes: start.writes };
        let mut walk = Walk { run, steps: Vec::new() };
        steps.into_iter().for_each(|step| walk.try_step(*step));
        walk
    }

    pub fn server(&self, id: ServerId) -> &Server {
        self.run.server(id).expect("no server crashes")
    }

    fn try_step(&mut self, step: Step) {
        if self.run.harm().is_none() && self.run.play(step).is_some() {
            self.steps.push(step);
        }
    }

    /// Lets one server campaign, write or send heartbeats, and reach some others. A thorough move reaches a majority.
    pub fn make_move(&mut self, is_thorough: bool, dice: &mut Dice) {
        let mut ids: Vec<ServerId> = self.run.checked.cluster.machines.keys().copied().collect();
        dice.shuffle(&mut ids);
        let wants_leader = dice.below(if is_thorough { 2 } else { 4 }) == 0;
        let position = ids.iter().position(|id| self.server(*id).is_leader() == wants_leader);
        let actor = ids.swap_remove(position.unwrap_or(0));
        if !self.server(actor).is_leader() {
            self.campaign(actor, &ids, is_thorough, dice);
        }
        if self.server(actor).is_leader() {
            self.replicate(actor, &ids, is_thorough, dice);
        }
    }

    fn campaign(&mut self, actor: ServerId, others: &[ServerId], is_thorough: bool, dice: &mut Dice) {
        if self.server(actor).votes().is_none() || dice.below(2) == 0 {
            self.try_step(Step::Timeout(actor));
        }
        for other in &others[..others.len() / 2] {
            let messages = if is_thorough || dice.below(6) > 0 { 2 } else { 1 };
            self.exchange(actor, *other, messages, dice);
        }
    }

    fn replicate(&mut self, leader: ServerId, others: &[ServerId], is_thorough: bool, dice: &mut Dice) {
        for _ in 0..[0, 1, 1, 2][dice.below(4)] {
            self.try_step(Step::Write(leader));
        }
        if dice.below(3) == 0 {
            self.try_step(Step::Beat(leader));
        }
        let reached = if is_thorough {
            others.len() / 2
        } else if self.run.writes > 1 && dice.below(2) == 0 {
            0 // Leaders that reach nobody make the logs differ.
        } else {
            1 + dice.below(others.len())
        };
        for other in &others[..reached] {
            let messages = if is_thorough { 24 } else { 1 + dice.below(12) };
            self.exchange(leader, *other, messages, dice);
        }
    }

    /// Delivers messages between two servers. Duplicates stay in flight, and so do messages from before the actor's term.
    fn exchange(&mut self, actor: ServerId, other: ServerId, max_messages: usize, dice: &mut Dice) {
        for _ in 0..max_messages {
            let term = Some(self.server(actor).current_term);
            let is_between = |it: &Label| [(actor, other), (other, actor)].contains(&(it.from, it.to));
            let current = self.run.packets().filter(|it| it.copy_of.is_none() && it.body.term() >= term);
            let Some(label) = current.filter_map(Label::of).find(is_between) else { return };
            if dice.below(12) == 0 {
                self.try_step(Step::Duplicate(label));
            }
            self.try_step(Step::Deliver(label));
        }
    }
}

/// Returns whether a run shows harm. Of two leaders of one term, the first may have stepped down unseen.
pub fn shows_harm(run: &Run) -> bool {
    let servers = run.checked.cluster.machines.keys().filter_map(|id| run.server(*id));
    let terms: Vec<_> = servers.filter(|it| it.is_leader()).map(|it| it.current_term).collect();
    let has_rivals = (1..terms.len()).any(|position| terms[..position].contains(&terms[position]));
    run.harm().is_some_and(|harm| harm != Invariant::ElectionSafety || has_rivals)
}

/// Returns a few correct steps that lead from a mistake to harm; `None` if no random sequel does harm.
pub fn find_sequel(mistaken: &Run) -> Option<Vec<Step>> {
    let mut dice = Dice::new(1);
    let harmful = (0..SEQUELS).filter_map(|_| {
        let mut walk = Walk::after(mistaken, []);
        for _ in 0..SEQUEL_MOVES {
            if walk.run.harm().is_none() {
                walk.make_move(true, &mut dice);
            }
        }
        shows_harm(&walk.run).then_some(walk.steps)
    });
    Some(shrink(mistaken, harmful.take(3).min_by_key(Vec::len)?, shows_harm))
}

/// Removes steps for as long as the run that they lead to stays good.
pub fn shrink(start: &Run, mut steps: Vec<Step>, is_good: impl Fn(&Run) -> bool) -> Vec<Step> {
    for width in [1, 2, 1] {
        for first in (0..steps.len()).rev() {
            let Some(rest) = steps.get(first + width..) else { continue };
            let walk = Walk::after(start, steps[..first].iter().chain(rest));
            if is_good(&walk.run) {
                steps = walk.steps;
            }
        }
    }
    steps
}
