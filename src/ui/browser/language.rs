//! The language of the page. `public/language.js` chooses and fetches it before the app starts.

use js_sys::Reflect;
use web_sys::UrlSearchParams;

use crate::ui::browser::{storage, window};

use crate::words::language::current;

/// The folder in which `lesson build` puts the languages.
pub(crate) const FOLDER: &str = "lessons/languages";

/// The storage key of the language that was chosen in the menu.
const LANGUAGE_KEY: &str = "language";

/// Returns a field of what `language.js` found; `None` for English.
fn found(field: &str) -> Option<String> {
    let language = Reflect::get(&js_sys::global(), &"language".into()).ok()?;
    Reflect::get(&language, &field.into()).ok()?.as_string()
}

/// Makes the fetched translation the current language. Call it once, before any text is rendered.
#[doc(hidden)]
pub fn select() {
    if let Some(phrases) = found("phrases") {
        current::select_phrases(&phrases);
    }
}

/// Returns the code of the translation that is shown, or `None` for English.
pub(crate) fn code() -> Option<String> {
    found("code")
}

/// Remembers a language, and opens the page again in it.
pub(crate) fn choose(code: &str) {
    storage::set(LANGUAGE_KEY, code);
    let location = window().location();
    // The address names it too, because storage may be unavailable.
    if let Ok(query) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) {
        query.set("lang", code);
        let _ = location.set_search(&String::from(query.to_string()));
    }
}
