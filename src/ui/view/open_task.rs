//! Keeps the controls of the tools from offering a statement that the open task would refuse.

use std::rc::Rc;

use yew::prelude::*;

use crate::script::{Line, parse_line};
use crate::sim::statement::Statement;
use crate::ui::state::model::Model;
use crate::ui::state::model::action::{Action, Command};
use crate::ui::state::model::lesson::LessonState;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::ui::view::drop_down::DropDown;

/// The open task, whose limits apply to the controls of the tools; `None` outside tasks and on slides.
#[derive(Clone, Default)]
pub(crate) struct OpenTask(Option<Rc<LessonState>>);

impl OpenTask {
    /// On a slide, an action that the task forbids begins a "what if".
    pub fn of(model: &Model) -> OpenTask {
        let is_open = model.lesson.is_staged() && model.lesson.task().is_some() && !model.screen.present;
        OpenTask(is_open.then(|| model.lesson.clone()))
    }

    /// Returns whether the task forbids any statement.
    pub fn has_limits(&self) -> bool {
        self.0.as_ref().is_some_and(|learning| learning.has_limits())
    }

    /// Returns whether the learner is still looking for the task's solution.
    pub fn is_unsolved(&self) -> bool {
        self.0.as_ref().is_some_and(|learning| learning.unsolved_task().is_some())
    }

    pub fn allows(&self, statement: &Statement) -> bool {
        self.0.as_ref().is_none_or(|learning| learning.check_allowed(statement).is_ok())
    }

    /// Returns whether the task allows the statement that `msg` runs, or types into the console.
    fn allows_message(&self, msg: &Action) -> bool {
        if let Action::Command(Command::Say(statement)) = msg {
            return self.allows(statement);
        }
        if let Action::Command(Command::Try(line)) = msg
            && let Ok(Some(Line::Act(statement))) = parse_line(line)
        {
            return self.allows(&statement);
        }
        true
    }
}

impl PartialEq for OpenTask {
    fn eq(&self, other: &OpenTask) -> bool {
        self.0.as_ref().map(Rc::as_ptr) == other.0.as_ref().map(Rc::as_ptr)
    }
}

/// Returns the open task, and draws the calling component again when the task changes.
#[hook]
pub(crate) fn use_open_task() -> OpenTask {
    use_context::<OpenTask>().unwrap_or_default()
}

#[derive(Properties, PartialEq)]
pub(crate) struct ButtonProps {
    /// A [`Command::Say`] or a [`Command::Try`].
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
    #[prop_or(true)]
    pub is_enabled: bool,
}

/// Draws a button that runs a statement. It is disabled while the open task forbids that statement.
#[component]
pub(crate) fn StatementButton(props: &ButtonProps) -> Html {
    let is_allowed = use_open_task().allows_message(&props.msg);
    let onclick = send_on_click(props.msg.clone(), &props.send);
    html! {
        <button class={props.class.clone()} title={props.title.clone()} aria-label={props.label.clone()}
            aria-pressed={props.is_pressed.map(|it| it.to_string())} disabled={!(props.is_enabled && is_allowed)} {onclick}>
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

/// Draws a drop-down list whose options run statements. It has only the value in force and the options that the open
/// task allows, and is disabled if the task allows none.
#[component]
pub(crate) fn StatementList(ListProps { options: all, value, send, id }: &ListProps) -> Html {
    let task = use_open_task();
    let mut options = Vec::new();
    let mut disabled = true;
    for option in all {
        let is_allowed = task.allows(&option.statement);
        disabled &= !is_allowed;
        if is_allowed || option.value == *value {
            options.push((option.value.clone(), option.label.clone()));
        }
    }
    let all = all.clone();
    let send = send.clone();
    let on_choose = Callback::from(move |value: String| {
        if let Some(chosen) = all.iter().find(|option| option.value == value) {
            send.emit(Command::Say(chosen.statement.clone()).into());
        }
    });
    html! { <DropDown class="btn" id={id.clone()} {options} value={value.clone()} {disabled} {on_choose} /> }
}
