//! The invariant checker: checks the cluster after every event and collects violations.
//!
//! Only the servers that an event touched are inspected, and only the changed parts of their logs. Each check gets an
//! `Observation`: the server now and at the previous check. The checker also reads the event's details, such as sent
//! messages and answers to clients.

use std::sync::Arc;

use super::changes::Changes;
use super::commits::{self, CommitAdvance};
use super::finding::Finding;
use super::history::{History, Moment, Step};
use super::invariants::{Invariant, Violation};
use super::linearize::Verdict;
use super::mirror::{CompareScope, LogCopy};
use super::observation::{Observation, ServerRecord, VolatileState};
use super::records::Records;
use super::refusals::Refusals;
use super::report::{Report, ViolationDetails};
use super::states::AppliedEntry;
use super::{beliefs, elections, logs, monotonic, states, well_formed};
use crate::host::Host;
use crate::raft::note::Note;
use crate::raft::{Index, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Outcome, Trigger};
use crate::sim::fate::Fate;
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, Packet, WatchRequest};
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, DiskFault, Operation, Party, Setup, Statement};
use crate::store::quick_hash;

/// The number of events between full comparisons of one server's logs.
const SWEEP_INTERVAL: u64 = 4096;

/// The recorded history of a run, and its violations.
#[derive(Clone, Debug)]
pub struct InvariantChecker {
    /// Indexed by server number.
    servers: Vec<Option<Box<ServerRecord>>>,
    records: Records,
    changes: Changes,
    history: History,
    refusals: Refusals,
    /// The hash of the keys that expired just before the next applied entry.
    expired_keys_hash: Option<u64>,
    report: Report,
}

impl InvariantChecker {
    /// Checks the cluster before its first event.
    pub fn new(setup: &Setup, cluster: &Cluster) -> InvariantChecker {
        let mut checker = InvariantChecker {
            servers: Vec::new(),
            records: Records::default(),
            changes: Changes::from_setup(&setup.given),
            history: if cluster.is_replay() {
                super::saved::history(cluster)
            } else {
                History::new(&setup.given)
            },
            refusals: Refusals::default(),
            expired_keys_hash: None,
            report: Report::default(),
        };
        for (id, machine) in &cluster.machines {
            checker.record_given(*id, machine);
            checker.check_server(*id, cluster, &initial_event(), CompareScope::WholeLog);
        }
        checker
    }

    /// Checks the cluster after an event.
    pub fn check(&mut self, cluster: &Cluster, event: &Event) {
        self.report.begin(event);
        let (touched, swept) = (affected_server(event), server_due_for_sweep(cluster, event));
        let scope_for = |id| compare_scope(cluster, swept == Some(id));
        // A client's call only sends a message. Any other statement may change any server.
        if matches!(&event.trigger, Trigger::Act(statement) if !matches!(**statement, Statement::Ask { .. }))
        {
            cluster.machines.keys().for_each(|id| self.check_server(*id, cluster, event, scope_for(*id)));
        } else {
            let others = swept.filter(|swept| touched != Some(*swept));
            touched
                .into_iter()
                .chain(others)
                .for_each(|id| self.check_server(id, cluster, event, scope_for(id)));
        }
        for news in &event.news {
            self.check_detail(cluster, event, news);
        }
        for (id, index, digest) in cluster.store_digests.as_deref().unwrap_or_default() {
            states::compare_digest(*id, *index, *digest, &mut self.records, &mut self.report);
        }
        if cluster.settings.server.lease {
            beliefs::check_leases(cluster, &self.records, &mut self.report);
        }
    }

    /// Decodes the snapshot on every disk and compares it with the stores seen at its index.
    ///
    /// [`check`](InvariantChecker::check) sees a snapshot only when a server loads it, because decoding is slow.
    pub fn check_snapshots(&mut self, cluster: &Cluster) {
        for (id, machine) in &cluster.machines {
            if let Some(snapshot) = &machine.disk.durable.snapshot {
                states::compare_snapshot(*id, snapshot, &mut self.records, &mut self.report);
            }
        }
    }

    /// Makes the recorded logs share memory with the cluster's.
    pub(super) fn share_memory_with(&mut self, cluster: &Cluster) {
        for (id, machine) in &cluster.machines {
            let Some(Some(known)) = self.servers.get_mut(usize::from(id.0)) else { continue };
            known.disk.share_memory_with_log(&machine.disk.durable.log);
            machine.host.iter().for_each(|host| known.log.share_memory_with_log(&host.server.log));
        }
    }

    /// Returns the violations so far, oldest first, each fault once.
    pub fn violations(&self) -> &[Violation] {
        self.report.violations()
    }

    /// Whether this invariant was broken.
    pub fn violated(&self, invariant: Invariant) -> bool {
        self.report.is_violated(invariant)
    }

    /// Returns [`violations`](InvariantChecker::violations) without copying them.
    pub(crate) fn share_violations(&self) -> Arc<Vec<Violation>> {
        self.report.violations().clone()
    }

    /// Prepares this copy for being stored. It then shares its violations with all other copies, and must be
    /// [unpacked](InvariantChecker::unpack) before use.
    pub(crate) fn pack(&mut self) {
        self.report.drop_list();
    }

    pub(crate) fn unpack(&mut self) {
        self.report.restore_list();
    }

    /// Returns the latest verdict on the clients' calls.
    pub fn linearizability(&self) -> Verdict {
        self.history.verdict()
    }

    /// Returns the history of the clients' calls.
    pub fn history(&self) -> &History {
        &self.history
    }
}

// The state of servers.
impl InvariantChecker {
    fn check_server(&mut self, id: ServerId, cluster: &Cluster, event: &Event, extent: CompareScope) {
        let Some(machine) = cluster.machines.get(&id) else { return };
        let number = usize::from(id.0);
        if number >= self.servers.len() {
            self.servers.resize(number + 1, None);
        }
        let known = self.servers[number].get_or_insert_with(|| Box::new(ServerRecord::new(machine)));
        let (records, report) = (&mut self.records, &mut self.report);
        if extent == CompareScope::WholeLog || !known.is_disk_unchanged(&machine.disk.durable) {
            check_disk(id, machine, known, extent, records, report);
        }
        match &machine.host {
            None => check_crashed((cluster, event), id, known, records, report),
            Some(host) if extent == CompareScope::End && known.is_server_unchanged(&host.server) => {}
            Some(host) => check_running((cluster, event), host, known, extent, records, report),
        }
    }

    /// Records the entries that the setup gave a server as applied.
    fn record_given(&mut self, id: ServerId, machine: &Machine) {
        let Some(Host { server, .. }) = &machine.host else { return };
        for (index, entry) in server.log.iter().take_while(|(index, _)| *index <= server.last_applied) {
            let what = AppliedEntry { payload: Some(&entry.payload), outcome_hash: None };
            states::check_applied(id, index, entry.term, what, &mut self.records, &mut self.report);
        }
    }
}

// The details of events.
impl InvariantChecker {
    fn check_detail(&mut self, cluster: &Cluster, event: &Event, news: &EventDetail) {
        match news {
            EventDetail::Applied { server, index, term, payload, response, repeated } => {
                let outcome =
                    states::hash_outcome(response.as_ref(), *repeated, self.expired_keys_hash.take());
                let what = AppliedEntry { payload: Some(payload), outcome_hash: Some(outcome) };
                states::check_applied(*server, *index, *term, what, &mut self.records, &mut self.report);
                self.refusals.record_applied(*server, *index, payload, *repeated, &mut self.report);
                let made = self.changes.record_applied(*server, *index, payload, *repeated);
                made.into_iter().for_each(|made| self.record_step(cluster, event, made.into()));
            }
            EventDetail::Expired { server, index, keys } => {
                self.expired_keys_hash = Some(quick_hash::short(keys));
                self.changes.record_expired(*server, *index, keys);
            }
            EventDetail::Server(leader, Note::Matched { follower, index }) if !is_hand_made(event) => {
                beliefs::check_match_index(
                    cluster,
                    *leader,
                    *follower,
                    *index,
                    &self.records,
                    &mut self.report,
                );
            }
            EventDetail::Fate { client, sequence, fate: Fate::CannotHappen, .. } => {
                self.refusals.record_refused(*client, *sequence, &mut self.report);
            }
            EventDetail::Server(id, Note::Elected { term }) => {
                elections::record_election(*id, *term, &mut self.records, &mut self.report);
            }
            EventDetail::Sent(packet) => self.record_sent(cluster, event, packet),
            EventDetail::Invoked { client, sequence, .. } => {
                if let Some(operation) = find_operation(cluster, *client, *sequence) {
                    let (call, reads) = ((client.0, *sequence), cluster.settings.reads);
                    self.record_step(
                        cluster,
                        event,
                        Step::Begins { call, operation: operation.clone(), reads },
                    );
                }
            }
            EventDetail::Closed { client, sequence, outcome, .. } => {
                let call = (client.0, *sequence);
                self.record_step(cluster, event, Step::Ends { call, outcome: outcome.clone() });
                let writes = |operation: &Arc<Operation>| !operation.command.reads_only();
                let refused = matches!(outcome, Outcome::NotLeader | Outcome::Busy);
                if refused && find_operation(cluster, *client, *sequence).is_some_and(writes) {
                    self.refusals.record_refused(*client, *sequence, &mut self.report);
                }
            }
            EventDetail::Heard { client, watch, heard } => {
                let watch = (client.0, *watch);
                self.record_step(cluster, event, Step::Heard { watch, heard: heard.clone() });
            }
            _ => {}
        }
    }

    /// Adds a step to the clients' history and reports any violation.
    #[inline(never)]
    fn record_step(&mut self, cluster: &Cluster, event: &Event, step: Step) {
        if step.asks_for_revisions() {
            let made = self.changes.apply_deferred();
            made.into_iter().for_each(|made| self.record_step(cluster, event, made.into()));
        }
        let fault = match &step {
            Step::Ends { call: (client, number), .. } => ((*client).into(), *number),
            Step::Asks { watch: (client, number), .. } | Step::Heard { watch: (client, number), .. } => {
                ((*client).into(), u64::MAX - number)
            }
            _ => Default::default(),
        };
        if let Some(sentence) = self.history.take(Moment { at: event.at, step }) {
            self.report_linearizability(cluster, fault, sentence);
        }
    }

    /// Records a sent message. Duplicates and hand-made messages aren't checked against their sender's state.
    fn record_sent(&mut self, cluster: &Cluster, event: &Event, packet: &Packet) {
        match (&packet.body, packet.copy_of) {
            (Body::Request(request), Some(_)) => {
                let call = (request.client_id.0, request.sequence_num);
                self.record_step(cluster, event, Step::Copied { call });
            }
            (Body::Watch(WatchRequest { client_id, watch, after, watched }), None) => {
                let (watch, watched, after) = ((client_id.0, *watch), watched.clone(), *after);
                self.record_step(cluster, event, Step::Asks { watch, watched, after });
            }
            _ => {}
        }
        let (Party::Server(from), Party::Server(to)) = (packet.from, packet.to) else { return };
        let Some(message) = packet.message().filter(|_| packet.copy_of.is_none()) else { return };
        let by_hand = matches!(&event.trigger, Trigger::Act(act) if matches!(&**act, Statement::Send(made) if made.from == from));
        if by_hand {
            return;
        }
        if let Some(Some(known)) = self.servers.get_mut(usize::from(from.0)) {
            known.sent.record_sent(from, to, message);
            if let Some(running) = &known.volatile {
                well_formed::check_sent(from, running.current_term, to, message, &mut self.report);
            }
        }
    }

    /// Reports a linearizability violation, naming any setting that permits it.
    fn report_linearizability(&mut self, cluster: &Cluster, fault: (u64, u64), mut finding: Finding) {
        if let Finding::NotLinearizable(text) | Finding::WrongRevision(text) = &mut finding {
            if cluster.settings.reads == Reads::Local {
                *text += " (reads=local)";
            }
            if !cluster.settings.sessions {
                *text += " (sessions=off)";
            }
        }
        let found = || ViolationDetails { servers: Vec::new(), index: None, terms: Vec::new(), finding };
        self.report.add(Invariant::Linearizability, fault, found);
    }
}

/// Runs all checks on a server that changed. It isn't inlined, to keep the common path small.
#[inline(never)]
fn check_running(
    (cluster, event): (&Cluster, &Event),
    host: &Host,
    known: &mut ServerRecord,
    extent: CompareScope,
    records: &mut Records,
    report: &mut Report,
) {
    let server = &host.server;
    let before = known.volatile.take();
    if before.is_none() {
        known.log = known.disk.clone();
        monotonic::check_restart(server, &known.sent, report);
    }
    let from = before.as_ref().map_or(Index(0), |before| before.commit_index);
    let configuration = known.latest_configuration.as_ref().map(|(_, configuration)| &**configuration);
    let advance = CommitAdvance {
        cluster,
        event,
        id: server.id,
        term: server.current_term,
        log_before: &known.log,
        from,
        configurations: [configuration, Some(server.configuration())],
    };
    commits::advance(&advance, &server.log, server.commit_index, records, report);
    let extent = if before.is_none() { CompareScope::WholeLog } else { extent };
    let mut change = known.log.update(&server.log, extent);
    if before.is_none() {
        change.from = server.log.first_index();
    }
    well_formed::update(&mut known.latest_configuration, &server.log, &change);
    let (before, log, change) = (before.as_ref(), &known.log, &change);
    let observed = Observation { cluster, id: server.id, host, server, before, log, change };
    if change.prefix_moved || change.from <= log.last_index {
        logs::check(&observed, records, report);
    }
    elections::check(&observed, records, report);
    well_formed::check(&observed, known.latest_configuration.as_ref(), report);
    monotonic::check(&observed, report);
    states::check_snapshot_end(&observed, records, report);
    let compared = states::check_store(&observed, records, report);
    known.volatile = Some(VolatileState::of(server, compared));
}

/// Drops the recorded volatile state of a crashed server. If it committed entries in the event in which it crashed,
/// they are recorded first, because other servers may learn of them.
#[cold]
fn check_crashed(
    (cluster, event): (&Cluster, &Event),
    id: ServerId,
    known: &mut ServerRecord,
    records: &mut Records,
    report: &mut Report,
) {
    let (Some(before), Some((_, configuration))) = (known.volatile.take(), known.latest_configuration.take())
    else {
        return;
    };
    let advance = CommitAdvance {
        cluster,
        event,
        id,
        term: before.current_term,
        log_before: &known.log,
        from: before.commit_index,
        configurations: [Some(&configuration), None],
    };
    if before.leader_term.is_some() {
        commits::advance_before_crash(&advance, records, report);
    }
}

#[inline(never)]
fn check_disk(
    id: ServerId,
    machine: &Machine,
    known: &mut ServerRecord,
    extent: CompareScope,
    records: &mut Records,
    report: &mut Report,
) {
    let log = &machine.disk.durable.log;
    if machine.disk.wiped && known.disk.last_index > Index(0) {
        records.wiped.insert(id, std::mem::replace(&mut known.disk, LogCopy::of(log)));
    }
    let change = known.disk.update(log, extent);
    let term = std::mem::replace(&mut known.disk_term, machine.disk.durable.current_term);
    // A forgetful disk loses its writes only in a crash.
    let has_forgotten = machine.disk.fault == Some(DiskFault::Forgets) && machine.host.is_none();
    commits::check_disk_change(id, term, &known.disk, &change, has_forgotten, records, report);
}

/// Returns how much of a log to compare. Usually only its end can change, so the whole log is compared only if a rule
/// is off or a full comparison is due.
fn compare_scope(cluster: &Cluster, swept: bool) -> CompareScope {
    let modified = cluster.rules.are_modified();
    if modified || swept { CompareScope::WholeLog } else { CompareScope::End }
}

/// Returns the server whose logs are due for a full comparison, if any.
fn server_due_for_sweep(cluster: &Cluster, event: &Event) -> Option<ServerId> {
    let turn = event.id.0 / SWEEP_INTERVAL;
    let now = event.id.0.is_multiple_of(SWEEP_INTERVAL) && !cluster.machines.is_empty();
    now.then(|| cluster.machines.keys().nth((turn % cluster.machines.len() as u64) as usize).copied())?
}

/// Returns the server that an event may have changed. Statements may change any, and are handled by the caller.
fn affected_server(event: &Event) -> Option<ServerId> {
    match &event.trigger {
        Trigger::Arrival(packet) => match packet.to {
            Party::Server(id) => Some(id),
            Party::Client(_) => None,
        },
        Trigger::Written(id) | Trigger::Timer(id) => Some(*id),
        Trigger::Act(_) | Trigger::ClientTimer(_) | Trigger::Load(_) | Trigger::Schedule => None,
    }
}

/// Looks up a client's operation.
fn find_operation(cluster: &Cluster, client: ClientId, sequence: u64) -> Option<&Arc<Operation>> {
    let client = cluster.clients.get(&client)?;
    let calls = client.open.iter().chain(client.closed.iter().rev().map(AsRef::as_ref));
    calls.into_iter().find(|call| call.sequence == sequence).map(|call| &call.operation)
}

/// Whether the event is a hand-made message, whose contents may be false.
fn is_hand_made(event: &Event) -> bool {
    matches!(&event.trigger, Trigger::Act(act) if matches!(&**act, Statement::Send(_)))
}

/// Returns a placeholder event for the initial check.
fn initial_event() -> Event {
    let note = Statement::Note(String::new());
    Event {
        id: EventId(0),
        at: Time(0),
        cause: None,
        trigger: Trigger::Act(note.into()),
        handled: None,
        news: Vec::new(),
    }
}
