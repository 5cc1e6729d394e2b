//! Ranks names against a query. Each query word, or its synonym, must occur in the name or the hint. If
//! nothing matches, the initials of the names are tried.
//!
//! Ties keep their order, so callers should list the most likely items first.

use std::cmp::Reverse;

/// Pairs of a word that users may type and the word that the items use.
const SYNONYMS: &[(&str, &str)] = &[
    ("back", "previous"),
    ("chaos", "random"),
    ("course", "lesson"),
    ("disconnect", "cut"),
    ("download", "save"),
    ("embed", "share"),
    ("exercise", "challenge"),
    ("fork", "branch"),
    ("flapping", "flap"),
    ("fullscreen", "present"),
    ("image", "picture"),
    ("invariant", "violation"),
    ("kill", "crash"),
    ("learn", "lesson"),
    ("metrics", "figures"),
    ("node", "server"),
    ("options", "settings"),
    ("projector", "present"),
    ("quiz", "challenge"),
    ("replication", "replicating"),
    ("reset", "new"),
    ("restart", "start"),
    ("rewind", "previous"),
    ("safety", "violation"),
    ("screenshot", "picture"),
    ("shortcut", "keys"),
    ("shortcuts", "keys"),
    ("stop", "pause"),
    ("tutorial", "lesson"),
    ("url", "share"),
    ("zoom", "larger"),
];

/// Returns the matching items, best first.
pub fn matching<'a, T>(typed: &str, all: &'a [T], name_and_hint: impl Fn(&T) -> (&str, &str)) -> Vec<&'a T> {
    let ranked = |score_word: WordScorer| {
        let score = |one: &'a T| Some((score(typed, name_and_hint(one), score_word)?, one));
        let mut fitting: Vec<(u32, &T)> = all.iter().filter_map(score).collect();
        fitting.sort_by_key(|(score, _)| Reverse(*score));
        fitting.into_iter().map(|(_, one)| one).collect::<Vec<_>>()
    };
    let by_words = ranked(word_score);
    if by_words.is_empty() { ranked(initials_score) } else { by_words }
}

/// Returns the items that match some of the longer words of a query, best first. This serves questions such as "why
/// five servers", where no item contains all the words.
pub(crate) fn matching_some_words<'a, T>(
    typed: &str,
    all: &'a [T],
    name_and_hint: impl Fn(&T) -> (&str, &str),
) -> Vec<&'a T> {
    const MIN_WORD_LETTERS: usize = 4;
    let words = typed.split([' ', '?', ',']).filter(|word| word.chars().count() >= MIN_WORD_LETTERS);
    let scored = |one: &'a T| {
        let scores = || words.clone().filter_map(|word| score(word, name_and_hint(one), word_score));
        ((scores().count(), scores().sum::<u32>()), one)
    };
    let mut fitting: Vec<_> = all.iter().map(scored).filter(|((count, _), _)| *count > 0).collect();
    fitting.sort_by_key(|(score, _)| Reverse(*score));
    fitting.into_iter().map(|(_, one)| one).collect()
}

/// Returns whether each word of a query, or its synonym, begins a word of a name.
pub(super) fn is_named_by(typed: &str, name: &str) -> bool {
    let begins_word: WordScorer =
        |word, name, hint| word_score(word, name, hint).filter(|it| *it >= WORD_START_SCORE);
    score(typed, (name, ""), begins_word).is_some()
}

/// Scores one query word against a name and a hint.
type WordScorer = fn(&str, &str, &str) -> Option<u32>;

fn score(typed: &str, (name, hint): (&str, &str), score_word: WordScorer) -> Option<u32> {
    let (typed, name, hint) = (fold(typed.trim()), fold(name), fold(hint));
    // Award a bonus for words in the same order, and another for an exact match.
    let in_order = typed.contains(' ') && name.contains(&typed);
    let is_exact = ["", "show the "].iter().any(|before| name.strip_prefix(before) == Some(typed.as_str()));
    let mut sum = u32::from(in_order) + u32::from(is_exact);
    for word in typed.split_whitespace() {
        sum += score_word(word, &name, &hint)?;
    }
    Some(sum)
}

/// Returns a text in lower case and without the accents of Spanish, which people often don't type.
fn fold(text: &str) -> String {
    let bare = |letter| {
        "áéíóúü".chars().zip("aeiouu".chars()).find(|(it, _)| *it == letter).map_or(letter, |it| it.1)
    };
    text.to_lowercase().chars().map(bare).collect()
}

const TITLE_WORD_SCORE: u32 = 45;
const WORD_START_SCORE: u32 = 40;
const SUBSTRING_SCORE: u32 = 20;
const HINT_SCORE: u32 = 10;

fn word_score(word: &str, name: &str, hint: &str) -> Option<u32> {
    let synonym = SYNONYMS.iter().find(|(other, _)| *other == word).map(|(_, ours)| *ours);
    let joined = word.replace('-', "");
    let one = word.strip_suffix('s').filter(|one| one.len() > 2);
    let words = [Some(word), Some(joined.as_str()).filter(|joined| !joined.is_empty()), one, synonym];
    words.into_iter().flatten().filter_map(|word| position_score(word, name, hint)).max()
}

fn position_score(word: &str, name: &str, hint: &str) -> Option<u32> {
    // Text after this punctuation is only an explanation, so it scores lower.
    let head = name.find([':', ';', ',', '[']).unwrap_or(name.len());
    match name.match_indices(word).map(|(at, _)| at).find(|at| starts_a_word(name, *at)) {
        Some(at) if at < head => Some(TITLE_WORD_SCORE),
        Some(_) => Some(WORD_START_SCORE),
        None if name.contains(word) || name.replace('-', "").contains(word) => Some(SUBSTRING_SCORE),
        None => hint.contains(word).then_some(HINT_SCORE),
    }
}

fn starts_a_word(name: &str, at: usize) -> bool {
    name[..at].chars().next_back().is_none_or(|before| !before.is_alphanumeric())
}

/// Matches initials, such as `bpv` for `Break persist-vote`.
fn initials_score(word: &str, name: &str, _: &str) -> Option<u32> {
    let mut initials =
        name.char_indices().filter(|(at, _)| starts_a_word(name, *at)).map(|(_, letter)| letter);
    word.chars().all(|letter| initials.any(|other| other == letter)).then_some(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the matching names, best first.
    fn ranked<'a>(typed: &str, names: &[&'a str]) -> Vec<&'a str> {
        matching(typed, names, |name| (*name, "")).into_iter().copied().collect()
    }

    #[test]
    fn words_are_matched_before_initials() {
        let names = ["Crash S1", "Mend persist-vote", "Break persist-vote", "Go to the start", "Crash S12"];
        assert_eq!(ranked("crash", &names), ["Crash S1", "Crash S12"]);
        assert_eq!(ranked("cr s1", &names), ["Crash S1", "Crash S12"]);
        assert_eq!(ranked("s2 s1", &["Heal S1 S2", "Heal S2 S1"]), ["Heal S2 S1", "Heal S1 S2"]);
        assert_eq!(ranked("VOTE", &names), ["Mend persist-vote", "Break persist-vote"]);
        assert_eq!(ranked("bpv", &names), ["Break persist-vote"]);
        assert_eq!(ranked("", &names).len(), names.len());
        assert_eq!(ranked("zzz", &names), [""; 0]);
        assert_eq!(ranked("ß日", &names), [""; 0]);
        assert_eq!(ranked("-", &names).len(), 2);
    }

    #[test]
    fn synonyms_and_hints_match() {
        assert_eq!(ranked("kill", &["Skills", "Crash S1"]), ["Crash S1", "Skills"]);
        assert_eq!(ranked("lider", &["Tumbar S1, el líder"]), ["Tumbar S1, el líder"]);
        assert_eq!(ranked("pre-vote", &["set prevote=on"]), ["set prevote=on"]);
        let name_and_hint = [("Look and keys", "light or dark"), ("Dark or light", "")];
        let fitting = matching("dark", &name_and_hint, |name_and_hint| *name_and_hint);
        assert_eq!(fitting, [&("Dark or light", ""), &("Look and keys", "light or dark")]);
    }
}
