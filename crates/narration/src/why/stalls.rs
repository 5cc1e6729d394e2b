//! Explains why a cluster may stall although a majority runs and is connected: lost messages, a leader without an
//! entry of its own term, or clients that stop waiting too soon.

use std::borrow::Cow;

use super::explanation::{Explanation, RootCause, Sentences};
use crate::facts::lasting_leader;
use crate::facts::prospects::{self, Doubt};
use crate::raft::Micros;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{ClientId, Ends, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{join_sentences, span};

/// Returns the statements that set the random loss of messages to zero on all links; empty if no link has such loss.
pub fn stop_loss(cluster: &Cluster) -> Vec<Statement> {
    let none = || vec![Setting::Loss(Share(0))];
    let common = (cluster.settings.link.loss.0 > 0).then(|| Statement::Set(none()));
    common
        .into_iter()
        .chain(list_lossy_links(cluster).into_iter().map(|ends| Statement::Link(ends, none())))
        .collect()
}

/// Returns the links whose own settings lose messages. A link that does so in both directions is listed once.
fn list_lossy_links(cluster: &Cluster) -> Vec<Ends> {
    let is_lossy = |from, to| cluster.network.link_settings(from, to).is_some_and(|link| link.loss.0 > 0);
    let directions = cluster.network.own_settings().filter(|(_, link)| link.loss.0 > 0);
    let links = directions.map(|(ends, _)| Ends { both: is_lossy(ends.to, ends.from), ..ends });
    links.filter(|ends| !ends.both || ends.from < ends.to).collect()
}

/// Returns the advice that describes the statements of [`stop_loss`].
pub(super) fn advise_against_loss(cluster: &Cluster) -> Phrase {
    if list_lossy_links(cluster).is_empty() {
        return phrase!("helps.no_loss");
    }
    phrase!(
        "helps.no_loss.links",
        statements = Slot::list(stop_loss(cluster).iter().map(|it| format!("`{it}`")))
    )
}

/// Lets `explain` take each link that loses every message for a cut link. Healing wouldn't mend such a link, so a remedy
/// that heals also ends the loss.
pub(super) fn explain_as_cuts(
    cluster: &Cluster,
    explain: &dyn Fn(&Cluster) -> Option<Explanation>,
) -> Option<Explanation> {
    let Cow::Owned(as_cut) = cluster.with_total_loss_as_cuts() else { return explain(cluster) };
    let mut explanation = explain(&as_cut)?;
    if explanation.remedy.iter().any(|statement| matches!(statement, Statement::Heal(_))) {
        add_end_of_loss(cluster, &mut explanation);
    }
    Some(explanation)
}

fn add_end_of_loss(cluster: &Cluster, explanation: &mut Explanation) {
    explanation.remedy.retain(|statement| match statement {
        Statement::Heal(None) => cluster.network.any_cut(),
        Statement::Heal(Some(ends)) => cluster.network.is_cut(ends.from, ends.to),
        _ => true,
    });
    let other_advice = (!explanation.remedy.is_empty()).then(|| explanation.advice.clone());
    let statements = stop_loss(cluster);
    let list = Slot::list(statements.iter().map(|it| format!("`{it}`")));
    let advice = phrase!("helps.no_loss.total", statements = list).to_string();
    explanation.advice = join_sentences(other_advice.into_iter().chain([advice]));
    explanation.remedy.extend(statements);
}

/// Explains a network that loses messages; `None` if it loses none.
pub(crate) fn explain_loss(cluster: &Cluster) -> Option<Explanation> {
    let lasts = lasting_leader(cluster)
        .map(|(s, since)| phrase!("follows.loss.lasts", s = s, time = span(cluster.now - since)));
    let (cause, consequence) = match Doubt::of(cluster)? {
        Doubt::TotalLoss => (phrase!("story.loss.all"), vec![phrase!("follows.loss.all")]),
        Doubt::Loss if Doubt::of(&cluster.with_total_loss_as_cuts()) != Some(Doubt::Loss) => {
            let links = list_lossy_links(cluster).into_iter().map(|Ends { from, to, both }| match both {
                true => phrase!("ends.both", from = from.to_string(), to = to.to_string()),
                false => phrase!("ends", from = from.to_string(), to = to.to_string()),
            });
            (phrase!("cause.loss.total", links = Slot::list(links)), vec![phrase!("follows.loss.total")])
        }
        Doubt::Loss => (phrase!("story.loss"), lasts.into_iter().chain([phrase!("follows.loss")]).collect()),
        Doubt::Held | Doubt::Disk(_) | Doubt::Timing | Doubt::SlowLinks | Doubt::FullLog => return None,
    };
    let advice = vec![advise_against_loss(cluster)];
    Some(Sentences { cause: vec![cause], consequence, advice }.explain(RootCause::Loss, stop_loss(cluster)))
}

/// Explains a leader whose older entries or reads wait for an entry of its own term; `None` if there is none.
///
/// Switching the no-op on isn't the remedy, because a leader appends it only when it is elected.
pub(super) fn explain_missing_entry(cluster: &Cluster) -> Option<Explanation> {
    let leader = prospects::leader_without_own_entry(cluster)?;
    let is_full = Doubt::of(cluster) == Some(Doubt::FullLog);
    let room =
        is_full.then(|| Statement::Set(vec![Setting::MaxUncommitted(leader.log.last_index().0 + 1_000)]));
    let is_holding = cluster.network.holds_any();
    let command = Command::Incr { key: b"writes".to_vec(), by: 1 };
    let operation = Operation { command, at: Some(leader.id), how: ReadMode::AsSet, revision: None };
    let client = ClientId(cluster.clients.keys().last().map_or(1, |last| last.0.saturating_add(1)));
    let sentences = Sentences {
        cause: vec![phrase!("cause.no_entry", s = leader.id, term = leader.current_term)],
        consequence: vec![phrase!("follows.no_entry")],
        advice: is_full
            .then(|| phrase!("helps.room"))
            .into_iter()
            .chain(is_holding.then(|| phrase!("helps.release")))
            .chain([phrase!("helps.no_entry")])
            .collect(),
    };
    let remedy = room
        .into_iter()
        .chain(is_holding.then_some(Statement::Release(None)))
        .chain([Statement::Ask { client, operation }])
        .collect();
    Some(sentences.explain(RootCause::Rules(vec![Rule::NoOpFirst]), remedy))
}

/// Returns a client timeout that outlasts a request, even one that waits for an earlier entry; `None` if the present
/// timeout is long enough.
pub(super) fn longer_client_timeout(cluster: &Cluster) -> Option<Setting> {
    let request =
        prospects::time_beyond_client_timeout(&cluster.settings).filter(|_| !cluster.is_replay())?;
    Some(Setting::ClientTimeout(Micros((2 * request.0).next_multiple_of(100_000))))
}

/// Explains that clients stop waiting before a healthy cluster can answer; `None` if they wait long enough.
pub(crate) fn explain_client_timeout(cluster: &Cluster) -> Option<Explanation> {
    let longer = longer_client_timeout(cluster)?;
    let takes = span(prospects::time_beyond_client_timeout(&cluster.settings)?);
    let sentences = Sentences {
        cause: vec![phrase!(
            "cause.client_timeout",
            time = span(cluster.settings.client_timeout),
            takes = takes
        )],
        consequence: vec![phrase!("follows.client_timeout")],
        advice: vec![phrase!("helps.client_timeout", setting = longer.to_string())],
    };
    Some(sentences.explain(RootCause::ShortTimeout, vec![Statement::Set(vec![longer])]))
}
