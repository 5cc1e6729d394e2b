//! A banner that reports a change to the whole run, such as a new branch.

use crate::model::action::Action;

/// A message with an optional button.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    pub text: String,
    /// The button's label and message.
    pub offer: Option<(&'static str, Action)>,
}

impl Notice {
    /// Creates a notice with a button.
    pub fn new(text: String, word: &'static str, msg: Action) -> Notice {
        Notice { text, offer: Some((word, msg)) }
    }
}
