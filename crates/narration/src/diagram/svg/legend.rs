//! The legends of a diagram. There is one under an exported figure, one under the figure on the page, and a complete
//! one in the page's legend pane.

use super::shapes::{self, Paint};
use crate::diagram::figure::{ArrowKind, Figure, Line, Look, Mark, Standing};
use crate::diagram::labels::width_of;
use crate::diagram::style::Level;
use crate::raft::Term;
use crate::words::language::{Phrase, phrase};

const SAMPLE_WIDTH: i32 = 30;
const LINE_HEIGHT: i32 = 24;

/// Something that a legend explains.
#[derive(Clone, Copy)]
enum Sample {
    Lane(Standing),
    Arrow(ArrowKind),
    Lost,
    Mark(Mark),
    Side,
    Fold,
}

/// Returns everything that can be explained, the most important first.
fn samples(term: Term) -> [(Sample, Phrase); 21] {
    [
        (Sample::Arrow(ArrowKind::Request), phrase!("diagram.key.request")),
        (Sample::Arrow(ArrowKind::Yes), phrase!("pill.yes")),
        (Sample::Arrow(ArrowKind::No), phrase!("pill.no")),
        (Sample::Lost, phrase!("pill.lost")),
        (Sample::Mark(Mark::Stored(term)), phrase!("diagram.key.stored")),
        (Sample::Mark(Mark::Saved), phrase!("legend.saved_committed")),
        (Sample::Mark(Mark::Overwritten), phrase!("diagram.key.overwritten")),
        (Sample::Mark(Mark::Snapshot), phrase!("log.snapshot.short")),
        (Sample::Mark(Mark::Answered), phrase!("diagram.key.answered")),
        (Sample::Mark(Mark::Note), phrase!("diagram.key.note")),
        (Sample::Fold, phrase!("diagram.key.fold")),
        (Sample::Lane(Standing::Leader), phrase!("role.leader")),
        (Sample::Lane(Standing::Candidate), phrase!("role.candidate")),
        (Sample::Mark(Mark::Beat), phrase!("legend.heartbeat")),
        (Sample::Arrow(ArrowKind::Late), phrase!("diagram.key.late")),
        (Sample::Lane(Standing::Follower), phrase!("role.follower")),
        (Sample::Lane(Standing::Down), phrase!("log.crashed")),
        (Sample::Side, phrase!("diagram.key.side")),
        (Sample::Arrow(ArrowKind::Beat), phrase!("legend.heartbeat")),
        (Sample::Lane(Standing::Learner), phrase!("role.learner")),
        (Sample::Lane(Standing::Paused), phrase!("log.paused")),
    ]
}

impl Sample {
    fn is_in(self, figure: &Figure) -> bool {
        match self {
            Sample::Lane(standing) => figure.lanes.iter().any(|lane| lane.what.1.standing == standing),
            Sample::Arrow(kind) => figure.arrows.iter().any(|arrow| arrow.post.kind == kind),
            Sample::Lost => figure.arrows.iter().any(|arrow| arrow.is_lost),
            Sample::Mark(mark) => figure.has_mark(mark),
            Sample::Side => figure.cuts.iter().any(|span| !span.what.sides.is_empty()),
            Sample::Fold => !figure.folds.is_empty(),
        }
    }

    /// Draws the sample to the right of the point (0, 0).
    fn draw(self, paint: &Paint, term: Term) -> String {
        let across = Line { from: (0, 0), to: (SAMPLE_WIDTH - 4, 0) };
        match self {
            Sample::Lane(standing) => paint.lane(0, SAMPLE_WIDTH, 0, Look { standing, term }),
            Sample::Arrow(kind) => paint.arrow(across, kind, false),
            Sample::Lost => paint.arrow(across, ArrowKind::Request, true),
            Sample::Mark(Mark::Overwritten) => paint.mark(SAMPLE_WIDTH + 5, 0, Mark::Overwritten),
            Sample::Mark(mark) => paint.mark(SAMPLE_WIDTH - 10, 0, mark),
            Sample::Side => shapes::rect(10, -9, 20, 18, &paint.hatching(0)),
            Sample::Fold => shapes::rect(10, -9, 20, 18, paint.fold),
        }
    }
}

/// Returns the SVG text of every sample, with its meaning. A sample is 30 pixels wide, and is centred vertically on
/// `y = 0`.
pub fn list_key(paint: &Paint, term: Term) -> Vec<(String, String)> {
    samples(term).into_iter().map(|(sample, words)| (sample.draw(paint, term), words.to_string())).collect()
}

/// Draws a one-line legend under a figure. The legend explains as many of the figure's symbols as fit into `width`.
pub fn draw_key(figure: &Figure, paint: &Paint, width: i32) -> String {
    let y = figure.extent() + 12;
    arrange(list_shown(figure, paint), paint, y, width)
        .take_while(|(top, _)| *top == y)
        .map(|(_, item)| item)
        .collect()
}

/// Returns the samples of the symbols that occur in a figure, each with its meaning.
fn list_shown(figure: &Figure, paint: &Paint) -> Vec<(String, String)> {
    let term = figure.terms.last().map_or(Term(1), |span| span.what.term);
    let shown = samples(term).into_iter().filter(|(sample, _)| sample.is_in(figure));
    shown.map(|(sample, words)| (sample.draw(paint, term), words.to_string())).collect()
}

/// Returns the SVG text of a figure's legend, and the legend's height. The first line is at `y = top`.
pub(super) fn draw(figure: &Figure, paint: &Paint, top: i32, width: i32) -> (String, i32) {
    let remark = match figure.style.level {
        Level::Messages | Level::Terms => phrase!("diagram.key.scale"),
        Level::Steps => phrase!("diagram.key.steps"),
        Level::Outline | Level::Sketch => phrase!("diagram.key.outline"),
    };
    let items = list_shown(figure, paint).into_iter();
    let (tops, items): (Vec<i32>, String) =
        arrange(items.chain([(String::new(), remark.to_string())]).collect(), paint, top, width).unzip();
    (items, tops.last().unwrap_or(&top) - top + LINE_HEIGHT)
}

/// Arranges samples and their meanings in lines of `width` pixels. Returns the y coordinate and SVG text of each item.
fn arrange(
    items: Vec<(String, String)>,
    paint: &Paint,
    top: i32,
    width: i32,
) -> impl Iterator<Item = (i32, String)> {
    let (mut x, mut y) = (0, top);
    items.into_iter().map(move |(sample, words)| {
        let indent = if sample.is_empty() { 0 } else { SAMPLE_WIDTH + 5 };
        let length = indent + width_of(&words) * 6 / 7 + 12;
        if x > 0 && x + length > width {
            (x, y) = (0, y + LINE_HEIGHT);
        }
        let words = shapes::text(indent, 4, &words, paint.grey, r#"font-size="12""#);
        let item = format!("<g transform=\"translate({x} {y})\">{sample}{words}</g>\n");
        x += length;
        (y, item)
    })
}
