//! Divides the History's box among its parts: the servers' names, the diagram of past events, and the servers' discs,
//! logs and data.

use crate::diagram::svg::{MIN_ENTRY_WIDTH, NAMES_WIDTH};
use crate::diagram::{Level, Style};

/// Time runs from top to bottom in a box that is narrower than `MAX_UPRIGHT_WIDTH`, provided that the ratio of its
/// height to its width is above `MIN_UPRIGHT_ASPECT`. In any other box, time runs from left to right.
const MAX_UPRIGHT_WIDTH: f64 = 600.0;
const MIN_UPRIGHT_ASPECT: f64 = 0.55;
/// The size of the box up to which the font is 13 pixels high. In a larger box the whole diagram is scaled up. While
/// presenting, the smaller `PRESENTED_SIZE` is used instead, so that the text is larger.
const USUAL_SIZE: (f64, f64) = (1_300.0, 500.0);
const PRESENTED_SIZE: (f64, f64) = (930.0, 390.0);
/// The diagram is scaled up only if the box has height to spare. It needs the first height in any case, plus the second
/// height for each server's row.
const ROOMY_HEIGHTS: (f64, f64) = (130.0, 42.0);
/// The width of the column of discs. `HOLDINGS_WIDTHS` below has the widths of the columns for logs and data, as
/// `(minimum width of the box, (logs, data))`.
const DISCS_WIDTH: i32 = 58;
const HOLDINGS_WIDTHS: [(i32, (i32, i32)); 4] =
    [(1_100, (250, 90)), (860, (210, 70)), (700, (210, 0)), (560, (150, 0))];
/// The column of logs is widened for the logs that a run starts with, up to this number of entries.
const MAX_WHOLE_LOG: usize = 12;
/// The height of the legend under the diagram, and the minimum height of a box that shows the legend.
const KEY_HEIGHTS: (i32, i32) = (24, 400);
/// For a diagram in which time runs down: the height of one line of log entries under the discs, and the minimum
/// heights of the box for 2, 3 and 4 such lines.
const UPRIGHT_LINES: (i32, [i32; 3]) = (22, [340, 420, 500]);

/// The sizes of the History's parts. All but `scale` are in the figure's pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Room {
    /// The number of screen pixels per pixel of the figure.
    pub scale: f64,
    pub width: i32,
    pub style: Style,
    /// Where the diagram of past events begins on the time axis. `length` is the diagram's visible length on that axis.
    pub start: i32,
    pub length: i32,
    /// The radius of a server's disc. `discs` is the length that is reserved for the discs on the time axis.
    pub radius: i32,
    pub discs: i32,
    /// The widths of the columns for logs and data; zero for a column that is left out. If time runs down, `logs` is
    /// instead the number of lines of log entries.
    pub logs: i32,
    pub data: i32,
    pub has_key: bool,
}

/// What the sizes depend on besides the box.
#[derive(Clone, Copy)]
pub struct Needs {
    pub level: Level,
    pub has_paper_words: bool,
    pub servers: usize,
    /// The length of the longest log that the run starts with.
    pub given_entries: usize,
    pub is_presented: bool,
    /// Whether to show the servers' data. If not, the logs also get the width of the data's column.
    pub has_data: bool,
}

impl Room {
    /// Computes the sizes of the parts for a box whose width and height are given in screen pixels.
    pub fn of((width, height): (f64, f64), needs: Needs) -> Room {
        let style = Style { level: needs.level, has_paper_words: needs.has_paper_words, ..Style::default() };
        if width < MAX_UPRIGHT_WIDTH && height > width * MIN_UPRIGHT_ASPECT {
            return Room::upright(width as i32, height as i32, style.fit_width(width as i32, needs.servers));
        }
        let usual = if needs.is_presented { PRESENTED_SIZE } else { USUAL_SIZE };
        let roomy = ROOMY_HEIGHTS.0 + ROOMY_HEIGHTS.1 * needs.servers as f64;
        let wide = if needs.is_presented { (width / usual.0).max(1.15) } else { width / usual.0 };
        let scale = wide.min(height / usual.1.max(roomy)).max(1.0);
        let (width, height) = ((width / scale) as i32, (height / scale) as i32);
        let has_key = height >= KEY_HEIGHTS.1.max(roomy as i32 - KEY_HEIGHTS.0) && !needs.is_presented;
        let style = style.fit_height(height - if has_key { KEY_HEIGHTS.0 } else { 0 }, needs.servers);
        let (logs, data) =
            HOLDINGS_WIDTHS.iter().find(|(least, _)| width >= *least).map_or((0, 0), |it| it.1);
        let (logs, data) = if needs.has_data { (logs, data) } else { (logs + data, 0) };
        // One more entry is for the first leader's own entry.
        let whole = (needs.given_entries + 1).min(MAX_WHOLE_LOG) as i32 * MIN_ENTRY_WIDTH + 8;
        let logs = if logs > 0 { logs.max(whole) } else { 0 };
        let length = (width - NAMES_WIDTH - DISCS_WIDTH - logs - data).max(1);
        let radius = (style.row_distance * 3 / 8).min(21);
        Room {
            scale,
            width,
            style,
            start: NAMES_WIDTH,
            length,
            radius,
            discs: DISCS_WIDTH,
            logs,
            data,
            has_key,
        }
    }

    fn upright(width: i32, height: i32, style: Style) -> Room {
        let (line, heights) = UPRIGHT_LINES;
        let logs = heights.iter().rposition(|least| height >= *least).map_or(0, |nth| nth as i32 + 2);
        let (radius, discs) = (style.row_distance * 3 / 8, style.row_distance + 4);
        let length = (height - discs - logs * line).max(1);
        Room { scale: 1.0, width, style, start: 0, length, radius, discs, logs, data: 0, has_key: false }
    }

    /// Returns the position on the time axis where the diagram of past events ends and the space for the discs begins.
    pub fn end(&self) -> i32 {
        self.start + self.length
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEEDS: Needs = Needs {
        level: Level::Steps,
        has_paper_words: false,
        servers: 5,
        given_entries: 0,
        is_presented: false,
        has_data: true,
    };

    fn room(size: (f64, f64), servers: usize, is_presented: bool) -> Room {
        Room::of(size, Needs { servers, is_presented, ..NEEDS })
    }

    #[test]
    fn the_logs_that_a_run_starts_with_get_room_in_a_narrow_box() {
        let logs = |given_entries| Room::of((660.0, 500.0), Needs { given_entries, ..NEEDS }).logs;
        assert_eq!([0, 12, 5_000].map(logs), [150, 224, 224]);
    }

    #[test]
    fn a_projector_gets_larger_type_unless_the_rows_need_the_room() {
        assert!(room((1_200.0, 500.0), 5, true).scale * 13.0 >= 16.0);
        assert_eq!(
            [room((1_200.0, 500.0), 9, true).scale, room((1_276.0, 520.0), 5, false).scale],
            [1.0, 1.0]
        );
    }

    #[test]
    fn time_runs_down_on_a_phone_but_not_in_a_flat_box() {
        assert_eq!(
            [(362.0, 480.0), (452.0, 200.0)].map(|size| room(size, 5, false).style.is_upright()),
            [true, false]
        );
    }
}
