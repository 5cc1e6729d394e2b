//! Scenarios in the page: each has an address and plays from its beginning. Leaving it brings back the run before.

use std::rc::Rc;

use crate::examples::Example;
use crate::examples::scenarios::Scenario;
use crate::recording::{Player, Recording};
use crate::sim::statement::Statement;
use crate::store::text;
use crate::ui::state::lesson::effects::LessonEffect;
use crate::ui::state::lesson::opening;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::notice::Notice;
use crate::ui::state::run::assignment;
use crate::ui::state::run::runs::{self, RunsMsg, autosave};
use crate::ui::state::screen::Dialog;
use crate::ui::state::time::notes;
use crate::ui::state::time::playback::SPEEDS;
use crate::ui::state::time::seek::{BEGINNING, restore_playhead, sync_with_player};
use crate::ui::state::types::guide::OpenScenario;
use crate::words::language::{phrase, scenario_text};

/// The number of notes up to the picture (c) of Figure 8.
const SHARED_FIGURE_8_NOTES: usize = 5;
/// A longer unknown id is shortened in the notice.
const MAX_SHOWN_ID_LENGTH: usize = 32;

/// Returns the id in a fragment such as `#scenario=crash`, ignoring anything that a mail client or tracker appended.
pub(crate) fn id_from_fragment(fragment: &str) -> Option<&str> {
    let rest = fragment.strip_prefix("#scenario=")?;
    rest.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-').next()
}

/// Opens a scenario from a button, as a new entry in the browser's history.
pub(crate) fn visit(model: &mut Model, id: &str) {
    open(model, id);
    model.errands.extend(
        model.guide.unmodified_scenario().map(|scenario| SideEffect::PushAddress(scenario.fragment())),
    );
}

/// Opens a scenario at its beginning, playing.
pub(crate) fn open(model: &mut Model, id: &str) {
    let Some(scenario) = Scenario::find_by_id(id) else {
        let text = match id {
            "" => phrase!("scenarios.unnamed").text().into(),
            id => phrase!("scenarios.unknown", id = text::cut(id, MAX_SHOWN_ID_LENGTH)).to_string(),
        };
        model.notice = Some(Notice::new(text, phrase!("scenarios.all").text(), Msg::Show(Dialog::Scenarios)));
        return;
    };
    if assignment::forbids(model, &Msg::Runs(RunsMsg::Scenario(scenario.id))) {
        return;
    }
    if model.learning.link.is_some() || model.learning.results.is_some() {
        opening::leave(model);
        // The lesson's address stays in the browser's history.
        model.errands.retain(|effect| !matches!(effect, SideEffect::Learn(LessonEffect::Address(_))));
    }
    let (run_before, speed_before) = match model.guide.scenario.take() {
        Some(open) => (open.run_before, open.speed_before),
        None => (runs::needs_saving(model).then(|| autosave::set_aside(model)), model.playback.stop),
    };
    let (recording, end) = Recording::of_text(scenario.script).expect("a test opens every scenario");
    model.begin_with(Player::open(recording).expect("a test opens every scenario"));
    Rc::make_mut(&mut model.talk).clear();
    restore_playhead(model, BEGINNING, end);
    model.playback.playing = true;
    model.playback.stop = SPEEDS.iter().position(|stop| *stop == scenario.slowdown).unwrap_or(speed_before);
    model.runs.name = model.runs.unique_name(scenario_text(scenario.title));

    model.screen.make_room_for_text();
    model.guide.tried.scenarios.insert(id.into());
    model.guide.scenario = Some(OpenScenario { scenario, changed_after: None, run_before, speed_before });
    sync_with_player(model);
}

/// Replaces the run with a fresh copy of a situation, paused at its beginning.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_situation(model: &mut Model, example: &'static Example) {
    let (recording, end) = Recording::of_text(example.script).expect("a test opens every situation");
    model.begin_with(Player::open(recording).expect("a test opens every situation"));
    restore_playhead(model, BEGINNING, end);
    model.playback.choose_pause();
    model.guide.situation = Some(example);
    notes::show_as_story(model);
    sync_with_player(model);
}

/// Opens an ending of Figure 8 at the last note that both endings share.
pub(crate) fn visit_ending(model: &mut Model, id: &str) {
    visit(model, id);
    if model.guide.unmodified_scenario().is_some_and(|open| open.id == id) {
        notes::go_to_number(model, SHARED_FIGURE_8_NOTES);
    }
}

/// Opens a fresh copy of a changed scenario, paused at the step at which the visitor interfered.
pub(crate) fn take_back_changes(model: &mut Model) {
    let Some(OpenScenario { scenario, changed_after: Some(count), .. }) = model.guide.scenario else {
        return;
    };
    open(model, scenario.id);
    if model.guide.unmodified_scenario().is_some() {
        let before = model.player.recording().acts.iter().take(count);
        let number = before.filter(|act| matches!(act.statement, Statement::Note(_))).count();
        notes::go_to_number(model, number);
    }
}

/// Returns to the run that was open before the scenario, or to a fresh one. Of a run from a link, only the notes go.
pub(crate) fn leave(model: &mut Model) {
    (model.guide.shows_notes, model.guide.situation) = (false, None);
    match model.guide.scenario.as_mut().map(|open| open.run_before.take()) {
        Some(Some((name, text))) => {
            autosave::restore(model, name, &text);
            model.playback.playing = !model.playback.is_pause_chosen;
        }
        Some(None) => runs::change(model, RunsMsg::New),
        None => {}
    }
}
