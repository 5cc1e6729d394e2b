//! The state of the command palette.

use crate::model::action::Action;

/// The palette's query and results.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Palette {
    pub(super) query: String,
    /// The matches, best first.
    pub(super) shown: Vec<Item>,
    /// Index of the selected match.
    pub(super) chosen: usize,
    /// All items, before filtering.
    pub(super) all: Vec<Item>,
}

impl Palette {
    pub fn query(&self) -> &str {
        &self.query
    }

    pub fn shown(&self) -> &[Item] {
        &self.shown
    }

    pub fn chosen(&self) -> usize {
        self.chosen
    }

    #[cfg(test)]
    pub(crate) fn all(&self) -> &[Item] {
        &self.all
    }

    /// Creates a palette that offers only this item.
    #[cfg(test)]
    pub(crate) fn of_item(item: Item) -> Palette {
        Palette { shown: vec![item], ..Palette::default() }
    }
}

/// An action in the palette.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub name: String,
    /// Secondary text, such as the equivalent statement.
    pub hint: String,
    /// The category shown next to the item.
    pub group: &'static str,
    /// The item's keyboard shortcuts.
    pub keys: Vec<String>,
    /// The message sent when the item is chosen.
    pub does: Action,
}

impl Item {
    /// Creates an item without a shortcut.
    pub fn new(group: &'static str, name: impl Into<String>, hint: impl Into<String>, does: Action) -> Item {
        Item { name: name.into(), hint: hint.into(), group, keys: Vec::new(), does }
    }
}
