//! Selects the current language. The default is English.

use std::sync::OnceLock;

use super::Language;

/// The translations that are compiled in, as language code and file. The page fetches its own: see `docs/languages.md`.
pub const TRANSLATIONS: &[(&str, &str)] = &[];

static CURRENT: OnceLock<Language> = OnceLock::new();

impl Language {
    /// Returns the current language.
    pub fn current() -> &'static Language {
        CURRENT.get().unwrap_or_else(|| Language::english())
    }
}

/// Returns the current language, or `None` if that is English.
pub(super) fn translation() -> Option<&'static Language> {
    CURRENT.get()
}

/// Selects a language by the phrases that `lesson build` has checked and written.
#[cfg(feature = "app")]
pub(crate) fn select_phrases(text: &str) {
    if let Ok(language) = Language::read(text) {
        let _ = CURRENT.set(language);
    }
}

/// Selects the first language of `wanted` that is in [`TRANSLATIONS`]. Call it once, before any text is rendered.
pub fn select_language<'a>(wanted: impl IntoIterator<Item = &'a str>) {
    let file = find_translation(wanted, TRANSLATIONS);
    // Tests catch invalid files. If one slips through, fall back on English.
    if let Some(language) = file.and_then(|text| Language::translation(text).ok()) {
        let _ = CURRENT.set(language);
    }
}

/// Returns the file of the first available language of `wanted`; `None` means English. A region is ignored,
/// so `de-CH` matches `de`.
fn find_translation<'a>(
    wanted: impl IntoIterator<Item = &'a str>,
    others: &[(&str, &'static str)],
) -> Option<&'static str> {
    let known = |code: &str| {
        let code = code.split(['-', '_']).next().unwrap_or_default();
        let other = others.iter().find(|(name, _)| name.eq_ignore_ascii_case(code));
        other.map(|(_, text)| Some(*text)).or_else(|| code.eq_ignore_ascii_case("en").then_some(None))
    };
    wanted.into_iter().find_map(known).flatten()
}

// The names of release 0.1.0.
#[doc(hidden)]
pub use {TRANSLATIONS as OTHERS, select_language as speak};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_available_language_is_selected() {
        let others = [("de", "goes_on = {s} läuft weiter."), ("fr", "goes_on = {s} continue.")];
        let check = |wanted: &[&str], found: Option<&str>| {
            assert_eq!(find_translation(wanted.iter().copied(), &others), found, "{wanted:?}");
        };
        check(&["de-CH", "en"], Some(others[0].1));
        check(&["it", "fr_FR", "de"], Some(others[1].1));
        check(&["en-GB", "de"], None);
        check(&["it"], None);
        check(&[], None);
    }

    #[test]
    fn every_translation_is_valid() {
        for (code, text) in TRANSLATIONS {
            assert!(Language::translation(text).is_ok(), "{code}: {:?}", Language::translation(text));
        }
    }
}
