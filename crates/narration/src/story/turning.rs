//! Turning points: the moments of a run that a teacher would talk about.
//!
//! A run without captions has a [stop](stops) at each turning point, and the History's outline draws
//! the messages that cause them. A heartbeat, a disk write or a single acknowledgement of an entry is not a turning
//! point.

pub mod stops;

use crate::check::CheckedCluster;
use crate::raft::ServerId;
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Denial, Note};
use crate::raft::server::{Effect, Role};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::Body;
use crate::sim::statement::{Party, Statement};

/// Returns whether a server's note makes its event a turning point.
pub(crate) fn is_turning_note(server: ServerId, note: &Note) -> bool {
    match note {
        Note::VoteCounted { from, .. } => *from != server,
        Note::VoteDenied { why, .. } => !matches!(why, Denial::AlreadyVoted(_)),
        Note::SteppedDown { was, .. } => *was == "leader",
        // A follower that stores several entries at once is catching up.
        Note::Accepted { stored, .. } => *stored > 1,
        Note::Committed { by, .. } => *by == CommittedBy::Majority,
        Note::ElectionStarted { .. }
        | Note::PreVoteStarted { .. }
        | Note::Elected { .. }
        | Note::Appended { .. }
        | Note::Refused { .. }
        | Note::Deleted { .. }
        | Note::CatchUpGivenUp { .. }
        | Note::ChangeGivenUp { .. }
        | Note::TransferOrdered { .. }
        | Note::Compacted { .. }
        | Note::SnapshotNeeded { .. }
        | Note::SnapshotInstalled { .. } => true,
        _ => false,
    }
}

/// Returns whether an event is a turning point. `checked` is the state after it.
pub fn is_turning_point(event: &Event, checked: &CheckedCluster) -> bool {
    use Statement::{Break, Cut, Heal, Mend, Partition};
    let turns = |detail: &EventDetail| match detail {
        EventDetail::Server(server, note) => is_turning_note(*server, note),
        EventDetail::Crashed { .. }
        | EventDetail::Started { .. }
        | EventDetail::Stalled { .. }
        | EventDetail::Closed { .. } => true,
        _ => false,
    };
    let is_fault = |it: &Statement| matches!(it, Partition(_) | Cut(_) | Heal(_) | Break(_) | Mend(_));
    event.news.iter().any(turns)
        || matches!(&event.trigger, Trigger::Act(statement) if is_fault(statement))
        || checked.witness.violations().last().is_some_and(|violation| violation.event == event.id)
        || ends_lost_election(event, &checked.cluster)
        || completes_write(event, &checked.cluster)
}

/// Returns whether a follower learns in this event that a write is committed, and is the last follower to learn that.
/// Followers that the leader can't reach don't count.
fn completes_write(event: &Event, cluster: &Cluster) -> bool {
    let server =
        |id: &ServerId| Some(&cluster.machines.get(id).filter(|it| it.is_running())?.host.as_ref()?.server);
    event.notes().any(|(id, note)| {
        let Note::Committed { index, by: CommittedBy::Leader(leader) } = *note else { return false };
        let Some(own) = server(&id) else { return false };
        let members = own.configuration().members();
        let mut reached = members.iter().filter(|other| cluster.can_talk(leader, **other)).filter_map(server);
        own.log.get(index).is_some_and(|entry| matches!(entry.payload, Payload::Command(_)))
            && reached.all(|other| other.commit_index >= index)
    })
}

/// Returns whether an event ends an election that the candidate hasn't won: the event delivers a vote request or an
/// answer, and afterwards no request or answer of that candidate is still under way.
fn ends_lost_election(event: &Event, cluster: &Cluster) -> bool {
    let packet =
        if let Trigger::Arrival(packet) = &event.trigger { Some(packet) } else { event.handled.as_ref() };
    let candidate = match packet.map(|packet| (&packet.body, packet.from, packet.to)) {
        Some((Body::Server(message), _, Party::Server(to))) if is_vote_answer(message) => to,
        Some((Body::Server(message), Party::Server(from), _)) if is_vote_request(message) => from,
        _ => return false,
    };
    let is_about_it = |message: &Message, from: Party, to: Party| {
        is_vote_answer(message) && to == candidate.into()
            || is_vote_request(message) && from == candidate.into()
    };
    let flies = cluster.network.in_flight.values().any(|flight| {
        matches!(&flight.packet.body, Body::Server(message) if is_about_it(message, flight.packet.from, flight.packet.to))
    });
    let holds_answer = |machine: &Machine| {
        machine.host.iter().flat_map(|host| host.held_back()).any(
            |effect| matches!(effect, Effect::Send { to, message, .. } if *to == candidate && is_vote_answer(message)),
        )
    };
    let role = cluster.machines.get(&candidate).and_then(|it| it.host.as_ref()).map(|host| &host.server.role);
    matches!(role, Some(Role::Candidate { .. } | Role::PreCandidate { .. }))
        && !flies
        && !cluster.machines.values().any(holds_answer)
}

fn is_vote_request(message: &Message) -> bool {
    matches!(message, Message::RequestVote(_) | Message::PreVote(_))
}

fn is_vote_answer(message: &Message) -> bool {
    matches!(message, Message::RequestVoteReply(_) | Message::PreVoteReply(_))
}
