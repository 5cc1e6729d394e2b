//! Says when the deciding step is Raftarium's own, and neither the paper's nor the dissertation's.
//!
//! `docs/differences.md` lists these places.

use super::Subject;
use crate::raft::ServerId;
use crate::raft::note::{GivenUp, Note, Rejection};
use crate::raft::options::Changes;
use crate::raft::server::Role;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase};

/// Describes the difference that decided the subject's state or event; `None` if none did.
pub(super) fn describe(cluster: &Cluster, subject: Subject, event: Option<&Event>) -> Option<Phrase> {
    match subject {
        Subject::Role(id) | Subject::Log(id) | Subject::Commit(id) if waits_for_voters(cluster, id) => {
            Some(phrase!("differs.waits"))
        }
        // These ask about another effect of the event.
        Subject::Role(_) | Subject::Term(_) | Subject::Vote(_) | Subject::Commit(_) => None,
        Subject::Event(_)
        | Subject::Log(_)
        | Subject::Entry(..)
        | Subject::Message(_)
        | Subject::Link(..)
        | Subject::Client(_) => describe_event(event?),
    }
}

/// Whether a leader's change lacks nothing but answers from the new voters.
fn waits_for_voters(cluster: &Cluster, id: ServerId) -> bool {
    let Some(host) = cluster.machines.get(&id).and_then(|machine| machine.host.as_ref()) else {
        return false;
    };
    let server = &host.server;
    let Role::Leader(leader) = &server.role else { return false };
    let is_next_step_due = match &leader.catch_up {
        Some(catch_up) => catch_up.is_ready(),
        None => {
            server.configuration().is_joint()
                && server.log.term(server.commit_index) == Some(server.current_term)
        }
    };
    is_next_step_due
        && server.options.changes == Changes::Careful
        && server.configuration_index() <= server.commit_index
        && leader.transfer.is_none()
}

fn describe_event(event: &Event) -> Option<Phrase> {
    let has = |wanted: fn(&Note) -> bool| event.notes().any(|(_, note)| wanted(note));
    let asks_for_change = matches!(&event.trigger, Trigger::Act(statement) if matches!(
        **statement,
        Statement::Add { .. }
            | Statement::Promote { .. }
            | Statement::Demote { .. }
            | Statement::Remove { .. }
            | Statement::Reconfigure { .. }
    ));
    if has(|note| matches!(note, Note::ChangeGivenUp { why: GivenUp::TakenBack, .. })) {
        Some(phrase!("differs.takes_back"))
    } else if has(|note| matches!(note, Note::ChangeGivenUp { why: GivenUp::TooSlow, .. })) {
        // If a new server was too slow to catch up, the dissertation gives up too (D 4.2.1), so nothing differs.
        // Otherwise the change failed because too few of its voters answered, which is Raftarium's own rule.
        (!has(|note| matches!(note, Note::CatchUpGivenUp { .. }))).then(|| phrase!("differs.waits"))
    } else if asks_for_change {
        let has_begun = has(|note| matches!(note, Note::Configured { .. } | Note::CatchUpRound { .. }));
        (!has_begun).then(|| phrase!("differs.waits"))
    } else if has(|note| matches!(note, Note::RequestRefused { why: Rejection::Busy })) {
        Some(phrase!("differs.busy"))
    } else {
        None
    }
}
