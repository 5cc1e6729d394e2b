//! Collects the distinct situations of many random runs, and turns chosen ones into cases.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_analysis::decide::{Case, Decision, Dice, LEARNER, Label, Run, SENDER, Step, Topic};
use raftarium_raft::raft::ServerId;

use crate::looks::Looks;
use crate::questions::{self, Question};
use crate::walk::{Walk, find_sequel, shows_harm, shrink};

const MOVES: usize = 14;
/// The maximum number of situations that are kept for one answer to one topic.
const MAX_SITUATIONS: usize = 3000;

/// A question at a moment of a random run. The run is played again if the situation is chosen.
pub struct Situation {
    pub seed: u64,
    pub step_count: usize,
    pub looks: Looks,
    arrival: Label,
    question: Question,
}

/// The situations for each topic and right answer.
pub type Pool = BTreeMap<(Topic, bool), Vec<Situation>>;

/// Returns the number of servers and the batch size of a seed's run, with the dice for its moves.
fn begin(seed: u64) -> (u16, u8, Walk, Dice) {
    let mut dice = Dice::new(seed);
    let servers = [3, 3, 5][dice.below(3)];
    let max_batch = [1, 2, 3][dice.below(3)];
    let run = Run::new(servers, max_batch).expect("the set-up is valid");
    (servers, max_batch, Walk { run, steps: Vec::new() }, dice)
}

/// Plays a run for each seed. Situations that look like one in `known` are left out.
pub fn collect(seeds: std::ops::Range<u64>, is_numbered: bool, known: &BTreeSet<Looks>) -> Pool {
    let mut pool = Pool::new();
    let mut seen = BTreeSet::new();
    for seed in seeds {
        let (_, _, mut walk, mut dice) = begin(seed);
        for _ in 0..MOVES {
            walk.make_move(false, &mut dice);
            for packet in walk.run.packets() {
                let Some((arrival, message)) = Label::of(packet).zip(packet.message()) else { continue };
                let decide = |skipped| Decision::of(walk.server(arrival.to), arrival.from, message, skipped);
                for question @ Question { topic, answer, entry } in
                    questions::list(&walk, arrival, message, is_numbered)
                {
                    let situations = pool.entry((topic, answer)).or_default();
                    if situations.len() == MAX_SITUATIONS {
                        continue;
                    }
                    let decision = decide(None);
                    // If skipping the topic's rule turns the answer around, then no other rule decides the case.
                    let turns = |rule| decide(Some(rule)).answer(topic.skill(), entry) != answer;
                    if decision.answer(topic.skill(), entry) != answer
                        || is_numbered && !topic.rule_against(!answer).is_none_or(turns)
                    {
                        continue;
                    }
                    let looks = Looks::of(&decision, arrival, topic.skill(), entry);
                    if !known.contains(&looks) && seen.insert((topic, looks.clone())) {
                        situations.push(Situation {
                            seed,
                            step_count: walk.steps.len(),
                            looks,
                            arrival,
                            question,
                        });
                    }
                }
            }
        }
    }
    pool
}

impl Situation {
    /// Returns the case without a number, with a sequel if one is found.
    pub fn to_case(&self) -> Case {
        let (servers, max_batch, mut walk, mut dice) = begin(self.seed);
        let empty = walk.run.clone();
        while walk.steps.len() < self.step_count {
            walk.make_move(false, &mut dice);
        }
        let Question { topic, answer, entry } = self.question;
        let arrival = self.arrival;
        let decide = |run: &Run| {
            let decision =
                Decision::of(run.server(arrival.to)?, arrival.from, run.find(arrival)?.message()?, None);
            // With fewer steps, a longer log might become only as long, and would no longer tempt anybody.
            let request = (topic == Topic::LastTerm).then_some(decision.message);
            Some((decision.before, request, decision.after))
        };
        let make_mistake = |run: &Run| {
            let mut mistaken = Walk::after(run, []).run;
            mistaken.play_without(topic.rule_against(!answer)?, arrival).map(|()| mistaken)
        };
        let mut history = walk.steps;
        let mut sequel = make_mistake(&walk.run)
            .filter(|_| topic.is_numbered())
            .and_then(|mistaken| find_sequel(&mistaken));
        if let Some(steps) = &mut sequel {
            let finish = |run: &Run| make_mistake(run).map(|mistaken| Walk::after(&mistaken, &*steps));
            let decision = decide(&walk.run);
            history = shrink(&empty, history, |run| {
                decide(run) == decision && finish(run).is_some_and(|end| shows_harm(&end.run))
            });
            *steps = finish(&Walk::after(&empty, &history).run).expect("the history is good").steps;
        }
        rename_servers(Case { number: 0, topic, entry, servers, max_batch, history, arrival, sequel })
    }
}

/// Makes S1 the sender and S2 the receiver. The other servers keep their order.
fn rename_servers(mut case: Case) -> Case {
    let Label { from, to, .. } = case.arrival;
    let rename = |id: &mut ServerId| {
        *id = match *id {
            it if it == from => SENDER,
            it if it == to => LEARNER,
            it => ServerId(it.0 + u16::from(it < from) + u16::from(it < to)),
        }
    };
    for step in case.history.iter_mut().chain(case.sequel.iter_mut().flatten()) {
        match step {
            Step::Timeout(id) | Step::Beat(id) | Step::Write(id) | Step::Restart(id) => rename(id),
            Step::Deliver(label) | Step::Duplicate(label) => {
                rename(&mut label.from);
                rename(&mut label.to);
            }
        }
    }
    (case.arrival.from, case.arrival.to) = (SENDER, LEARNER);
    case
}
