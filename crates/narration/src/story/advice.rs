//! Decides which repairs *Why?* offers, and what it says about them.
//!
//! A repair is offered only if the visitor may run it, and if it removes the named cause in a trial on a copy of the cluster.
//! If writes still fail there, the repair is extended to the other faults that still stop writes.
//! Every forecast comes from that trial. Advice that only prevents further harm says so, and isn't tried.

#[cfg(test)]
mod tests;
mod trial;

use super::insight::{Diagnosis, Fault};
use super::scene::Scene;
use crate::facts::prospects::has_bad_disk;
use crate::facts::{self, ChangeGoal};
use crate::raft::ServerId;
use crate::script::settings;
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::why::{RootCause, elections, majority, other_remedy, stalls};
use crate::words::join_sentences;
use crate::words::language::{Phrase, Slot, phrase};
use trial::{Outcome, Trial};

/// One piece of advice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Repair {
    /// What to do; empty if `remark` says why nothing is offered.
    pub text: String,
    /// What its button runs; empty if it has no button.
    pub statements: Vec<Statement>,
    /// What the trial showed, or why there was none.
    pub remark: String,
}

impl Repair {
    /// Returns a repair that has no remark yet.
    pub(crate) fn untried(text: &str, statements: Vec<Statement>) -> Repair {
        Repair { text: text.into(), statements, remark: String::new() }
    }

    fn with_remark(&self, sentences: Vec<Phrase>) -> Repair {
        Repair { remark: join_sentences(sentences), ..self.clone() }
    }

    /// Returns a repair that also runs the statements of `others`, each of them once.
    fn combine(&self, others: &[&Repair]) -> Repair {
        let mut combined = self.clone();
        for other in others {
            combined.text = join_sentences([&combined.text, &other.text]);
            combined
                .statements
                .extend(other.statements.iter().filter(|it| !self.statements.contains(it)).cloned());
        }
        combined
    }
}

/// The result of judging a repair.
enum Verdict {
    Helps(Repair),
    /// The repair removes its cause, but writes still fail.
    IsNotEnough(Repair),
    /// The repair isn't offered, for this reason.
    Fails(Phrase),
}

/// The repairs for a diagnosis before they are tried. Finding them is cheap, and trying them isn't.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposals {
    fault: Option<Fault>,
    repairs: Vec<Repair>,
    /// The allowed repairs of all faults, with which one of `repairs` may have to be combined.
    additions: Vec<Repair>,
    /// Whether a repair was left out, because the visitor may not run it.
    has_forbidden: bool,
    leaving: Vec<ServerId>,
    /// Whether a change of members or a handover waits for the repair. No trial plays it.
    has_waiting_change: bool,
}

impl Proposals {
    /// Returns the diagnosis's own remedy and the alternatives to it, as far as `are_allowed` accepts their statements.
    pub fn of(
        cluster: &Cluster,
        Diagnosis { reason, fault }: &Diagnosis,
        are_allowed: &dyn Fn(&[Statement]) -> bool,
    ) -> Proposals {
        let mut all = vec![(reason.advice.clone(), reason.remedy.clone())];
        if let Some(settings) = other_remedy(cluster, &reason.remedy) {
            all.push((
                phrase!("helps.settings", statement = settings.to_string()).to_string(),
                vec![settings],
            ));
        }
        if matches!(fault, Some(Fault::Root(RootCause::Down(_) | RootCause::Paused(_) | RootCause::Cut)))
            && let Some(change) = majority::find_way_out(cluster)
        {
            let change = ChangeGoal::Members(change).statement();
            all.push((phrase!("helps.way_out", statement = change.to_string()).to_string(), vec![change]));
        }
        let mut proposals = Proposals {
            fault: fault.clone(),
            repairs: Vec::new(),
            additions: Vec::new(),
            has_forbidden: false,
            leaving: Vec::new(),
            has_waiting_change: false,
        };
        for (text, statements) in all {
            if !are_allowed(&statements) {
                proposals.has_forbidden = true;
            } else if !text.is_empty() {
                proposals.repairs.push(Repair::untried(&text, statements));
            }
        }
        if proposals.need_trial() {
            proposals.additions = list_all_repairs(cluster);
            proposals.additions.retain(|it| !it.statements.is_empty() && are_allowed(&it.statements));
        }
        proposals
    }

    /// Lets the trials switch these servers off once they are removed, as the page is going to.
    pub fn with_leaving(self, leaving: &[ServerId]) -> Proposals {
        Proposals { leaving: leaving.to_vec(), ..self }
    }

    /// Says whether a change waits that may replace the leader. The forecasts then promise no leader.
    pub fn with_waiting_change(self, has_waiting_change: bool) -> Proposals {
        Proposals { has_waiting_change, ..self }
    }

    /// Returns whether any repair has to be tried before it is shown.
    pub fn need_trial(&self) -> bool {
        self.repairs.iter().any(|repair| !repair.statements.is_empty() && !self.only_prevents(repair))
    }

    /// Returns the repairs that pass their trial, or need none. Those after which writes still fail come last. If none is
    /// left, returns a remark that says why.
    pub fn try_on(&self, cluster: &Cluster) -> Vec<Repair> {
        let mut offered = Vec::new();
        let mut insufficient = Vec::new();
        let mut excuse = self.has_forbidden.then(|| phrase!("trial.forbidden"));
        for repair in &self.repairs {
            match self.judge(cluster, repair) {
                Verdict::Helps(repair) => offered.push(repair),
                Verdict::IsNotEnough(repair) => insufficient.push(repair),
                Verdict::Fails(why) => excuse = Some(why),
            }
        }
        offered.append(&mut insufficient);
        if offered.is_empty() {
            offered.extend(excuse.map(|why| Repair { remark: why.to_string(), ..Repair::default() }));
        }
        offered
    }

    /// Tries a repair, if it needs a trial, and adds the remark.
    fn judge(&self, cluster: &Cluster, repair: &Repair) -> Verdict {
        let Some(fault) = self.fault.as_ref().filter(|_| !repair.statements.is_empty()) else {
            return Verdict::Helps(repair.clone());
        };
        if self.only_prevents(repair) {
            return match repair.statements.iter().all(|statement| is_in_force(cluster, statement)) {
                true => Verdict::Fails(phrase!("trial.prevented")),
                false => Verdict::Helps(repair.with_remark(vec![phrase!("trial.prevents")])),
            };
        }
        let statements = Vec::from_iter(repair.statements.iter().map(Statement::to_string));
        let failure = Verdict::Fails(phrase!("trial.fails", statements = statements.join("; ")));
        let Some(trial) = Trial::play(cluster, &repair.statements, &self.leaving) else { return failure };
        if !trial.has_removed(fault) {
            return if trial.outcome == Outcome::Unknown {
                Verdict::Fails(phrase!("trial.limit"))
            } else {
                failure
            };
        }
        if trial.outcome != Outcome::Stalls {
            return Verdict::Helps(repair.with_remark(self.describe(cluster, &trial)));
        }
        match self.extend(cluster, repair, trial.find_remaining_cause()) {
            Some(extended) => Verdict::Helps(extended),
            None => Verdict::IsNotEnough(repair.with_remark(self.describe(cluster, &trial))),
        }
    }

    /// Combines a repair with those of other faults, without any that writes can do without. `remaining` is the cause that
    /// the repair has left. Returns `None` if writes fail even with all of them.
    fn extend(&self, cluster: &Cluster, repair: &Repair, remaining: Option<String>) -> Option<Repair> {
        let is_new = |other: &&Repair| other.statements.iter().any(|it| !repair.statements.contains(it));
        let mut needed: Vec<&Repair> = self.additions.iter().filter(is_new).collect();
        let works = |additions: &[&Repair]| {
            let statements = repair.combine(additions).statements;
            Trial::play(cluster, &statements, &self.leaving).is_some_and(|trial| trial.has_committed())
        };
        if needed.is_empty() || !works(&needed) {
            return None;
        }
        for nth in (0..needed.len()).rev() {
            let left_out = needed.remove(nth);
            if needed.is_empty() || !works(&needed) {
                needed.insert(nth, left_out);
            }
        }
        let combined = repair.combine(&needed);
        let trial = Trial::play(cluster, &combined.statements, &self.leaving)?;
        let mut remarks = Vec::from_iter(remaining.map(|cause| phrase!("trial.also", cause = cause)));
        remarks.extend(self.describe(cluster, &trial));
        Some(combined.with_remark(remarks))
    }

    /// Says what a trial has shown.
    fn describe(&self, cluster: &Cluster, trial: &Trial) -> Vec<Phrase> {
        let forecast = match trial.outcome {
            Outcome::Unknown => return vec![phrase!("trial.limit")],
            Outcome::Stalls => phrase!("trial.stalls"),
            Outcome::Unsteady => phrase!("trial.unsteady"),
            // Real servers have other delays and random numbers than their copy.
            Outcome::Stays(_) | Outcome::Elects if cluster.is_replay() || self.has_waiting_change => {
                phrase!("trial.works")
            }
            Outcome::Stays(leader) => phrase!("trial.stays", s = leader),
            // The winner isn't named, because the visitor's next action may change it.
            Outcome::Elects => phrase!("trial.elects"),
        };
        let loss = trial.find_lost_write().map(|what| phrase!("trial.loses", what = what));
        let remaining = trial.find_remaining_cause().map(|cause| phrase!("trial.remains", cause = cause));
        [forecast].into_iter().chain(loss).chain(remaining).collect()
    }

    /// Returns whether a repair is for a broken guarantee, whose harm no statement undoes.
    fn only_prevents(&self, repair: &Repair) -> bool {
        match repair.statements.first() {
            Some(Statement::Mend(_)) => true,
            Some(Statement::Set(settings)) => {
                matches!(settings[..], [Setting::Reads(_) | Setting::Sessions(_)])
            }
            Some(Statement::Disk(..)) => !matches!(
                self.fault,
                Some(Fault::Root(RootCause::Down(_) | RootCause::Disks(_)) | Fault::Doubt(_))
            ),
            _ => false,
        }
    }
}

/// Returns a repair for each kind of fault. It has no statements if the cluster has no such fault.
fn list_all_repairs(cluster: &Cluster) -> Vec<Repair> {
    let scene = Scene::of(cluster);
    let repair = |text: Phrase, statements| Repair::untried(&text.to_string(), statements);
    let for_each = |servers: &[ServerId], statement: fn(ServerId) -> Statement| {
        Vec::from_iter(servers.iter().copied().map(statement))
    };
    let mut disks = Vec::from_iter(cluster.machines.keys().copied());
    disks.retain(|id| {
        cluster.machines[id].disk.fault.is_some() || has_bad_disk(cluster, &cluster.machines[id])
    });
    let mut repairs = vec![
        repair(
            phrase!("helps.heal"),
            Vec::from_iter(facts::has_cuts(cluster).then_some(Statement::Heal(None))),
        ),
        repair(
            phrase!("helps.disks", servers = Slot::list(&disks)),
            for_each(&disks, |id| Statement::Disk(id, None)),
        ),
        repair(
            phrase!("helps.start", servers = Slot::list(&scene.startable)),
            for_each(&scene.startable, Statement::Start),
        ),
        repair(
            phrase!("helps.resume", servers = Slot::list(&scene.paused)),
            for_each(&scene.paused, Statement::Resume),
        ),
        repair(
            phrase!("helps.release"),
            Vec::from_iter(cluster.network.holds_any().then_some(Statement::Release(None))),
        ),
    ];
    let timing = elections::explain_settings(cluster).filter(|it| it.root_cause != RootCause::Loss);
    for explanation in stalls::explain_loss(cluster).into_iter().chain(timing) {
        repairs.push(Repair::untried(&explanation.advice, explanation.remedy));
    }
    repairs
}

/// Returns whether a statement that prevents harm would change nothing.
fn is_in_force(cluster: &Cluster, statement: &Statement) -> bool {
    match statement {
        Statement::Mend(rules) => rules.iter().all(|rule| cluster.rules.keep(*rule)),
        Statement::Set(wanted) => wanted.iter().all(|it| settings::all(&cluster.settings).contains(it)),
        Statement::Disk(id, None) => cluster.machines.get(id).is_none_or(|it| it.disk.fault.is_none()),
        _ => false,
    }
}
