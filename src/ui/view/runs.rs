//! The library's tab of saved runs, and the buttons that save a run as a file.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser::run_files::import;
use crate::ui::browser::{document, picker, read_key};
use crate::ui::state::features::runs::pending::DeletedRun;
use crate::ui::state::features::runs::state::{RunsAction, SavedRunInfo, SavedRuns, show_name};
use crate::ui::state::model::action::{Action, OpenAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::reply::Ticket;
use crate::ui::state::model::run::Run;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::button;
use crate::ui::view::value_field::{FieldKind, ValueField};
use crate::words::language::{Phrase, phrase};

/// Renders the list of runs. It marks those that the storage has refused, and those that the lecture has.
pub(super) fn draw(page: &Page, send: &Callback<Msg>) -> Html {
    let mut rows: Vec<Html> =
        page.visitor.saved_runs.all.iter().map(|run| saved_run_row(run, page, send)).collect();
    let pending = &page.services.pending;
    let deleted = pending.deleted.last();
    if let Some(deleted) = deleted {
        let position = page.visitor.saved_runs.all.partition_point(|run| run.name < deleted.name);
        rows.insert(position, deleted_run_row(deleted, &page.visitor.saved_runs, send));
    }
    // The deleted run's row says the same, so only a screen reader needs this.
    let is_repeated =
        deleted.is_some_and(|run| describe_deletion(run, &page.visitor.saved_runs) == page.screen.status);

    let rename = send.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        RunsAction::Name(field.value()).into()
    });

    html! {
        <div class="runs">
            if let Some(run) = page.run() {
                <label for="run-name">{ phrase!("runs.current_run").text() }</label>
                <ValueField id="run-name" kind={FieldKind::Name} value={run.name.clone()} onchange={rename} />
                <p role="status">{ save_status(run, page) }</p>
            }
            <ul>{ for rows }</ul>
            <div class="row">
                { import_button(send) }
                { button("btn", phrase!("runs.export_raft").text(), RunsAction::Export.into(), send) }
                if picker::is_supported() {
                    { button("btn", phrase!("runs.save").text(), RunsAction::SaveAs.into(), send) }
                }
            </div>
            <p role="status"><span class={is_repeated.then_some("out-of-sight")}>{ &page.screen.status }</span></p>
            if deleted.is_some() { <UndoKey send={send.clone()} /> }
        </div>
    }
}

/// Renders the button that opens a file, with the File System Access API if the browser has it.
///
/// The field has no `accept`, because iOS would grey out the files whose extension it doesn't know.
pub(super) fn import_button(send: &Callback<Msg>) -> Html {
    let ask = send.clone();
    let asked = Callback::from(move |event: MouseEvent| {
        if picker::is_supported() {
            event.prevent_default();
            ask.emit(RunsAction::Import.into());
        }
    });
    let send = send.clone();
    let picked = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.item(0)) {
            import(file, Ticket::Page, send.clone());
        }
        field.set_value("");
    });
    html! {
        <>
            <input id="import" class="out-of-sight" type="file" onclick={asked} onchange={picked} />
            <label class="btn" for="import">{ phrase!("runs.open_file").text() }</label>
        </>
    }
}

fn save_status(run: &Run, page: &Page) -> String {
    match &run.save_error {
        Some(error) => error.clone(),
        None if page.screen.is_run_too_large => phrase!("runs.real_run").text().into(),
        None if page.visitor.saved_runs.has(&run.name) => phrase!("runs.changes_are").text().into(),
        None => phrase!("runs.run_will").text().into(),
    }
}

fn saved_run_row(
    SavedRunInfo { name, size, modified }: &SavedRunInfo,
    page: &Page,
    send: &Callback<Msg>,
) -> Html {
    let open = Action::Open(OpenAction::Saved(name.clone()));
    let is_open = page.run_name() == Some(name);
    let is_listed = page.visitor.lecture.has_run(name);
    let label = if is_open { phrase!("runs.open_now").text() } else { phrase!("runs.open").text() };
    let content = html! {
        <>
            <b>{ show_name(name) }</b>
            if *modified { <span class="modified modified-run-tag">{ phrase!("runs.modified_raft").text() }</span> }
            if is_listed { <small>{ phrase!("runs.listed").text() }</small> }
            <small>{ format!("{} kB", size / 1_000 + 1) }</small>
            if page.services.pending.runs.contains_key(name) { <strong>{ phrase!("top.unsaved").text() }</strong> }
            <ActionButton class="btn" is_enabled={!is_open} label={format!("{label} {}", show_name(name))} msg={open} send={send.clone()}>{ label }</ActionButton>
        </>
    };
    let labels = [phrase!("runs.delete"), phrase!("runs.delete.named", name = show_name(name))];
    row(name, content, labels, RunsAction::Delete(name.clone()), send)
}

/// Renders what takes the place of the run that was deleted last.
fn deleted_run_row(run: &DeletedRun, runs: &SavedRuns, send: &Callback<Msg>) -> Html {
    let labels = [phrase!("branches.undo"), phrase!("runs.restore.named", name = show_name(&run.name))];
    // No run has an empty name.
    let key = if runs.has(&run.name) { "" } else { &run.name };
    let content = html! { <span class="deleted">{ describe_deletion(run, runs) }</span> };
    row(key, content, labels, RunsAction::UndoDeletion, send)
}

fn describe_deletion(DeletedRun { name, items, .. }: &DeletedRun, runs: &SavedRuns) -> String {
    if !items.is_empty() {
        phrase!("runs.deleted.listed", name = show_name(name)).to_string()
    } else if runs.has(name) {
        phrase!("runs.deleted.earlier", name = show_name(name)).to_string()
    } else {
        phrase!("runs.deleted", name = show_name(name)).to_string()
    }
}

#[derive(Properties, PartialEq)]
struct UndoKeyProps {
    send: Callback<Msg>,
}

/// Lets Ctrl Z undo a deletion. The page's own shortcuts are off while a dialog is open.
#[component]
fn UndoKey(UndoKeyProps { send }: &UndoKeyProps) -> Html {
    use_effect_with(send.clone(), |send| {
        let send = send.clone();
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "keydown", options, move |event| {
            let is_undo =
                read_key(event.unchecked_ref()).is_some_and(|it| it.command && !it.shift && it.key == "z");
            // In a text field, the key undoes the typing.
            let is_typing = matches!(document().query_selector(":read-write:focus"), Ok(Some(_)));
            if is_undo && !is_typing {
                event.prevent_default();
                send.emit(RunsAction::UndoDeletion.into());
            }
        });
        move || drop(listener)
    });
    Html::default()
}

/// Renders a row that ends with *Delete* or *Undo*. That button stays the same element, so it keeps the focus.
fn row(
    key: &str,
    content: Html,
    [label, full_label]: [Phrase; 2],
    msg: RunsAction,
    send: &Callback<Msg>,
) -> Html {
    let send = send.clone();
    // After the first click of a double click, another button is under the pointer.
    let onclick = move |click: MouseEvent| {
        if click.detail() < 2 {
            send.emit(msg.clone().into());
        }
    };
    html! {
        <li {key}>
            { content }
            <button class="btn" aria-label={full_label.to_string()} {onclick}>{ label.text() }</button>
        </li>
    }
}
