//! The size of the logs' type. On a slide it grows until the table fills its box. `styles/logs.css` has the same ratios.

use crate::story::log::LogTable;

/// The width of a character in the typeface of entries, in em, and that of a table that isn't measured, in pixels.
const LETTER_WIDTH_EM: f64 = 0.6;
const DEFAULT_LETTER_WIDTH: f64 = 8.0;
/// The height of a split, in hundredths of a row.
pub(crate) const SPLIT_HEIGHT: usize = 45;
/// The limits of [`TypeSize::growth`] and [`TypeSize::stretch`].
const MAX_GROWTH: f64 = 1.8;
const MAX_STRETCH: f64 = 1.3;
/// The limit of the stretch if no entry shows a command. The boxes are then about square.
const MAX_STRETCH_OF_BOXES: f64 = 2.0;
/// The least height of a row with grown type, in em.
const MIN_ROW_EM: f64 = 2.3;
/// The size of the words around grown entries, relative to the entries' type.
const SMALL_SHARE: f64 = 0.75;
/// A slide counts a table as at least this many characters wide, and rounds its width up to whole steps. So the first
/// writes don't change the size, and later ones seldom do.
const MIN_LETTERS: usize = 40;
const STEP_LETTERS: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TypeSize {
    /// The width of a character of the smallest type, in pixels.
    least_letter: f64,
    /// The factor by which the entries' type is larger than the smallest.
    pub growth: f64,
    /// The factor by which the columns are wider than their words need.
    pub stretch: f64,
}

impl TypeSize {
    /// Returns the smallest type, whose characters have this width in pixels; zero if that isn't measured yet.
    pub fn of_letter(width: f64) -> TypeSize {
        TypeSize {
            least_letter: if width > 0.0 { width } else { DEFAULT_LETTER_WIDTH },
            growth: 1.0,
            stretch: 1.0,
        }
    }

    /// Returns the largest type with which a table fits a width and a height in pixels. If `is_final`, the table keeps no
    /// room for notes or for further writes.
    #[must_use]
    pub fn grow(self, table: &LogTable, (width, height): (f64, f64), is_final: bool) -> TypeSize {
        let has_only_boxes = !table.is_empty() && table.columns.iter().all(|column| !column.has_label);
        let letters = if is_final {
            table.letters() - table.margins.note_letters + 1
        } else if has_only_boxes {
            table.letters()
        } else {
            table.letters().max(MIN_LETTERS)
        };
        let letters = letters.next_multiple_of(STEP_LETTERS);
        let by_width = width / (letters as f64 * self.least_letter);
        let row = 100.0 * height / measure_rows(table).max(100) as f64;
        let knowledge = if table.has_knowledge { 1.0 } else { 0.0 };
        let by_height = row / (MIN_ROW_EM + knowledge) / (self.least_letter / LETTER_WIDTH_EM);
        let round_down = |factor: f64, most: f64| ((20.0 * factor).floor() / 20.0).clamp(1.0, most);
        let growth = round_down(by_width.min(by_height), MAX_GROWTH);
        let max_stretch = if has_only_boxes { MAX_STRETCH_OF_BOXES } else { MAX_STRETCH };
        TypeSize { growth, stretch: round_down(by_width / growth, max_stretch), ..self }
    }

    /// Returns the width that a character of a column takes, in pixels.
    pub fn letter(self) -> f64 {
        self.least_letter * self.growth * self.stretch
    }

    /// Returns the size of the words around the entries, in pixels.
    pub fn small(self) -> f64 {
        self.least_letter / LETTER_WIDTH_EM * (SMALL_SHARE * self.growth).max(1.0)
    }
}

/// Returns the height of a table's rows and splits, in hundredths of a row.
pub fn measure_rows(table: &LogTable) -> usize {
    let rows = table.rows().count() + usize::from(!table.lost.is_empty());
    100 * rows + SPLIT_HEIGHT * table.groups.len().saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::story::log::{Purpose, Room};

    #[test]
    fn a_slide_grows_its_type_as_far_as_its_box_allows() {
        let least = TypeSize::of_letter(10.8);
        let grow = |writes: usize, width: f64, height: f64| {
            let cluster = cluster(&format!(
                "set timers=off\ntimeout S1\nsettle\n{}",
                "SET x 1\nsettle\n".repeat(writes)
            ));
            let letters = (width / least.letter()) as usize;
            let table = LogTable::of(
                &cluster,
                Room { letters, rows: usize::MAX, purpose: Purpose::Slide, ..Room::default() },
            );
            let size = least.grow(&table, (width, height), false);
            assert!(table.letters() as f64 * size.letter() <= width, "{writes} writes in {width} pixels");
            size.growth
        };
        assert_eq!([0, 2, 6].map(|writes| grow(writes, 1_150.0, 400.0)), [MAX_GROWTH, MAX_GROWTH, 1.25]);
        assert_eq!([grow(2, 660.0, 400.0), grow(2, 1_150.0, 100.0)], [1.35, 1.0]);
    }
}
