//! The paper's words. A phrase with everyday words for committing has a twin, `paper.NAME`, that uses the paper's.
//!
//! The English twins are made by replacing words, so a new phrase can't be forgotten. Translations list theirs.

use std::sync::LazyLock;

use super::{LATER_ENGLISH_FILE, Language, Part, STAGE_ENGLISH_FILE, phrase_lines};

/// The beginning of the names of the twins.
const PREFIX: &str = "paper.";

/// What is replaced, in this order.
const REPLACEMENTS: [(&str, &str); 10] = [
    ("saved (committed)", "committed"),
    ("saved", "committed"),
    ("Saved", "Committed"),
    ("saving", "committing"),
    ("Saving", "Committing"),
    ("save", "commit"),
    ("a receipt", "an ack"),
    ("receipt", "ack"),
    ("{acks}", "{receipts}"), // A slot keeps its name.
    ("sends data", "AppendEntries"),
];

static TWINS: LazyLock<Language> = LazyLock::new(|| {
    let lines: Vec<String> = english_twins().map(|(name, text)| format!("{name} = {text}")).collect();
    Language::read(&lines.join("\n")).expect("a test reads it too")
});

/// Returns the name and the English of each twin. The other phrases that say "save" are about files.
pub(super) fn english_twins() -> impl Iterator<Item = (String, String)> {
    let stage = phrase_lines(STAGE_ENGLISH_FILE).filter(|(_, name, _)| *name != Some("top.unsaved"));
    let legend = phrase_lines(LATER_ENGLISH_FILE)
        .filter(|(_, name, _)| name.is_some_and(|name| name.starts_with("legend.")));
    stage.chain(legend).filter_map(|(_, name, text)| {
        let twin = REPLACEMENTS.iter().fold(text.to_string(), |text, (from, to)| text.replace(from, to));
        (twin != text).then(|| (format!("{PREFIX}{}", name.unwrap_or_default()), twin))
    })
}

/// Returns the parts of an English twin, by its own name.
pub(super) fn twin_named(name: &str) -> Option<&'static Vec<Part>> {
    name.starts_with(PREFIX).then(|| TWINS.phrases.get(name))?
}

impl Language {
    /// Returns the twin of a phrase; `None` if it has none. Everyday words in a translation come before the paper's in
    /// English.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(super) fn twin_of(&self, name: &str) -> Option<&Vec<Part>> {
        let twin = format!("{PREFIX}{name}");
        let is_translated = self.phrases.contains_key(name);
        self.phrases.get(&twin).or_else(|| twin_named(&twin).filter(|_| !is_translated))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn twin(language: &Language, name: &str) -> Option<Vec<Part>> {
        language.twin_of(name).cloned()
    }

    fn text(words: &str) -> Option<Vec<Part>> {
        Some(vec![Part::Text(words.into())])
    }

    #[test]
    fn a_phrase_about_entries_has_a_twin_and_one_about_files_has_none() {
        let english = Language::english();
        assert_eq!(twin(english, "side.cannot_save"), text("Can’t commit"));
        assert_eq!(twin(english, "legend.receipt"), text("an ack"));
        assert_eq!([twin(english, "top.unsaved"), twin(english, "runs.save")], [None, None]);
    }

    #[test]
    fn a_twin_has_the_slots_of_its_phrase() {
        let english = Language::english();
        let slots = |parts: &[Part]| {
            parts.iter().filter(|it| matches!(it, Part::Slot(_))).cloned().collect::<Vec<_>>()
        };
        let stage = Language::read(STAGE_ENGLISH_FILE).unwrap();
        for (name, parts) in &stage.phrases {
            twin(english, name).inspect(|twin| assert_eq!(slots(twin), slots(parts), "{name}"));
        }
    }

    #[test]
    fn a_translation_has_its_own_twins_or_stays_in_its_language() {
        let lines = "log.saved = gesichert\npaper.log.saved = committet\nlog.unsaved = nicht gesichert";
        let german = Language::translation(lines).unwrap();
        assert_eq!([twin(&german, "log.saved"), twin(&german, "log.unsaved")], [text("committet"), None]);
        assert_eq!(twin(&german, "result.saved"), text("Committed."));
    }
}
