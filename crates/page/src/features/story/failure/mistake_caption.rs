//! Writes and finds the caption of a counterexample that tells of the decisive mistake.
//!
//! A story from a link or a saved run has only its captions to go by. They are in the language and the words of the person
//! who searched, which needn't be those of the reader.

use super::mistakes::describe_mistake;
use crate::features::story::notes;
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::recording::Player;
use crate::sim::statement::Party;
use crate::words::language::{Phrase, phrase};

/// How the phrase `found.mistake` begins in each of our languages. Links contain these texts, so if the phrase is reworded,
/// the old text stays here.
const OPENINGS: [&str; 6] = [
    "Here is the mistake:",
    "Este es el error:",
    "错误就在这里：",
    "Here the rule would have stepped in:",
    "Aquí habría intervenido la regla:",
    "规则本该在这里起作用：",
];

/// Returns the number of the caption, from 0, and the server that makes the mistake; `None` if the run is no counterexample,
/// or if a client makes the mistake.
pub(super) fn find(player: &Player) -> Option<(usize, ServerId)> {
    if !player.recording().ever_broken().are_modified() {
        return None;
    }
    notes::in_run(player).enumerate().find_map(|(number, (_, caption))| Some((number, read(caption)?)))
}

/// Returns the sentence about the mistake that `who` makes without a rule; `None` for a rule that can't be searched for.
pub(super) fn write(rule: Rule, who: Party) -> Option<Phrase> {
    Some(phrase!("found.mistake", mistake = describe_mistake(rule, who)?))
}

/// Returns the server that makes the mistake, if the caption ends with a sentence from [`write()`].
fn read(caption: &str) -> Option<ServerId> {
    let clause = OPENINGS.iter().find_map(|opening| Some(caption.split_once(opening)?.1)).or_else(|| {
        // A site may have a translation of its own, in which the clause may also come first.
        let own = phrase!("found.mistake", mistake = "\n").to_string();
        let (before, after) = own.split_once('\n')?;
        caption.split_once(before)?.1.strip_suffix(after)
    })?;
    find_last_server(clause)
}

/// Returns the last server that a text names. The clause about a mistake names only the server that makes it.
fn find_last_server(text: &str) -> Option<ServerId> {
    let mut words = text.rsplit(|letter: char| !letter.is_ascii_alphanumeric());
    words.find_map(|word| word.strip_prefix('S')?.parse().ok().map(ServerId))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::listing::list_folder;
    use crate::raft::rules::RULES;
    use crate::words::language::Language;

    #[test]
    fn every_mistake_is_found_in_every_language() {
        let folders = list_folder(concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/languages"));
        let files = folders.filter_map(|folder| std::fs::read_to_string(folder.join("phrases.txt")).ok());
        let translations = Vec::from_iter(files.map(|text| Language::translation(&text).unwrap()));
        for language in translations.iter().chain([Language::english()]) {
            for mistake in RULES.iter().filter_map(|info| write(info.rule, ServerId(2).into())) {
                let caption = format!("S1 crashes. {}", language.render(&mistake));
                assert!(OPENINGS.iter().any(|it| caption.contains(it)), "add its opening: {caption}");
                assert_eq!(read(&caption), Some(ServerId(2)), "{caption}");
            }
        }
        assert_eq!(read("S1 crashes."), None);
    }
}
