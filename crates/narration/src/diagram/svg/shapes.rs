//! The SVG elements of lines, arrows, marks and texts. The figure and its legend both use them.

use std::collections::BTreeMap;

use crate::diagram::figure::{Area, ArrowKind, Line, Look, Mark, Standing};
use crate::raft::Term;
use crate::story::colours::term_colours;

/// The gap between an arrow's tip and the receiver's row, so that a mark on the row doesn't hide the tip.
const TIP_GAP: i32 = 6;

/// The colours of a picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Paint {
    pub surface: &'static str,
    pub ink: &'static str,
    pub grey: &'static str,
    pub faint: &'static str,
    /// The background of a fold: a period without drawn events, which is compressed on the time axis.
    pub fold: &'static str,
    pub alarm: &'static str,
    /// Maps a term to another term whose colour it uses. Terms that aren't in the map use their own colour.
    pub recoloured: BTreeMap<Term, Term>,
    /// The prefix for the SVG ids of arrowheads and hatchings. Each picture in a document needs a different prefix.
    pub prefix: String,
    /// Whether to hide votes, counts, commits and conflicts, because they could give away the answer to a lesson's open
    /// question.
    pub hides_verdicts: bool,
}

impl Paint {
    /// Returns the colours for printing.
    pub fn print() -> Paint {
        Paint::of(["#ffffff", "#15181d", "#5a616c", "#a4a9b1", "#efede7", "#b3001b"], "")
    }

    /// Returns the colours of the page's theme.
    pub fn page(prefix: &str) -> Paint {
        Paint::of(
            ["var(--surface)", "var(--ink)", "var(--ink-3)", "var(--faint)", "var(--fold)", "var(--alarm)"],
            prefix,
        )
    }

    fn of([surface, ink, grey, faint, fold, alarm]: [&'static str; 6], prefix: &str) -> Paint {
        let (recoloured, prefix) = (BTreeMap::new(), prefix.into());
        Paint { surface, ink, grey, faint, fold, alarm, recoloured, prefix, hides_verdicts: false }
    }

    /// Returns the fill and text colour of a term.
    pub(super) fn term(&self, term: Term) -> (&'static str, &'static str) {
        term_colours(self.recoloured.get(&term).copied().unwrap_or(term))
    }

    /// Returns the arrowheads and hatchings that other elements refer to.
    pub fn definitions(&self) -> String {
        let Paint { prefix, surface, ink, grey, faint, .. } = self;
        let head = |id: &str, fill: &str, stroke: &str| {
            format!(
                r#"<marker id="{prefix}{id}" markerUnits="userSpaceOnUse" markerWidth="12" markerHeight="10" refX="9" refY="5" orient="auto"><path d="M1 1.5L10 5L1 8.5Z" fill="{fill}" stroke="{stroke}"/></marker>"#
            )
        };
        let hatching = |id: &str, degrees: i32| {
            format!(
                r#"<pattern id="{prefix}{id}" patternUnits="userSpaceOnUse" width="8" height="8" patternTransform="rotate({degrees})"><rect width="1.2" height="8" fill="{faint}" fill-opacity="0.6"/></pattern>"#
            )
        };
        let all = [
            head("request", grey, grey),
            head("beat", faint, faint),
            head("yes", ink, ink),
            head("no", surface, ink),
            hatching("rising", 45),
            hatching("falling", -45),
        ];
        format!("<defs>{}</defs>\n", all.concat())
    }

    /// Returns the fill of the nth side of a split.
    pub(super) fn hatching(&self, nth: usize) -> String {
        format!("url(#{}{})", self.prefix, ["rising", "falling"][nth % 2])
    }

    /// Draws a piece of a server's line. The colour shows the term, and the width and dashes show the role.
    pub(super) fn lane(&self, from: i32, to: i32, y: i32, Look { standing, term }: Look) -> String {
        let colour = self.term(term).0;
        let (stroke, width, dashes) = match standing {
            Standing::Leader => (colour, 11, "none"),
            Standing::Candidate => (colour, 8, "6 3"),
            Standing::Follower => (colour, 3, "none"),
            Standing::Learner => (colour, 1, "none"),
            Standing::Paused => (colour, 3, "2 4"),
            Standing::Down => (self.faint, 1, "4 4"),
        };
        // The offset keeps the dashes in place when the start of a line is cropped. All patterns repeat after 72
        // pixels.
        let look = format!(
            r#"stroke-width="{width}" stroke-dasharray="{dashes}" stroke-dashoffset="{}""#,
            from % 72
        );
        line(Line { from: (from, y), to: (to, y) }, stroke, &look)
    }

    /// Returns the colour, the other attributes and the head of an arrow.
    pub(super) fn stroke(&self, kind: ArrowKind) -> (&'static str, &'static str, String) {
        let (stroke, look, head) = match kind {
            ArrowKind::Request => (self.grey, r#"stroke-width="1""#, "request"),
            ArrowKind::Beat => (self.faint, r#"stroke-width="1""#, "beat"),
            ArrowKind::Yes => (self.ink, r#"stroke-width="2.2""#, "yes"),
            ArrowKind::Late => (self.ink, r#"stroke-width="0.8""#, "yes"),
            ArrowKind::No => (self.ink, r#"stroke-width="1.3" stroke-dasharray="2 3""#, "no"),
        };
        (stroke, look, format!(r#"marker-end="url(#{}{head})""#, self.prefix))
    }

    pub(super) fn arrow(&self, course: Line, kind: ArrowKind, is_lost: bool) -> String {
        let (stroke, look, head) = self.stroke(kind);
        if is_lost {
            let cross = format!(r#"stroke="{}" stroke-width="1.6""#, self.ink);
            return line(course, stroke, &format!(r#"{look} opacity="0.5""#))
                + &path(course.to.0, course.to.1, "m-4-4l8 8m0-8l-8 8", &cross);
        }
        let height = (course.to.1 - course.from.1).abs();
        let to = if height > TIP_GAP { course.at(height - TIP_GAP, height) } else { course.to };
        line(Line { to, ..course }, stroke, &format!("{look} {head}"))
    }

    pub(super) fn mark(&self, x: i32, y: i32, mark: Mark) -> String {
        let Paint { surface, ink, grey, faint, alarm, .. } = *self;
        let outlined = |fill: &str| format!(r#"fill="{fill}" stroke="{ink}" stroke-width="1.4""#);
        let square = |x: i32, fill: &str| {
            rounded(Area { left: x - 6, top: y - 6, width: 12, height: 12 }, &outlined(fill))
        };
        let stroke =
            |x: i32, steps: &str| path(x, y, steps, &format!(r#"stroke="{ink}" stroke-width="2.6""#));
        match mark {
            Mark::Stored(term) => square(x, self.term(term).0),
            Mark::Saved => path(x, y, "m0-9l9 9l-9 9l-9-9z", &outlined(surface)),
            // The replacing entries are stored in the same event and get their mark at `x`, so this mark is moved back.
            Mark::Overwritten => {
                square(x + mark.offset(), surface) + &stroke(x + mark.offset(), "m-8 8l16-16")
            }
            Mark::Snapshot => path(x, y, "m-11 0l4-7h14l4 7l-4 7h-14z", &outlined(faint)),
            Mark::Crash => stroke(x, "m-8-8l16 16m0-16l-16 16"),
            Mark::Start => stroke(x, "m0-9v18"),
            Mark::Applied => {
                path(x, y, "m-5 0l4 4l7-9", &format!(r#"fill="none" stroke="{ink}" stroke-width="2""#))
            }
            Mark::Note => path(x, y, "m0 6v-14h9l-2 3l2 3h-9", &outlined(ink)),
            Mark::Violation => path(x, y, "m0-8l8 14h-16z", &format!(r#"fill="{alarm}""#)),
            Mark::Beat => path(x, y, "m0-8v16", &format!(r#"stroke="{ink}" stroke-opacity="0.55""#)),
            Mark::Answered => path(x, y, "m0-5v10", &format!(r#"stroke="{grey}""#)),
        }
    }
}

/// Makes a text safe for XML, which also forbids most control characters.
pub fn escape(words: &str) -> String {
    let mut escaped = String::with_capacity(words.len());
    for letter in words.chars() {
        match letter {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\u{fffe}' | '\u{ffff}' => escaped.push('\u{fffd}'),
            letter => escaped.push(if letter.is_control() { '\u{fffd}' } else { letter }),
        }
    }
    escaped
}

pub(crate) fn text(x: i32, y: i32, words: &str, fill: &str, attributes: &str) -> String {
    format!("<text x=\"{x}\" y=\"{y}\" fill=\"{fill}\" {attributes}>{}</text>\n", escape(words))
}

pub(crate) fn rect(x: i32, y: i32, width: i32, height: i32, fill: &str) -> String {
    format!("<rect x=\"{x}\" y=\"{y}\" width=\"{}\" height=\"{height}\" fill=\"{fill}\"/>\n", width.max(0))
}

pub(super) fn rounded(Area { left, top, width, height }: Area, attributes: &str) -> String {
    format!("<rect x=\"{left}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" rx=\"3\" {attributes}/>\n")
}

pub(super) fn line(Line { from, to }: Line, stroke: &str, attributes: &str) -> String {
    format!("<path d=\"M{} {}L{} {}\" stroke=\"{stroke}\" {attributes}/>\n", from.0, from.1, to.0, to.1)
}

pub(super) fn path(x: i32, y: i32, steps: &str, attributes: &str) -> String {
    format!("<path d=\"M{x} {y}{steps}\" {attributes}/>\n")
}

const CROWN: &str = "v-9l4 4l3-6l3 6l4-4v9z";

/// Draws a crown, which marks a leader. The crown is 14 pixels wide, and the middle of its base is at (`x`, `y`).
pub(super) fn crown(x: i32, y: i32, fill: &str) -> String {
    path(x - 7, y, CROWN, &format!(r#"fill="{fill}""#))
}

/// Writes the quotient of two positive numbers with two decimals.
pub(super) fn divide(number: i32, divisor: i32) -> String {
    let hundredths = 100 * number / divisor;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}
