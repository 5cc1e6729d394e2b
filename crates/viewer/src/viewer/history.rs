//! Draws the lines of a message log around the current line, in the same kind of diagram that the History uses for
//! simulated runs.

use std::rc::Rc;

use raftarium::views::{forward, raw_svg, use_size};
use yew::prelude::*;

use super::steps::{self, event_of, step_of};
use crate::diagram::svg::{self, Layers, NAMES_WIDTH, Paint};
use crate::diagram::{Figure, Flight, Layout, Place, Target};
use crate::foreign::Run;
use crate::foreign::log::{ServerId, StepId};
use crate::foreign::palette::Palette;
use crate::raft::{Term, Time};

/// The first line that is laid out is a multiple of this number, so that the layout doesn't shift each time the user
/// steps to the next line.
const BLOCK_LINES: usize = 100;
/// The number of lines that are laid out after the current one.
const FUTURE_LINES: usize = 60;

pub(super) const LEGEND: &str = "A thick line leads, a dashed line asks for votes, and the colour is the term. A black arrow says yes, a dotted arrow no, × is a lost message, and ✓ applies an entry. Circled lines are evidence. In the ring, t ≥ 3 is term 3 or higher, and a dotted link is down.";

#[derive(Properties)]
pub(super) struct Props {
    pub run: Rc<Run>,
    pub palette: Rc<Palette>,
    pub servers: Vec<ServerId>,
    pub now: StepId,
    pub seek: Callback<StepId>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.run, &other.run) && (self.now, &self.servers) == (other.now, &other.servers)
    }
}

#[component]
pub(super) fn History(Props { run, palette, servers, now, seek }: &Props) -> Html {
    let width = use_state_eq(|| 1_000);
    let measured = width.setter();
    let node = use_size(Callback::from(move |(width, _)| measured.set(width as i32)));
    let lines =
        (now / BLOCK_LINES).saturating_sub(2) * BLOCK_LINES..(now + FUTURE_LINES).min(run.log.steps.len());
    let layout = steps::lay_out(run, servers, lines.clone());
    let (figure, moment) = (layout.figure(), (event_of(*now), steps::time_of(&run.log, *now)));
    let length = *width - NAMES_WIDTH;
    let left = (figure.position(moment.0, moment.1) - length * 3 / 4).max(0);
    let terms =
        lines.clone().filter_map(|step| run.log.call_at(step)).flat_map(|it| [Some(it.term), it.reply_term]);
    let recoloured =
        terms.flatten().map(|term| (Term(term.max(0) as u64), Term(10 + palette.hue(term)))).collect();
    let paint = Paint { recoloured, ..Paint::page("log-") };
    let evidence = draw_evidence(run, &layout, &paint, *now, lines.clone());
    let marks = svg::draw_still(figure, &paint, (left, *width), moment, &evidence);
    let (pressed, own) = (figure.crop(left, left + length), node.clone());
    let onclick = forward(seek, move |event: MouseEvent| {
        let corner = own.cast::<web_sys::Element>()?.get_bounding_client_rect();
        let (x, y) = (event.client_x() - corner.left() as i32, event.client_y() - corner.top() as i32);
        Some(find_line(&pressed, left + x - NAMES_WIDTH, y))
    });
    html! {
        <div class="log-history" aria-hidden="true" ref={node} {onclick}>
            <svg width="1" height={figure.extent().to_string()}></svg>{ raw_svg("history-fixed", &marks) }
        </div>
    }
}

/// Circles the lines that are evidence of the fault or that have a hint. Also draws the messages that have been sent,
/// but neither arrive nor get lost within `lines`.
fn draw_evidence(
    run: &Run,
    layout: &Layout,
    paint: &Paint,
    now: StepId,
    lines: std::ops::Range<StepId>,
) -> String {
    let figure = layout.figure();
    let is_evidence = |step: &StepId| {
        run.fault.as_ref().is_some_and(|it| it.evidence.contains(step)) || run.hint_at(*step).is_some()
    };
    let place = |step: StepId| {
        let row = steps::row_of(steps::actor_of(&run.log, step)?);
        Some((figure.position(event_of(step), steps::time_of(&run.log, step)), figure.y(row.into())))
    };
    let layers = Layers { figure, paint, latest: event_of(now) };
    let playhead = figure.position(event_of(now), steps::time_of(&run.log, now));
    let flights = layout.flights().filter(|flight| flight.post.sent_in <= event_of(now));
    let points: Vec<(i32, i32)> = lines.filter(is_evidence).filter_map(place).collect();
    flights.map(|flight| layers.flight(&flight, false, playhead, Flight::RESTING)).collect::<String>()
        + &layers.highlights(&[], &points)
}

/// Returns the line of the log that a point of the figure shows.
fn find_line(figure: &Figure, x: i32, y: i32) -> StepId {
    step_of(match (figure.target_at(x, y), figure.place_at(x, Time(0))) {
        (Some(Target::Message { sent_in, ended_in, .. }), _) => ended_in.unwrap_or(sent_in),
        (Some(Target::Event(event)), _) | (None, Place::After(event)) => event,
        (None, Place::At(_)) => figure.step_before(x).0,
    })
}
