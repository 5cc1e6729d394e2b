//! The three buttons under the ring: write, crash and split, or their opposites.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::story::{Action, Offer, Step, describe_revival};
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::msg::Msg;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::phrase;
use crate::words::with_gap;

/// What the buttons show.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub offers: [Offer; 3],
    /// *Crash the leader*, while the second button starts a server. The two then share that button's place.
    pub crash: Option<Offer>,
    /// The side of a split network that gets the write, such as `to S5`. It is shown where the hints have no room.
    pub side: Option<AttrValue>,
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
        let side = props.side.clone().filter(|_| offer.action == Action::Write);
        html! {
            <button {class} aria-disabled={idle} onclick={send_on_click(Msg::Act(offer.action), &props.send)}>
                { icon(offer.action).view() }
                if let Some(title) = describe_revival(offer) {
                    <b><span class="act-hinted">{ &offer.title }</span><span class="act-side">{ title.to_string() }</span></b>
                } else {
                    <b>{ &offer.title } if let Some(side) = side { { " " }<span class="act-side">{ side }</span> }</b>
                }
                <small>{ &offer.hint }</small>
            </button>
        }
    };
    let name = phrase!("story.buttons").to_string();
    let [first, second, third] = &props.offers;
    html! {
        <div class="acts" role="group" aria-label={name}>
            { act(first) }
            <div class={props.crash.is_some().then_some("pair")}>{ act(second) }if let Some(crash) = &props.crash { { act(crash) } }</div>
            { act(third) }
        </div>
    }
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
    let try_it = button("", &phrase!("story.crash.try").to_string(), Msg::Act(Action::Crash), send);
    html! { <>{ with_gap(&phrase!("story.crash.invitation", s = leader).to_string()) }{ try_it }</> }
}
