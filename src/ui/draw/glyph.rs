//! Functions that draw servers, messages, links and clients as SVG, in CSS pixels.
//!
//! Colour only ever means term: a class such as `hue-4` sets `--c` and `--on`. Role, faults and selection use fill,
//! shape and stroke. Geometry is in attributes and paint in classes, because the content security policy forbids
//! `style` attributes.

pub(crate) mod ballot;
pub mod client;
pub(crate) mod count;
pub(crate) mod label;
pub mod link;
pub mod message;
pub mod server;
pub mod timer;
pub mod votes;
pub(crate) mod wall;

use crate::ui::draw::geometry::{Anchor, Point};

/// Formats a length with at most two decimals.
pub fn px(length: f64) -> String {
    // Formatting integers is much faster than formatting floats.
    let hundredths = (length * 100.0).round() as i64;
    let (sign, whole, rest) =
        (if hundredths < 0 { "-" } else { "" }, hundredths.abs() / 100, hundredths.abs() % 100);
    match (rest / 10, rest % 10) {
        (0, 0) => format!("{sign}{whole}"),
        (tenth, 0) => format!("{sign}{whole}.{tenth}"),
        (tenth, last) => format!("{sign}{whole}.{tenth}{last}"),
    }
}

/// Returns an SVG transform that moves a mark.
pub fn svg_translate(to: Point) -> String {
    format!("translate({} {})", px(to.x), px(to.y))
}

/// Returns a CSS transform that moves a box.
pub fn css_translate(to: Point) -> String {
    format!("translate({}px,{}px)", px(to.x), px(to.y))
}

/// Returns an SVG transform that moves a mark and scales it by `k`.
pub fn svg_translate_and_scale(to: Point, k: f64) -> String {
    format!("translate({} {}) scale({})", px(to.x), px(to.y), px(k))
}

impl Anchor {
    /// Returns the value for `text-anchor`.
    pub fn attribute(self) -> &'static str {
        match self {
            Anchor::Start => "start",
            Anchor::Middle => "middle",
            Anchor::End => "end",
        }
    }
}

/// Path data of a tick.
pub const CHECK: &str = "M-5.5 .5L-1.8 4.5L5.5-5";
/// Path data of a cross.
pub const CROSS: &str = "M-4.5-4.5L4.5 4.5M4.5-4.5L-4.5 4.5";
/// Path data of a crown, 18 by 13, with the origin at its bottom centre.
pub const CROWN: &str = "M-9 0V-11L-4-6L0-13L4-6L9-11V0Z";
/// Path data of the flag that marks the beginning of a term, 10 by 13, around the origin. Its pole needs a stroke.
pub(crate) const FLAG: &str = "M-4 6.5V-6.5L6-3L-4 .5";
/// Path data of a receipt: a slip of paper with a torn edge and two lines, 12 by 16, around the origin.
pub(crate) const RECEIPT: &str = "M-6-8H6V8L3 5.5L0 8L-3 5.5L-6 8ZM-3.5-5V-3.2H3.5V-5ZM-3.5-1V.8H3.5V-1Z";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Term;
    use crate::ui::base::term::hue;

    #[test]
    fn lengths_have_at_most_two_decimals() {
        let check = |length: f64, text: &str| assert_eq!(px(length), text);
        check(12.0, "12");
        check(100.0, "100");
        check(1.239, "1.24");
        check(0.5, "0.5");
        check(-3.10, "-3.1");
        check(-0.004, "0");
        check(7.05, "7.05");
    }

    #[test]
    fn neighbouring_terms_differ_and_hues_repeat() {
        assert_eq!(hue(Term(0)), "hue-none");
        assert_eq!(hue(Term(5)), "hue-5");
        assert_eq!([7, 10, 11].map(|term| hue(Term(term))), ["hue-7", "hue-0", "hue-1"]);
    }
}
