//! Highlights over the history: the chain of causes from "Why?", selected and hovered events, and notes.

use yew::prelude::*;

use crate::raft::Time;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::statement::{Party, Statement};
use crate::ui::base::clock;
use crate::ui::base::selection::Selection;
use crate::ui::legacy::history::window::Window;
use crate::ui::state::model::Model;
use crate::ui::state::tools::find::highlight::{events_of_entry, lane_of};
use crate::words::language::scenario_text;
use crate::{why, words};

/// The highlights, in the picture's coordinates so that they scroll with it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// The chain of causes, earliest first.
    pub chain: Vec<(f64, f64)>,
    /// The selected and hovered events.
    pub spots: Vec<(f64, f64)>,
    /// The messages that triggered those events, as `[x1, y1, x2, y2]`.
    pub strokes: Vec<[f64; 4]>,
    /// The position and text of each note.
    pub notes: Vec<(f64, String)>,
    /// The position and caption of the hovered event.
    pub words: Option<(f64, String)>,
}

/// Collects the current highlights from the model.
pub fn collect(model: &Model) -> Highlights {
    let window = &model.window;
    let margins = window.margins();
    let mut linked = Highlights::default();
    let visible = margins.left - window.shift()..=window.width - margins.right - window.shift();
    if let Some(asked) = &model.asked {
        let steps = asked.why.steps.iter();
        linked.chain = steps.filter_map(|step| event_position(window, find(model, step.event)?)).collect();
    }
    for selection in [model.selection, model.pointed].into_iter().flatten() {
        match selection {
            Selection::Event(id) => linked.add_event(window, find(model, id)),
            Selection::Message(id) => {
                let flight = model.frame.cluster.network.in_flight.get(&id);
                linked.add_event(window, flight.and_then(|flight| find(model, flight.packet.sent_in)));
            }
            Selection::Entry(_, index) => {
                events_of_entry(model, index)
                    .into_iter()
                    .for_each(|event| linked.add_event(window, Some(event)));
            }
            _ => {}
        }
    }
    if let Some(Selection::Event(id)) = model.pointed {
        let caption = |event: &Event| format!("{}  {}", clock::seconds(event.at), words::caption(event).text);
        linked.words = find(model, id).map(|event| (x(window, event.at), caption(event)));
    }
    let notes = model.player.recording().acts.iter().filter_map(|act| match &act.statement {
        Statement::Note(text) => Some((x(window, act.at), scenario_text(text).into())),
        _ => None,
    });
    linked.notes = notes.filter(|(x, _)| visible.contains(x)).collect();
    linked
}

impl Highlights {
    fn add_event(&mut self, window: &Window, event: Option<&Event>) {
        let Some(event) = event else { return };
        self.spots.extend(event_position(window, event));
        if let Trigger::Arrival(packet) = &event.trigger {
            let ends = [y(window, packet.from), y(window, packet.to)];
            if let [Some(from), Some(to)] = ends {
                self.strokes.push([x(window, packet.sent_at), from, x(window, event.at), to]);
            }
        }
    }

    fn is_empty(&self) -> bool {
        self.chain.is_empty() && self.spots.is_empty() && self.notes.is_empty()
    }
}

fn find(model: &Model, id: EventId) -> Option<&Event> {
    why::find(model.player.kept_events(), id)
}

/// Returns an event's coordinates, or `None` if it belongs to no lane.
fn event_position(window: &Window, event: &Event) -> Option<(f64, f64)> {
    Some((x(window, event.at), y(window, lane_of(event)?)?))
}

fn x(window: &Window, at: Time) -> f64 {
    window.place(at) - window.shift()
}

fn y(window: &Window, party: Party) -> Option<f64> {
    match party {
        Party::Server(id) => window.picture.rows.iter().find(|row| row.server == id).map(|row| row.y),
        Party::Client(id) => window.picture.clients.iter().find(|row| row.client == id).map(|row| row.y),
    }
}

/// Renders the highlights.
pub fn view(linked: &Highlights) -> Html {
    if linked.is_empty() {
        return html! { <g key="linked" class="linked"></g> };
    }
    let at = |x: f64| (x * 10.0).round() / 10.0;
    let chain = linked.chain.iter().enumerate();
    let chain: String =
        chain.map(|(n, (x, y))| format!("{}{} {y}", if n == 0 { 'M' } else { 'L' }, at(*x))).collect();
    let strokes: String =
        linked.strokes.iter().map(|[x, y, to, y_to]| format!("M{} {y}L{} {y_to}", at(*x), at(*to))).collect();
    let link = |(n, (x, y)): (usize, &(f64, f64))| html! { <circle key={n} class="link-spot" cx={at(*x).to_string()} cy={y.to_string()} r="3.5" /> };
    let spot = |(n, (x, y)): (usize, &(f64, f64))| html! { <circle key={n} class="spot" cx={at(*x).to_string()} cy={y.to_string()} r="8" /> };
    let note = |(n, (x, text)): (usize, &(f64, String))| {
        html! { <g key={n} class="noted-flag"><path d={format!("M{} 100V2h11l-3 4 3 4h-11", at(*x))} /><title>{ text }</title></g> }
    };
    html! {
        <g key="linked" class="linked">
            <g>{ for linked.notes.iter().enumerate().map(note) }</g>
            <path class="chain-under" d={chain.clone()} />
            <path class="chain" d={chain} />
            <path class="pointed-flight" d={strokes} />
            <g>{ for linked.chain.iter().enumerate().map(link) }</g>
            <g>{ for linked.spots.iter().enumerate().map(spot) }</g>
        </g>
    }
}
