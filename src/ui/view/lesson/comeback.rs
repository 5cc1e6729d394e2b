//! The card that greets a returning learner on the first screen.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::state::learning::link::Link;
use crate::ui::state::learning::{Learn, Learning};
use crate::ui::state::msg::Msg;
use crate::ui::view::lesson::button;

/// Draws the card, or returns `None` if there is nothing to come back to.
pub fn view(learning: &Rc<Learning>, send: &Callback<Msg>) -> Option<Html> {
    let (lesson, step) = learning.progress.missed().next()?;
    let open = Learn::Open(Link::lesson(lesson, Some(step.as_str())));
    Some(html! { <div class="comeback">{ button(send, "", "Try a question that you missed", open) }</div> })
}
