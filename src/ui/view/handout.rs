//! The buttons that save the one file with a run, a lecture or lessons in it.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::browser::handout;
use crate::ui::state::features::share::handout::{Audience, Handout};
use crate::ui::state::model::reply::Reply;
use crate::words::language::{Phrase, phrase};
use crate::words::with_gap;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// Says what the files hold.
    pub text: AttrValue,
    /// Draws the buttons, given the callback for their progress.
    pub buttons: Callback<Callback<Reply>, Html>,
}

/// Draws buttons that save a file, and under them how far that has come. A dialog would cover the page's notice.
#[component]
pub(super) fn SaveButtons(Props { text, buttons }: &Props) -> Html {
    let status = use_state(String::new);
    let setter = status.setter();
    let reply = Callback::from(move |reply| {
        if let Reply::OneFile(text) = reply {
            setter.set(text);
        }
    });
    html! {
        <div class="save-buttons">
            <p>{ text.clone() }</p>
            <p class="row">{ buttons.emit(reply) }</p>
            <p role="status">{ (*status).clone() }</p>
        </div>
    }
}

/// Draws a button for the students' file and one for the teacher's, under a sentence that says what both hold.
pub(super) fn for_each_audience(
    summary: Phrase,
    describe: impl Fn(Audience) -> Result<Handout, String> + Clone + 'static,
) -> Html {
    let buttons = move |reply: Callback<Reply>| {
        let button = |label, audience| {
            let describe = describe.clone();
            save_button("btn", label, move || describe(audience), &reply)
        };
        html! {
            <>
                { button(phrase!("handout.for_students"), Audience::Students) }
                { button(phrase!("handout.for_teacher"), Audience::Teacher) }
            </>
        }
    };
    html! { <SaveButtons text={with_gap(summary.text()) + phrase!("handout.audiences").text()} buttons={Callback::from(buttons)} /> }
}

/// Draws a button that saves the file which `describe` returns, or else reports its error.
pub(super) fn save_button(
    class: &'static str,
    label: Phrase,
    describe: impl Fn() -> Result<Handout, String> + 'static,
    reply: &Callback<Reply>,
) -> Html {
    let reply = reply.clone();
    let onclick = move |_| spawn_local(handout::save(describe(), reply.clone()));
    html! { <button {class} {onclick}>{ label.text() }</button> }
}
