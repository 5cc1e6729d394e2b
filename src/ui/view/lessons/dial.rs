//! A slider in a task, which changes one setting of the cluster.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::lesson::data::Dial;
use crate::script::settings::name_and_value;
use crate::script::{Line, parse_line};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lessons::run_line;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub dial: Dial,
    /// All settings in force.
    pub settings: Vec<Setting>,
    pub send: Callback<Msg>,
}

/// Shows the value in force. During a drag it shows the dragged value instead, and applies it on release.
#[component]
pub(super) fn Slider(Props { dial, settings, send }: &Props) -> Html {
    let dragged = use_state(|| None::<usize>);
    let is_in_force = |value: &String| matches!(parse_line(&dial.line(value)), Ok(Some(Line::Act(Statement::Set(set)))) if set.iter().all(|it| settings.contains(it)));
    let position = dragged.or_else(|| dial.values.iter().position(is_in_force));
    let setter = dragged.setter();
    let drag = Callback::from(move |event: InputEvent| setter.set(Some(position_of(&event))));
    let release = {
        let (dial, send) = (dial.clone(), send.clone());
        Callback::from(move |event: Event| {
            if let Some(value) = dial.values.get(position_of(&event)) {
                run_line(&send, &dial.line(value));
            }
            dragged.set(None);
        })
    };
    // A typed value may be none of the slider's.
    let typed =
        || settings.iter().copied().map(name_and_value).find(|it| it.0 == dial.setting).map(|it| it.1);
    let value = position
        .and_then(|position| dial.values.get(position).cloned())
        .or_else(typed)
        .map(|value| value.replace("..", &format!(" {} ", phrase!("lesson.range"))))
        .unwrap_or_default();
    html! {
        <label class="task-dial">
            <span>{ name_setting(&dial.setting) }</span><b aria-hidden="true">{ value.clone() }</b>
            <input type="range" min="0" max={dial.values.len().saturating_sub(1).to_string()} value={position.unwrap_or(0).to_string()}
                aria-valuetext={value} oninput={drag} onchange={release} />
        </label>
    }
}

fn position_of(event: &Event) -> usize {
    event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize
}

/// Returns a dial's label. The settings of our own lessons' dials have a translation.
fn name_setting(setting: &str) -> String {
    match setting {
        "loss" => phrase!("message.loss").to_string(),
        "election-timeout" => phrase!("message.election_timeout").to_string(),
        other => other.replace('-', " "),
    }
}
