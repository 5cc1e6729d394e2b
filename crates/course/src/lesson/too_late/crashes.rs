//! Recognises a goal that needs a running server, although that server has crashed and can't be started again.

use crate::facts::is_rule_off;
use crate::lesson::attempt::Assignment;
use crate::lesson::challenge::starts_with_words;
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::script::line::{Claim, ClaimSubject, Condition, FieldClaim, ServerField, Value};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Comparison;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// Returns why the crashes so far put the goals out of reach; `None` if that isn't certain.
pub(super) fn why_too_late(assignment: &Assignment, cluster: &Cluster) -> Option<String> {
    let may_start_wiped = is_rule_off(cluster, Rule::NewDiskNewServer);
    let is_wiped = |id: ServerId| cluster.machines[&id].disk.wiped && !may_start_wiped;
    let is_down_for_good = |id: ServerId| {
        cluster.machines.get(&id).is_some_and(|machine| machine.host.is_none())
            && (is_wiped(id) || assignment.check_allowed(&Statement::Start(id)).is_err())
    };
    let conditions = || assignment.goals.iter().map(|goal| &goal.condition);
    if let Some(id) = conditions().filter_map(find_needed_server).find(|id| is_down_for_good(*id)) {
        let reason = if is_wiped(id) { phrase!("late.wiped", s = id) } else { phrase!("late.down", s = id) };
        return Some(reason.to_string());
    }
    if !conditions().any(needs_any_server) {
        return None;
    }
    let left: Vec<ServerId> = cluster.machines.keys().copied().filter(|id| !is_down_for_good(*id)).collect();
    let forbids_leader = conditions().any(|it| it.negated && it.claim == Claim::Leader(None));
    match left[..] {
        [] => Some(phrase!("late.all_down").to_string()),
        [id] if forbids_leader && leads_until_it_crashes(assignment, cluster, id) => {
            Some(phrase!("late.last_leader", s = id).to_string())
        }
        _ => None,
    }
}

/// Returns the server that must be running for a condition to hold, if any.
fn find_needed_server(condition: &Condition) -> Option<ServerId> {
    let needs_process = |claim: &FieldClaim| {
        claim.comparison == Comparison::Is
            && (claim.field == ServerField::Role || claim.value == Value::Word("running"))
    };
    match &condition.claim {
        _ if condition.negated => None,
        Claim::Leader(id) => *id,
        Claim::Holds(ClaimSubject::One(id), _) | Claim::Lacks(ClaimSubject::One(id), _) => Some(*id),
        Claim::Fields(ClaimSubject::One(id), fields) if fields.iter().any(needs_process) => Some(*id),
        _ => None,
    }
}

/// Returns whether a condition is false while no server runs. A claim about `all` is true then.
fn needs_any_server(condition: &Condition) -> bool {
    match &condition.claim {
        Claim::Leader(_) => !condition.negated,
        Claim::Fields(who, _) | Claim::Holds(who, _) | Claim::Lacks(who, _) => {
            condition.negated && *who == ClaimSubject::All
        }
        _ => false,
    }
}

/// Returns whether the only server that is left leads, and neither a message nor the learner can make it step down.
fn leads_until_it_crashes(assignment: &Assignment, cluster: &Cluster, id: ServerId) -> bool {
    let term = cluster.machines[&id].disk.durable.current_term;
    let has_newest_term = cluster.machines.values().all(|machine| machine.disk.durable.current_term <= term);
    let is_harmless = |words: &String| {
        assignment.means.without.contains(words)
            || ["kill", "command"].iter().any(|first| starts_with_words(words, first))
    };
    let of_challenge = assignment.challenge.and_then(|challenge| challenge.only.as_deref());
    let of_task = Some(assignment.means.list_only()).filter(|only| !only.is_empty());
    let is_limited = [of_challenge, of_task].into_iter().flatten().any(|only| only.iter().all(is_harmless));
    cluster.leader() == Some(id) && has_newest_term && !cluster.settings.server.checkquorum && is_limited
}
