//! Makes the picture, the marks and the caption show the point of the open step, and not what happened before it.

use std::rc::Rc;

use crate::activities::lesson::subject::{claim_of, is_about_logs, list_lines};
use crate::check::Violation;
use crate::lesson::view::View;
use crate::model::Model;
use crate::model::caption::most_important;
use crate::model::layout::Tool;
use crate::model::lesson::LessonState;
use crate::model::screen::Screen;
use crate::script::line::Claim;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::time::inside;
use crate::time::playhead::Playhead;
use crate::words::{self, Weight};

/// Returns the number of events before the step's stretch.
fn count_earlier_events(playhead: &Playhead) -> usize {
    let Some((time, count)) = playhead.stretch.as_ref().map(|stretch| stretch.begin) else { return 0 };
    let events = playhead.player.events();
    events.len().min(events.partition_point(|event| event.at < time) + count as usize)
}

/// Removes the marks of messages that were lost before the step began. While the clock is off, they never expire.
pub(super) fn hide_earlier_losses(playhead: &mut Playhead) {
    let Some(oldest) = playhead.lost.iter().map(|mark| mark.at).min() else { return };
    let earlier = &playhead.player.events()[..count_earlier_events(playhead)];
    for detail in earlier.iter().rev().take_while(|event| event.at >= oldest).flat_map(|event| &event.news) {
        if let EventDetail::Lost(packet, _) = detail
            && let Some(position) = playhead.lost.iter().position(|mark| mark.packet.id == packet.id)
        {
            Rc::make_mut(playhead.lost).remove(position);
        }
    }
}

/// Shows the caption of what decided the step, even if an earlier event of the step was more important.
pub(super) fn caption_stop(playhead: &mut Playhead, learning: &LessonState) {
    if let Some(violation) = find_violation(playhead, learning).cloned() {
        playhead.telling.show_violation(&violation, playhead.player.events(), playhead.frame);
    } else if let Some(event) = find_deciding_event(playhead).map(|event| event.id) {
        playhead.telling.show_event(event, playhead.player.events(), playhead.frame);
    }
}

/// Returns an invariant that the step has broken, preferably one that the step's scripts or conditions name.
fn find_violation<'a>(playhead: &'a Playhead, learning: &LessonState) -> Option<&'a Violation> {
    let first = playhead.player.events().get(count_earlier_events(playhead))?.id;
    let lines = list_lines(learning);
    let is_named = |violation: &&Violation| {
        lines.iter().filter_map(claim_of).any(|it| *it == Claim::Violated(violation.invariant))
    };
    let mut new = playhead.frame.violations.iter().filter(|violation| violation.event >= first);
    new.clone().find(is_named).or(new.next())
}

/// Returns the event for which a `run until` has waited, or, while the clock is off, the most important event of the
/// last statement. `None` if the script ends with a plain wait.
fn find_deciding_event<'a>(playhead: &'a Playhead) -> Option<&'a Event> {
    let events = playhead.player.events();
    let latest = events.last().filter(|latest| latest.at == playhead.player.now())?;
    if playhead.frame.cluster.settings.timers {
        return Some(latest).filter(|latest| words::weight(latest) != Weight::Dull);
    }
    let statement = events.iter().rposition(|event| matches!(event.trigger, Trigger::Act(_)))?;
    most_important(&events[statement..])
}

/// Returns whether the close-up is open because the step has chosen it.
pub(super) fn shows_close_up(screen: &Screen) -> bool {
    matches!(screen.lesson_view, Some(View::Inside(_))) && screen.tool() == Some(Tool::Inside)
}

/// Turns an open close-up back to the server that the step has chosen.
pub(super) fn restore_close_up(model: &mut Model) {
    if let Some(View::Inside(server)) = model.screen.lesson_view
        && shows_close_up(&model.screen)
    {
        inside::open(model, server);
    }
}

/// Chooses between the ring and the logs, of which a phone has room for only one beside a tool.
pub(super) fn choose_picture(screen: &mut Screen, learning: &LessonState) {
    screen.prefers_logs = learning.step().is_some_and(is_about_logs);
}
