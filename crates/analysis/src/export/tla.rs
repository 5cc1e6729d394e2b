//! Writes a trace for the TLA+ specification of etcd's Raft, in the format that its `state_trace.go` writes and
//! `Traceetcdraft.tla` reads.
//!
//! Where the implementations differ, the trace shows what etcd would do:
//!
//! - In etcd, `Ready` persists all changes and sends all queued messages. So a message is traced when it is created,
//!   and `Ready` when a write ends or a message leaves without one.
//! - In etcd, candidates and leaders reply to themselves. The trace adds these replies once the data is on disk.
//! - etcd persists the commit index, so in the trace it survives a crash.
//!
//! Pre-votes, reads and TimeoutNow are left out, as in etcd, and so are all snapshot chunks but the last. A heartbeat
//! is an empty AppendEntries, so it becomes a `MsgApp`.
//!
//! An etcd cluster starts in term 1 with one entry per member; ours starts in term 0 with an empty log. The trace adds
//! those entries, raises all terms by one and all indexes by the number of members. A run that uses `given` is traced
//! unchanged.
//!
//! The specification has no joint configurations, so a joint change of one voter is traced as a simple change. Appending
//! its first entry is the `ChangeConf`, appending the second is a `Replicate`, and applying that is the `ApplyConfChange`.
//!
//! | Raftarium | etcd |
//! |---|---|
//! | the cluster begins | `InitState`, `BecomeFollower`, `ApplyConfChange`, `Ready` for each server |
//! | a server starts again | `InitState` |
//! | a write ends, or a message is sent without a write | `Ready` |
//! | an election begins | `BecomeCandidate` |
//! | an election is won | `BecomeLeader` |
//! | a server adopts a term or steps down | `BecomeFollower` |
//! | the leader appends a command or its no-op | `Replicate` |
//! | the leader appends a configuration | `ChangeConf` |
//! | the leader's commitIndex rises | `Commit` |
//! | a configuration is applied | `ApplyConfChange` |
//! | AppendEntries, or the last chunk of InstallSnapshot | `SendAppendEntriesRequest` and `ReceiveAppendEntriesRequest`, with a message of type `MsgApp` or `MsgSnap` |
//! | the reply to either | `SendAppendEntriesResponse` and `ReceiveAppendEntriesResponse`, with `MsgAppResp` |
//! | RequestVote | `SendRequestVoteRequest` and `ReceiveRequestVoteRequest`, with `MsgVote` |
//! | the reply to RequestVote | `SendRequestVoteResponse` and `ReceiveRequestVoteResponse`, with `MsgVoteResp` |
//! | a candidate's own vote, or a leader's new entry, has reached its disk | The server receives a `MsgVoteResp` or `MsgAppResp` from itself, which is how etcd counts a server's own vote or copy |
//!
//! Each line is a record `{"level":"debug","ts":…,"msg":"trace","event":{…},"tag":"trace"}`.
//!
//! The event has `name`, `nid`, `state` (`term`, `vote`, `commit`), `role`, `log` (the last index), `conf` (voters and
//! outgoing voters), `msg` and `prop`. `ts` is the run's time in seconds plus 1,000,000,000, with further digits that
//! order the records of one microsecond.
//!
//! `docs/exports.md` lists the runs for which the specification has no step. Adding a server is among them, because our
//! leader sends entries to it before the change is applied, and etcd starts it without the initial entries.

mod records;
mod stamps;

use std::collections::{BTreeMap, VecDeque};

use serde_json::{Value, json};

use self::records::{
    Fields, bootstrap_records, ids, is_joint_for_one_voter, membership_changes, voter_sets, wrap_in_record,
};
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::server::{Effect, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::MessageId;
use crate::sim::statement::{Party, Statement};

pub use self::stamps::Stamps;

/// Converts events to trace records.
#[derive(Clone, Debug)]
pub struct Tracer {
    /// The offsets added to terms and indexes.
    offsets: (u64, u64),
    servers: BTreeMap<ServerId, TracedServer>,
    /// The traced form of each message in flight.
    in_flight: BTreeMap<MessageId, TracedMessage>,
    pending_records: Vec<Value>,
}

/// A server's last traced state, with offsets applied.
#[derive(Clone, Debug)]
struct TracedServer {
    term: u64,
    vote: u64,
    role: &'static str,
    log: u64,
    commit: u64,
    /// The commit index after a crash.
    commit_on_disk: u64,
    /// The voters and outgoing voters of the last applied configuration.
    conf: [Vec<String>; 2],
    /// The last index that it acknowledges.
    match_index: u64,
    /// Replies to itself, each with the term and index that must be on disk before it is received.
    replies_to_self: VecDeque<(Term, Index, TracedMessage)>,
    /// Messages that wait for its disk.
    waiting_for_disk: Vec<(ServerId, Message, TracedMessage)>,
}

/// A message's record name without `Send` or `Receive`, and its fields.
type TracedMessage = (&'static str, Value);

impl Tracer {
    /// Starts a trace before the first event. Also returns the records of the initial state.
    pub fn new(cluster: &Cluster) -> (Tracer, Vec<Value>) {
        let hosts = || cluster.machines.values().filter_map(|machine| machine.host.as_ref());
        let is_fresh =
            |server: &Server| server.current_term == Term(0) && server.log.last_index() == Index(0);
        let fresh = hosts().all(|host| is_fresh(&host.server));
        let members = hosts().next().map_or(0, |host| host.server.configuration().voters.len() as u64);
        let offsets = if fresh { (1, members) } else { (0, 0) };
        let mut tracer = Tracer {
            offsets,
            servers: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            pending_records: Vec::new(),
        };
        for host in hosts() {
            if fresh {
                tracer.servers.insert(host.server.id, tracer.current_state(&host.server));
                tracer.pending_records.extend(bootstrap_records(&host.server));
            } else {
                tracer.trace_start(&host.server);
            }
            tracer.push_record(host.server.id, "Ready", None, None);
        }
        let traces = std::mem::take(&mut tracer.pending_records);
        (tracer, traces)
    }

    /// Returns the records for an event. `now` is the cluster after it.
    pub(crate) fn trace_event(&mut self, event: &Event, now: &Cluster) -> Vec<Value> {
        let arrived = self.trace_arrival(event, now);
        for news in &event.news {
            match news {
                EventDetail::Server(id, note) => self.trace_note(*id, note, arrived.as_ref(), now),
                EventDetail::Started { server } => {
                    if let Some(server) = running_server(now, *server) {
                        self.trace_start(server);
                    }
                }
                EventDetail::WriteEnded { server } => self.trace_ready(*server, now),
                EventDetail::Applied { server, payload: Payload::Configuration(configuration), .. }
                    if !is_joint_for_one_voter(configuration) =>
                {
                    let prop = json!({ "cc": { "newconf": ids(&configuration.voters) } });
                    self.push_record(*server, "ApplyConfChange", None, Some(prop));
                    if let Some(traced) = self.servers.get_mut(server) {
                        traced.conf = voter_sets(configuration);
                    }
                }
                _ => {}
            }
        }
        let ids: Vec<ServerId> = self.servers.keys().copied().collect();
        ids.into_iter().for_each(|id| self.trace_sends(id, event, now));
        std::mem::take(&mut self.pending_records)
    }

    /// Traces the receipt of a message, with the server's state before it.
    fn trace_arrival(&mut self, event: &Event, now: &Cluster) -> Option<Value> {
        let packet = match &event.trigger {
            Trigger::Arrival(packet) => packet,
            Trigger::Act(act) if matches!(**act, Statement::Deliver(_)) => event.handled.as_ref()?,
            _ => return None,
        };
        let (name, message) = self.in_flight.remove(&packet.id)?;
        let Party::Server(to) = packet.to else { return None };
        running_server(now, to)?;
        if event.news.iter().any(|news| matches!(news, EventDetail::Queued(_))) {
            return None;
        }
        self.push_record(to, &format!("Receive{name}"), Some(message.clone()), None);
        Some(message)
    }

    fn trace_note(&mut self, id: ServerId, note: &Note, arrived: Option<&Value>, now: &Cluster) {
        if let Note::Elected { .. } | Note::Committed { by: CommittedBy::Majority, .. } = note {
            // With `fsync=0ms` no event marks the end of the write.
            if self.servers.get(&id).is_some_and(|traced| !traced.replies_to_self.is_empty())
                && is_idle(now, id)
            {
                self.trace_ready(id, now);
            }
        }
        let (terms, indexes) = self.offsets;
        let Some(traced) = self.servers.get_mut(&id) else { return };
        let name = match note {
            Note::ElectionStarted { term, .. } => {
                (traced.term, traced.vote, traced.role) = (term.0 + terms, id.0.into(), "StateCandidate");
                "BecomeCandidate"
            }
            Note::TermAdopted { term, .. } => {
                (traced.term, traced.vote, traced.role) = (term.0 + terms, 0, "StateFollower");
                "BecomeFollower"
            }
            Note::SteppedDown { .. } if traced.role != "StateFollower" => {
                traced.role = "StateFollower";
                "BecomeFollower"
            }
            Note::Elected { .. } => {
                traced.role = "StateLeader";
                "BecomeLeader"
            }
            Note::Committed { index, by: CommittedBy::Majority } => {
                traced.commit = traced.commit.max(index.0 + indexes);
                "Commit"
            }
            Note::Appended { index, .. } => {
                traced.log = index.0 + indexes;
                return self.trace_append(id, *index, now);
            }
            Note::VoteGranted { to, pre: false, .. } => return traced.vote = to.0.into(),
            Note::Accepted { prev, last, end, .. } => {
                let leaders = arrived.and_then(|message| message["commit"].as_u64()).unwrap_or(0);
                let last = last.0 + indexes;
                // etcd answers with its commit index if the message starts below it.
                let known = prev.0 + indexes < traced.commit;
                traced.match_index = if known { traced.commit } else { last };
                traced.commit = traced.commit.max(leaders.min(last));
                return traced.log = end.0 + indexes;
            }
            Note::SnapshotInstalled { index, kept, .. } => {
                traced.commit = traced.commit.max(index.0 + indexes);
                return traced.log = index.0 + indexes + *kept as u64;
            }
            _ => return,
        };
        self.push_record(id, name, None, None);
        if let Note::ElectionStarted { term, .. } = note {
            self.send_to_self(id, *term, Index(0));
        }
    }

    /// Traces a leader's append and its acknowledgement to itself.
    fn trace_append(&mut self, id: ServerId, index: Index, now: &Cluster) {
        let Some(server) = running_server(now, id) else { return };
        let change = match server.log.get(index).map(|entry| &entry.payload) {
            Some(Payload::Configuration(configuration)) => membership_changes(configuration, server, index),
            Some(Payload::Noop | Payload::Command(_)) | None => None,
        };
        // The entry that ends a joint configuration adds and removes no server. It is traced as an ordinary entry, so
        // that the specification's log stays as long as ours.
        self.push_record(id, if change.is_some() { "ChangeConf" } else { "Replicate" }, None, change);
        self.send_to_self(id, server.current_term, index);
    }

    /// Traces a candidate's vote for itself, or a leader's acknowledgement of its entry at `index`.
    fn send_to_self(&mut self, id: ServerId, term: Term, index: Index) {
        let (terms, indexes) = self.offsets;
        let fields = Fields { term: term.0 + terms, ..Fields::default() };
        let (name, message) = if index == Index(0) {
            ("RequestVoteResponse", fields.message("MsgVoteResp", id, id))
        } else {
            let fields = Fields { index: index.0 + indexes, ..fields };
            ("AppendEntriesResponse", fields.message("MsgAppResp", id, id))
        };
        self.push_record(id, &format!("Send{name}"), Some(message.clone()), None);
        if let Some(traced) = self.servers.get_mut(&id) {
            traced.replies_to_self.push_back((term, index, (name, message)));
        }
    }
}

impl Tracer {
    /// Traces a start or restart.
    fn trace_start(&mut self, server: &Server) {
        let mut traced = self.current_state(server);
        if let Some(before) = self.servers.get(&server.id) {
            (traced.commit, traced.commit_on_disk) = (before.commit_on_disk, before.commit_on_disk);
            traced.conf = before.conf.clone();
        }
        self.servers.insert(server.id, traced);
        self.push_record(server.id, "InitState", None, None);
    }

    fn current_state(&self, server: &Server) -> TracedServer {
        let (terms, indexes) = self.offsets;
        let commit = server.commit_index.0 + indexes;
        TracedServer {
            term: server.current_term.0 + terms,
            vote: server.voted_for.map_or(0, |id| id.0.into()),
            role: "StateFollower",
            log: server.log.last_index().0 + indexes,
            commit,
            commit_on_disk: commit,
            conf: voter_sets(server.configuration()),
            match_index: 0,
            replies_to_self: VecDeque::new(),
            waiting_for_disk: Vec::new(),
        }
    }

    /// Traces the messages that a server created, and `Ready` if they left at once.
    fn trace_sends(&mut self, id: ServerId, event: &Event, now: &Cluster) {
        let left = event.news.iter().filter_map(|news| match news {
            EventDetail::Sent(packet) if packet.from == id.into() && packet.copy_of.is_none() => {
                let Party::Server(to) = packet.to else { return None };
                Some((to, packet.message()?, Some(packet.id)))
            }
            _ => None,
        });
        let host = now.machines.get(&id).and_then(|machine| machine.host.as_ref());
        let held_back = host.iter().flat_map(|host| host.held_back()).filter_map(|effect| match effect {
            Effect::Send { to, message, .. } => Some((*to, message, None)),
            _ => None,
        });
        let Some(traced) = self.servers.get_mut(&id) else { return };
        let mut waited = std::mem::take(&mut traced.waiting_for_disk);
        let mut ready = false;
        for (to, message, packet) in left.chain(held_back) {
            let known = waited.iter().position(|(other, known, _)| *other == to && known == message);
            let text = match known {
                Some(position) => waited.remove(position).2,
                None => {
                    let Some((name, fields)) = self.convert_message(id, to, message) else { continue };
                    self.push_record(id, &format!("Send{name}"), Some(fields.clone()), None);
                    ready |= packet.is_some();
                    (name, fields)
                }
            };
            if let Some(packet) = packet {
                self.in_flight.insert(packet, text);
            } else if let Some(traced) = self.servers.get_mut(&id) {
                traced.waiting_for_disk.push((to, message.clone(), text));
            }
        }
        if ready {
            self.trace_ready(id, now);
        }
    }

    /// Traces `Ready`: all changes are persisted and all messages sent.
    fn trace_ready(&mut self, id: ServerId, now: &Cluster) {
        self.push_record(id, "Ready", None, None);
        if let Some(traced) = self.servers.get_mut(&id) {
            traced.commit_on_disk = traced.commit;
        }
        self.receive_from_self(id, now);
    }

    /// Traces the receipt of a server's replies to itself whose data is on disk.
    fn receive_from_self(&mut self, id: ServerId, now: &Cluster) {
        let Some(machine) = now.machines.get(&id) else { return };
        let disk = &machine.disk.durable;
        let has = |(term, index, _): &mut (Term, Index, TracedMessage)| {
            disk.current_term >= *term && disk.log.last_index() >= *index
        };
        while let Some(traced) = self.servers.get_mut(&id)
            && let Some((.., (name, message))) = traced.replies_to_self.pop_front_if(has)
        {
            self.push_record(id, &format!("Receive{name}"), Some(message), None);
        }
    }

    /// Converts a message to etcd's form, or returns `None` if it has no counterpart.
    fn convert_message(&self, from: ServerId, to: ServerId, message: &Message) -> Option<TracedMessage> {
        let (terms, indexes) = self.offsets;
        let (index, log_term) = (|index: Index| index.0 + indexes, |term: Term| term.0 + terms);
        let traced = self.servers.get(&from)?;
        let fields = Fields { term: log_term(message.term()), ..Fields::default() };
        let (name, kind, fields) = match message {
            Message::RequestVote(m) => {
                let (log_term, index) = (log_term(m.last_log_term), index(m.last_log_index));
                ("RequestVoteRequest", "MsgVote", Fields { log_term, index, ..fields })
            }
            Message::RequestVoteReply(m) => {
                ("RequestVoteResponse", "MsgVoteResp", Fields { reject: !m.vote_granted, ..fields })
            }
            Message::AppendEntries(m) => {
                let (log_term, index, entries) =
                    (log_term(m.prev_log_term), index(m.prev_log_index), m.entries.len() as u64);
                let commit = traced.commit.min(index + entries);
                ("AppendEntriesRequest", "MsgApp", Fields { log_term, index, entries, commit, ..fields })
            }
            Message::AppendEntriesReply(m) if m.success => {
                ("AppendEntriesResponse", "MsgAppResp", Fields { index: traced.match_index, ..fields })
            }
            Message::AppendEntriesReply(m) => {
                let (index, reject_hint) = (index(m.prev_log_index), index(m.conflict_index));
                ("AppendEntriesResponse", "MsgAppResp", Fields { index, reject: true, reject_hint, ..fields })
            }
            Message::InstallSnapshot(m) if m.done => (
                "AppendEntriesRequest",
                "MsgSnap",
                Fields { entries: index(m.last_included_index), ..fields },
            ),
            Message::InstallSnapshotReply(m) if m.installed => {
                let index = index(m.last_included_index?);
                ("AppendEntriesResponse", "MsgAppResp", Fields { index, ..fields })
            }
            Message::InstallSnapshot(_)
            | Message::InstallSnapshotReply(_)
            | Message::PreVote(_)
            | Message::PreVoteReply(_) => return None,
            Message::TimeoutNow(_) | Message::ReadIndex(_) | Message::ReadIndexReply(_) => return None,
        };
        Some((name, fields.message(kind, from, to)))
    }

    /// Appends a record with the server's current traced state.
    fn push_record(&mut self, id: ServerId, name: &str, message: Option<Value>, prop: Option<Value>) {
        let Some(traced) = self.servers.get(&id) else { return };
        let mut event = json!({
            "name": name,
            "nid": id.0.to_string(),
            "state": { "term": traced.term, "vote": traced.vote.to_string(), "commit": traced.commit },
            "role": traced.role,
            "log": traced.log,
            "conf": traced.conf,
        });
        message.into_iter().for_each(|message| event["msg"] = message);
        prop.into_iter().for_each(|prop| event["prop"] = prop);
        self.pending_records.push(wrap_in_record(event));
    }
}

fn running_server(cluster: &Cluster, id: ServerId) -> Option<&Server> {
    cluster.machines.get(&id)?.host.as_ref().map(|host| &host.server)
}

/// Returns whether a server has no pending writes.
fn is_idle(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines.get(&id).is_some_and(|machine| machine.disk.pending.is_empty())
}
