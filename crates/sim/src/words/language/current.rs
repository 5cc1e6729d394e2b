//! Selects the current language. The default is English.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use super::Language;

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
pub fn select_phrases(text: &str) {
    if let Ok(language) = Language::read(text) {
        let _ = CURRENT.set(language);
    }
}

/// Chooses between the paper's words and everyday ones, in every language.
pub fn select_paper_words(is_on: bool) {
    HAS_PAPER_WORDS.store(is_on, Ordering::Relaxed);
}

/// Returns whether the paper's words are chosen.
pub fn has_paper_words() -> bool {
    HAS_PAPER_WORDS.load(Ordering::Relaxed)
}
