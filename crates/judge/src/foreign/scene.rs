//! What the messages show about a cluster after one step, for drawing. What they don't show is `None` or unknown.

use std::collections::{BTreeMap, BTreeSet};

use super::judge::server::Server;
use super::judge::{Fault, Judge, entry_key};
use super::log::{CallId, Event, Index, ServerId, StepId, Term};
use super::{Hint, Run};

/// The number of indexes in a scene.
pub const COLUMNS: Index = 10;
/// When the current step is at most this many steps away from a fault or a hint, the scene shows the part of the logs
/// that the fault or hint is about.
const NEAR_STEPS: usize = 48;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// No message since its start shows a role in its highest known term.
    Unknown,
    Follower,
    /// With the votes that have arrived, its own included.
    Candidate(usize),
    Leader,
}

/// What is known of one index of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// The server has sent or confirmed an entry of this term, and nothing can have removed it.
    Held(Term),
    /// It may have stored an entry of this term.
    Maybe(Term),
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerScene {
    pub id: ServerId,
    pub is_down: bool,
    /// Its term is at least this.
    pub term: Option<Term>,
    /// Its vote in that term.
    pub vote: Option<ServerId>,
    pub role: Role,
    /// The highest commit index that it has announced as leader of that term, in the author's numbers.
    pub commit: Option<Index>,
    /// Its log from [`Scene::first_index`] on.
    pub cells: Vec<Cell>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    pub servers: Vec<ServerScene>,
    pub majority: usize,
    /// The index of the first cell, in the author's numbers.
    pub first_index: Index,
    /// Whether there are indexes before that.
    pub has_earlier: bool,
    /// For each column, the term of the entry that is committed there; `None` if no message has shown a commit.
    pub committed: Vec<Option<Term>>,
    /// At the fault, the server and the column of the entry that it is about; otherwise `None`.
    pub disputed: Option<(ServerId, usize)>,
    /// The links that are down, as sender and receiver.
    pub cuts: BTreeSet<(ServerId, ServerId)>,
    /// For each sender and receiver, the latest call that has not ended.
    pub calls: Vec<CallId>,
}

impl Scene {
    /// Returns whether the entry in a column of a server's log is committed.
    pub fn is_committed(&self, server: &ServerScene, column: usize) -> bool {
        match server.cells.get(column) {
            Some(Cell::Held(term) | Cell::Maybe(term)) => self.committed[column] == Some(*term),
            Some(Cell::Unknown) | None => false,
        }
    }
}

impl Run {
    /// Returns the step at which to open the run: the last evidence before the fault, or else the first hint's, or the
    /// last commit, or the last step.
    pub fn opening_step(&self) -> StepId {
        let before = |fault: &Fault| {
            fault.evidence.iter().copied().rfind(|step| *step < fault.step).unwrap_or(fault.step)
        };
        let finding = self.fault.as_ref().map(before).or(self.hints.first().map(|hint| hint.step));
        finding.or_else(|| self.progress().last_commit).unwrap_or(self.log.steps.len().saturating_sub(1))
    }

    /// Returns the first hint that has this step as evidence.
    pub fn hint_at(&self, step: StepId) -> Option<&Hint> {
        let own = self.hints.iter().find(|hint| hint.step == step);
        own.or_else(|| self.hints.iter().find(|hint| hint.evidence.contains(&step)))
    }

    /// Returns the scene after the step `now`. Of several clusters it shows that of a hint at this step, or of the fault,
    /// or else of the step. The logs show the indexes that the step is about, or `pages` of [`COLUMNS`] further on.
    pub fn scene(&self, now: StepId, pages: Index) -> Scene {
        let (log, clusters) = (&self.log, self.log.clusters());
        let anchor =
            self.hint_at(now).map(|hint| hint.server).or(self.fault.as_ref().map(|fault| fault.server));
        let anchor = anchor.or_else(|| log.server_at(now));
        let members: Vec<ServerId> =
            (0..clusters.len()).filter(|id| clusters[*id] == clusters[anchor.unwrap_or(0)]).collect();
        let mut judge = Judge::new(log, self.counting, members.len());
        let has_links = log.steps.iter().any(|step| matches!(step.event, Event::Link { .. }));
        let (mut cuts, mut calls) = (BTreeSet::new(), BTreeMap::new());
        let (fault, mut logs) = (self.fault.as_ref().filter(|fault| fault.step == now), None);
        for step in 0..=now {
            // The fault is judged by what was known before it, so that is what its scene shows.
            if step == now && fault.is_some() {
                logs = Some(self.describe_logs(&judge, &members, now, pages));
            }
            let is_member = log.server_at(step).is_some_and(|id| members.contains(&id));
            match log.steps[step].event {
                Event::Link { from, to, is_up: true } => _ = cuts.remove(&(from, to)),
                Event::Link { from, to, is_up: false } => _ = cuts.insert((from, to)),
                Event::Start(id) if has_links => cuts.extend(members.iter().map(|to| (id, *to))),
                Event::Send(id) | Event::Receive(id) | Event::Reply(id) if is_member => {
                    calls.insert((log.calls[id].from, log.calls[id].to), id);
                }
                _ => {}
            }
            // Beyond the point at which judging stopped, the work is no longer bounded.
            if is_member && self.judged_to.is_none_or(|last| step <= last) {
                judge.step(step);
            }
        }
        let (first, logs, committed) =
            logs.unwrap_or_else(|| self.describe_logs(&judge, &members, now, pages));
        let describe =
            |(id, cells): (&ServerId, _)| ServerScene { cells, ..self.describe_server(&judge, *id) };
        let column = |index: Index| usize::try_from(index - first).ok();
        Scene {
            servers: members.iter().zip(logs).map(describe).collect(),
            committed,
            disputed: fault.and_then(|fault| Some((fault.server, column(fault.index?)?))),
            majority: members.len() / 2 + 1,
            first_index: self.counting.own_index(first),
            has_earlier: first > 1,
            cuts,
            calls: calls
                .into_values()
                .filter(|id| log.calls[*id].ended.is_none_or(|ended| ended >= now))
                .collect(),
        }
    }

    /// Returns the first index to show, and from there on each member's cells and the terms of the committed entries.
    fn describe_logs(
        &self,
        judge: &Judge,
        members: &[ServerId],
        now: StepId,
        pages: Index,
    ) -> (Index, Vec<Vec<Cell>>, Vec<Option<Term>>) {
        let (first, unseen) =
            ((self.last_shown_index(judge, now) + pages * COLUMNS - COLUMNS + 1).max(1), Server::default());
        // Once a server has broken a rule, the others may not hold for it either.
        let blamed = judge.first_fault.as_ref().map(|fault| fault.server);
        let cells =
            |id: &ServerId| judge.servers.get(id).unwrap_or(&unseen).cells(first, blamed == Some(*id));
        let committed = (first..first + COLUMNS).map(|index| Some(judge.committed.get(index)?.0));
        (first, members.iter().map(cells).collect(), committed.collect())
    }

    /// Returns the last index to show: near the one that the fault or a hint is about, or else after the longest log.
    fn last_shown_index(&self, judge: &Judge, now: StepId) -> Index {
        let near = self
            .fault
            .as_ref()
            .filter(|fault| fault.step.abs_diff(now) <= NEAR_STEPS || fault.evidence.contains(&now));
        let hinted = self
            .hint_at(now)
            .or_else(|| self.hints.iter().find(|hint| hint.step.abs_diff(now) <= NEAR_STEPS));
        let position =
            |fault: &Fault| Some(self.counting.index(self.log.call_at(fault.step)?.position?.index));
        let longest = || {
            judge
                .servers
                .values()
                .filter_map(|server| server.held.within(1, Index::MAX).next())
                .map(|span| span.last)
                .max()
        };
        near.and_then(|fault| fault.index.or_else(|| position(fault)))
            .or_else(|| hinted?.index)
            .map(|index| index + 3)
            .or_else(|| Some(longest()? + 1))
            .unwrap_or(0)
            .max(COLUMNS)
    }

    fn describe_server(&self, judge: &Judge, id: ServerId) -> ServerScene {
        let unseen = Server::default();
        let server = judge.servers.get(&id).unwrap_or(&unseen);
        let term = server.bound.map(|(term, _)| term);
        let is_recent = |step: &StepId| *step > server.started && !server.is_down;
        let led = term
            .and_then(|term| judge.leaderships.get(&term))
            .filter(|led| led.leader == id && is_recent(&led.first));
        let accepted = server.last_accepted.filter(is_recent).and_then(|step| self.log.call_at(step));
        let has_voted_for_other = |term| server.votes.get(&term).is_some_and(|(vote, _)| *vote != id);
        let role = match term {
            _ if server.last_led.is_some_and(|(led, step)| Some(led) == term && is_recent(&step)) => {
                Role::Leader
            }
            _ if accepted.is_some_and(|call| Some(call.term) == term) => Role::Follower,
            Some(term) if server.campaigns.get(&term).is_some_and(is_recent) => {
                Role::Candidate(1 + judge.grants.get(&(id, term)).map_or(0, BTreeMap::len))
            }
            Some(term) if has_voted_for_other(term) && !server.is_down => Role::Follower,
            _ => Role::Unknown,
        };
        ServerScene {
            id,
            is_down: server.is_down,
            term,
            vote: term.and_then(|term| Some(server.votes.get(&term)?.0)),
            role,
            commit: led.filter(|led| led.announced > 0).map(|led| self.counting.own_index(led.announced)),
            cells: Vec::new(),
        }
    }
}

impl Server {
    /// Returns what is known of [`COLUMNS`] indexes. Terms never fall along a log, which rules out most old offers.
    fn cells(&self, first: Index, is_doubted: bool) -> Vec<Cell> {
        let mut lowest = self.held.within(1, first).next().map_or(Term::MIN, |span| span.value.term);
        let cell = |index| {
            let highest =
                self.held.within(index, Index::MAX).last().map_or(Term::MAX, |span| span.value.term);
            let held = self.held.get(index).map(|held| held.term);
            let term = held.or_else(|| self.offers(index).find(|term| (lowest..=highest).contains(term)));
            lowest = term.unwrap_or(lowest);
            term.map_or(Cell::Unknown, if held.is_some() && !is_doubted { Cell::Held } else { Cell::Maybe })
        };
        (first..first + COLUMNS).map(cell).collect()
    }

    /// Returns the terms of the entries that it may have stored at this index, the highest first.
    fn offers(&self, index: Index) -> impl Iterator<Item = Term> {
        self.offered.within(i64::MIN, i64::MAX).filter_map(move |span| {
            let term = span.first.div_euclid(entry_key(1, 0));
            (span.first..=span.last).contains(&entry_key(term, index)).then_some(term)
        })
    }
}
