//! The words for servers and clients on the stage.

use crate::raft::ServerId;
use crate::raft::log::Payload;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::store::{Command, Response, text};
use crate::ui::base::label::command_label;
use crate::ui::state::picture::cells::log;
use crate::words;

/// Which words the stage uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    /// Everyday words, and Raft's only where they help.
    pub plain: bool,
    /// Whether to hide labels that would give away the answer to a lesson's question.
    pub quiz: bool,
}

impl Wording {
    /// Returns the word beside a server; empty for a follower on the plain stage.
    pub(crate) fn role(self, cluster: &Cluster, id: ServerId) -> &'static str {
        match words::role_in(cluster, id) {
            "leader" if !self.quiz => self.leader(cluster, id),
            "follower" if self.plain => "",
            "learner" if self.plain => "no vote yet",
            "crashed" if !words::is_member(cluster, id) => "removed",
            "candidate" | "pre-candidate" if self.plain => "wants to lead",
            word => word,
        }
    }

    /// Returns a leader's label. It is "old" once a later leader exists. It is "new" while an old one still leads and,
    /// in plain wording, until its first write.
    fn leader(self, cluster: &Cluster, id: ServerId) -> &'static str {
        let Some(own) = cluster.machines[&id].host.as_ref().map(|host| &host.server) else { return "leader" };
        let servers = cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server));
        let mut leader_terms = servers.filter(|server| server.is_leader()).map(|server| server.current_term);
        let log_terms = cluster.machines.values().map(|machine| log(machine).last_term());
        let last = own.log.last_index();
        let just_took_over =
            last.0 > 1 && own.log.get(last).is_some_and(|entry| entry.payload == Payload::Noop);
        if leader_terms.clone().chain(log_terms).any(|term| term > own.current_term) {
            "old leader"
        } else if self.plain && just_took_over || leader_terms.any(|term| term < own.current_term) {
            "new leader"
        } else {
            "leader"
        }
    }
}

/// Completes the sentence "A client …".
pub(crate) fn describe_call(call: &Call) -> String {
    let command = &call.operation.command;
    let is_write = matches!(command, Command::Set { .. });
    let read_key = matches!(command, Command::Get { .. }).then(|| text::escaped(command.key()));
    match (call.end.as_ref().map(|end| &end.outcome), read_key) {
        (None, Some(key)) => format!("reads {key}"),
        (None, None) if is_write => format!("writes {}", command_label(command)),
        (None, None) => format!("sends {}", command.name()),
        (Some(Outcome::Answered(Response::Ok)), _) if is_write => format!("wrote {}", command_label(command)),
        (Some(Outcome::Answered(Response::Value(value))), Some(key)) => {
            format!("read {key} = {}", text::escaped(value))
        }
        (Some(Outcome::Answered(response)), _) => format!("got {response}"),
        (Some(Outcome::NotLeader), _) => "found no leader".into(),
        (Some(Outcome::Busy), _) => "was refused".into(),
        (Some(Outcome::Unknown), _) => "got no OK".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::picture::cells::tests::cluster;

    #[test]
    fn a_leader_is_old_only_once_another_was_elected() {
        let roles = |lines: &str, quiz| {
            let cluster = cluster(&format!(
                "set timers=off fsync=0ms\ntimeout S1\nsettle\npartition S1 | S2 S3\n{lines}"
            ));
            [1, 2, 3].map(|id| Wording { plain: true, quiz }.role(&cluster, ServerId(id)))
        };
        assert_eq!(roles("timeout S2", false), ["leader", "wants to lead", ""]);
        assert_eq!(roles("timeout S2\nsettle", false), ["old leader", "new leader", ""]);
        assert_eq!(roles("timeout S2\nsettle", true), ["leader", "leader", ""]);
        assert_eq!(roles("timeout S2\nsettle\nkill S2", false), ["old leader", "crashed", ""]);
    }
}
