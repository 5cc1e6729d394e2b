//! The library's tab of saved runs, and the buttons that save a run as a file.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser::picker;
use crate::ui::browser::run_files::import;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::runs::{Runs, RunsMsg, SavedRunInfo};
use crate::ui::state::model::storage::Pending;
use crate::words::language::{phrase, translate};

/// Like [`view`], and marks the runs that the storage has refused.
pub(super) fn draw(runs: &Runs, pending: &Pending, send: &Callback<Msg>) -> Html {
    let change = |change: RunsMsg| send.reform(move |_: MouseEvent| Msg::Runs(change.clone()));

    let rename = send.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        Msg::Runs(RunsMsg::Name(field.value()))
    });
    let is_saved = runs.kept.iter().any(|kept| kept.name == runs.name);
    html! {
        <div class="runs">
            <label for="run-name">{ phrase!("runs.current_run").text() }</label>
            <input id="run-name" type="text" value={runs.name.clone()} onchange={rename} maxlength="60" autocomplete="off" />
            <p role="status">{ save_status(runs, is_saved) }</p>
            <ul>{ for runs.kept.iter().map(|run| saved_run_row(run, runs, pending, send)) }</ul>
            <div class="row">
                { import_button(send) }
                <button class="btn" onclick={change(RunsMsg::Export)}>{ phrase!("runs.export_raft").text() }</button>
                if picker::is_supported() {
                    <button class="btn" onclick={change(RunsMsg::SaveAs)}>{ phrase!("runs.save").text() }</button>
                }
            </div>
            <p role="status">{ translate(&runs.said) }</p>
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
            ask.emit(Msg::Runs(RunsMsg::Import));
        }
    });
    let send = send.clone();
    let picked = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.item(0)) {
            import(file, send.clone());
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

fn save_status(runs: &Runs, is_saved: bool) -> String {
    match &runs.trouble {
        Some(trouble) => trouble.clone(),
        None if runs.is_too_large => phrase!("runs.real_run").text().into(),
        None if is_saved => phrase!("runs.changes_are").text().into(),
        None => phrase!("runs.run_will").text().into(),
    }
}

fn saved_run_row(
    SavedRunInfo { name, size, modified }: &SavedRunInfo,
    runs: &Runs,
    pending: &Pending,
    send: &Callback<Msg>,
) -> Html {
    let open = send.reform({
        let name = name.clone();
        move |_: MouseEvent| Msg::Runs(RunsMsg::Open(name.clone()))
    });
    // After the first click of a double click, the next run's button is under the pointer.
    let delete = Callback::from({
        let name = name.clone();
        let send = send.clone();
        move |click: MouseEvent| {
            if click.detail() < 2 {
                send.emit(Msg::Runs(RunsMsg::Forget(name.clone())));
            }
        }
    });
    let is_open = *name == runs.name;
    let label = if is_open { phrase!("runs.open_now").text() } else { phrase!("runs.open").text() };
    html! {
        <li key={name.clone()}>
            <b>{ translate(name) }</b>{ modified.then(|| html! { <span class="modified modified-run-tag">{ phrase!("runs.modified_raft").text() }</span> }) }<small>{ format!("{} kB", size / 1_000 + 1) }</small>
            if pending.runs.contains_key(name) { <strong>{ phrase!("top.unsaved").text() }</strong> }
            <button class="btn" disabled={is_open} aria-label={format!("{label} {}", translate(name))} onclick={open}>{ label }</button>
            <button class="btn" aria-label={phrase!("runs.delete.named", name = translate(name)).to_string()} onclick={delete}>{ phrase!("runs.delete").text() }</button>
        </li>
    }
}
