//! Opens and leaves scenarios and situations.

use crate::examples::Example;
use crate::examples::scenarios::Scenario;
use crate::features::story::notes;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::{Activity, Move, Role, Story};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::recording::{Player, Recording};
use crate::shell::model::Model;
use crate::shell::sharing;
use crate::store::text;
use crate::timeline::playback::Pause;
use crate::timeline::seek::BEGINNING;
use crate::words::language::{phrase, scenario_text};

/// The number of notes up to the picture (c) of Figure 8.
const SHARED_FIGURE_8_NOTES: usize = 5;
/// A longer unknown id is shortened in the notice.
const MAX_SHOWN_ID_LENGTH: usize = 32;

/// Opens a scenario at its beginning, playing once there has been time to read its summary. Returns `false`, with a notice, if it can't be opened.
pub fn open(model: &mut Model, id: &str) -> bool {
    let Some(scenario) = Scenario::find_by_id(id) else {
        let text = match id {
            "" => phrase!("scenarios.unnamed").text().into(),
            id => phrase!("scenarios.unknown", id = text::cut(id, MAX_SHOWN_ID_LENGTH)).to_string(),
        };
        model.place.screen.notice =
            Some(Notice::new(text, phrase!("scenarios.all").text(), Action::Show(Dialog::Scenarios)));
        return false;
    };
    let has_opened = sharing::admits(model, &Action::Open(OpenAction::Scenario(scenario.id)))
        && open_story(model, Story::Scenario(scenario), scenario.script(), scenario_text(scenario.title));
    if has_opened {
        model.visitor.seen_scenarios.insert(id.into());
        model.with_run(|run, _, cx| {
            run.timeline.playback_mut().choose_slowdown(scenario.slowdown);
            if !cx.surface.is_embedded {
                run.timeline
                    .playback_mut()
                    .leave_time_to_read(scenario.text.len() + scenario.what_to_watch.len());
            }
            run.guide.tried.scenarios.insert(id.into());
        });
    }
    has_opened
}

/// Opens a situation at its beginning, paused. Returns `false`, with a notice, if the open run can't be left.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn open_situation(model: &mut Model, example: &'static Example, name: &str) -> bool {
    let has_opened = open_story(model, Story::Situation(example), example.script, name);
    if has_opened {
        model.with_run(|run, _, _| {
            run.timeline.playback_mut().pause(Pause::Chosen);
        });
    }
    has_opened
}

fn open_story(model: &mut Model, story: Story, script: &str, name: &str) -> bool {
    let (recording, end) = Recording::of_text(script).expect("a test opens every story");
    let player = Player::open(recording).expect("a test opens every story");
    if !model.open(Activity::Run(Box::new(Run::new(player)), Role::Story(story))) {
        return false;
    }
    model.with_run(|run, _, cx| {
        run.timeline.restore(BEGINNING, end);
        run.name = cx.visitor.saved_runs.unique_name(name);
    });
    true
}

/// Opens an ending of Figure 8 at the last note that both endings share.
pub(crate) fn open_ending(model: &mut Model, id: &str) {
    if open(model, id) {
        model.with_run(|run, _, _| notes::go_to_number(run, SHARED_FIGURE_8_NOTES));
    }
}

/// Returns from a scenario or a situation to the place before. Of a demo, only the captions go.
pub fn leave(model: &mut Model) {
    if model.page().role().is_some_and(Role::is_built_in_story) || model.page().is_run_of_figure_2() {
        model.go(Move::Leave);
    } else {
        model.with_run(|_, role, _| role.end_story());
    }
}
