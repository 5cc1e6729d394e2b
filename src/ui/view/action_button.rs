//! Controls that ask the [`Policy`] whether their action is allowed.

use yew::prelude::*;

use crate::sim::statement::Statement;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::policy::Policy;
use crate::ui::view::button::send_on_click;
use crate::ui::view::drop_down::DropDown;

/// Returns the policy, and draws the calling component again when it changes.
#[hook]
pub(crate) fn use_policy() -> Policy {
    use_context::<Policy>().unwrap_or_default()
}

#[derive(Properties, PartialEq)]
pub(crate) struct ButtonProps {
    pub msg: Action,
    pub send: Callback<Msg>,
    pub children: Html,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The name for screen readers; `None` if it is the button's text.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The state of a toggle; `None` for an ordinary button.
    #[prop_or_default]
    pub is_pressed: Option<bool>,
    /// Whether what the button unfolds is open; `None` for an ordinary button.
    #[prop_or_default]
    pub is_expanded: Option<bool>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub autofocus: bool,
    /// The value of the attribute `data-opens`, if the button has it.
    #[prop_or_default]
    pub opens: Option<AttrValue>,
    #[prop_or(true)]
    pub is_enabled: bool,
}

/// Draws a button. It is disabled while its action would be refused.
#[component]
pub(crate) fn ActionButton(props: &ButtonProps) -> Html {
    let is_allowed = use_policy().allows(&props.msg);
    let onclick = send_on_click(props.msg.clone(), &props.send);
    html! {
        <button type="button" id={props.id.clone()} class={props.class.clone()} title={props.title.clone()} aria-label={props.label.clone()} data-opens={props.opens.clone()}
            aria-pressed={props.is_pressed.map(|it| it.to_string())} aria-expanded={props.is_expanded.map(|it| it.to_string())}
            autofocus={props.autofocus} disabled={!(props.is_enabled && is_allowed)} {onclick}>
            { props.children.clone() }
        </button>
    }
}

/// An option of a [`StatementList`].
#[derive(Clone, PartialEq)]
pub(crate) struct StatementOption {
    pub value: String,
    pub label: String,
    pub statement: Statement,
}

#[derive(Properties, PartialEq)]
pub(crate) struct ListProps {
    pub options: Vec<StatementOption>,
    /// The value in force.
    pub value: String,
    pub send: Callback<Msg>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
}

/// Draws a drop-down list whose options run statements. It has only the value in force and the options that are
/// allowed, and is disabled if none is.
#[component]
pub(crate) fn StatementList(ListProps { options: all, value, send, id }: &ListProps) -> Html {
    let policy = use_policy();
    let mut options = Vec::new();
    let mut disabled = true;
    for option in all {
        let is_allowed = policy.allows_statement(&option.statement);
        disabled &= !is_allowed;
        if is_allowed || option.value == *value {
            options.push((option.value.clone(), option.label.clone()));
        }
    }
    let all = all.clone();
    let send = send.clone();
    let on_choose = Callback::from(move |value: String| {
        if let Some(chosen) = all.iter().find(|option| option.value == value) {
            send.emit(Command::Pressed(chosen.statement.clone()).into());
        }
    });
    html! { <DropDown class="btn" id={id.clone()} {options} value={value.clone()} {disabled} {on_choose} /> }
}
