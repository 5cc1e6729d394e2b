//! The Runs dialog: saved runs, import and export.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::export::Form;
use crate::ui::browser::picker;
use crate::ui::browser::run_storage::import;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::runs::{Runs, RunsMsg, SavedRunInfo};
use crate::ui::state::screen::Dialog;

/// Renders the dialog's content.
pub fn view(runs: &Runs, send: &Callback<Msg>) -> Html {
    let change = |change: RunsMsg| send.reform(move |_: MouseEvent| Msg::Runs(change.clone()));
    let show = |dialog: Dialog| send.reform(move |_: MouseEvent| Msg::Show(dialog));
    let rename = send.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        Msg::Runs(RunsMsg::Name(field.value()))
    });
    let is_saved = runs.kept.iter().any(|kept| kept.name == runs.name);
    html! {
        // Focus the container first, because focusing the name field would open a phone's keyboard.
        <div class="runs" tabindex="-1" autofocus=true>
            <label for="run-name">{ "Current run" }</label>
            <input id="run-name" type="text" value={runs.name.clone()} onchange={rename} maxlength="60" autocomplete="off" />
            <p role="status">{ save_status(runs, is_saved) }</p>
            <ul>{ for runs.kept.iter().map(|run| saved_run_row(run, runs, send)) }</ul>
            <div class="row">
                <button class="btn" onclick={change(RunsMsg::New)}>{ "New run" }</button>
                <button class="btn" onclick={show(Dialog::NewRun)}>{ "New run with…" }</button>
                <button class="btn" onclick={change(RunsMsg::Export)}>{ "Export .raft" }</button>
                <button class="btn" onclick={show(Dialog::Picture)}>{ "Save picture…" }</button>
                if picker::is_supported() {
                    <button class="btn" onclick={change(RunsMsg::SaveAs)}>{ "Save as…" }</button>
                }
                { import_button(send) }
            </div>
            <div class="row" role="group" aria-label="For other programs">
                <span>{ "For other programs" }</span>
                <button class="btn" onclick={change(RunsMsg::Tell(Form::JsonLines))}>{ "Events, JSON lines" }</button>
                <button class="btn" onclick={change(RunsMsg::Tell(Form::ShiViz))}>{ "ShiViz log" }</button>
                <button class="btn" onclick={change(RunsMsg::Tell(Form::Tla))}>{ "TLA+ trace" }</button>
            </div>
            <p role="status">{ &runs.said }</p>
        </div>
    }
}

/// Renders the button that opens a file, with the File System Access API if the browser has it.
fn import_button(send: &Callback<Msg>) -> Html {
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
            <label class="btn" for="import">{ "Open a file…" }</label>
            <input id="import" class="out-of-sight" type="file" accept=".raft,.md,text/plain" onclick={asked} onchange={picked} />
        </>
    }
}

fn save_status(runs: &Runs, is_saved: bool) -> String {
    match &runs.trouble {
        Some(trouble) => trouble.clone(),
        None if runs.is_too_large => {
            "This real run isn't saved in the browser, because of its size. Export it to keep it.".into()
        }
        None if is_saved => "Your changes are saved in this browser automatically.".into(),
        None => "This run will be saved in this browser as soon as you change it.".into(),
    }
}

fn saved_run_row(
    SavedRunInfo { name, size, modified }: &SavedRunInfo,
    runs: &Runs,
    send: &Callback<Msg>,
) -> Html {
    let open = send.reform({
        let name = name.clone();
        move |_: MouseEvent| Msg::Runs(RunsMsg::Open(name.clone()))
    });
    let delete = send.reform({
        let name = name.clone();
        move |_: MouseEvent| Msg::Runs(RunsMsg::Forget(name.clone()))
    });
    let is_open = *name == runs.name;
    let label = if is_open { "Open now" } else { "Open" };
    html! {
        <li key={name.clone()}>
            <b>{ name }</b>{ modified.then(|| html! { <span class="modified modified-run-tag">{ "modified Raft" }</span> }) }<small>{ format!("{} kB", size / 1_000 + 1) }</small>
            <button class="btn" disabled={is_open} aria-label={format!("{label} {name}")} onclick={open}>{ label }</button>
            <button class="btn" aria-label={format!("Delete {name}")} onclick={delete}>{ "Delete" }</button>
        </li>
    }
}
