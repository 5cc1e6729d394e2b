//! The buttons of *Set homework* that save the homework as a file.

use yew::prelude::*;

use crate::ui::state::features::share::handout::Handout;
use crate::ui::state::model::reply::Reply;
use crate::ui::view::handout::{SaveButtons, save_button};
use crate::ui::view::platform;
use crate::words::language::phrase;

pub(super) fn view(handout: Handout) -> Html {
    let buttons = move |reply: Callback<Reply>| {
        let file = handout.clone();
        html! {
            <>
                { save_button("btn primary", phrase!("handout.for_students"), move || Ok(file.clone()), &reply) }
                { platform::save_button(handout.clone(), reply) }
            </>
        }
    };
    html! { <SaveButtons text={phrase!("handout.homework").text()} buttons={Callback::from(buttons)} /> }
}
