//! Keeps the latest real election, write or catch-up at hand, because it is over before anybody can see it.

use std::iter::successors;

use crate::features::real_servers::state::{Highlight, HighlightKind, Live};
use crate::live::journal::Admin;
use crate::live::order::Order;
use crate::raft::note::Note;
use crate::raft::{Micros, Time};
use crate::recording::Moment;
use crate::recording::Player;
use crate::recording::timeline::Category;
use crate::sim::event::{Event, EventDetail, EventId, Outcome, Trigger};
use crate::sim::statement::Statement;
use crate::store::text;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::why;
use crate::words::language::phrase;

/// The longest time that a replay may take, in microseconds.
const MAX_REPLAY: u64 = 20_000_000;
/// The microseconds for which a replay shows the cluster before anything happens.
const OPENING_PAUSE: u64 = 1_500_000;
/// How long a highlight stays on the bar before one of another cause replaces it, so that it can be read under load.
const MIN_DISPLAY: Micros = Micros::millis(1_000);
const MAX_COMMAND_CHARS: usize = 24;
/// How many causes of an event are searched for the first one. Under load, each batch is caused by the one before.
const MAX_CAUSES: usize = 100;

/// Returns what to keep after the events that followed `seen`. Only an election replaces an election.
pub(crate) fn update(player: &Player, seen: EventId, kept: Option<Highlight>) -> Option<Highlight> {
    let may_replace = |new: &Highlight| {
        kept.as_ref().is_none_or(|kept| {
            let is_continued = new.kind == kept.kind && new.kind != HighlightKind::Write;
            kept.kind != HighlightKind::Election && (is_continued || new.ended >= kept.ended + MIN_DISPLAY)
        })
    };
    let recent = || player.events().iter().rev().take_while(|event| event.id > seen);
    let write = || recent().find_map(|event| answered_write(player, event));
    let other = || recent().find_map(|event| catch_up_or_change(player.events(), event));
    election_after(player, seen).or_else(|| write().or_else(other).filter(may_replace)).or(kept)
}

/// Returns the timer or statement from which an event followed.
fn first_cause<'a>(events: &'a [Event], event: &'a Event) -> Option<&'a Event> {
    let causes = successors(Some(event), |event| why::find(events, event.cause?));
    causes.take(MAX_CAUSES).find(|event| matches!(event.trigger, Trigger::Timer(_) | Trigger::Act(_)))
}

/// Returns the last election that was won after the event `seen`; `None` if there is none among the kept events.
fn election_after(player: &Player, seen: EventId) -> Option<Highlight> {
    let events = player.events();
    let turn = player
        .timeline()
        .turns_after(seen)
        .filter(|turn| turn.kind.category() == Category::Election)
        .last()?;
    let won = why::find(events, turn.event)?;
    let (winner, term) = won
        .notes()
        .find_map(|(id, note)| if let Note::Elected { term } = note { Some((id, term)) } else { None })?;
    let (began, subject) = (
        first_cause(events, won)?.at,
        phrase!("live.voting", s = winner.to_string(), term = term.to_string()).to_string(),
    );
    Some(Highlight { kind: HighlightKind::Election, began, ended: won.at, event: won.id, subject })
}

/// Returns the write whose client got its answer in an event.
fn answered_write(player: &Player, event: &Event) -> Option<Highlight> {
    event.news.iter().find_map(|detail| {
        let EventDetail::Closed { client, sequence, outcome: Outcome::Answered(_), .. } = detail else {
            return None;
        };
        let call = player.checked().cluster.clients.get(client)?.call(*sequence)?;
        let command = Some(&call.operation.command).filter(|command| !command.reads_only())?;
        let (began, subject) = (call.invoked_at, text::cut(&command.to_string(), MAX_COMMAND_CHARS));
        Some(Highlight { kind: HighlightKind::Write, began, ended: event.at, event: event.id, subject })
    })
}

/// Returns the catch-up or membership change whose entries reached a follower's disk in an event.
fn catch_up_or_change(events: &[Event], event: &Event) -> Option<Highlight> {
    let Trigger::Written(follower) = event.trigger else { return None };
    let stores =
        |note: &Note| matches!(note, Note::Accepted { stored: 1.., .. } | Note::SnapshotInstalled { .. });
    why::find(events, event.cause?)?.notes().find(|(_, note)| stores(note))?;
    let cause = first_cause(events, event)?;
    let (kind, subject) = match &cause.trigger {
        Trigger::Act(statement) => (HighlightKind::Change, describe_change(statement)?),
        _ => (HighlightKind::CatchUp, phrase!("live.caught_up", s = follower.to_string()).to_string()),
    };
    Some(Highlight { kind, began: cause.at, ended: event.at, event: event.id, subject })
}

/// Returns a membership change as people type it, without the leader that took it. Returns `None` for other statements.
fn describe_change(statement: &Statement) -> Option<String> {
    let Order::Admin(Admin::Change(_), _) = Order::of(statement)? else { return None };
    statement.to_string().split(" @").next().map(String::from)
}

/// Plays the highlight from just before its beginning, as slowly as an audience can bear. Returns `false` if there is none.
pub(crate) fn replay(timeline: &mut Timeline, live: &mut Live) -> bool {
    let Some(Highlight { began, ended, .. }) = live.highlight else { return false };
    timeline.playback_mut().slow_down_by_at_most(MAX_REPLAY / (ended - began).0.max(1));

    timeline.seek(Time(began.0.saturating_sub(OPENING_PAUSE / u64::from(timeline.playback().slowdown()))));
    timeline.playback_mut().play();
    live.replays_highlight = true;
    true
}

/// Pauses a replay at the end of the highlight.
pub(crate) fn stop_at_end(timeline: &mut Timeline, live: &mut Live) {
    if live.replays_highlight
        && let Some(highlight) = live.highlight.clone().filter(|highlight| timeline.now() >= highlight.ended)
    {
        show_end(timeline, live, &highlight);
    }
}

/// Goes to the end of the highlight, and returns the event to explain; `None` if there is no highlight.
pub(crate) fn explain(timeline: &mut Timeline, live: &mut Live) -> Option<EventId> {
    let highlight = live.highlight.clone()?;
    // The events that led to it may no longer be in memory.
    timeline.move_to(Moment::end_of(Time(highlight.began.0.saturating_sub(1))));
    timeline.play_until(highlight.ended);
    show_end(timeline, live, &highlight);
    Some(highlight.event)
}

fn show_end(timeline: &mut Timeline, live: &mut Live, highlight: &Highlight) {
    live.replays_highlight = false;
    timeline.playback_mut().pause(Pause::Waiting);
    timeline.set_shows_event(true);
    timeline.move_to_event(highlight.event);
    timeline.describe_event(highlight.event);
}
