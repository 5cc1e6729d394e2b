//! A drop-down list that shows the value in force, also after a typed change or a refused choice.
//!
//! A plain `<select>` doesn't: once the user has chosen an option, browsers ignore the attribute `selected`.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The value and the label of each option.
    pub options: Vec<(String, String)>,
    /// The value in force. If no option has it, it becomes the first option.
    pub value: String,
    /// Receives the value that the user has chosen.
    pub on_choose: Callback<String>,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The name for screen readers; `None` if the list has a `<label>`.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub disabled: bool,
}

/// Returns options whose labels are their values.
pub(crate) fn list_options<T: ToString>(values: impl IntoIterator<Item = T>) -> Vec<(String, String)> {
    values.into_iter().map(|value| (value.to_string(), value.to_string())).collect()
}

#[component]
pub(crate) fn DropDown(Props { options, value, on_choose, class, id, label, disabled }: &Props) -> Html {
    let node = use_node_ref();
    let choice_count = use_state(|| 0_usize);
    // Setting the value after every render would disturb a user who is browsing the open list while the run plays.
    use_effect_with((node.clone(), value.clone(), options.clone(), *choice_count), |(node, value, ..)| {
        node.cast::<HtmlSelectElement>().iter().for_each(|list| list.set_value(value));
    });
    let on_choose = on_choose.clone();
    let onchange = move |event: Event| {
        on_choose.emit(event.target_unchecked_into::<HtmlSelectElement>().value());
        choice_count.set(*choice_count + 1);
    };
    let unlisted = options.iter().all(|(it, _)| it != value).then(|| (value.clone(), value.clone()));
    let draw = |(it, label): &(String, String)| {
        html! { <option key={it.as_str()} value={it.clone()} selected={it == value}>{ label }</option> }
    };
    html! {
        <select ref={node} class={class.clone()} id={id.clone()} aria-label={label.clone()} disabled={*disabled} {onchange}>
            { for unlisted.iter().chain(options).map(draw) }
        </select>
    }
}
