//! The servers of a message log in a ring, with their links and the calls that are under way.

use std::f64::consts::TAU;

use raftarium::views::{
    CROWN, CountMark, Detail, Form, Lane, Point, RoleMark, Scale, Shape, Votes, ballot, body, lost_cross, px,
    role_class, svg_translate, svg_translate_and_scale,
};
use yew::prelude::*;

use super::{hue_of, place_of, short_name};
use crate::foreign::Run;
use crate::foreign::log::{Answer, Call, Event, Log, Rpc, StepId};
use crate::foreign::palette::Palette;
use crate::foreign::scene::{Role, Scene, ServerScene};
use crate::story::tallies::Delivery;

const RADIUS: f64 = 31.0;
const SCALE: Scale =
    Scale { radius: RADIUS, font: 15.0, k: 1.0, beside: false, roles: true, is_slide: false };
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
    let vote = |(place, voter): (usize, &ServerScene)| {
        let to = place_of(scene, voter.vote.filter(|id| *id != voter.id && linked > 0)?)?;
        let candidate = Some(&scene.servers[to])
            .filter(|it| matches!(it.role, Role::Candidate(_)) && it.term == voter.term)?;
        let [voter, candidate] = [voter, candidate].map(|server| run.log.servers[server.id].clone());
        let arrow = ballot(
            Lane::new(at(place), at(to), RADIUS + 4.0, RADIUS + 4.0, 0.0),
            true,
            Delivery::Arrived,
            1.0,
        );
        Some(
            html! { <g class="ballot yes" data-vote="yes" data-voter={voter} data-candidate={candidate}>{ arrow }</g> },
        )
    };
    let votes = scene.servers.iter().enumerate().filter_map(vote);
    let blamed = run.fault.as_ref().filter(|fault| fault.step == now).map(|fault| fault.server);
    let servers = scene
        .servers
        .iter()
        .enumerate()
        .map(|(place, one)| server(&run.log, scene, palette, one, at(place), blamed == Some(one.id)));
    html! {
        <svg class="ring log-ring" viewBox="-240 -206 480 412" role="img" aria-label="The servers and their messages. The table of logs says the same.">
            <g>{ for links }</g><g>{ for votes }</g><g>{ for servers }</g><g>{ for messages }</g>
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
    let role = match server.role {
        _ if server.is_down => RoleMark::None,
        Role::Unknown | Role::Follower => RoleMark::Follower,
        Role::Candidate(got) => RoleMark::Candidate(Votes {
            got,
            needed: scene.majority,
            voters: scene.servers.len(),
            pre: false,
        }),
        Role::Leader => RoleMark::Leader,
    };
    let class =
        classes!("server", server.term.map_or("unknown", |term| hue_of(palette, term)), role_class(role));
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
            { body(role, SCALE, false) }
            <text class="disc-name" y="-1" font-size="18">{ short_name(log, server.id) }</text>
            <text class="term" y="16" font-size="14">{ term }</text>
            <g transform={svg_translate(label)}>
                <text class={if server.role == Role::Leader { "id" } else { "word" }} font-size="15" text-anchor="middle">{ describe_role(scene, server) }</text>
                if server.role == Role::Leader { <path class="crown" d={CROWN} transform="translate(-36 0)" /> }
                if let RoleMark::Candidate(votes) = role { { count(votes, if at.y < 0.0 { -25.0 } else { 15.0 }) } }
            </g>
        </g>
    }
}

/// Draws a candidate's votes, centred at the height `y`.
fn count(Votes { got, needed, voters, .. }: Votes, y: f64) -> Html {
    let (got, detail) =
        (vec![String::new(); got], if voters > MAX_LINKED_SERVERS { Detail::Digits } else { Detail::Dots });
    let count = CountMark {
        got,
        needed,
        voters: voters.max(needed),
        refused: 0,
        lead: "",
        group: None,
        is_pre: false,
        detail,
    };
    html! { <g transform={svg_translate(Point { x: -count.size(SCALE.font).width / 2.0, y })}>{ count.draw(SCALE.font) }</g> }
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
    let yes = Shape::Yes { is_pre: false };
    let entries = |is_stack| Shape::Entries { term: None, is_stack, is_noop: false };
    let form = match (call.rpc, call.answer, log.entry_count(call)) {
        (Rpc::Append, Answer::Yes, _) if has(call.replied) => Form::new(Shape::Receipt, ""),
        (_, Answer::Yes, _) if has(call.replied) => Form::new(yes, "yes"),
        (_, Answer::No, _) if has(call.replied) => Form::new(Shape::No, "no"),
        _ if has(call.replied) => Form::new(Shape::Client { is_reply: true }, "reply"),
        (Rpc::Vote, ..) => Form::new(Shape::VoteRequest { is_pre: false }, "vote?"),
        (Rpc::Snapshot, ..) => Form::new(Shape::Snapshot, "snapshot"),
        (Rpc::Append, _, 0) if call.entries.is_some() || call.is_heartbeat => Form::new(Shape::Heartbeat, ""),
        (Rpc::Append, _, count @ 1..) => Form::new(entries(count > 1), &format!("+{count}")),
        _ => Form::new(Shape::Client { is_reply: false }, "?"),
    };
    let term = call.reply_term.filter(|_| has(call.replied)).unwrap_or(call.term);
    let hue = matches!(call.rpc, Rpc::Vote | Rpc::Append | Rpc::Snapshot).then(|| hue_of(palette, term));
    let cross = (is_current && matches!(log.steps[now].event, Event::Lost(_))).then(lost_cross);
    html! { <g class={classes!(hue, (!is_current).then_some("earlier"))} transform={svg_translate(at)}>{ form.draw() }{ for cross }</g> }
}
