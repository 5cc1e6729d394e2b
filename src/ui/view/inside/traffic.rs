//! What comes into a server, what waits inside it, and what has gone out.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::raft::server::{Effect, Input};
use crate::sim::event::{EventId, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::Party;
use crate::story::inside::messages::{self, Summary};
use crate::story::inside::{Cause, CloseUp};
use crate::ui::state::features::inside::state::InsideAction;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::words::language::{Phrase, phrase};

/// The number of messages that are listed. A stuck disk holds back ever more.
const MAX_LISTED_MESSAGES: usize = 32;
const MAX_LISTED_KINDS: usize = 4;

pub(super) fn input(close_up: &CloseUp, send: &Callback<Msg>) -> Html {
    let mut summary = messages::of_cause(&close_up.cause);
    let sender = match (&close_up.cause, close_up.event.as_ref().map(|it| &it.trigger)) {
        (Cause::Message(packet), _) => {
            html! { <>{ phrase!("inside.from").text() }{ " " }{ sender(packet, send) }</> }
        }
        (Cause::Input(Input::Change(_)), Some(Trigger::Act(statement))) => {
            html! { <code>{ statement.to_string() }</code> }
        }
        (Cause::Nothing | Cause::Input(_) | Cause::Crash | Cause::Start, _) => Html::default(),
    };
    if let Cause::Message(packet) = &close_up.cause
        && packet.copy_of.is_some()
    {
        summary.fields.push(phrase!("inside.field.copy").to_string());
    }
    strip("traffic", &phrase!("inside.in"), line(&summary, sender))
}

fn sender(packet: &Packet, send: &Callback<Msg>) -> Html {
    match packet.from {
        Party::Server(id) if packet.sent_in > EventId(0) => link(
            &format!("← {id}"),
            &phrase!("inside.sender", s = id),
            InsideAction::Visit(id, packet.sent_in),
            send,
        ),
        other => html! { { other.to_string() } },
    }
}

fn receiver_link(id: ServerId, msg: InsideAction, send: &Callback<Msg>) -> Html {
    link(&format!("{id} →"), &phrase!("inside.follow", s = id), msg, send)
}

fn link(text: &str, name: &Phrase, msg: InsideAction, send: &Callback<Msg>) -> Html {
    html! { <ActionButton class="btn" label={name.to_string()} title={name.to_string()} msg={Action::from(msg)} send={send.clone()}>{ text }</ActionButton> }
}

/// Draws what stays inside the server: messages that wait for the disk or vanish in a crash, and a read that waits.
pub(super) fn waiting(close_up: &CloseUp, send: &Callback<Msg>) -> Html {
    let (host, remark) = match (&close_up.after.host, &close_up.before.host) {
        (Some(host), _) => (host, phrase!("inside.out.waits")),
        (None, Some(host)) => (host, phrase!("inside.out.vanished")),
        (None, None) => return Html::default(),
    };
    let held = host.held_back().enumerate().filter_map(|(position, effect)| {
        let Effect::Send { to, message, .. } = effect else { return None };
        let receiver = match close_up.after.host {
            Some(_) => receiver_link(*to, InsideAction::FollowWaiting(position), send),
            None => html! { { format!("{to} ") } },
        };
        Some((messages::of_message(message), (*to).into(), receiver))
    });
    let mut lines = group(held);
    if !lines.is_empty() {
        lines.insert(0, html! { <p><b>{ remark.text() }</b></p> });
    }
    if let Some(index) = host.server.awaited_read_index().filter(|_| close_up.after.host.is_some()) {
        lines.push(html! { <p>{ phrase!("inside.out.read", index = index).to_string() }</p> });
    }
    html! { if !lines.is_empty() { { strip("traffic held", &phrase!("inside.out"), lines.into_iter().collect()) } } }
}

pub(super) fn output(close_up: &CloseUp, send: &Callback<Msg>) -> Html {
    let describe = |(packet, is_lost): (&Packet, bool)| {
        let receiver = match packet.to {
            to if is_lost => html! { { format!("{to} ({}) ", phrase!("pill.lost")) } },
            Party::Server(id) => receiver_link(id, InsideAction::Follow(packet.id), send),
            Party::Client(id) => html! { { format!("{id} ") } },
        };
        (messages::of_packet(packet), packet.to, receiver)
    };
    let lines = group(close_up.sent().into_iter().map(describe));
    html! { if !lines.is_empty() { { strip("traffic", &phrase!("inside.out"), lines.into_iter().collect()) } } }
}

/// Returns one line for all messages that say the same, with their receivers.
fn group(messages: impl Iterator<Item = (Summary, Party, Html)>) -> Vec<Html> {
    let mut groups: Vec<(Summary, Vec<(Party, Html)>)> = Vec::new();
    for (summary, to, receiver) in messages.take(MAX_LISTED_MESSAGES) {
        match groups.iter_mut().find(|(known, _)| *known == summary) {
            Some((_, receivers)) if receivers.iter().any(|(known, _)| *known == to) => {}
            Some((_, receivers)) => receivers.push((to, receiver)),
            None => groups.push((summary, vec![(to, receiver)])),
        }
    }
    let more = (groups.len() > MAX_LISTED_KINDS).then(|| html! { <p>{ "…" }</p> });
    let draw = |(summary, receivers): (Summary, Vec<(Party, Html)>)| {
        line(
            &summary,
            html! { <>{ phrase!("inside.to").text() }{ " " }{ for receivers.into_iter().map(|(_, receiver)| receiver) }</> },
        )
    };
    groups.into_iter().take(MAX_LISTED_KINDS).map(draw).chain(more).collect()
}

fn line(Summary { name, fields }: &Summary, parties: Html) -> Html {
    html! { <p><b>{ name }</b>{ " " }{ parties }{ " " }<small>{ fields.iter().map(|field| format!(" · {field}")).collect::<String>() }</small></p> }
}

fn strip(class: &'static str, title: &Phrase, lines: Html) -> Html {
    html! { <div {class}><span>{ title.text() }</span><div>{ lines }</div></div> }
}
