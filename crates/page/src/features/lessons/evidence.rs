//! Makes the picture, the marks and the caption show the point of the open step, and not what happened before it.

use crate::check::Violation;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::subject::{claim_of, is_about_logs, list_lines};
use crate::lesson::view::View;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::script::line::Claim;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::timeline::Timeline;
use crate::timeline::caption::most_important;
use crate::words::{self, Weight};

/// Returns the number of events before the step's segment.
fn count_earlier_events(timeline: &Timeline) -> usize {
    let Some((time, count)) = timeline.segment().map(|segment| segment.begin) else { return 0 };
    let events = timeline.player().events();
    events.len().min(events.partition_point(|event| event.at < time) + count as usize)
}

/// Removes the marks of messages that were lost before the step began. While the clock is off, they never expire.
pub(super) fn hide_earlier_losses(timeline: &mut Timeline) {
    let Some(oldest) = timeline.lost().iter().map(|mark| mark.at).min() else { return };
    let earlier = &timeline.player().events()[..count_earlier_events(timeline)];
    let mut lost = Vec::new();
    for detail in earlier.iter().rev().take_while(|event| event.at >= oldest).flat_map(|event| &event.news) {
        if let EventDetail::Lost(packet, _) = detail {
            lost.push(packet.id);
        }
    }
    lost.into_iter().for_each(|message| timeline.hide_loss(message));
}

/// Shows the caption of what decided the step, even if an earlier event of the step was more important.
pub(super) fn caption_stop(run: &mut Run, lesson: &LessonState) {
    if let Some(violation) = find_violation(run, lesson).cloned() {
        run.timeline.describe_violation(&violation);
    } else if let Some(event) = find_deciding_event(&run.timeline).map(|event| event.id) {
        run.timeline.describe_event(event);
    }
}

/// Returns an invariant that the step has broken, preferably one that the step's scripts or conditions name.
fn find_violation<'a>(run: &'a Run, lesson: &LessonState) -> Option<&'a Violation> {
    let first = run.timeline.player().events().get(count_earlier_events(&run.timeline))?.id;
    let lines = list_lines(lesson);
    let is_named = |violation: &&Violation| {
        lines.iter().filter_map(claim_of).any(|it| *it == Claim::Violated(violation.invariant))
    };
    let mut new = run.timeline.frame().violations.iter().filter(|violation| violation.event >= first);
    new.clone().find(is_named).or(new.next())
}

/// Returns the event for which a `run until` has waited, or, while the clock is off, the most important event of the
/// last statement. `None` if the script ends with a plain wait.
fn find_deciding_event(timeline: &Timeline) -> Option<&Event> {
    let events = timeline.player().events();
    let latest = events.last().filter(|latest| latest.at == timeline.player().now())?;
    if timeline.frame().cluster.settings.timers {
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
pub(super) fn restore_close_up(run: &mut Run, cx: &mut Context) {
    if let Some(View::Inside(server)) = cx.screen.lesson_view
        && shows_close_up(cx.screen)
    {
        run.step_inside(cx.screen).open(server);
    }
}

/// Chooses between the ring and the logs, of which a phone has room for only one beside a tool.
pub(super) fn choose_picture(screen: &mut Screen, lesson: &LessonState) {
    screen.prefers_logs = lesson.step().is_some_and(is_about_logs);
}
