//! The part of a run in which a cluster should have made progress: what its connected majority did after the last
//! start, crash or change of a link.

use std::collections::BTreeMap;

use super::ShownTerms;
use super::pace::Pace;
use crate::foreign::counting::Counting;
use crate::foreign::log::{Call, Event, Log, Rpc, ServerId, StepId};
use crate::foreign::names::Matching;

/// One cluster's run, and its window.
pub(super) struct Window<'a> {
    pub log: &'a Log,
    pub counting: Counting,
    pub shown: &'a ShownTerms,
    pub pace: Pace,
    /// Whether the code has only elections so far, so that all logs are empty.
    pub has_no_log: bool,
    pub members: Vec<ServerId>,
    /// The steps of the whole run.
    pub steps: Vec<StepId>,
    /// The calls of the whole run, without those of ghosts and those of a server to itself.
    pub calls: Vec<&'a Call>,
    /// The running servers that one of them can talk to; empty if they are no majority.
    pub connected: Vec<ServerId>,
    /// The last change before the window; `None` if the log has none.
    pub change: Option<StepId>,
    /// The first step after the window.
    pub end: StepId,
    /// When the window ends, in microseconds.
    pub end_at: u64,
    /// The calls among the connected servers that were sent in the window.
    pub recent: Vec<&'a Call>,
}

impl<'a> Window<'a> {
    pub(super) fn of_clusters(
        log: &'a Log,
        clusters: &[ServerId],
        counting: Counting,
        shown: &'a ShownTerms,
    ) -> Vec<Window<'a>> {
        let mut steps = vec![Vec::new(); clusters.len()];
        for step in 0..log.steps.len() {
            let server = match log.steps[step].event {
                Event::Link { from, to, .. } => (clusters[from] == clusters[to]).then_some(from),
                _ => log.server_at(step),
            };
            server.into_iter().for_each(|server| steps[clusters[server]].push(step));
        }
        let end = log.steps.iter().position(|step| step.event == Event::End);
        let has_no_log = log.entries.is_empty() && log.matchings.iter().any(Matching::lacks_log_fields);
        let window = |(cluster, steps): (ServerId, Vec<StepId>)| {
            let members: Vec<ServerId> = (0..clusters.len()).filter(|id| clusters[*id] == cluster).collect();
            let sent = |step: &StepId| log.call_at(*step).filter(|call| call.sent == *step);
            let calls: Vec<&Call> =
                steps.iter().filter_map(sent).filter(|call| !call.is_ghost && call.from != call.to).collect();
            let mut window = Window {
                log,
                counting,
                shown,
                pace: Pace::of(log, &steps, &calls, shown),
                has_no_log,
                members,
                steps,
                calls,
                connected: Vec::new(),
                change: None,
                end: end.unwrap_or(log.steps.len()),
                end_at: end.map_or(log.last_at, |end| log.at(end)),
                recent: Vec::new(),
            };
            window.narrow();
            window
        };
        steps.into_iter().enumerate().filter(|(_, steps)| !steps.is_empty()).map(window).collect()
    }

    /// Finds where the window begins and ends, and who is in it.
    fn narrow(&mut self) {
        let log = self.log;
        let is_change = |step: &StepId| {
            *step < self.end
                && matches!(log.steps[*step].event, Event::Start(_) | Event::Crash(_) | Event::Link { .. })
        };
        let mut changes: Vec<StepId> = self.steps.iter().copied().filter(is_change).collect();
        // A tester that tidies up cuts and stops its servers just before the end, and may then take its time.
        let is_stopped = self.find_running(&changes).is_empty();
        let last_at = changes.last().filter(|_| is_stopped).map_or(self.end_at, |last| log.at(*last));
        while let Some(last) = changes.last().copied()
            && matches!(log.steps[last].event, Event::Crash(_) | Event::Link { is_up: false, .. })
            && last_at - log.at(last) < self.pace.timeout
        {
            (self.end, self.end_at) = (last, log.at(last));
            changes.pop();
        }
        (self.change, self.connected) = (changes.last().copied(), self.find_connected(&changes));
        self.recent = self.calls.iter().copied().filter(|call| self.contains(call)).collect();
    }

    /// Returns the members that run after these changes, each with its latest start.
    fn find_running(&self, changes: &[StepId]) -> BTreeMap<ServerId, Option<StepId>> {
        let mut running: BTreeMap<_, _> = self.members.iter().map(|id| (*id, None)).collect();
        for step in changes {
            match self.log.steps[*step].event {
                Event::Start(id) => _ = running.insert(id, Some(*step)),
                Event::Crash(id) => _ = running.remove(&id),
                _ => {}
            }
        }
        running
    }

    fn find_connected(&self, changes: &[StepId]) -> Vec<ServerId> {
        let link = |step: &StepId| match self.log.steps[*step].event {
            Event::Link { from, to, is_up } => Some(((from, to), (*step, is_up))),
            _ => None,
        };
        let (running, mut links) = (self.find_running(changes), BTreeMap::new());
        links.extend(changes.iter().filter_map(link));
        // If a log has links at all, those of a server are down after its start.
        let is_up = |from: ServerId, to: ServerId| match links.get(&(from, to)) {
            Some((step, is_up)) => *is_up && Some(*step) > running[&from],
            None => links.is_empty() || running[&from].is_none(),
        };
        let around = |one: &ServerId| -> Vec<ServerId> {
            running
                .keys()
                .copied()
                .filter(|other| one == other || is_up(*one, *other) && is_up(*other, *one))
                .collect()
        };
        let largest = running.keys().map(around).max_by_key(Vec::len);
        largest.filter(|group| group.len() >= self.majority()).unwrap_or_default()
    }

    pub(super) fn majority(&self) -> usize {
        self.members.len() / 2 + 1
    }

    pub(super) fn is_connected(&self, server: ServerId) -> bool {
        self.connected.binary_search(&server).is_ok()
    }

    pub(super) fn contains(&self, call: &Call) -> bool {
        Some(call.sent) > self.change
            && call.sent < self.end
            && !call.is_ghost
            && call.from != call.to
            && self.is_connected(call.from)
            && self.is_connected(call.to)
    }

    /// Returns the window's calls of one RPC.
    pub(super) fn requests(&self, rpc: Rpc) -> impl Iterator<Item = &'a Call> {
        self.recent.iter().copied().filter(move |call| call.rpc == rpc)
    }

    /// Returns the steps of the whole run, each with its event and its call.
    pub(super) fn events(&self) -> impl Iterator<Item = (StepId, Event, Option<&'a Call>)> {
        let log = self.log;
        self.steps.iter().map(move |step| (*step, log.steps[*step].event, log.call_at(*step)))
    }

    /// Returns the step at which a call's reply reached the caller; `None` if it never did.
    pub(super) fn returned(&self, call: &Call) -> Option<StepId> {
        call.ended
            .filter(|step| call.replied.is_some() && matches!(self.log.steps[*step].event, Event::Return(_)))
    }

    /// Returns the `end` line; `None` if the log has none.
    pub(super) fn end_line(&self) -> Option<StepId> {
        (self.end..self.log.steps.len()).find(|step| self.log.steps[*step].event == Event::End)
    }

    /// Returns the microseconds from one step to another; zero if that isn't later.
    pub(super) fn between(&self, first: StepId, last: StepId) -> u64 {
        self.log.at(last).saturating_sub(self.log.at(first))
    }

    /// Returns the microseconds from a step to the window's end.
    pub(super) fn since(&self, step: StepId) -> u64 {
        self.end_at.saturating_sub(self.log.at(step))
    }

    pub(super) fn name(&self, server: ServerId) -> String {
        self.log.server_name(server)
    }
}

/// Groups calls by a key, each group in the order of sending.
pub(super) fn group<'a, K: Ord>(
    calls: impl Iterator<Item = &'a Call>,
    key: impl Fn(&Call) -> K,
) -> BTreeMap<K, Vec<&'a Call>> {
    let mut groups: BTreeMap<K, Vec<&Call>> = BTreeMap::new();
    calls.for_each(|call| groups.entry(key(call)).or_default().push(call));
    groups
}
