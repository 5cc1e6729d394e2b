//! *Next* and *Back*: plays any run from stop to stop.
//!
//! The stops are the run's captions, or automatic ones if it has none. *Next* plays a [`Stretch`] to the next stop and
//! waits there, and a second press arrives at once. A lesson plays its steps with the same kind of stretch.
//!
//! An action during a story, or in a lesson's step without a task, begins a *"what if"*. Its stops are the automatic ones,
//! and after the last of them *Next* returns to the stop at which the visitor acted.

pub(crate) mod waiting_press;

use crate::raft::{Micros, Time};
use crate::story::turning::stops::{self, Outcome, Position};
use crate::ui::base::direction::Direction;
use crate::ui::state::demo;
use crate::ui::state::find::search;
use crate::ui::state::lesson::{self, LessonMsg};
use crate::ui::state::model::Model;
use crate::ui::state::run::notes::open_story;
use crate::ui::state::run::runs::playlist;
use crate::ui::state::time::notes;
use crate::ui::state::time::playback::Pause;
use crate::ui::state::time::stop_search::PressKind;
use crate::ui::state::types::activity::{Activity, Move, Story};
use crate::ui::state::types::stretch::{Stretch, StretchKind, is_note};

/// For how many election timeouts *Next* shows a "what if" that never settles, before it returns to the story.
const MAX_REPEATED_TIMEOUTS: u64 = 2;

/// Plays to the next stop, or returns to the previous one. At either end, it goes on with the playlist.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn go(model: &mut Model, direction: Direction) {
    if direction == Direction::Onward && arrive_at_once(model) {
        return;
    }
    model.playhead().finish_seek();
    model.guide.extends_demo &= direction == Direction::Onward;
    if notes::exist(model) && notes::find_story(model).is_none() && find_way_back(model).is_none() {
        go_to_caption(model, direction);
        return;
    }
    let outcome = model.playhead().search_stop(direction, PressKind::Story);
    let found = match &outcome {
        Outcome::Unfinished => return,
        Outcome::Settled => None,
        Outcome::Found(stop) => Some(stop.position),
    };
    if let Some(left_at) = find_way_back(model) {
        let returns = match direction {
            Direction::Back => found.is_none_or(|(at, _)| at <= left_at),
            Direction::Onward => found.is_none() || only_repeats(model),
        };
        return if returns { resume(model) } else { go_to_outcome(model, direction, outcome) };
    }
    let is_at_end = match direction {
        Direction::Back => model.player.events().is_empty(),
        // A cluster that never settles must not keep the clicker for ever.
        Direction::Onward => {
            model.playlist.recorded_until.is_some_and(|end| model.now >= end)
                && stops::last(&model.player).is_none()
                || found.is_none()
        }
    };
    if !(is_at_end && playlist::open_neighbour(model, direction)) {
        go_to_outcome(model, direction, outcome);
    }
}

/// Returns whether the cluster never settles, as without a majority, and has shown that for long enough.
fn only_repeats(model: &Model) -> bool {
    let changed_at = model.player.recording().acts.iter().next_back().map_or(Time(0), |act| act.at);
    let longest_timeout = model.frame.cluster.settings.server.election_timeout.1;
    let shown_until = changed_at + Micros(MAX_REPEATED_TIMEOUTS * longest_timeout.0);
    model.now >= shown_until && stops::last(&model.player).is_none()
}

/// Returns the time at which the visitor left a story or a lesson's step; `None` unless they are in a "what if".
pub(crate) fn find_way_back(model: &Model) -> Option<Time> {
    let at = &model.learning.at;
    match model.activity() {
        Activity::Course => at.away.then(|| at.left_at.map_or(Time(0), |(time, _)| time)),
        Activity::FreePlay | Activity::Story(_) | Activity::Puzzles | Activity::Decide | Activity::Live => {
            notes::find_what_if(model).map(|(_, time)| time)
        }
    }
}

/// Returns from a "what if" to the stop at which it began. The "what if" stays as a branch.
pub(crate) fn resume(model: &mut Model) {
    if find_way_back(model).is_none() {
        return;
    }
    if model.activity() == Activity::Course {
        return lesson::update(model, LessonMsg::ComeBack);
    }
    open_story(model);
    model.notice = None;
    notes::show_as_story(model);
    go_to_stop(model, notes::slide(model).number);
}

fn go_to_caption(model: &mut Model, direction: Direction) {
    // An article has sized its embed for what the embed showed at first.
    if !model.screen.embedded {
        notes::tell(model);
    }
    notes::update_ending(model);
    match (notes::find(model, direction), direction) {
        (Some(position), Direction::Onward) => play_to(model, position, None),
        (Some(position), Direction::Back) => arrive(model, position, None),
        (None, Direction::Back) if model.activity().is_mistake() => _ = model.go(Move::Leave),
        (None, Direction::Back) if model.is_prepared() => go_to_stop(model, 0),
        (None, _) => _ = playlist::open_neighbour(model, direction),
    }
}

/// Goes to the next or previous automatic stop, even if the run has captions.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn go_to_automatic_stop(model: &mut Model, direction: Direction) {
    model.playhead().finish_seek();
    if direction == Direction::Onward && arrive_at_once(model) {
        return;
    }
    let outcome = model.playhead().search_stop(direction, PressKind::TurningPoint);
    go_to_outcome(model, direction, outcome);
}

fn go_to_outcome(model: &mut Model, direction: Direction, outcome: Outcome) {
    match (outcome, direction) {
        (Outcome::Found(stop), Direction::Onward) => play_to(model, stop.position, stop.sentence),
        (outcome, _) => model.playhead().jump_to_outcome(outcome),
    }
}

/// Goes to the latest moment. Outside the presenter view, the author of a demo goes on recording there.
pub(crate) fn go_to_end(model: &mut Model) {
    model.playhead().go_to_latest();
    model.guide.extends_demo |= model.activity().is_own() && !model.screen.present;
}

/// Jumps to the caption of this number, counted from 1, or to the beginning for 0.
pub(crate) fn go_to_stop(model: &mut Model, number: usize) {
    model.screen.dialog = None;
    model.guide.extends_demo = false;
    if !model.screen.embedded {
        notes::tell(model);
    }
    notes::go_to_number(&mut model.playhead(), number);
    on_caption(model);
}

fn play_to(model: &mut Model, position: Position, sentence: Option<String>) {
    // A lesson has its own stretch, and real servers have their own clock.
    let jumps = model.playback.still || model.learning.is_staged() || model.live.is_some();
    let stretch =
        if jumps { None } else { Stretch::to_stop(&model.player, position, model.playback.slowdown()) };
    if stretch.is_none() {
        return arrive(model, position, sentence);
    }
    model.stretch = stretch;
    model.guide.upcoming_sentence = sentence;
    // Shortening a wait adds a statement, which would move the stop.
    model.guide.shortens_waits = false;
    model.playback.reading_time_left = 0.0;
    model.playback.play();
    model.viewport.is_panned = false;
    model.telling.allow_replacement();
}

/// Returns whether *Next* is playing to a stop.
pub(crate) fn is_under_way(model: &Model) -> bool {
    model.stretch.as_ref().is_some_and(|stretch| stretch.kind == StretchKind::Story)
}

/// Skips to the stop that *Next* is playing to. Returns `false` if there is none.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn arrive_at_once(model: &mut Model) -> bool {
    let Some(stretch) = model.stretch.take_if(|stretch| stretch.kind == StretchKind::Story) else {
        return false;
    };
    let sentence = model.guide.upcoming_sentence.take();
    arrive(model, stretch.end, sentence);
    true
}

fn arrive(model: &mut Model, position: Position, sentence: Option<String>) {
    model.playhead().go_to_stop(position, sentence);
    if model.player.events().last().is_some_and(is_note) {
        // Without a guide, the headline has the caption.
        model.guide.shows_events |= !notes::are_told(model);
        on_caption(model);
    }
}

fn on_caption(model: &mut Model) {
    search::on_arrival(model, notes::slide(model).number);
}

/// Ends the way to a stop once playback has paused, and makes *Play* wait at captions: long enough to read them, or
/// while presenting until the next press.
pub(crate) fn sync(model: &mut Model) {
    if is_under_way(model) && !model.playback.is_advancing() {
        model.stretch = None;
    }
    // The visitor has captioned a "what if", or has deleted the story's own branch.
    if model.activity().is_built_in_story() && !model.is_prepared() && notes::are_told(model) {
        model.go(Move::Become(Activity::Story(Story::Demo)));
    }
    model.playback.is_scenario = notes::are_told(model);
    if model.playback.is_scenario {
        sync_captions(model);
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn sync_captions(model: &mut Model) {
    demo::update_marks(&mut model.demo, &model.player);
    notes::update_ending(model);
    if std::mem::take(&mut model.playback.has_reached_note) {
        on_caption(model);
        let is_last =
            model.activity().scenario().is_none() && notes::find(model, Direction::Onward).is_none();
        if model.screen.present || is_last {
            model.playback.pause(Pause::Chosen);
        }
    }
}
