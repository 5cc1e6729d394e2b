//! Selects the current language. The default is English.

use std::sync::OnceLock;

use super::Language;

/// Always empty, because the page fetches its translations. Programs of earlier releases may name it.
#[doc(hidden)]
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
#[doc(hidden)] // internal
pub fn select_phrases(text: &str) {
    if let Ok(language) = Language::read(text) {
        let _ = CURRENT.set(language);
    }
}

/// Does nothing, because no translation is compiled in. Programs of earlier releases may call it.
#[doc(hidden)]
pub fn select_language<'a>(_wanted: impl IntoIterator<Item = &'a str>) {}

// The names of release 0.1.0.
#[doc(hidden)]
pub use {TRANSLATIONS as OTHERS, select_language as speak};
