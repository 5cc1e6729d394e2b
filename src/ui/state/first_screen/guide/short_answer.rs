//! Puts together the short answer to *Why?*, so that it says nothing twice.

use crate::story::card::SAFETY_TIPS;
use crate::story::{self, Reason};
use crate::ui::state::first_screen::guide::advise;
use crate::ui::state::first_screen::guide::alarm::Alarm;
use crate::ui::state::model::Model;
use crate::words::language::phrase;

/// The parts of the answer, from top to bottom.
#[derive(Debug, Default)]
pub(crate) struct ShortAnswer {
    /// The sentences about the user's last action, its title first; empty if there was none.
    pub action: Vec<String>,
    /// The cluster's problem, or else a word about its situation; `None` if the action's sentences explain all there is.
    pub reason: Option<Reason>,
    /// What the line under the headline has explained before, the latest first.
    pub earlier: Vec<String>,
}

impl ShortAnswer {
    /// `explanations` are those of the line under the headline, oldest first.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn of(model: &Model, explanations: &[String]) -> ShortAnswer {
        let (cluster, events) = (&model.frame.cluster, model.player.events());
        let all = &model.frame.violations;
        let alarm = Alarm::of(model);
        let violations = match alarm {
            Alarm::Since(since) => &all[all.partition_point(|it| it.at < since)..],
            Alarm::None | Alarm::Shrunk => &[],
        };
        let card = advise(model).and_then(|(_, card)| card).filter(|_| violations.is_empty());
        let reason = match card {
            Some(_) => story::explain_trouble(cluster, violations, events),
            None => Some(story::reason(cluster, violations, events)),
        };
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
        ShortAnswer { action, reason, earlier }
    }
}
