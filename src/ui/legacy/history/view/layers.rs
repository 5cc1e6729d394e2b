//! Renders the lanes and their marks from a picture, independently of the playhead.

use yew::prelude::*;

use crate::raft::Term;
use crate::recording::timeline::lanes;
use crate::ui::base::term::hue;
use crate::ui::legacy::history::picture::parts::{CallBar, CallEnd, ClientRow, Picture, Row};
use crate::ui::legacy::history::view::SharedPicture;

/// Half the height a lane needs for a term number, in character widths.
const MIN_LABELLED_HALF_HEIGHT: f64 = 0.6;
/// Half the height a lane needs for an outline, in pixels. On thinner lanes it would hide the colour.
const MIN_OUTLINED_HALF_HEIGHT: f64 = 2.0;

/// Properties of a layer that depends only on the picture.
#[derive(Properties, PartialEq)]
pub(crate) struct LayerProps {
    pub picture: SharedPicture,
}

#[component]
pub(crate) fn LaneLabels(part: &LayerProps) -> Html {
    let Picture { rows, clients, columns, .. } = &*part.picture.0;
    let servers = rows.iter().map(|row| (row.server.to_string(), row.y));
    let lanes = servers.chain(clients.iter().map(|row| (row.client.to_string(), row.y)));
    // If lanes are thin, labels alternate between two columns. If that is not enough, some are skipped.
    let (every, staggered) = (columns.div_ceil(2).max(1), *columns > 1);
    let name = |(index, (name, y)): (usize, (String, f64))| {
        let x = match (staggered, index % 2) {
            (false, _) => 20,
            (true, 0) => 4,
            (true, _) => 34,
        };
        html! { <text key={name.clone()} class="lane-name" data-of={name.clone()} x={x.to_string()} y={(y + 5.0).to_string()}>{ name }</text> }
    };
    html! { <g>{ for lanes.step_by(every).enumerate().map(name) }</g> }
}

#[component]
pub(crate) fn Ruler(part: &LayerProps) -> Html {
    let picture = &part.picture.0;
    html! { <g>{ for picture.ticks.iter().map(|(x, text)| tick(*x, text, picture.bottom)) }</g> }
}

#[component]
pub(crate) fn PastLayer(part: &LayerProps) -> Html {
    let picture = &part.picture.0;
    let flights = &picture.flights;
    // Routine messages go beneath the lanes unless the view is zoomed in.
    let thin = flights.thin.clone();
    let (beneath, above) = if picture.is_near { (String::new(), thin) } else { (thin, String::new()) };
    html! {
        <g>
            <g>{ for picture.density.iter().enumerate().map(density_band) }</g>
            <path class="flight thin" d={beneath} />
            <g>{ for picture.rows.iter().map(lane) }</g>
            <path class="flight thin near" d={above} />
            <path class="flight" d={flights.thick.clone()} />
            <path class="flight lost" d={flights.lost.clone()} />
            <g>{ for picture.rows.iter().map(|row| term_labels(row, picture)) }</g>
            <path class="commits" d={picture.commits.clone()} />
            <g>{ for picture.rows.iter().map(crowns_and_crashes) }</g>
            <g>{ for picture.clients.iter().map(|row| call_bars(row, picture)) }</g>
            <path class="violated" d={picture.broken.iter().map(|x| format!("M{x} 22V{}M{} 12l8 8m0 -8l-8 8", picture.floor, x - 4.0)).collect::<String>()} />
        </g>
    }
}

#[component]
pub(crate) fn FutureLayer(part: &LayerProps) -> Html {
    let picture = &part.picture.0;
    html! { <g>{ for picture.rows.iter().map(|row| future_lane(row, picture.known)) }{ for picture.rows.iter().map(timeout_flag) }</g> }
}

/// Renders one shade of the message density.
fn density_band((index, path): (usize, &String)) -> Html {
    let opacity = (0.08 + 0.03 * index as f64).to_string();
    html! { <path key={index} class="density" fill-opacity={opacity} d={path.clone()} /> }
}

fn lane(row: &Row) -> Html {
    let half = row.half;
    let span = |(index, (from, to, term)): (usize, &(f64, f64, Option<Term>))| match term {
        Some(term) => {
            let (part, paused) = row.parts.get(index).copied().unwrap_or_default();
            let (half, class) = span_style(part, paused, half);
            html! {
                <rect key={index} class={classes!("lane", class, hue(*term))} x={from.to_string()} y={(row.y - half).to_string()}
                    width={(to - from).max(0.0).to_string()} height={(2.0 * half).to_string()} />
            }
        }
        None => {
            html! { <line key={index} class="lane-down" x1={from.to_string()} x2={to.to_string()} y1={row.y.to_string()} y2={row.y.to_string()} /> }
        }
    };
    let class = (half < MIN_OUTLINED_HALF_HEIGHT).then_some("thin-lane");
    html! { <g key={row.server.to_string()} {class}>{ for row.spans.iter().enumerate().map(span) }</g> }
}

/// Labels the terms that start in view, because colour alone does not identify a term.
fn term_labels(row: &Row, picture: &Picture) -> Html {
    let term_label = |(index, (from, to, term)): (usize, &(f64, f64, Option<Term>))| {
        let before = index.checked_sub(1).and_then(|before| row.spans[before].2);
        let term = term.filter(|term| before != Some(*term) && *from > picture.left)?;
        term_label(row, picture, term, (*from, *to))
    };
    html! { <g key={row.server.to_string()}>{ for row.spans.iter().enumerate().filter_map(term_label) }</g> }
}

/// Labels the terms that started before the visible range. These labels are pinned to the left edge.
pub(crate) fn pinned_term_labels(picture: &Picture, shift: f64, end: f64) -> Html {
    let term_label = |row: &Row| {
        let visible = row.spans.iter().skip_while(|(_, to, _)| to + shift <= 0.0);
        let term = visible.clone().next().filter(|(from, ..)| from + shift <= 0.0)?.2?;
        let to = visible.take_while(|(.., other)| *other == Some(term)).last()?.1 + shift;
        term_label(row, picture, term, (0.0, to.min(end)))
    };
    html! { <g>{ for picture.rows.iter().filter_map(term_label) }</g> }
}

/// Renders a term number at the start of a span, or returns `None` if it does not fit.
fn term_label(
    row: &Row,
    Picture { letter, .. }: &Picture,
    term: Term,
    (from, to): (f64, f64),
) -> Option<Html> {
    let text = term.to_string();
    let has_room =
        to - from > (text.len() + 2) as f64 * letter && row.half >= MIN_LABELLED_HALF_HEIGHT * letter;
    let (x, y) = ((from + letter).to_string(), (row.y + 4.2).to_string());
    let (top, height) = ((row.y - row.half + 1.0).to_string(), (2.0 * row.half - 2.0).to_string());
    // Many messages cross a lane where a term starts, so the label gets a background.
    let (left, width) = (from + 0.5 * letter, (text.len() as f64 * 1.1 + 1.0) * letter);
    has_room.then(|| {
        html! {
            <g key={format!("{} {from}", row.server)} class={classes!("lane-term", hue(term))}>
                <rect x={left.to_string()} y={top} width={width.to_string()} {height} /><text {x} {y}>{ text }</text>
            </g>
        }
    })
}

/// Returns a span's half height and CSS class: thick for a leader, dashed for a candidate, thin if paused.
fn span_style(part: lanes::Part, paused: bool, half: f64) -> (f64, Option<&'static str>) {
    match (part, paused) {
        (_, true) => (half * 0.35, Some("stalled")),
        (lanes::Part::Leads, _) => (half * 1.5, Some("leads")),
        (lanes::Part::Stands, _) => (half, Some("stands")),
        (lanes::Part::Follows, _) => (half, None),
    }
}

/// Renders the already simulated future as a thin lane.
fn future_lane(row: &Row, until: f64) -> Html {
    let span = |(index, (from, to, term)): (usize, &(f64, f64, Option<Term>))| {
        let to = to.min(until);
        let class = classes!("lane-known", term.map(hue));
        term.filter(|_| to > *from).map(|_| {
            html! { <rect key={index} {class} x={from.to_string()} y={(row.y - 2.0).to_string()} width={(to - from).to_string()} height="4" /> }
        })
    };
    html! { <g key={format!("{} known", row.server)}>{ for row.spans.iter().enumerate().filter_map(span) }</g> }
}

/// Renders crowns and crashes. They have no Yew keys, because two of them can happen at the same time.
fn crowns_and_crashes(row: &Row) -> Html {
    let crown = |x: &f64| {
        let to = format!("translate({x} {})", row.y - row.half - 1.0);
        html! { <path class="solid" transform={to} d="M-7 0V-8L-3-4L0-9L3-4L7-8V0Z" /> }
    };
    let crash = |x: &f64| {
        let d = format!("M{} {}l8 8m0 -8l-8 8", x - 4.0, row.y - 4.0);
        html! { <path class="crash" {d} /> }
    };
    html! {
        <g key={row.server.to_string()}>
            <g>{ for row.crowns.iter().map(crown) }</g>
            <g>{ for row.crashes.iter().map(crash) }</g>
        </g>
    }
}

/// Renders a client's operations as bars from call to answer.
fn call_bars(row: &ClientRow, Picture { left, letter, .. }: &Picture) -> Html {
    let (top, height) = (row.y - row.half, 2.0 * row.half);
    let bar = |call: &CallBar| {
        let (width, class) = (call.to - call.from, call.end.class());
        let begin = call.from.max(*left);
        let room = ((call.to - begin - 8.0) / letter).max(0.0) as usize;
        let command = call.text.split(" → ").next().unwrap_or_default();
        let text = [call.text.as_str(), command].into_iter().find(|text| text.chars().count() <= room);
        let text = text.filter(|_| row.half >= 6.0);
        html! {
            <g key={call.events.0.0}>
                <rect {class} x={call.from.to_string()} y={top.to_string()} width={width.to_string()} height={height.to_string()} rx="3" />
                if let Some(text) = text {
                    <text class="call-text" x={(begin + 5.0).to_string()} y={(row.y + 4.2).to_string()}>{ text }</text>
                }
            </g>
        }
    };
    let bars = |(end, path): &(CallEnd, String)| html! { <path key={end.class()} class={end.class()} d={path.clone()} /> };
    let retry = |x: &f64| {
        // Notch only the top and bottom edges, to keep the label readable.
        html! { <path class="retry" d={format!("M{x} {top}v4m0 {}v4", height - 8.0)} /> }
    };
    html! {
        <g key={row.client.to_string()}>
            <g>{ for row.bars.iter().map(bars) }</g>
            <g>{ for row.calls.iter().filter(|call| call.is_legible()).map(bar) }</g>
            <g>{ for row.retries.iter().map(retry) }</g>
        </g>
    }
}

fn timeout_flag(row: &Row) -> Html {
    let flag = |x: f64| {
        let d = format!("M{x} {}V{}h9l-3 3.5 3 3.5h-9", row.y + 6.0, row.y - 9.0);
        html! { <path class="flag" {d} /> }
    };
    html! {
        <g key={row.server.to_string()}>
            <line class="lane-ahead" x1="-10000" x2="10000" y1={row.y.to_string()} y2={row.y.to_string()} />
            { for row.due.map(flag) }
        </g>
    }
}

fn tick(x: f64, text: &str, bottom: f64) -> Html {
    html! { <text key={text.to_string()} class="tick" x={x.to_string()} y={bottom.to_string()} text-anchor="middle">{ text }</text> }
}
