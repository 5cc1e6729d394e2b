//! Plays steps on servers that all use the learner's rule, and notices harm.
//!
//! A trial runs the real core without disks, clients or time, because a search plays many thousands of steps. Its
//! verdict is only a hint: a run counts once the simulator has played it, and its checker has found the harm too.

use std::sync::Arc;

use super::case::Case;
use super::imitation::{NoChance, imitate};
use super::language::Expression;
use super::rule::Rule;
use super::schedule::{MessageKind, Schedule, Step};
use crate::raft::configuration::Configuration;
use crate::raft::log::Entry;
use crate::raft::message::Message;
use crate::raft::server::{Durable, Effect, Input, RequestId, Server};
use crate::raft::{Index, Options, Rules, ServerId, Term, Time};

#[derive(Clone)]
pub struct Trial<'a> {
    rule: Rule,
    expression: &'a Expression,
    servers: Vec<Server>,
    /// Every message so far, oldest first. Each can be delivered any number of times.
    sent: Vec<Sent>,
    played: Vec<PlayedStep>,
    /// The committed entries, each with the term in which it was first committed.
    committed: Vec<(Entry, Term)>,
    elected: Vec<(Term, ServerId)>,
    is_harmed: bool,
}

#[derive(Clone)]
struct Sent {
    from: ServerId,
    to: ServerId,
    message: Message,
}

#[derive(Clone)]
pub struct PlayedStep {
    pub step: Step,
    /// The position of the delivered message among all that servers have sent to each other.
    pub message: Option<usize>,
    /// The rules that were in force for this step.
    pub rules: Rules,
    /// The case in which the server went against Figure 2, if it did.
    pub wrong: Option<Box<Case>>,
}

impl<'a> Trial<'a> {
    /// Starts an empty cluster that follows Figure 2, in which a new leader appends no empty entry.
    pub fn new(rule: Rule, expression: &'a Expression, servers: u16, max_batch: u64) -> Trial<'a> {
        let disk = Durable::new(Configuration::of_voters(servers));
        let options = Options { noop: false, max_batch, ..Options::default() };
        Trial {
            rule,
            expression,
            servers: (1..=servers).map(|id| start_server(ServerId(id), &disk, options.clone())).collect(),
            sent: Vec::new(),
            played: Vec::new(),
            committed: Vec::new(),
            elected: Vec::new(),
            is_harmed: false,
        }
    }

    pub fn replay(rule: Rule, expression: &'a Expression, schedule: &Schedule) -> Trial<'a> {
        let mut trial = Trial::new(rule, expression, schedule.servers, schedule.max_batch);
        for step in &schedule.steps {
            trial.play(*step);
        }
        trial
    }

    pub fn servers(&self) -> &[Server] {
        &self.servers
    }

    pub fn server(&self, id: ServerId) -> &Server {
        &self.servers[usize::from(id.0) - 1]
    }

    pub fn played(&self) -> &[PlayedStep] {
        &self.played
    }

    pub fn is_harmed(&self) -> bool {
        self.is_harmed
    }

    /// Returns the steps that were played, without those that were left out.
    pub fn schedule(&self) -> Schedule {
        let steps = self.played.iter().map(|played| played.step).collect();
        Schedule { servers: self.servers.len() as u16, max_batch: self.servers[0].options.max_batch, steps }
    }

    /// Lists the positions of the messages of one kind on a link, newest first.
    pub fn find_messages(
        &self,
        from: ServerId,
        to: ServerId,
        kind: MessageKind,
    ) -> impl Iterator<Item = usize> {
        let fits =
            move |it: &Sent| (it.from, it.to) == (from, to) && MessageKind::of(&it.message) == Some(kind);
        (0..self.sent.len()).rev().filter(move |position| fits(&self.sent[*position]))
    }

    /// Plays a step, and returns whether it did. A step is left out if it is impossible now, if the core can't take
    /// the learner's decision in it, or if the harm is done.
    pub fn play(&mut self, step: Step) -> bool {
        !self.is_harmed && self.try_step(step).is_some()
    }

    fn try_step(&mut self, step: Step) -> Option<()> {
        let mut played = PlayedStep { step, message: None, rules: Rules::default(), wrong: None };
        let leads = |id| self.server(id).is_leader();
        let (id, input) = match step {
            Step::Timeout(id) => (!leads(id)).then_some((id, Input::ElectionTimeout))?,
            Step::Beat(id) => leads(id).then_some((id, Input::HeartbeatTimeout))?,
            Step::Write(id) => {
                let number = self.played.len() as u64;
                let command = Arc::new(number.to_le_bytes());
                leads(id).then_some((id, Input::Propose { request: RequestId(number), command }))?
            }
            Step::Restart(id) => {
                let server = &mut self.servers[usize::from(id.0) - 1];
                *server = start_server(id, &server.durable(), server.options.clone());
                self.played.push(played);
                return Some(());
            }
            Step::Deliver { from, to, kind, age } => {
                let position = self.find_messages(from, to, kind).nth(age)?;
                played.message = Some(position);
                (to, Input::Receive { from, message: self.sent[position].message.clone() })
            }
        };
        let reaction = imitate(self.rule, self.expression, self.server(id), &input)?;
        self.played.push(PlayedStep { rules: reaction.rules, wrong: reaction.wrong.map(Box::new), ..played });
        self.servers[usize::from(id.0) - 1] = reaction.server;
        self.carry_out(id, reaction.effects);
        self.check_leaders();
        Some(())
    }

    fn carry_out(&mut self, from: ServerId, effects: Vec<Effect>) {
        for effect in effects {
            if let Effect::Send { to, message, .. } = effect {
                self.sent.push(Sent { from, to, message });
            } else if let Effect::Apply { index, entry, .. } = effect {
                match self.committed.get(index.0 as usize - 1) {
                    Some((first, _)) => self.is_harmed |= *first != entry,
                    None => self.committed.push((entry, self.server(from).current_term)),
                }
            }
        }
    }

    /// Looks for a second leader of a term, and for a leader that lacks an entry which an earlier term committed.
    fn check_leaders(&mut self) {
        for leader in self.servers.iter().filter(|server| server.is_leader()) {
            match self.elected.iter().find(|(term, _)| *term == leader.current_term) {
                Some((_, first)) => self.is_harmed |= *first != leader.id,
                None => self.elected.push((leader.current_term, leader.id)),
            }
            for ((entry, term), index) in self.committed.iter().zip(1..) {
                self.is_harmed |=
                    *term < leader.current_term && leader.log.term(Index(index)) != Some(entry.term);
            }
        }
    }
}

fn start_server(id: ServerId, disk: &Durable, options: Options) -> Server {
    Server::new(id, disk, options, Rules::default(), false, Time(0), &mut NoChance)
}
