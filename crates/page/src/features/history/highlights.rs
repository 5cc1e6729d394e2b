//! What stands out in the History: the causes that *Why?* names, and what is selected or under the pointer.

use crate::base::clock;
use crate::base::selection::Selection;
use crate::diagram::{Figure, Line};
use crate::features::inspector::highlight::{events_of_entry, lane_of};
use crate::model::page::RunPage;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::{why, words};

/// The highlights, in the figure's coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// The highlighted messages. `points` has the highlighted events on the rows.
    pub lines: Vec<Line>,
    pub points: Vec<(i32, i32)>,
    /// The caption of the event under the pointer.
    pub words: Option<String>,
}

pub fn collect(page: &RunPage) -> Highlights {
    let mut found = Highlights::default();
    let Some(figure) = page.run.viewport.figure() else { return found };
    let find = |id: EventId| why::find(page.run.timeline.player().kept_events(), id);
    let causes =
        page.run.explanation.iter().flat_map(|asked| &asked.why().steps).filter_map(|step| find(step.event));
    causes.for_each(|event| found.add_event(figure, event));
    for selection in [page.run.selection, page.run.hovered].into_iter().flatten() {
        match selection {
            Selection::Event(id) => find(id).into_iter().for_each(|event| found.add_event(figure, event)),
            Selection::Message(id) => found.lines.extend(figure.line_of(id)),
            Selection::Entry(_, index) => {
                events_of_entry(page, index).into_iter().for_each(|event| found.add_event(figure, event));
            }
            Selection::Server(_) | Selection::Link(_) | Selection::Client(_) => {}
        }
    }
    if let Some(Selection::Event(id)) = page.run.hovered {
        found.words =
            find(id).map(|event| format!("{}: {}", clock::seconds(event.at), words::caption(event).text));
    }
    found
}

impl Highlights {
    /// Adds an event, and the message that arrived or was lost in it.
    fn add_event(&mut self, figure: &Figure, event: &Event) {
        let packet =
            if let Trigger::Arrival(packet) = &event.trigger { Some(packet) } else { event.handled.as_ref() };
        let is_lost =
            |id| event.news.iter().any(|it| matches!(it, EventDetail::Lost(lost, _) if lost.id == id));
        let Some(row) = packet.map(|packet| packet.to).or_else(|| lane_of(event)) else { return };
        let point = (figure.position(event.id, event.at), figure.y(row));
        if point.0 <= figure.begin {
            return;
        }
        self.points.extend(packet.is_none_or(|packet| !is_lost(packet.id)).then_some(point));
        // The figure has no arrow for a heartbeat, so a line is made here for a heartbeat that arrived.
        self.lines.extend(packet.and_then(|packet| {
            let from = (figure.position(packet.sent_in, packet.sent_at), figure.y(packet.from));
            figure.line_of(packet.id).or((!is_lost(packet.id)).then_some(Line { from, to: point }))
        }));
    }
}
