//! The text of a script that didn't open, beside the list of its wrong lines.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::script::Script;
use crate::ui::state::features::runs::state::RunsAction;
use crate::ui::state::features::script::link::describe_errors;
use crate::ui::state::features::script::state::ScriptDraft;
use crate::ui::state::model::action::OpenAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::words::language::phrase;

pub(super) fn view(ScriptDraft { name, text }: &ScriptDraft, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        RunsAction::EditDraft(Some(field.value())).into()
    });
    let errors = Script::parse(text).err();
    let rows = text.split('\n').count();
    let numbers = Vec::from_iter((1..=rows).map(|number| number.to_string())).join("\n");
    let open = OpenAction::File { name: name.clone(), text: Ok(text.clone()) }.into();
    html! {
        <section class="script-draft">
            <h3><label for="script-draft">{ name }</label></h3>
            <div class="numbered">
                <pre aria-hidden="true">{ numbers }</pre>
                <textarea id="script-draft" rows={(rows + 1).to_string()} value={text.clone()} {oninput} aria-describedby="wrong-lines"
                    wrap="off" spellcheck="false" autocapitalize="off" />
            </div>
            <div>
                <p id="wrong-lines">{ sentence(&errors.as_ref().map_or(phrase!("open.corrected").to_string(), describe_errors)) }</p>
                if errors.is_none() { { button("btn", phrase!("runs.open").text(), open, send) }{ " " } }
                { button("btn", phrase!("open.discard").text(), RunsAction::EditDraft(None).into(), send) }
            </div>
        </section>
    }
}
