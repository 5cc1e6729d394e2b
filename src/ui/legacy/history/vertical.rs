//! The rows of the vertical history on a phone: one per notable event, oldest first.

use std::rc::Rc;

use crate::raft::note::Note;
use crate::raft::{ServerId, Term, Time};
use crate::recording::timeline::Timeline;
use crate::recording::timeline::lanes::Lane;
use crate::recording::{Frame, Player};
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::statement::Party;
use crate::words::{self, Weight};

/// Maximum number of rows, which is more than anyone scrolls through on a phone.
const MAX_ROWS: usize = 120;

/// The rows of the vertical history, cached per frame.
#[derive(Clone, Debug, Default)]
pub struct VerticalHistory {
    cached_for: Option<Rc<Frame>>,
    pub rows: Rows,
}

/// Rows as a component property, compared by pointer.
#[derive(Clone, Debug, Default)]
pub struct Rows(pub Rc<Vec<Row>>);

impl PartialEq for Rows {
    fn eq(&self, other: &Rows) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The row of one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub id: EventId,
    pub at: Time,
    /// The event's caption.
    pub text: String,
    /// Whether the event is a turning point.
    pub turning: bool,
    /// Each server's term after the event, or `None` if it is down.
    pub terms: Vec<Option<Term>>,
    /// Index of the lane in which the event happened, if it happened on a server.
    pub place: Option<usize>,
    /// Index of the sender's lane, if a message from a server arrived.
    pub sender: Option<usize>,
    pub mark: EventSymbol,
}

/// The symbol of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventSymbol {
    /// An ordinary event.
    Dot,
    /// An election was won.
    Crown,
    /// A server crashed, or a message was lost.
    Cross,
}

impl VerticalHistory {
    /// Rebuilds the rows if the player's frame has changed.
    pub fn sync(&mut self, player: &Player) {
        let frame = player.frame();
        if !self.cached_for.as_ref().is_some_and(|cached_for| Rc::ptr_eq(cached_for, &frame)) {
            self.rows = Rows(Rc::new(rows(player)));
            self.cached_for = Some(frame);
        }
    }
}

/// Builds rows for the latest events, skipping routine ones such as heartbeats.
fn rows(player: &Player) -> Vec<Row> {
    let notable =
        player.events().iter().rev().filter(|event| words::weight(event) > Weight::Dull).take(MAX_ROWS);
    let mut rows: Vec<Row> = notable.map(|event| row(player.timeline(), event)).collect();
    rows.reverse();
    rows
}

fn row(timeline: &Timeline, event: &Event) -> Row {
    let lane = |id: ServerId| timeline.lanes.keys().position(|other| *other == id);
    let of_party = |party: Party| match party {
        Party::Server(id) => lane(id),
        Party::Client(_) => None,
    };
    let (place, sender) = match &event.trigger {
        Trigger::Arrival(packet) => (of_party(packet.to), of_party(packet.from)),
        Trigger::Written(id) | Trigger::Timer(id) => (lane(*id), None),
        _ => (event.notes().next().and_then(|(id, _)| lane(id)), None),
    };
    let crash = event.news.iter().find_map(|detail| match detail {
        EventDetail::Crashed { server, .. } => lane(*server),
        _ => None,
    });
    let elected = event.notes().find(|(_, note)| matches!(note, Note::Elected { .. }));
    let crown = elected.and_then(|(id, _)| lane(id));
    let lost = event.news.iter().any(|detail| matches!(detail, EventDetail::Lost(..)));
    let mark = match (crown, crash.is_some() || lost) {
        (Some(_), _) => EventSymbol::Crown,
        (None, true) => EventSymbol::Cross,
        (None, false) => EventSymbol::Dot,
    };
    Row {
        id: event.id,
        at: event.at,
        text: words::caption(event).text,
        turning: words::weight(event) == Weight::Turning,
        terms: timeline.lanes.values().map(|lane| term_after(lane, event.id)).collect(),
        place: crown.or(crash).or(place),
        sender,
        mark,
    }
}

/// Returns a server's term after `event`, or `None` if it is down or has not joined yet.
fn term_after(lane: &Lane, event: EventId) -> Option<Term> {
    let begun = lane.spans.partition_point(|span| span.event <= event);
    lane.spans[..begun].last().and_then(|span| span.term)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::statement::Setup;
    use crate::sim::statement::Statement;

    #[test]
    fn elections_and_crashes_are_marked_in_their_servers_lane() {
        let mut player = Player::new(Setup { servers: 3, ..Setup::default() }).unwrap();
        let s2 = ServerId(2);
        player.act(Statement::Timeout(s2.into())).unwrap();
        player.act(Statement::Settle(Vec::new())).unwrap();
        player.act(Statement::Kill(s2)).unwrap();

        let rows = rows(&player);
        let of = |mark| rows.iter().find(|row| row.mark == mark).expect("there is such a row");
        assert_eq!(of(EventSymbol::Crown).place, Some(1));
        let crash = of(EventSymbol::Cross);
        assert_eq!((crash.place, crash.terms[1], crash.terms[0]), (Some(1), None, Some(Term(1))));
        assert!(
            rows.iter().any(|row| row.sender.is_some() && row.place.is_some()),
            "a message came from a lane"
        );
        assert!(rows.is_sorted_by_key(|row| row.id));
    }
}
