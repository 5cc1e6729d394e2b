//! Compares what servers apply with each other, and with their messages.

use std::collections::{BTreeMap, BTreeSet};

use super::Sighting;
use super::window::Window;
use crate::foreign::log::{Answer, Apply, Call, Event, Index, Outcome, Rpc, ServerId, StepId};
use crate::foreign::text::seconds;

/// A test that waits in vain for its first command submits only a few. A log with more commits and no `apply` at all
/// just doesn't record them, unless its `run` line says so.
const MAX_UNAPPLIED: Index = 12;
/// The number of servers whose entries are looked up, because each takes a pass over the calls.
const MAX_LOOKUPS: usize = 5;

impl Window<'_> {
    fn applies(&self) -> impl Iterator<Item = (StepId, ServerId, Apply)> {
        let steps = if self.log.applies.is_empty() { &[] } else { self.steps.as_slice() };
        steps.iter().filter_map(|step| match self.log.steps[*step].event {
            Event::Apply(server, apply) => Some((*step, server, self.log.applies[apply])),
            _ => None,
        })
    }

    /// Returns what the last index of a call's snapshot may be called in an `apply`; `None` if it isn't known.
    fn snapshot_indexes(&self, call: &Call) -> Option<[Index; 2]> {
        call.position.map(|last| [last.index, self.counting.index(last.index)])
    }
}

/// What one server has applied since its latest start.
#[derive(Default)]
struct Applier {
    /// The index of the last command that the server applied, and the step of the message log that shows it. Before
    /// the first command, the index and step of the first snapshot that it applied. `None` if it has applied nothing.
    latest: Option<(Index, StepId)>,
    /// The index and step of the last snapshot that the server applied. `None` if it has applied no snapshot, or has
    /// applied a command since.
    snapshot: Option<(Index, StepId)>,
    /// The latest index before its crash. The old applier may go on for a moment, even after the start.
    ghost: Option<Index>,
    /// The latest start, if it wasn't the first.
    restart: Option<StepId>,
    /// The last indexes of the snapshots that it has received or applied. Not every tester records the latter.
    snapshots: BTreeSet<Index>,
    /// Whether it has received a request that may hold any snapshot.
    is_unknown: bool,
}

impl Applier {
    /// Notes that a command is applied. If that is out of order, says when it comes, and returns the step before.
    fn apply(&mut self, window: &Window, index: Index, step: StepId) -> Option<(String, Option<StepId>)> {
        let is_next = self.latest.is_some_and(|(latest, _)| index == latest + 1);
        let is_haunted = self.restart.is_some_and(|start| window.between(start, step) < window.pace.timeout);
        if !is_next && is_haunted && self.ghost == Some(index - 1) {
            self.ghost = Some(index);
            return None;
        }
        let (latest, snapshot) = (self.latest.replace((index, step)), self.snapshot.take());
        if self.snapshots.remove(&(index - 1)) || self.is_unknown {
            return None;
        }
        // Some testers refuse snapshots or let index 0 pass, so that counts only if the test fails right then.
        let is_fatal = matches!(window.log.outcome, Some(Outcome::Failed | Outcome::Panic))
            && window.since(step) < window.pace.timeout / 2;
        match (latest, snapshot) {
            (_, Some((last, shown))) if is_fatal || !is_next => {
                Some((format!("after a snapshot up to index {last}"), Some(shown)))
            }
            _ if is_next || self.ghost.take_if(|ghost| *ghost == index - 1).is_some() => None,
            (Some((before, shown)), _) => Some((format!("after index {before}"), Some(shown))),
            (None, _) => (is_fatal && index != 1 && self.restart.is_none() && window.log.doubt.is_none())
                .then(|| ("before any other".into(), window.end_line())),
        }
    }
}

pub(super) fn find_wrong_order(window: &Window) -> Option<Sighting> {
    window.applies().next()?;
    let mut servers: BTreeMap<ServerId, Applier> = BTreeMap::new();
    for (step, event, call) in window.events() {
        match (event, call) {
            (Event::Start(id), _) => {
                let before = servers.remove(&id);
                let ghost =
                    before.as_ref().and_then(|before| before.latest.map(|(index, _)| index).or(before.ghost));
                servers.insert(id, Applier { ghost, restart: before.map(|_| step), ..Applier::default() });
            }
            (Event::Receive(_), Some(call)) if matches!(call.rpc, Rpc::Snapshot | Rpc::Unknown) => {
                let (server, indexes) = (servers.entry(call.to).or_default(), window.snapshot_indexes(call));
                server.snapshots.extend(indexes.into_iter().flatten());
                server.is_unknown |= indexes.is_none();
            }
            (Event::Apply(id, apply), _) => {
                let (server, Apply { index, is_snapshot, .. }) =
                    (servers.entry(id).or_default(), window.log.applies[apply]);
                if is_snapshot {
                    server.snapshots.insert(index);
                    server.snapshot = Some((index, step));
                    server.latest.get_or_insert((index, step));
                } else if let Some((when, before)) = server.apply(window, index, step) {
                    let text = format!("{} applies index {index} {when}", window.name(id));
                    return Some(Sighting::new(id, step, [before, None], text).about(index.max(1)));
                }
            }
            _ => {}
        }
    }
    None
}

pub(super) fn find_early_apply(window: &Window) -> Option<Sighting> {
    let (log, counting) = (window.log, window.counting);
    window.applies().next().filter(|_| log.doubt.is_none() && !counting.begins_late)?;
    // The highest index that each server may have, however it is counted.
    let (mut reach, mut checked, mut carrier) = (vec![0; log.servers.len()], 0, None);
    for (step, event, call) in window.events() {
        match (event, call) {
            (Event::Send(_) | Event::Receive(_), Some(call)) if !call.is_heartbeat => {
                let tip = match call.rpc {
                    Rpc::Vote | Rpc::Harmless => continue,
                    Rpc::Unknown => return None,
                    Rpc::Snapshot => counting.index(call.position?.index),
                    Rpc::Append if call.entries.as_ref()?.is_empty() => continue,
                    Rpc::Append => counting.tip_of(log, call)?,
                };
                let holder = if step == call.sent { call.from } else { call.to };
                if step == call.sent || call.likely_answer != Answer::No {
                    reach[holder] = tip.max(counting.own_index(tip)).max(reach[holder]);
                }
                carrier =
                    Some(call).filter(|call| call.received == Some(step) && call.from != call.to).or(carrier);
            }
            (Event::Apply(id, apply), _)
                if !log.applies[apply].is_snapshot && log.applies[apply].index > checked =>
            {
                checked = log.applies[apply].index;
                let holders = window
                    .members
                    .iter()
                    .filter(|member| **member == id || reach[**member] >= checked)
                    .count();
                if holders < window.majority() {
                    // The messages may count from 0 without showing it.
                    let earlier =
                        |call: &&Call| Some(counting.append(log, call)?.entry_at(checked - 1)?.command);
                    if window
                        .calls
                        .iter()
                        .filter_map(earlier)
                        .any(|sent| sent != 0 && log.applies[apply].command == Some(sent))
                    {
                        return None;
                    }
                    let text = format!(
                        "{} applies index {checked}, although at most {holders} of {} servers, itself included, have sent or accepted that entry",
                        window.name(id),
                        window.members.len()
                    );
                    let sent = window
                        .calls
                        .iter()
                        .rfind(|call| call.sent < step && id == call.from)
                        .map(|call| call.sent);
                    let answered = carrier
                        .and_then(|call| call.replied.filter(|replied| *replied < step).or(call.received));
                    return Some(
                        Sighting::new(
                            id,
                            step,
                            [answered.or(sent).or(window.steps.first().copied()), None],
                            text,
                        )
                        .about(checked),
                    );
                }
            }
            _ => {}
        }
    }
    None
}

pub(super) fn find_different_commands(window: &Window) -> Option<Sighting> {
    let mut firsts = BTreeMap::new();
    window.applies().filter(|(.., apply)| !apply.is_snapshot).find_map(|(step, id, apply)| {
        let (first, other, command) = *firsts.entry(apply.index).or_insert((step, id, apply.command?));
        apply.command.filter(|own| *own != command)?;
        let text = format!(
            "{} applies {} at index {}, where {} applied {}",
            window.name(id),
            window.log.command_at(step),
            apply.index,
            if other == id { "it had".into() } else { window.name(other) },
            window.log.command_at(first)
        );
        // The request from which it may have taken its commit index.
        let requests = window.calls.iter().filter(|call| call.to == id && call.rpc == Rpc::Append);
        let cause =
            requests.filter(|call| call.received.is_some_and(|received| first < received && received < step));
        let cause = cause.max_by_key(|call| call.received).and_then(|call| call.replied.or(call.received));
        Some(Sighting::new(id, step, [Some(first), cause], text).about(apply.index.max(1)))
    })
}

pub(super) fn find_missing_apply(window: &Window) -> Option<Sighting> {
    let (log, counting) = (window.log, window.counting);
    let commit_of = |call: &Call| call.commit.map(|commit| counting.commit(commit).0);
    let waits_for_first = || {
        log.outcome == Some(Outcome::Failed)
            && window.calls.iter().all(|call| commit_of(call) <= Some(MAX_UNAPPLIED))
    };
    let is_recorded =
        log.records_applies.unwrap_or_else(|| window.applies().next().is_some() || waits_for_first());
    if !is_recorded || log.outcome == Some(Outcome::Passed) {
        return None;
    }
    // Each server's highest index, with its `apply`.
    let mut applied: Vec<(Index, Option<_>)> = vec![(0, None); log.servers.len()];
    window.applies().for_each(|(step, id, apply)| {
        applied[id] = applied[id].max((apply.index, Some((step, apply.command))))
    });
    for call in window.calls.iter().filter(|call| call.rpc == Rpc::Snapshot && call.received.is_some()) {
        let index = window.snapshot_indexes(call).map_or(Index::MAX, |[one, other]| one.max(other));
        applied[call.to] = applied[call.to].max((index, None));
    }
    let mut informed: BTreeMap<ServerId, StepId> = BTreeMap::new();
    for call in window.requests(Rpc::Append) {
        let is_accepted =
            call.likely_answer == Answer::Yes && !call.is_heartbeat && !window.shown.is_stale(call);
        if commit_of(call) > Some(applied[call.from].0) {
            informed.entry(call.from).or_insert(call.sent);
        }
        if is_accepted && commit_of(call).min(counting.tip_of(log, call)) > Some(applied[call.to].0) {
            informed.entry(call.to).or_insert(call.replied?);
        }
    }
    let overdue =
        informed.into_iter().filter(|(_, step)| window.since(*step) >= window.pace.max_normal_delay());
    overdue.take(MAX_LOOKUPS).find_map(|(id, step)| {
        let (index, apply) = applied[id];
        // A no-op need not be applied, and then the indexes of `apply` may differ from those of the messages.
        let is_aligned = apply.and_then(|(_, command)| command).is_none_or(|command| find_command(window, index).is_none_or(|(_, sent)| sent == command));
        let (carrier, _) = find_command(window, index + 1).filter(|(_, command)| is_aligned && *command != 0)?;
        let text = format!(
            "{} {} a leaderCommit that covers index {}, but the log shows no apply of it there in the {} that follow",
            window.name(id),
            if log.call_at(step)?.from == id { "sends" } else { "accepts" },
            index + 1,
            seconds(window.since(step))
        );
        let earlier = apply.map_or(carrier, |(step, _)| step);
        Some(Sighting::new(id, step, [Some(earlier), window.end_line()], text).about(index + 1))
    })
}

/// Returns the `send` of an entry by the latest leader that sent one at this index, and the hash of its command.
fn find_command(window: &Window, index: Index) -> Option<(StepId, u64)> {
    let entry = |call: &&Call| {
        Some((call.term, call.sent, window.counting.append(window.log, call)?.entry_at(index)?.command))
    };
    let sent = window.calls.iter().rev().filter_map(entry).max_by_key(|(term, ..)| *term);
    sent.map(|(_, step, command)| (step, command))
}
