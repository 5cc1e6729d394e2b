//! The three buttons under the ring: write, crash and split, or their opposites.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::story::{Action, Offer, Step};
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::msg::Msg;
use crate::ui::view::button::{button, send_on_click};

/// What the buttons show.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub offers: [Offer; 3],
    /// The best next step, whose button is black; `None` if nothing is suggested.
    pub next: Option<Step>,
    pub send: Callback<Msg>,
}

/// Draws the three buttons.
#[component]
pub(crate) fn ActionButtons(props: &Props) -> Html {
    let act = |offer: &Offer| {
        let class = classes!("act", (props.next == Some(Step::Act(offer.action))).then_some("primary"));
        // Unlike a disabled button, it keeps the focus while it has nothing to do.
        let idle = offer.statements.is_empty().then_some("true");
        html! {
            <button {class} aria-disabled={idle} onclick={send_on_click(Msg::Act(offer.action), &props.send)}>
                { icon(offer.action).view() }<b>{ &offer.title }</b><small>{ &offer.hint }</small>
            </button>
        }
    };
    html! { <div class="acts" role="group" aria-label="Try it">{ for props.offers.iter().map(act) }</div> }
}

fn icon(action: Action) -> OutlineIcon {
    match action {
        Action::Write => OutlineIcon::PENCIL,
        Action::Crash => OutlineIcon::BOLT,
        Action::Split => OutlineIcon::WALL,
        Action::Start => OutlineIcon::POWER,
        Action::Heal => OutlineIcon::JOINED,
    }
}

/// Draws the suggestion that appears beside the leader.
pub(crate) fn suggestion(leader: ServerId, send: &Callback<Msg>) -> Html {
    html! { <>{ format!("What if {leader} crashes? ") }{ button("", "Try it", Msg::Act(Action::Crash), send) }</> }
}
