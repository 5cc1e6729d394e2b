//! A slider in a task, which changes one setting of the cluster.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::lesson::data::{Dial, Task};
use crate::ui::state::model::lesson::place::{SolutionState, StepState};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lesson::run_line;
use crate::words::language::{phrase, translate};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub dial: Dial,
    /// The position to which the slider moves by itself, or `None` while the learner moves it.
    pub preset: Option<usize>,
    pub send: Callback<Msg>,
}

/// Shows the value during a drag, and applies it on release.
#[component]
pub(super) fn Slider(Props { dial, preset, send }: &Props) -> Html {
    let position = use_state_eq(|| 0);
    let setter = position.setter();
    use_effect_with(*preset, move |preset| preset.iter().for_each(|position| setter.set(*position)));
    let setter = position.setter();
    let drag = Callback::from(move |event: InputEvent| setter.set(position_of(&event)));
    let release = {
        let (dial, send) = (dial.clone(), send.clone());
        Callback::from(move |event: Event| {
            if let Some(value) = dial.values.get(position_of(&event)) {
                run_line(&send, &dial.line(value));
            }
        })
    };
    let value = dial
        .values
        .get(*position)
        .map(|value| value.replace("..", &format!(" {} ", phrase!("lesson.range"))))
        .unwrap_or_default();
    html! {
        <label class="task-dial">
            <span>{ translate(&dial.setting.replace('-', " ")) }</span><b aria-hidden="true">{ value.clone() }</b>
            <input type="range" min="0" max={dial.values.len().saturating_sub(1).to_string()} value={position.to_string()}
                aria-valuetext={value} oninput={drag} onchange={release} />
        </label>
    }
}

/// Returns the slider's position at the task's start, in its played solution, or for the value that was set last, which
/// may have been typed; `None` if the learner has set none of the slider's values.
pub(super) fn preset_position(
    dial: &Dial,
    task: &Task,
    at: &StepState,
    console: &ConsoleState,
) -> Option<usize> {
    if at.solution == SolutionState::Played {
        return dial.values.iter().position(|value| task.solution.contains(&dial.line(value)));
    }
    if at.actions == 0 {
        return Some(0);
    }
    let mut lines = console.lines.iter().rev().filter(|line| !line.undone).map(ToString::to_string);
    lines.find_map(|line| dial.values.iter().position(|value| line == dial.line(value)))
}

fn position_of(event: &Event) -> usize {
    event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize
}
