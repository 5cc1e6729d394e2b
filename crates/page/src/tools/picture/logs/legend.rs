//! The legend of exported logs.

use super::{FONT_SIZE, HEIGHT, Place, conflict_mark, entry_box, flag, next_mark, text, underline};
use crate::raft::Term;
use crate::story::log::Shade;
use crate::tools::picture::palette::{Palette, term_colours};
use crate::words::language::phrase;

pub(super) const WIDTH: f64 = 2.0 * ITEM_WIDTH;
const LINE_HEIGHT: f64 = 27.0;
/// The width of one item, and the factor by which its sample is smaller than an entry.
const ITEM_WIDTH: f64 = 320.0;
const SAMPLE_SCALE: f64 = 0.6;

/// Draws the legend with its upper left corner at `x`, `y`, in the colour of a term. Returns its height.
pub(super) fn draw(
    to: &mut String,
    (x, y): (f64, f64),
    term: Term,
    palette: &Palette,
    has_paper_words: bool,
    has_conflict: bool,
) -> f64 {
    let sample = Place { x: 0.0, y: 0.0, width: HEIGHT };
    let entry = |shade| entry_box(sample, term, shade);
    let solid = if has_paper_words { phrase!("log.key.known") } else { phrase!("legend.saved_committed") };
    let (half, on) = (HEIGHT / 2.0, term_colours(term).1);
    let states = [
        (entry(Shade::Dashed), phrase!("legend.copied_not").text()),
        (entry(Shade::Solid), solid.text()),
        (entry(Shade::Solid) + &underline(sample, palette.ink), phrase!("legend.saved_applied").text()),
        (entry(Shade::Solid) + &flag(half, half, on), phrase!("legend.leaders_first").text()),
    ];
    let pointers = [
        (entry(Shade::Pale), phrase!("log.key.unaware").text()),
        (entry(Shade::Dashed) + &next_mark(sample, palette), phrase!("legend.next").text()),
    ];
    let pointers = pointers.into_iter().filter(|_| has_paper_words);
    let conflict =
        (entry(Shade::Dashed) + &conflict_mark(sample, palette), phrase!("legend.differs_from").text());
    let items: Vec<_> = states.into_iter().chain(pointers).chain(has_conflict.then_some(conflict)).collect();
    for (nth, (drawn, name)) in items.iter().enumerate() {
        let (x, y) = (x + ITEM_WIDTH * (nth % 2) as f64, y + LINE_HEIGHT * (nth / 2) as f64);
        *to += &format!(r#"<g transform="translate({x} {y}) scale({SAMPLE_SCALE})">{drawn}</g>"#);
        *to += &text(x + 30.0, y + 16.0, FONT_SIZE, "start", palette.ink_2, name);
    }
    LINE_HEIGHT * items.len().div_ceil(2) as f64
}
