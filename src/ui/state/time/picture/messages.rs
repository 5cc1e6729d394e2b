//! Lays out messages as slanted lines from the sender's lane to the receiver's. Lost messages end in a cross.
//!
//! Lines are drawn at full length, and the view hides everything after the playhead. A line therefore grows
//! as its message travels, and seeking needs no redraw.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::raft::Time;
use crate::raft::message::Message;
use crate::sim::event::{Event, EventId, News, Trigger};
use crate::sim::packet::{Body, MessageId, Packet};
use crate::ui::state::time::picture::parts::{Flights, Hit};
use crate::ui::state::time::picture::{Drawing, tenth};

/// Fraction of the line drawn for a message that is lost as it is sent, which would otherwise be invisible.
const STUB: f64 = 0.4;

/// A message's trip from sender to receiver.
struct Way<'a> {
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
        let mut ways = BTreeMap::new();
        events.iter().for_each(|event| follow(&mut ways, event));
        for flight in self.frame.cluster.network.in_flight.values() {
            let way = ways.entry(flight.packet.id).or_insert(Way::of(&flight.packet));
            if way.event == flight.packet.sent_in {
                way.end = flight.packet.arrives_at;
            }
        }
        let mut flights = Flights::default();
        ways.values().for_each(|way| self.way(&mut flights, way));
        flights
    }

    fn way(&self, flights: &mut Flights, way: &Way) {
        let Way { packet, event, end, lost } = *way;
        let (Some(y), Some(to)) = (self.at(packet.from), self.at(packet.to)) else { return };
        let length = (end - packet.sent_at).0.max(1) as f64;
        let part = match lost {
            Some(at) if at == packet.sent_at => STUB,
            Some(at) => ((at - packet.sent_at).0 as f64 / length).min(1.0),
            None => 1.0,
        };
        let x = self.x(packet.sent_at);
        let (from, to) = ((x, y), (tenth(x + part * length * self.canvas.scale), tenth(y + part * (to - y))));
        let path = if is_thin(packet) { &mut flights.thin } else { &mut flights.thick };
        let _ = write!(path, "M{} {}L{} {}", from.0, from.1, to.0, to.1);
        flights.hits.push(Hit { from, to, event });
        if lost.is_some() {
            let _ = write!(flights.lost, "M{} {}l6 6m0 -6l-6 6", tenth(to.0 - 3.0), tenth(to.1 - 3.0));
            flights.hits.push(Hit { from: to, to, event });
        }
    }
}

impl Way<'_> {
    fn of(packet: &Packet) -> Way<'_> {
        Way { packet, event: packet.sent_in, end: packet.arrives_at, lost: None }
    }
}

/// Records the messages that `event` sent, delivered or lost. The user can deliver a message earlier or later
/// than scheduled.
fn follow<'a>(ways: &mut BTreeMap<MessageId, Way<'a>>, event: &'a Event) {
    if let Trigger::Arrival(packet) = &event.trigger {
        ways.insert(packet.id, Way { event: event.id, end: event.at, ..Way::of(packet) });
    }
    for news in &event.news {
        match news {
            News::Sent(packet) => drop(ways.insert(packet.id, Way::of(packet))),
            News::Lost(packet, _) => {
                let way = ways.entry(packet.id).or_insert(Way::of(packet));
                (way.event, way.lost) = (event.id, Some(event.at));
            }
            _ => {}
        }
    }
}

/// Returns whether a message is routine: a heartbeat, a successful AppendEntries reply, or client traffic,
/// which the client lanes already show.
fn is_thin(packet: &Packet) -> bool {
    match &packet.body {
        Body::Server(Message::AppendEntries(append)) => append.entries.is_empty(),
        Body::Server(Message::AppendEntriesReply(reply)) => reply.success,
        Body::Server(_) => false,
        _ => true,
    }
}
