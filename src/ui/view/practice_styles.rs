//! Loads the styles of puzzles, *Be a server* and *Write the rule*, which a first visit doesn't need.

use yew::prelude::*;

use crate::ui::browser::fetching::locate;

/// Returns the element that loads `puzzles.css`, and whether it has loaded or failed.
#[hook]
pub(crate) fn use_stylesheet() -> (Html, bool) {
    let is_styled = use_state_eq(|| false);
    let setter = is_styled.setter();
    let loaded = Callback::from(move |_: Event| setter.set(true));
    (
        html! { <link class="puzzle-sheet" rel="stylesheet" href={locate("puzzles.css")} onload={loaded.clone()} onerror={loaded} /> },
        *is_styled,
    )
}
