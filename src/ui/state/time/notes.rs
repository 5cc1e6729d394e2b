//! Treats a run's notes as slides that a presenter can page through.

use crate::recording::{Moment, Timed};
use crate::sim::statement::Statement;
use crate::ui::base::direction::Direction;
use crate::ui::state::model::Model;
use crate::ui::state::time::seek;
use crate::words::language::scenario_text;

/// The playhead's position among the run's notes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Slide {
    /// Number of notes up to now.
    pub number: usize,
    /// Number of notes in the whole run.
    pub count: usize,
    /// The latest note; `None` before the first.
    pub text: Option<String>,
}

/// Returns each note with the moment just after it.
fn notes(model: &Model) -> impl DoubleEndedIterator<Item = (Moment, &String)> {
    model.player.recording().acts.iter().filter_map(|Timed { at, nth, statement }| {
        let Statement::Note(text) = statement else { return None };
        Some((Moment { at: *at, after: Some(nth + 1) }, text))
    })
}

/// Compares a note's moment with the one that is shown.
pub(crate) fn compare(model: &Model, note: Moment) -> std::cmp::Ordering {
    (note.at, note.after).cmp(&(model.player.now(), Some(model.player.checked().cluster.events_now())))
}

/// Returns the playhead's position among the run's notes.
pub(crate) fn slide(model: &Model) -> Slide {
    let passed = || notes(model).filter(|(note, _)| compare(model, *note).is_le());
    Slide {
        number: passed().count(),
        count: notes(model).count(),
        text: passed().next_back().map(|(_, text)| scenario_text(text).into()),
    }
}

/// Returns the moment of the next or previous note.
pub(crate) fn find(model: &Model, direction: Direction) -> Option<Moment> {
    let note = match direction {
        Direction::Onward => notes(model).find(|(note, _)| compare(model, *note).is_gt()),
        Direction::Back => notes(model).rfind(|(note, _)| compare(model, *note).is_lt()),
    };
    note.map(|(note, _)| note)
}

/// Goes to the next or previous note; if there is none, to the next or previous turning point.
pub(crate) fn turn_page(model: &mut Model, direction: Direction) {
    let note = find(model, direction);

    model.guide.shows_events = note.is_none() || !are_told(model);
    match note {
        Some(note) => seek::go_to_event(model, note),
        None => seek::go_to_turning_point(model, direction),
    }
}

/// Goes to the note of this number, counted from 1, or to the beginning for 0.
pub(crate) fn go_to_number(model: &mut Model, number: usize) {
    let note = number.checked_sub(1).and_then(|nth| notes(model).nth(nth)).map(|(moment, _)| moment);
    seek::go_to_event(model, note.unwrap_or(seek::BEGINNING));
    model.guide.shows_events = false;
}

/// Seeks to the next note. Unless the user has paused, playback waits long enough to read the note and then continues.
pub(crate) fn skip(model: &mut Model) {
    let is_pause_chosen = model.playback.is_pause_chosen;
    turn_page(model, Direction::Onward);
    model.playback.is_pause_chosen = is_pause_chosen;
    model.playback.resume();
    model.playback.wait_at_note(&model.player);
}

/// Returns whether the guide tells the run's notes. While presenting, it does so for any run that has notes.
pub(crate) fn are_told(model: &Model) -> bool {
    let guide = &model.guide;
    let is_presented =
        model.screen.present && guide.scenario.is_none() && !model.player.recording().is_real();
    guide.shows_notes
        || guide.unmodified_scenario().is_some()
        || is_presented && notes(model).next().is_some()
}

/// Returns the text of each note, in the page's language.
pub(crate) fn texts(model: &Model) -> Vec<String> {
    notes(model).map(|(_, text)| scenario_text(text).into()).collect()
}
