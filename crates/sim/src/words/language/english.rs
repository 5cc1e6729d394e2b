//! The files of the English phrases.
//!
//! They are compiled in, except in the development page. That page fetches them, so a changed label needs no compiling.

use std::borrow::Cow;
use std::sync::OnceLock;

use super::Language;

/// Whether the program must call [`supply_english`] before it renders a phrase.
///
/// The page's development build and its release have the same features, so only their profiles can tell them apart. Of our
/// profiles, only `page` gives this crate debug assertions.
pub const NEEDS_ENGLISH: bool = cfg!(all(feature = "page", debug_assertions));

static READ_FILE: OnceLock<fn(&str) -> String> = OnceLock::new();

// Cargo compiles a crate again whenever an included file changes, even if the text goes unused.
#[cfg(all(feature = "page", debug_assertions))]
macro_rules! english_file {
    ($name:literal) => {
        File { name: $name, compiled_text: "" }
    };
}
#[cfg(not(all(feature = "page", debug_assertions)))]
macro_rules! english_file {
    ($name:literal) => {
        File { name: $name, compiled_text: include_str!(concat!("../languages/", $name)) }
    };
}

pub(super) const FIRST: File = english_file!("english-first.txt");
pub(super) const STAGE: File = english_file!("english.txt");
pub(super) const LATER: File = english_file!("english-later.txt");
pub(super) const PAPER: File = english_file!("english-paper.txt");
/// The store prints its errors by itself, so every program has this file compiled in.
pub(super) const STORE: File =
    File { name: "store/english.txt", compiled_text: crate::store::phrase::ENGLISH };

/// Sets the function that returns the text of a file in `words/languages/`, given its name. See [`NEEDS_ENGLISH`].
pub fn supply_english(read_file: fn(&str) -> String) {
    let _ = READ_FILE.set(read_file);
}

#[derive(Clone, Copy)]
pub(super) struct File {
    name: &'static str,
    /// Empty if the program supplies the text.
    compiled_text: &'static str,
}

impl File {
    pub(super) fn text(self) -> Cow<'static, str> {
        match NEEDS_ENGLISH && self.compiled_text.is_empty() {
            true => READ_FILE.get().expect("the page has called `supply_english`")(self.name).into(),
            false => self.compiled_text.into(),
        }
    }

    /// Parses the file. Tests do so too, so only the development page can meet a mistake, which it then shows.
    pub(super) fn parse(self) -> Language {
        Language::read(&self.text()).unwrap_or_else(|mistake| panic!("{}, {mistake}", self.name))
    }
}
