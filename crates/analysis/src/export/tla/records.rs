//! Records of a trace, and the parts that they are made of.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::server::Server;
use crate::raft::{Index, ServerId};

/// Returns the records of an etcd server's start: term 1, and one entry per member.
pub(super) fn bootstrap_records(server: &Server) -> Vec<Value> {
    let members = ids(&server.configuration().voters);
    let count = members.len() as u64;
    let at = |name: &str, term: u64, log: u64, members: &[String]| {
        json!({
            "name": name,
            "nid": server.id.0.to_string(),
            "state": { "term": term, "vote": "0", "commit": log },
            "role": "StateFollower",
            "log": log,
            "conf": [members, []],
        })
    };
    let joined = (1..=members.len()).map(|joined| {
        let mut event = at("ApplyConfChange", 1, count, &members[..joined - 1]);
        event["prop"] = json!({ "cc": { "newconf": members[..joined] } });
        event
    });
    let first =
        [at("InitState", 0, 0, &[]), at("BecomeFollower", 0, 0, &[]), at("BecomeFollower", 1, 0, &[])];
    first.into_iter().chain(joined).map(wrap_in_record).collect()
}

/// Wraps an event in a trace record.
pub(super) fn wrap_in_record(event: Value) -> Value {
    json!({ "tag": "trace", "event": event })
}

/// Returns the servers that a configuration adds or removes, or `None` if there are none.
pub(super) fn membership_changes(new: &Configuration, server: &Server, index: Index) -> Option<Value> {
    let before =
        server.log.iter().take_while(|(at, _)| *at < index).filter_map(|(_, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some(configuration),
            _ => None,
        });
    let before = before.last().unwrap_or(&server.log.prefix.configuration);
    let change = |id: &ServerId, action: &str| json!({ "nid": id.0.to_string(), "action": action });
    let added = new.voters.difference(&before.voters).map(|id| change(id, "AddNewServer"));
    let learning = new.learners.difference(&before.learners).map(|id| change(id, "AddLearner"));
    let gone = before.voters.difference(&new.voters).map(|id| change(id, "RemoveServer"));
    let changes: Vec<Value> = added.chain(learning).chain(gone).collect();
    (!changes.is_empty()).then(|| json!({ "cc": { "changes": changes } }))
}

/// The fields of an etcd message, with offsets applied.
#[derive(Default)]
pub(super) struct Fields {
    pub(super) term: u64,
    pub(super) entries: u64,
    pub(super) log_term: u64,
    pub(super) index: u64,
    pub(super) commit: u64,
    pub(super) reject: bool,
    pub(super) reject_hint: u64,
}

impl Fields {
    pub(super) fn message(&self, kind: &str, from: ServerId, to: ServerId) -> Value {
        json!({
            "type": kind,
            "term": self.term,
            "from": from.0.to_string(),
            "to": to.0.to_string(),
            "entries": self.entries,
            "logTerm": self.log_term,
            "index": self.index,
            "commit": self.commit,
            "vote": "0",
            "reject": self.reject,
            "rejectHint": self.reject_hint,
        })
    }
}

/// Returns server numbers as strings.
pub(super) fn ids(servers: &BTreeSet<ServerId>) -> Vec<String> {
    servers.iter().map(|id| id.0.to_string()).collect()
}

/// Returns the voters and the outgoing voters.
pub(super) fn voter_sets(configuration: &Configuration) -> [Vec<String>; 2] {
    let outgoing = configuration.outgoing.iter().flatten();
    [ids(&configuration.voters), outgoing.map(|id| id.0.to_string()).collect()]
}

/// Returns whether a joint configuration adds or removes only one voter. The specification has no joint configurations,
/// so such a change is traced as a simple one that is applied with its second entry.
pub(super) fn is_joint_for_one_voter(configuration: &Configuration) -> bool {
    configuration
        .outgoing
        .as_ref()
        .is_some_and(|old| old.symmetric_difference(&configuration.voters).count() == 1)
}
