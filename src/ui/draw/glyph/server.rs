//! A server: a disc with its name and term inside, and badges for its faults and its disk. The fill shows the role, and the
//! hue shows the term. The words beside it are a [`label`](super::label).

use yew::prelude::*;

use crate::raft::{ServerId, Term};
use crate::story::log::name_term;
use crate::ui::base::term::hue;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{PRESENTED_FONT, Point, Scale, ServerPosition, TIMER_RADIUS};
use crate::ui::draw::glyph::votes::Votes;
use crate::ui::draw::glyph::{px, svg_translate, svg_translate_and_scale};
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
    /// The sum of its clock's jumps, in microseconds.
    pub clock_jumps: i64,
    /// Whether its disk was made slower than the others.
    pub has_slow_disk: bool,
    /// Whether it is drawn lighter, because the caption is about others.
    pub is_dim: bool,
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
const MIN_RADIUS_FOR_TERM: f64 = 16.0;

/// Draws a server with its name and term. `fill` is the percentage of the log that a new server has.
pub(crate) fn named_disc(
    mark: &ServerMark,
    at: Point,
    scale: Scale,
    selected: bool,
    fill: Option<u64>,
) -> Html {
    let class = classes!(
        "server",
        hue(mark.term),
        role_class(mark.role),
        (!mark.member).then_some("outside"),
        mark.is_dim.then_some("is-dim"),
        fill.map(|_| "filling")
    );
    html! {
        <g key={mark.id.to_string()} {class} data-disc={mark.id.to_string()} transform={svg_translate(at)}>
            { body(mark.role, scale, selected) }
            <g>{ for fill.map(|percent| draw_unfilled(percent, scale.radius - rim_width(scale))) }</g>
            { badges(mark, scale) }
            { name(mark.id, has_room_for_term(scale).then_some(mark.term), scale) }
        </g>
    }
}

/// Draws a disc and its badges around the origin, without text.
pub fn disc(mark: &ServerMark, scale: Scale, selected: bool) -> Html {
    html! { <g class={role_class(mark.role)}>{ body(mark.role, scale, selected) }{ badges(mark, scale) }</g> }
}

/// Returns the class that chooses the fill of a disc, and the colour of its text.
pub fn role_class(role: RoleMark) -> &'static str {
    match role {
        RoleMark::Follower => "follower",
        RoleMark::Learner => "learner",
        RoleMark::Candidate(votes) if votes.pre => "candidate pre",
        RoleMark::Candidate(_) => "candidate",
        RoleMark::Leader => "leader",
        RoleMark::None => "crashed",
    }
}

fn rim_width(scale: Scale) -> f64 {
    (scale.radius / 11.0).max(2.5)
}

/// Draws a disc without text or badges, inside an element that has the [`role_class`].
pub fn body(role: RoleMark, scale: Scale, selected: bool) -> Html {
    let (radius, line) = (scale.radius, 2.0 * scale.k.max(0.7));
    let (r, width) = match role {
        RoleMark::Leader => (radius - line / 2.0, line),
        RoleMark::None => (radius, line * 0.8),
        RoleMark::Follower | RoleMark::Learner | RoleMark::Candidate(_) => {
            (radius - rim_width(scale) / 2.0, rim_width(scale))
        }
    };
    let dashes = matches!(role, RoleMark::Candidate(_)).then(|| {
        html! { <circle class="dashes" r={px(radius - line / 3.0)} stroke-width={px(line * 1.2)} pathLength="32" /> }
    });
    html! {
        <>
            <g class="halo">{ if selected { halo(scale) } else { Html::default() } }</g>
            <circle class="disc" r={px(r)} stroke-width={px(width)} />
            <g>{ for dashes }</g>
        </>
    }
}

/// Covers the disc from the top down to the level that it is filled to.
fn draw_unfilled(percent: u64, radius: f64) -> Html {
    let level = radius * (1.0 - percent.clamp(1, 99) as f64 / 50.0);
    let (x, r, is_large) = (px((radius * radius - level * level).sqrt()), px(radius), u8::from(level > 0.0));
    html! { <path class="paper" d={format!("M-{x} {y}A{r} {r} 0 {is_large} 1 {x} {y}Z", y = px(level))} /> }
}

fn halo(scale: Scale) -> Html {
    html! { <circle r={px(scale.radius * TIMER_RADIUS + 7.0 * scale.k)} stroke-width={px(7.0 * scale.k)} /> }
}

/// Returns whether a server's term fits into its disc. If not, the term is shown in the label beside the disc.
pub(crate) fn has_room_for_term(scale: Scale) -> bool {
    scale.radius >= MIN_RADIUS_FOR_TERM.max(0.95 * scale.font)
}

/// Draws the name inside a disc, and under the name the term, in the longest wording that fits. The term's font never
/// gets much smaller than that of the labels, so that it can be read from the back of a lecture hall.
fn name(id: ServerId, term: Option<Term>, scale: Scale) -> Html {
    let Scale { radius, font, .. } = scale;
    let smallest = if font < PRESENTED_FONT { 12.0 } else { 0.9 * PRESENTED_FONT };
    let small = (radius * 0.36).max(smallest);
    let large = (radius * 0.57).max((radius * 0.66).min(17.0)).max(if term.is_some() {
        smallest
    } else {
        scale.min_font()
    });
    let name = if radius < MIN_RADIUS_FOR_NAME { id.0.to_string() } else { id.to_string() };
    let y = large * 0.36 - if term.is_some() { small * 0.5 } else { 0.0 };
    let term = term.map(|term| {
        // The widths of Latin letters are estimated generously, so they may come nearer to the rim.
        let size_for = |words: &str| (if words.is_ascii() { 1.58 } else { 1.4 } * radius / text_width(words, 1.0)).min(small);
        let long = Some(phrase!("label.term", term = term).to_string()).filter(|words| size_for(words) >= smallest);
        let short = Some(short_term(term)).filter(|words| size_for(words) >= smallest);
        let words = long.or(short).unwrap_or_else(|| term.to_string());
        html! { <text class="term" y={px(y + small * 0.66 + large * 0.25)} font-size={px(size_for(&words).max(smallest))}>{ words }</text> }
    });
    html! { <g><text class="disc-name" y={px(y)} font-size={px(large)}>{ name }</text>{ for term }</g> }
}

/// Draws the status badges on the rim: paused, disk busy, clock off.
fn badges(mark: &ServerMark, scale: Scale) -> Html {
    let edge = scale.radius * TIMER_RADIUS;
    html! {
        <g>
            <g>{ if mark.state == StateMark::Paused { pause_badge(edge, scale.k) } else { Html::default() } }</g>
            <g>{ mark.writing.map(|held| disk_badge(held, edge, scale.k)).unwrap_or_default() }</g>
            <g>{ mark.clock.map(|percent| clock_badge(percent, edge, scale.raise_for_text(scale.k))).unwrap_or_default() }</g>
        </g>
    }
}

/// Draws a pause sign at the upper left.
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

/// Returns a term for a crowded ring, which has room for one letter before the number. A longer word is left out.
pub(crate) fn short_term(term: Term) -> String {
    name_term(term)
}

/// Draws the letter of a server's group while a partition is edited.
pub fn group_letter(place: ServerPosition, scale: Scale, letter: char) -> Html {
    let edge = scale.radius * TIMER_RADIUS;
    let at = Point { x: place.at.x + 0.72 * edge, y: place.at.y - 0.72 * edge };
    html! {
        <g transform={svg_translate_and_scale(at, scale.raise_for_text(scale.k.max(0.8)))}>
            <rect class="badge" x="-11" y="-11" width="22" height="22" rx="4" />
            <text class="on-badge" y="5" font-size="14" text-anchor="middle">{ letter.to_string() }</text>
        </g>
    }
}
