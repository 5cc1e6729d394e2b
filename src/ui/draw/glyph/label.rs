//! A label beside a server: lines of text and counts, one below the other.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Anchor, Point, Size};
use crate::ui::draw::glyph::count::CountMark;
use crate::ui::draw::glyph::message::{self, Form};
use crate::ui::draw::glyph::{CROWN, px, svg_translate, svg_translate_and_scale};

/// The height of a line of text, and the width of the crown with its space, in em.
const LINE_HEIGHT: f64 = 1.22;
const CROWN_WIDTH: f64 = 1.55;

/// One line of a label.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Line {
    /// A role, in large type.
    Title(String),
    /// A leader's role, after a crown.
    Crowned(String),
    /// A result, in small bold type.
    Strong(String),
    /// The server's term, if the server's disc is too small to hold the term.
    Term(String),
    Plain(String),
    Faint(String),
    Count(CountMark),
    Gauge(Gauge),
    /// A message that waits at its sender, and the words after it.
    Parked(Form, String),
}

/// A bar that shows how much has arrived, or how much time is left.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Gauge {
    pub percent: u64,
    /// The server whose lease it shows, for `data-lease`.
    pub lease: Option<ServerId>,
}

impl Gauge {
    fn size(font: f64) -> Size {
        Size { width: 4.0 * font, height: 0.75 * font }
    }

    fn draw(&self, left: Point, font: f64) -> Html {
        let width = Gauge::size(font).width;
        let bar = |class: &'static str, width: f64| html! { <rect {class} y={px(-0.22 * font)} width={px(width)} height={px(0.44 * font)} rx="1.5" /> };
        html! {
            <g class="count" transform={svg_translate(left)} data-lease={self.lease.map(|id| id.to_string())}>
                { bar("cell", width) }{ bar("got", width * self.percent.min(100) as f64 / 100.0) }
            </g>
        }
    }
}

/// The space around a parked message, in pixels.
const PARKING_GAP: f64 = 4.0;

/// Returns the factor by which a parked message grows, so that its word is no smaller than the words after it.
fn parked_scale(font: f64) -> f64 {
    (font / message::FONT).max(1.0)
}

fn size_of_parked(form: &Form, words: &str, font: f64) -> Size {
    let text = if words.is_empty() { 0.0 } else { text_width(words, font) + 2.0 * PARKING_GAP };
    let k = parked_scale(font);
    Size {
        width: k * form.size().width + text + 2.0 * PARKING_GAP,
        height: (k * form.size().height).max(font) + 2.0 * PARKING_GAP,
    }
}

fn draw_parked(form: &Form, words: &str, left: Point, font: f64) -> Html {
    let Size { width, height } = size_of_parked(form, words, font);
    let k = parked_scale(font);
    let own = k * form.size().width;
    html! {
        <g transform={svg_translate(left)} data-waiting="">
            <rect class="parking" y={px(1.0 - height / 2.0)} width={px(width)} height={px(height - 2.0)} rx="9" />
            <g transform={svg_translate_and_scale(Point { x: PARKING_GAP + own / 2.0, y: 0.0 }, k)}>{ form.draw() }</g>
            <text class="plain" x={px(own + 2.0 * PARKING_GAP)} y={px(font * 0.35)} font-size={px(font)}>{ words.to_owned() }</text>
        </g>
    }
}

/// Returns the font size of a label's smaller lines, which are all lines except the role and the term.
fn small(font: f64) -> f64 {
    (font * 0.86).max(12.0)
}

impl Line {
    fn size(&self, font: f64) -> Size {
        let of_text = |text, font| Size { width: text_width(text, font), height: font * LINE_HEIGHT };
        match self {
            Line::Title(text) | Line::Term(text) => of_text(text, font),
            Line::Crowned(text) => {
                Size { width: text_width(text, font) + font * CROWN_WIDTH, ..of_text(text, font) }
            }
            Line::Strong(text) | Line::Plain(text) | Line::Faint(text) => of_text(text, small(font)),
            Line::Count(count) => count.size(small(font)),
            Line::Gauge(_) => Gauge::size(small(font)),
            Line::Parked(form, words) => size_of_parked(form, words, small(font)),
        }
    }

    /// Draws the line. `at.y` is the line's vertical middle, and `anchor` says whether `at.x` is its left end, its
    /// centre or its right end.
    fn draw(&self, at: Point, anchor: Anchor, font: f64) -> Html {
        let text = |class: &'static str, words: &str, x: f64, size: f64| {
            html! { <text {class} x={px(x)} y={px(at.y + size * 0.35)} font-size={px(size)} text-anchor={anchor.attribute()}>{ words.to_owned() }</text> }
        };
        let left = at.x - self.size(font).width * anchor.share();
        match self {
            Line::Title(words) => text("id", words, at.x, font),
            Line::Term(words) => text("term", words, at.x, font),
            Line::Strong(words) => text("id", words, at.x, small(font)),
            Line::Plain(words) => text("plain", words, at.x, small(font)),
            Line::Faint(words) => text("word", words, at.x, small(font)),
            Line::Count(count) => {
                html! { <g transform={svg_translate(Point { x: left, y: at.y })}>{ count.draw(small(font)) }</g> }
            }
            Line::Gauge(gauge) => gauge.draw(Point { x: left, y: at.y }, small(font)),
            Line::Parked(form, words) => draw_parked(form, words, Point { x: left, y: at.y }, small(font)),
            Line::Crowned(words) => {
                let crown = svg_translate_and_scale(
                    Point { x: left + font * 0.62, y: at.y + font * 0.36 },
                    font * 0.066,
                );
                let x = at.x + font * CROWN_WIDTH * (1.0 - anchor.share());
                html! { <g><path class="crown" d={CROWN} transform={crown} />{ text("id", words, x, font) }</g> }
            }
        }
    }
}

pub(crate) fn size_of(lines: &[Line], font: f64) -> Size {
    let add =
        |all: Size, line: Size| Size { width: all.width.max(line.width), height: all.height + line.height };
    lines.iter().map(|line| line.size(font)).fold(Size::default(), add)
}

/// Draws a label with its upper left corner at a point.
pub(crate) fn draw(lines: &[Line], corner: Point, anchor: Anchor, font: f64) -> Html {
    let (x, mut top) = (corner.x + size_of(lines, font).width * anchor.share(), corner.y);
    let draw = |line: &Line| {
        let height = line.size(font).height;
        top += height;
        line.draw(Point { x, y: top - height / 2.0 }, anchor, font)
    };
    lines.iter().map(draw).collect()
}
