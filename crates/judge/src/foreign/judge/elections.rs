//! Checks candidates and their voters.

use super::{Judge, Proof};
use crate::foreign::log::{Answer, Call, Position, ServerId, StepId, Term};
use crate::foreign::rules::Rule;

const VOTES_FOR_ITSELF: &str = "A candidate votes for itself, as Figure 2 says.";

impl Judge<'_> {
    pub(super) fn on_campaign(&mut self, call: &Call) {
        let (id, term, now) = (call.from, call.term, self.now);
        self.has_seen_votes = true;
        let server = self.server(id);
        server.campaigns.entry(term).or_insert(now);
        let started = server.started;
        if let Some((before, shown)) = server.bound_at_start.filter(|(before, _)| term < *before) {
            let text = format!("had term {before} before its crash, and now campaigns in term {term}");
            self.fault(Rule::TermForgotten, id, |_| Proof::new(text, [Some(shown), Some(started)]));
        }
        // A candidate that asks itself by RPC may refuse itself.
        if !self.log.has_self_votes {
            self.vote(id, term, id);
        }
        if let Some(claimed) = call.position {
            self.check_last_entry(call, claimed);
        }
    }

    fn vote(&mut self, voter: ServerId, term: Term, candidate: ServerId) {
        let now = self.now;
        let server = self.server(voter);
        let (other, step) = *server.votes.entry(term).or_insert((candidate, now));
        if other == candidate {
            return;
        }
        let restart = Some(server.started).filter(|started| step < *started);
        self.fault(if restart.is_some() { Rule::VoteForgotten } else { Rule::TwoVotes }, voter, |judge| {
            let name = |id| if id == voter { "itself".into() } else { judge.name(id) };
            let after = if restart.is_some() { ", after a restart," } else { " then" };
            let text = format!("voted for {} and{after} for {} in term {term}", name(other), name(candidate));
            let assumption = [other, candidate].contains(&voter).then_some(VOTES_FOR_ITSELF);
            Proof { assumption, ..Proof::new(text, [Some(step), restart]) }
        });
    }

    fn check_last_entry(&mut self, call: &Call, claimed: Position) {
        let (id, term, last) = (call.from, call.term, self.counting.last(claimed));
        let end = move || format!("its log ends at index {} with term {}", claimed.index, claimed.term);
        if let Some((held, since)) = self.last_held_before(id, term).filter(|(held, _)| last < *held) {
            let restart = Some(self.server(id).started).filter(|started| since < *started);
            self.fault(
                if restart.is_some() { Rule::LogForgotten } else { Rule::EntryDropped },
                id,
                |judge| {
                    let when = if restart.is_some() { "after a restart" } else { "now" };
                    let text =
                        format!("{}, but {when} says that {}", judge.describe_held(held, since), end());
                    Proof::new(text, [Some(since), restart]).about(held.index)
                },
            );
        } else if last.index > 0 && last.term >= term {
            self.fault(Rule::CampaignInUsedTerm, id, |judge| {
                let text = format!("asks for votes in term {term}, but says that {}", end());
                let (leadership, server) = (judge.leaderships.get(&last.term), &judge.servers[&id]);
                Proof::new(
                    text,
                    [leadership
                        .map(|leadership| leadership.first)
                        .or(server.last_accepted)
                        .or(Some(server.started))],
                )
            });
        } else if last.index > 0 && !self.may_hold(id, last) {
            self.fault(Rule::FalseLastEntry, id, |judge| {
                let text = format!(
                    "says that {}, but it never campaigned in that term or accepted such an entry",
                    end()
                );
                judge.prove_absence(id, last, text)
            });
        }
    }

    /// Says how a server showed that it holds an entry.
    pub(super) fn describe_held(&self, held: Position, since: StepId) -> String {
        let verb =
            if self.log.call_at(since).is_some_and(|call| call.sent == since) { "had" } else { "confirmed" };
        format!("{verb} {}", self.entry(held.index, held.term))
    }

    pub(super) fn on_grant(&mut self, call: &Call) {
        let (voter, candidate) = (call.to, call.from);
        // A late vote for the winner does no harm.
        let has_won =
            self.leaderships.get(&call.term).is_some_and(|leadership| leadership.leader == candidate);
        if !has_won && !self.log.may_have_won_before(call) {
            self.vote(voter, call.term, candidate);
        }
        let Some((claimed, (held, since))) = call.position.zip(self.last_held_before(voter, call.term))
        else {
            return;
        };
        if self.counting.last(claimed) < held {
            self.fault(Rule::VoteForStaleLog, voter, |judge| {
                let restart = Some(judge.servers[&voter].started).filter(|started| since < *started);
                let (had, candidate) = (judge.describe_held(held, since), judge.name(candidate));
                let Position { index, term } = claimed;
                let text = format!(
                    "{had}, and now votes for {candidate}, whose log ends at index {index} with term {term}"
                );
                Proof::new(text, [Some(since), restart]).about(held.index)
            });
        }
    }

    pub(super) fn count_vote(&mut self, call: &Call) {
        if call.answer != Answer::No && call.from != call.to {
            self.grants.entry((call.from, call.term)).or_default().entry(call.to).or_insert(self.now);
        }
    }

    /// Checks that the sender of a term's first AppendEntries had the votes.
    pub(super) fn check_election(&mut self, call: &Call) {
        let (id, term, needed) = (call.from, call.term, self.majority());
        let votes = 1 + self.grants.get(&(id, term)).map_or(0, |grants| grants.len());
        if votes < needed && self.has_seen_votes && !self.misses_votes {
            self.fault(Rule::LeaderWithoutMajority, id, |judge| {
                let (server, size) = (&judge.servers[&id], judge.servers.len());
                let campaign = server.campaigns.get(&term).copied();
                let text = match campaign {
                    Some(_) => format!("acts as leader of term {term} with {votes} of {size} votes, its own included, and needs {needed}"),
                    None => format!("acts as leader of term {term}, in which it never asked for votes"),
                };
                let grant = judge.grants.get(&(id, term)).and_then(|grants| grants.values().max().copied());
                let rival = judge.leaderships.get(&term).map(|leadership| leadership.first);
                Proof::new(text, [campaign.or(server.campaigns.values().max().copied()), grant.or(rival)])
            });
        }
    }
}
