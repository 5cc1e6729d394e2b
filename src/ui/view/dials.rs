//! The settings tab: stability warnings, presets, and a control for each common setting.
//!
//! A slider previews its value while it is dragged, and sends one statement on release.

pub(crate) mod choices;
pub(crate) mod concerns;
pub(crate) mod slider;

use yew::prelude::*;

use crate::script::presets::{self, PRESETS};
use crate::script::settings::{SETTINGS, SettingInfo, all, name_and_value};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::base::moment::Moment;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::dials::choices::{CHOICES, SettingSelect};
use crate::ui::view::dials::concerns::Concerns;
use crate::ui::view::dials::slider::{SLIDERS, Slider};
use crate::words::language::phrase;

/// Draws the panel. The drop-down lists come first if they have one of the settings that a task has `wanted`.
pub(crate) fn draw_panel(moment: &Moment, wanted: &[Setting], send: &Callback<Msg>) -> Html {
    let settings = &all(&moment.cluster.settings);
    let are_lists_first =
        wanted.iter().any(|it| CHOICES.iter().any(|(name, _)| *name == name_and_value(*it).0));
    let slider = |(name, turn): &(&'static str, slider::ValueKind)| {
        html! { <Slider key={*name} info={info(name)} turn={*turn} value={value(settings, name)} send={send.clone()} /> }
    };
    let choice = |(name, counts): &(&'static str, &'static [u64])| {
        html! { <SettingSelect key={*name} info={info(name)} counts={*counts} value={value(settings, name)} send={send.clone()} /> }
    };
    let lists = || html! { <div class="dials">{ for CHOICES.iter().map(choice) }</div> };
    html! {
        <div class="panel">
            if are_lists_first { { lists() } }
            <fieldset class="presets">
                <legend>{ phrase!("dials.presets").text() }</legend>
                { for PRESETS.iter().map(|preset| preset_button(settings, preset, send)) }
            </fieldset>
            <div class="dials">{ for SLIDERS.iter().map(slider) }</div>
            if !are_lists_first { { lists() } }
            <p>{ phrase!("dials.help").text() }</p>
            <Concerns moment={moment.clone()} />
        </div>
    }
}

fn preset_button(settings: &[Setting], preset: &'static presets::Preset, send: &Callback<Msg>) -> Html {
    let set = preset.settings();
    let chosen = set.iter().all(|setting| settings.contains(setting));
    html! {
        <ActionButton key={preset.set} class={classes!("btn", chosen.then_some("primary"))} is_pressed={chosen} title={preset.describe()}
            msg={Action::Command(Command::Pressed(Statement::Set(set)))} send={send.clone()}>
            { preset.name() }
        </ActionButton>
    }
}

fn info(name: &str) -> &'static SettingInfo {
    SettingInfo::named(name).expect("every dial names an existing setting")
}

/// Returns a setting's name in the current language, and after it the name to type if that is another.
fn name_setting(info: &'static SettingInfo) -> String {
    let name = SettingInfo::translate_name(info.name);
    if name == info.name { name.into() } else { format!("{name} ({})", info.name) }
}

/// Draws a setting's summary and default. The default takes up space even while hidden, so that nothing shifts.
fn help_text(info: &SettingInfo, now: &str) -> Html {
    let unsaid = (now == info.default).then_some("unsaid");
    html! { <small>{ info.describe() }<b class={classes!(unsaid)}>{ format!(" {}", phrase!("dials.usually", value = info.default)) }</b></small> }
}

/// Picks the setting with this name from [`all`] of them.
fn value(settings: &[Setting], name: &str) -> Setting {
    settings[SETTINGS.iter().position(|info| info.name == name).expect("each dial has a setting")]
}
