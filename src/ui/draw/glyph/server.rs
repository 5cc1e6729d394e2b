//! A server: a disc in the colour of its term with its name inside, and marks for its role, faults, votes and disk.

use yew::prelude::*;

use crate::raft::{ServerId, Term};
use crate::ui::draw::geometry::{Anchor, Label, Point, Scale, ServerPosition, TIMER_RADIUS};
use crate::ui::draw::glyph::votes::{Votes, pips};
use crate::ui::draw::glyph::{CROWN, hue, px, svg_translate, svg_translate_and_scale};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The visible state of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerMark {
    /// Its id.
    pub id: ServerId,
    /// Its current term, or the term on its disk if it has crashed.
    pub term: Term,
    /// Its role.
    pub role: RoleMark,
    /// Whether it runs.
    pub state: StateMark,
    /// Whether the cluster counts it among its servers.
    pub member: bool,
    /// The word beside its disc.
    pub word: &'static str,
    /// Its name for a screen reader.
    pub name: String,
    /// The number of messages that wait for a disk write, or `None` if the disk is idle.
    pub writing: Option<usize>,
    /// The speed of its clock in per cent, or `None` if it is within the allowed drift.
    pub clock: Option<u32>,
    /// Whether its disk was made slower than the others.
    pub has_slow_disk: bool,
}

/// The role of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleMark {
    /// A voting follower.
    Follower,
    /// A member that receives the log but doesn't vote.
    Learner,
    /// A candidate or pre-candidate, with its votes so far.
    Candidate(Votes),
    /// The leader of its term.
    Leader,
    /// No role, because the server is down.
    None,
}

/// Whether a server runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateMark {
    /// It runs.
    Running,
    /// It is paused.
    Paused,
    /// It has crashed.
    Crashed,
}

impl ServerMark {
    /// Returns the value of `data-role`.
    pub fn role_name(&self) -> &'static str {
        match &self.role {
            RoleMark::Follower => "follower",
            RoleMark::Learner => "learner",
            RoleMark::Candidate(votes) if votes.pre => "precandidate",
            RoleMark::Candidate(_) => "candidate",
            RoleMark::Leader => "leader",
            RoleMark::None => "none",
        }
    }

    /// Returns the value of `data-state`.
    pub fn state_name(&self) -> &'static str {
        match self.state {
            StateMark::Running => "running",
            StateMark::Paused => "paused",
            StateMark::Crashed => "crashed",
        }
    }
}

/// The smallest radii of discs with room for `S25`, and for a term under the name.
const MIN_RADIUS_FOR_NAME: f64 = 13.0;
const MIN_RADIUS_FOR_TERM: f64 = 17.0;

/// Draws a server with its name, term and role.
pub fn server(mark: &ServerMark, place: ServerPosition, scale: Scale, selected: bool) -> Html {
    labelled_server(mark, place, scale, selected, None)
}

/// Like [`server`]. `fill` is the percentage of the log that a new server has.
pub(crate) fn labelled_server(
    mark: &ServerMark,
    place: ServerPosition,
    scale: Scale,
    selected: bool,
    fill: Option<u64>,
) -> Html {
    let crashed = mark.state == StateMark::Crashed;
    let mut class =
        classes!("server", hue(mark.term), (!mark.member).then_some("outside"), crashed.then_some("crashed"));
    class.push(fill.map(|_| "filling"));
    let term = Some(mark.term);
    // A ring without roles has the term in their place.
    let fits = scale.radius >= MIN_RADIUS_FOR_TERM || scale.roles;
    html! {
        <g key={mark.id.to_string()} {class} transform={svg_translate(place.at)}>
            { body(mark, scale, selected) }
            <g>{ for fill.map(|percent| empty_part(percent, scale.radius - scale.k)) }</g>
            { badges(mark, scale) }
            { name(mark.id, term.filter(|_| fits), scale) }
            if mark.has_slow_disk { { slow_disk_badge(place.label, scale) } }
            if !mark.member && !scale.roles { { removed_badge(mark.word, scale) } }
            { label(mark, term.filter(|_| !fits && mark.member), place.label, scale) }
        </g>
    }
}

/// Draws a disc and its badges around the origin, without text.
pub fn disc(mark: &ServerMark, scale: Scale, selected: bool) -> Html {
    html! { <>{ body(mark, scale, selected) }{ badges(mark, scale) }</> }
}

fn body(mark: &ServerMark, scale: Scale, selected: bool) -> Html {
    let crashed = mark.state == StateMark::Crashed;
    html! {
        <>
            <g class="halo">{ if selected { halo(scale) } else { Html::default() } }</g>
            <g>{ leader_ring(mark, scale) }</g>
            <circle class={if crashed { "disc down" } else { "disc" }} r={px(scale.radius)}
                stroke-width={px(1.8 * scale.k)} stroke-dasharray={outline_dashes(mark)} />
        </>
    }
}

/// Covers the disc from the top down to the level that it is filled to.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn empty_part(percent: u64, radius: f64) -> Html {
    let level = radius * (1.0 - percent.clamp(1, 99) as f64 / 50.0);
    let (x, r, is_large) = (px((radius * radius - level * level).sqrt()), px(radius), u8::from(level > 0.0));
    html! { <path class="paper" d={format!("M-{x} {y}A{r} {r} 0 {is_large} 1 {x} {y}Z", y = px(level))} /> }
}

/// Returns the dash pattern of the outline; `None` for a voting follower or a leader.
fn outline_dashes(mark: &ServerMark) -> Option<&'static str> {
    match (&mark.role, mark.state) {
        (_, StateMark::Crashed) => Some("4 4"),
        (RoleMark::Candidate(_), _) => Some("7 4"),
        (RoleMark::Learner, _) => Some("2 4"),
        _ if !mark.member => Some("2 4"),
        _ => None,
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn halo(scale: Scale) -> Html {
    html! { <circle r={px(scale.radius * TIMER_RADIUS + 7.0 * scale.k)} stroke-width={px(7.0 * scale.k)} /> }
}

/// Draws the name inside a disc, and the term under it. A term that is wider than the disc gets a plate.
fn name(id: ServerId, term: Option<Term>, Scale { radius, font, .. }: Scale) -> Html {
    let (large, small) = ((radius * 0.57).max((radius * 0.7).min(17.0)), (radius * 0.34).max(font * 0.9));
    let (large, small) = (large.max(small.min(radius * 0.8)).max(12.0), small.max(12.0));
    let name = if radius < MIN_RADIUS_FOR_NAME { id.0.to_string() } else { id.to_string() };
    let y = large * 0.36 - if term.is_some() { small * 0.55 } else { 0.0 };
    let term = term.map(|term| {
        let word = phrase!("label.term", term = term).to_string();
        // The estimate is tight for a long word.
        let half = label_width(&word, small) / 2.0 + if count_letters(&word) > 8 { 2.5 } else { 0.0 };
        let has_plate = half > radius * 0.78;
        let baseline = y + small * if has_plate { 1.15 } else { 0.6 } + if has_plate { 0.0 } else { large * 0.36 };
        html! {
            <g class={has_plate.then_some("plated")}>
                if has_plate {
                    <rect x={px(-half - 3.0)} y={px(baseline - small * 0.9)} width={px(2.0 * half + 6.0)} height={px(small * 1.15)} rx="5" />
                }
                <text class="term" y={px(baseline)} font-size={px(small)}>{ word }</text>
            </g>
        }
    });
    html! { <g><text class="disc-name" y={px(y)} font-size={px(large)}>{ name }</text>{ for term }</g> }
}

/// Draws a leader's solid ring. Other servers have their timer there.
fn leader_ring(mark: &ServerMark, scale: Scale) -> Html {
    match mark.role {
        RoleMark::Leader => html! {
            <circle class="second-ring" r={px(scale.radius * TIMER_RADIUS)} stroke-width={px(3.0 * scale.k)} />
        },
        _ => Html::default(),
    }
}

/// Draws the status badges on the rim: paused, disk busy, clock off.
fn badges(mark: &ServerMark, scale: Scale) -> Html {
    let edge = scale.radius * TIMER_RADIUS;
    html! {
        <g>
            <g>{ if mark.state == StateMark::Paused { pause_badge(edge, scale.k) } else { Html::default() } }</g>
            <g>{ mark.writing.map(|held| disk_badge(held, edge, scale.k)).unwrap_or_default() }</g>
            <g>{ mark.clock.map(|percent| clock_badge(percent, edge, scale.k)).unwrap_or_default() }</g>
        </g>
    }
}

/// Draws a pause sign at the upper left.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn pause_badge(edge: f64, k: f64) -> Html {
    let at = Point { x: -0.72 * edge, y: -0.72 * edge };
    html! {
        <g transform={svg_translate_and_scale(at, k)}>
            <circle r="9.5" class="badge" />
            <path d="M-3-4.5V4.5M3-4.5V4.5" class="paper-line" stroke-width="3" />
        </g>
    }
}

/// Draws a disk at the upper right, with a sheet for each waiting message.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn disk_badge(held_back: usize, edge: f64, k: f64) -> Html {
    let at = Point { x: 0.9 * edge, y: -0.6 * edge };
    let sheets = (0..held_back.min(3)).rev().map(|i| {
        let (x, y) = (-5.5 + 1.5 * i as f64, 4.0 + 3.5 * i as f64);
        html! { <rect key={i} class="held-back" x={px(x)} y={px(y)} width="11" height="8" rx="1.5" /> }
    });
    html! {
        <g class="disk" transform={svg_translate_and_scale(at, k)}>
            <g>{ for sheets }</g>
            <path class="disk-body" d="M-6.5-6V6A6.5 2.6 0 0 0 6.5 6V-6Z" />
            <path class="disk-full" d="M-6.5 .5V6A6.5 2.6 0 0 0 6.5 6V.5Z" />
            <ellipse class="disk-body" cy="-6" rx="6.5" ry="2.6" />
        </g>
    }
}

/// Draws a clock and its speed at the top.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn clock_badge(percent: u32, edge: f64, k: f64) -> Html {
    let text = format!("{percent}%");
    let half = 14.0 + 3.6 * text.len() as f64;
    html! {
        <g transform={svg_translate_and_scale(Point { x: 0.0, y: -edge }, k.max(0.9))}>
            <rect class="badge" x={px(-half)} y="-9.5" width={px(2.0 * half)} height="19" rx="9.5" />
            <g transform={svg_translate(Point { x: 9.5 - half, y: 0.0 })}>
                <circle class="paper-line" r="5.5" stroke-width="1.6" />
                <path class="paper-line" d="M0-3V0L2.2 1.3" stroke-width="1.6" />
            </g>
            <text class="on-badge" x={px(8.5)} y="4.2" font-size="12" text-anchor="middle">{ text }</text>
        </g>
    }
}

/// Draws the words "slow disk" outside the timer: above the disc, or below it if its label is above.
fn slow_disk_badge(label: Label, scale: Scale) -> Html {
    let k = scale.k.max(0.9);
    let distance = scale.radius * TIMER_RADIUS + 12.0 * k;
    let y = if label.at.y < -scale.radius { distance } else { -distance };
    word_badge(phrase!("label.slow_disk").text(), y, k)
}

/// Draws the word of a removed server on its upper rim, in a ring that is too crowded for roles.
fn removed_badge(word: &'static str, scale: Scale) -> Html {
    let k = (scale.font / 14.0).max(1.0);
    word_badge(word, -scale.radius - 7.0 * k, k)
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn word_badge(word: &'static str, y: f64, k: f64) -> Html {
    let half = (label_width(word, 12.0) / 2.0 + 4.0).max(33.0);
    html! {
        <g transform={svg_translate_and_scale(Point { x: 0.0, y }, k)}>
            <rect class="badge" x={px(-half)} y="-9.5" width={px(2.0 * half)} height="19" rx="9.5" />
            <text class="on-badge" y="4.2" font-size="12" text-anchor="middle">{ word }</text>
        </g>
    }
}

/// Draws the role with a leader's crown or a candidate's votes. In a crowded ring `term` replaces the role.
fn label(mark: &ServerMark, term: Option<Term>, label: Label, scale: Scale) -> Html {
    let crown = mark.role == RoleMark::Leader;
    let votes = if let RoleMark::Candidate(votes) = mark.role { Some(votes) } else { None };
    let word = match votes {
        _ if !scale.roles => term.map(short_term).unwrap_or_default(),
        Some(votes) if !scale.beside && mark.member && mark.state == StateMark::Running => votes.describe(),
        _ => mark.word.into(),
    };
    // A phone has room for the votes, but not for what they need.
    let (head, tail) = word.split_at(word.find([',', '，']).unwrap_or(word.len()));
    let is_quiet = !scale.roles || mark.role == RoleMark::Follower && mark.state == StateMark::Running;
    let x = label.at.x + if crown { room_for_crown(label.anchor, scale) } else { 0.0 };
    html! {
        <g>
            <text class={if is_quiet { "word" } else { "id" }} x={px(x)} y={px(label.at.y)} font-size={px(scale.font)}
                text-anchor={label.anchor.attribute()}>{ head }if !tail.is_empty() { <tspan class="wide-only">{ tail }</tspan> }</text>
            <g>{ if crown { crowned_label(label, &word, scale) } else { Html::default() } }</g>
            <g>{ for votes.filter(|_| scale.roles && scale.beside).map(|votes| pips(votes, label, scale, &word)) }</g>
        </g>
    }
}

/// Returns a term for a crowded ring, which has room for one letter before the number. A longer word is left out.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn short_term(term: Term) -> String {
    let (word, number) = (phrase!("label.term.short", term = term).to_string(), term.to_string());
    if word.chars().count() > number.len() + 1 { number } else { word }
}

/// Returns how far a label shifts to make room for the crown.
fn room_for_crown(anchor: Anchor, scale: Scale) -> f64 {
    let room = scale.font * 1.6;
    match anchor {
        Anchor::Start => room,
        Anchor::Middle => room / 2.0,
        Anchor::End => -room,
    }
}

/// Estimates the width of a label.
pub(crate) fn label_width(word: &str, font: f64) -> f64 {
    count_letters(word) as f64 * font * 0.52
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn crowned_label(label: Label, word: &str, scale: Scale) -> Html {
    let half = scale.font * 0.62;
    let x = match label.anchor {
        Anchor::Start => label.at.x + half,
        Anchor::End => label.at.x - half,
        Anchor::Middle => label.at.x - label_width(word, scale.font) / 2.0 - scale.font * 0.25,
    };
    let at = Point { x, y: label.at.y - 0.5 };
    html! { <path class="crown" d={CROWN} transform={svg_translate_and_scale(at, scale.font * 0.066)} /> }
}

/// Draws the letter of a server's group while a partition is edited.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn group_letter(place: ServerPosition, scale: Scale, letter: char) -> Html {
    let edge = scale.radius * TIMER_RADIUS;
    let at = Point { x: place.at.x + 0.72 * edge, y: place.at.y - 0.72 * edge };
    html! {
        <g transform={svg_translate_and_scale(at, scale.k.max(0.8))}>
            <rect class="badge" x="-11" y="-11" width="22" height="22" rx="4" />
            <text class="on-badge" y="5" font-size="14" text-anchor="middle">{ letter.to_string() }</text>
        </g>
    }
}
