//! The user's preferences: the theme and single-letter shortcuts.

use yew::prelude::*;

use crate::ui::state::msg::Msg;
use crate::ui::state::screen::{Dialog, Preferences, Theme};

/// The themes and their names.
const THEMES: [(Theme, &str); 3] =
    [(Theme::System, "System default"), (Theme::Light, "Light"), (Theme::Dark, "Dark")];

/// Renders the preferences.
pub fn view(look: Preferences, send: &Callback<Msg>) -> Html {
    let letters = send.reform(move |_: Event| Msg::Look(Preferences { letters: !look.letters, ..look }));
    let to = |msg: Msg| send.reform(move |_: MouseEvent| msg.clone());
    html! {
        <div class="look-choices">
            <fieldset>
                <legend>{ "Theme" }</legend>
                { for THEMES.iter().map(|(theme, name)| theme_option(look, *theme, name, send)) }
            </fieldset>
            <label><input type="checkbox" checked={look.letters} onchange={letters} />{ "Single-letter shortcuts: X crashes, P presents" }</label>
            <p>{ "When this is off, only Space, the arrows, Page Up and Down, Home, End, Delete and Escape do something." }</p>
            <div class="row">
                <button class="btn" onclick={to(Msg::Show(Dialog::Keys))}>{ "All keys" }</button>
                <button class="btn" onclick={to(Msg::Show(Dialog::About))}>{ "About" }</button>
                <a class="btn" href="#marks" target="_blank" rel="noopener">{ "All marks" }</a>
                <button class="btn wide-only" onclick={to(Msg::Present)}>{ "Presenter view" }</button>
            </div>
        </div>
    }
}

fn theme_option(look: Preferences, theme: Theme, name: &'static str, send: &Callback<Msg>) -> Html {
    let choose = send.reform(move |_: Event| Msg::Look(Preferences { theme, ..look }));
    html! {
        <label key={name}>
            <input type="radio" name="theme" checked={look.theme == theme} onchange={choose} />{ name }
        </label>
    }
}
