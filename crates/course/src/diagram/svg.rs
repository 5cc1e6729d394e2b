//! Writes a figure as an SVG document that needs no other file. Colour only repeats what numbers and line styles say, so
//! the document can be printed in black and white.

mod legend;
mod logs;
mod shapes;

use super::Style;
use super::figure::{CLIENTS_Y, Cuts, Figure, Label, Line, ROW_HEIGHT, Reign, Span, Tone};
use super::labels::{FONT, LINE_HEIGHT, width_of};
use crate::sim::cluster::Cluster;
use crate::story::colours::term_colours;
use crate::words::language::phrase;
use shapes::{FAINT, FOLD, GREY, INK, rect, text};

/// The width of the rows' names, and the space around the whole.
const NAMES_WIDTH: i32 = 72;
const MARGIN: i32 = 16;
/// The top and the height of the terms' ribbon. The bars of cut links are as high.
const RIBBON_TOP: i32 = 8;
const BAR_HEIGHT: i32 = 22;
/// A shorter figure is widened, for its legend.
const MIN_WIDTH: i32 = 860;

/// Returns the document. `cluster` is the state at the figure's end, whose logs stand at the right.
pub(super) fn write(figure: &Figure, cluster: &Cluster, style: Style) -> String {
    let bottom = CLIENTS_Y + ROW_HEIGHT * figure.rows.len() as i32 + ROW_HEIGHT * 2 / 3;
    let axis = bottom + if figure.cuts.is_empty() { 0 } else { BAR_HEIGHT + 4 };
    let (logs, logs_width) = logs::draw(figure, cluster, style);
    let width = MIN_WIDTH.max(NAMES_WIDTH + figure.width + logs_width + MARGIN);
    let (legend, legend_height) = legend::draw(figure, style, axis + 52, width - NAMES_WIDTH - MARGIN);
    let height = axis + 52 + legend_height;
    let end = |to: Option<i32>| to.unwrap_or(figure.width);
    let layers = [
        all(&figure.folds, |fold| {
            rect(fold.from, RIBBON_TOP + BAR_HEIGHT, end(fold.to) - fold.from, axis - BAR_HEIGHT, FOLD)
        }),
        all(&figure.cuts, |span| draw_cuts(figure, span, bottom)),
        all(&figure.terms, |span| draw_reign(span, end(span.to))),
        draw_rows(figure),
        all(&figure.calls, |call| {
            rect(call.from, CLIENTS_Y - 2 + 5 * call.what, end(call.to) - call.from, 4, GREY)
        }),
        all(&figure.lanes, |Span { from, to, what: (id, look) }| {
            shapes::lane(*from, end(*to), figure.y((*id).into()), *look)
        }),
        all(&figure.arrows, |arrow| shapes::arrow(arrow.line, arrow.kind, arrow.fate)),
        all(&figure.marks, |(x, id, mark)| shapes::mark(*x, figure.y((*id).into()), *mark)),
        all(&figure.labels, draw_label),
        draw_axis(figure, axis),
        logs,
        legend,
    ];
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" font-family="Inter, Arial, Helvetica, sans-serif" font-size="{FONT}">
<title>{title}</title>
{definitions}{background}<g transform="translate({NAMES_WIDTH} 0)">
{layers}</g>
</svg>"#,
        title = shapes::escape(phrase!("diagram.title").text()),
        definitions = shapes::definitions(),
        background = rect(0, 0, width, height, "#ffffff"),
        layers = layers.concat(),
    )
}

fn all<T>(items: &[T], draw: impl Fn(&T) -> String) -> String {
    items.iter().map(draw).collect()
}

/// Draws the names of the rows, and the line of the clients' row.
fn draw_rows(figure: &Figure) -> String {
    let name = |y: i32, words: &str| {
        text(-12, y + 5, words, &format!(r#"text-anchor="end" font-weight="600" fill="{INK}""#))
    };
    let line = shapes::line(
        Line { from: (0, CLIENTS_Y), to: (figure.width, CLIENTS_Y) },
        FAINT,
        r#"stroke-width="1""#,
    );
    line + &name(CLIENTS_Y, phrase!("diagram.clients").text())
        + &all(&figure.rows, |id| name(figure.y((*id).into()), &id.to_string()))
}

/// Hatches the rows of every side but the largest, and names the cuts in a bar under the rows.
fn draw_cuts(figure: &Figure, Span { from, to, what: cuts }: &Span<Cuts>, bottom: i32) -> String {
    let width = to.unwrap_or(figure.width) - from;
    let largest = cuts.sides.iter().max_by_key(|side| side.len());
    let smaller = cuts
        .sides
        .iter()
        .filter(|side| Some(*side) != largest)
        .zip(["url(#rising)", "url(#falling)"].into_iter().cycle());
    let rows = smaller.flat_map(|(side, fill)| {
        side.iter()
            .map(move |id| rect(*from, figure.y((*id).into()) - ROW_HEIGHT / 2, width, ROW_HEIGHT, fill))
    });
    let words = text(from + 6, bottom + 15, &cuts.describe(), r##"font-weight="600" fill="#ffffff""##);
    rows.collect::<String>() + &rect(*from, bottom, width - 2, BAR_HEIGHT, GREY) + &words
}

fn draw_reign(Span { from, what: reign, .. }: &Span<Reign>, to: i32) -> String {
    let (fill, ink) = term_colours(reign.term);
    let words =
        reign.describe().into_iter().find(|words| width_of(words) + 12 <= to - from).unwrap_or_default();
    rect(*from, RIBBON_TOP, (to - from - 2).max(0), BAR_HEIGHT, fill)
        + &text(from + 6, RIBBON_TOP + 15, &words, &format!(r#"font-weight="600" fill="{ink}""#))
}

fn draw_label(Label { caption, area }: &Label) -> String {
    let (frame, ink) = match caption.tone {
        Tone::Strong | Tone::Plain => (r##"fill="#ffffff" fill-opacity="0.85""##.into(), INK),
        Tone::Boxed => (format!(r##"fill="#ffffff" stroke="{INK}""##), INK),
        Tone::Entry(term) => {
            (format!(r#"fill="{}" stroke="{INK}""#, term_colours(term).0), term_colours(term).1)
        }
    };
    let first = area.top + (area.height - LINE_HEIGHT * caption.lines.len() as i32) / 2 + 12;
    let line = |(nth, words): (usize, &String)| {
        let weight = if nth == 0 && caption.tone != Tone::Plain { 600 } else { 400 };
        let look = format!(r#"text-anchor="middle" font-weight="{weight}" fill="{ink}""#);
        text(area.left + area.width / 2, first + LINE_HEIGHT * nth as i32, words, &look)
    };
    shapes::rounded(*area, &frame) + &caption.lines.iter().enumerate().map(line).collect::<String>()
}

/// Draws the axis. It names only moments, each with a tick at its place.
fn draw_axis(figure: &Figure, y: i32) -> String {
    let line = |from, to| shapes::line(Line { from, to }, GREY, r#"stroke-width="1""#);
    let stamp = |(x, at): &(i32, crate::raft::Time)| {
        let words = format!("{}.{:03} s", at.0 / 1_000_000, at.0 / 1_000 % 1_000);
        line((*x, y + 8), (*x, y + 14))
            + &text(*x, y + 28, &words, &format!(r#"text-anchor="middle" fill="{GREY}""#))
    };
    line((0, y + 8), (figure.width, y + 8)) + &all(&figure.stamps, stamp)
}
