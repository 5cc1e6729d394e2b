//! Replays a story's script in the simulator, and checks that each decision in it is the expression's.
//!
//! It shares nothing with the imitation: it reads the servers before and after each event.

use std::collections::BTreeMap;

use crate::decide::HARMS;
use crate::raft::note::Note;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Message, ServerId};
use crate::recording::{Player, Recording};
use crate::script::run::NoObserver;
use crate::script::{Script, run};
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::statement::{Party, Statement};
use crate::written_rule::{Expression, Facts, Name, Rule, Story, Value};

pub fn check_story(rule: Rule, expression: &Expression, story: &Story) {
    let script = &story.script;
    assert!(run(&Script::parse(script).unwrap(), &mut NoObserver).is_fine(), "{script}");
    let (recording, end) = Recording::of_text(script).unwrap();
    assert!(recording.setup.given.is_empty() && !recording.setup.rules.are_modified(), "{script}");
    let mut player = Player::open(recording).unwrap();
    let mut modified_decisions = 0;
    let mut notes = Vec::new();
    while player.next_at().is_some_and(|at| at <= end) {
        let before = player.frame();
        player.step();
        let (after, event) = (player.frame(), player.events().last().unwrap());
        let statement = if let Trigger::Act(statement) = &event.trigger { Some(&**statement) } else { None };
        if let Some(Statement::Note(text)) = statement {
            notes.push((text.clone(), after.violations.iter().any(|it| HARMS.contains(&it.invariant))));
        }
        for (id, machine) in &before.cluster.machines {
            let (Some(old), Some(new)) = (&machine.host, &after.cluster.machines[id].host) else { continue };
            let witness = Witness { expression, before: &old.server, after: &new.server, event };
            let Some(is_obeyed) = witness.judge(rule) else { continue };
            assert!(is_obeyed, "{id} disobeys at {:?}:\n{script}", event.at);
            modified_decisions += usize::from(before.cluster.rules.are_modified());
        }
    }
    assert!(modified_decisions > 0 && modified_decisions == story.wrong.len(), "{script}");
    assert_eq!(script.matches(" break ").count(), modified_decisions, "{script}");
    assert!(story.wrong.iter().all(|wrong| notes[wrong.note].0.starts_with("By your rule")), "{script}");
    assert!(notes.last().unwrap().1 && !notes[notes.len() - 3].1, "the harm isn't at the end:\n{script}");
    assert!(player.checked().witness.violations().contains(&story.harm), "{script}");
}

/// One server in one event.
struct Witness<'a> {
    expression: &'a Expression,
    before: &'a Server,
    after: &'a Server,
    event: &'a Event,
}

impl Witness<'_> {
    /// Returns whether the server did what the expression says; `None` if it had no decision of this kind to take.
    fn judge(&self, rule: Rule) -> Option<bool> {
        let (before, after) = (self.before, self.after);
        let votes = self.notes().find_map(|note| {
            if let Note::VoteCounted { votes, .. } = note { Some(*votes as u64) } else { None }
        });
        let is_accepted = self.notes().any(|note| matches!(note, Note::Accepted { .. }));
        let mut known = Known { values: BTreeMap::new(), log: terms(before) };
        known.set(Name::Servers, before.configuration().voters.len() as u64);
        known.set(Name::CurrentTerm, after.current_term.0);
        known.set(Name::CommitIndex, before.commit_index.0);
        let received = self.received();
        if let Some((from, message)) = received {
            known.read_message(from, message, before);
        }
        let says_yes = |known: &Known| self.expression.evaluate(known).unwrap();
        match (rule, received.map(|(_, message)| message)) {
            (Rule::Win, _) => {
                known.set(Name::Votes, votes?);
                Some(says_yes(&known) == after.is_leader())
            }
            (Rule::Count, Some(Message::RequestVoteReply(_))) => {
                let is_candidate = before.votes().is_some() && before.current_term == after.current_term;
                is_candidate.then(|| says_yes(&known) == votes.is_some())
            }
            (Rule::Vote, Some(Message::RequestVote(_))) => {
                Some(says_yes(&known) == self.notes().any(|note| matches!(note, Note::VoteGranted { .. })))
            }
            (Rule::Accept, Some(Message::AppendEntries(_))) => Some(says_yes(&known) == is_accepted),
            (Rule::Delete, Some(Message::AppendEntries(request))) if is_accepted => {
                let prev = request.prev_log_index.0;
                let mut log = terms(before);
                for n in prev + 1..=before.log.last_index().0 {
                    let new_term = request.entries.get((n - prev - 1) as usize).map(|it| it.term.0 as i64);
                    known.values.insert(Name::NewTerm, new_term.map_or(Value::Null, Value::Number));
                    known.set(Name::N, n);
                    if says_yes(&known) {
                        log.truncate(n as usize - 1);
                        break;
                    }
                }
                log.extend(request.entries.iter().skip(log.len() - prev as usize).map(|it| it.term.0 as i64));
                Some(log == terms(after))
            }
            (Rule::Follow, _) if is_accepted => Some(self.judge_commit(known)),
            (Rule::Commit, Some(Message::AppendEntriesReply(reply))) => {
                let counts = after.is_leader() && reply.success && reply.term == after.current_term;
                counts.then(|| self.judge_commit(known))
            }
            (Rule::Commit, None) if self.notes().any(|note| matches!(note, Note::Appended { .. })) => {
                Some(self.judge_commit(known))
            }
            _ => None,
        }
    }

    fn judge_commit(&self, mut known: Known) -> bool {
        known.log = terms(self.after);
        let highest = (self.before.commit_index.0 + 1..=self.after.log.last_index().0).rev().find(|n| {
            if let Role::Leader(leader) = &self.after.role {
                let followers = leader.progress.values().filter(|it| it.match_index.0 >= *n).count();
                known.set(Name::Copies, followers as u64 + 1);
            }
            known.set(Name::N, *n);
            self.expression.evaluate(&known).unwrap()
        });
        self.after.commit_index == highest.map_or(self.before.commit_index, Index)
    }

    fn notes(&self) -> impl Iterator<Item = &Note> {
        self.event.news.iter().filter_map(|detail| match detail {
            EventDetail::Server(id, note) if *id == self.before.id => Some(note),
            _ => None,
        })
    }

    fn received(&self) -> Option<(ServerId, &Message)> {
        let packet = match &self.event.trigger {
            Trigger::Act(act) if matches!(**act, Statement::Deliver(_)) => self.event.handled.as_ref()?,
            Trigger::Arrival(packet) => packet,
            _ => return None,
        };
        let Party::Server(from) = packet.from else { return None };
        (packet.to == self.before.id.into()).then_some((from, packet.message()?))
    }
}

fn terms(server: &Server) -> Vec<i64> {
    server.log.iter().map(|(_, entry)| entry.term.0 as i64).collect()
}

struct Known {
    values: BTreeMap<Name, Value>,
    log: Vec<i64>,
}

impl Known {
    fn set(&mut self, name: Name, number: u64) {
        self.values.insert(name, Value::Number(number as i64));
    }

    fn read_message(&mut self, from: ServerId, message: &Message, server: &Server) {
        self.set(Name::Term, message.term().0);
        if let Message::RequestVote(request) = message {
            let vote = if request.term > server.current_term { None } else { server.voted_for };
            self.values.insert(Name::VotedFor, vote.map_or(Value::Null, |id| Value::Server(id.0 as u8)));
            self.values.insert(Name::CandidateId, Value::Server(from.0 as u8));
            self.set(Name::LastLogIndex, request.last_log_index.0);
            self.set(Name::LastLogTerm, request.last_log_term.0);
        } else if let (Message::RequestVoteReply(reply), Role::Candidate { votes }) = (message, &server.role)
        {
            self.values.insert(Name::VoteGranted, Value::Bool(reply.vote_granted));
            self.values.insert(Name::AlreadyCounted, Value::Bool(votes.contains(&from)));
        } else if let Message::AppendEntries(request) = message {
            self.set(Name::PrevLogIndex, request.prev_log_index.0);
            self.set(Name::PrevLogTerm, request.prev_log_term.0);
            self.set(Name::Entries, request.entries.len() as u64);
            self.set(Name::LeaderCommit, request.leader_commit.0);
        }
    }
}

impl Facts for Known {
    fn value(&self, name: Name) -> Value {
        self.values[&name]
    }

    fn log_length(&self) -> usize {
        self.log.len()
    }

    fn log_term(&self, index: usize) -> i64 {
        self.log[index - 1]
    }
}
