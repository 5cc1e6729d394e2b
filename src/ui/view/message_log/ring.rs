//! The servers of a message log in a ring, with their links and the calls that are under way.

use std::f64::consts::TAU;

use yew::prelude::*;

use super::{hue_of, place_of, short_name};
use crate::foreign::Run;
use crate::foreign::log::{Answer, Call, Event, Log, Rpc, StepId};
use crate::foreign::palette::Palette;
use crate::foreign::scene::{Role, Scene, ServerScene};
use crate::ui::draw::geometry::Point;
use crate::ui::draw::glyph::message::{
    append_reply_shape, heartbeat, lost_cross, reply_pill, request_pill, value_box,
};
use crate::ui::draw::glyph::{CROWN, px, svg_translate, svg_translate_and_scale};

const RADIUS: f64 = 31.0;
/// The half axes of the ring.
const RING: Point = Point { x: 170.0, y: 122.0 };
/// With more servers than this, links and messages would hide each other.
const MAX_LINKED_SERVERS: usize = 9;

pub(super) fn view(run: &Run, scene: &Scene, palette: &Palette, now: StepId) -> Html {
    let count = scene.servers.len();
    let at = |place: usize| {
        let angle = TAU * place as f64 / count as f64;
        Point { x: RING.x * angle.sin(), y: -RING.y * angle.cos() }
    };
    let linked = if count <= MAX_LINKED_SERVERS { count } else { 0 };
    let links = (0..linked).flat_map(|one| (0..one).map(move |other| (one, other))).map(|(one, other)| {
        let ends = (scene.servers[one].id, scene.servers[other].id);
        let is_cut = scene.cuts.contains(&ends) || scene.cuts.contains(&(ends.1, ends.0));
        let d = format!("M{} {}L{} {}", px(at(one).x), px(at(one).y), px(at(other).x), px(at(other).y));
        html! { <g class={classes!("link", is_cut.then_some("cut"))}><path class="line" {d} stroke-dasharray={is_cut.then_some("2 7")} /></g> }
    });
    let current = run.log.call_at(now).map(|call| call.sent);
    let mut calls: Vec<&Call> =
        scene.calls.iter().map(|id| &run.log.calls[*id]).filter(|call| call.from != call.to).collect();
    // Requests that will never arrive would wait on the ring for seconds.
    calls.retain(|call| {
        Some(call.sent) != current && linked > 0 && call.received.is_some() && call.ended.is_some()
    });
    calls.extend(run.log.call_at(now));
    let messages = calls.into_iter().filter_map(|call| {
        let ends = [at(place_of(scene, call.from)?), at(place_of(scene, call.to)?)];
        Some(message(&run.log, palette, call, ends, now, Some(call.sent) == current))
    });
    let blamed = run.fault.as_ref().filter(|fault| fault.step == now).map(|fault| fault.server);
    let servers = scene
        .servers
        .iter()
        .enumerate()
        .map(|(place, one)| server(&run.log, scene, palette, one, at(place), blamed == Some(one.id)));
    html! {
        <svg class="ring log-ring" viewBox="-240 -188 480 376" role="img" aria-label="The servers and their messages. The table of logs says the same.">
            <g>{ for links }</g><g>{ for servers }</g><g>{ for messages }</g>
        </svg>
    }
}

/// Returns the words beside a server.
pub(super) fn describe_role(scene: &Scene, server: &ServerScene) -> String {
    match server.role {
        _ if server.is_down => "crashed".into(),
        Role::Unknown => "role unknown".into(),
        Role::Follower => "follower".into(),
        Role::Candidate(votes) if votes > scene.majority => format!("candidate, {votes} votes"),
        Role::Candidate(votes) => format!("candidate, {votes} of {} votes", scene.majority),
        Role::Leader => "leader".into(),
    }
}

fn server(
    log: &Log,
    scene: &Scene,
    palette: &Palette,
    server: &ServerScene,
    at: Point,
    is_blamed: bool,
) -> Html {
    let class = classes!(
        "server",
        server.term.map_or("unknown", |term| hue_of(palette, term)),
        server.is_down.then_some("crashed")
    );
    let is_dashed = server.is_down || matches!(server.role, Role::Candidate(_));
    let (term, size) = (
        server.term.map_or("t ?".into(), |term| format!("t ≥ {term}")),
        (8.0 / scene.servers.len() as f64).min(1.0),
    );
    // Labels are outside the ring, but stay inside the picture.
    let label = Point {
        x: at.x.clamp(-158.0, 158.0) - at.x,
        y: if at.y < 0.0 { -RADIUS - 13.0 } else { RADIUS + 23.0 },
    };
    html! {
        <g {class} transform={svg_translate_and_scale(at, size)} data-log-server={log.servers[server.id].clone()}>
            if is_blamed { <circle class="blamed" r={px(RADIUS + 9.0)} /> }
            if server.role == Role::Leader { <circle class="second-ring" r={px(RADIUS + 5.0)} stroke-width="3" /> }
            <circle class={classes!("disc", server.is_down.then_some("down"))} r={px(RADIUS)} stroke-width="1.8" stroke-dasharray={is_dashed.then_some("7 4")} />
            <text class="disc-name" y="-1" font-size="18">{ short_name(log, server.id) }</text>
            <text class="term" y="16" font-size="14">{ term }</text>
            <g transform={svg_translate(label)}>
                <text class={if server.role == Role::Leader { "id" } else { "word" }} font-size="15" text-anchor="middle">{ describe_role(scene, server) }</text>
                if server.role == Role::Leader { <path class="crown" d={CROWN} transform="translate(-36 0)" /> }
            </g>
        </g>
    }
}

/// Draws a call where it is: on its way, at its receiver, or as a reply on its way back.
fn message(
    log: &Log,
    palette: &Palette,
    call: &Call,
    [from, to]: [Point; 2],
    now: StepId,
    is_current: bool,
) -> Html {
    let has = |step: Option<StepId>| step.is_some_and(|step| step <= now);
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let (length, margin) = (dx.hypot(dy).max(1.0), RADIUS + 26.0);
    let distance = match (has(call.received), has(call.replied), has(call.ended)) {
        (_, true, true) | (false, ..) => margin,
        (true, false, _) => length - margin,
        (true, true, false) => length - margin - 12.0,
    };
    // Each direction has a side of the link.
    let at = Point {
        x: from.x + (dx * distance - dy * 9.0) / length,
        y: from.y + (dy * distance + dx * 9.0) / length,
    };
    let shape = match (call.rpc, call.answer, log.entry_count(call)) {
        (Rpc::Append, Answer::Yes | Answer::No, _) if has(call.replied) => {
            append_reply_shape(call.answer == Answer::Yes)
        }
        (_, Answer::Yes, _) if has(call.replied) => reply_pill("yes", None),
        (_, Answer::No, _) if has(call.replied) => reply_pill("no", None),
        _ if has(call.replied) => reply_pill("reply", None),
        (Rpc::Vote, ..) => request_pill("vote?", None),
        (Rpc::Snapshot, ..) => request_pill("snapshot", None),
        (Rpc::Append, _, 0) if call.entries.is_some() || call.is_heartbeat => heartbeat(),
        (Rpc::Append, _, count @ 1..) => value_box(&format!("+{count}")),
        _ => request_pill("?", Some("3 3")),
    };
    let term = call.reply_term.filter(|_| has(call.replied)).unwrap_or(call.term);
    let hue = matches!(call.rpc, Rpc::Vote | Rpc::Append | Rpc::Snapshot).then(|| hue_of(palette, term));
    let cross = (is_current && matches!(log.steps[now].event, Event::Lost(_))).then(lost_cross);
    html! { <g class={classes!(hue, (!is_current).then_some("earlier"))} transform={svg_translate(at)}>{ shape }{ for cross }</g> }
}
