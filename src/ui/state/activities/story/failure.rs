//! Turns a run that fails without a rule into a story, whose captions explain how the harm comes about.

pub(crate) mod by_hand;
mod captions;
pub(crate) mod case_story;
mod found_run;
mod harm;
mod mistake_caption;
mod mistakes;
mod network;
mod overwrite;
mod staging;
#[cfg(test)]
mod tests;

use crate::facts::lost_entries;
use crate::raft::rules::Rule;
use crate::recording::{Player, Recording};
use crate::ui::state::model::inside::Inside;
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::screen::Screen;
use crate::ui::state::model::search::worker::list_harms;
use crate::ui::state::time::inside;
use crate::ui::state::time::playhead::Playhead;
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

/// Opens the close-up at the caption about the mistake, and closes it at the story's other captions.
/// Captions are counted from 1.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn on_arrival(
    playhead: &mut Playhead,
    screen: &mut Screen,
    inside: &mut Inside,
    note_number: usize,
) {
    let Some((position, server)) = mistake_caption::find(playhead.player) else { return };
    if position + 1 == note_number {
        inside::open_at_last_input(playhead, screen, inside, server);
    } else {
        screen.close_if_open(Tool::Inside);
    }
}
