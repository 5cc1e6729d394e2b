//! Corrupts a cluster by hand and tests what the checker reports.
//!
//! Each test starts with three servers. S1 leads term 1, three entries are applied everywhere, and a fourth is only
//! in S1's log.

mod beliefs;
mod entries;
mod leaders;
mod servers;

use super::invariants::Invariant::{self, *};
use super::*;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload, Prefix};
use crate::raft::message::{Message, RequestVote, VoteReply};
use crate::raft::server::Server;
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::event::{EventDetail, EventId, Outcome, Trigger};
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Operation, ReadMode};
use crate::store::{Command, Guarantee, Request, Response, Store};

/// A run whose state the tests modify directly.
struct Fixture {
    checked: CheckedCluster,
    next: EventId,
}

impl Fixture {
    fn new() -> Fixture {
        let mut setup = Setup::default();
        let settings = [Setting::Timers(false), Setting::Fsync(Default::default(), Default::default())];
        settings.into_iter().for_each(|setting| setup.settings.set(setting).unwrap());
        let mut watched = CheckedCluster::new(&setup).unwrap();
        let mut act = |statement| drop(watched.act(&statement).unwrap());
        act(Statement::Timeout(s(1).into()));
        act(Statement::Settle(vec![]));
        for line in ["SET x 1", "SET y 1"] {
            act(ask(line));
            act(Statement::Settle(vec![]));
        }
        act(Statement::Beat(s(1)));
        act(Statement::Settle(vec![]));
        act(ask("SET z 1"));
        act(Statement::Settle(vec![s(1).into(), Party::Client(ClientId(1))]));
        assert_eq!(
            watched.cluster.machines.values().map(|m| m.disk.durable.log.last_index().0).collect::<Vec<_>>(),
            [4, 3, 3]
        );
        let next = EventId(1_001);
        Fixture { checked: watched, next }
    }

    fn server(&mut self, id: u16) -> &mut Server {
        &mut self.checked.cluster.machines.get_mut(&s(id)).unwrap().host.as_mut().unwrap().server
    }

    fn disk(&mut self, id: u16) -> &mut Log {
        &mut self.checked.cluster.machines.get_mut(&s(id)).unwrap().disk.durable.log
    }

    /// Makes the checker check all servers, as after an event with these details.
    fn check_all(&mut self, news: Vec<EventDetail>) {
        let (id, at) = (self.next, self.checked.cluster.now);
        self.next = EventId(id.0 + 1);
        let trigger = Trigger::Act(Statement::Note(String::new()).into());
        self.checked
            .witness
            .check(&self.checked.cluster, &Event { id, at, cause: None, trigger, handled: None, news });
    }

    fn violations(&self) -> Vec<(Invariant, String)> {
        let violations = self.checked.witness.violations();
        violations.iter().map(|violation| (violation.invariant, violation.text())).collect()
    }
}

fn s(number: u16) -> ServerId {
    ServerId(number)
}

fn ask(line: &str) -> Statement {
    let words: Vec<Vec<u8>> = line.split(' ').map(Into::into).collect();
    let operation = Operation {
        command: Command::parse(&words).unwrap(),
        at: None,
        how: ReadMode::AsSet,
        revision: None,
    };
    Statement::Ask { client: ClientId(1), operation }
}

fn noop(term: u64) -> Entry {
    Entry { term: Term(term), stamp: Time(0), payload: Payload::Noop }
}

fn sent(from: u16, to: u16, message: Message) -> EventDetail {
    let (from, to, body) = (s(from).into(), s(to).into(), Body::Server(message));
    let (sent_at, arrives_at, sent_in) = (Time(0), Time(0), EventId(0));
    EventDetail::Sent(
        Packet { id: MessageId(0), from, to, body, sent_at, arrives_at, sent_in, copy_of: None }.into(),
    )
}

/// Injects a fault and compares the reported violations.
fn check(fault: impl FnOnce(&mut Fixture) -> Vec<EventDetail>, expected: &[(Invariant, &str)]) {
    let expected = Vec::from_iter(expected.iter().map(|(invariant, text)| (*invariant, text.to_string())));
    let mut fixture = Fixture::new();
    assert_eq!(fixture.violations(), []);
    let news = fault(&mut fixture);
    fixture.check_all(news);
    assert_eq!(fixture.violations(), expected);
    fixture.check_all(Vec::new());
    assert_eq!(fixture.violations(), expected, "each fault is reported once");
}

/// Makes a server the leader of `term` without changing its log.
fn make_leader(fixture: &mut Fixture, id: u16, term: u64) {
    let role = fixture.server(1).role.clone();
    let server = fixture.server(id);
    (server.role, server.current_term, server.voted_for) = (role, Term(term), Some(s(id)));
}
