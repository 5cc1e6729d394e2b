//! The menu's choice of language.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::browser::language;
use crate::ui::state::model::screen::LanguageChoice;
use crate::words::language::phrase;

/// Draws a button for each language of the site, once their list has loaded. A translation says where it comes from.
#[component]
pub(super) fn Languages() -> Html {
    let list = use_state(Vec::new);
    let setter = list.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            setter.set(language::fetch_choices().await);
        });
    });
    let shown = language::code();
    let button = |LanguageChoice { code, name, .. }: &LanguageChoice| {
        let (is_shown, chosen) = (shown.as_deref().unwrap_or("en") == code, code.to_owned());
        let choose = (!is_shown).then_some(move |_| language::choose(&chosen));
        html! { <button class="btn" lang={code.to_owned()} aria-pressed={is_shown.to_string()} onclick={choose}>{ name }</button> }
    };
    html! {
        if !list.is_empty() {
            <div class="languages" role="group" aria-label={phrase!("language.title").text()}>
                { for list.iter().map(button) }
                if shown.is_some() { <p>{ phrase!("language.origin").text() }</p> }
            </div>
        }
    }
}
