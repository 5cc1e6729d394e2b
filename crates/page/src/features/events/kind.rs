//! The event categories by which the list can be filtered.

use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::Statement;
use crate::words::{self, Weight};

/// A category of events. An event can be in several.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The most important events, such as a won election or a crash.
    TurningPoints,
    /// Timers, votes, leaders.
    Elections,
    /// Entries, matching, commits.
    Replication,
    /// Clients' requests and their answers.
    Clients,
    /// Crashes, stalls, cuts, lost messages.
    Faults,
    /// Writes and snapshots.
    Disks,
    /// Membership changes and leadership transfers.
    Membership,
    /// Statements run by the user or a script.
    ByHand,
    /// The user's notes.
    Notes,
}

impl Kind {
    /// All kinds, with their labels.
    pub const ALL: [(Kind, &str); 9] = [
        (Kind::TurningPoints, "turning points"),
        (Kind::Elections, "elections"),
        (Kind::Replication, "replication"),
        (Kind::Clients, "clients"),
        (Kind::Faults, "faults"),
        (Kind::Disks, "disks"),
        (Kind::Membership, "membership"),
        (Kind::ByHand, "by hand"),
        (Kind::Notes, "notes"),
    ];

    /// Returns whether an event is of this kind.
    pub fn covers(self, event: &Event) -> bool {
        match self {
            Kind::TurningPoints => words::weight(event) == Weight::Turning,
            Kind::ByHand => event.user_statement().is_some_and(|it| !it.is_expiry()),
            Kind::Notes => note_of(event).is_some(),
            Kind::Faults if is_fault(&event.trigger) => true,
            _ => event.news.iter().any(|detail| kind_of(detail) == Some(self)),
        }
    }
}

fn is_fault(trigger: &Trigger) -> bool {
    let Trigger::Act(statement) = trigger else { return false };
    matches!(
        **statement,
        Statement::Partition(_)
            | Statement::Flap(..)
            | Statement::FlapOff(_)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Cut(_)
            | Statement::Heal(_)
            | Statement::Wipe(_)
            | Statement::Clock(..)
            | Statement::ClockJump { .. }
            | Statement::DiskFault(..)
    )
}

/// Classifies one detail of an event. Returns `None` for a heartbeat.
fn kind_of(detail: &EventDetail) -> Option<Kind> {
    Some(match detail {
        EventDetail::Server(_, note) => kind_of_note(note),
        EventDetail::Lost(..)
        | EventDetail::Queued(_)
        | EventDetail::Crashed { .. }
        | EventDetail::Started { .. }
        | EventDetail::Stalled { .. } => Kind::Faults,
        EventDetail::WriteBegan { .. } | EventDetail::WriteEnded { .. } => Kind::Disks,
        EventDetail::Invoked { .. }
        | EventDetail::Asked { .. }
        | EventDetail::Told { .. }
        | EventDetail::Fate { .. }
        | EventDetail::Heard { .. }
        | EventDetail::Closed { .. } => Kind::Clients,
        EventDetail::Applied { .. } | EventDetail::Expired { .. } => Kind::Replication,
        EventDetail::Sent(packet) => kind_of_message(packet)?,
    })
}

fn kind_of_message(packet: &Packet) -> Option<Kind> {
    Some(match packet.message() {
        Some(Message::AppendEntries(append)) if append.entries.is_empty() => return None,
        Some(Message::AppendEntries(_) | Message::AppendEntriesReply(_)) => Kind::Replication,
        Some(Message::InstallSnapshot(_) | Message::InstallSnapshotReply(_)) => Kind::Disks,
        Some(Message::TimeoutNow(_)) => Kind::Membership,
        Some(Message::ReadIndex(_) | Message::ReadIndexReply(_)) | None => Kind::Clients,
        Some(_) => Kind::Elections,
    })
}

fn kind_of_note(note: &Note) -> Kind {
    match note {
        Note::Configured { .. }
        | Note::ConfigurationBack { .. }
        | Note::ChangeRefused { .. }
        | Note::CatchUpRound { .. }
        | Note::CaughtUp { .. }
        | Note::CatchUpGivenUp { .. }
        | Note::ChangeGivenUp { .. }
        | Note::LearnersStay { .. }
        | Note::TransferStarted { .. }
        | Note::TransferOrdered { .. }
        | Note::TransferWaits { .. }
        | Note::TransferGivenUp { .. } => Kind::Membership,
        Note::Compacted { .. }
        | Note::SnapshotInstalled { .. }
        | Note::SnapshotIgnored { .. }
        | Note::SnapshotNeeded { .. }
        | Note::PrefixCovered { .. } => Kind::Disks,
        Note::ReadWaits { .. } | Note::RequestRefused { .. } | Note::LeaseGivenUp => Kind::Clients,
        Note::Appended { .. }
        | Note::TermBegun { .. }
        | Note::Accepted { .. }
        | Note::Refused { .. }
        | Note::Deleted { .. }
        | Note::BackedUp { .. }
        | Note::Matched { .. }
        | Note::AnswerIgnored { .. }
        | Note::Committed { .. }
        | Note::CommitHeldBack { .. }
        | Note::CommitCapped { .. } => Kind::Replication,
        _ => Kind::Elections,
    }
}

/// Returns the text of a user's note, or `None` for any other event.
pub(crate) fn note_of(event: &Event) -> Option<&str> {
    match &event.trigger {
        Trigger::Act(statement) => match &**statement {
            Statement::Note(text) => Some(text),
            _ => None,
        },
        _ => None,
    }
}
