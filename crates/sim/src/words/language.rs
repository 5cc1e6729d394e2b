//! Translation. A language is a text file of named phrases with slots.
//!
//! ```text
//! # a comment
//! vote.granted = {s} votes for {to} in term {term}.
//! count.entries = {n} {n:entry|entries}
//! ```
//!
//! The code builds a [`Phrase`] from a name and slot values, and a [`Language`] renders it. A slot holds a
//! word, a number, a list or another phrase. `{n:entry|entries}` chooses singular or plural by the number in
//! `n`.
//!
//! A test ensures that English is complete. A translation may leave phrases out, which then appear in
//! English, but it may only use names and slots that English has.

pub mod current;
mod english;
mod everyday;
mod paper;
mod rule_names;
mod tables;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write};
use std::sync::LazyLock;

use crate::raft::rules::Rule;

pub use english::{NEEDS_ENGLISH, supply_english};
pub use rule_names::name_rule;
pub use tables::TableText;
pub(crate) use tables::translate_row;

/// A message that has not been rendered in a language yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// The key in the language files.
    pub name: &'static str,
    /// The name and value of each slot.
    pub slots: Vec<(&'static str, Slot)>,
}

/// The value of a slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    /// Text that is never translated, such as a server's name or a command.
    Word(String),
    /// A number, which can also choose between singular and plural.
    Number(u64),
    /// Items that are joined with commas and "and".
    List(Vec<String>),
    /// The text of a rule.
    Rule(Rule),
    Phrase(Phrase),
}

/// Builds a [`Phrase`]: `phrase!("vote.granted", s = server, term = term)`.
#[macro_export]
macro_rules! phrase {
    ($name:literal $(, $slot:ident = $value:expr)* $(,)?) => {
        $crate::words::language::Phrase {
            name: $name,
            slots: vec![$((stringify!($slot), $crate::words::language::Slot::from($value))),*],
        }
    };
}
pub use phrase;

/// The phrases of one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Language {
    phrases: BTreeMap<String, Vec<Part>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Text(String),
    Slot(String),
    Choice { slot: String, one: String, many: String },
}

/// An error in a language file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line number, starting at 1.
    pub line: usize,
    pub message: String,
}

/// The beginning of the names of the scenarios' phrases.
const SCENARIO_PREFIX: &str = "scenario.";
/// The same for the captions of situations, which a first visit doesn't load.
const SITUATION_PREFIX: &str = "situation.";

// English is in four files. The page loads and parses each only when something asks for one of its phrases.
static ENGLISH: LazyLock<Language> = LazyLock::new(|| english::FIRST.parse());
static STAGE_ENGLISH: LazyLock<Language> = LazyLock::new(|| english::STAGE.parse());
static LATER_ENGLISH: LazyLock<Language> = LazyLock::new(|| english::LATER.parse());
static STORE_ENGLISH: LazyLock<Language> = LazyLock::new(|| english::STORE.parse());

impl Language {
    /// Returns English, which has every phrase.
    pub fn english() -> &'static Language {
        &ENGLISH
    }

    /// Parses a translation.
    ///
    /// # Errors
    /// If a line is malformed, or uses a phrase or slot that English does not have.
    pub fn translation(text: &str) -> Result<Language, ParseError> {
        let language = Language::read(text)?;
        for (line, name, _) in phrase_lines(text) {
            let name = name.unwrap_or_default();
            // A twin (`paper.NAME`, a phrase in the paper's words) is checked against the everyday phrase `NAME`,
            // because a translation may have a twin that English no longer has.
            let everyday = name.strip_prefix(paper::PREFIX).unwrap_or(name);
            let Some(known) = ENGLISH.parts(everyday).map(slot_names) else {
                match TableText::all().any(|text| text.entry().0 == name) {
                    true => continue,
                    false => return error_at(line, format!("English has no phrase {name}")),
                }
            };
            if let Some(slot) = slot_names(&language.phrases[name]).difference(&known).next() {
                let known: Vec<&str> = known.iter().copied().collect();
                return error_at(line, format!("{name} has no slot {slot}, only {}", known.join(", ")));
            }
        }
        Ok(language)
    }

    fn read(text: &str) -> Result<Language, ParseError> {
        let mut phrases = BTreeMap::new();
        for (line, name, template) in phrase_lines(text) {
            let Some(name) = name else { return error_at(line, "expected: name = phrase".into()) };
            let parts = parse_template(template).map_err(|message| ParseError { line, message })?;
            if phrases.insert(name.to_string(), parts).is_some() {
                return error_at(line, format!("{name} is defined twice"));
            }
        }
        Ok(Language { phrases })
    }

    /// Iterates over the names of the language's phrases.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let later = (*self == *ENGLISH)
            .then(|| [&*STAGE_ENGLISH, &*LATER_ENGLISH, &*STORE_ENGLISH])
            .into_iter()
            .flatten();
        std::iter::once(self).chain(later).flat_map(|file| file.phrases.keys()).map(String::as_str)
    }

    /// Returns the parts of a phrase, in English if this language lacks it.
    fn parts(&self, name: &str) -> Option<&[Part]> {
        self.parts_in_words(name, current::has_paper_words())
    }

    fn parts_in_words(&self, name: &str, has_paper_words: bool) -> Option<&[Part]> {
        let twin = has_paper_words.then(|| self.twin_of(name)).flatten();
        let early = twin.or_else(|| self.phrases.get(name)).or_else(|| ENGLISH.phrases.get(name));
        early.or_else(|| stage_parts(name)).map(Vec::as_slice)
    }

    /// Renders a phrase, falling back on English if this language lacks it.
    pub fn render(&self, phrase: &Phrase) -> String {
        self.render_in_words(phrase, current::has_paper_words())
    }

    /// Renders a phrase in the paper's words if `has_paper_words` is set, and otherwise in everyday words. It ignores
    /// which of the two wordings the page has selected.
    pub fn render_in_words(&self, phrase: &Phrase, has_paper_words: bool) -> String {
        let mut rendered = String::new();
        for part in self.parts_in_words(phrase.name, has_paper_words).unwrap_or_default() {
            match part {
                Part::Text(text) => append(&mut rendered, text),
                Part::Slot(name) => {
                    append(&mut rendered, &self.render_slot(phrase.slot(name), has_paper_words))
                }
                Part::Choice { slot, one, many } => {
                    rendered.push_str(if phrase.slot(slot) == Some(&Slot::Number(1)) { one } else { many });
                }
            }
        }
        rendered
    }

    /// Translates a scenario's title, description or note, or a lesson's note. Any other text is returned as it is.
    ///
    /// Runs and links store a note as English text, so that is what a phrase is found by.
    pub(crate) fn translate_scenario<'a>(&'a self, english: &'a str) -> &'a str {
        let name = LATER_ENGLISH.find_name(SCENARIO_PREFIX, english).unwrap_or_else(|| caption_name(english));
        match self.parts(&name) {
            Some([Part::Text(text)]) => text,
            _ => english,
        }
    }

    /// Returns the name of the phrase that begins with `prefix` and has exactly this text.
    fn find_name(&self, prefix: &str, wanted: &str) -> Option<String> {
        let later = self.phrases.range(prefix.to_string()..);
        let mut phrases = later.take_while(|(name, _)| name.starts_with(prefix));
        let found = phrases.find(|(_, parts)| matches!(&parts[..], [Part::Text(text)] if text == wanted));
        found.map(|(name, _)| name.clone())
    }

    fn render_slot(&self, slot: Option<&Slot>, has_paper_words: bool) -> String {
        match slot {
            Some(Slot::Word(word)) => word.clone(),
            Some(Slot::Number(number)) => number.to_string(),
            Some(Slot::List(names)) => self.list(names),
            Some(Slot::Rule(rule)) => self.table_text(TableText::Rule(*rule)).into(),
            Some(Slot::Phrase(phrase)) => self.render_in_words(phrase, has_paper_words),
            None => String::new(),
        }
    }

    /// Joins names: `S1`, `S1 and S2`, `S1, S2 and S3`, or `nobody` if there are none.
    fn list(&self, names: &[String]) -> String {
        match names {
            [] => self.render(&phrase!("list.nobody")),
            [only] => only.clone(),
            [before @ .., last] => {
                let join = |before, next| self.render(&phrase!("list.comma", before = before, next = next));
                let before = before.iter().cloned().reduce(join).unwrap_or_default();
                self.render(&phrase!("list.and", before = before, last = last))
            }
        }
    }
}

/// Appends a part of a phrase, dropping a space between two Chinese characters. The space is meant for names like S1.
fn append(text: &mut String, mut part: &str) {
    let is_chinese = |it: char| ('\u{4e00}'..='\u{9fff}').contains(&it);
    let (before, after) = (text.strip_suffix(' ').unwrap_or(text), part.strip_prefix(' ').unwrap_or(part));
    if before.ends_with(is_chinese) && after.starts_with(is_chinese) {
        text.truncate(before.len());
        part = after;
    }
    text.push_str(part);
}

impl Phrase {
    /// Returns the text of a phrase that has no slots, in the current language.
    pub fn text(&self) -> &'static str {
        match Language::current().parts(self.name) {
            Some([Part::Text(text)]) => text,
            _ => "",
        }
    }

    /// Renders the phrase in English, whatever the current language is.
    pub fn in_english(&self) -> String {
        Language::english().render_in_words(self, false)
    }

    fn slot(&self, name: &str) -> Option<&Slot> {
        self.slots.iter().find(|(known, _)| *known == name).map(|(_, slot)| slot)
    }
}

/// Wraps a text that has no translation, for a place that needs a phrase.
pub fn verbatim(text: &str) -> Phrase {
    phrase!("verbatim", text = text)
}

/// Returns a scenario's title, description or note in the current language, and any other text as it is.
pub fn scenario_text(english: &str) -> &str {
    let is_changed = current::translation().is_some() || current::has_paper_words();
    if is_changed { Language::current().translate_scenario(english) } else { english }
}

/// Returns the name of the phrase for a caption of a situation or a lesson.
fn caption_name(english: &str) -> String {
    LATER_ENGLISH.find_name(SITUATION_PREFIX, english).unwrap_or_else(|| note_name(english))
}

/// Returns the name under which the page finds the translation of a note in a lesson's script.
pub fn note_name(english: &str) -> String {
    format!("note.{}", english.replace('=', "").trim())
}

fn stage_parts(name: &str) -> Option<&'static Vec<Part>> {
    STAGE_ENGLISH.phrases.get(name).or_else(|| later_parts(name))
}

fn later_parts(name: &str) -> Option<&'static Vec<Part>> {
    LATER_ENGLISH
        .phrases
        .get(name)
        .or_else(|| paper::twin_named(name))
        .or_else(|| STORE_ENGLISH.phrases.get(name))
}

/// Returns the name and the English of everything that a language's `phrases.txt` may translate.
pub fn english_phrases() -> Vec<(String, String)> {
    let files = [english::FIRST, english::STAGE, english::LATER, english::STORE, english::PAPER]
        .map(english::File::text);
    let lines = files.iter().flat_map(|text| phrase_lines(text));
    lines
        .map(|(_, name, text)| (name.unwrap_or_default().into(), text.into()))
        .chain(TableText::all().map(TableText::entry).map(|(key, english)| (key, english.into())))
        .collect()
}

fn error_at<T>(line: usize, message: String) -> Result<T, ParseError> {
    Err(ParseError { line, message })
}

/// Yields the line number, name and template of each phrase. The name is `None` if the line has no `=`.
fn phrase_lines(text: &str) -> impl Iterator<Item = (usize, Option<&str>, &str)> {
    let lines = text.lines().enumerate().map(|(index, line)| (index + 1, line.trim()));
    let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    lines.map(|(number, line)| match line.split_once(" =") {
        Some((name, template)) => (number, Some(name.trim()), template.trim()),
        None => (number, None, line),
    })
}

fn parse_template(template: &str) -> Result<Vec<Part>, String> {
    let mut parts = Vec::new();
    let mut rest = template;
    while let Some(open) = rest.find('{') {
        let close = rest[open..].find('}').ok_or("a { without its }")? + open;
        if open > 0 {
            parts.push(Part::Text(rest[..open].into()));
        }
        parts.push(parse_slot(&rest[open + 1..close])?);
        rest = &rest[close + 1..];
    }
    if !rest.is_empty() {
        parts.push(Part::Text(rest.into()));
    }
    Ok(parts)
}

/// Parses the text between braces: `term`, or `n:entry|entries`.
fn parse_slot(inside: &str) -> Result<Part, String> {
    let (name, forms) = inside.split_once(':').map_or((inside, None), |(name, forms)| (name, Some(forms)));
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_') {
        return Err(format!("{{{inside}}} is not a slot: expected {{name}} or {{name:one|many}}"));
    }
    match forms.map(|forms| forms.split_once('|')) {
        None => Ok(Part::Slot(name.into())),
        Some(Some((one, many))) => Ok(Part::Choice { slot: name.into(), one: one.into(), many: many.into() }),
        Some(None) => Err(format!("{{{inside}}} lacks its second form: expected {{{name}:one|many}}")),
    }
}

fn slot_names(parts: &[Part]) -> BTreeSet<&str> {
    let names = parts.iter().filter_map(|part| match part {
        Part::Text(_) => None,
        Part::Slot(slot) | Part::Choice { slot, .. } => Some(slot.as_str()),
    });
    names.collect()
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

impl std::error::Error for ParseError {}

/// Renders the phrase in the current language.
impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Language::current().render(self))
    }
}

/// Converts types that print the same in every language to [`Slot::Word`].
macro_rules! words {
    ($($word:ty),*) => { $(impl From<$word> for Slot {
        fn from(word: $word) -> Slot {
            let mut text = String::new();
            let _ = write!(text, "{word}");
            Slot::Word(text)
        }
    })* };
}

words!(&str, &String, crate::raft::ServerId, crate::raft::Term, crate::raft::Index);
words!(crate::sim::statement::ClientId, crate::sim::statement::Party, crate::sim::packet::MessageId);
words!(&crate::store::WatchTarget, &crate::store::KeyChange);

impl From<&crate::store::Command> for Slot {
    fn from(command: &crate::store::Command) -> Slot {
        Slot::Word(crate::store::shown::command(command))
    }
}

impl From<&crate::store::Response> for Slot {
    fn from(response: &crate::store::Response) -> Slot {
        Slot::Word(crate::store::shown::response(response))
    }
}

macro_rules! numbers {
    ($($number:ty),*) => { $(impl From<$number> for Slot {
        fn from(number: $number) -> Slot {
            Slot::Number(number as u64)
        }
    })* };
}

numbers!(u32, u64, usize);

impl From<String> for Slot {
    fn from(word: String) -> Slot {
        Slot::Word(word)
    }
}

impl From<Rule> for Slot {
    fn from(rule: Rule) -> Slot {
        Slot::Rule(rule)
    }
}

impl From<Phrase> for Slot {
    fn from(phrase: Phrase) -> Slot {
        Slot::Phrase(phrase)
    }
}

impl From<crate::store::phrase::Phrase> for Phrase {
    fn from(phrase: crate::store::phrase::Phrase) -> Phrase {
        let convert = |slot| match slot {
            // A translation may choose the singular by it.
            crate::store::phrase::Slot::Word(word) if word == "1" => Slot::Number(1),
            crate::store::phrase::Slot::Word(word) => Slot::Word(word),
            crate::store::phrase::Slot::Phrase(phrase) => Slot::Phrase(phrase.into()),
        };
        Phrase {
            name: phrase.name,
            slots: phrase.slots.into_iter().map(|(name, slot)| (name, convert(slot))).collect(),
        }
    }
}

impl Slot {
    /// Creates a list from the printed items.
    pub fn list<T: fmt::Display>(items: impl IntoIterator<Item = T>) -> Slot {
        Slot::List(items.into_iter().map(|item| item.to_string()).collect())
    }
}

#[cfg(test)]
mod tests;
