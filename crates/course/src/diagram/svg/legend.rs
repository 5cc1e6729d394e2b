//! The legend under a diagram. It lists only what the diagram has.

use super::shapes::{self, FOLD, GREY};
use crate::diagram::Style;
use crate::diagram::figure::{ArrowKind, Fate, Figure, Line, Look, Mark, Standing};
use crate::diagram::labels::width_of;
use crate::raft::Term;
use crate::words::language::{Phrase, phrase};

const SAMPLE_WIDTH: i32 = 30;
const LINE_HEIGHT: i32 = 24;

/// Returns the legend, whose first line is at the height `top`, and its height.
pub(super) fn draw(figure: &Figure, style: Style, top: i32, width: i32) -> (String, i32) {
    let (mut drawn, mut x, mut y) = (String::new(), 0, top);
    let remark = if style.is_outline { phrase!("diagram.key.outline") } else { phrase!("diagram.key.steps") };
    for (sample, words) in list_samples(figure).into_iter().chain([(String::new(), remark)]) {
        let (words, indent) = (words.to_string(), if sample.is_empty() { 0 } else { SAMPLE_WIDTH + 6 });
        let length = indent + width_of(&words) + 16;
        if x > 0 && x + length > width {
            (x, y) = (0, y + LINE_HEIGHT);
        }
        let words = shapes::text(indent, 5, &words, &format!(r#"fill="{GREY}""#));
        drawn += &format!("<g transform=\"translate({x} {y})\">{sample}{words}</g>\n");
        x += length;
    }
    (drawn, y - top + LINE_HEIGHT)
}

/// Returns each kind of thing in the figure, drawn from the origin to the right, with its meaning.
fn list_samples(figure: &Figure) -> Vec<(String, Phrase)> {
    let term = figure.terms.first().map_or(Term(1), |span| span.what.term);
    let across = Line { from: (0, 0), to: (SAMPLE_WIDTH - 4, 0) };
    let lane = |standing: Standing, words: Phrase| {
        let is_there = figure.lanes.iter().any(|lane| lane.what.1.standing == standing);
        is_there.then(|| (shapes::lane(0, SAMPLE_WIDTH, 0, Look { standing, term }), words))
    };
    let arrow = |kind: ArrowKind, words: Phrase| {
        figure
            .arrows
            .iter()
            .any(|it| it.kind == kind)
            .then(|| (shapes::arrow(across, kind, Fate::Arrived), words))
    };
    let mark = |mark: Mark, words: Phrase| {
        let is_there =
            figure.marks.iter().any(|it| std::mem::discriminant(&it.2) == std::mem::discriminant(&mark));
        is_there.then(|| (shapes::mark(SAMPLE_WIDTH - 10, 0, mark), words))
    };
    let area = |is_there: bool, fill: &str, words: Phrase| {
        is_there.then(|| (shapes::rect(10, -9, 20, 18, fill), words))
    };
    let has_losses = figure.arrows.iter().any(|it| it.fate == Fate::Lost);
    let samples = [
        lane(Standing::Follower, phrase!("role.follower")),
        lane(Standing::Candidate, phrase!("role.candidate")),
        lane(Standing::Leader, phrase!("role.leader")),
        lane(Standing::Learner, phrase!("role.learner")),
        lane(Standing::Paused, phrase!("log.paused")),
        lane(Standing::Down, phrase!("log.crashed")),
        arrow(ArrowKind::Request, phrase!("diagram.key.request")),
        arrow(ArrowKind::Yes, phrase!("pill.yes")),
        arrow(ArrowKind::No, phrase!("pill.no")),
        has_losses.then(|| (shapes::arrow(across, ArrowKind::Request, Fate::Lost), phrase!("pill.lost"))),
        mark(Mark::Stored(term), phrase!("diagram.key.stored")),
        mark(Mark::Saved, phrase!("log.saved")),
        area(
            figure.cuts.iter().any(|span| !span.what.sides.is_empty()),
            "url(#rising)",
            phrase!("diagram.key.side"),
        ),
        area(!figure.folds.is_empty(), FOLD, phrase!("diagram.key.fold")),
    ];
    samples.into_iter().flatten().collect()
}
