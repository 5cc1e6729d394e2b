//! A sample history that shows every symbol a history can have.

use yew::prelude::*;

use crate::diagram::svg::{self, Paint};
use crate::diagram::{Level, draw_events};
use crate::sim::event::EventId;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::{Action, TimeAction};
use crate::ui::state::shell::model::{Model, StartupInput};
use crate::ui::state::shell::update::apply;

/// The script of the run.
const SCRIPT: [&str; 17] = [
    "run 260ms",
    "SET x 1",
    "run 60ms",
    "pause S4",
    "run 60ms",
    "resume S4",
    "run 40ms",
    "partition S1 S2 | S3 S4 S5",
    "run 400ms",
    "heal",
    "run 150ms",
    "kill S2",
    "run 100ms",
    "start S2",
    "run 60ms",
    "SET y 2",
    "run 5ms",
];

/// Draws the whole sample run at this level of detail, as it would look in an exported file.
pub fn view(level: Level) -> Html {
    let player = sample_run().activity().run().expect("the sample is a run").timeline.player().clone();
    let drawing = draw_events(
        &player,
        EventId(0)..=player.timeline().last(),
        &[(level, i32::MAX)],
        false,
        &Paint::page("sample-"),
    );
    Html::from_html_unchecked(drawing.map(|drawing| svg::document(&drawing)).unwrap_or_default().into())
}

fn sample_run() -> Model {
    let mut model = Model::start(StartupInput::default(), Default::default(), None);
    apply(&mut model, Action::Time(TimeAction::PlayOrPause));
    for line in SCRIPT {
        apply(&mut model, Action::Command(Command::Scripted(line.into())));
    }
    model
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::timeline::Category;
    use crate::ui::probes::Probes;

    #[test]
    fn the_sample_run_has_every_kind_of_turning_point() {
        let model = sample_run();
        let turns = &model.run().timeline.player().timeline().turns;
        for sort in [
            Category::Election,
            Category::Crash,
            Category::Start,
            Category::Cut,
            Category::Commit,
            Category::Answer,
        ] {
            assert!(turns.iter().any(|turn| turn.kind.category() == sort), "{sort:?}");
        }
        assert!(
            !model.run().timeline.playback().playing
                && !model.run().timeline.caption().told.text.starts_with("Refused"),
            "{:?}",
            model.run().timeline.caption().told
        );
    }
}
