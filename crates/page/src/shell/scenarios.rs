//! Opens scenarios and situations.

use crate::examples::scenarios::Scenario;
use crate::features::story::opening;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::{Activity, Role, Story};
use crate::model::run::Run;
use crate::recording::{Player, Recording};
use crate::shell::model::Model;
use crate::shell::sharing;
use crate::timeline::seek::BEGINNING;
use crate::words::language::scenario_text;

/// Opens the scenario with this id. Returns `false`, with a notice, if it can't be opened.
pub fn open(model: &mut Model, id: &str) -> bool {
    let Some(scenario) = Scenario::find_by_id(id) else {
        model.place.screen.notice = Some(opening::announce_unknown(id));
        return false;
    };
    let has_opened = sharing::admits(model, &Action::Open(OpenAction::Scenario(scenario.id)))
        && open_story(model, Story::Scenario(scenario), scenario.script(), scenario_text(scenario.title));
    if has_opened {
        model.visitor.seen_scenarios.insert(id.into());
    }
    has_opened
}

/// Opens a built-in story at its beginning. Returns `false`, with a notice, if the open run can't be left.
pub(crate) fn open_story(model: &mut Model, story: Story, script: &str, name: &str) -> bool {
    let (recording, end) = Recording::of_text(script).expect("a test opens every story");
    let player = Player::open(recording).expect("a test opens every story");
    if !model.open(Activity::Run(Box::new(Run::new(player)), Role::Story(story))) {
        return false;
    }
    model.with_run(|run, _, cx| {
        run.timeline.restore(BEGINNING, end);
        run.name = cx.visitor.saved_runs.unique_name(name);
        opening::begin(&mut run.guide, &mut run.timeline, cx, story);
    });
    true
}
