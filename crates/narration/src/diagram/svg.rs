//! Draws a figure as SVG text, for the page and for files. Colour only repeats what numbers and line styles say, so a
//! figure can be printed in black and white.
//!
//! The page stacks the `layers` and moves them by itself. [`draw_still`] and `draw_file` join them into one picture.

mod data_column;
mod entry;
mod layers;
mod legend;
mod log_lines;
mod log_notes;
mod logs;
mod notes;
pub(crate) mod shapes;
mod spans;

pub use entry::EntryBox;
pub use layers::Layers;
pub use legend::{draw_key, list_key};
pub use logs::{Holdings, LogRoom, MIN_ENTRY_WIDTH};
pub use shapes::{Paint, escape};
pub use spans::{Ruler, frame_row};

use super::export::Drawing;
use super::figure::Figure;
use super::labels::FONT;
use super::layout::Layout;
use super::sheet::POINTER_LENGTH;
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::words::language::phrase;
use shapes::rect;

/// The width of the rows' names.
pub const NAMES_WIDTH: i32 = 58;
/// The space around an exported picture, and the width that its logs may take.
const MARGIN: i32 = 16;
const LOGS_WIDTH: i32 = 470;
/// The minimum width of an exported picture, so that there is room for the legend.
const MIN_WIDTH: i32 = 860;

/// Wraps a drawing in a complete SVG document.
pub fn document(drawing: &Drawing) -> String {
    titled_document(drawing, phrase!("diagram.title").text())
}

/// Like [`document`], for another picture than the diagram.
pub fn titled_document(Drawing { marks, width, height }: &Drawing, title: &str) -> String {
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img">
<title>{title}</title>
{marks}</svg>"#,
        title = escape(title),
    )
}

/// Draws the whole layout with a legend and the run's notes, for export. `cluster` is the state at the time `now`; its
/// logs are drawn to the right of the figure.
pub(super) fn draw_file(
    layout: &Layout,
    notes: &[(EventId, String)],
    cluster: &Cluster,
    now: Time,
    paint: &Paint,
) -> Drawing {
    let (figure, last) = (layout.figure(), EventId(u64::MAX));
    let position = figure.position(last, now);
    let last_cuts = figure.cuts.last().filter(|span| span.to.is_none());
    let after_cuts = last_cuts.map_or(0, |span| span.from + super::labels::width_of(&span.what.describe()));
    let end = (position + POINTER_LENGTH).max(figure.width.max(after_cuts) + MARGIN);
    let layers = Layers { figure, paint, latest: last };
    let room = LogRoom { left: end + 28, width: LOGS_WIDTH };
    let holdings = Holdings { figure, cluster, paint };
    let (logs, logs_width) = holdings.draw_final_logs(room);
    let (data, data_width) = holdings.draw_final_data(end + logs_width);
    let (logs, logs_width) = (logs + &data, logs_width + data_width);
    let width = MIN_WIDTH.max(NAMES_WIDTH + end + logs_width + 2 * MARGIN);
    let (legend, legend_height) =
        legend::draw(figure, paint, figure.extent() + 22, width - NAMES_WIDTH - 2 * MARGIN);
    let legend_end = figure.extent() + 22 + legend_height;
    let (notes, notes_height) =
        notes::draw(figure, notes, paint, legend_end + 12, width - NAMES_WIDTH - 2 * MARGIN);
    let height = legend_end + notes_height;
    let flights: String =
        layout.flights().map(|flight| layers.flight(&flight, true, position, flight.progress(now))).collect();
    let parts = [
        layers.background(0, end),
        layers.foreground(),
        flights,
        layers.titles(0, end, end),
        layers.names(),
        logs,
        legend,
        notes,
    ];
    let marks = format!(
        "{}{}<g transform=\"translate({} 8)\" font-family=\"Inter, Arial, Helvetica, sans-serif\" font-size=\"{FONT}\">\n{}</g>\n",
        paint.definitions(),
        rect(0, 0, width, height + 8, paint.surface),
        NAMES_WIDTH + MARGIN,
        parts.concat()
    );
    Drawing { marks, width, height: height + 8 }
}

/// Draws the part of a figure that begins at position `left`, with the rows' names, in a picture of `width` pixels.
/// Everything after the moment `now` is pale. `extra` is SVG text that is drawn on top, in the figure's coordinates.
pub fn draw_still(
    figure: &Figure,
    paint: &Paint,
    (left, width): (i32, i32),
    now: (EventId, Time),
    extra: &str,
) -> String {
    let (length, position) = (width - NAMES_WIDTH, figure.position(now.0, now.1));
    let (near, height) = (figure.crop(left, left + length), figure.extent());
    let layers = Layers { figure: &near, paint, latest: now.0 };
    let end = figure.width.max(position).min(left + length);
    let parts = [
        layers.background(left.max(figure.begin), end),
        layers.veil(position, left + length),
        layers.foreground_from(Some(left)),
        layers.titles(left.max(figure.begin), end, position),
        layers.playhead(position),
    ];
    format!(
        r#"{}<g transform="translate({NAMES_WIDTH} 0)" font-size="{FONT}">{}<svg width="{length}" height="{height}" viewBox="{left} 0 {length} {height}">{}{extra}</svg></g>"#,
        paint.definitions(),
        layers.names(),
        parts.concat()
    )
}
