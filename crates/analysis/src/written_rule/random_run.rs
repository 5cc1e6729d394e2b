//! Plays random runs that are shaped like Raft's known bugs: a series of leaders, each of which gets a little done.
//!
//! Messages that arrive in a uniformly random order rarely elect four leaders in a row, as Figure 8 needs.

use super::schedule::{MessageKind, Step};
use super::trial::Trial;
use crate::decide::Dice;
use crate::raft::ServerId;

const MAX_ELECTIONS: usize = 5;
/// The number of other endings that are tried after a wrong decision. Those are rare, and the harm needs more luck.
const ENDINGS: usize = 4;

pub struct RandomRun<'a> {
    trial: Trial<'a>,
    dice: Dice,
    attempted_steps: usize,
    /// The run just after one of its wrong decisions.
    after_wrong_decision: Option<Trial<'a>>,
}

impl<'a> RandomRun<'a> {
    /// Continues a trial at random. Returns it with the number of attempted steps.
    pub fn play(trial: Trial<'a>, dice: Dice) -> (Trial<'a>, usize) {
        let mut run = RandomRun { trial, dice, attempted_steps: 0, after_wrong_decision: None };
        run.play_terms(MAX_ELECTIONS);
        for _ in 0..ENDINGS {
            let Some(start) = run.after_wrong_decision.as_ref().filter(|_| !run.trial.is_harmed()) else {
                break;
            };
            run.trial = start.clone();
            run.play_leaders();
            run.play_terms(2);
        }
        (run.trial, run.attempted_steps)
    }

    fn play_terms(&mut self, count: usize) {
        for _ in 0..count {
            self.play_election();
            self.play_leaders();
        }
    }

    fn play_election(&mut self) {
        let candidate = self.pick_server();
        if self.trial.server(candidate).is_leader() {
            self.take(Step::Restart(candidate));
        }
        let voters = self.list_others(candidate);
        self.take(Step::Timeout(candidate));
        // A candidate usually tries until its term is new to the first voter.
        while self.trial.server(candidate).current_term <= self.trial.server(voters[0]).current_term
            && self.has_luck(80)
            && self.take(Step::Timeout(candidate))
        {}
        for voter in voters {
            if self.trial.server(candidate).is_leader() && self.has_luck(70) {
                break;
            }
            self.deliver(candidate, voter, MessageKind::RequestVote, 5);
            if self.has_luck(10) {
                self.take(Step::Timeout(candidate));
            }
            while self.deliver(voter, candidate, MessageKind::VoteReply, 10) && self.has_luck(10) {}
        }
    }

    fn play_leaders(&mut self) {
        for _ in 0..self.dice.below(6) {
            let Some(leader) = self.pick_leader() else { return };
            let followers = self.list_others(leader);
            match self.dice.below(10) {
                0..4 => _ = self.take(Step::Write(leader)),
                4..9 => {
                    let count = 1 + self.dice.below(followers.len().div_ceil(2));
                    followers[..count].iter().for_each(|follower| self.replicate(leader, *follower));
                }
                _ => {
                    let sender = self.pick_server();
                    self.deliver(sender, followers[0], MessageKind::AppendEntries, 100);
                }
            }
        }
    }

    fn replicate(&mut self, leader: ServerId, follower: ServerId) {
        if self.has_luck(30) {
            self.take(Step::Beat(leader));
        }
        loop {
            let newest = self.trial.find_messages(leader, follower, MessageKind::AppendEntries).next();
            let is_answered = self.deliver(leader, follower, MessageKind::AppendEntries, 5)
                && self.deliver(follower, leader, MessageKind::AppendReply, 0);
            let has_more =
                self.trial.find_messages(leader, follower, MessageKind::AppendEntries).next() != newest;
            if !(is_answered && has_more && self.has_luck(80)) {
                return;
            }
        }
    }

    /// Delivers the newest message of a kind. With the chance `late_percent`, it delivers any of them instead.
    fn deliver(&mut self, from: ServerId, to: ServerId, kind: MessageKind, late_percent: usize) -> bool {
        let choices =
            if self.has_luck(late_percent) { self.trial.find_messages(from, to, kind).count() } else { 1 };
        let age = self.dice.below(choices.max(1));
        self.take(Step::Deliver { from, to, kind, age })
    }

    fn take(&mut self, step: Step) -> bool {
        if self.trial.is_harmed() {
            return false;
        }
        self.attempted_steps += 1;
        let is_played = self.trial.play(step);
        let is_wrong = is_played && self.trial.played().last().is_some_and(|it| it.wrong.is_some());
        if is_wrong && (self.after_wrong_decision.is_none() || self.has_luck(30)) {
            self.after_wrong_decision = Some(self.trial.clone());
        }
        is_played
    }

    /// Picks the newest leader, or sometimes one that doesn't know that it was replaced.
    fn pick_leader(&mut self) -> Option<ServerId> {
        let wants_oldest = self.has_luck(15);
        let leaders = self.trial.servers().iter().filter(|server| server.is_leader());
        let leaders = leaders.map(|leader| (leader.current_term, leader.id));
        Some(if wants_oldest { leaders.min() } else { leaders.max() }?.1)
    }

    fn pick_server(&mut self) -> ServerId {
        ServerId(1 + self.dice.below(self.trial.servers().len()) as u16)
    }

    /// Lists the other servers in a random order.
    fn list_others(&mut self, id: ServerId) -> Vec<ServerId> {
        let mut others: Vec<ServerId> =
            self.trial.servers().iter().map(|it| it.id).filter(|it| *it != id).collect();
        self.dice.shuffle(&mut others);
        others
    }

    fn has_luck(&mut self, percent: usize) -> bool {
        self.dice.below(100) < percent
    }
}
