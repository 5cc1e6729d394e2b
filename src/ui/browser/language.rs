//! The language of the page. `public/language.js` chooses and fetches it before the app starts.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::UrlSearchParams;

use crate::ui::browser::fetching::fetch_text;
use crate::ui::browser::{current_fragment, storage, window};
use crate::ui::state::model::screen::LanguageChoice;
use crate::words::language::{NEEDS_ENGLISH, current, supply_english};

/// The folder in which `lesson build` puts the languages.
pub(crate) const FOLDER: &str = "lessons/languages";

/// The storage key of the language that was chosen in the menu.
const LANGUAGE_KEY: &str = "language";

#[wasm_bindgen]
extern "C" {
    /// Fetches a file of the site, and blocks meanwhile. `start.js` defines it, in the page and in its worker.
    #[wasm_bindgen(js_name = fetchSync)]
    fn fetch_sync(address: &str) -> Vec<u8>;
}

/// Lets the development build fetch each file of English phrases when it first needs one. A release has them compiled in.
///
/// The fetch blocks, so that both builds start in the same order. Call this before any text is rendered.
pub fn fetch_english_on_demand() {
    if NEEDS_ENGLISH {
        supply_english(|name| {
            String::from_utf8_lossy(&fetch_sync(&format!("languages/{name}"))).into_owned()
        });
    }
}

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

/// Fetches the list of the site's languages. The result is empty if there is only one language, or if the fetch fails.
pub(crate) async fn fetch_choices() -> Vec<LanguageChoice> {
    let list = fetch_text(&format!("{FOLDER}/index.txt")).await.unwrap_or_default();
    let shown = code().unwrap_or_else(|| "en".into());
    let choice = |(code, name): (&str, &str)| {
        let mut names: Vec<String> =
            [&*shown, "en"].into_iter().filter_map(|reader| name_in(reader, code)).collect();
        names.dedup();
        LanguageChoice { code: code.into(), name: name.into(), other_names: names.join(", ") }
    };
    let choices: Vec<_> = list.lines().filter_map(|line| line.split_once(" = ")).map(choice).collect();
    if choices.len() > 1 { choices } else { Vec::new() }
}

/// Asks the browser what the language `code` is called in the language `reader`; `None` if it doesn't know.
fn name_in(reader: &str, code: &str) -> Option<String> {
    let get = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok();
    let constructor: Function = get(&get(&js_sys::global(), "Intl")?, "DisplayNames")?.dyn_into().ok()?;
    let options = js_sys::JSON::parse(r#"{"type":"language"}"#).ok()?;
    let names = Reflect::construct(&constructor, &Array::of2(&reader.into(), &options)).ok()?;
    get(&names, "of")?.dyn_into::<Function>().ok()?.call1(&names, &code.into()).ok()?.as_string()
}

/// Remembers a language, and reloads the page in it. A reload keeps the open place, which a new address would not.
pub(crate) fn choose(code: &str) {
    storage::set(LANGUAGE_KEY, code);
    // The address names it too, because storage may be unavailable.
    let Some(query) = read_query() else { return };
    query.set("lang", code);
    let location = window().location();
    let _ = match replace_query(&query) {
        Ok(()) => location.reload(),
        // A sandboxed frame may not change its history.
        Err(_) => location.set_search(&String::from(query.to_string())),
    };
}

/// Corrects an entry of the history that names an earlier language, which the next reload would bring back.
pub(super) fn correct_address() {
    if let Some(query) = read_query().filter(|query| query.has("lang")) {
        query.set("lang", code().as_deref().unwrap_or("en"));
        // A sandboxed frame may refuse, and has no such entries then.
        let _ = replace_query(&query);
    }
}

fn read_query() -> Option<UrlSearchParams> {
    UrlSearchParams::new_with_str(&window().location().search().ok()?).ok()
}

fn replace_query(query: &UrlSearchParams) -> Result<(), JsValue> {
    let history = window().history()?;
    let address = format!("?{}{}", String::from(query.to_string()), current_fragment());
    history.replace_state_with_url(&history.state()?, "", Some(&address))
}
