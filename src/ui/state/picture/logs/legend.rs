//! The legend of exported logs.

use super::{HEIGHT, Place, entry_box, pointer, text};
use crate::raft::Term;
use crate::story::saved::Status;
use crate::ui::state::picture::palette::Palette;
use crate::words::language::phrase;

/// The width and height of the legend.
pub const SIZE: (f64, f64) = (600.0, 56.0);
/// The width of one item, and the factor by which its sample is smaller than an entry.
const ITEM_WIDTH: f64 = 200.0;
const SAMPLE_SCALE: f64 = 0.6;

/// Draws the legend with its upper left corner at `x`, `y`.
pub(super) fn draw(to: &mut String, x: f64, y: f64, palette: &Palette, has_paper_words: bool) {
    let sample = Place { x: 0.0, y: 0.0, width: HEIGHT };
    let states = [
        (Status::Stored, phrase!("legend.copied_not")),
        (Status::Committed, phrase!("legend.saved_committed")),
        (Status::Applied, phrase!("legend.saved_applied")),
    ];
    let states = states.map(|(status, name)| (entry_box(sample, Term(4), status, palette), name.text()));
    let names = ["commitIndex", "nextIndex", "matchIndex"].into_iter().filter(|_| has_paper_words);
    let blank = || entry_box(sample, Term(4), Status::Applied, palette);
    let pointers = names.enumerate().map(|(kind, name)| (blank() + &pointer(kind, sample, palette), name));
    for (nth, (drawn, name)) in states.into_iter().chain(pointers).enumerate() {
        let (x, y) = (x + ITEM_WIDTH * (nth % 3) as f64, y + SIZE.1 / 2.0 * (nth / 3) as f64);
        *to += &format!(r#"<g transform="translate({x} {y}) scale({SAMPLE_SCALE})">{drawn}</g>"#);
        *to += &text(x + 30.0, y + 15.0, 13.0, "start", palette.ink_2, name);
    }
}
