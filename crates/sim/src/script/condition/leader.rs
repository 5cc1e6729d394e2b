//! Resolves `leader` in conditions such as `expect leader commit>=3`.

use std::borrow::Cow;

use super::Scene;
use crate::raft::ServerId;
use crate::script::line::{Claim, ClaimSubject, FieldClaim, ServerField, Value, WriteProperty};
use crate::sim::statement::Refused;

impl Scene<'_> {
    /// Replaces `leader` in a claim by the current leader.
    ///
    /// # Errors
    /// If the claim names the leader and there is none.
    pub(super) fn resolve_leader<'a>(&self, claim: &'a Claim) -> Result<Cow<'a, Claim>, String> {
        let mut says_leader = false;
        let leader = self.cluster.leader();
        let mut named = claim.clone();
        named.each_server(&mut |id| {
            if *id == ServerId::LEADER {
                says_leader = true;
                *id = leader.unwrap_or(*id);
            }
        });
        match (says_leader, leader) {
            (false, _) => Ok(Cow::Borrowed(claim)),
            (true, Some(_)) => Ok(Cow::Owned(named)),
            (true, None) => Err(Refused::NoLeaderToName.phrase().in_english()),
        }
    }
}

impl Claim {
    /// Visits each server that the claim names.
    pub(in crate::script) fn each_server(&mut self, visit: &mut impl FnMut(&mut ServerId)) {
        match self {
            Claim::Leader(who) => who.iter_mut().for_each(visit),
            Claim::Holds(who, _) | Claim::Lacks(who, _) => visit_subject(who, visit),
            Claim::Fields(who, fields) => {
                visit_subject(who, visit);
                fields.iter_mut().for_each(|field| visit_field(field, visit));
            }
            Claim::Sent(pattern, _) => pattern.each_server(visit),
            Claim::Fired(_, id) => visit(id),
            Claim::Write(_, properties) => {
                for property in properties {
                    if let WriteProperty::Entry(_, id) = property {
                        visit(id);
                    }
                }
            }
            Claim::Reply(..)
            | Claim::Told(..)
            | Claim::Fate(..)
            | Claim::Refused
            | Claim::Safe
            | Claim::Violated(_)
            | Claim::Linearizable => {}
        }
    }
}

fn visit_subject(who: &mut ClaimSubject, visit: &mut impl FnMut(&mut ServerId)) {
    if let ClaimSubject::One(id) = who {
        visit(id);
    }
}

fn visit_field(claim: &mut FieldClaim, visit: &mut impl FnMut(&mut ServerId)) {
    if let ServerField::Next(id) | ServerField::Match(id) = &mut claim.field {
        visit(id);
    }
    match &mut claim.value {
        Value::Server(id) => id.iter_mut().for_each(visit),
        Value::Servers(all) => {
            let mut ids: Vec<ServerId> = all.iter().copied().collect();
            ids.iter_mut().for_each(visit);
            *all = ids.into_iter().collect();
        }
        Value::Word(_) | Value::Number(_) | Value::Terms(_) => {}
    }
}
