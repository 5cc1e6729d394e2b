//! Puts together the short answer to *Why?*, so that it says nothing twice.

use crate::features::commands::queue;
use crate::features::guide::advise;
use crate::features::guide::alarm::Alarm;
use crate::model::action::{Action, OpenAction};
use crate::model::page::RunPage;
use crate::story::advice::Proposals;
use crate::story::card::SAFETY_TIPS;
use crate::story::recovery::find_survivor;
use crate::story::{self, Diagnosis, Reason, harm};
use crate::words::language::phrase;

/// The parts of the answer.
#[derive(Debug, Default)]
pub struct ShortAnswer {
    /// The sentences about the user's last action, its title first; empty if there was none.
    pub action: Vec<String>,
    /// The cluster's problem, or else a word about its situation; `None` if the action's sentences explain all there is.
    pub diagnosis: Option<Diagnosis>,
    /// What the line under the headline has explained before, the latest first.
    pub earlier: Vec<String>,
}

impl ShortAnswer {
    /// `explanations` are those of the line under the headline, oldest first.
    pub fn of(page: &RunPage, explanations: &[String]) -> ShortAnswer {
        let (cluster, events) = (&page.run.timeline.frame().cluster, page.run.timeline.player().events());
        let all = harm::add_latest_repeat(cluster, &page.run.timeline.frame().violations);
        let alarm = Alarm::of(page);
        let violations = match alarm {
            Alarm::Since(since) => &all[all.partition_point(|it| it.at < since)..],
            Alarm::None | Alarm::Shrunk => &[],
        };
        let card = advise(page).and_then(|(_, card)| card).filter(|_| violations.is_empty());
        let situation = || card.is_none().then(|| story::reason(cluster, violations, events).into());
        let diagnosis = story::diagnose(cluster, violations, events).or_else(situation);
        let reason = diagnosis.as_ref().map(|it| &it.reason);
        let mut said: String =
            reason.iter().flat_map(|it| [&*it.cause, &it.consequence, &it.advice]).collect();
        let mut is_new = |text: &String| {
            let is_new = !said.contains(text);
            said += text;
            is_new
        };
        let mut action = Vec::new();
        if let Some(card) = card {
            action.push(phrase!("idea.title", title = card.title).to_string());
            // A problem's explanation gives the same reason more exactly.
            let is_refuted = alarm == Alarm::Shrunk && SAFETY_TIPS.contains(&card.text.name);
            action.extend((reason.is_none() && !is_refuted).then(|| card.text.to_string()));
            action.push(card.status.to_string());
        }
        action.retain(&mut is_new);
        let earlier = explanations.iter().rev().filter(|text| is_new(text)).cloned().collect();
        ShortAnswer { action, diagnosis, earlier }
    }
}

/// Returns the repairs for a diagnosis that the open activity allows.
pub fn propose_repairs(page: &RunPage, diagnosis: &Diagnosis) -> Proposals {
    let policy = page.policy();
    Proposals::of(&page.run.timeline.frame().cluster, diagnosis, &|statements| policy.allows_all(statements))
        .with_leaving(&page.run.commands.queue().leaving)
        .with_waiting_change(
            page.run.commands.queue().entered(&page.run.timeline).any(|it| queue::is_change(&it.statement)),
        )
}

/// Returns the button that leaves a run in which something is lost for good: its label and its action. Returns `None` if
/// nothing is, or if a lesson or an assignment keeps the visitor in this run.
pub fn offer_new_run(page: &RunPage, reason: &Reason) -> Option<(String, Action)> {
    let frame = page.run.timeline.frame();
    let (label, open) = if reason.advises_new_cluster {
        (phrase!("recovery.start", s = find_survivor(&frame.cluster)?), OpenAction::FromSurvivor)
    } else if reason.needs_new_run(&frame.violations) && Alarm::of(page) != Alarm::Shrunk {
        (phrase!("top.start_over"), OpenAction::OpeningScreen)
    } else {
        return None;
    };
    let action = Action::Open(open);
    (page.policy().takes_turns() && page.policy().allows(&action)).then(|| (label.to_string(), action))
}
