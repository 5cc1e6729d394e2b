//! What a reload must keep of a presentation: the presenter view, the story or lesson, and its stop.

use serde::{Deserialize, Serialize};

use crate::examples::EXAMPLES;
use crate::story::turning::stops::Position;
use crate::ui::state::lesson;
use crate::ui::state::model::Model;
use crate::ui::state::run::scenario;
use crate::ui::state::time::{notes, seek};
use crate::ui::state::types::lesson::StepBookmark;
use crate::words::language::translate;

#[derive(Serialize, Deserialize)]
struct Bookmark {
    is_presenting: bool,
    /// The open situation's title. A situation has no address and isn't saved, so nothing else would bring it back.
    situation: Option<String>,
    /// The number of the run's statements, by which another run is noticed.
    statements: usize,
    position: Position,
    is_playing: bool,
    has_left_script: bool,
    /// The sentence about the event at this stop; `None` if the headline is shown.
    sentence: Option<String>,
    /// The stop within a lesson's step; `None` outside lessons and challenges.
    step: Option<StepBookmark>,
}

/// Returns whether a reload would lose something that neither the address nor the saved run has.
pub(crate) fn is_needed(model: &Model) -> bool {
    !model.screen.embedded
        && (model.screen.present || model.learning.link.is_some() || notes::are_told(model))
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn write(model: &Model) -> String {
    let stretch = model.stretch.as_ref().filter(|_| super::is_under_way(model));
    let bookmark = Bookmark {
        is_presenting: model.screen.present,
        situation: model.guide.situation.map(|example| example.title.into()),
        statements: model.player.recording().acts.len(),
        position: stretch.map_or(model.player.time_and_event_count(), |stretch| stretch.end),
        is_playing: model.playback.playing && stretch.is_none(),
        has_left_script: model.guide.has_left_script,
        sentence: model.guide.shows_events.then(|| model.telling.told.text.clone()),
        step: lesson::bookmark::write(model),
    };
    // Strings, integers and booleans always serialize.
    serde_json::to_string(&bookmark).unwrap_or_default()
}

/// Returns to a bookmark, after the page has opened what its address names. A damaged bookmark is ignored.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn restore(model: &mut Model, text: &str) {
    let Ok(bookmark) = serde_json::from_str::<Bookmark>(text) else { return };
    model.screen.set_presenting(bookmark.is_presenting);
    if let Some(step) = bookmark.step {
        return lesson::bookmark::restore(model, step);
    }
    if let Some(example) =
        EXAMPLES.iter().find(|example| Some(example.title) == bookmark.situation.as_deref())
    {
        scenario::open_situation(model, example);
        model.runs.name = model.runs.unique_name(&translate(example.title));
    }
    let is_same_run = model.player.recording().acts.len() == bookmark.statements;
    if !is_same_run || model.learning.link.is_some() || model.live.is_some() {
        return;
    }
    seek::go_to_stop(model, bookmark.position, bookmark.sentence);
    model.playback.playing = bookmark.is_playing;
    model.guide.has_left_script = bookmark.has_left_script;
    model.guide.shows_notes &= !bookmark.has_left_script;
}
