//! A sample history that shows every symbol a history can have.

use std::cell::RefCell;

use yew::prelude::*;

use crate::ui::state::model::{Model, StartupInput};
use crate::ui::state::msg::Msg;
use crate::ui::state::update::update;
use crate::ui::view::history;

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

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Whether to show the whole run, or only its end and the pending timers.
    pub whole: bool,
}

/// Draws a history that resizes but takes no input.
#[component]
pub fn SampleHistory(props: &Props) -> Html {
    let whole = props.whole;
    let model = use_state(|| RefCell::new(sample_run()));
    let again = use_force_update();
    let seen = model.clone();
    let send = Callback::from(move |msg: Msg| {
        if matches!(msg, Msg::Measured { .. }) {
            update(&mut seen.borrow_mut(), msg);
            if whole {
                update(&mut seen.borrow_mut(), Msg::Whole);
            }
            again.force_update();
        }
    });
    history::view(&model.borrow(), &send)
}

fn sample_run() -> Model {
    let mut model = Model::new(StartupInput::default());
    update(&mut model, Msg::PlayOrPause);
    for line in SCRIPT {
        update(&mut model, Msg::Try(line.into()));
    }
    model
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::timeline::Category;

    #[test]
    fn the_sample_run_has_every_kind_of_turning_point() {
        let model = sample_run();
        let turns = &model.player.timeline().turns;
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
            !model.playback.playing && !model.telling.told.text.starts_with("Refused"),
            "{:?}",
            model.telling.told
        );
    }
}
