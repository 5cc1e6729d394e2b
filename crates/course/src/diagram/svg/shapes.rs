//! The SVG elements of lines, arrows, marks and texts. The figure and its legend both use them.

use crate::diagram::figure::{Area, ArrowKind, Fate, Line, Look, Mark, Standing};
use crate::story::colours::term_colours;

pub(super) const INK: &str = "#15181d";
pub(super) const GREY: &str = "#5a616c";
pub(super) const FAINT: &str = "#a4a9b1";
pub(super) const FOLD: &str = "#efede7";
/// How far before its row an arrow's tip stops, so that a mark doesn't hide it.
const TIP_GAP: i32 = 6;

/// Returns the arrowheads and hatchings that other elements refer to.
pub(super) fn definitions() -> String {
    let head = |id: &str, fill: &str, stroke: &str| {
        format!(
            r#"<marker id="{id}" markerUnits="userSpaceOnUse" markerWidth="12" markerHeight="10" refX="9" refY="5" orient="auto"><path d="M1 1.5L10 5L1 8.5Z" fill="{fill}" stroke="{stroke}"/></marker>"#
        )
    };
    let hatching = |id: &str, degrees: i32| {
        format!(
            r##"<pattern id="{id}" patternUnits="userSpaceOnUse" width="8" height="8" patternTransform="rotate({degrees})"><rect width="1.2" height="8" fill="#c9cbd0"/></pattern>"##
        )
    };
    let all = [
        head("request", GREY, GREY),
        head("yes", INK, INK),
        head("no", "#ffffff", INK),
        hatching("rising", 45),
        hatching("falling", -45),
    ];
    format!("<defs>{}</defs>\n", all.concat())
}

/// Makes a text safe for XML, which also forbids most control characters.
pub(super) fn escape(words: &str) -> String {
    let is_forbidden = |letter: char| letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}');
    words.replace(is_forbidden, "\u{fffd}").replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

pub(super) fn text(x: i32, y: i32, words: &str, attributes: &str) -> String {
    format!("<text x=\"{x}\" y=\"{y}\" {attributes}>{}</text>\n", escape(words))
}

pub(super) fn rect(x: i32, y: i32, width: i32, height: i32, fill: &str) -> String {
    format!("<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" fill=\"{fill}\"/>\n")
}

pub(super) fn rounded(Area { left, top, width, height }: Area, attributes: &str) -> String {
    format!("<rect x=\"{left}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" rx=\"3\" {attributes}/>\n")
}

pub(super) fn line(Line { from, to }: Line, stroke: &str, attributes: &str) -> String {
    format!("<path d=\"M{} {}L{} {}\" stroke=\"{stroke}\" {attributes}/>\n", from.0, from.1, to.0, to.1)
}

fn path(x: i32, y: i32, steps: &str, attributes: &str) -> String {
    format!("<path d=\"M{x} {y}{steps}\" {attributes}/>\n")
}

/// Draws a piece of a server's line. Its colour is the term, and its style is the role.
pub(super) fn lane(from: i32, to: i32, y: i32, Look { standing, term }: Look) -> String {
    let colour = term_colours(term).0;
    let (stroke, width, dashes) = match standing {
        Standing::Leader => (colour, 11, "none"),
        Standing::Candidate => (colour, 8, "6 3"),
        Standing::Follower => (colour, 3, "none"),
        Standing::Learner => (colour, 1, "none"),
        Standing::Paused => (colour, 3, "2 4"),
        Standing::Down => (FAINT, 1, "4 4"),
    };
    line(
        Line { from: (from, y), to: (to, y) },
        stroke,
        &format!(r#"stroke-width="{width}" stroke-dasharray="{dashes}""#),
    )
}

pub(super) fn arrow(course: Line, kind: ArrowKind, fate: Fate) -> String {
    let (stroke, look, head) = match kind {
        ArrowKind::Request => (GREY, r#"stroke-width="1""#, "request"),
        ArrowKind::Yes => (INK, r#"stroke-width="2""#, "yes"),
        ArrowKind::No => (INK, r#"stroke-width="1.3" stroke-dasharray="2 3""#, "no"),
    };
    let height = (course.to.1 - course.from.1).abs();
    match fate {
        Fate::Lost => {
            let cross = path(
                course.to.0,
                course.to.1,
                "m-4-4l8 8m0-8l-8 8",
                &format!(r#"stroke="{INK}" stroke-width="1.6""#),
            );
            line(course, stroke, &format!(r#"{look} opacity="0.5""#)) + &cross
        }
        Fate::Arrived | Fate::InFlight => {
            let to = if height > TIP_GAP { course.at(height - TIP_GAP, height) } else { course.to };
            line(Line { to, ..course }, stroke, &format!(r#"{look} marker-end="url(#{head})""#))
        }
    }
}

pub(super) fn mark(x: i32, y: i32, mark: Mark) -> String {
    let outlined = |fill: &str| format!(r#"fill="{fill}" stroke="{INK}" stroke-width="1.4""#);
    let square = |x: i32, fill: &str| {
        rounded(Area { left: x - 6, top: y - 6, width: 12, height: 12 }, &outlined(fill))
    };
    let stroke = |x: i32, steps: &str| path(x, y, steps, &format!(r#"stroke="{INK}" stroke-width="2.6""#));
    match mark {
        Mark::Stored(term) => square(x, term_colours(term).0),
        Mark::Saved => path(x, y, "m0-9l9 9l-9 9l-9-9z", &outlined("#ffffff")),
        // The entries that replace the overwritten ones are stored in the same event, so this mark stands before it.
        Mark::Overwritten => square(x - 15, "#ffffff") + &stroke(x - 15, "m-8 8l16-16"),
        Mark::Snapshot => path(x, y, "m-11 0l4-7h14l4 7l-4 7h-14z", &outlined(FAINT)),
        Mark::Crash => stroke(x, "m-8-8l16 16m0-16l-16 16"),
        Mark::Start => stroke(x, "m0-9v18"),
    }
}
