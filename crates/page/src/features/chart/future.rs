//! Plays the rest of a run in a copy, so that the chart is whole even if a link or a reload has opened the run in its middle.

use crate::features::chart::state::{ChartState, ReplayedFuture};
use crate::figures::clients::ClientRecord;
use crate::model::activity::Role;
use crate::model::layout::Tool;
use crate::model::page::RunPage;
use crate::model::screen::Dialog;
use crate::timeline::Timeline;
use crate::timeline::job::{self, EVENTS_PER_BATCH};

/// Returns whether the chart or its numbers are in use, and lack a part of the run.
pub(crate) fn is_missing(page: &RunPage) -> bool {
    let run = page.run;
    matches!(page.role, Role::FreePlay)
        && run.timeline.player().timeline().until() < run.timeline.latest()
        && run.timeline.job().is_none()
        && (page.shows_chart()
            || page.screen.tool() == Some(Tool::Figures)
            || matches!(page.screen.dialog, Some(Dialog::Share | Dialog::Picture)))
        && find_current(&run.chart, &run.timeline).is_none_or(|future| future.player.is_some())
}

/// Returns what the clients have seen as far as the copy has been played; `None` if there is no copy of this run.
pub(super) fn find_record<'a>(chart: &'a ChartState, timeline: &Timeline) -> Option<&'a ClientRecord> {
    find_current(chart, timeline).map(|future| &future.record)
}

fn find_current<'a>(chart: &'a ChartState, timeline: &Timeline) -> Option<&'a ReplayedFuture> {
    chart
        .future
        .as_ref()
        .filter(|it| (it.edition, it.end) == (timeline.player().edition(), timeline.latest()))
}

/// Does one frame's part of the replay.
pub(super) fn play_slice(chart: &mut ChartState, timeline: &Timeline) {
    let end = timeline.latest();
    let is_current = find_current(chart, timeline).is_some();
    let begun = chart.future.take().filter(|_| is_current).and_then(|future| future.player);
    let mut player = begun.unwrap_or_else(|| Box::new(timeline.player().clone()));
    let is_done =
        job::play_slice(timeline.stopwatch(), EVENTS_PER_BATCH, &mut |max| player.seek_towards(end, max));
    let mut record = player.known_clients().clone();
    record.advance_to(player.now());
    let player = (!is_done).then_some(player);
    chart.future = Some(ReplayedFuture { edition: timeline.player().edition(), end, player, record });
    chart.scene = None;
}
