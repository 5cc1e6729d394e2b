//! Drop-down lists for settings with few values.

use yew::prelude::*;

use crate::script::settings::{SettingInfo, name_and_value};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::{StatementList, StatementOption};
use crate::ui::view::dials::{help_text, name_setting};
use crate::words::language::phrase;

/// The settings that have a drop-down list, with the values to offer for those that are numbers.
pub const CHOICES: &[(&str, &[u64])] = &[
    ("prevote", &[]),
    ("stickiness", &[]),
    ("checkquorum", &[]),
    ("reads", &[]),
    ("sessions", &[]),
    ("quick-retry", &[]),
    ("membership", &[]),
    ("changes", &[]),
    ("back-up", &[]),
    ("snapshot-every", &[0, 5, 20, 100]),
    ("max-inflight", &[1, 4, 16]),
];

#[derive(Properties)]
pub struct Props {
    pub info: &'static SettingInfo,
    /// The values to offer for a numeric setting; otherwise empty.
    pub counts: &'static [u64],
    pub value: Setting,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.info.name == other.info.name && self.value == other.value && self.send == other.send
    }
}

/// Draws a drop-down list for one setting.
#[component]
pub fn SettingSelect(props: &Props) -> Html {
    let info = props.info;
    let id = format!("set-{}", info.name);
    let (_, value) = name_and_value(props.value);
    let options = Vec::from_iter(options(info, props.counts).into_iter().map(label_option));
    html! {
        <div class="dial choice">
            <label for={id.clone()}>{ name_setting(info) }</label>
            <StatementList id={AttrValue::from(id)} {options} value={value.clone()} send={props.send.clone()} />
            { help_text(info, &value) }
        </div>
    }
}

/// Returns the option that chooses a setting. Its value is the one that is typed.
fn label_option(setting: Setting) -> StatementOption {
    let (_, value) = name_and_value(setting);
    let label = match value.as_str() {
        "on" => phrase!("dials.on").to_string(),
        "off" => phrase!("dials.off").to_string(),
        other => other.into(),
    };
    StatementOption { value, label, statement: Statement::Set(vec![setting]) }
}

fn options(info: &SettingInfo, counts: &[u64]) -> Vec<Setting> {
    counts.iter().filter_map(|count| info.with_bounds(*count, *count)).chain(info.choices()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::settings::all;
    use crate::sim::settings::Settings;
    use crate::ui::view::dials::{info, value};

    #[test]
    fn each_list_offers_the_default_and_something_else() {
        for (name, counts) in CHOICES {
            let options = options(info(name), counts);
            assert!(options.len() >= counts.len().max(2), "{name}");
            assert!(options.contains(&value(&all(&Settings::default()), name)), "{name}");
        }
    }
}
