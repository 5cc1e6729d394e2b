//! The phrases in the paper's words, such as "committed" in place of the everyday word "saved".
//!
//! A phrase that speaks of committing in everyday words has a second version, its *twin*, named `paper.NAME`. For
//! example, `side.cannot_save` has the twin `paper.side.cannot_save`, which reads "Can’t commit". The English twins are
//! in a file of their own. A translation has its twins among its other phrases.

use std::sync::LazyLock;

use super::{Language, Part, english};

/// The beginning of the names of the twins.
pub(super) const PREFIX: &str = "paper.";

static PAPER_ENGLISH: LazyLock<Language> = LazyLock::new(|| english::PAPER.parse());

/// Returns the parts of an English twin, given its full name, such as `paper.side.cannot_save`.
pub(super) fn twin_named(name: &str) -> Option<&'static Vec<Part>> {
    name.starts_with(PREFIX).then(|| PAPER_ENGLISH.phrases.get(name))?
}

impl Language {
    /// Returns the twin of the phrase `name`, or `None` if the phrase has no twin.
    ///
    /// If this language translates the phrase but not its twin, the result is `None` too. The reader then gets everyday
    /// words in their own language, rather than the paper's words in English.
    pub(super) fn twin_of(&self, name: &str) -> Option<&Vec<Part>> {
        let twin = format!("{PREFIX}{name}");
        let is_translated = self.phrases.contains_key(name);
        self.phrases.get(&twin).or_else(|| twin_named(&twin).filter(|_| !is_translated))
    }
}

#[cfg(test)]
mod tests {
    use super::super::{parse_template, phrase_lines, slot_names};
    use super::*;

    /// The phrases of the stage in which "save" doesn't mean "commit".
    const NOT_ABOUT_COMMITS: [&str; 1] = ["top.unsaved"];
    /// The name prefixes of those phrases in `english-later.txt` that are shown on the stage.
    const STAGE_PREFIXES: [&str; 10] = [
        "legend.",
        "story.",
        "card.",
        "cause.",
        "follows.",
        "helps.",
        "defeat.",
        "is.",
        "result.",
        "scenario.",
    ];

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
    fn a_twin_was_written_for_todays_phrase_and_has_its_slots() {
        let file = english::PAPER.text();
        let lines: Vec<&str> = file.lines().collect();
        for (line, name, _) in phrase_lines(&file) {
            let name = name.unwrap();
            let everyday = Language::english().parts(&name[PREFIX.len()..]).expect(name);
            let source = lines[line - 2].strip_prefix("#: ").expect(name);
            assert_eq!(parse_template(source).unwrap(), everyday, "{name} is stale");
            assert_eq!(slot_names(&PAPER_ENGLISH.phrases[name]), slot_names(everyday), "{name}");
        }
    }

    #[test]
    fn the_stage_has_no_everyday_word_for_committing_in_the_papers_words() {
        let english = Language::english();
        let is_of_stage = |name: &str| STAGE_PREFIXES.iter().any(|prefix| name.starts_with(prefix));
        let [stage, later] = [english::STAGE, english::LATER].map(english::File::text);
        let later = phrase_lines(&later).filter(|it| is_of_stage(it.1.unwrap()));
        let names = phrase_lines(&stage).chain(later).map(|(_, name, _)| name.unwrap());
        let is_everyday = |part: &Part| match part {
            Part::Text(text) | Part::Choice { one: text, .. } => {
                ["save", "saving", "receipt"].iter().any(|word| text.to_lowercase().contains(word))
            }
            Part::Slot(_) => false,
        };
        let has_everyday_word = |name: &&str| {
            english.twin_of(name).map(Vec::as_slice).or(english.parts(name)).unwrap().iter().any(is_everyday)
        };
        let names = names.filter(|name| !name.starts_with(super::super::everyday::PREFIX));
        let found: Vec<&str> = names.filter(has_everyday_word).collect();
        assert_eq!(found, NOT_ABOUT_COMMITS, "add their twins to english-paper.txt");
    }

    #[test]
    fn a_translation_has_its_own_twins_or_stays_in_its_language() {
        let lines = "log.saved = gesichert\npaper.log.saved = committet\nlog.unsaved = nicht gesichert";
        let german = Language::translation(lines).unwrap();
        assert_eq!([twin(&german, "log.saved"), twin(&german, "log.unsaved")], [text("committet"), None]);
        assert_eq!(twin(&german, "result.saved"), text("Committed."));
    }
}
