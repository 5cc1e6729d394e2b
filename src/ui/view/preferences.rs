//! The user's preferences: the theme, single-letter shortcuts, and the size of the presenter view's text.

use yew::prelude::*;

use crate::ui::state::model::action::PageAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::screen::{Preferences, TextSize, Theme};
use crate::words::language::phrase;

/// Renders the preferences.
pub fn view(preferences: Preferences, send: &Callback<Msg>) -> Html {
    let letters = send.reform(move |_: Event| {
        PageAction::SetPreferences(Preferences { letters: !preferences.letters, ..preferences }).into()
    });
    let themes = [
        (Theme::System, phrase!("look.system_default").text()),
        (Theme::Light, phrase!("look.light").text()),
        (Theme::Dark, phrase!("look.dark").text()),
    ];
    html! {
        <div class="look-choices">
            <fieldset>
                <legend>{ phrase!("look.theme").text() }</legend>
                { for themes.iter().map(|(theme, name)| theme_option(preferences, *theme, name, send)) }
            </fieldset>
            <label><input type="checkbox" checked={preferences.letters} onchange={letters} />{ phrase!("look.single_letter").text() }</label>
            <p>{ phrase!("look.when_off").text() }</p>
            </div>
    }
}

fn theme_option(preferences: Preferences, theme: Theme, name: &'static str, send: &Callback<Msg>) -> Html {
    let choose =
        send.reform(move |_: Event| PageAction::SetPreferences(Preferences { theme, ..preferences }).into());
    html! {
        <label key={name}>
            <input type="radio" name="theme" checked={preferences.theme == theme} onchange={choose} />{ name }
        </label>
    }
}

/// Draws the choice of the presenter view's text size.
pub(super) fn draw_text_sizes(chosen: TextSize, send: &Callback<Msg>) -> Html {
    let option = |size: TextSize, name: &'static str| {
        let choose = send.reform(move |_: Event| PageAction::SetTextSize(size).into());
        html! { <label><input type="radio" name="text-size" checked={size == chosen} onchange={choose} />{ name }</label> }
    };
    html! {
        <div class="look-choices">
            <fieldset>
                <legend>{ phrase!("look.text_size").text() }</legend>
                { option(TextSize::Normal, phrase!("look.text_normal").text()) }
                { option(TextSize::Large, phrase!("look.text_large").text()) }
                { option(TextSize::Largest, phrase!("look.text_largest").text()) }
            </fieldset>
        </div>
    }
}
