//! Compares four ways to serve the same GET. Each runs in a copy of the cluster, so the run is not affected.

use std::collections::BTreeSet;

use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId, Outcome, Trigger};
use crate::sim::packet::{Answer, Body};
use crate::sim::real::RealEvent;
use crate::sim::settings::{Reads, Setting};
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::store::{Bytes, Command};
use crate::timeline::Timeline;
use crate::why;
use crate::words::language::phrase;

/// Maximum time to wait for a read.
const MAX_WAIT: Micros = Micros::millis(3_000);

/// The result of one way to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadResult {
    /// The read mode that was used.
    pub way: Reads,
    /// The server that was asked.
    pub asked: ServerId,
    /// The answer, or `None` if there was none.
    pub answer: Option<String>,
    /// Why there was no answer; `None` if there was one.
    pub failure: Option<String>,
    /// How long the read took.
    pub took: Micros,
    /// Number of messages caused, including the request and the reply.
    pub messages: usize,
    /// Number of revisions that the answering server was behind.
    pub behind: u64,
}

/// Reads a key in all four ways. The lease read first waits for a lease, and the local read asks the stalest server.
pub fn compare(cluster: &Cluster, key: &Bytes) -> Vec<ReadResult> {
    [Reads::Log, Reads::Index, Reads::Lease, Reads::Local]
        .into_iter()
        .filter_map(|way| try_read(cluster, key, way))
        .collect()
}

fn try_read(cluster: &Cluster, key: &Bytes, way: Reads) -> Option<ReadResult> {
    let mut world = cluster.clone();
    if world.is_replay() {
        world.act(&RealEvent::Off.into()).ok()?;
    }
    let settings = match way {
        Reads::Lease => vec![Setting::Stickiness(true), Setting::Reads(way)],
        _ => vec![Setting::Reads(way)],
    };
    world.act(&Statement::Set(settings)).ok()?;
    if way == Reads::Lease && cluster.settings.reads != Reads::Lease {
        let settled = world.now + Micros(2 * world.settings.server.heartbeat.0);
        while world.next_at().is_some_and(|at| at <= settled) && world.step() {}
    }
    let asked = if way == Reads::Local {
        stalest_server(&world)?
    } else {
        world.leader().or(stalest_server(&world))?
    };
    let client = ClientId(world.clients.keys().last().map_or(1, |id| id.0 + 1));
    let how = if way == Reads::Local { ReadMode::Local } else { ReadMode::AsSet };
    let command = Command::Get { key: key.clone() };
    let operation = Operation { command, at: Some(asked), how, revision: None };
    world.take_events();
    let asked_at = world.now;
    world.act(&Statement::Ask { client, operation }).ok()?;
    let mut watch = CostCounter { client, caused_events: BTreeSet::new(), messages: 0, revisions_behind: 0 };
    let (outcome, took) = loop {
        for event in world.take_events() {
            watch.record(&event, &world);
        }
        let closed = world.clients.get(&client).and_then(|client| client.closed.last());
        if let Some(end) = closed.and_then(|call| call.end.as_ref()) {
            break (end.outcome.clone(), end.at - asked_at);
        }
        if world.next_at().is_none_or(|at| at > asked_at + MAX_WAIT) || !world.step() {
            break (Outcome::Unknown, MAX_WAIT);
        }
    };
    let (answer, failure) = match outcome {
        Outcome::Answered(response) => (Some(response.to_string()), None),
        Outcome::Busy => (None, Some(phrase!("reads.busy", asked = asked).to_string())),
        Outcome::NotLeader | Outcome::Unknown => (None, Some(explain_failure(cluster, &world, asked))),
    };
    Some(ReadResult {
        way,
        asked,
        answer,
        failure,
        took,
        messages: watch.messages,
        behind: watch.revisions_behind,
    })
}

/// Explains why a server did not answer, from the cluster before and after the read.
fn explain_failure(before: &Cluster, after: &Cluster, asked: ServerId) -> String {
    if let Some(error) = why::explain_main_problem(before, &[], &[]) {
        return error.cause;
    }
    let Some(leader) = before.leader() else { return phrase!("reads.no_leader").to_string() };
    let server = |id| Some(&after.machines.get(&id)?.host.as_ref()?.server);
    if server(leader).is_some_and(|server| server.is_leader()) {
        return phrase!("reads.no_majority", asked = asked).to_string();
    }
    let candidates = after.machines.keys().filter(|id| **id != leader).filter_map(|id| {
        server(*id).filter(|server| server.voted_for == Some(*id)).map(|server| (server.current_term, id))
    });
    match candidates.max() {
        Some((term, rival)) => {
            phrase!("reads.deposed", leader = leader, rival = *rival, term = term).to_string()
        }
        None => phrase!("reads.stepped_down", leader = leader).to_string(),
    }
}

/// Returns the running server with the oldest state.
fn stalest_server(cluster: &Cluster) -> Option<ServerId> {
    let running = cluster.machines.iter().filter_map(|(id, machine)| Some((*id, machine.host.as_ref()?)));
    running.min_by_key(|(_, host)| (host.store.revision(), host.server.is_leader())).map(|(id, _)| id)
}

/// Counts the messages that one read causes.
struct CostCounter {
    client: ClientId,
    caused_events: BTreeSet<EventId>,
    messages: usize,
    revisions_behind: u64,
}

impl CostCounter {
    fn record(&mut self, event: &Event, world: &Cluster) {
        let of_it = event.cause.is_some_and(|cause| self.caused_events.contains(&cause));
        let by_timer = matches!(event.trigger, Trigger::Timer(_));
        if !(of_it && !by_timer || matches!(event.trigger, Trigger::Act(_))) {
            return;
        }
        self.caused_events.insert(event.id);
        for packet in event.sent() {
            self.messages += 1;
            let answers =
                matches!(&packet.body, Body::Reply(reply) if matches!(reply.answer, Answer::Done(_)));
            if let (Party::Server(by), true) = (packet.from, answers && packet.to == self.client.into()) {
                self.revisions_behind = revisions_behind(world, by);
            }
        }
    }
}

/// Returns the number of revisions that a server's store is behind the newest.
fn revisions_behind(cluster: &Cluster, id: ServerId) -> u64 {
    let revision = |id: &ServerId| Some(cluster.machines.get(id)?.host.as_ref()?.store.revision());
    let newest = cluster.machines.keys().filter_map(revision).max().unwrap_or(0);
    newest - revision(&id).unwrap_or(newest)
}

/// The results of the latest comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    key: String,
    tried_at: Time,
    results: Vec<ReadResult>,
}

impl Comparison {
    pub(crate) fn of_key(key: &str) -> Comparison {
        Comparison { key: key.into(), tried_at: Time(0), results: Vec::new() }
    }

    pub fn key(&self) -> &str {
        &self.key
    }

    pub fn tried_at(&self) -> Time {
        self.tried_at
    }

    /// Returns one result for each way to read; empty before the first try.
    pub fn results(&self) -> &[ReadResult] {
        &self.results
    }

    pub(crate) fn set_key(&mut self, key: String) {
        self.key = key;
    }

    /// Reads the key in all four ways at the playhead.
    pub(crate) fn try_reads(&mut self, timeline: &Timeline) {
        self.tried_at = timeline.now();
        self.results = compare(&timeline.frame().cluster, &self.key.trim().into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::play_lines;

    fn run(lines: &[&str]) -> Cluster {
        play_lines(5, lines.iter().copied()).checked().cluster.clone()
    }

    #[test]
    fn read_modes_differ_in_messages_and_time() {
        let cluster = run(&["timeout S1", "run 200ms", "SET x 1", "run 300ms"]);
        let tried = compare(&cluster, &b"x".to_vec());
        assert!(tried.iter().all(|tried| tried.answer.as_deref() == Some("\"1\"")), "{tried:?}");
        let messages: Vec<usize> = tried.iter().map(|tried| tried.messages).collect();
        // Two messages are the request and its answer. The log and ReadIndex also ask four followers and need two
        // answers.
        assert!(messages[0] >= 8 && messages[1] >= 8, "{messages:?}");
        assert_eq!(messages[2..], [2, 2]);
        assert!(tried[0].took > tried[1].took && tried[1].took > tried[2].took, "{tried:?}");
    }

    #[test]
    fn a_local_read_reports_its_staleness() {
        let lines = ["timeout S1", "run 200ms", "SET x 1", "run 300ms", "partition S5 | S1 S2 S3 S4"];
        let later = ["SET x 2", "run 100ms", "SET x 3", "run 300ms"];
        let cluster = run(&[&lines[..], &later[..]].concat());
        let tried = compare(&cluster, &b"x".to_vec());
        let local = tried.last().unwrap();
        assert_eq!((local.asked, local.behind, local.answer.as_deref()), (ServerId(5), 2, Some("\"1\"")));
        assert!(tried[..3].iter().all(|tried| tried.behind == 0 && tried.answer.as_deref() == Some("\"3\"")));
    }

    #[test]
    fn without_a_majority_only_a_local_read_is_answered() {
        let cluster = run(&[
            "timeout S1",
            "run 200ms",
            "SET x 1",
            "run 300ms",
            "partition S1 | S2 | S3 | S4 | S5",
            "run 100ms",
        ]);
        let answered: Vec<bool> =
            compare(&cluster, &b"x".to_vec()).iter().map(|tried| tried.answer.is_some()).collect();
        assert!(!answered[0] && !answered[1] && answered[3], "{answered:?}");
    }

    #[test]
    fn a_read_without_an_answer_names_the_cause() {
        for (fault, cause) in [
            (&["timeout S4"][..], "S4 started an election for term 2"),
            (&["kill S1"], "no leader"),
            (&["kill S3", "kill S4", "kill S5"], "S3, S4 and S5"),
            (&["partition S1 | S2 S3 S4 S5"], "S1"),
        ] {
            let tried = compare(&run(&[&["timeout S1", "run 200ms"], fault].concat()), &b"x".to_vec());
            assert!(tried.iter().all(|tried| tried.answer.is_some() != tried.failure.is_some()));
            assert!(tried[0].failure.as_ref().is_some_and(|why| why.contains(cause)), "{:?}", tried[0]);
        }
    }
}
