//! Explains a problem by its root cause, its consequence and a remedy.
//!
//! Explanations rest on evidence in the run, such as a message lost on a cut link. A setting or rule is
//! blamed only if the events show its effect.

use super::{Subject, clients, elections, find, majority, stalls, violation};
use crate::check::Violation;
use crate::facts::prospects::{self, Doubt};
use crate::facts::{Reply, has_sure_winner, recent_changes};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::settings::Setting;
use crate::sim::statement::{Ends, Party, Statement};
use crate::words::join_sentences;
use crate::words::language::Phrase;

/// The explanation of a problem, in a few sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub root_cause: RootCause,
    /// The root cause in words.
    pub cause: String,
    /// The consequence.
    pub consequence: String,
    /// The remedy in words.
    pub advice: String,
    /// The statements that carry out the remedy, in order; empty if no statement would help.
    pub remedy: Vec<Statement>,
    /// Whether it names a new cluster from a survivor's data as a way out.
    pub advises_new_cluster: bool,
}

impl Explanation {
    /// Adds a second fault and its repair, unless the remedy repairs that fault already.
    pub(crate) fn with_fault(mut self, cause: String, advice: String, remedy: Vec<Statement>) -> Explanation {
        if remedy.is_empty() || !remedy.iter().all(|statement| self.remedy.contains(statement)) {
            self.cause = join_sentences([self.cause, cause]);
            self.advice = join_sentences([self.advice, advice]);
            self.remedy.extend(remedy);
        }
        self
    }
}

/// The root cause of a problem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RootCause {
    /// These rules are switched off.
    Rules(Vec<Rule>),
    /// Reads are served from local state without confirming leadership: `reads=local`, or `GET x local`.
    LocalReads,
    /// Repeated requests are carried out again: `sessions=off`.
    NoSessions,
    /// This server's clock is wrong, which breaks a lease or causes elections.
    Clock(ServerId),
    /// This server's disk lost writes that it had confirmed.
    ForgetfulDisk(ServerId),
    /// A message was made by hand, or a start that Raft can't reach.
    HandMade,
    /// Links are cut.
    Cut,
    /// These servers have crashed.
    Down(Vec<ServerId>),
    /// These servers are paused.
    Paused(Vec<ServerId>),
    /// The disks of these servers are slow, full, or block them.
    Disks(Vec<ServerId>),
    /// Election timeouts don't suit the network, the disks or the heartbeats, or clients stop waiting too soon.
    ShortTimeout,
    /// Messages are lost by chance.
    Loss,
}

/// The phrases of an explanation.
pub(super) struct Sentences {
    pub cause: Vec<Phrase>,
    pub consequence: Vec<Phrase>,
    pub advice: Vec<Phrase>,
}

impl Sentences {
    pub fn explain(self, root: RootCause, remedy: Vec<Statement>) -> Explanation {
        let Sentences { cause, consequence, advice } = self;
        Explanation {
            root_cause: root,
            cause: join_sentences(&cause),
            consequence: join_sentences(&consequence),
            advice: join_sentences(&advice),
            remedy,
            advises_new_cluster: false,
        }
    }
}

/// Explains a cluster's most serious problem: first a violated invariant, then being unable to commit, then
/// repeated elections. `None` if it is healthy or is just electing a leader.
pub fn explain_main_problem(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
) -> Option<Explanation> {
    let broken =
        violations.first().and_then(|violation| violation::explain(cluster, violations, events, violation));
    broken
        .or_else(|| explain_outage(cluster, events))
        .or_else(|| stalls::explain_missing_entry(cluster))
        .or_else(|| elections::explain_instability(cluster, events))
}

/// Explains all faults that each stop writes by themselves; `None` if there is none.
pub(crate) fn explain_outage(cluster: &Cluster, events: &[Event]) -> Option<Explanation> {
    let outages = [
        explain_total_loss(cluster),
        stalls::explain_as_cuts(cluster, &majority::explain_cluster),
        cluster.leader().and_then(|leader| clients::explain_disk(cluster, leader)),
        elections::explain_late_votes(cluster, events),
    ];
    outages.into_iter().flatten().reduce(|all, other| Explanation {
        advises_new_cluster: all.advises_new_cluster || other.advises_new_cluster,
        ..all.with_fault(other.cause, other.advice, other.remedy)
    })
}

/// Returns the settings with which the cluster would cope with its cut links, if `remedy` is to heal them. Returns
/// `None` if these settings are on already, or aren't sure to help.
///
/// The three are only recommended together. With pre-vote and stickiness alone, a leader that has lost its majority
/// stays in office for as long as the one server that could win still hears it.
pub fn other_remedy(cluster: &Cluster, remedy: &[Statement]) -> Option<Statement> {
    let options = &cluster.settings.server;
    let joins_servers = |ends: Ends| matches!((ends.from, ends.to), (Party::Server(_), Party::Server(_)));
    let would_help = remedy.iter().any(|it| matches!(it, Statement::Heal(link) if link.is_none_or(joins_servers)))
            && !(options.prevote && options.stickiness && options.checkquorum)
            && !cluster.rules.are_modified()
            && Doubt::of(cluster).is_none()
            && !prospects::are_cuts_clean(cluster)
            && !prospects::has_open_change(cluster)
            // The settings keep a leader in office. They don't help a change that waits for a server.
            && !recent_changes(cluster).any(|change| change.state.is_open())
            && has_sure_winner(cluster);
    would_help.then(|| {
        Statement::Set(vec![Setting::Prevote(true), Setting::Stickiness(true), Setting::Checkquorum(true)])
    })
}

fn explain_total_loss(cluster: &Cluster) -> Option<Explanation> {
    (Doubt::of(cluster) == Some(Doubt::TotalLoss)).then(|| stalls::explain_loss(cluster))?
}

/// Explains the problem that affects a subject, if any.
pub(super) fn explain(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
    subject: Subject,
) -> Option<Explanation> {
    let missing_entry = |id| stalls::explain_missing_entry(cluster).filter(|_| cluster.leader() == Some(id));
    let explain_leader = |id| stalls::explain_as_cuts(cluster, &|it| majority::explain_leader(it, id));
    match subject {
        Subject::Event(id) => {
            let broken = violations.iter().find(|violation| violation.event == id);
            let broken = broken.and_then(|found| violation::explain(cluster, violations, events, found));
            broken.or_else(|| elections::explain_event(cluster, events, find(events, id)?))
        }
        Subject::Role(id) | Subject::Commit(id) => explain_total_loss(cluster)
            .or_else(|| explain_leader(id))
            .or_else(|| missing_entry(id))
            .or_else(|| stalls::explain_as_cuts(cluster, &majority::explain_outdated_hubs))
            .or_else(|| elections::explain(cluster, events)),
        Subject::Entry(id, index) => {
            let server = &cluster.machines.get(&id)?.host.as_ref()?.server;
            if index <= server.commit_index {
                return None;
            }
            explain_leader(id).or_else(|| clients::explain_disk(cluster, id)).or_else(|| missing_entry(id))
        }
        Subject::Client(id) => {
            let call = cluster.clients.get(&id)?.latest()?;
            if call.end.is_some() {
                return stalls::explain_client_timeout(cluster)
                    .filter(|_| matches!(Reply::of(call), Reply::TimedOut(_)));
            }
            let read_waits = || missing_entry(call.asked).filter(|_| call.operation.command.reads_only());
            explain_total_loss(cluster).or_else(|| clients::explain(cluster, events, id)).or_else(read_waits)
        }
        Subject::Term(_) => elections::explain(cluster, events),
        Subject::Vote(_) | Subject::Log(_) | Subject::Message(_) | Subject::Link(..) => None,
    }
}
