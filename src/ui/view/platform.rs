//! A learning platform in the page: the button that saves its package, and the status of a student's score.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::browser::platform::save_package;
use crate::ui::state::features::platform::state::{Platform, Standing};
use crate::ui::state::features::share::handout::Handout;
use crate::ui::state::model::reply::Reply;
use crate::words::language::phrase;
use crate::words::with_gap;

/// Draws the button that saves a homework as a package.
pub(crate) fn save_button(homework: Handout, reply: Callback<Reply>) -> Html {
    let onclick = move |_| spawn_local(save_package(homework.clone(), reply.clone()));
    html! { <button class="btn" {onclick}>{ phrase!("platform.save").text() }</button> }
}

/// Draws the way back to a package's homework. A platform's window has neither an address bar nor a Back button.
pub(crate) fn homework_link(platform: &Platform) -> Html {
    html! {
        if let Some(homework) = platform.homework() {
            <p class="row"><a class="btn primary" href={homework.fragment()}>{ phrase!("platform.resume").text() }</a></p>
        }
    }
}

/// Draws whether the platform has the score of the student with this name.
pub(crate) fn standing(standing: Standing, name: &str) -> Html {
    let text = match standing {
        Standing::Absent => phrase!("platform.absent").to_string(),
        Standing::NoCredit => phrase!("platform.no_credit").to_string(),
        Standing::Sending => phrase!("platform.sending").to_string(),
        Standing::Unconfirmed => phrase!("platform.unconfirmed").to_string(),
        Standing::Saved { score, left_out } => {
            let saved = phrase!("platform.saved", name = name, score = score.to_string()).to_string();
            match left_out {
                0 => saved,
                _ => format!("{}{}", with_gap(&saved), phrase!("platform.no_room", n = left_out)),
            }
        }
    };
    let class = classes!("platform-standing", standing.needs_hand_in().then_some("is-lacking"));
    html! { <p {class} role="status">{ text }</p> }
}
