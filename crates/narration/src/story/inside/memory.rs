//! The part of a server's state that Figure 2 is about, at any point between two checks.

use super::actions::Action;
use crate::raft::log::{Entry, Log, Payload, Prefix};
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::machine::Machine;
use crate::words;

#[derive(Clone, Debug)]
pub struct Memory {
    /// The role in English, as [`words::role`] gives it.
    pub role: &'static str,
    pub term: Term,
    pub vote: Option<ServerId>,
    /// Only the indexes and terms count, because an action doesn't say what its entries carry.
    pub log: Log,
    pub commit_index: Index,
}

impl Memory {
    /// Returns a server's memory; `None` if the server is down.
    pub fn of(machine: &Machine) -> Option<Memory> {
        let server = &machine.host.as_ref()?.server;
        Some(Memory {
            role: words::role(machine),
            term: server.current_term,
            vote: server.voted_for,
            log: server.log.clone(),
            commit_index: server.commit_index,
        })
    }

    pub(super) fn apply(&mut self, action: &Action) {
        let entry = |term| Entry { term, stamp: Time(0), payload: Payload::Noop };
        match *action {
            Action::AdoptTerm(term) => self.term = term,
            Action::StepDown => self.role = "follower",
            Action::AskForTrialVotes => self.role = "pre-candidate",
            Action::Stand { term, .. } => {
                self.role = "candidate";
                self.term = term;
            }
            Action::Lead => self.role = "leader",
            Action::Vote(id) | Action::VoteForSelf(id) => self.vote = Some(id),
            Action::ClearVote => self.vote = None,
            Action::Delete { from, .. } => self.log.truncate(from),
            Action::Append { ref terms, .. } => {
                for term in terms {
                    self.log.append(entry(*term));
                }
            }
            Action::Replace { index, term } => self.log.replace(index, entry(term)),
            Action::Snapshot { index, term, keeps_log } => {
                let prefix = Prefix { index, term, configuration: self.log.prefix.configuration.clone() };
                if keeps_log { self.log.compact(prefix) } else { self.log = Log::after(prefix) }
            }
            Action::Commit { index, .. } => self.commit_index = index,
            Action::Grant
            | Action::CommitNothing { .. }
            | Action::SetMatchIndex { .. }
            | Action::SetNextIndex { .. }
            | Action::AnswerRead(_)
            | Action::RestartTimer(_)
            | Action::KeepTimer => {}
        }
    }
}
