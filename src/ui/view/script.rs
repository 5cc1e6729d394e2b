//! A script in the guide: its next line, and the buttons that run it.

use yew::prelude::*;

use crate::ui::state::features::guide::stops;
use crate::ui::state::features::script::state::{ScriptAction, ScriptRunner};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::ui::view::guide::narrate;
use crate::words::language::phrase;

/// Draws the script with its controls, or nothing if no script is open.
pub fn view(script: Option<&ScriptRunner>, is_running: bool, send: &Callback<Msg>) -> Html {
    let Some(script) = script else { return Html::default() };
    let numbered = |number: &usize, line: &str| {
        phrase!("script.line", n = number.to_string(), line = line.to_string()).to_string()
    };
    let next = script
        .next()
        .map_or_else(|| phrase!("script.end").to_string(), |(number, line)| numbered(number, line));
    let control = match (is_running, script.next()) {
        (true, _) => Some((phrase!("script.stop"), ScriptAction::Stop)),
        (false, Some(_)) => Some((phrase!("script.rest"), ScriptAction::Rest)),
        (false, None) => None,
    };
    let text = html! {
        <div class="stepping">
            if let Some((label, action)) = control { { button("btn", label.text(), Action::Script(action), send) } }
            if let Some((number, why)) = &script.failed {
                <p class="failed-line">{ "✕ " }{ numbered(number, "") }{ sentence(why) }</p>
            }
            <p data-quiet={is_running.then_some("")}><code>{ next }</code></p>
        </div>
    };
    narrate(stops::of_script(script, is_running), text, send)
}
