//! Palette items that explain a word of the course's glossary.

use crate::features::lessons::state::LoadState;
use crate::features::search::state::Item;
use crate::lesson::html::plain_text;
use crate::model::action::{Action, PageAction};
use crate::model::page::Page;
use crate::words::language::phrase;

/// Returns an item for each glossary entry, with the definition as the item's hint; empty until the glossary has
/// loaded.
pub(super) fn all(page: &Page) -> Vec<Item> {
    let LoadState::Here(glossary) = page.visitor.course.glossary() else { return Vec::new() };
    let item = |(title, html): &(String, String)| {
        let (name, text) = (phrase!("palette.glossary", word = title.clone()).to_string(), plain_text(html));
        let define = Action::Page(PageAction::Define(
            phrase!("palette.definition", word = title.clone(), text = text.clone()).to_string(),
        ));
        Item::new(phrase!("message.group_help").text(), name, text, define)
    };
    glossary.values().map(item).collect()
}
