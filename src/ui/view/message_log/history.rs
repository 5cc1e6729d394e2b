//! The lines of a message log around the current one: a lane for each server, and an arrow for each message.
//!
//! Lines are evenly spaced, because only their order is known for sure.

use yew::prelude::*;

use super::{hue_of, place_of, short_name};
use crate::foreign::Run;
use crate::foreign::log::{Event, ServerId, StepId};
use crate::foreign::palette::Palette;
use crate::foreign::scene::{HISTORY_STEPS, Scene};
use crate::ui::draw::glyph::px;

/// The number of steps that are shown after the current one.
const FUTURE_STEPS: usize = 8;
const COLUMNS: f64 = (HISTORY_STEPS + FUTURE_STEPS) as f64;

pub(super) const LEGEND: &str = "Each column is a line of the log, and the colour changes with the term. › sends, ● arrives, ‹ answers, × no answer, ■ crash, ▲ start, ✓ applies. Shaded lines are evidence. In the ring, t ≥ 3 is term 3 or higher, and a dotted link is down.";

pub(super) fn view(
    run: &Run,
    scene: &Scene,
    palette: &Palette,
    now: StepId,
    seek: &Callback<StepId>,
) -> Html {
    let log = &run.log;
    let percent = |share: f64| format!("{}%", px(share * 100.0));
    let column = |step: StepId| step as f64 - now as f64 + HISTORY_STEPS as f64 - 1.0;
    let x = |step: StepId| percent((column(step) + 0.5) / COLUMNS);
    let lane = |place: usize| percent((place as f64 + 0.5) / scene.servers.len() as f64);
    let y = |id: ServerId| place_of(scene, id).map(lane);
    let steps = (now + 1).saturating_sub(HISTORY_STEPS)..(now + 1 + FUTURE_STEPS).min(log.steps.len());
    let lanes = scene.servers.iter().enumerate().map(|(place, server)| {
        let term = |(term, step): (&Option<_>, StepId)| {
            let [x1, x2] = [0.0, 1.0].map(|edge| percent((column(step) + edge) / COLUMNS));
            Some(html! { <line class={classes!("term", hue_of(palette, (*term)?))} {x1} {x2} y1={lane(place)} y2={lane(place)} /> })
        };
        html! { <g><line class="lane" x2="100%" y1={lane(place)} y2={lane(place)} />{ for server.terms.iter().zip(steps.clone()).filter_map(term) }</g> }
    });
    let mark = |step: StepId| {
        let class = classes!((step > now).then_some("ahead"));
        // An arrow is drawn at its end. One from before the picture comes in from its edge.
        let arrow = |begin: StepId, from, to, kind: &'static str| {
            let x1 = x(begin.max(steps.start.saturating_sub(FUTURE_STEPS)));
            Some(
                html! { <g class={class.clone()}><line class={kind} {x1} y1={y(from)?} x2={x(step)} y2={y(to)?} /><circle cx={x(step)} cy={y(to)?} r="2.5" /></g> },
            )
        };
        let sign = |id, sign: &'static str| {
            Some(html! { <text class={class.clone()} x={x(step)} y={y(id)?} dy="5">{ sign }</text> })
        };
        match (log.steps[step].event, log.call_at(step)) {
            (Event::Receive(_), Some(call)) => arrow(call.sent, call.from, call.to, "request"),
            (Event::Return(_), Some(call)) => arrow(call.replied?, call.to, call.from, "reply"),
            (Event::Send(_), Some(call)) => sign(call.from, "›"),
            (Event::Reply(_), Some(call)) => sign(call.to, "‹"),
            (Event::Lost(_), Some(call)) => sign(call.from, "×"),
            (Event::Crash(id), _) => sign(id, "■"),
            (Event::Start(id), _) => sign(id, "▲"),
            (Event::Apply(id, _), _) => sign(id, "✓"),
            _ => None,
        }
    };
    let spot = |step: StepId| {
        let is = |test: fn(&crate::foreign::Fault, StepId) -> bool| {
            run.fault.as_ref().is_some_and(|fault| test(fault, step))
        };
        let kind =
            match (is(|fault, step| fault.step == step), is(|fault, step| fault.evidence.contains(&step))) {
                (true, _) => Some("fault"),
                (_, is_evidence) => (is_evidence || run.hint_at(step).is_some()).then_some("evidence"),
            };
        html! {
            <rect class={classes!("spot", kind)} x={percent(column(step) / COLUMNS)} width={percent(1.0 / COLUMNS)} height="100%" onclick={seek.reform(move |_| step)}>
                <title>{ format!("line {}: {}", log.steps[step].line, log.describe(step)[0]) }</title>
            </rect>
        }
    };
    html! {
        <div class="log-history" aria-hidden="true">
            <svg class="names">{ for scene.servers.iter().enumerate().map(|(place, server)| html! { <text y={lane(place)} dy="4">{ short_name(log, server.id) }</text> }) }</svg>
            <svg>
                <g>{ for lanes }</g>
                <g>{ for steps.clone().filter_map(mark) }</g>
                <line class="playhead" x1={x(now)} x2={x(now)} y2="100%" />
                <g>{ for steps.clone().map(spot) }</g>
            </svg>
        </div>
    }
}
