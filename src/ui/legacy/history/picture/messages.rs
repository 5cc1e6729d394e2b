//! Lays out messages as slanted lines from the sender's lane to the receiver's. Lost messages end in a cross.
//!
//! Lines are drawn at full length, and the view hides everything after the playhead. A line therefore grows
//! as its message travels, and seeking needs no redraw.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::raft::Time;
use crate::raft::message::Message;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::packet::{Body, MessageId, Packet};
use crate::ui::legacy::history::picture::parts::{Flights, HitTarget};
use crate::ui::legacy::history::picture::{Drawing, round_to_tenth};

/// Fraction of the line drawn for a message that is lost as it is sent, which would otherwise be invisible.
const STUB_FRACTION: f64 = 0.4;

/// A message's trip from sender to receiver.
struct Route<'a> {
    packet: &'a Packet,
    /// The event in which the message arrived or was lost; until then, the one that sent it.
    event: EventId,
    /// The actual or expected arrival time.
    end: Time,
    /// When it was lost, if it was.
    lost: Option<Time>,
}

impl Drawing<'_> {
    /// Lays out the messages of `events` and those still in flight.
    pub(crate) fn flights(&self, events: &[Event]) -> Flights {
        let mut routes = BTreeMap::new();
        events.iter().for_each(|event| update_routes(&mut routes, event));
        for flight in self.frame.cluster.network.in_flight.values() {
            let route = routes.entry(flight.packet.id).or_insert(Route::of(&flight.packet));
            if route.event == flight.packet.sent_in {
                route.end = flight.packet.arrives_at;
            }
        }
        let mut flights = Flights::default();
        routes.values().for_each(|route| self.draw_route(&mut flights, route));
        flights
    }

    fn draw_route(&self, flights: &mut Flights, route: &Route) {
        let Route { packet, event, end, lost } = *route;
        let (Some(y), Some(to)) = (self.y_of_party(packet.from), self.y_of_party(packet.to)) else { return };
        let length = (end - packet.sent_at).0.max(1) as f64;
        let fraction = match lost {
            Some(at) if at == packet.sent_at => STUB_FRACTION,
            Some(at) => ((at - packet.sent_at).0 as f64 / length).min(1.0),
            None => 1.0,
        };
        let x = self.x(packet.sent_at);
        let (from, to) = (
            (x, y),
            (
                round_to_tenth(x + fraction * length * self.canvas.scale),
                round_to_tenth(y + fraction * (to - y)),
            ),
        );
        let path = if is_routine(packet) { &mut flights.thin } else { &mut flights.thick };
        for (separator, length) in [('M', from.0), (' ', from.1), ('L', to.0), (' ', to.1)] {
            path.push(separator);
            push_tenths(path, length);
        }
        flights.hits.push(HitTarget { from, to, event });
        if lost.is_some() {
            let _ = write!(
                flights.lost,
                "M{} {}l6 6m0 -6l-6 6",
                round_to_tenth(to.0 - 3.0),
                round_to_tenth(to.1 - 3.0)
            );
            flights.hits.push(HitTarget { from: to, to, event });
        }
    }
}

impl Route<'_> {
    fn of(packet: &Packet) -> Route<'_> {
        Route { packet, event: packet.sent_in, end: packet.arrives_at, lost: None }
    }
}

/// Appends a length with at most one decimal. A picture has thousands, and `write!` is slow for floats.
fn push_tenths(path: &mut String, length: f64) {
    let tenths = (length.abs() * 10.0).round() as u64;
    let digit = |value: u64| char::from(b'0' + (value % 10) as u8);
    path.extend((length < 0.0).then_some('-'));
    for power in (1..=tenths.max(10).ilog10()).rev() {
        path.push(digit(tenths / 10_u64.pow(power)));
    }
    if !tenths.is_multiple_of(10) {
        path.extend(['.', digit(tenths)]);
    }
}

/// Records the messages that `event` sent, delivered or lost. The user can deliver a message earlier or later
/// than scheduled.
fn update_routes<'a>(routes: &mut BTreeMap<MessageId, Route<'a>>, event: &'a Event) {
    if let Trigger::Arrival(packet) = &event.trigger {
        routes.insert(packet.id, Route { event: event.id, end: event.at, ..Route::of(packet) });
    }
    for detail in &event.news {
        match detail {
            EventDetail::Sent(packet) => drop(routes.insert(packet.id, Route::of(packet))),
            EventDetail::Lost(packet, _) => {
                let route = routes.entry(packet.id).or_insert(Route::of(packet));
                (route.event, route.lost) = (event.id, Some(event.at));
            }
            _ => {}
        }
    }
}

/// Returns whether a message is routine: a heartbeat, a successful AppendEntries reply, or client traffic,
/// which the client lanes already show.
fn is_routine(packet: &Packet) -> bool {
    match &packet.body {
        Body::Server(Message::AppendEntries(append)) => append.entries.is_empty(),
        Body::Server(Message::AppendEntriesReply(reply)) => reply.success,
        Body::Server(_) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn push_tenths_matches_float_formatting() {
        for length in [0.0, 0.4, -0.4, 7.0, 10.0, 99.9, -120.5, 1_000.1] {
            let mut path = String::new();
            push_tenths(&mut path, length);
            assert_eq!(path, length.to_string());
        }
    }
}
