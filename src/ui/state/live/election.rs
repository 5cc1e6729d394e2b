//! Keeps the latest real election at hand, because it is over before anybody can see it.

use std::iter::successors;

use crate::raft::Time;
use crate::raft::note::Note;
use crate::recording::Player;
use crate::recording::timeline::Category;
use crate::sim::event::{EventId, Trigger};
use crate::ui::state::find::explain::{self, ExplainMsg};
use crate::ui::state::model::Model;
use crate::ui::state::time::playback::{REAL_TIME, SPEEDS};
use crate::ui::state::time::seek::{self, sync_with_player};
use crate::ui::state::types::live::Election;
use crate::why::{self, Subject};
use crate::words;

/// The longest time that a replay may take, in microseconds.
const MAX_REPLAY: u64 = 20_000_000;
/// The microseconds for which a replay shows the cluster before the winner's timer fires.
const OPENING_PAUSE: u64 = 1_500_000;

/// Returns the last election that was won after the event `seen`; `None` if there is none among the kept events.
pub(super) fn latest_after(player: &Player, seen: EventId) -> Option<Election> {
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
    let mut causes = successors(Some(won), |event| why::find(events, event.cause?));
    let began = causes.find(|event| matches!(event.trigger, Trigger::Timer(_) | Trigger::Act(_)))?.at;
    let sentence = format!("{winner} won term {term}: voting took {}.", words::span(won.at - began));
    Some(Election { began, won: won.at, event: won.id, sentence })
}

fn latest(model: &Model) -> Option<Election> {
    model.live.as_ref()?.election.clone()
}

/// Plays the election from just before its beginning, as slowly as an audience can bear.
pub(super) fn replay(model: &mut Model) {
    let Some(Election { began, won, .. }) = latest(model) else { return };
    let fits = |slowed: &u32| (won - began).0 * u64::from(*slowed) <= MAX_REPLAY;
    model.playback.stop = SPEEDS.iter().position(fits).unwrap_or(REAL_TIME);
    (model.selection, model.asked) = (None, None);
    seek::seek(model, Time(began.0.saturating_sub(OPENING_PAUSE / u64::from(model.playback.slowdown()))));
    model.playback.playing = true;
    model.window.fit_speed(model.playback.slowdown());
    model.live.iter_mut().for_each(|live| live.replays_election = true);
}

/// Pauses a replay once the election is won.
pub(super) fn stop_at_end(model: &mut Model) {
    let Some(live) = model.live.as_ref().filter(|live| live.replays_election) else { return };
    if let Some(election) = live.election.clone().filter(|election| model.now >= election.won) {
        show_end(model, &election);
    }
}

/// Goes to the moment in which the election was won, and answers *Why?* for it.
pub(super) fn explain(model: &mut Model) {
    let Some(election) = latest(model) else { return };
    // The events that led to it may no longer be in memory.
    model.player.seek(Time(election.began.0.saturating_sub(1)));
    model.player.run_to(election.won);
    show_end(model, &election);
    explain::update(model, ExplainMsg::Of(Subject::Event(election.event)));
}

fn show_end(model: &mut Model, election: &Election) {
    model.live.iter_mut().for_each(|live| live.replays_election = false);
    (model.playback.playing, model.guide.shows_events) = (false, true);
    model.player.seek_event(election.event);
    sync_with_player(model);
    model.telling.show_event(election.event, model.player.events(), &model.frame);
}
