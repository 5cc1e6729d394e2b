//! Describes an event in enough detail to distinguish it from its counterpart in another run.

use crate::raft::message::KINDS;
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::Packet;
use crate::words::{caption, format_time, sentence};

/// Describes an event. If `other` has the same description, describes the first effect that differs instead.
pub(super) fn describe(event: &Event, other: Option<&Event>) -> String {
    let whole = caption(event).text;
    let Some(other) = other.filter(|other| caption(other).text == whole && other.at == event.at) else {
        return whole;
    };
    let same = event.news.iter().zip(&other.news).take_while(|(one, other)| one == other).count();
    match (event.news.get(same), other.news.get(same)) {
        (Some(news), other) => describe_effect(news, other),
        (None, Some(_)) => format!("{whole} It has no further effects."),
        (None, None) => whole,
    }
}

/// Describes an effect, adding details if `other` would get the same description.
fn describe_effect(news: &EventDetail, other: Option<&EventDetail>) -> String {
    let text = sentence(news).text;
    let Some(other) = other.filter(|other| sentence(other).text == text) else { return text };
    match (news, other) {
        (EventDetail::Sent(packet), EventDetail::Sent(other)) => {
            format!("{text} {}", distinguishing_detail(packet, other))
        }
        (EventDetail::WriteBegan { until, .. }, _) => {
            format!("{text} It takes until {}.", format_time(*until))
        }
        (EventDetail::Crashed { held_back, .. }, _) => {
            format!("{text} Messages and answers that it held back: {held_back}.")
        }
        _ => text,
    }
}

/// Gives a message's arrival time or, if both arrive together, the first field that differs.
fn distinguishing_detail(packet: &Packet, other: &Packet) -> String {
    let fields = packet.message().zip(other.message()).filter(|_| packet.arrives_at == other.arrives_at);
    let differs = fields.and_then(|(message, other)| {
        let (_, names) = KINDS.iter().find(|(kind, _)| *kind == message.kind())?;
        let mut fields = names.iter().zip(message.fields()).zip(other.fields());
        let ((name, field), _) = fields.find(|((_, field), other)| field != other)?;
        Some(format!("Its {} is {field}.", name.0))
    });
    differs.unwrap_or_else(|| format!("It is due at {}.", format_time(packet.arrives_at)))
}
