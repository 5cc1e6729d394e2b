//! A modal dialog of the stage, which is open for as long as it is drawn.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::ui::state::msg::Msg;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::button;
use crate::ui::view::dialog_content::DialogContent;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub title: &'static str,
    pub class: &'static str,
    pub children: Html,
    /// The buttons beside *Close*.
    pub buttons: Html,
    pub send: Callback<Msg>,
}

#[component]
pub(super) fn Modal(Props { title, class, children, buttons, send }: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let dialog = node.cast::<HtmlDialogElement>();
        dialog.iter().for_each(|dialog| drop(dialog.show_modal()));
        // Closing the dialog returns the focus to the button that opened the dialog.
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    let close = Msg::Stage(StageMsg::CloseDialog);
    let oncancel = send.reform(|_: Event| Msg::Stage(StageMsg::CloseDialog));
    html! {
        <dialog ref={node} class={*class} closedby="any" {oncancel} aria-label={*title}>
            <DialogContent>
                <h2 tabindex="-1" autofocus=true>{ *title }</h2>
                { children.clone() }
                <div class="row last">{ buttons.clone() }{ button("btn", phrase!("dialog.close").text(), close, send) }</div>
            </DialogContent>
        </dialog>
    }
}
