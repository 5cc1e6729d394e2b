//! Inspects a message in flight: its timing, its fields as named in Figures 2 and 13, and its actions.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::raft::log::{Entry, Payload};
use crate::raft::message::{Field, Message};
use crate::sim::network::Flight;
use crate::sim::packet::{Body, Packet, all_kinds};
use crate::ui::base::clock;
use crate::ui::base::label::entry_label;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::stage::action_list;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::listed_buttons;
use crate::ui::view::inspector::annotated::AnnotatedMessage;
use crate::words;
use crate::words::language::phrase;

/// The number of entries that a message's sentence names.
const MAX_NAMED_ENTRIES: usize = 2;

/// Renders a message's details and action buttons.
pub fn view(flight: &Flight, send: &Callback<Msg>) -> Html {
    let packet = &*flight.packet;
    html! {
        <>
            <div class="inspector" key={packet.id.to_string()}>
                <h2>{ packet.kind() }{ " " }<span>{ packet.id.to_string() }</span></h2>
                <p class="carries">{ words::describe_message(packet, name_entries(packet)) }</p>
                <AnnotatedMessage packet={flight.packet.clone()} />
                <h3><span>{ phrase!("packet.timing").text() }</span></h3>
                <dl class="fields">{ for timing(flight).into_iter().map(field) }</dl>
                <p class="for-keyboards">{ phrase!("packet.pauses").text() }</p>
            </div>
            <div class="actions five">{ listed_buttons(action_list::of_message(flight), &send.reform(|it| Command::Pressed(it).into())) }</div>
        </>
    }
}

/// Names the first entries of an AppendEntries, and counts the others. Other messages have none.
pub(crate) fn name_entries(packet: &Packet) -> Vec<String> {
    let Some(Message::AppendEntries(message)) = packet.message() else { return Vec::new() };
    let others = message.entries.len().checked_sub(MAX_NAMED_ENTRIES).filter(|others| *others > 0);
    let others = others.map(|n| phrase!("inspector.more_entries", n = n).to_string());
    message.entries.iter().take(MAX_NAMED_ENTRIES).map(describe_entry).chain(others).collect()
}

fn describe_entry(entry: &Entry) -> String {
    match entry.payload {
        Payload::Command(_) => entry_label(&entry.payload),
        Payload::Noop => phrase!("inspector.empty_entry").to_string(),
        Payload::Configuration(_) => words::payload(&entry.payload),
    }
}

/// Returns the name and value of each field of a message.
pub fn fields(packet: &Packet) -> Vec<(&'static str, String)> {
    let names = all_kinds().find(|(kind, _)| *kind == packet.kind()).map_or(&[][..], |(_, names)| names);
    let mut fields: Vec<_> =
        names.iter().filter_map(|(name, _)| Some((*name, format_field(&packet.field(name)?)))).collect();
    match &packet.body {
        Body::Request(request) => fields.push(("command", request.operation.to_string())),
        Body::Reply(reply) => {
            fields.push(("sequenceNum", reply.sequence_num.to_string()));
            fields.push(("answer", words::answer(&reply.answer)));
        }
        Body::Watch(request) => fields.push(("watched", request.watched.to_string())),
        Body::News(_) => fields.push(("changes", crate::words::contents(packet))),
        Body::Server(_) => {}
    }
    fields
}

fn format_field(field: &Field) -> String {
    match field {
        Field::Number(number) => number.to_string(),
        Field::Bool(truth) => truth.to_string(),
        Field::Server(ServerId(id)) => format!("S{id}"),
        Field::Terms(terms) if terms.is_empty() => phrase!("packet.no_entries").text().into(),
        Field::Terms(terms) => {
            let all: Vec<String> = terms.iter().map(|term| term.to_string()).collect();
            let all = all.chunk_by(|one, next| one == next).map(|it| &*it[0]).collect::<Vec<_>>().join(", ");
            phrase!("packet.entries", n = terms.len(), terms = all).to_string()
        }
    }
}

fn timing(flight: &Flight) -> Vec<(&'static str, String)> {
    let packet = &*flight.packet;
    let arrives =
        if flight.held { phrase!("packet.held").text().into() } else { clock::seconds(packet.arrives_at) };
    let mut timing = vec![
        (phrase!("packet.sent").text(), clock::seconds(packet.sent_at)),
        (phrase!("packet.arrives").text(), arrives),
    ];
    timing.extend(packet.copy_of.map(|original| (phrase!("packet.copy").text(), original.to_string())));
    timing
}

fn field((name, value): (&'static str, String)) -> Html {
    html! { <><dt key={name}>{ name }</dt><dd>{ value }</dd></> }
}
