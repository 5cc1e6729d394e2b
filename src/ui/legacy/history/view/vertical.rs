//! The vertical history for phones: one row per notable event, oldest at the top.
//!
//! Rows are not to scale in time, so that each has space for a sentence. The servers' lanes run down the left
//! side, and a message is a line from the sender's lane to the receiver's.

use yew::prelude::*;

use crate::raft::{ServerId, Term};
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::draw::auto_scroll::use_auto_scroll;
use crate::ui::draw::glyph::{CROSS, CROWN, hue, px};
use crate::ui::legacy::history::vertical::{EventSymbol, Row, Rows};
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::tools::screen::Panel;
use crate::words;
use crate::words::language::phrase;

/// Width of a lane in pixels, including the gap around its bar.
const LANE_WIDTH: f64 = 18.0;
const BAR_WIDTH: f64 = 9.0;
/// With more servers than this, the lanes get narrower.
const MAX_FULL_WIDTH_LANES: usize = 5;

/// Renders the vertical history, or nothing if another panel is open.
pub fn view(model: &Model, send: &Callback<Msg>) -> Html {
    match model.screen.panel {
        Panel::History => {
            let servers: Vec<ServerId> = model.player.timeline().lanes.keys().copied().collect();
            html! { <VerticalHistoryPanel key="upright" rows={model.upright.rows.clone()} {servers} due={words::no_leader(&model.frame.cluster)} send={send.clone()} /> }
        }
        _ => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub rows: Rows,
    /// The servers, in lane order.
    pub servers: Vec<ServerId>,
    /// A sentence about what happens next if there is no leader.
    pub due: Option<String>,
    pub send: Callback<Msg>,
}

/// The panel that holds the vertical history. It needs the stylesheet `styles/legacy.css`, which our page doesn't load.
#[component]
pub fn VerticalHistoryPanel(props: &Props) -> Html {
    let follow = use_auto_scroll(props.rows.clone());
    let lane = if props.servers.len() > MAX_FULL_WIDTH_LANES {
        LANE_WIDTH * MAX_FULL_WIDTH_LANES as f64 / props.servers.len() as f64
    } else {
        LANE_WIDTH
    };
    let width = lane * props.servers.len() as f64;
    let name = |(i, id): (usize, &ServerId)| {
        let text = if lane < LANE_WIDTH { id.0.to_string() } else { id.to_string() };
        html! { <text key={id.to_string()} x={px(lane * (i as f64 + 0.5))} y="14" text-anchor="middle">{ text }</text> }
    };
    html! {
        <section class="upright" aria-label={phrase!("history.history").text()}>
            <div class="upright-head" aria-hidden="true">
                <span>{ phrase!("history.time").text() }</span><svg width={px(width)} height="18">{ for props.servers.iter().enumerate().map(name) }</svg>
                <span>{ phrase!("history.what_happened").text() }</span>
            </div>
            <div class="upright-turns">
                { turning_point_button(Direction::Back, phrase!("history.previous_turning").text(), &props.send) }{ turning_point_button(Direction::Onward, phrase!("history.next_turning").text(), &props.send) }
            </div>
            <ol ref={follow.node} onscroll={follow.onscroll}>
                { for props.rows.0.iter().map(|row| event_row(row, lane, &props.send)) }
                <li key="due" class="due">{ props.due.clone().unwrap_or_default() }</li>
            </ol>
        </section>
    }
}

/// Renders a button that seeks to the previous or next turning point.
fn turning_point_button(direction: Direction, label: &'static str, send: &Callback<Msg>) -> Html {
    let go = send.reform(move |_: MouseEvent| Msg::Turn(direction));
    html! { <button class="btn" onclick={go}>{ label }</button> }
}

fn event_row(row: &Row, lane: f64, send: &Callback<Msg>) -> Html {
    let at = row.at;
    let go = send.reform(move |_: MouseEvent| Msg::Seek(at));
    let width = lane * row.terms.len() as f64;
    let x = |position: usize| px(lane * (position as f64 + 0.5));
    let bar = |(i, term): (usize, &Option<Term>)| match term {
        Some(term) => html! {
            <rect key={i} class={classes!("lane", hue(*term))} x={px(lane * (i as f64 + 0.5) - BAR_WIDTH.min(lane * 0.6) / 2.0)} y="-2"
                width={px(BAR_WIDTH.min(lane * 0.6))} height="110%" />
        },
        None => html! { <line key={i} class="lane-down" x1={x(i)} x2={x(i)} y1="0" y2="100%" /> },
    };
    html! {
        <li key={row.id.0}>
            <button class={row.turning.then_some("turning")} onclick={go}>
                <time>{ clock::seconds(at) }</time>
                <svg width={px(width)} height="100%" aria-hidden="true">
                    { for row.terms.iter().enumerate().map(bar) }
                    <g>{ for row.sender.zip(row.place).map(|(from, to)| html! {
                        <line class="flight" x1={x(from)} y1="0" x2={x(to)} y2="50%" />
                    }) }</g>
                    <g>{ for row.place.map(|position| mark(row.mark, x(position))) }</g>
                </svg>
                <span>{ &row.text }</span>
            </button>
        </li>
    }
}

/// Renders a mark in the middle of its row. The row's height is unknown, so a nested SVG is placed at 50%.
fn mark(mark: EventSymbol, x: String) -> Html {
    let drawn = match mark {
        EventSymbol::Dot => html! { <circle class="solid" r="4" /> },
        EventSymbol::Crown => {
            html! { <><rect class="under" x="-9" y="-10" width="18" height="18" rx="9" /><path class="solid" d={CROWN} transform="translate(0 5) scale(0.72)" /></> }
        }
        EventSymbol::Cross => {
            html! { <><path class="under-line" d={CROSS} /><path class="crash" d={CROSS} /></> }
        }
    };
    html! { <svg {x} y="50%" overflow="visible" width="1" height="1">{ drawn }</svg> }
}
