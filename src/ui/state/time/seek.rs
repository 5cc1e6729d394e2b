//! Seeks through a run by event, turning point or time, and syncs the model with the player afterwards.

use std::rc::Rc;

use crate::raft::{Micros, Time};
use crate::recording::timeline::Category;
use crate::recording::{Moment, Player};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId};
use crate::story::turning::stops::{Outcome, Position, moment_of};
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::state::console::state;
use crate::ui::state::find::palette::places::{self, SeekTarget};
use crate::ui::state::model::Model;
use crate::ui::state::notice::Notice;
use crate::ui::state::time::lost::{LostMark, list_current_losses, lost_in};
use crate::ui::state::time::origins;
use crate::ui::state::time::playback::Pause;
use crate::ui::state::time::stop_search::{PressKind, StopSearch, WaitingPress};
use crate::words::language::phrase;

/// The moment before the first event, even if that is at time zero.
pub(crate) const BEGINNING: Moment = Moment { at: Time(0), after: Some(0) };

/// How far past the end of the run to search for a turning point.
const MAX_LOOKAHEAD: Micros = Micros(10_000_000);
const MAX_LOOKAHEAD_EVENTS: usize = 5_000;

/// Events replayed per frame during a seek.
const EVENTS_PER_FRAME: u32 = 4_000;

/// Events that a seek replays at once before it continues frame by frame. Lower in tests, which are not
/// optimized.
const MAX_SYNCHRONOUS_EVENTS: u32 = if cfg!(test) { 10_000 } else { 100_000 };

const MAX_SHOWN_LOSSES: usize = 12;
/// Except in real time, a lost message is shown until `MAX_LOSS_AGE` has passed or `MAX_LOSS_EVENTS` events have
/// happened. The second limit matters when many events happen while the clock stands still.
const MAX_LOSS_AGE: Micros = Micros::millis(14);
const MAX_LOSS_EVENTS: usize = 16;

/// Moves the player towards `goal` by one frame's budget of events.
#[inline(never)]
pub(crate) fn continue_seek(model: &mut Model, goal: Time) {
    let reached = model.player.seek_towards(goal, EVENTS_PER_FRAME);
    model.goal = (!reached).then_some(goal);
    sync_with_player(model);
}

/// Starts a seek. A long one continues in later frames, because a shared run can have any length.
pub(crate) fn seek_towards(model: &mut Model, to: Moment) {
    let reached = model.player.seek_towards(to.at, MAX_SYNCHRONOUS_EVENTS);
    model.goal = (!reached).then_some(to.at);
    if reached {
        model.player.go_to(to);
    }
}

/// Restores a run's playhead, first replaying its future unless that is very long.
pub(crate) fn restore_playhead(model: &mut Model, now: Moment, latest: Time) {
    model.player.seek_towards(latest, 2 * MAX_SYNCHRONOUS_EVENTS);
    model.latest = latest.max(now.at);
    seek_towards(model, now);
}

/// Replays the future to rebuild the timeline, unless it is very long, and returns to `here`.
pub(crate) fn rebuild_timeline(model: &mut Model, here: Moment) {
    if here.at < model.latest {
        model.player.seek_towards(model.latest, MAX_SYNCHRONOUS_EVENTS);
    }
    model.player.go_to(here);
}

/// Ends an unfinished seek before a user action. A nearby target in the known run is reached first; otherwise
/// the player stops short.
pub(crate) fn finish_seek(model: &mut Model) {
    if let Some(goal) = model.dragged_to() {
        model.player.seek_towards(goal, MAX_SYNCHRONOUS_EVENTS);
        model.now = model.player.now();
    }
    model.goal = None;
}

/// Toggles playback.
pub(crate) fn play_or_pause(model: &mut Model) {
    model.goal = model.dragged_to();
    if model.playback.playing {
        model.playback.pause(Pause::Chosen);
        return model.telling.on_pause(&model.frame, model.player.events());
    }
    model.playback.play();
    if !model.frame.cluster.settings.timers && model.player.next_at().is_none() && !model.is_live() {
        model.telling.remark(model.now, phrase!("clock.off").to_string());
    }
}

/// Pauses because the user wants to look at a moment. In a lesson this doesn't count as a pause that the user chose, so
/// the next action still plays on to show its effect.
pub(crate) fn pause_to_look(model: &mut Model) {
    model.playback.pause(if model.learning.link.is_none() { Pause::Chosen } else { Pause::Waiting });
}

/// Pauses and ends any unfinished seek.
fn prepare_seek(model: &mut Model) {
    pause_to_look(model);
    // After the seek, something else will be under the pointer.
    model.pointed = None;
    finish_seek(model);
}

/// Steps forward or back by one event.
pub(crate) fn step(model: &mut Model, direction: Direction) {
    prepare_seek(model);
    // At either end of the run there is no further event, and nothing changes.
    let _ = match direction {
        Direction::Onward => model.player.step(),
        Direction::Back => model.player.back(),
    };
    sync_with_player(model);
}

/// Jumps to the next or previous automatic stop.
pub(crate) fn go_to_turning_point(model: &mut Model, direction: Direction) {
    finish_seek(model);
    let outcome = search_stop(model, direction, PressKind::TurningPoint);
    jump_to_outcome(model, outcome);
}

/// Searches for the next or previous automatic stop. An unfinished search pauses playback, and the press is repeated in
/// each frame until the search has finished.
pub(crate) fn search_stop(model: &mut Model, direction: Direction, kind: PressKind) -> Outcome {
    let waiting = model.guide.waiting_press.take().map(|press| press.search);
    let begun = waiting.filter(|search| search.direction == direction && search.is_for(&model.player));
    let is_new = begun.is_none();
    let mut search = begun.unwrap_or_else(|| StopSearch::new(&model.player, direction));
    let outcome = search.advance();
    match outcome {
        Outcome::Found(_) => search.hand_over(&mut model.player),
        Outcome::Settled => {}
        Outcome::Unfinished => model.guide.waiting_press = Some(WaitingPress { search, kind }),
    }
    if is_new && outcome == Outcome::Unfinished {
        pause_to_look(model);
        model.telling.remark(model.now, phrase!("stops.searching").to_string());
    }
    outcome
}

/// Jumps to the stop that a search has found, or reports that there is none.
pub(crate) fn jump_to_outcome(model: &mut Model, outcome: Outcome) {
    prepare_seek(model);
    match outcome {
        Outcome::Unfinished => {}
        Outcome::Settled => report_failure(model, phrase!("stops.settled").to_string()),
        Outcome::Found(stop) if moment_of(stop.position) == BEGINNING => go_to_start(model),
        Outcome::Found(stop) => go_to_stop(model, stop.position, stop.sentence),
    }
}

/// Goes to a stop and shows its sentence. Without a sentence, the headline describes the whole cluster.
pub(crate) fn go_to_stop(model: &mut Model, position: Position, sentence: Option<String>) {
    go_to_event(model, moment_of(position));
    model.viewport.is_panned = false;
    model.guide.shows_events = sentence.is_some();
    if let Some(sentence) = sentence {
        model.telling.reword(model.now, sentence);
    }
}

/// Goes to the start of the run.
pub(crate) fn go_to_start(model: &mut Model) {
    prepare_seek(model);
    // In a lesson or a run of real servers, stop after the events at time zero. They set the run up, and the user must
    // not change them.
    match model.learning.link.is_some() || model.player.recording().is_real() {
        true => model.player.seek(Time(0)),
        false => model.player.go_to(BEGINNING),
    }
    sync_with_player(model);
}

/// Goes to the latest moment reached.
pub(crate) fn go_to_latest(model: &mut Model) {
    prepare_seek(model);
    seek_towards(model, Moment::end_of(model.latest));
    sync_with_player(model);
}

/// Seeks to `time`, after all events with that timestamp.
pub(crate) fn seek(model: &mut Model, time: Time) {
    prepare_seek(model);
    seek_towards(model, Moment::end_of(time));
    sync_with_player(model);
}

/// Goes to a moment, and describes the event that led to it.
pub(crate) fn go_to_event(model: &mut Model, moment: Moment) {
    prepare_seek(model);
    seek_towards(model, moment);
    sync_with_player(model);
    show_current_caption(model);
}

/// Goes to just after an event, and describes it.
pub(crate) fn go_to_event_id(model: &mut Model, event: EventId) {
    prepare_seek(model);
    model.player.seek_event(event);
    sync_with_player(model);
    show_current_caption(model);
}

/// Goes to the moment before an invariant first broke.
pub(crate) fn go_before_violation(model: &mut Model) {
    prepare_seek(model);
    before_violation(&mut model.player);
    sync_with_player(model);
}

/// Seeks to a named position, or reports that it does not exist.
pub(crate) fn go_to(model: &mut Model, target: SeekTarget) {
    pause_to_look(model);
    finish_seek(model);
    let result = match target {
        SeekTarget::Moment(time) => {
            seek_towards(model, Moment::end_of(time.min(model.latest)));
            match time <= model.latest {
                true => Ok(()),
                false => Err(format!("The run goes up to {} so far.", clock::seconds(model.latest))),
            }
        }
        SeekTarget::Turn(direction, wanted) => return seek_turn_and_report(model, direction, wanted),
        _ => places::seek_to(&mut model.player, target, model.latest),
    };
    sync_with_player(model);
    match result {
        Ok(()) if !matches!(target, SeekTarget::Moment(_)) => show_current_caption(model),
        result => result.unwrap_or_else(|why| report_failure(model, why)),
    }
}

/// Seeks to a turning point, or reports that there is none.
fn seek_turn_and_report(model: &mut Model, direction: Direction, wanted: Category) {
    let result = seek_turning_point(model, direction, wanted);
    sync_with_player(model);
    match result {
        Ok(()) => show_current_caption(model),
        Err(why) => report_failure(model, why),
    }
}

/// Shows the current event's caption, even if the seek passed more important events.
pub(super) fn show_current_caption(model: &mut Model) {
    let frame = model.frame.clone();
    if let Some(event) = frame.event.as_ref().filter(|event| model.telling.event() != Some(event.id)) {
        model.telling.show_event(event.id, model.player.events(), &frame);
    }
}

/// Shows why a seek failed.
fn report_failure(model: &mut Model, why: String) {
    model.telling.remark(model.now, why);
}

/// Seeks to the last event before the first violation.
fn before_violation(player: &mut Player) {
    if let Some(first) = player.checked().witness.violations().first().map(|violation| violation.at) {
        player.seek(first);
        while !player.checked().witness.violations().is_empty() && player.back() {}
    }
}

/// Seeks to the next or previous turning point of one kind. A forward search may simulate a
/// limited distance past the end of the run.
///
/// # Errors
///
/// A message for the user if there is none. The playhead then stays where it was.
fn seek_turning_point(model: &mut Model, direction: Direction, wanted: Category) -> Result<(), String> {
    let player = &mut model.player;
    let (here, last) = (player.moment(), player.frame().event.as_ref().map_or(EventId(0), |event| event.id));
    let end = here.at.max(model.latest) + MAX_LOOKAHEAD;
    let found = match direction {
        Direction::Back => player
            .timeline()
            .turns_before(last)
            .find(|turn| turn.kind.category() == wanted)
            .map(|turn| turn.event),
        Direction::Onward => {
            let find = |player: &Player| {
                player
                    .timeline()
                    .turns_after(last)
                    .find(|turn| turn.kind.category() == wanted)
                    .map(|turn| turn.event)
            };
            let comes = |player: &Player| player.next_at().is_some_and(|at| at <= end);
            (0..MAX_LOOKAHEAD_EVENTS).any(|_| find(player).is_some() || !comes(player) || !player.step());
            find(player)
        }
    };
    match found {
        Some(event) => {
            // If time has passed since the latest event, seeking straight to that event wouldn't turn the clock back.
            if event == last && direction == Direction::Back {
                player.seek_event(EventId(event.0.saturating_sub(1)));
            }
            player.seek_event(event);
        }
        None => {
            player.go_to(here);
            return Err(no_turning_point_message(direction, wanted));
        }
    }
    Ok(())
}

fn no_turning_point_message(direction: Direction, wanted: Category) -> String {
    let what = wanted.name();
    match direction {
        Direction::Onward => format!("No {what} comes in the next {} s.", MAX_LOOKAHEAD.0 / 1_000_000),
        Direction::Back => format!("There was no {what} before."),
    }
}

/// Syncs the model with the player's position.
pub(crate) fn sync_with_player(model: &mut Model) {
    model.now = model.dragged_to().unwrap_or_else(|| model.player.now());
    model.latest = model.latest.max(model.now);
    // Once the run has had a leader, the initial speed-up stays off, even after seeking back.
    if model.player.timeline().lanes.values().any(|lane| !lane.crowns.is_empty()) {
        model.playback.end_fast_forward();
    }
    if model.player.exceeds_memory_limit() && !model.is_large && !model.tracks_real_time() {
        model.is_large = true;
        let text = phrase!("open.memory").text();
        model.notice = Some(Notice { text: text.into(), offer: None });
    }
    if model.hurries {
        return;
    }
    origins::warn_if_different(model);
    let frame = model.player.frame();
    state::sync(&mut model.talk, &frame, model.now);
    if Rc::ptr_eq(&frame, &model.frame) {
        return;
    }
    let events = model.player.events();
    let known = model.frame.event.as_ref().map(|event| event.id);
    let fresh = &events[events.partition_point(|event| Some(event.id) <= known)..];
    model.frame = frame;
    match model.min_visible_flight() > Micros(0) {
        true => add_losses(&mut model.lost, fresh),
        false => set_losses(&mut model.lost, events, &model.frame.cluster),
    }
    model.trails.0.borrow_mut().sync(events);
    model.telling.update(&model.frame, events, model.playback.playing);
    clear_stale_selection(model);
}

/// Sets `lost` to the messages that were lost in the latest events. The result depends only on the run, so a paused
/// picture looks the same however the user reached that moment.
fn set_losses(lost: &mut Rc<Vec<LostMark>>, events: &[Event], cluster: &Cluster) {
    let (latest, now) =
        (&events[events.len().saturating_sub(MAX_LOSS_EVENTS)..], events.last().map(|event| event.at));
    let recent = &latest[latest.partition_point(|event| Some(event.at + MAX_LOSS_AGE) <= now)..];
    let has_losses =
        recent.iter().any(|event| event.news.iter().any(|it| matches!(it, EventDetail::Lost(..))));
    let recent = if has_losses { list_current_losses(recent, cluster) } else { Vec::new() };
    if **lost != recent {
        *lost = Rc::new(recent);
    }
}

/// Adds the messages that were lost in the `fresh` events, or clears the list if there are no such events. This is for
/// playback in real time, where older losses must stay in the list because they are still fading out.
fn add_losses(lost: &mut Rc<Vec<LostMark>>, fresh: &[Event]) {
    let new = lost_in(fresh);
    if !new.is_empty() {
        let lost = Rc::make_mut(lost);
        lost.extend(new);
        lost.drain(..lost.len().saturating_sub(MAX_SHOWN_LOSSES));
    } else if fresh.is_empty() {
        *lost = Rc::default();
    }
}

/// Clears the selection if its item no longer exists, such as a delivered message.
fn clear_stale_selection(model: &mut Model) {
    if model.selection.is_some_and(|thing| !thing.exists(model)) {
        model.asked = None;
        model.selection = None;
    }
}
