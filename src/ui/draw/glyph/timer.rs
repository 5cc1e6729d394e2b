//! The arc of an election timer, which shows the time left. A full circle is the longest timeout.
//!
//! The arc is one dash whose offset changes, so it needs no new path. A stopped timer is dotted all round, and an
//! arc in the colour of the background hides the time that has passed.

use yew::prelude::*;

use crate::ui::draw::geometry::{Point, Scale, TIMER_RADIUS};
use crate::ui::draw::glyph::{px, svg_translate};

/// The width of the ring at scale 1.
pub(crate) const WIDTH: f64 = 2.2;

/// Draws a timer with the fraction `left` remaining.
pub fn timer(at: Point, scale: Scale, left: f64, stale: bool) -> Html {
    html! {
        <>
            { track(at, scale, stale) }
            <g stroke-dashoffset={dash_offset(left, stale)}>{ moving_arc(at, scale, stale) }</g>
        </>
    }
}

/// Draws the static part of a timer: a faint circle, or the dots of a stopped timer.
pub fn track(at: Point, scale: Scale, stale: bool) -> Html {
    html! {
        <g transform={svg_translate(at)}>
            <circle class={if stale { "left stale" } else { "elapsed" }} r={px(scale.radius * TIMER_RADIUS)} stroke-width={px(WIDTH * scale.k)} />
        </g>
    }
}

/// Draws the moving arc, clockwise from the top.
pub fn moving_arc(at: Point, scale: Scale, stale: bool) -> Html {
    let r = scale.radius * TIMER_RADIUS;
    let half = |down: f64| format!("a{0} {0} 0 0 1 0 {1}", px(r), px(down));
    let d = format!("M0 {}{}{}", px(-r), half(2.0 * r), half(-2.0 * r));
    html! {
        <path class={if stale { "track" } else { "left" }} {d} transform={svg_translate(at)}
            stroke-width={px(WIDTH * scale.k + f64::from(u8::from(stale)))} pathLength="1" stroke-dasharray="1 1" />
    }
}

/// Returns the arc's dash offset for the fraction `left`.
pub fn dash_offset(left: f64, stale: bool) -> String {
    // Round to about half a pixel, so that most frames write nothing.
    let left = (left.clamp(0.0, 1.0) * 400.0).round() / 400.0;
    format!("{:.4}", if stale { -left } else { 1.0 - left })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arc_shows_the_remaining_time_and_masks_a_stale_timer() {
        assert_eq!(dash_offset(0.25, false), "0.7500");
        assert_eq!(dash_offset(0.25, true), "-0.2500");
        assert_eq!(dash_offset(1.5, false), "0.0000");
    }
}
