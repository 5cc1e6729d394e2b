//! The buttons for a task's actions. A button that needs a server or a message opens a row of them.

use yew::prelude::*;

use crate::sim::statement::Statement;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::lessons::place::TaskControl;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;

pub(super) const TARGETS_ID: &str = "task-targets";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub controls: Vec<TaskControl>,
    /// Further buttons for the same row.
    pub children: Html,
    pub send: Callback<Msg>,
}

#[component]
pub(super) fn TaskControls(Props { controls, children, send }: &Props) -> Html {
    let open = use_state(|| None::<usize>);
    use_effect_with(*open, |_| {
        scroll_into_view(TARGETS_ID);
    });
    let buttons = controls.iter().enumerate().map(|(position, control)| {
        if let [(name, statements)] = &control.targets[..] && name.is_empty() {
            return statement_button(&control.label, statements, send);
        }
        let is_open = *open == Some(position);
        let setter = open.setter();
        let toggle = move |_| setter.set((!is_open).then_some(position));
        html! {
            <button class="btn" disabled={control.targets.is_empty()} aria-expanded={is_open.to_string()} aria-controls={is_open.then_some(TARGETS_ID)} onclick={toggle}>
                { &control.label }{ OutlineIcon::CHEVRON.view() }
            </button>
        }
    });
    // The targets come after all buttons, so that opening them moves no button of the row.
    let opened = open.and_then(|position| controls.get(position)).filter(|it| !it.targets.is_empty());
    html! {
        <p class="row task-controls">
            <>{ for buttons }</>
            { children.clone() }
            if let Some(control) = opened {
                <span class="row task-targets" id={TARGETS_ID} role="group" aria-label={control.label.clone()}>
                    { for control.targets.iter().map(|(name, statements)| statement_button(name, statements, send)) }
                </span>
            }
        </p>
    }
}

/// Draws a button that runs statements.
pub(super) fn statement_button(label: &str, statements: &[Statement], send: &Callback<Msg>) -> Html {
    let send = send.clone();
    let run = Callback::from(move |msg| {
        if let Msg::Action(Action::Command(Command::Remedy(statements))) = msg {
            statements.into_iter().for_each(|statement| send.emit(Command::Pressed(statement).into()));
        }
    });
    button("btn", label, Command::Remedy(statements.to_vec()).into(), &run)
}
