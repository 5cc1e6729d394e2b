//! The sentences of the store's errors. Each has a key, by which the page finds its translation.

use std::fmt;

/// The English of all phrases, as lines such as `key = text with a {slot}`.
pub const ENGLISH: &str = include_str!("english.txt");

/// A sentence of [`ENGLISH`] with the values of its slots. It prints in English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub name: &'static str,
    pub slots: Vec<(&'static str, Slot)>,
}

/// The value of a slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    /// Text that is never translated.
    Word(String),
    Phrase(Phrase),
}

/// Builds a [`Phrase`]: `phrase!("message.no_colon", w = word)`.
macro_rules! phrase {
    ($name:literal $(, $slot:ident = $value:expr)* $(,)?) => {
        $crate::store::phrase::Phrase {
            name: $name,
            slots: vec![$((stringify!($slot), $crate::store::phrase::Slot::from($value))),*],
        }
    };
}
pub(super) use phrase;

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let template = ENGLISH.lines().find_map(|line| line.strip_prefix(self.name)?.strip_prefix(" = "));
        for part in template.unwrap_or_default().split_inclusive('}') {
            let (text, name) = part.split_once('{').unwrap_or((part, ""));
            f.write_str(text)?;
            match self.slots.iter().find(|(known, _)| Some(*known) == name.strip_suffix('}')) {
                Some((_, Slot::Word(word))) => f.write_str(word)?,
                Some((_, Slot::Phrase(phrase))) => write!(f, "{phrase}")?,
                None => {}
            }
        }
        Ok(())
    }
}

impl From<&str> for Slot {
    fn from(word: &str) -> Slot {
        Slot::Word(word.into())
    }
}

impl From<String> for Slot {
    fn from(word: String) -> Slot {
        Slot::Word(word)
    }
}

impl From<Phrase> for Slot {
    fn from(phrase: Phrase) -> Slot {
        Slot::Phrase(phrase)
    }
}
