//! Recognises a goal that can never hold again, because terms only grow, committed entries stay, and a broken promise
//! stays broken.

mod crashes;
mod entries;
mod writes;

use super::Goal;
use super::attempt::Assignment;
use super::describe::describe;
use crate::check::CheckedCluster;
use crate::facts::{SavedEntries, are_majority};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::script::line::{Claim, ClaimSubject, Condition, FieldClaim, ServerField, Value};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Comparison;
use crate::words::language::phrase;

/// Returns why a task's goals can never all hold again; `None` if that isn't certain.
pub(super) fn why_too_late(assignment: &Assignment, checked: &CheckedCluster) -> Option<String> {
    let goals = assignment.goals;
    let of_goal = goals.iter().find_map(|goal| why_out_of_reach(&goal.condition, goals, checked));
    of_goal.or_else(|| crashes::why_too_late(assignment, &checked.cluster))
}

/// Returns why a condition can never hold again together with `goals`; `None` if that isn't certain.
fn why_out_of_reach(condition: &Condition, goals: &[Goal], checked: &CheckedCluster) -> Option<String> {
    let cluster = &checked.cluster;
    match &condition.claim {
        Claim::Write(client, properties) if condition.negated => {
            writes::find_forbidden_write(cluster, *client, properties)
        }
        Claim::Write(client, properties) => writes::find_wrong_entry(cluster, *client, properties, goals),
        _ if condition.negated => None,
        Claim::Safe if !checked.witness.violations().is_empty() => {
            Some(phrase!("late.one_rafts").text().into())
        }
        Claim::Fields(ClaimSubject::One(id), fields) => {
            let must_be = |word| {
                fields.iter().any(|it| it.comparison == Comparison::Is && it.value == Value::Word(word))
            };
            let goal = || describe(condition);
            fields.iter().find_map(|field| match first_unwanted_entry(cluster, *id, field) {
                Some(entry) if must_be("crashed") => {
                    Some(phrase!("late.crash", s = *id, entry = entry).to_string())
                }
                Some(entry) if field.field == ServerField::Last => {
                    Some(phrase!("late.longer", s = *id, entry = entry).to_string())
                }
                Some(entry) => Some(phrase!("late.has", s = *id, entry = entry, goal = goal()).to_string()),
                None => passed_term(cluster, *id, field, must_be("leader"))
                    .or_else(|| spent_vote(cluster, *id, fields))
                    .map(|fact| phrase!("late.fact", fact = fact, goal = goal()).to_string())
                    .or_else(|| entries::find_missing_entry(cluster, *id, field)),
            })
        }
        _ => None,
    }
}

/// Returns the highest number that a claim allows; `None` if there is no such limit.
fn upper_limit(claim: &FieldClaim) -> Option<u64> {
    match (claim.comparison, &claim.value) {
        (Comparison::Is | Comparison::AtMost, Value::Number(number)) => Some(*number),
        (Comparison::Below, Value::Number(number)) => number.checked_sub(1),
        _ => None,
    }
}

/// Describes how a server has left the claimed terms behind, or its chance to lead in them.
fn passed_term(cluster: &Cluster, id: ServerId, claim: &FieldClaim, must_lead: bool) -> Option<String> {
    let limit = Term(upper_limit(claim).filter(|_| claim.field == ServerField::Term)?);
    let machine = cluster.machines.get(&id)?;
    let term = machine.disk.durable.current_term;
    let may_lead = |role: &Role| matches!(role, Role::Leader(_) | Role::Candidate { .. });
    if term > limit {
        Some(phrase!("late.term", s = id, term = term).to_string())
    } else if term == limit
        && must_lead
        && !machine.host.as_ref().is_some_and(|host| may_lead(&host.server.role))
    {
        Some(phrase!("late.election", s = id, term = term).to_string())
    } else {
        None
    }
}

/// Describes how a server has voted for somebody else in the last term that the claims allow.
fn spent_vote(cluster: &Cluster, id: ServerId, claims: &[FieldClaim]) -> Option<String> {
    let find = |field| claims.iter().find(|claim| claim.field == field);
    let limit = Term(upper_limit(find(ServerField::Term)?)?);
    let wanted = find(ServerField::Vote).filter(|claim| claim.comparison == Comparison::Is)?;
    let durable = &cluster.machines.get(&id)?.disk.durable;
    let other = durable.voted_for.filter(|other| wanted.value != Value::Server(Some(*other)))?;
    let is_final = durable.current_term == limit && !cluster.rules.are_modified();
    is_final.then(|| phrase!("late.vote", s = id, other = other, term = limit).to_string())
}

/// Describes the first entry on a server's disk that a claim about its log rules out for good.
///
/// Usually that entry must be committed. If the log is too long, it is enough that the entry before is committed:
/// a leader may still replace the unwanted entry, but the log never ends before its index again.
fn first_unwanted_entry(cluster: &Cluster, id: ServerId, claim: &FieldClaim) -> Option<String> {
    let log = &cluster.machines.get(&id)?.disk.durable.log;
    let index = match (claim.field, claim.comparison, &claim.value) {
        (ServerField::Last, ..) => Index(upper_limit(claim)?.checked_add(1)?),
        // A snapshot would shorten the list of terms.
        (ServerField::Log, Comparison::Is, Value::Terms(terms)) if log.prefix.index == Index(0) => {
            let mut pairs = log.iter().enumerate();
            pairs.find(|(at, (_, entry))| terms.get(*at) != Some(&entry.term))?.1.0
        }
        _ => return None,
    };
    let entry = log.get(index)?;
    let kept = if claim.field == ServerField::Last { index.previous() } else { index };
    let term = log.term(kept)?;
    // Some entry with this index is committed, so it is the one that a majority holds.
    let has_copy =
        |id| cluster.machines.get(&id).is_some_and(|it| it.disk.durable.log.term(kept) == Some(term));
    let is_committed = kept <= cluster.highest_applied()
        && are_majority(SavedEntries::of(cluster).configuration()?, has_copy);
    (is_committed && !cluster.rules.are_modified()).then(|| entries::describe_entry(index, entry))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::{Line, parse_line};
    use crate::sim::statement::Setup;

    #[test]
    fn learners_do_not_count_for_the_majority_that_keeps_an_entry() {
        let mut checked = CheckedCluster::new(&Setup { servers: 3, ..Setup::default() }).unwrap();
        let script = "set timers=off fsync=0ms; timeout S1; settle; add S4 learner; settle; add S5 learner; settle; \
                      kill S3; kill S4; kill S5; SET x 1; settle";
        for line in script.split("; ") {
            let Ok(Some(Line::Act(statement))) = parse_line(line) else { panic!("{line}") };
            assert!(checked.act(&statement).is_ok(), "{line}");
        }
        let Ok(Some(Line::Expect(goal))) = parse_line("expect S2 last=3") else { panic!() };
        let reason = why_out_of_reach(&goal, &[], &checked).expect("two of the three voters have entry 4");
        assert!(reason.contains("SET x 1 (entry 4)"), "{reason}");
    }
}
