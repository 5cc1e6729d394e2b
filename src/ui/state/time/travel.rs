//! Where in the run we are: by events, by turning points, to a moment, and what comes with arriving there.

use std::rc::Rc;

use crate::raft::{Micros, Time};
use crate::recording::chronicle::{Sort, Turn};
use crate::recording::{Moment, Player};
use crate::sim::event::{Event, EventId};
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::state::console::talk;
use crate::ui::state::find::palette::places::{self, Place};
use crate::ui::state::model::Model;
use crate::ui::state::notice::Notice;
use crate::ui::state::run::origins;
use crate::ui::state::time::lost::{LostMark, lost_in};

/// How far beyond the latest moment one looks for a turning point, and over how many events.
const FAR: Micros = Micros(10_000_000);
const MOST_LOOKED_AT: usize = 5_000;

/// How many events happen again in one frame while the playhead is dragged: few while the hand moves, for it is elsewhere in
/// the next one, and many where it rests. More yet where no hand is and one waits.
const WHILE_IT_MOVES: u32 = 50;
const WHERE_IT_RESTS: u32 = 1_000;
const WHERE_NONE_IS: u32 = 4_000;

/// How many events happen at once on a long way; the rest of it is gone from frame to frame. Tests are not optimised.
const AT_ONCE: u32 = if cfg!(test) { 10_000 } else { 100_000 };

/// How many lost messages are shown at once.
const LOSSES: usize = 12;

/// Towards a moment to which the playhead was dragged: no more of it in one frame than a frame has time for. The
/// playhead is under the hand already.
pub(crate) fn approach(model: &mut Model, goal: Time) {
    let most = match (std::mem::take(&mut model.hand_moved), model.window.held()) {
        (true, _) => WHILE_IT_MOVES,
        (false, Some(_)) => WHERE_IT_RESTS,
        (false, None) => WHERE_NONE_IS,
    };
    let there = model.player.approach(goal, most);
    model.goal = (!there).then_some(goal);
    arrived(model);
}

/// Goes towards a moment as far as can be gone at once. How long a run is that somebody sent, nobody knows.
pub(crate) fn head_for(model: &mut Model, to: Moment) {
    let there = model.player.approach(to.at, AT_ONCE);
    model.goal = (!there).then_some(to.at);
    if there {
        model.player.go_to(to);
    }
}

/// Takes up a run where it was left: what was known of its future is known again, unless that is long.
pub(crate) fn take_up(model: &mut Model, now: Moment, latest: Time) {
    model.player.approach(latest, 2 * AT_ONCE);
    model.latest = latest.max(now.at);
    head_for(model, now);
}

/// What lies ahead is to be known again: it happens once more, unless that is long.
pub(crate) fn know_again(model: &mut Model, here: Moment) {
    if here.at < model.latest {
        model.player.approach(model.latest, AT_ONCE);
    }
    model.player.go_to(here);
}

/// Whoever does something while the run is on its way does it where the run is, or there, if the playhead was dragged
/// there and that is near.
pub(crate) fn arrive_at_goal(model: &mut Model) {
    if let Some(goal) = model.dragged_to() {
        model.player.approach(goal, AT_ONCE);
        model.now = model.player.now();
    }
    model.goal = None;
}

/// Lets time run, or stops it.
pub(crate) fn play_or_pause(model: &mut Model) {
    model.goal = model.dragged_to();
    model.playback.playing = !model.playback.playing;
    if !model.playback.playing {
        model.telling.rest(&model.frame, model.player.events());
    }
    model.window.settle();
}

/// Stops time before somebody goes to another moment.
fn depart(model: &mut Model) {
    model.playback.playing = false;
    // What lies under the pointer is something else then.
    model.pointed = None;
    arrive_at_goal(model);
}

/// Goes to the next event, or to before the latest.
pub(crate) fn step(model: &mut Model, direction: Direction) {
    depart(model);
    // At either end of the run there is no further event, and nothing changes.
    let _ = match direction {
        Direction::Onward => model.player.step(),
        Direction::Back => model.player.back(),
    };
    arrived(model);
}

/// Goes to the next or previous turning point.
pub(crate) fn go_to_turn(model: &mut Model, direction: Direction) {
    depart(model);
    turned(model, direction, None);
}

/// Goes to the start of the run.
pub(crate) fn go_to_start(model: &mut Model) {
    depart(model);
    model.player.seek(Time(0));
    arrived(model);
}

/// Goes to the latest moment reached.
pub(crate) fn go_to_latest(model: &mut Model) {
    depart(model);
    head_for(model, Moment::end_of(model.latest));
    arrived(model);
}

/// Goes to the end of a moment.
pub(crate) fn seek(model: &mut Model, time: Time) {
    depart(model);
    head_for(model, Moment::end_of(time));
    arrived(model);
}

/// Goes to a moment, and describes the event that led to it.
pub(crate) fn go_to_event(model: &mut Model, moment: Moment) {
    depart(model);
    head_for(model, moment);
    arrived(model);
    tell_of_it(model);
}

/// Goes to the moment before an invariant first broke.
pub(crate) fn go_before_violation(model: &mut Model) {
    depart(model);
    before_violation(&mut model.player);
    arrived(model);
}

/// To a place that was named, if there is one.
pub(crate) fn go_to(model: &mut Model, place: Place) {
    model.playback.playing = false;
    arrive_at_goal(model);
    let gone = match place {
        Place::Moment(time) => {
            head_for(model, Moment::end_of(time.min(model.latest)));
            match time <= model.latest {
                true => Ok(()),
                false => Err(format!("The run goes up to {} so far.", clock::seconds(model.latest))),
            }
        }
        Place::Turn(direction, wanted) => return turned(model, direction, Some(wanted)),
        _ => places::go(&mut model.player, place, model.latest),
    };
    arrived(model);
    match gone {
        Ok(()) if !matches!(place, Place::Moment(_)) => tell_of_it(model),
        gone => gone.unwrap_or_else(|why| stays(model, why)),
    }
}

/// To a turning point; if there is none, that is told.
fn turned(model: &mut Model, direction: Direction, wanted: Option<Sort>) {
    let gone = turn(model, direction, wanted);
    arrived(model);
    match gone {
        Ok(()) => tell_of_it(model),
        Err(why) => stays(model, why),
    }
}

/// Who goes to an event is told of it, whatever else happened on the way.
fn tell_of_it(model: &mut Model) {
    let frame = model.frame.clone();
    if let Some(event) = frame.event.as_ref().filter(|event| model.telling.event() != Some(event.id)) {
        model.telling.tell_of(event.id, model.player.events(), &frame);
    }
}

/// One stays where one is, and this is why.
fn stays(model: &mut Model, why: String) {
    model.telling.remark(model.now, why);
}

/// Back by events until nothing is broken any more.
fn before_violation(player: &mut Player) {
    if let Some(first) = player.watched().witness.violations().first().map(|violation| violation.at) {
        player.seek(first);
        while !player.watched().witness.violations().is_empty() && player.back() {}
    }
}

/// To the next or previous turning point, of one kind or of any. Onward it is looked for beyond what is known too,
/// but not for ever: where nothing turns, one stays where one was.
///
/// # Errors
/// If there is none, as a sentence.
fn turn(model: &mut Model, direction: Direction, wanted: Option<Sort>) -> Result<(), String> {
    let player = &mut model.player;
    let (here, last) = (player.moment(), player.frame().event.as_ref().map_or(EventId(0), |event| event.id));
    let fits = move |turn: &&Turn| wanted.is_none_or(|wanted| turn.kind.sort() == wanted);
    let found = move |player: &Player| match direction {
        Direction::Back => player.chronicle().turns_before(last).find(fits).map(|turn| turn.event),
        Direction::Onward => player.chronicle().turns_behind(last).find(fits).map(|turn| turn.event),
    };
    let end = here.at.max(model.latest) + FAR;
    let comes = |player: &Player| player.next_at().is_some_and(|at| at <= end);
    if direction == Direction::Onward {
        (0..MOST_LOOKED_AT).any(|_| found(player).is_some() || !comes(player) || !player.step());
    }
    match (found(player), direction) {
        (Some(event), _) => player.seek_event(event),
        (None, Direction::Back) if wanted.is_none() => player.seek(Time(0)),
        (None, _) => {
            player.go_to(here);
            return Err(no_turn(direction, wanted));
        }
    }
    Ok(())
}

fn no_turn(direction: Direction, wanted: Option<Sort>) -> String {
    let what = wanted.map_or("turning point", Sort::name);
    match direction {
        Direction::Onward => format!("No {what} comes in the next {} s.", FAR.0 / 1_000_000),
        Direction::Back => format!("There was no {what} before."),
    }
}

/// Takes over what the player shows now.
pub(crate) fn arrived(model: &mut Model) {
    model.now = model.dragged_to().unwrap_or_else(|| model.player.now());
    model.latest = model.latest.max(model.now);
    // Once a leader is known nobody waits for the first one, not even who goes back to before it.
    if model.player.chronicle().lanes.values().any(|lane| !lane.crowns.is_empty()) {
        model.playback.keep_the_pace();
    }
    if model.player.is_large() && !model.is_large {
        model.is_large = true;
        let text =
            "This run takes more than 60 MB of memory now. It goes on; going far back takes a little longer.";
        model.notice = Some(Notice { text: text.into(), offer: None });
    }
    if model.hurries {
        return;
    }
    origins::look(model);
    let frame = model.player.frame();
    talk::follow(&mut model.talk, &frame, model.now);
    if Rc::ptr_eq(&frame, &model.frame) {
        return;
    }
    let events = model.player.events();
    let known = model.frame.event.as_ref().map(|event| event.id);
    let fresh = &events[events.partition_point(|event| Some(event.id) <= known)..];
    model.frame = frame;
    see_losses(&mut model.lost, fresh);
    model.trails.0.borrow_mut().follow(events);
    model.telling.tell(&model.frame, events, model.playback.playing);
    forget_what_is_gone(model);
}

/// Keeps the latest losses; none of them while nothing new happens, as when one goes back.
fn see_losses(lost: &mut Rc<Vec<LostMark>>, fresh: &[Event]) {
    let new = lost_in(fresh);
    if !new.is_empty() {
        let lost = Rc::make_mut(lost);
        lost.extend(new);
        lost.drain(..lost.len().saturating_sub(LOSSES));
    } else if fresh.is_empty() {
        *lost = Rc::default();
    }
}

/// A message that arrived cannot stay selected.
fn forget_what_is_gone(model: &mut Model) {
    if model.selection.is_some_and(|thing| !thing.is_there(model)) {
        model.asked = None;
        model.selection = None;
    }
}
