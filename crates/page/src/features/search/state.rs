//! The state of the command palette.

use crate::model::action::Action;

/// The palette's query and results.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Palette {
    pub query: String,
    /// The matches, best first.
    pub shown: Vec<Item>,
    /// Index of the selected match.
    pub chosen: usize,
    /// All items, before filtering.
    pub all: Vec<Item>,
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
