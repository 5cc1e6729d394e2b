//! A field for a name or a number that is taken only on Enter, or when the field is left.
//!
//! Yew writes a field's `value` at each render, and a playing run renders all the time. That would erase what is being typed.

use web_sys::HtmlInputElement;
use yew::prelude::*;

const MAX_NAME_CHARS: &str = "60";

#[derive(Clone, PartialEq)]
pub(crate) enum FieldKind {
    Name,
    /// A number from 0 on, which may have decimals.
    Amount,
    /// A whole number from 1 up to this one.
    Count(u64),
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub kind: FieldKind,
    /// The value in force.
    pub value: String,
    pub onchange: Callback<Event>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub is_disabled: bool,
}

#[component]
pub(crate) fn ValueField(Props { kind, value, onchange, id, label, is_disabled }: &Props) -> Html {
    let typed = use_mut_ref(|| None::<String>);
    let value = typed.borrow().clone().unwrap_or_else(|| value.clone());
    let oninput = {
        let typed = typed.clone();
        move |event: InputEvent| {
            _ = typed.replace(Some(event.target_unchecked_into::<HtmlInputElement>().value()))
        }
    };
    let onblur = {
        let typed = typed.clone();
        move |_| _ = typed.take()
    };
    let onchange = onchange.reform(move |event: Event| {
        typed.take();
        event
    });
    let (input_type, maxlength, min, max, step) = match kind {
        FieldKind::Name => ("text", Some(MAX_NAME_CHARS), None, None, None),
        FieldKind::Amount => ("number", None, Some("0"), None, Some("any")),
        FieldKind::Count(max) => ("number", None, Some("1"), Some(max.to_string()), Some("1")),
    };
    html! {
        <input type={input_type} id={id.clone()} aria-label={label.clone()} disabled={*is_disabled} autocomplete="off"
            {maxlength} {min} {max} {step} {value} {oninput} {onblur} {onchange} />
    }
}
