//! The list of stops of the visitor's own demo. It also has the actions, and each line can be edited.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::state::features::branches::state::BranchAction;
use crate::ui::state::features::demo::editor;
use crate::ui::state::features::demo::editor::Row;
use crate::ui::state::features::demo::state::{DemoAction, Draft};
use crate::ui::state::features::guide::stops::state::{Control, Stop, Stops};
use crate::ui::state::features::story::notes;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::commands::sentence;
use crate::ui::view::guide::narration::draw_control;
use crate::ui::view::header::place::CURRENT_STOP_ID;
use crate::ui::view::typed_text::TypedText;
use crate::words::language::{Phrase, phrase};

/// The same limit as that of the field under *Add caption*.
const MAX_LETTERS: &str = "300";

/// What the list shows.
pub(crate) struct DemoLines {
    rows: Vec<Row>,
    /// The stop that shows how the run ends; `None` if the run ends with a caption.
    ending: Option<Stop<Action>>,
    draft: Option<Draft>,
    can_undo_and_redo: (bool, bool),
    send: Callback<Msg>,
}

impl DemoLines {
    /// Returns the lines of the open demo; `None` if it can't be edited.
    pub fn of(page: &RunPage, stops: &Stops<Action>, send: &Callback<Msg>) -> Option<DemoLines> {
        editor::is_offered(page).then(|| DemoLines {
            rows: editor::list_rows(page.run),
            ending: stops.list.get(notes::in_run(page.run.timeline.player()).count()).cloned(),
            draft: page.run.demo.draft().cloned(),
            can_undo_and_redo: page.run.branches.can_undo_and_redo(),
            send: send.clone(),
        })
    }

    /// Draws the lines. `close` closes the list, after a press has gone to a line.
    pub fn view(&self, close: &Callback<()>) -> Html {
        let mut items = Vec::new();
        for position in 0..=self.rows.len() {
            let row = self.rows.get(position);
            let draft = self.draft.as_ref().filter(|draft| draft.position == position);
            if let Some(draft) = draft {
                let text = row.filter(|_| draft.replaces).map(|row| row.text.clone()).unwrap_or_default();
                let key = format!("draft {position} {}", draft.replaces);
                // A caption keeps its number while it is being reworded.
                let class = classes!("draft", (draft.replaces && draft.is_caption).then_some("is-caption"));
                items.push(html! { <li {key} {class}><LineField draft={draft.clone()} {text} send={self.send.clone()} /></li> });
            }
            if let Some(row) = row.filter(|_| !draft.is_some_and(|draft| draft.replaces)) {
                items.push(self.draw_row(position, row, close));
            }
        }
        if let Some(Stop { title, open, .. }) = &self.ending {
            let onclick = self.go(open.clone(), close);
            let label = phrase!("runs.delete.named", name = title).to_string();
            items.push(html! {
                <li key="ending" class="is-caption">
                    <button class="line" {onclick}><span>{ title }</span></button>
                    <ActionButton class="btn plain" label={label} msg={Action::from(DemoAction::DeleteEnding)} send={self.send.clone()}>{ phrase!("runs.delete").text() }</ActionButton>
                </li>
            });
        }
        let first = Draft { is_caption: true, ..Draft::default() };
        let (can_undo, can_redo) = self.can_undo_and_redo;
        html! {
            <>
                <ol class="demo-lines">{ for items }</ol>
                <div class="row">
                    { button("btn", phrase!("demo.insert_first").text(), DemoAction::Write(Some(first)).into(), &self.send) }
                    { self.draw_step(phrase!("branches.undo"), BranchAction::Undo, can_undo) }
                    { self.draw_step(phrase!("branches.redo"), BranchAction::Redo, can_redo) }
                </div>
            </>
        }
    }

    /// Draws *Undo* or *Redo*. It keeps the focus when it becomes unavailable.
    fn draw_step(&self, label: Phrase, step: BranchAction, is_possible: bool) -> Html {
        let onclick = is_possible.then(|| send_on_click(Action::Branch(step), &self.send));
        html! { <button class="btn" aria-disabled={(!is_possible).then_some("true")} {onclick}>{ label.text() }</button> }
    }

    /// Returns a click handler that closes the list and sends a message.
    fn go(&self, msg: Action, close: &Callback<()>) -> Callback<MouseEvent> {
        let close = close.clone();
        self.send.reform(move |_| {
            close.emit(());
            msg.clone().into()
        })
    }

    fn draw_row(&self, position: usize, row: &Row, close: &Callback<()>) -> Html {
        let Row { text, time, is_caption, is_current, mark, earlier_leader } = row;
        let show = self.go(DemoAction::Show(position).into(), close);
        // A second press on *Insert below* closes the field again.
        let is_inserting = self.draft.as_ref().is_some_and(|it| it.position == position + 1 && !it.replaces);
        let control = |word: Phrase, label: Phrase, msg: DemoAction| {
            html! { <ActionButton class="btn plain" label={label.to_string()} msg={Action::from(msg)} send={self.send.clone()}>{ word.text() }</ActionButton> }
        };
        let reword = Draft { position, is_caption: *is_caption, replaces: true, ..Draft::default() };
        let insert = Draft { position: position + 1, is_caption: !is_caption, ..Draft::default() };
        let class = classes!(
            if *is_caption { "is-caption" } else { "is-action" },
            mark.is_some().then_some("is-marked")
        );
        html! {
            <li key={position} {class}>
                <button class="line" id={is_current.then_some(CURRENT_STOP_ID)} aria-current={is_current.then_some("step")} onclick={show}><span>{ text }</span><small>{ time }</small></button>
                { control(phrase!("demo.reword"), phrase!("demo.reword.named", line = text), DemoAction::Write(Some(reword))) }
                { control(phrase!("demo.insert"), phrase!("demo.insert.named", line = text), DemoAction::Write((!is_inserting).then_some(insert))) }
                { control(phrase!("runs.delete"), phrase!("runs.delete.named", name = text), DemoAction::Delete(position)) }
                if let Some(mark) = mark {
                    <p class="doubt">
                        <span><b aria-hidden="true">{ "⚠\u{fe0e} " }</b>{ sentence(mark) }</span>
                        if let Some(id) = earlier_leader {
                            <ActionButton class="btn" msg={Action::from(DemoAction::KeepWinner(position))} send={self.send.clone()}>{ phrase!("demo.keep_winner", s = *id).to_string() }</ActionButton>
                        }
                        if *is_caption { { button("btn", phrase!("demo.confirm").text(), DemoAction::Confirm(position).into(), &self.send) } }
                    </p>
                }
            </li>
        }
    }
}

/// Draws the button that opens the list, once the run has a caption.
pub(crate) fn edit_button(page: &RunPage, send: &Callback<Msg>) -> Html {
    html! { if editor::can_open(page) { { button("btn plain spare edit-demo", phrase!("demo.reword").text(), DemoAction::Open.into(), send) } } }
}

/// Draws the button that saves a demo from a link, unless the demo is saved already.
pub(crate) fn keep_button(page: &RunPage, send: &Callback<Msg>) -> Html {
    html! { if editor::can_keep(page) { { button("btn keep-demo", phrase!("demo.keep").text(), DemoAction::Keep.into(), send) } } }
}

/// Draws the two ways on from a demo's "what if": keeping it, and *Next*.
pub(crate) fn what_if_buttons(keep: &Control<Action>, send: &Callback<Msg>) -> Html {
    html! {
        <div class="what-if-buttons spare">
            { draw_control("btn", keep, send) }
            { button("btn primary", phrase!("dock.next").text(), Action::GoToStop(Direction::Onward), send) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    draft: Draft,
    /// The text with which the field begins.
    text: String,
    send: Callback<Msg>,
}

/// Draws the field for a line that is reworded or inserted.
#[component]
fn LineField(FieldProps { draft, text, send }: &FieldProps) -> Html {
    let node = use_node_ref();
    let field = node.clone();
    let typed = TypedText::of(&format!("line {} {text}", draft.position));
    let oninput = typed.record();
    use_effect_with((typed.clone(), text.clone()), move |(typed, text)| typed.restore(&field, text));
    let cancelled = typed.clone();
    let cancel = send.reform(move |_: MouseEvent| {
        cancelled.forget();
        DemoAction::Write(None).into()
    });
    let field = node.clone();
    // Focusing a field can't fail.
    use_effect_with(draft.clone(), move |_| _ = field.cast::<HtmlInputElement>().map(|field| field.focus()));
    let field = node.clone();
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        typed.forget();
        DemoAction::Submit(field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default())
            .into()
    });
    // A press takes the focus from the field. What is typed next must not go to the command line.
    let field = node.clone();
    let refocus = move |_| _ = field.cast::<HtmlInputElement>().map(|field| field.focus());
    let kind = |is_caption: bool, label: Phrase| {
        let msg: Action = DemoAction::Write(Some(Draft {
            is_caption,
            is_kind_chosen: true,
            mistake: String::new(),
            ..draft.clone()
        }))
        .into();
        html! { <ActionButton class="btn" is_pressed={draft.is_caption == is_caption} {msg} send={send.clone()}>{ label.text() }</ActionButton> }
    };
    let hint = if draft.is_caption { phrase!("captions.field") } else { phrase!("demo.action.field") };
    html! {
        <form {onsubmit} onclick={refocus}>
            <input ref={node} {oninput} type="text" aria-label={hint.text()} placeholder={hint.text()} maxlength={MAX_LETTERS}
                autocomplete="off" autocapitalize={(!draft.is_caption).then_some("off")} spellcheck={draft.is_caption.to_string()} />
            <p role="status">{ sentence(&draft.mistake) }</p>
            <div class="row">
                if !draft.replaces { { kind(false, phrase!("demo.action")) }{ kind(true, phrase!("demo.caption")) } }
                <button class="btn plain" type="button" onclick={cancel}>{ phrase!("result.cancel").text() }</button>
                <button class="btn primary">{ phrase!("demo.submit").text() }</button>
            </div>
        </form>
    }
}
