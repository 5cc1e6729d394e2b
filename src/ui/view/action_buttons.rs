//! The buttons under the ring. Each has a place of its own, which stays empty while the button isn't needed.
//!
//! ```text
//! [ Write          ] [ Crash          ] [ Split, or Heal while it is split ]
//! [ Add a server ] [ Network and size ] [ Start again ] [ Heal, after a cut ]
//! ```
//!
//! A phone has one row, without *Network and size*. Its last place is for *Heal*, or else for *Start again*.

use std::mem;

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::story::sides::sides;
use crate::story::{self, Action as Button, Offer, Step};
use crate::ui::browser::double_press::REPEATS;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::stage;
use crate::ui::state::model::action::{Action, PageAction, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::phrase;
use crate::words::with_gap;

/// What the buttons show.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub offers: [Offer; 3],
    /// The buttons that start servers or heal links; `None` where they take the places of *Crash* and *Split*.
    pub repairs: Option<Vec<Offer>>,
    /// The side of a split network that gets the write, such as `to S5`. It is shown where the hints have no room.
    pub side: Option<AttrValue>,
    /// The best next step, whose button is black; `None` if nothing is suggested.
    pub next: Option<Step>,
    /// `None` where the cluster's size can't be changed.
    pub seat: Option<Seat>,
    pub send: Callback<Msg>,
}

/// The button that adds a server.
#[derive(Clone, PartialEq)]
pub(crate) struct Seat {
    /// The servers that wait for their turn to join.
    waiting: Vec<ServerId>,
    is_full: bool,
}

impl Seat {
    pub fn of(page: &RunPage) -> Option<Seat> {
        page.policy().offers_setup().then(|| Seat {
            waiting: page.run.commands.waiting_servers(&page.run.timeline),
            is_full: stage::next_server(page.run).is_none(),
        })
    }
}

/// Takes *Start again* out of `offers`, so that a second press on *Crash the leader* crashes the next leader. Does the same
/// with *Heal*, unless the network is split. Returns the buttons that it has taken out.
pub(crate) fn separate_repairs(offers: &mut [Offer; 3], cluster: &Cluster) -> Vec<Offer> {
    let mut repairs = Vec::new();
    if offers[1].action == Button::Start {
        repairs.push(mem::replace(&mut offers[1], story::offer(cluster, Button::Crash)));
    }
    if offers[2].action == Button::Heal && sides(cluster).is_empty() {
        repairs.push(mem::replace(&mut offers[2], story::offer(cluster, Button::Split)));
    }
    // A phone has room only for the last. Healing can't help while too few servers run.
    let scene = story::Scene::of(cluster);
    if scene.voters.len() - scene.down.len() < scene.majority_size() {
        repairs.reverse();
    }
    repairs
}

/// Draws the buttons.
#[component]
pub(crate) fn ActionButtons(props: &Props) -> Html {
    let act = |offer: &Offer, class: Option<&'static str>| {
        let class =
            classes!("act", class, (props.next == Some(Step::Act(offer.action))).then_some("primary"));
        // Unlike a disabled button, it keeps the focus while it has nothing to do.
        let idle = offer.statements.is_empty().then_some("true");
        let side = props.side.clone().filter(|_| offer.action == Button::Write);
        // With two leaders, *Crash the leader* keeps its text after a press, but means another server.
        let job = offer.statements.first().map(ToString::to_string);
        html! {
            <button {class} aria-disabled={idle} data-job={job} onclick={send_on_click(Action::Command(Command::Button(offer.action)), &props.send)}>
                { icon(offer.action).view() }
                <b>{ &offer.title } if let Some(side) = side { { " " }<span class="act-side">{ side }</span> }</b>
                <small>{ &offer.hint }</small>
            </button>
        }
    };
    let name = phrase!("story.buttons").to_string();
    let [first, second, third] = &props.offers;
    let repair =
        |offer: &Offer| act(offer, Some(if offer.action == Button::Start { "start" } else { "heal" }));
    html! {
        <div class="acts" role="group" aria-label={name}>
            { act(first, Some(REPEATS)) }
            { act(second, None) }
            { act(third, Some("split")) }
            if let Some(seat) = &props.seat { { size_buttons(seat, &props.send) } }
            if let Some(repairs) = &props.repairs { <div>{ for repairs.iter().map(repair) }</div> }
        </div>
    }
}

/// Draws *Add a server* and *Network and size*.
fn size_buttons(Seat { waiting, is_full }: &Seat, send: &Callback<Msg>) -> Html {
    let add = if *is_full {
        Action::Page(PageAction::Define(phrase!("seat.full").to_string()))
    } else {
        Action::Command(Command::AddServer)
    };
    let label = match waiting.len() {
        0 => phrase!("seat.add"),
        1 => phrase!("seat.next"),
        all => phrase!("seat.more", n = all - 1),
    };
    html! {
        <>
            <ActionButton class={classes!("seat", REPEATS)} label={phrase!("seat.add").text()} msg={add} send={send.clone()}>
                if let Some(next) = waiting.first() { <b>{ next.to_string() }</b>{ " " } }
                <span>{ label.to_string() }</span>
            </ActionButton>
            { button("network-control", phrase!("network.title").text(), Action::Tool(ToolAction::Open(Tool::Settings)), send) }
        </>
    }
}

fn icon(action: Button) -> OutlineIcon {
    match action {
        Button::Write => OutlineIcon::PENCIL,
        Button::Crash => OutlineIcon::BOLT,
        Button::Split => OutlineIcon::WALL,
        Button::Start => OutlineIcon::POWER,
        Button::Heal => OutlineIcon::JOINED,
    }
}

/// Draws the suggestion that appears beside the leader.
pub(crate) fn suggestion(leader: ServerId, send: &Callback<Msg>) -> Html {
    let try_it = button(
        "",
        &phrase!("story.crash.try").to_string(),
        Action::Command(Command::Button(Button::Crash)),
        send,
    );
    html! { <>{ with_gap(&phrase!("story.crash.invitation", s = leader).to_string()) }{ try_it }</> }
}
