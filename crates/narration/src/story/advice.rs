//! Decides which repairs *Why?* offers, and what it says about them.
//!
//! A repair is offered only if the visitor may run it, and if it removes the named cause in a trial on a copy of the cluster.
//! Every forecast comes from that trial. Advice that only prevents further harm says so, and isn't tried.

mod trial;

use super::insight::{Diagnosis, Fault};
use crate::facts::ChangeGoal;
use crate::raft::ServerId;
use crate::script::settings;
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::why::{RootCause, majority, other_remedy};
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};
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
    pub fn untried(text: &str, statements: Vec<Statement>) -> Repair {
        Repair { text: text.into(), statements, remark: String::new() }
    }
}

/// The repairs for a diagnosis before they are tried. Finding them is cheap, and trying them isn't.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposals {
    fault: Option<Fault>,
    repairs: Vec<Repair>,
    /// Whether a repair was left out, because the visitor may not run it.
    has_forbidden: bool,
    leaving: Vec<ServerId>,
    /// Whether a change of members or a handover waits for the repair. No trial plays it.
    has_waiting_change: bool,
}

impl Proposals {
    /// Returns the diagnosis's own remedy and the alternatives to it, as far as `are_allowed` accepts their statements.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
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

    /// Returns the repairs that pass their trial, or need none. If none is left, returns a remark that says why.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn try_on(&self, cluster: &Cluster) -> Vec<Repair> {
        let mut offered = Vec::new();
        let mut excuse = self.has_forbidden.then(|| phrase!("trial.forbidden"));
        for repair in &self.repairs {
            match self.judge(cluster, repair) {
                Ok(remarks) => offered.push(Repair { remark: join_sentences(remarks), ..repair.clone() }),
                Err(why) => excuse = Some(why),
            }
        }
        if offered.is_empty() {
            offered.extend(excuse.map(|why| Repair { remark: why.to_string(), ..Repair::default() }));
        }
        offered
    }

    /// Returns what to say beside a repair, or why it isn't offered.
    fn judge(&self, cluster: &Cluster, repair: &Repair) -> Result<Vec<Phrase>, Phrase> {
        let Some(fault) = self.fault.as_ref().filter(|_| !repair.statements.is_empty()) else {
            return Ok(Vec::new());
        };
        if self.only_prevents(repair) {
            let is_done = repair.statements.iter().all(|statement| is_in_force(cluster, statement));
            return if is_done {
                Err(phrase!("trial.prevented"))
            } else {
                Ok(vec![phrase!("trial.prevents")])
            };
        }
        let failure = || {
            let statements = Vec::from_iter(repair.statements.iter().map(Statement::to_string));
            phrase!("trial.fails", statements = statements.join("; "))
        };
        let trial = Trial::play(cluster, &repair.statements, &self.leaving).ok_or_else(failure)?;
        if !trial.has_removed(fault) {
            return Err(if trial.outcome == Outcome::Unknown { phrase!("trial.limit") } else { failure() });
        }
        let forecast = match trial.outcome {
            Outcome::Unknown => return Ok(vec![phrase!("trial.limit")]),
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
        let remaining = trial.find_remaining_cause().map(|cause| phrase!("trial.remains", cause = cause));
        Ok([forecast].into_iter().chain(remaining).collect())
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

/// Returns whether a statement that prevents harm would change nothing.
fn is_in_force(cluster: &Cluster, statement: &Statement) -> bool {
    match statement {
        Statement::Mend(rules) => rules.iter().all(|rule| cluster.rules.keep(*rule)),
        Statement::Set(wanted) => {
            wanted.iter().all(|it| settings::all(&cluster.settings, cluster.rules).contains(it))
        }
        Statement::Disk(id, None) => cluster.machines.get(id).is_none_or(|it| it.disk.fault.is_none()),
        _ => false,
    }
}
