//! The banner for notices. It disappears with the next action.

use yew::prelude::*;

use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::notice::Notice;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::words::language::phrase;

/// Renders the notice, if there is one.
pub fn view(notice: Option<&Notice>, send: &Callback<Msg>) -> Html {
    let offer = |(word, msg): &(&'static str, Action)| {
        if let Action::Page(PageAction::Visit(address)) = msg {
            return html! { <a class="btn" href={address.clone()} target="_blank" rel="noopener">{ word }</a> };
        }
        button("btn", word, msg.clone(), send)
    };
    let close = send.reform(|_: MouseEvent| PageAction::Dismiss.into());
    html! {
        <div class="notices" role="status">

            if let Some(notice) = notice {
                <div class="notice">
                    <span>{ sentence(&notice.text) }</span>
                    { for notice.offer.iter().map(offer) }
                    <button class="btn plain" aria-label={phrase!("notice.dismiss").text()} onclick={close}>{ "×" }</button>
                </div>
            }
        </div>
    }
}
