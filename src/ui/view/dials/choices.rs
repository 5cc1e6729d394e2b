//! Drop-down lists for settings with few values.

use yew::prelude::*;

use crate::script::settings::{SettingInfo, name_and_value};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::dials::{help_text, name_setting};
use crate::ui::view::drop_down::DropDown;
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
    let settings = options(info, props.counts);
    let options = Vec::from_iter(settings.iter().copied().map(label_option));
    let send = props.send.clone();
    let on_choose = Callback::from(move |value: String| {
        if let Some(chosen) = settings.iter().find(|setting| name_and_value(**setting).1 == value) {
            send.emit(Msg::Say(Statement::Set(vec![*chosen])));
        }
    });
    html! {
        <div class="dial choice">
            <label for={id.clone()}>{ name_setting(info) }</label>
            <DropDown class="btn" id={AttrValue::from(id.clone())} {options} value={value.clone()} {on_choose} />
            { help_text(info, &value) }
        </div>
    }
}

/// Returns a setting's value as it is typed, and its label.
fn label_option(setting: Setting) -> (String, String) {
    let (_, value) = name_and_value(setting);
    let label = match value.as_str() {
        "on" => phrase!("dials.on").to_string(),
        "off" => phrase!("dials.off").to_string(),
        other => other.into(),
    };
    (value, label)
}

fn options(info: &SettingInfo, counts: &[u64]) -> Vec<Setting> {
    counts.iter().filter_map(|count| info.with_bounds(*count, *count)).chain(info.choices()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::rules::Rules;
    use crate::script::settings::all;
    use crate::sim::settings::Settings;
    use crate::ui::view::dials::{info, value};

    #[test]
    fn each_list_offers_the_default_and_something_else() {
        for (name, counts) in CHOICES {
            let options = options(info(name), counts);
            assert!(options.len() >= counts.len().max(2), "{name}");
            assert!(options.contains(&value(&all(&Settings::default(), Rules::default()), name)), "{name}");
        }
    }
}
