//! Opens prepared situations and steps through them. A situation opens paused at its beginning, and each statement of
//! its script is one step.

use std::rc::Rc;

use crate::examples::Example;
use crate::recording::{Moment, Player, Recording};
use crate::ui::base::direction::Direction;
use crate::ui::state::model::Model;
use crate::ui::state::time::notes;
use crate::ui::state::time::seek::{self, BEGINNING, restore_playhead, sync_with_player};
use crate::ui::state::types::guide::OpenSituation;

/// Replaces the run with a fresh copy of a situation.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open(model: &mut Model, example: &'static Example) {
    let (recording, end) = Recording::of_text(example.script).expect("a test opens every situation");
    model.begin_with(Player::open(recording).expect("a test opens every situation"));
    Rc::make_mut(&mut model.talk).clear();
    restore_playhead(model, BEGINNING, end);
    model.playback.choose_pause();
    (model.guide.situation, model.guide.shows_notes) = (Some(OpenSituation { example, end }), true);
    model.screen.make_room_for_text();
    sync_with_player(model);
}

/// Returns the moment just after each statement, followed by the situation's end if that is later than the last
/// statement.
fn steps(model: &Model) -> Vec<Moment> {
    let acts = &model.player.recording().acts;
    let mut steps: Vec<Moment> =
        acts.iter().map(|act| Moment { at: act.at, after: Some(act.nth + 1) }).collect();
    let end = model.guide.situation.map(|open| Moment::end_of(open.end));
    steps.extend(end.filter(|end| steps.last().is_none_or(|last| last.at < end.at)));
    steps
}

/// Returns the number of steps that have happened, and the number of all steps.
pub(crate) fn progress(model: &Model) -> (usize, usize) {
    let steps = steps(model);
    (steps.iter().filter(|step| notes::compare(model, **step).is_le()).count(), steps.len())
}

/// Goes to the next or previous step.
pub(crate) fn step(model: &mut Model, direction: Direction) {
    let (done, _) = progress(model);
    go_to_step(model, if direction == Direction::Onward { done + 1 } else { done.saturating_sub(1) });
}

/// Goes to the step of this number, counted from 1, or to the beginning for 0.
pub(crate) fn go_to_step(model: &mut Model, number: usize) {
    let moment = number.checked_sub(1).map_or(Some(BEGINNING), |nth| steps(model).get(nth).copied());
    moment.into_iter().for_each(|moment| seek::go_to_event(model, moment));
    model.guide.shows_events = true;
}

/// Pauses if playback has just reached the moment that the situation's text describes.
pub(crate) fn pause_at_end(model: &mut Model) {
    if let Some(OpenSituation { end, .. }) = model.guide.situation
        && model.now < end
        && end <= model.player.now()
    {
        model.player.seek(end);
        model.playback.choose_pause();
    }
}
