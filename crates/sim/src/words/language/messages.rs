//! Translates texts that were written in English where phrases aren't available: errors of the script language,
//! refusals of the simulator, broken invariants, and names in constant tables.
//!
//! Each has a `message.…` phrase with the same English, and is recognised by it. A slot with a one-letter name matches
//! one word, any other slot any text. The slots `why`, `what` and `run` are translated in turn.

use super::{LATER_ENGLISH, Language, Part, Phrase, Slot, current};

/// The beginning of the names of the messages' phrases.
pub(super) const MESSAGE_PREFIX: &str = "message.";

/// The length in bytes above which a text is no known message. It bounds the work for a text that quotes its input.
const MAX_MESSAGE_BYTES: usize = 1_000;

/// Returns a message in the current language, and any other text as it is.
pub fn translate(english: &str) -> String {
    current::translation().map_or_else(|| english.into(), |language| language.translate_message(english))
}

impl Language {
    /// Like [`translate`], in this language. Of several phrases that fit, the one with the most words of its own wins.
    pub fn translate_message(&self, english: &str) -> String {
        self.translate_parts(english, &mut true)
    }

    /// Returns the translation of a message, or `None` if any part of it has no phrase.
    pub(crate) fn translate_whole_message(&self, english: &str) -> Option<String> {
        let mut is_whole = true;
        let text = self.translate_parts(english, &mut is_whole);
        is_whole.then_some(text)
    }

    /// Translates the parts that have a phrase, and clears `is_whole` if there are others.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn translate_parts(&self, english: &str, is_whole: &mut bool) -> String {
        let is_message = |name: &str| name.starts_with(MESSAGE_PREFIX) && english.len() <= MAX_MESSAGE_BYTES;
        let known = LATER_ENGLISH.phrases.iter().filter(|(name, _)| is_message(name));
        let fitting = known.filter_map(|(name, parts)| Some((name, capture_slots(parts, english)?)));
        let best = fitting.min_by_key(|(_, slots)| slots.iter().map(|(_, text)| text.len()).sum::<usize>());
        let Some((name, slots)) = best else {
            // The parser appends a statement's usage to any of its errors.
            return match english.split_once(": `") {
                Some((why, usage)) => format!("{}: `{usage}", self.translate_parts(why, is_whole)),
                None => {
                    *is_whole = false;
                    english.into()
                }
            };
        };
        let fill = |(slot, text): (&'static str, &str)| match slot {
            "why" | "what" | "run" => (slot, Slot::Word(self.translate_parts(text, is_whole))),
            _ if text == "1" => (slot, Slot::Number(1)),
            _ => (slot, Slot::Word(text.into())),
        };
        self.render(&Phrase { name, slots: slots.into_iter().map(fill).collect() })
    }
}

/// Returns what is in each slot if a text fits a phrase, and `None` if it doesn't.
fn capture_slots<'a>(parts: &'static [Part], mut rest: &'a str) -> Option<Vec<(&'static str, &'a str)>> {
    let mut slots = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        match part {
            Part::Text(text) => rest = rest.strip_prefix(text.as_str())?,
            Part::Choice { .. } => return None,
            Part::Slot(name) => {
                let end = match &parts[at + 1..] {
                    [Part::Text(last)] => rest.strip_suffix(last.as_str())?.len(),
                    [Part::Text(next), ..] => rest.find(next.as_str())?,
                    _ => rest.len(),
                };
                let (value, after) = rest.split_at(end);
                if value.is_empty() || name.len() == 1 && value.contains(' ') {
                    return None;
                }
                slots.push((name.as_str(), value));
                rest = after;
            }
        }
    }
    rest.is_empty().then_some(slots)
}
