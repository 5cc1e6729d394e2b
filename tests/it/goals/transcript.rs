//! Answers questions about a run from its events, and about logs from their entries. It uses neither conditions nor the
//! checker, because the goals that it audits rely on those.

use std::collections::{BTreeMap, BTreeSet};

use raftarium::raft::log::Payload;
use raftarium::raft::message::Message;
use raftarium::raft::note::Note;
use raftarium::raft::{Index, ServerId, Term};
use raftarium_course::lesson::attempt::Attempt;
use raftarium_sim::sim::cluster::Cluster;
use raftarium_sim::sim::event::{Event, EventDetail, Outcome, Trigger};
use raftarium_sim::sim::packet::Body;
use raftarium_sim::sim::statement::Statement;
use raftarium_sim::store::wire::client_and_sequence;
use raftarium_sim::store::{Command, Response};

/// A client's number and a sequence number.
type RequestKey = (u32, u64);

/// A client's operation. Its moments are positions in the list of all details.
pub struct Request {
    pub key: RequestKey,
    pub command: Command,
    pub began: usize,
    /// When and how it ended, and which server was asked last.
    pub end: Option<(usize, Outcome, ServerId)>,
}

/// An entry that a server has applied.
pub struct Application {
    pub at: usize,
    pub server: ServerId,
    pub index: Index,
    pub term: Term,
    pub request: Option<RequestKey>,
}

pub struct Election {
    pub at: usize,
    pub server: ServerId,
    pub term: Term,
}

/// What has happened between the start of a task and its goal.
pub struct Transcript<'a> {
    start: &'a Cluster,
    end: &'a Cluster,
    events: &'a [Event],
    pub details: Vec<&'a EventDetail>,
    pub requests: Vec<Request>,
    pub applications: Vec<Application>,
    pub elections: Vec<Election>,
}

fn request_in(payload: &Payload) -> Option<RequestKey> {
    if let Payload::Command(bytes) = payload { client_and_sequence(bytes) } else { None }
}

impl Request {
    pub fn has_ended_with(&self, outcome: &Outcome) -> bool {
        self.end.as_ref().is_some_and(|(_, own, _)| own == outcome)
    }
}

impl<'a> Transcript<'a> {
    pub fn new(start: &'a Attempt, end: &'a Attempt) -> Transcript<'a> {
        let mut transcript = Transcript {
            start: &start.checked.cluster,
            end: &end.checked.cluster,
            events: &end.events,
            details: end.events.iter().flat_map(|event| &event.news).collect(),
            requests: Vec::new(),
            applications: Vec::new(),
            elections: Vec::new(),
        };
        for client in transcript.start.clients.values() {
            transcript.requests.extend(client.open.iter().map(|call| Request {
                key: (client.id.0, call.sequence),
                command: call.operation.command.clone(),
                began: 0,
                end: None,
            }));
        }
        for (at, detail) in transcript.details.clone().into_iter().enumerate() {
            transcript.record(at, detail);
        }
        transcript
    }

    fn record(&mut self, at: usize, detail: &EventDetail) {
        match detail {
            EventDetail::Invoked { client, sequence, command } => {
                let key = (client.0, *sequence);
                self.requests.push(Request { key, command: command.clone(), began: at, end: None });
            }
            EventDetail::Closed { client, sequence, asked, outcome } => {
                let request = self.requests.iter_mut().find(|it| it.key == (client.0, *sequence));
                request.expect("it was invoked").end = Some((at, outcome.clone(), *asked));
            }
            &EventDetail::Applied { server, index, term, ref payload, .. } => {
                self.applications.push(Application { at, server, index, term, request: request_in(payload) });
            }
            &EventDetail::Server(server, Note::Elected { term }) => {
                self.elections.push(Election { at, server, term });
            }
            _ => {}
        }
    }

    pub fn has_statement(&self, is_meant: impl Fn(&Statement) -> bool) -> bool {
        self.events.iter().any(|event| matches!(&event.trigger, Trigger::Act(it) if is_meant(it)))
    }

    /// Returns all notes, each with its moment and its server.
    pub fn notes(&self) -> impl Iterator<Item = (usize, ServerId, &Note)> {
        self.details.iter().enumerate().filter_map(|(at, detail)| match detail {
            EventDetail::Server(id, note) => Some((at, *id, note)),
            _ => None,
        })
    }

    pub fn has_note(&self, server: u16, is_meant: impl Fn(&Note) -> bool) -> bool {
        self.notes().any(|(_, id, note)| id.0 == server && is_meant(note))
    }

    /// Returns the writes whose clients were told OK.
    pub fn confirmed_writes(&self) -> impl Iterator<Item = &Request> {
        let writes = self.requests.iter().filter(|request| !request.command.reads_only());
        writes.filter(|request| request.has_ended_with(&Outcome::Answered(Response::Ok)))
    }

    /// Returns the write with this text that was confirmed first.
    pub fn find_confirmed(&self, command: &str) -> Option<&Request> {
        self.confirmed_writes().find(|request| request.command.to_string() == command)
    }

    /// Returns the indexes at which any server has applied a request.
    pub fn applied_indexes(&self, request: &Request) -> BTreeSet<Index> {
        self.applications.iter().filter(|it| it.request == Some(request.key)).map(|it| it.index).collect()
    }

    /// Returns the first index at which a server's log holds a request in the end.
    pub fn find_in_log(&self, server: u16, request: &Request) -> Option<Index> {
        let mut entries = self.end.machines[&ServerId(server)].log().iter();
        entries.find(|(_, entry)| request_in(&entry.payload) == Some(request.key)).map(|(index, _)| index)
    }

    /// Returns the numbers of the servers that are down in the end.
    pub fn crashed(&self) -> Vec<u16> {
        let machines = self.start.machines.iter();
        let mut down: BTreeSet<u16> =
            machines.filter(|(_, it)| it.host.is_none()).map(|(id, _)| id.0).collect();
        for detail in &self.details {
            match detail {
                EventDetail::Crashed { server, .. } => down.insert(server.0),
                EventDetail::Started { server } => down.remove(&server.0),
                _ => false,
            };
        }
        down.into_iter().collect()
    }

    /// Returns whether a server crashed after a moment, with a write that wasn't on its disk yet.
    pub fn lost_a_write_after(&self, id: ServerId, at: usize) -> bool {
        let mut later = self.details[at..].iter();
        later.any(|it| matches!(it, EventDetail::Crashed { server, writes: 1.., .. } if *server == id))
    }

    /// Returns the votes that each server gave in a term, each with its moment. A candidate votes for itself.
    pub fn votes(&self, in_term: Term) -> BTreeMap<ServerId, BTreeMap<ServerId, usize>> {
        let mut votes: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
        for (at, voter, note) in self.notes() {
            let candidate = match *note {
                Note::ElectionStarted { term, .. } if term == in_term => voter,
                Note::VoteGranted { to, term, pre: false } if term == in_term => to,
                _ => continue,
            };
            votes.entry(voter).or_default().entry(candidate).or_insert(at);
        }
        votes
    }

    /// Returns a term that two servers have won.
    pub fn term_with_two_leaders(&self) -> Option<Term> {
        let has_rival =
            |one: &&Election| self.elections.iter().any(|it| it.term == one.term && it.server != one.server);
        self.elections.iter().find(has_rival).map(|election| election.term)
    }

    /// Returns the applied entries that the winner of a later term lacked.
    pub fn entries_that_a_leader_lacked(&self) -> impl Iterator<Item = &Application> {
        let is_lacked = |entry: &&Application| {
            self.elections.iter().any(|it| it.term > entry.term && self.lacked(it, entry))
        };
        self.applications.iter().filter(is_lacked)
    }

    /// A leader may have been deposed and repaired since, so its request for votes counts too.
    fn lacked(&self, election: &Election, entry: &Application) -> bool {
        let mut packets = self.events.iter().flat_map(Event::sent);
        let was_behind = packets.any(|packet| match &packet.body {
            Body::Server(Message::RequestVote(it))
                if (it.candidate_id, it.term) == (election.server, election.term) =>
            {
                let has_other_entry = it.last_log_index == entry.index && it.last_log_term != entry.term;
                it.last_log_index < entry.index || it.last_log_term < entry.term || has_other_entry
            }
            _ => false,
        });
        let log = self.end.machines[&election.server].log();
        was_behind || entry.index > log.prefix.index && log.term(entry.index) != Some(entry.term)
    }

    /// Returns whether a server answered a read, although it lacked a write that was applied before the read began.
    pub fn has_old_answer(&self) -> bool {
        self.requests.iter().filter(|request| request.command.reads_only()).any(|read| {
            let Some((_, Outcome::Answered(_), server)) = read.end else { return false };
            let earlier = || self.applications.iter().filter(|it| it.at < read.began);
            let is_unknown =
                |write: &Application| !earlier().any(|it| it.server == server && it.index == write.index);
            earlier().filter(|it| it.request.is_some()).any(is_unknown)
        })
    }
}
