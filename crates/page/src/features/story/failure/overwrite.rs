//! Continues a found run that ends with a leader that lacks a committed entry, until that harm can be seen.
//!
//! The search stops as soon as such a leader is elected. The entry is still in other logs then, and it is often only the
//! empty entry that begins a term. So a client's write is first added after that entry, and the new leader then goes on until it
//! has committed another entry in the write's place. A run that ends with two leaders goes on until each has answered a write.

use super::found_run::{FoundRun, run_to};
use crate::check::{CheckedCluster, Invariant};
use crate::facts::{self, CommittedEntry, Reply};
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId};
use crate::sim::packet::{Body, Packet, Pattern};
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::store::{Command, Response};

/// The number of steps after which an attempt to get a write answered, or overwritten, is given up.
const MAX_ADDED_STEPS: usize = 80;
/// The keys of the added writes. The first two that the run doesn't use are taken.
const KEYS: [&str; 5] = ["x", "y", "z", "seat", "door"];

/// Returns the run with its aftermath; `None` if it does another harm, or if its last leader can't replace the entry.
/// Nothing is added before the step at position `earliest`.
pub(super) fn extend(run: &FoundRun, earliest: usize) -> Option<FoundRun> {
    if run.harm == Invariant::ElectionSafety {
        return write_to_both_leaders(run);
    }
    let played = run.replay().filter(|_| run.harm == Invariant::LeaderCompleteness)?;
    let plan = Plan::of(run, &played)?;
    let first = played.iter().position(|(_, after)| after.cluster.committed().last_index() >= plan.index)?;
    let first = first.max(earliest);
    // A copy may be deleted even before the entry is committed. The write must then come earlier, which is tried last.
    let has_entry = |step: &usize| plan.is_held_by(plan.committer, &played[*step].1.cluster);
    let writing_steps: Vec<usize> =
        (first..played.len()).chain((earliest..first).rev().filter(has_entry)).collect();
    let mut unanswered = None;
    // If the later leader wins by its log's length, the added write would stop it, unless it has one more entry too.
    let padded = plan.find_earlier_leadership().filter(|step| *step >= earliest);
    for padding in [None].into_iter().chain(padded.map(Some)) {
        for addition in Addition::ALL {
            let steps = if addition == Addition::Nothing { &[first][..] } else { &writing_steps };
            for &step in steps {
                let Some(draft) = plan.play(addition, step, padding) else { continue };
                if let Some((_, Some(_))) = find_worst_loss(&draft.checked.cluster, plan.successor) {
                    return draft.finish(run);
                }
                unanswered.get_or_insert(draft);
            }
        }
    }
    unanswered?.finish(run)
}

/// Lets each of two leaders of one term answer a write, unnoticed by the other; `None` unless both use the same index.
fn write_to_both_leaders(run: &FoundRun) -> Option<FoundRun> {
    let played = run.replay()?;
    let (_, end) = played.last()?;
    let &[first, second] = &run.find_violation(end)?.servers[..] else { return None };
    let writer = Writer::of(run, &end.cluster)?;
    let mut draft = Draft { checked: end.clone(), steps: run.steps.clone(), events: Vec::new() };
    let mut write = |leader: ServerId, rival: ServerId| {
        let servers: Vec<ServerId> = end.cluster.machines.keys().copied().filter(|id| *id != rival).collect();
        writer.add_write(leader, &servers, false, &mut draft)
    };
    if write(first, second)? != write(second, first)? {
        return None;
    }
    draft.finish(run)
}

/// Returns the same run with a client's write in the place of each empty entry that begins a term; `None` if it then does
/// no harm. This is for runs that any further entry would spoil, such as Figure 8.
pub(super) fn fill_empty_entries(run: &FoundRun) -> Option<FoundRun> {
    let played = run.replay().filter(|_| run.harm == Invariant::LeaderCompleteness)?;
    let writer = Writer::of(run, &played.last()?.1.cluster)?;
    let mut filled = run.clone();
    filled.setup.settings.set(Setting::Noop(false)).ok()?;
    let mut draft = Draft::begin(&filled)?;
    let mut new_ids = Vec::new();
    for (step, (event, _)) in run.steps.iter().zip(&played) {
        let mut sent_in = draft.repeat(step, event, &new_ids)?;
        if let Some((leader, _)) = event.notes().find(|(_, note)| matches!(note, Note::TermBegun { .. })) {
            let asked_in = draft.act(writer.write(&draft, leader))?;
            sent_in = draft.act(draft.find_delivery(|packet| packet.sent_in == asked_in)?)?;
        }
        new_ids.push((event.id, sent_in));
    }
    Some(FoundRun { aftermath: Vec::new(), ..draft.finish(&filled)? })
}

/// Returns the lost entry that matters most, with the client that got OK for it, if there is one. An entry counts once
/// `successor` has committed another one in its place. An answered write also counts if that has happened to an earlier entry.
pub(super) fn find_worst_loss(
    cluster: &Cluster,
    successor: ServerId,
) -> Option<(&CommittedEntry, Option<ClientId>)> {
    let commit_index = facts::running_server(cluster, successor)?.commit_index;
    let lost = facts::lost_entries(cluster);
    if lost.first()?.index > commit_index {
        return None;
    }
    let with_clients = lost.iter().map(|entry| (entry, find_answered_client(cluster, entry.request())));
    let with_clients = with_clients.filter(|(entry, client)| entry.index <= commit_index || client.is_some());
    with_clients.max_by_key(|(entry, client)| (client.is_some(), entry.request().is_some()))
}

fn find_answered_client(cluster: &Cluster, request: Option<(u32, u64)>) -> Option<ClientId> {
    let (client, sequence) = request?;
    let call = cluster.clients.get(&ClientId(client))?.call(sequence)?;
    matches!(Reply::of(call), Reply::Answered(Response::Ok, _)).then_some(ClientId(client))
}

/// What is added to the run before the harm, so that a client has an OK to lose.
#[derive(Clone, Copy, PartialEq)]
enum Addition {
    Nothing,
    /// The answers that are in flight arrive.
    Answers,
    /// A new write is copied among the servers that have the entry.
    WriteToHolders,
    /// A new write is copied among all servers but the later leader.
    WriteToOthers,
    /// Like `WriteToOthers`, but messages with entries get lost. Without some rules, a leader commits all the same.
    WriteToNobody,
}

impl Addition {
    /// All additions, in the order in which they are tried.
    const ALL: [Addition; 5] = [
        Addition::Nothing,
        Addition::Answers,
        Addition::WriteToHolders,
        Addition::WriteToOthers,
        Addition::WriteToNobody,
    ];
}

/// A found run, and what its violation says about the entry that is in danger.
struct Plan<'a> {
    run: &'a FoundRun,
    played: &'a [(Event, CheckedCluster)],
    index: Index,
    term: Term,
    /// The server that has committed the entry.
    committer: ServerId,
    /// The later leader that lacks it.
    successor: ServerId,
    writer: Writer,
}

impl<'a> Plan<'a> {
    fn of(run: &'a FoundRun, played: &'a [(Event, CheckedCluster)]) -> Option<Plan<'a>> {
        let (_, end) = played.last()?;
        let violation = run.find_violation(end)?;
        let &[successor, committer] = &violation.servers[..] else { return None };
        let writer = Writer::of(run, &end.cluster)?;
        let &[_, term, _] = &violation.terms[..] else { return None };
        Some(Plan { run, played, index: violation.index?, term, committer, successor, writer })
    }

    /// Returns whether a server's log has the entry that is in danger.
    fn is_held_by(&self, server: ServerId, cluster: &Cluster) -> bool {
        cluster.machines.get(&server).is_some_and(|machine| machine.log().term(self.index) == Some(self.term))
    }

    /// Returns the step in which the successor first becomes leader; `None` if it only does so with the harm.
    fn find_earlier_leadership(&self) -> Option<usize> {
        let (_, earlier) = self.played.split_last()?;
        earlier.iter().position(|(_, after)| facts::leadership(&after.cluster, self.successor).is_some())
    }

    /// Plays the run with an addition after the step at `position`, and then its aftermath. After the step at `padding`,
    /// the successor gets a write that it copies to nobody.
    fn play(&self, addition: Addition, position: usize, padding: Option<usize>) -> Option<Draft> {
        let mut draft = Draft::begin(self.run)?;
        let mut new_ids = Vec::new();
        let mut index = self.index;
        for (step, (event, _)) in self.played.iter().enumerate() {
            new_ids.push((event.id, draft.repeat(&self.run.steps[step], event, &new_ids)?));
            if Some(step) == padding {
                let since = draft.act(self.writer.write(&draft, self.successor))?;
                while let Some(next) = draft.find_next_step(since, &[self.successor]) {
                    draft.act(next)?;
                }
            }
            if step == position {
                index = self.add(addition, &mut draft)?;
            }
        }
        self.overwrite(index, &mut draft)?;
        Some(draft)
    }

    /// Plays an addition, and returns the index of the entry that is then to be overwritten.
    fn add(&self, addition: Addition, draft: &mut Draft) -> Option<Index> {
        let cluster = &draft.checked.cluster;
        let takes_part = |id: &ServerId| match addition == Addition::WriteToHolders {
            true => self.is_held_by(*id, cluster),
            false => *id != self.successor,
        };
        let servers: Vec<ServerId> = cluster.machines.keys().copied().filter(takes_part).collect();
        match addition {
            Addition::Nothing => Some(self.index),
            Addition::Answers => {
                while let Some(delivery) = draft.find_delivery(|packet| matches!(packet.body, Body::Reply(_)))
                {
                    draft.act(delivery)?;
                }
                Some(draft.checked.cluster.committed().last_index())
            }
            Addition::WriteToHolders | Addition::WriteToOthers => {
                self.writer.add_write(self.committer, &servers, false, draft)
            }
            Addition::WriteToNobody => self.writer.add_write(self.committer, &servers, true, draft),
        }
    }

    /// Lets the successor go on until it has committed another entry at this index, or has stepped down.
    fn overwrite(&self, index: Index, draft: &mut Draft) -> Option<()> {
        let is_victory =
            |(id, note): (ServerId, &Note)| id == self.successor && matches!(note, Note::Elected { .. });
        let since = draft.events.iter().rfind(|event| event.notes().any(is_victory))?.id;
        let servers: Vec<ServerId> = draft.checked.cluster.machines.keys().copied().collect();
        for _ in 0..MAX_ADDED_STEPS {
            let cluster = &draft.checked.cluster;
            let leader = facts::running_server(cluster, self.successor)?;
            let is_done = leader.commit_index >= index || !leader.is_leader();
            if is_done && find_worst_loss(cluster, self.successor).is_some() {
                return Some(());
            }
            facts::leadership(cluster, self.successor)?;
            let needs_entry = leader.log.last_index() < index || leader.log.last_term() < leader.current_term;
            let write = || {
                needs_entry.then(|| {
                    Writer { key: self.writer.other_key, ..self.writer }.write(draft, self.successor)
                })
            };
            let is_down =
                |id: &&ServerId| cluster.machines[id].host.is_none() && !cluster.machines[id].disk.wiped;
            let restart = || servers.iter().find(is_down).map(|id| Statement::Start(*id));
            let next = draft.find_next_step(since, &servers).or_else(write).or_else(restart);
            draft.act(next.unwrap_or(Statement::Beat(self.successor)))?;
        }
        None
    }
}

/// The source of the writes that are added to a run.
struct Writer {
    key: &'static str,
    /// The key of the writes that replace a lost one. With the same key, the lost value would have been overwritten anyway.
    other_key: &'static str,
    /// A client that the run doesn't use. Those with higher ids are free too.
    client: ClientId,
}

impl Writer {
    fn of(run: &FoundRun, end: &Cluster) -> Option<Writer> {
        let is_used = |key: &str| {
            let mut statements = run.steps.iter().map(|(_, statement)| statement);
            statements.any(|it| matches!(it, Statement::Ask { operation, .. } if operation.command.key() == key.as_bytes()))
        };
        let mut keys = KEYS.into_iter().filter(|key| !is_used(key));
        let client = ClientId(end.clients.keys().last().map_or(1, |last| last.0 + 1));
        Some(Writer { key: keys.next()?, other_key: keys.next()?, client })
    }

    /// Lets a client write until it gets OK, and returns the index of its entry.
    fn add_write(
        &self,
        leader: ServerId,
        servers: &[ServerId],
        loses_entries: bool,
        draft: &mut Draft,
    ) -> Option<Index> {
        facts::leadership(&draft.checked.cluster, leader)?;
        let client = self.find_free_client(draft);
        let since = draft.act(self.write(draft, leader))?;
        for _ in 0..MAX_ADDED_STEPS {
            let call = draft.checked.cluster.clients[&client].latest()?;
            if call.end.is_some() {
                return facts::Trace::of(&draft.checked.cluster, client, call).committed_at;
            }
            let has_entries = |packet: &&Packet| {
                packet.sent_in >= since
                    && matches!(packet.message(), Some(Message::AppendEntries(it)) if !it.entries.is_empty())
            };
            let loss = draft.packets().filter(|_| loses_entries).find(has_entries);
            let loss = loss.map(|packet| Statement::Drop(Pattern::Number(packet.id)));
            // The answer goes first, so that the story doesn't wait for further copies.
            let answer = draft.find_delivery(|packet| packet.to == client.into());
            let next = answer.or(loss).or_else(|| draft.find_next_step(since, servers));
            draft.act(next.unwrap_or(Statement::Beat(leader)))?;
        }
        None
    }

    fn find_free_client(&self, draft: &Draft) -> ClientId {
        let last = draft.checked.cluster.clients.keys().last();
        last.map_or(self.client, |last| self.client.max(ClientId(last.0 + 1)))
    }

    /// Returns a write. Each added client writes once, and the values count up from 1.
    fn write(&self, draft: &Draft, leader: ServerId) -> Statement {
        let client = self.find_free_client(draft);
        let value = (1 + client.0 - self.client.0).to_string();
        let command = Command::Set { key: self.key.into(), value: value.into(), ttl: None };
        let operation = Operation { command, at: Some(leader), how: ReadMode::AsSet, revision: None };
        Statement::Ask { client, operation }
    }
}

/// A run that is being put together.
struct Draft {
    checked: CheckedCluster,
    steps: Vec<(Time, Statement)>,
    /// The event of each added step.
    events: Vec<Event>,
}

impl Draft {
    fn begin(run: &FoundRun) -> Option<Draft> {
        Some(Draft { checked: CheckedCluster::new(&run.setup).ok()?, steps: Vec::new(), events: Vec::new() })
    }

    /// Adds a step of the found run, in which it caused `event`, and returns its new event.
    fn repeat(
        &mut self,
        (at, statement): &(Time, Statement),
        event: &Event,
        new_ids: &[(EventId, EventId)],
    ) -> Option<EventId> {
        run_to(&mut self.checked, *at);
        let statement = match &event.handled {
            Some(packet) => self.redirect(statement, packet, new_ids)?,
            None => statement.clone(),
        };
        self.act(statement)
    }

    /// Adds a step and returns its event; `None` if the step is refused.
    fn act(&mut self, statement: Statement) -> Option<EventId> {
        let event = self.checked.act(&statement).ok()?.into_iter().next()?;
        let id = event.id;
        self.steps.push((event.at, statement));
        self.events.push(event);
        Some(id)
    }

    /// Returns a step of the found run for the message that now takes the place of `original`. Added steps change the
    /// messages' numbers, so the message is found by the step that has sent it. `new_ids` has each step's old and new event.
    fn redirect(
        &self,
        step: &Statement,
        original: &Packet,
        new_ids: &[(EventId, EventId)],
    ) -> Option<Statement> {
        let sent_in = new_ids.iter().find(|(old, _)| *old == original.sent_in).map(|(_, new)| *new);
        let is_alike =
            |it: &&Packet| (it.from, it.to, it.kind()) == (original.from, original.to, original.kind());
        let alike = || self.packets().filter(is_alike);
        let message =
            Pattern::Number(alike().find(|it| Some(it.sent_in) == sent_in).or_else(|| alike().last())?.id);
        Some(match step {
            Statement::Deliver(_) => Statement::Deliver(message),
            Statement::Duplicate(_) => Statement::Duplicate(message),
            Statement::Drop(_) => Statement::Drop(message),
            other => other.clone(),
        })
    }

    /// Returns the delivery of the oldest message that was sent from the event `since` on, among these servers and the
    /// clients. If there is none, returns the end of a disk write; `None` if no disk is writing either.
    fn find_next_step(&self, since: EventId, servers: &[ServerId]) -> Option<Statement> {
        let cluster = &self.checked.cluster;
        let takes_part = |party: Party| match party {
            Party::Server(id) => servers.contains(&id) && cluster.machines[&id].is_running(),
            Party::Client(_) => true,
        };
        let is_writing = |id: &&ServerId| !cluster.machines[id].disk.pending.is_empty();
        self.find_delivery(|packet| {
            packet.sent_in >= since && takes_part(packet.from) && takes_part(packet.to)
        })
        .or_else(|| servers.iter().find(is_writing).map(|id| Statement::Sync(*id)))
    }

    fn find_delivery(&self, is_wanted: impl Fn(&Packet) -> bool) -> Option<Statement> {
        self.packets()
            .find(|packet| is_wanted(packet))
            .map(|packet| Statement::Deliver(Pattern::Number(packet.id)))
    }

    /// Returns the messages in flight, oldest first.
    fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.checked.cluster.network.in_flight.values().map(|flight| &*flight.packet)
    }

    /// Divides the steps into those up to the harm and the aftermath.
    fn finish(self, original: &FoundRun) -> Option<FoundRun> {
        let mut run = FoundRun { steps: self.steps, ..original.clone() };
        let until_harm = run.replay()?.len();
        run.aftermath = run.steps.split_off(until_harm);
        Some(run)
    }
}
