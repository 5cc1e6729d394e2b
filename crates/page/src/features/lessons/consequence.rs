//! Lets time run after a learner's action until its effect is visible, and then pauses.
//!
//! A copy of the run is played ahead to choose a pace that is easy to watch and never takes long. A further action
//! during playback happens at the moment on screen.

use crate::features::lessons::stage::Moment;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::sync::count_actions;
use crate::lesson::data::Task;
use crate::model::run::Run;
use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::statement::{ClientId, Statement};
use crate::timeline::Timeline;
use crate::timeline::playback::{Pause, Playback};
use crate::timeline::segment::{Segment, SegmentKind, play_to, preview_events};

/// Time runs at least this long, so that something visibly happens.
const MIN_TIME: Micros = Micros(100_000);
/// Time pauses after this long if no answer comes.
const MAX_TIME: Micros = Micros(2_000_000);
/// If the goal will be reached within this time without user input, playback continues until then.
const MAX_TIME_TO_GOAL: Micros = Micros(6_000_000);
/// The maximum number of events to play ahead.
const MAX_EVENTS: usize = 4_000;

/// What to wait for after a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AwaitedEffect {
    /// Wait until this client's operation has ended.
    Client(ClientId),
    /// Wait until every running server can reach a leader.
    Cluster,
    /// Wait only for the message to arrive.
    Delivery,
    /// The statement has no effect to wait for.
    Nothing,
}

impl AwaitedEffect {
    fn expected_for(statement: &Statement) -> AwaitedEffect {
        match statement {
            Statement::Ask { client, .. } => AwaitedEffect::Client(*client),
            Statement::Deliver(_) | Statement::Settle(_) => AwaitedEffect::Delivery,
            Statement::Note(_)
            | Statement::Drop(_)
            | Statement::Delay(..)
            | Statement::Duplicate(_)
            | Statement::Hold(_)
            | Statement::Real(_)
            | Statement::Sync(_) => AwaitedEffect::Nothing,
            Statement::Set(_)
            | Statement::Break(_)
            | Statement::Mend(_)
            | Statement::Kill(_)
            | Statement::Start(_)
            | Statement::Wipe(_)
            | Statement::Pause(_)
            | Statement::Resume(_)
            | Statement::Clock(..)
            | Statement::Disk(..)
            | Statement::DiskFault(..)
            | Statement::ClockJump { .. }
            | Statement::Partition(_)
            | Statement::Cut(_)
            | Statement::Link(..)
            | Statement::Flap(..)
            | Statement::FlapOff(_)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Heal(_)
            | Statement::Timeout(_)
            | Statement::Beat(_)
            | Statement::Transfer { .. }
            | Statement::Add { .. }
            | Statement::Promote { .. }
            | Statement::Demote { .. }
            | Statement::Remove { .. }
            | Statement::Reconfigure { .. }
            | Statement::Snapshot(_)
            | Statement::Release(_)
            | Statement::Send(_)
            | Statement::Load { .. } => AwaitedEffect::Cluster,
        }
    }

    fn has_arrived(self, cluster: &Cluster, since: Time) -> bool {
        match self {
            AwaitedEffect::Client(id) => cluster
                .clients
                .get(&id)
                .is_none_or(|client| client.open.is_none() && client.waiting.is_empty()),
            AwaitedEffect::Cluster => cluster.now >= since + MIN_TIME && has_settled(cluster),
            AwaitedEffect::Delivery | AwaitedEffect::Nothing => true,
        }
    }
}

/// Returns whether every running server follows a leader that it can talk to, or leads, and no change of the
/// members is under way.
fn has_settled(cluster: &Cluster) -> bool {
    let mut running = cluster.machines.values().filter(|machine| machine.is_running());
    running.all(|machine| {
        let Some(server) = machine.host.as_ref().map(|host| &host.server) else { return true };
        let members = server.configuration();
        let is_changing = members.is_joint()
            || !members.learners.is_empty()
            || server.configuration_index() > server.commit_index;
        !is_changing && server.leader().is_some_and(|leader| cluster.can_talk(server.id, leader))
    })
}

/// Shows the effect of a statement that just ran. `before` is the last event before it.
pub(crate) fn show_effect(
    timeline: &mut Timeline,
    lesson: &LessonState,
    statement: &Statement,
    before: EventId,
) {
    let is_busy = timeline.playback().playing || timeline.is_batching();
    if is_busy || lesson.lesson.is_none() && lesson.sheet.is_none() {
        return;
    }
    let goal = lesson.task().filter(|_| lesson.is_staged() && lesson.at.reached.is_none());
    let answer = AwaitedEffect::expected_for(statement);
    let here = timeline.player().time_and_event_count();
    let (shows, events, end) = match answer {
        AwaitedEffect::Nothing => return,
        AwaitedEffect::Delivery => {
            let done = timeline.player().events().iter().filter(|event| event.id > before);
            (SegmentKind::Delivery, done.cloned().collect(), here)
        }
        AwaitedEffect::Client(_) | AwaitedEffect::Cluster
            if stays_paused(timeline.playback(), timeline.player(), lesson, answer) =>
        {
            return;
        }
        AwaitedEffect::Client(_) | AwaitedEffect::Cluster => {
            let (events, end) = play_ahead(timeline.player(), answer, goal);
            (SegmentKind::ActionEffect, events, end)
        }
    };
    let rewind_to = (shows == SegmentKind::Delivery).then_some(before);
    play(timeline, shows, &events, end, rewind_to);
}

/// Lets time pass in a task: up to the goal if that comes by itself, or else until the cluster has settled.
pub(crate) fn let_time_pass(timeline: &mut Timeline, lesson: &LessonState) {
    prepare_for_action(timeline);
    let (events, end) = play_ahead(timeline.player(), AwaitedEffect::Cluster, lesson.task());
    play(timeline, SegmentKind::ActionEffect, &events, end, None);
}

/// Lets time pass if an attempt has more to show: the effect of its latest action, or its way to the goal. Returns whether
/// it has.
pub(super) fn play_rest_of_attempt(timeline: &mut Timeline, lesson: &LessonState) -> bool {
    let player = timeline.player();
    let has_just_acted = player.events().last().is_some_and(|event| matches!(event.trigger, Trigger::Act(_)));
    let (events, end) = play_ahead(player, AwaitedEffect::Cluster, lesson.task());
    let mut ahead = player.clone();
    play_to(&mut ahead, end);
    let has_more = !events.is_empty() && (has_just_acted || ahead.conditions_met_at().is_some());
    if has_more {
        play(timeline, SegmentKind::ActionEffect, &events, end, None);
    }
    has_more
}

/// Returns where the effect that is playing will end; `None` if none is playing.
pub(crate) fn find_end_of_effect(run: &Run) -> Option<Moment> {
    let segment = run.timeline.segment().filter(|it| it.kind == SegmentKind::ActionEffect)?;
    run.timeline.playback().playing.then_some(segment.end)
}

/// Goes on showing an effect that a reload or a refused action has interrupted.
pub fn resume(timeline: &mut Timeline, shows: SegmentKind, end: Moment) {
    let events = preview_events(timeline.player(), end, MAX_EVENTS);
    play(timeline, shows, &events, end, None);
}

/// Starts to show events. If they have already happened, `rewind_to` is the event before them.
fn play(
    timeline: &mut Timeline,
    shows: SegmentKind,
    events: &[Event],
    end: Moment,
    rewind_to: Option<EventId>,
) {
    let here = timeline.player().time_and_event_count();
    let segment = timeline.segment_mut().take().unwrap_or_else(|| Segment::empty(here));
    if events.is_empty() {
        *timeline.segment_mut() = Some(segment.cut_at(here));
        return;
    }
    if let Some(event) = rewind_to {
        timeline.move_to_event(event);
    }
    let slowed = timeline.playback().slowdown();
    *timeline.segment_mut() =
        Some(Segment { end, kind: shows, ..segment }.paced(timeline.player().now(), events, slowed));
    timeline.playback_mut().play();
}

/// Simulates a copy of the run until the awaited effect, or until the goal if that comes soon after. Returns the events
/// and the end.
fn play_ahead(player: &Player, answer: AwaitedEffect, goal: Option<&Task>) -> (Vec<Event>, Moment) {
    let mut ahead = player.clone();
    let since = ahead.now();
    let is_reached =
        |ahead: &Player| goal.is_some_and(|task| task.goals.iter().all(|goal| ahead.holds(&goal.condition)));
    let mut events = Vec::new();
    let mut answered = None;
    while !is_reached(&ahead) {
        let is_late = ahead.next_at().is_none_or(|at| at > since + MAX_TIME);
        if answered.is_none() && (is_late || answer.has_arrived(&ahead.checked().cluster, since)) {
            answered = Some((events.len(), ahead.time_and_event_count()));
        }
        let goes_on = goal.is_some() || answered.is_none();
        let comes = ahead.next_at().is_some_and(|at| at <= since + MAX_TIME_TO_GOAL);
        if !goes_on || !comes || events.len() >= MAX_EVENTS || !ahead.step() {
            let (count, end) = answered.unwrap_or((events.len(), ahead.time_and_event_count()));
            events.truncate(count);
            return (events, end);
        }
        events.extend(ahead.events().last().cloned());
    }
    (events, ahead.time_and_event_count())
}

/// Returns whether a challenge stays paused: its timers are off, or its solution takes further actions at this moment.
/// With timers on, a client's request always gets its answer.
fn stays_paused(playback: &Playback, player: &Player, lesson: &LessonState, answer: AwaitedEffect) -> bool {
    if playback.is_pause_chosen() {
        return true;
    }
    let Some(sheet) = lesson.sheet.as_ref().filter(|_| lesson.is_staged()) else {
        return false;
    };
    let is_by_hand = !player.checked().cluster.settings.timers;
    is_by_hand
        || answer == AwaitedEffect::Cluster
            && count_actions(player, lesson) < sheet.task.count_first_actions()
}

/// Prepares for an action during playback: an earlier action's playback stops here, and any other skips to its end.
pub(crate) fn prepare_for_action(timeline: &mut Timeline) {
    if !timeline.is_within_segment() {
        return;
    }
    match timeline.segment_mut().take() {
        Some(segment) if segment.kind == SegmentKind::ActionEffect => {
            *timeline.segment_mut() = Some(segment.cut_at(timeline.player().time_and_event_count()));
            timeline.playback_mut().pause(Pause::Waiting);
        }
        segment => {
            *timeline.segment_mut() = segment;
            timeline.finish_segment();
        }
    }
}

/// Skips to the end of a delivery, so that the next typed line sees its result.
pub(crate) fn finish_delivery(timeline: &mut Timeline) {
    let is_delivery = timeline.segment().is_some_and(|segment| segment.kind == SegmentKind::Delivery);
    if is_delivery && timeline.is_within_segment() {
        timeline.finish_segment();
    }
}
