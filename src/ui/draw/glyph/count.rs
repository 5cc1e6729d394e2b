//! A count of votes or receipts: a circle for each voter, and a bar where the majority is reached.

use yew::prelude::*;

use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::{CROSS, px, svg_translate_and_scale};

/// The count among one set of voters.
#[derive(Clone, Debug, PartialEq)]
pub struct CountMark {
    /// The names of the voters that have been counted.
    pub got: Vec<String>,
    pub needed: usize,
    pub voters: usize,
    /// The number of voters whose no has arrived. Their cells are crossed, from the right.
    pub refused: usize,
    /// The word that is drawn before the count during joint consensus, such as `old`; otherwise empty.
    pub lead: &'static str,
    /// The value of `data-voters`, such as `Old: S1–3`; `None` while all servers count the same voters.
    pub group: Option<String>,
    pub is_pre: bool,
    pub detail: Detail,
}

/// How much of a count is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Detail {
    /// Each filled cell has its voter's name.
    Names,
    Dots,
    /// Only the number of counted voters, on a track that is full at the majority.
    Digits,
}

/// The diameters of a cell with a name and of a dot, the space between two cells, and the bar with its space, in em.
const NAMED_CELL: f64 = 1.9;
const DOT_CELL: f64 = 0.8;
const GAP: f64 = 0.22;
const BAR: f64 = 0.45;
/// The width of a count in digits, in em.
const DIGITS_WIDTH: f64 = 2.1;

impl CountMark {
    /// Returns the value of `data-count`, such as `2/3` for two of the three voters that are needed. It ends at `3/3`.
    fn share(&self) -> String {
        format!("{}/{}", self.got.len().min(self.needed), self.needed)
    }

    /// Returns the count as it is drawn in digits. It has no second number, which could be the majority or all voters.
    fn digits(&self) -> String {
        self.got.len().to_string()
    }

    fn lead_width(&self, font: f64) -> f64 {
        if self.lead.is_empty() { 0.0 } else { text_width(self.lead, font).max(2.2 * font) + 0.3 * font }
    }

    /// Returns the diameter of a cell.
    fn cell(&self, font: f64) -> f64 {
        font * if self.detail == Detail::Names { NAMED_CELL } else { DOT_CELL }
    }

    /// Returns how far the left edge of the `nth` cell is from the first cell's.
    fn offset(&self, nth: usize, font: f64) -> f64 {
        nth as f64 * (self.cell(font) + GAP * font) + if nth < self.needed { 0.0 } else { BAR * font }
    }

    pub fn size(&self, font: f64) -> Size {
        let width = match self.detail {
            Detail::Digits => DIGITS_WIDTH * font,
            Detail::Names | Detail::Dots => self.offset(self.voters, font) - GAP * font,
        };
        Size { width: self.lead_width(font) + width, height: self.cell(font) + 0.6 * font }
    }

    /// Draws the count from the origin to the right, centred on the x axis.
    pub fn draw(&self, font: f64) -> Html {
        html! { <g data-count={self.share()} data-voters={self.group.clone()}>{ self.draw_sample(font) }</g> }
    }

    /// Draws the count without the attributes `data-count` and `data-voters`, so that programs don't mistake the sample
    /// in the legend for a real count.
    pub fn draw_sample(&self, font: f64) -> Html {
        let (left, Size { width, height }) = (self.lead_width(font), self.size(font));
        let bar = left + self.offset(self.needed, font) - (BAR + GAP) / 2.0 * font;
        let strip = |class: &'static str, share: f64| {
            html! { <rect {class} x={px(left)} y={px(1.0 - height / 2.0)} width={px(share * (width - left))} height={px(height - 2.0)} rx="4" /> }
        };
        html! {
            <g class={classes!("count", self.is_pre.then_some("pre"))} font-size={px(font)}>
                if !self.lead.is_empty() { <text class="plain" y={px(font * 0.35)}>{ self.lead }</text> }
                if self.detail == Detail::Digits {
                    { strip("track", 1.0) }
                    { strip("share", (self.got.len() as f64 / self.needed as f64).min(1.0)) }
                    <text class="digits" x={px((left + width) / 2.0)} y={px(font * 0.36)} text-anchor="middle">{ self.digits() }</text>
                } else {
                    <path class="bar" d={format!("M{} {}v{}", px(bar), px(2.0 - height / 2.0), px(height - 4.0))} stroke-width={px(font / 6.5)} />
                    <g>{ for (0..self.voters).map(|nth| self.draw_cell(nth, left, font)) }</g>
                }
            </g>
        }
    }

    fn draw_cell(&self, nth: usize, left: f64, font: f64) -> Html {
        let (cell, name) = (self.cell(font), self.got.get(nth));
        let x = left + self.offset(nth, font) + cell / 2.0;
        if name.is_none() && nth + self.refused >= self.voters {
            let place = svg_translate_and_scale(Point { x, y: 0.0 }, (cell + font) / 28.0);
            return html! { <path class="ink-line" d={CROSS} stroke-width="2" transform={place} /> };
        }
        let class = classes!("cell", name.map(|_| "got"), (nth >= self.needed).then_some("spare"));
        let line = (font / 9.0).max(1.3);
        html! {
            <g>
                <circle {class} cx={px(x)} r={px((cell - line) / 2.0)} stroke-width={px(line)} />
                if let Some(name) = name.filter(|_| self.detail == Detail::Names) {
                    <text class="on-badge" x={px(x)} y={px(font * 0.36)} text-anchor="middle">{ name.clone() }</text>
                }
            </g>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_digits_go_on_past_the_majority_and_the_attribute_does_not() {
        let got = ["S1", "S2", "S3", "S4"].map(String::from).into();
        let count = CountMark {
            got,
            needed: 3,
            voters: 5,
            refused: 0,
            lead: "",
            group: None,
            is_pre: false,
            detail: Detail::Digits,
        };
        assert_eq!([count.digits(), count.share()], ["4", "3/3"]);
    }
}
