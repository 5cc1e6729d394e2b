//! The two buttons beside the picture: the empty seat, which adds a server, and *Network and size*.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::stage::{self, network};
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::send_on_click;
use crate::words::language::phrase;

/// Draws both buttons. They keep their places and their labels, whatever happens to the cluster.
pub(crate) fn view(model: &Model, send: &Callback<Msg>) -> Html {
    if !network::is_offered(model) || model.shows_puzzles() {
        return Html::default();
    }
    let waiting: Vec<ServerId> = model.stage.waiting_servers().collect();
    let is_full = stage::next_server(model).is_none();
    let add = if is_full { StageMsg::Define(phrase!("seat.full").to_string()) } else { StageMsg::AddServer };
    let label = match waiting.len() {
        0 => phrase!("seat.add"),
        1 => phrase!("seat.next"),
        all => phrase!("seat.more", n = all - 1),
    };
    html! {
        <div class="ring-corner">
            <button class="seat" aria-label={phrase!("seat.add").text()} onclick={send_on_click(Msg::Stage(add), send)}>
                if let Some(next) = waiting.first() { <b>{ next.to_string() }</b> } else { <i>{ OutlineIcon::PLUS.view() }</i> }
                <span>{ label.to_string() }</span>
            </button>
            <button class="network-control" onclick={send_on_click(Msg::Stage(StageMsg::ShowNetwork), send)}>
                <i>{ OutlineIcon::SLIDERS.view() }</i><span>{ phrase!("network.title").text() }</span>
            </button>
        </div>
    }
}
