//! The simplified server inspector: a summary, any current problem, and three action buttons.

use yew::prelude::*;

use crate::sim::machine::Machine;
use crate::story::ServerDescription;
use crate::ui::state::msg::{Msg, UserAction};
use crate::ui::view::button::button;
use crate::ui::view::why;

/// Draws the short view. `show_all` switches to all of the server's fields.
pub(super) fn view(
    portrait: &ServerDescription,
    machine: &Machine,
    show_all: Callback<MouseEvent>,
    send: &Callback<Msg>,
) -> Html {
    let is_up = machine.host.is_some();
    html! {
        <div class="brief">
            <h2>{ portrait.server.to_string() }</h2>
            <div class="row">
                { button("btn", if is_up { "Crash" } else { "Start" }, Msg::Do(UserAction::CrashOrStart), send) }
                { button("btn", "Cut its links", Msg::Do(UserAction::Isolate), send) }
                if is_up { { button("btn", if machine.paused { "Resume it" } else { "Pause it" }, Msg::Do(UserAction::PauseOrResume), send) } }
            </div>
            <p>{ &portrait.text }</p>
            { for portrait.commit_problem.iter().map(|trouble| why::reason_view(trouble, send)) }
            <button class="link-button" onclick={show_all}>{ "All values and actions" }</button>
        </div>
    }
}
