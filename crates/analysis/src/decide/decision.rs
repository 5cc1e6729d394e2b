//! What a server knows when a message arrives, and what the core then decides.

use super::dice::Dice;
use super::topic::Skill;
use crate::raft::observation::Checked;
use crate::raft::options::BackUp;
use crate::raft::rules::Rule;
use crate::raft::server::Role;
use crate::raft::{Effect, Index, Input, Message, Server, ServerId, Term, Time};

/// A server's role, with what the server counts in that role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    Follower,
    /// The servers whose votes are counted, in ascending order.
    Candidate(Vec<ServerId>),
    /// The matchIndex of each other server.
    Leader(Vec<(ServerId, Index)>),
}

/// The state of Figure 2, as far as a decision can depend on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knowledge {
    pub servers: usize,
    pub standing: Standing,
    pub term: Term,
    pub voted_for: Option<ServerId>,
    /// The terms of the entries, from index 1.
    pub log: Vec<Term>,
    pub commit_index: Index,
}

impl Knowledge {
    pub fn of(server: &Server) -> Knowledge {
        let standing = match &server.role {
            Role::Follower { .. } | Role::PreCandidate { .. } => Standing::Follower,
            Role::Candidate { votes } => {
                let voters = server.configuration().voters.iter().copied();
                Standing::Candidate(voters.filter(|id| votes.contains(id)).collect())
            }
            Role::Leader(leader) => {
                Standing::Leader(leader.progress.iter().map(|(id, it)| (*id, it.match_index)).collect())
            }
        };
        Knowledge {
            servers: server.configuration().voters.len(),
            standing,
            term: server.current_term,
            voted_for: server.voted_for,
            log: server.log.iter().map(|(_, entry)| entry.term).collect(),
            commit_index: server.commit_index,
        }
    }

    /// Returns the term of an entry; `None` if the log has none at that index.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        self.log.get(index.0.checked_sub(1)? as usize).copied()
    }

    /// Returns a leader's matchIndex for another server; zero in any other role.
    pub fn match_index(&self, server: ServerId) -> Index {
        let Standing::Leader(matched) = &self.standing else { return Index(0) };
        matched.iter().find(|(id, _)| *id == server).map_or(Index(0), |(_, index)| *index)
    }

    /// Returns the number of copies of an entry that the server knows of, with its own.
    pub fn count_copies(&self, entry: Index) -> usize {
        let Standing::Leader(matched) = &self.standing else { return 1 };
        1 + matched.iter().filter(|(_, index)| *index >= entry).count()
    }
}

/// What the core does with one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    pub before: Knowledge,
    pub from: ServerId,
    pub message: Message,
    pub after: Knowledge,
    /// The sender's nextIndex; `None` unless the server leads.
    pub next_index_before: Option<Index>,
    pub next_index_after: Option<Index>,
    /// The checks that the server made, in order.
    pub checks: Vec<Checked>,
    /// Whether the reply grants the vote or accepts the entries.
    pub is_granted: bool,
    pub restarts_timer: bool,
    /// Whether the reply waits for a write to the disk.
    pub writes_to_disk: bool,
}

impl Decision {
    /// Hands a message to a copy of a server, which keeps all rules but `skipped`, and backs up by one entry as in
    /// Figure 2.
    pub fn of(server: &Server, from: ServerId, message: &Message, skipped: Option<Rule>) -> Decision {
        let mut copy = server.clone();
        copy.options.back_up = BackUp::Entry;
        if let Some(rule) = skipped {
            copy.rules.break_rule(rule);
        }
        // A restarted timer always ends later than this.
        copy.election_deadline = Time(0);
        let mut effects = Vec::new();
        let input = Input::Receive { from, message: message.clone() };
        let checks = copy.step_observed(Time(0), &mut Dice::new(0), input, &mut effects);
        let is_granted = effects.iter().any(|effect| match effect {
            Effect::Send { message: Message::RequestVoteReply(reply), .. } => reply.vote_granted,
            Effect::Send { message: Message::AppendEntriesReply(reply), .. } => reply.success,
            _ => false,
        });
        Decision {
            before: Knowledge::of(server),
            from,
            message: message.clone(),
            after: Knowledge::of(&copy),
            next_index_before: find_next_index(server, from),
            next_index_after: find_next_index(&copy, from),
            checks,
            is_granted,
            restarts_timer: copy.election_deadline > Time(0),
            writes_to_disk: effects.iter().any(|it| matches!(it, Effect::Persist(_, write) if write.awaited)),
        }
    }

    /// Returns whether a refusal has lowered the sender's nextIndex. A late refusal doesn't.
    pub fn backs_up(&self) -> bool {
        self.next_index_after.is_some() && self.next_index_after < self.next_index_before
    }

    /// Returns the answer to a skill's question. Only the questions about keeping, committing and replies use `entry`.
    pub fn answer(&self, skill: Skill, entry: Index) -> bool {
        match skill {
            Skill::Vote | Skill::Accept => self.is_granted,
            Skill::Lead => matches!(self.after.standing, Standing::Leader(_)),
            Skill::Keep => self.after.term_at(entry) == self.before.term_at(entry),
            Skill::Commit => self.after.commit_index >= entry,
            Skill::Timer => self.restarts_timer,
            Skill::Disk => self.writes_to_disk,
            Skill::Reply => {
                self.before.match_index(self.from) < entry && self.after.match_index(self.from) == entry
            }
        }
    }
}

fn find_next_index(server: &Server, follower: ServerId) -> Option<Index> {
    let Role::Leader(leader) = &server.role else { return None };
    Some(leader.progress.get(&follower)?.next_index)
}
