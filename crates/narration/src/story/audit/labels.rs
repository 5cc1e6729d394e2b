//! Compares the ring's labels with what the events have reported. `diagram::audit` checks the labels of the History.

use super::facts::{Facts, log};
use super::{Moment, require};
use crate::story::tallies::{Ballot, Count, Subject, Tallies};

/// Checks the votes and receipts beside the ring's servers.
pub(super) fn check_ring(Moment { facts, events, .. }: &Moment) -> Result<(), String> {
    let Tallies { ballots, counts } = Tallies::of(facts.cluster, events);
    for count in &counts {
        require(is_count_true(facts, count), || format!("a false count: {} in {count:?}", count.describe()))?;
    }
    ballots.iter().try_for_each(|ballot| {
        let count = counts.iter().find(|count| count.server == ballot.candidate);
        require(count.is_some_and(|count| is_ballot_true(facts, ballot, count)), || {
            format!("a false ballot: {ballot:?}")
        })
    })
}

fn is_count_true(facts: &Facts, count: &Count) -> bool {
    let mut got = count.rows.iter().flat_map(|row| &row.got);
    let is_full = count.rows.iter().all(|row| row.got.len() >= row.needed());
    let own = log(facts.cluster, count.server);
    match &count.subject {
        Subject::Votes => {
            let has_voted =
                |id| id == count.server || facts.record.votes.contains(&(count.term, id, count.server));
            got.all(|id| has_voted(*id))
                && (!count.is_reached || facts.record.elected_in.contains_key(&count.server))
        }
        Subject::PreVotes => !is_full,
        // A server confirms a leader only in that leader's term.
        Subject::Confirmations => got.all(|id| {
            let disk = &facts.cluster.machines[id].disk;
            disk.wiped || disk.durable.current_term >= count.term
        }),
        Subject::Receipts { index, .. } => {
            let term = own.term(*index);
            let is_committed = term.is_none_or(|term| facts.record.committed_terms.get(index) == Some(&term));
            // A follower that has since received entries of a later term may have overwritten this entry.
            let has_it = |id| {
                let (copy, disk) = (log(facts.cluster, id), &facts.cluster.machines[&id].disk);
                term.is_none()
                    || copy.term(*index) == term
                    || copy.prefix.index > *index
                    || disk.wiped
                    || copy.last_term() > count.term
            };
            got.all(|id| has_it(*id)) && (is_committed || !count.is_reached)
        }
        Subject::OlderEntries => own.last_term() < count.term,
    }
}

fn is_ballot_true(facts: &Facts, ballot: &Ballot, count: &Count) -> bool {
    let has_voted = facts.record.votes.contains(&(count.term, ballot.voter, ballot.candidate));
    ballot.is_pre || has_voted == ballot.denial.is_none()
}
