//! Highlights a selected or hovered item in every view.
//!
//! Views identify items by `data-` attributes. This module returns CSS selectors for the related items, and
//! the page puts them into one style rule, so hovering does not re-render the views.

use crate::base::selection::Selection;
use crate::facts::Trace;
use crate::features::events::filter::servers;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::log::Payload;
use crate::raft::note::Note;
use crate::raft::{Index, ServerId};
use crate::recording::{Frame, Player};
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::{Party, Statement};
use crate::why;

/// Maximum number of selectors in the highlight rule.
const MAX_SELECTORS: usize = 60;

/// Maximum number of recent events searched for those that concern a log entry.
const MAX_SCANNED_EVENTS: usize = 5_000;

/// Returns the CSS selectors of everything to highlight.
pub fn highlighted(page: &RunPage) -> Vec<String> {
    let mut lit: Vec<String> = Vec::new();
    let selected = page.run.selection.filter(|selection| !is_future_event(page.run, *selection));
    for selection in [selected, page.run.hovered].into_iter().flatten() {
        lit.extend(selectors_for(page, selection));
    }
    lit.sort();
    lit.dedup();
    lit.truncate(MAX_SELECTORS);
    lit
}

/// Returns whether the selection is an event after the playhead. It stays selected but is not highlighted.
fn is_future_event(run: &Run, selection: Selection) -> bool {
    let latest = run.timeline.frame().event.as_ref().map_or(EventId(0), |event| event.id);
    matches!(selection, Selection::Event(id) if id > latest)
}

fn selectors_for(page: &RunPage, selection: Selection) -> Vec<String> {
    match selection {
        Selection::Server(id) => party_selectors(id.into()),
        Selection::Client(id) => party_selectors(id.into()),
        Selection::Link(ends) => [party_selectors(ends.from), party_selectors(ends.to)].concat(),
        Selection::Entry(_, index) => {
            let about = events_of_entry(page, index).into_iter().flat_map(|event| event_selectors(event.id));
            std::iter::once(entry_selector(index)).chain(about).collect()
        }
        Selection::Message(id) => match page.run.timeline.frame().cluster.network.in_flight.get(&id) {
            Some(flight) => {
                [message_selectors(&flight.packet), event_selectors(flight.packet.sent_in)].concat()
            }
            None => vec![],
        },
        Selection::Event(id) => match why::find(page.run.timeline.player().kept_events(), id) {
            Some(found) => {
                [related_selectors(found), write_selectors(page.run, id).unwrap_or_default()].concat()
            }
            None => vec![],
        },
    }
}

/// Returns selectors for the copies of the write that was sent in an event; `None` if the transcript has no such write.
fn write_selectors(run: &Run, event: EventId) -> Option<Vec<String>> {
    let cluster = &run.timeline.frame().cluster;
    let mut items = run.commands.transcript().items.iter().filter(|item| item.event == Some(event));
    let (client, sequence) = items.find_map(|item| item.answer().filter(|it| it.entry.is_some())?.call)?;
    let write = Trace::of(cluster, client, cluster.clients.get(&client)?.call(sequence)?);
    Some(write.copies().iter().map(|(server, index)| cell_selector(*server, *index)).collect())
}

/// Returns the latest events that stored, committed or applied an entry. Returns nothing during playback,
/// because searching in every frame would be slow.
pub(crate) fn events_of_entry<'a>(page: &RunPage<'a>, wanted: Index) -> Vec<&'a Event> {
    let is_about = |detail: &EventDetail| match detail {
        EventDetail::Server(_, note) => entry_index(note) == Some(wanted),
        EventDetail::Applied { index, .. } => *index == wanted,
        _ => false,
    };
    let latest = page.run.timeline.player().events().iter().rev().take(MAX_SCANNED_EVENTS);
    let about = latest.filter(|event| event.news.iter().any(is_about));
    if page.needs_frames() { vec![] } else { about.take(MAX_SELECTORS / 4).collect() }
}

/// Returns selectors for a server or client in the ring, in row headers and in the history.
fn party_selectors(party: Party) -> Vec<String> {
    match party {
        Party::Server(id) => vec![format!("[data-server=\"{id}\"]"), format!("[data-of=\"{id}\"]")],
        Party::Client(id) => vec![format!("[data-client=\"{id}\"]"), format!("[data-of=\"{id}\"]")],
    }
}

fn entry_selector(index: Index) -> String {
    format!("[data-entry$=\":{index}\"]")
}

fn event_selectors(id: EventId) -> Vec<String> {
    vec![format!("[data-event=\"{}\"]", id.0)]
}

fn message_selectors(packet: &Packet) -> Vec<String> {
    let mut highlighted = vec![format!("[data-message=\"{}\"]", packet.id)];
    highlighted.extend(party_selectors(packet.from));
    highlighted.extend(party_selectors(packet.to));
    highlighted
}

fn related_selectors(event: &Event) -> Vec<String> {
    let mut highlighted = event_selectors(event.id);
    match &event.trigger {
        Trigger::Arrival(packet) => highlighted.extend(message_selectors(packet)),
        Trigger::Schedule => {}
        Trigger::Act(_) => highlighted.push(format!("[data-said=\"{}\"]", event.id.0)),
        Trigger::Timer(id) | Trigger::Written(id) => highlighted.extend(party_selectors((*id).into())),
        Trigger::ClientTimer(id) | Trigger::Load(id) => highlighted.extend(party_selectors((*id).into())),
    }
    for detail in &event.news {
        match detail {
            EventDetail::Sent(packet) => highlighted.push(format!("[data-message=\"{}\"]", packet.id)),
            EventDetail::Server(id, note) => {
                highlighted.extend(party_selectors((*id).into()));
                highlighted.extend(entry_index(note).map(|index| cell_selector(*id, index)));
            }
            EventDetail::Applied { server, index, payload: Payload::Command(_), .. } => {
                highlighted.push(cell_selector(*server, *index))
            }
            EventDetail::Crashed { server, .. }
            | EventDetail::Started { server }
            | EventDetail::Stalled { server, .. } => {
                highlighted.extend(party_selectors((*server).into()));
            }
            EventDetail::Invoked { client, .. } | EventDetail::Closed { client, .. } => {
                highlighted.extend(party_selectors((*client).into()));
            }
            _ => {}
        }
    }
    highlighted
}

fn cell_selector(server: ServerId, index: Index) -> String {
    format!("[data-entry=\"{server}:{index}\"]")
}

/// Returns the index of the log entry that a note is about.
fn entry_index(note: &Note) -> Option<Index> {
    match note {
        Note::Appended { index, .. }
        | Note::TermBegun { index }
        | Note::Committed { index, .. }
        | Note::CommitHeldBack { index, .. }
        | Note::Configured { index, .. }
        | Note::Accepted { last: index, stored: 1.., .. }
        | Note::Refused { prev: index, .. } => Some(*index),
        _ => None,
    }
}

/// Returns the server or client in whose history lane an event is drawn.
pub fn lane_of(event: &Event) -> Option<Party> {
    match &event.trigger {
        Trigger::Arrival(packet) => Some(packet.to),
        Trigger::Timer(id) | Trigger::Written(id) => Some((*id).into()),
        Trigger::ClientTimer(id) | Trigger::Load(id) => Some((*id).into()),
        Trigger::Schedule => None,
        Trigger::Act(statement) => match &**statement {
            Statement::Ask { client, .. } => Some((*client).into()),
            _ => servers(event).next().map(Party::Server),
        },
    }
}

/// Parses a `data-` attribute into the item it identifies.
pub(crate) fn parse_attribute(run: &Run, attribute: &str, value: &str) -> Option<Selection> {
    match attribute {
        "data-event" => Some(Selection::Event(EventId(value.parse().ok()?))),
        "data-message" => {
            let id = value.strip_prefix('m')?.parse().ok()?;
            Some(Selection::Message(crate::sim::packet::MessageId(id)))
        }
        "data-entry" => {
            let (server, index) = value.strip_prefix('S')?.split_once(':')?;
            Some(Selection::Entry(ServerId(server.parse().ok()?), Index(index.parse().ok()?)))
        }
        "data-said" => {
            let event = why::find(run.timeline.player().kept_events(), EventId(value.parse().ok()?))?;
            matches!(event.trigger, Trigger::Act(_)).then_some(Selection::Event(event.id))
        }
        _ => match value.split_at_checked(1)? {
            ("S", id) => Some(Selection::Server(ServerId(id.parse().ok()?))),
            ("c", id) => Some(Selection::Client(crate::sim::statement::ClientId(id.parse().ok()?))),
            _ => None,
        },
    }
}

/// Formats an item as `attribute=value`, or returns `None` for a link.
pub(crate) fn format_attribute(selection: Selection) -> Option<String> {
    Some(match selection {
        Selection::Server(id) => format!("data-server={id}"),
        Selection::Client(id) => format!("data-client={id}"),
        Selection::Message(id) => format!("data-message={id}"),
        Selection::Entry(id, index) => format!("data-entry={id}:{index}"),
        Selection::Event(id) => format!("data-event={}", id.0),
        Selection::Link(_) => return None,
    })
}

impl Selection {
    /// Returns whether the selected item exists at the current time.
    pub fn exists(self, run: &Run) -> bool {
        self.exists_in(run.timeline.frame(), run.timeline.player())
    }

    /// Returns whether the selected item exists in a frame of the player's run.
    pub(crate) fn exists_in(self, frame: &Frame, player: &Player) -> bool {
        let cluster = &frame.cluster;
        match self {
            Selection::Server(id) | Selection::Entry(id, _) => cluster.machines.contains_key(&id),
            Selection::Client(id) => cluster.clients.contains_key(&id),
            Selection::Message(id) => cluster.network.in_flight.contains_key(&id),
            Selection::Event(id) => player.kept_events().last().is_some_and(|last| last.id >= id),
            Selection::Link(_) => true,
        }
    }
}

/// The attributes that identify selectable items.
pub const ATTRIBUTES: [&str; 7] =
    ["data-event", "data-message", "data-entry", "data-said", "data-of", "data-server", "data-client"];
