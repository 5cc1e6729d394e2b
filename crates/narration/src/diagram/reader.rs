//! Decides which parts of a simulated or real event are worth drawing.
//!
//! A message is *notable* if it gets an arrow no matter what happens to it later. Heartbeats, repeated messages and
//! routine traffic are not notable: they get an arrow only if their arrival changes the receiver. *Routine traffic*
//! comes from the requests of a `load`, or from requests that reach real servers in quick succession.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use super::captions::{Writer, name_message};
use super::figure::{ArrowKind, Cuts, Look, Mark, Standing, TOP_ROW};
use super::old_logs::OldLogs;
use super::step::{End, Post, Step};
use super::style::{Level, Style};
use crate::check::CheckedCluster;
use crate::facts::log_of;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::server::Role;
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Loss, Outcome, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::{Answer, Body, MessageId, Packet};
use crate::sim::statement::{ClientId, Party, Statement};
use crate::story::sides::{is_gone, sides};
use crate::story::turning::is_turning_note;

/// A number of requests and a time span. Real servers count as busy, and their traffic as routine, once that many
/// requests have begun within the span.
const BUSY_REQUESTS: (usize, Micros) = (5, Micros::millis(1_000));

/// Remembers what has been drawn, so that repeats are recognised.
#[derive(Clone, Debug, Default)]
pub(super) struct Reader {
    style: Style,
    notable: BTreeSet<MessageId>,
    /// For each sender and receiver, the term, prevLogIndex and entry count of the latest AppendEntries that carried
    /// entries. A snapshot is recorded here too, with its last index and a count of zero.
    latest_entries: BTreeMap<(Party, Party), (Term, Index, usize)>,
    /// The sender and receiver of each reply that is still expected after a drawn message. Such a reply is drawn too.
    owed: BTreeSet<(Party, Party)>,
    /// Each server's latest `Refused`, `CommitHeldBack` or `SnapshotNeeded` note. A leader's retries repeat these
    /// notes, and only the first is drawn.
    latest_complaint: BTreeMap<ServerId, Note>,
    looks: BTreeMap<ServerId, Look>,
    cuts: Cuts,
    /// If the latest event cut (`true`) or healed (`false`) one link: its time, and which of the two it did.
    link_change: Option<(Time, bool)>,
    /// Empty during routine traffic.
    logs: OldLogs,
    /// The clients whose open request is drawn.
    drawn_calls: BTreeSet<ClientId>,
    /// The indexes of the uncommitted entries that were appended for drawn requests during routine traffic.
    awaited: BTreeSet<Index>,
    /// When the latest requests to real servers began.
    recent_requests: VecDeque<Time>,
    is_busy: bool,
}

impl Reader {
    /// Returns a reader that begins after the event `last`, and a first step that shows the cluster's state at that
    /// moment.
    pub fn new(cluster: &Cluster, last: EventId, at: Time, style: Style) -> (Reader, Step) {
        let mut reader = Reader { style, is_busy: !cluster.loads.is_empty(), ..Reader::default() };
        reader.update_logs(cluster);
        let waiting = cluster.clients.values().filter(|client| client.open.is_some() && !reader.is_busy);
        reader.drawn_calls = waiting.map(|client| client.id).collect();
        let step = Step {
            event: last,
            at,
            sent: cluster.network.in_flight.values().map(|it| (post(&it.packet, style), false)).collect(),
            looks: reader.update_looks(cluster),
            cuts: reader.update_cuts(cluster),
            calls: reader.drawn_calls.iter().map(|client| (*client, true)).collect(),
            is_busy: reader.is_busy,
            ..Step::default()
        };
        (reader, step)
    }

    /// Returns what to draw for an event. `checked` is the state after the event.
    pub fn read(&mut self, event: &Event, checked: &CheckedCluster) -> Step {
        let cluster = &checked.cluster;
        let mut step = Step { event: event.id, at: event.at, ..Step::default() };
        self.read_calls(event, cluster, &mut step);
        let arrived = arrival(event);
        let is_asked = arrived.is_some_and(|packet| self.is_drawn_request(packet));
        let notes: Vec<(ServerId, Note)> =
            event.notes().filter_map(|(id, note)| Some((id, self.find_news(id, note, is_asked)?))).collect();
        step.marks.extend(
            notes.iter().filter_map(|(id, note)| Some(((*id).into(), mark(&cluster.machines[id], note)?))),
        );
        step.ended.extend(arrived.map(|packet| self.read_arrival(packet, &notes, cluster)));
        event.news.iter().for_each(|detail| self.read_detail(detail, is_asked, &mut step));
        if let Trigger::Act(statement) = &event.trigger {
            step.cuts = self.update_cuts(cluster);
            step.marks.extend(matches!(**statement, Statement::Note(_)).then_some((TOP_ROW, Mark::Note)));
        }
        let change = link_change(event);
        step.replaces_cuts = change.is_some() && change == self.link_change;
        // A statement that changes no link draws nothing that the next statement could replace.
        self.link_change = change.filter(|_| step.cuts.is_some() || step.replaces_cuts);
        let violation =
            checked.witness.violations().iter().rev().take_while(|it| it.event == event.id).last();
        step.marks.extend(violation.map(|_| (TOP_ROW, Mark::Violation)));
        let writer = Writer {
            event,
            cluster,
            style: self.style,
            old_logs: &self.logs,
            is_known: &|id| self.looks.contains_key(&id),
        };
        step.captions = writer.captions(&step, &notes, violation);
        if self.is_busy || !step.marks.is_empty() {
            self.update_logs(cluster);
        }
        step.looks = self.update_looks(cluster);
        if self.style.level == Level::Terms {
            step.marks.retain(|(_, mark)| !matches!(mark, Mark::Stored(_) | Mark::Overwritten));
            step.calls.clear();
        }
        step
    }

    /// Records the client requests that begin or end in this event. A routine request gets only a small mark, when it
    /// is answered.
    fn read_calls(&mut self, event: &Event, cluster: &Cluster, step: &mut Step) {
        let (count, window) = BUSY_REQUESTS;
        self.recent_requests.retain(|at| *at + window > event.at);
        for detail in &event.news {
            match detail {
                EventDetail::Invoked { client, .. } => {
                    self.recent_requests.extend(cluster.is_replay().then_some(event.at));
                    self.recent_requests.drain(..self.recent_requests.len().saturating_sub(count));
                    if !cluster.loads.contains_key(client) && self.recent_requests.len() < count {
                        self.drawn_calls.insert(*client);
                        step.calls.push((*client, true));
                    }
                }
                EventDetail::Closed { client, .. } if self.drawn_calls.remove(client) => {
                    step.calls.push((*client, false));
                }
                EventDetail::Closed { client, outcome: Outcome::Answered(_), .. } => {
                    step.ticks.push(((*client).into(), Mark::Answered));
                }
                _ => {}
            }
        }
        let stays_busy = self.is_busy && !self.recent_requests.is_empty();
        self.is_busy = !cluster.loads.is_empty() || self.recent_requests.len() >= count || stays_busy;
        step.is_busy = self.is_busy;
    }

    fn read_arrival(&mut self, packet: &Packet, notes: &[(ServerId, Note)], cluster: &Cluster) -> End {
        let is_drawn =
            self.notable.remove(&packet.id) || notes.iter().any(|(id, note)| self.needs_its_arrow(*id, note));
        if is_drawn && !self.style.is_outline() {
            self.owed.insert((packet.to, packet.from));
        }
        let mut post = post(packet, self.style);
        let counts = |(id, note): &(ServerId, Note)| match note {
            Note::VoteCounted { .. } | Note::Committed { .. } => true,
            Note::Matched { index, .. } => {
                cluster.machines[id].host.as_ref().is_some_and(|host| host.server.commit_index < *index)
            }
            _ => false,
        };
        let is_to_a_client = matches!(packet.to, Party::Client(_));
        if post.kind == ArrowKind::Yes && !is_to_a_client && !notes.iter().any(counts) {
            post.kind = ArrowKind::Late;
        }
        End { post, loss: None, is_drawn }
    }

    /// Adds a sent or lost message, a crash or a start to `step`. `is_asked` says whether a client's drawn request has
    /// arrived in this event. The messages that such a request causes are notable, unless the style is an outline.
    fn read_detail(&mut self, detail: &EventDetail, is_asked: bool, step: &mut Step) {
        match detail {
            EventDetail::Sent(packet) => {
                let is_notable = !self.style.is_outline()
                    && (self.is_notable(packet) || is_asked || self.style.level == Level::Messages);
                self.notable.extend(is_notable.then_some(packet.id));
                let post = post(packet, self.style);
                let is_beat = post.kind == ArrowKind::Beat && !is_notable && !self.is_busy;
                step.ticks.extend((is_beat && !self.style.is_outline()).then_some((post.from, Mark::Beat)));
                step.sent.push((post, is_notable));
            }
            EventDetail::Lost(packet, loss) => {
                let is_dropped = *loss == Loss::Dropped && self.style.level != Level::Terms;
                let is_drawn = self.notable.remove(&packet.id) || is_dropped;
                step.ended.push(End { post: post(packet, self.style), loss: Some(*loss), is_drawn });
            }
            EventDetail::Crashed { server, .. } => step.marks.push(((*server).into(), Mark::Crash)),
            EventDetail::Started { server } => step.marks.push(((*server).into(), Mark::Start)),
            _ => {}
        }
    }

    /// Returns what is new in a note; `None` if it is routine or a repeat.
    fn find_news(&mut self, server: ServerId, note: &Note, is_asked: bool) -> Option<Note> {
        let is_news = match note {
            Note::Appended { index, .. } if self.is_busy => is_asked && self.awaited.insert(*index),
            Note::Committed { index, by: CommittedBy::Majority } if self.is_busy => {
                let later = self.awaited.split_off(&index.next());
                let index = *std::mem::replace(&mut self.awaited, later).last()?;
                return Some(Note::Committed { index, by: CommittedBy::Majority });
            }
            Note::Accepted { last, stored: 1, .. } if self.is_busy => self.awaited.contains(last),
            Note::Matched { index, .. } if self.is_busy => self.awaited.contains(index),
            Note::Accepted { .. } | Note::Committed { .. } | Note::Compacted { .. } => !self.is_busy,
            Note::Refused { .. } | Note::CommitHeldBack { .. } | Note::SnapshotNeeded { .. } => {
                self.latest_complaint.insert(server, note.clone()).as_ref() != Some(note)
            }
            _ => true,
        };
        is_news.then(|| note.clone())
    }

    /// Returns whether a note couldn't be understood without the message that caused it.
    fn needs_its_arrow(&self, server: ServerId, note: &Note) -> bool {
        let is_detail = matches!(
            note,
            Note::SteppedDown { .. }
                | Note::BackedUp { .. }
                | Note::Matched { .. }
                | Note::TermAdopted { .. }
        );
        match self.style.level {
            Level::Terms => false,
            _ if matches!(note, Note::Accepted { stored: 1.., .. }) => true,
            // The outline has no arrows for clients' requests, or for the rejected AppendEntries before a log is
            // repaired.
            Level::Outline | Level::Sketch => {
                is_turning_note(server, note) && !matches!(note, Note::Appended { .. } | Note::Refused { .. })
            }
            Level::Messages | Level::Steps => is_turning_note(server, note) || is_detail,
        }
    }

    fn is_drawn_request(&self, packet: &Packet) -> bool {
        matches!(&packet.body, Body::Request(request) if self.drawn_calls.contains(&request.client_id))
    }

    fn is_notable(&mut self, packet: &Packet) -> bool {
        let ends = (packet.from, packet.to);
        let message = match &packet.body {
            Body::Server(message) => message,
            Body::Request(_) => return self.is_drawn_request(packet),
            Body::Reply(_) => return matches!(packet.to, Party::Client(id) if self.drawn_calls.contains(&id)),
            Body::Watch(_) | Body::News(_) => return false,
        };
        match message {
            Message::AppendEntries(it) if it.entries.is_empty() => false,
            Message::AppendEntries(it) => {
                let entries = (it.term, it.prev_log_index, it.entries.len());
                self.latest_entries.insert(ends, entries) != Some(entries) && !self.is_busy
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
            Message::ReadIndex(_) | Message::ReadIndexReply(_) => !self.is_busy,
        }
    }

    fn update_logs(&mut self, cluster: &Cluster) {
        self.logs = if self.is_busy { OldLogs::default() } else { OldLogs::of(cluster, self.style) };
    }

    fn update_looks(&mut self, cluster: &Cluster) -> Vec<(ServerId, Look)> {
        let looks = cluster.machines.iter().map(|(id, machine)| (*id, look(machine)));
        looks.filter(|(id, look)| self.looks.insert(*id, *look) != Some(*look)).collect()
    }

    fn update_cuts(&mut self, cluster: &Cluster) -> Option<Cuts> {
        let mut sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        sides.iter_mut().for_each(|side| side.retain(|id| !is_gone(cluster, *id)));
        let has_cuts = cluster.network.any_cut();
        let ids = || cluster.machines.keys().copied().filter(|id| has_cuts && !is_gone(cluster, *id));
        let are_apart = |one, other| sides.iter().any(|side| side.contains(&one) != side.contains(&other));
        let links = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let links = links.filter(|&(from, to)| {
            from != to && cluster.network.is_cut(from.into(), to.into()) && !are_apart(from, to)
        });
        let cuts = Cuts { links: links.collect(), sides };
        (std::mem::replace(&mut self.cuts, cuts.clone()) != cuts).then_some(cuts)
    }
}

/// Returns what a diagram needs to know of a message.
pub(super) fn post(packet: &Packet, style: Style) -> Post {
    let answer = |is_yes: bool| if is_yes { ArrowKind::Yes } else { ArrowKind::No };
    let kind = match &packet.body {
        Body::Server(Message::RequestVoteReply(it) | Message::PreVoteReply(it)) => answer(it.vote_granted),
        Body::Server(Message::AppendEntriesReply(it)) => answer(it.success),
        Body::Server(Message::InstallSnapshotReply(_) | Message::ReadIndexReply(_)) => ArrowKind::Yes,
        Body::Server(Message::AppendEntries(it)) if it.entries.is_empty() => ArrowKind::Beat,
        Body::Reply(reply) => answer(matches!(reply.answer, Answer::Done(_))),
        Body::Server(_) | Body::Request(_) | Body::Watch(_) | Body::News(_) => ArrowKind::Request,
    };
    let Packet { id, from, to, sent_in, sent_at, arrives_at: due, .. } = *packet;
    Post { id, from, to, kind, name: name_message(packet, kind, style), sent_in, sent_at, due }
}

/// Returns the message that reaches its receiver in an event, either on schedule or through a `deliver` statement.
fn arrival(event: &Event) -> Option<&Arc<Packet>> {
    let packet = match &event.trigger {
        Trigger::Arrival(packet) => Some(packet),
        Trigger::Act(statement) if matches!(**statement, Statement::Deliver(_)) => event.handled.as_ref(),
        _ => None,
    };
    packet.filter(|packet| {
        !event.news.iter().any(|it| matches!(it, EventDetail::Lost(lost, _) if lost.id == packet.id))
    })
}

/// Returns the time of an event that cuts (`true`) or heals (`false`) one link; `None` for any other event.
fn link_change(event: &Event) -> Option<(Time, bool)> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let is_cut = matches!(**statement, Statement::Cut(_));
    (is_cut || matches!(**statement, Statement::Heal(Some(_)))).then_some((event.at, is_cut))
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
