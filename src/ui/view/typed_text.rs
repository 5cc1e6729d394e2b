//! Keeps the half-typed text of a field in the tab's storage, so that it comes back after a reload.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser::storage;

/// The unfinished text of one field.
#[derive(Clone, PartialEq)]
pub(crate) struct TypedText {
    key: String,
}

impl TypedText {
    pub fn of(field_name: &str) -> TypedText {
        TypedText { key: format!("typed.{field_name}") }
    }

    /// Fills a field with its unfinished text, or with `initial` if it has none.
    pub fn restore(&self, field: &NodeRef, initial: &str) {
        let typed = storage::get_in_tab(&self.key).filter(|text| !text.is_empty());
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value(typed.as_deref().unwrap_or(initial));
        }
    }

    /// Returns the handler of the field's `input` event.
    pub fn record(&self) -> Callback<InputEvent> {
        let key = self.key.clone();
        Callback::from(move |event: InputEvent| {
            storage::set_in_tab(&key, &event.target_unchecked_into::<HtmlInputElement>().value());
        })
    }

    pub fn forget(&self) {
        storage::set_in_tab(&self.key, "");
    }
}
