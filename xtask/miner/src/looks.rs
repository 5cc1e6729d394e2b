//! What a learner sees of a case, apart from the servers' names. Twins should look alike.

use std::cmp::Ordering;

use raftarium_analysis::decide::{Decision, Label, Skill, Standing};
use raftarium_raft::raft::{Index, Message};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Looks {
    skill: Skill,
    /// The single numbers on the screen, in an order that depends on the kind of message.
    values: Vec<u64>,
    log: Vec<u64>,
    entries: Vec<u64>,
    servers: usize,
    /// How the message's term compares with the server's.
    pub term_order: Ordering,
    /// Whether the question is about keeping an entry from before the message's term.
    keeps_old_entry: bool,
}

impl Looks {
    pub fn of(decision: &Decision, arrival: Label, skill: Skill, entry: Index) -> Looks {
        let Decision { before: own, message, .. } = decision;
        let mut values = vec![own.term.0, message.term().0, entry.0];
        let mut entries = Vec::new();
        match (message, &own.standing) {
            (Message::RequestVote(it), standing) => {
                let vote = own.voted_for.map(|id| [id == arrival.from, id == arrival.to]);
                values.extend([it.last_log_index.0, it.last_log_term.0, vote.is_some().into()]);
                values.extend(vote.unwrap_or_default().map(u64::from));
                values.push(matches!(standing, Standing::Leader(_)).into());
            }
            (Message::AppendEntries(it), _) => {
                values.extend([
                    it.prev_log_index.0,
                    it.prev_log_term.0,
                    it.leader_commit.0,
                    own.commit_index.0,
                ]);
                entries.extend(it.entries.iter().map(|entry| entry.term.0));
            }
            (Message::AppendEntriesReply(it), Standing::Leader(matched)) if skill == Skill::Commit => {
                let mut matched: Vec<_> =
                    matched.iter().map(|(id, index)| (*id != arrival.from, index.0)).collect();
                matched.sort();
                values.extend([it.match_index.0, own.commit_index.0]);
                values.extend(matched.into_iter().map(|(_, index)| index));
            }
            (Message::AppendEntriesReply(it), _) if skill == Skill::Reply => {
                values.extend([
                    it.success.into(),
                    it.prev_log_index.0,
                    it.match_index.0,
                    own.match_index(arrival.from).0,
                ]);
            }
            (_, Standing::Candidate(votes)) => {
                values.extend([votes.len() as u64, votes.contains(&arrival.from).into()]);
            }
            (_, Standing::Follower | Standing::Leader(_)) => {}
        }
        Looks {
            skill,
            values,
            log: own.log.iter().map(|term| term.0).collect(),
            entries,
            servers: own.servers,
            term_order: message.term().cmp(&own.term),
            keeps_old_entry: skill == Skill::Keep && own.term_at(entry) < Some(message.term()),
        }
    }

    /// Counts the differences that could give an answer away without being its reason.
    pub fn count_cues(&self, other: &Looks) -> usize {
        usize::from(self.servers != other.servers)
            + usize::from(self.keeps_old_entry != other.keeps_old_entry)
    }

    pub fn count_differences(&self, other: &Looks) -> usize {
        let count =
            |a: &[u64], b: &[u64]| (0..a.len().max(b.len())).filter(|at| a.get(*at) != b.get(*at)).count();
        count(&self.values, &other.values)
            + count(&self.log, &other.log)
            + count(&self.entries, &other.entries)
    }
}
