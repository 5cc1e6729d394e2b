//! The red line, which names a broken guarantee and its harm. Single runs, comparisons and saved pictures share it.

use super::writes::describe_loss;
use crate::check::{Invariant, Violation};
use crate::facts::lost_entries;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::why::{RootCause, explain_main_problem};
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase, translate};

/// The guarantees that are named rather than any other, causes before their effects. The others are early warnings of these.
const MAIN_GUARANTEES: [Invariant; 4] = [
    Invariant::ElectionSafety,
    Invariant::LeaderCompleteness,
    Invariant::StateMachineSafety,
    Invariant::Linearizability,
];

/// Returns the red line; `None` if no guarantee is broken and no committed entry is lost.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn write_red_line(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Option<String> {
    let loss = cluster.has_lost_committed_entry().then(|| name_loss(cluster).to_string());
    let main = MAIN_GUARANTEES.iter().find_map(|main| violations.iter().find(|it| it.invariant == *main));
    let Some(violation) = main.or(violations.first()) else { return loss };
    let mut sentences = vec![name_guarantee(violation.invariant).to_string()];
    if loss.is_none() || violation.invariant == Invariant::ElectionSafety {
        sentences.push(match name_servers(violation) {
            Some(sentence) => sentence.to_string(),
            None => {
                find_cause(cluster, violations, events).unwrap_or_else(|| describe(violation).to_string())
            }
        });
    }
    sentences.extend(loss);
    Some(join_sentences(sentences))
}

/// Names a guarantee of the paper. The names of our further checks would mean nothing to a learner.
fn name_guarantee(invariant: Invariant) -> Phrase {
    let is_about_logs = matches!(invariant, Invariant::LeaderAppendOnly | Invariant::LogMatching);
    match is_about_logs || MAIN_GUARANTEES.contains(&invariant) {
        true => phrase!("harm.guarantee", name = translate(invariant.name())),
        false => phrase!("story.broken"),
    }
}

/// Names a lost write, or else the index of a lost entry.
fn name_loss(cluster: &Cluster) -> Phrase {
    match lost_entries(cluster) {
        lost @ [.., last] if lost.iter().all(|it| it.request().is_none()) => {
            phrase!("harm.lost", index = last.index)
        }
        _ => describe_loss(cluster),
    }
}

/// Says who leads twice, lacks an entry or disagrees; `None` for any other violation.
fn name_servers(violation: &Violation) -> Option<Phrase> {
    let &[a, b] = &violation.servers[..] else { return None };
    match (violation.invariant, violation.terms.first(), violation.index) {
        (Invariant::ElectionSafety, Some(&term), _) => {
            Some(phrase!("harm.leaders", a = a, b = b, term = term))
        }
        (Invariant::LeaderCompleteness, _, Some(index)) => Some(phrase!("harm.lacks", s = a, index = index)),
        (Invariant::StateMachineSafety, _, Some(index)) if a != b => {
            Some(phrase!("harm.differ", a = a, b = b, index = index))
        }
        _ => None,
    }
}

/// Says what a disk or a setting has done; `None` if a rule is to blame, because that cause doesn't say what happened.
fn find_cause(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Option<String> {
    let explanation = explain_main_problem(cluster, violations, events)?;
    (!matches!(explanation.root_cause, RootCause::Rules(_))).then_some(explanation.cause)
}

fn describe(violation: &Violation) -> Phrase {
    match violation.invariant == Invariant::Linearizability {
        true => phrase!("harm.answer"),
        false => phrase!("harm.other", how = translate(&violation.text)),
    }
}
