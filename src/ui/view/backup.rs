//! The part of the library that saves everything as one file, and opens such a file.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser::lessons::read_file;
use crate::ui::state::features::runs::state::RunsAction;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::words::language::phrase;

/// Draws the two buttons, with the reason for keeping a backup and the outcome of the latest press.
pub(crate) fn view(status: &str, send: &Callback<Msg>) -> Html {
    let send_file = send.clone();
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let file = field.files().and_then(|files| files.item(0));
        file.into_iter().for_each(|file| read_file(file, send_file.clone()));
        field.set_value("");
    };
    html! {
        <section class="kept">
            <h3>{ phrase!("backup.title").text() }</h3>
            <p>{ phrase!("backup.why").text() }</p>
            <p role="status"><b>{ status }</b></p>
            <p class="row">
                { button("btn", phrase!("backup.save").text(), Action::Runs(RunsAction::SaveBackup), send) }
                <label class="btn">{ phrase!("backup.open").text() }<input class="out-of-sight" type="file" {onchange} /></label>
            </p>
        </section>
    }
}
