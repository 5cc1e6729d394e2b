//! Turns a run that fails without a rule into a story, whose captions explain how the harm comes about.

pub mod by_hand;
mod captions;
pub mod case_story;
mod found_run;
mod harm;
mod mistake_caption;
pub mod mistakes;
mod network;
mod overwrite;
mod reasons;
mod staging;
mod steps;
#[cfg(test)]
mod tests;

use crate::facts::lost_entries;
use crate::features::rules::worker::list_harms;
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::ServerId;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::recording::{Player, Recording};
use crate::sim::event::EventDetail;
use crate::story::inside::CloseUp;
use crate::story::inside::decisions::find_actor;
use found_run::FoundRun;

/// Returns a found run with captions, in the recording format; `None` if the run does its harm only while no time passes
/// between its steps.
pub(crate) fn write_story(found: &Recording, rule: Rule) -> Option<String> {
    let run = list_harms(rule).into_iter().rev().find_map(|harm| FoundRun::of(found, harm))?;
    let record = |run: &FoundRun| staging::record(run, &captions::write(run, rule)?);
    let extend = |run: &FoundRun| record(&overwrite::extend(run, 0)?);
    let mut player = extend(&run).or_else(|| record(&run))?;
    if !loses_write(&player) {
        player = overwrite::fill_empty_entries(&run)
            .as_ref()
            .and_then(extend)
            .filter(loses_write)
            .unwrap_or(player);
    }
    Some(player.recording().to_script(player.now()))
}

fn loses_write(player: &Player) -> bool {
    lost_entries(&player.checked().cluster).iter().any(|entry| entry.request().is_some())
}

/// Opens the close-up at the caption about the mistake, and where a forgetful disk then shows. Closes it at the story's
/// other captions. Captions are counted from 1.
pub(crate) fn on_arrival(run: &mut Run, screen: &mut Screen, note_number: usize) {
    let Some((position, server)) = mistake_caption::find(run.timeline.player()) else { return };
    let rule = run.timeline.player().recording().ever_broken().broken().next();
    let is_mistake = position + 1 == note_number;
    let forgets = matches!(rule, Some(Rule::PersistTerm | Rule::PersistVote | Rule::PersistEntries));
    if is_mistake
        || forgets && position < note_number && has_restarted_or_voted(run.timeline.player(), server)
    {
        run.step_inside(screen).open_at_last_input(server);
        if let Some(shown) = run.inside.mark(rule.filter(|_| is_mistake))
            && rule == Some(Rule::PersistTerm)
            && !is_mistake
        {
            mark_new_term(shown);
        }
    } else {
        screen.close_if_open(Tool::Inside);
    }
}

/// Marks the check that adopts a term, because that check clears the stored vote.
fn mark_new_term(close_up: &mut CloseUp) {
    for row in &mut close_up.rows {
        row.decides = row.adopts_term();
    }
}

/// Returns whether the latest event in which any server acted was this server's restart or vote.
fn has_restarted_or_voted(player: &Player, server: ServerId) -> bool {
    let Some(event) = player.events().iter().rfind(|event| find_actor(event).is_some()) else { return false };
    event.news.contains(&EventDetail::Started { server })
        || event.notes().any(|(id, note)| id == server && matches!(note, Note::VoteGranted { .. }))
}
