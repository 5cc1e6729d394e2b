//! Decides what of an event is worth drawing.
//!
//! A message is *notable* if it gets an arrow whatever becomes of it. Heartbeats, repeats and the traffic of a `load` are
//! not. They get an arrow only if their arrival changes the receiver.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Style;
use super::captions::Writer;
use super::figure::{Caption, Cuts, Look, Mark, Standing};
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Denial, Note};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Loss, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::statement::{ClientId, Party, Statement};
use crate::story::saved::log_of;
use crate::story::sides::sides;

/// What is drawn of one event.
#[derive(Debug, Default)]
pub(super) struct Step {
    /// All messages that were sent, and whether each is notable.
    pub sent: Vec<(Arc<Packet>, bool)>,
    pub ended: Vec<End>,
    pub marks: Vec<(ServerId, Mark)>,
    pub captions: Vec<Caption>,
    /// The servers whose line changes.
    pub looks: Vec<(ServerId, Look)>,
    /// The cut links; `None` if they are as before.
    pub cuts: Option<Cuts>,
    /// The clients whose request begins or ends, and whether it begins.
    pub calls: Vec<(ClientId, bool)>,
    pub routine_answers: usize,
}

/// The end of a message's flight.
#[derive(Debug)]
pub(super) struct End {
    pub packet: Arc<Packet>,
    /// `None` if it arrived.
    pub loss: Option<Loss>,
    pub is_drawn: bool,
}

/// Remembers what has been drawn, so that repeats are recognised.
#[derive(Debug)]
pub(super) struct Reader {
    style: Style,
    notable: BTreeSet<MessageId>,
    /// For each sender and receiver, the term, prevLogIndex and number of the entries that were sent last.
    latest_entries: BTreeMap<(Party, Party), (Term, Index, usize)>,
    /// Sender and receiver of each answer that a drawn request still waits for.
    owed: BTreeSet<(Party, Party)>,
    /// Each server's latest note that a leader's retries would repeat.
    latest_complaint: BTreeMap<ServerId, Note>,
    looks: BTreeMap<ServerId, Look>,
    cuts: Cuts,
}

impl Step {
    /// Returns whether nothing of it is drawn, so that its time may be folded.
    pub fn is_quiet(&self) -> bool {
        let has_arrows =
            self.sent.iter().any(|(_, is_notable)| *is_notable) || self.ended.iter().any(|end| end.is_drawn);
        !has_arrows
            && self.marks.is_empty()
            && self.captions.is_empty()
            && self.looks.is_empty()
            && self.cuts.is_none()
    }
}

impl Reader {
    /// Returns a reader, and the step that shows the state in which it begins.
    pub fn new(cluster: &Cluster, style: Style) -> (Reader, Step) {
        let (notable, latest_entries, owed, latest_complaint, looks, cuts) = Default::default();
        let mut reader = Reader { style, notable, latest_entries, owed, latest_complaint, looks, cuts };
        let sent = cluster.network.in_flight.values().map(|flight| (flight.packet.clone(), false)).collect();
        let step = Step {
            sent,
            looks: reader.update_looks(cluster),
            cuts: reader.update_cuts(cluster),
            ..Step::default()
        };
        (reader, step)
    }

    /// Returns the step of an event. `cluster` is the state after it.
    pub fn read(&mut self, event: &Event, cluster: &Cluster) -> Step {
        let notes: Vec<(ServerId, &Note)> =
            event.notes().filter(|(id, note)| self.is_news(*id, note, cluster)).collect();
        let writer =
            Writer { event, cluster, style: self.style, is_known: &|id| self.looks.contains_key(&id) };
        let mut step = Step { captions: writer.captions(&notes), ..Step::default() };
        step.marks
            .extend(notes.iter().filter_map(|(id, note)| Some((*id, mark(&cluster.machines[id], note)?))));
        let is_lost = |packet: &Packet| {
            event.news.iter().any(|it| matches!(it, EventDetail::Lost(lost, _) if lost.id == packet.id))
        };
        if let Some(packet) = arrival(event).filter(|packet| !is_lost(packet)) {
            let is_drawn =
                self.notable.remove(&packet.id) || notes.iter().any(|(_, note)| self.needs_its_arrow(note));
            if is_drawn && !self.style.is_outline {
                self.owed.insert((packet.to, packet.from));
            }
            step.ended.push(End { packet: packet.clone(), loss: None, is_drawn });
        }
        event.news.iter().for_each(|detail| self.read_detail(detail, cluster, &mut step));
        step.looks = self.update_looks(cluster);
        if matches!(event.trigger, Trigger::Act(_)) {
            step.cuts = self.update_cuts(cluster);
        }
        step
    }

    fn read_detail(&mut self, detail: &EventDetail, cluster: &Cluster, step: &mut Step) {
        match detail {
            EventDetail::Sent(packet) => {
                let is_notable = !self.style.is_outline && self.is_notable(packet, cluster);
                self.notable.extend(is_notable.then_some(packet.id));
                step.sent.push((packet.clone(), is_notable));
            }
            EventDetail::Lost(packet, loss) => {
                let is_drawn = self.notable.remove(&packet.id) || *loss == Loss::Dropped;
                step.ended.push(End { packet: packet.clone(), loss: Some(*loss), is_drawn });
            }
            EventDetail::Crashed { server, .. } => step.marks.push((*server, Mark::Crash)),
            EventDetail::Started { server } => step.marks.push((*server, Mark::Start)),
            EventDetail::Invoked { client, .. } if !is_load(cluster, *client) => {
                step.calls.push((*client, true))
            }
            EventDetail::Closed { client, .. } => {
                step.calls.push((*client, false));
                step.routine_answers += usize::from(is_load(cluster, *client));
            }
            _ => {}
        }
    }

    /// Returns whether a note is neither the routine of a `load` nor a repeat.
    fn is_news(&mut self, server: ServerId, note: &Note, cluster: &Cluster) -> bool {
        match note {
            Note::Appended { .. }
            | Note::Accepted { .. }
            | Note::Matched { .. }
            | Note::Committed { .. }
            | Note::Compacted { .. } => cluster.loads.is_empty(),
            Note::Refused { .. } | Note::CommitHeldBack { .. } | Note::SnapshotNeeded { .. } => {
                self.latest_complaint.insert(server, note.clone()).as_ref() != Some(note)
            }
            _ => true,
        }
    }

    /// Returns whether a note couldn't be understood without the message that caused it.
    fn needs_its_arrow(&self, note: &Note) -> bool {
        match note {
            Note::VoteCounted { .. } | Note::Deleted { .. } | Note::SnapshotInstalled { .. } => true,
            Note::SteppedDown { was, .. } => *was == "leader" || !self.style.is_outline,
            Note::Accepted { stored, .. } => *stored > 0,
            Note::VoteDenied { why, .. } => !matches!(why, Denial::AlreadyVoted(_)),
            Note::Refused { .. }
            | Note::BackedUp { .. }
            | Note::Matched { .. }
            | Note::TermAdopted { .. } => !self.style.is_outline,
            _ => false,
        }
    }

    fn is_notable(&mut self, packet: &Packet, cluster: &Cluster) -> bool {
        let ends = (packet.from, packet.to);
        let Body::Server(message) = &packet.body else {
            return [packet.from, packet.to]
                .iter()
                .all(|party| !matches!(party, Party::Client(id) if is_load(cluster, *id)))
                && matches!(packet.body, Body::Request(_) | Body::Reply(_));
        };
        match message {
            Message::AppendEntries(it) if it.entries.is_empty() => false,
            Message::AppendEntries(it) => {
                let entries = (it.term, it.prev_log_index, it.entries.len());
                self.latest_entries.insert(ends, entries) != Some(entries) && cluster.loads.is_empty()
            }
            Message::InstallSnapshot(it) => {
                let snapshot = (it.term, it.last_included_index, 0);
                self.latest_entries.insert(ends, snapshot) != Some(snapshot)
            }
            Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_) => self.owed.remove(&ends),
            Message::RequestVoteReply(_) | Message::PreVoteReply(_) => {
                self.owed.remove(&ends);
                true
            }
            Message::RequestVote(_) | Message::PreVote(_) | Message::TimeoutNow(_) => true,
            Message::ReadIndex(_) | Message::ReadIndexReply(_) => cluster.loads.is_empty(),
        }
    }

    fn update_looks(&mut self, cluster: &Cluster) -> Vec<(ServerId, Look)> {
        let looks = cluster.machines.iter().map(|(id, machine)| (*id, look(machine)));
        looks.filter(|(id, look)| self.looks.insert(*id, *look) != Some(*look)).collect()
    }

    fn update_cuts(&mut self, cluster: &Cluster) -> Option<Cuts> {
        let sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        let ids = || cluster.machines.keys().copied().filter(|_| cluster.network.any_cut());
        let are_apart = |one, other| sides.iter().any(|side| side.contains(&one) != side.contains(&other));
        let links = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let links = links.filter(|&(from, to)| {
            from != to && cluster.network.is_cut(from.into(), to.into()) && !are_apart(from, to)
        });
        let cuts = Cuts { links: links.collect(), sides };
        (std::mem::replace(&mut self.cuts, cuts.clone()) != cuts).then_some(cuts)
    }
}

/// Returns whether a client's requests come from a `load`.
pub(super) fn is_load(cluster: &Cluster, client: ClientId) -> bool {
    cluster.loads.contains_key(&client)
}

/// Returns the message that reaches its receiver in an event, by itself or by hand.
fn arrival(event: &Event) -> Option<&Arc<Packet>> {
    match &event.trigger {
        Trigger::Arrival(packet) => Some(packet),
        Trigger::Act(statement) if matches!(**statement, Statement::Deliver(_)) => event.handled.as_ref(),
        _ => None,
    }
}

fn look(machine: &Machine) -> Look {
    let Some(server) = machine.host.as_ref().map(|host| &host.server) else {
        return Look { standing: Standing::Down, term: Term(0) };
    };
    let standing = match server.role {
        _ if machine.paused => Standing::Paused,
        Role::Leader(_) => Standing::Leader,
        Role::Candidate { .. } | Role::PreCandidate { .. } => Standing::Candidate,
        Role::Follower { .. } if server.is_learner() => Standing::Learner,
        Role::Follower { .. } => Standing::Follower,
    };
    Look { standing, term: server.current_term }
}

fn mark(machine: &Machine, note: &Note) -> Option<Mark> {
    match note {
        Note::Appended { term, .. } => Some(Mark::Stored(*term)),
        Note::Accepted { last, stored: 1.., .. } => log_of(machine).term(*last).map(Mark::Stored),
        Note::Committed { by: CommittedBy::Majority, .. } => Some(Mark::Saved),
        Note::Deleted { .. } => Some(Mark::Overwritten),
        Note::Compacted { .. } | Note::SnapshotInstalled { .. } => Some(Mark::Snapshot),
        _ => None,
    }
}
