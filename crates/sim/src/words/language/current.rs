//! Selects the current language. The default is English.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use super::Language;

/// Always empty, because the page fetches its translations. Programs of earlier releases may name it.
#[doc(hidden)]
pub const TRANSLATIONS: &[(&str, &str)] = &[];

static CURRENT: OnceLock<Language> = OnceLock::new();
static HAS_PAPER_WORDS: AtomicBool = AtomicBool::new(false);

impl Language {
    /// Returns the current language.
    pub fn current() -> &'static Language {
        CURRENT.get().unwrap_or_else(|| Language::english())
    }
}

/// Returns the current language, or `None` if that is English.
pub(crate) fn translation() -> Option<&'static Language> {
    CURRENT.get()
}

/// Selects a language by the phrases that `lesson build` has checked and written.
#[doc(hidden)] // internal
pub fn select_phrases(text: &str) {
    if let Ok(language) = Language::read(text) {
        let _ = CURRENT.set(language);
    }
}

/// Chooses between the paper's words and everyday ones, in every language.
#[doc(hidden)] // internal
pub fn select_paper_words(is_on: bool) {
    HAS_PAPER_WORDS.store(is_on, Ordering::Relaxed);
}

/// Returns whether the paper's words are chosen.
#[doc(hidden)] // internal
pub fn has_paper_words() -> bool {
    HAS_PAPER_WORDS.load(Ordering::Relaxed)
}

/// Does nothing, because no translation is compiled in. Programs of earlier releases may call it.
#[doc(hidden)]
pub fn select_language<'a>(_wanted: impl IntoIterator<Item = &'a str>) {}

// The names of release 0.1.0.
#[doc(hidden)]
pub use {TRANSLATIONS as OTHERS, select_language as speak};
