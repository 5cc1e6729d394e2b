//! The controls with which a lecturer changes both compared clusters: the command field, and the menu of a pressed part.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::recording::link::locks::Lock;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::compare::state::{RunComparison, WhatIfAction};
use crate::ui::state::features::stage::menu;
use crate::ui::state::features::story::action::StoryAction;
use crate::ui::state::model::action::{Action, RingAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::ui::view::stage::menu::PressMenu;
use crate::words::language::phrase;

/// Draws the way back from a "what if", the command field, and why the latest action was refused.
pub(crate) fn draw_bar(page: &Page, send: &Callback<Msg>) -> Html {
    let Some(both) = page.comparison_shown() else { return Html::default() };
    let actions = both.what_if.as_ref().map_or(0, |what_if| what_if.actions.len());
    html! {
        <>
            if actions > 0 { { button("btn", phrase!("compare.resume").text(), Action::Story(StoryAction::Resume), send) } }
            if !page.visitor.locks.has(Lock::Console) { <CommandField {actions} send={send.clone()} /> }
            if !both.refusal.is_empty() { <p role="alert">{ sentence(&both.refusal) }</p> }
        </>
    }
}

/// Draws the line that says what has been changed, and what comes next.
pub(crate) fn draw_status(page: &Page) -> Html {
    let status = page.comparison_shown().and_then(RunComparison::describe_what_if);
    html! { if let Some(text) = status { <p class="what-if" role="status">{ sentence(&text) }</p> } }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    /// The number of accepted actions. The field is emptied when it changes, so a mistake stays to be corrected.
    actions: usize,
    send: Callback<Msg>,
}

#[component]
fn CommandField(FieldProps { actions, send }: &FieldProps) -> Html {
    let field = use_node_ref();
    use_effect_with((field.clone(), *actions), |(field, _)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value("");
        }
    });
    let typed = field.clone();
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        WhatIfAction::Submit(typed.cast::<HtmlInputElement>().map(|it| it.value()).unwrap_or_default()).into()
    });
    let label = phrase!("compare.command").text();
    html! {
        <form {onsubmit}>
            <input ref={field} type="text" aria-label={label} placeholder={label} autocomplete="off" autocapitalize="off" spellcheck="false" />
        </form>
    }
}

/// Draws the menu of what was pressed, if something was.
pub(super) fn draw_menu(both: &RunComparison, send: &Callback<Msg>) -> Option<Html> {
    let pressed = both.pressed?;
    let cluster = &both.players[pressed.side].checked().cluster;
    let menu = menu::of_part(cluster, pressed.subject)?;
    let send = send.reform(move |msg| match msg {
        Msg::Action(Action::Command(Command::Offered(lines))) => {
            WhatIfAction::Run(pressed.side, lines).into()
        }
        Msg::Action(Action::Ring(RingAction::ExpandMenu(expands))) => {
            WhatIfAction::ExpandMenu(expands).into()
        }
        // The menu's only other button closes it.
        _ => WhatIfAction::CloseMenu.into(),
    });
    Some(
        html! { <PressMenu {menu} servers={cluster.machines.len()} is_expanded={pressed.is_expanded} side={pressed.side} {send} /> },
    )
}
