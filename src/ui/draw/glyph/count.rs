//! A count of votes or receipts: a cell for each voter, and a bar where the majority is reached.

use yew::prelude::*;

use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::{CROSS, px, svg_translate_and_scale};

/// The count among one set of voters.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CountMark {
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
pub(crate) enum Detail {
    /// Each filled cell has its voter's name.
    Names,
    Dots,
    /// Only the number of counted voters, on a track that is full at the majority.
    Digits,
}

/// The width of a cell with a name, of a dot's cell, and of the bar with the space around it, in em.
const NAMED_CELL: f64 = 1.8;
const DOT_CELL: f64 = 0.92;
const BAR: f64 = 0.5;
const HEIGHT: f64 = 1.6;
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

    /// Returns the width of each cell to the left of the bar that marks the majority.
    fn cell(&self, font: f64) -> f64 {
        font * if self.detail == Detail::Names { NAMED_CELL } else { DOT_CELL }
    }

    pub fn size(&self, font: f64) -> Size {
        let width = match self.detail {
            Detail::Digits => DIGITS_WIDTH * font,
            Detail::Names | Detail::Dots => {
                self.needed as f64 * self.cell(font)
                    + (BAR + DOT_CELL * (self.voters - self.needed) as f64) * font
                    + 3.0
            }
        };
        Size {
            width: self.lead_width(font) + width,
            height: font * if self.detail == Detail::Names { HEIGHT } else { 1.3 },
        }
    }

    /// Draws the count from the origin to the right, centred on the x axis.
    pub fn draw(&self, font: f64) -> Html {
        html! { <g data-count={self.share()} data-voters={self.group.clone()}>{ self.draw_sample(font) }</g> }
    }

    /// Draws the count without the attributes `data-count` and `data-voters`, so that programs don't mistake the sample
    /// in the legend for a real count.
    pub fn draw_sample(&self, font: f64) -> Html {
        let (left, Size { width, height }) = (self.lead_width(font), self.size(font));
        let class = classes!(
            "count",
            (self.got.len() >= self.needed).then_some("full"),
            self.is_pre.then_some("pre")
        );
        let track = if self.detail == Detail::Digits {
            width - left
        } else {
            self.needed as f64 * self.cell(font) + 3.0
        };
        html! {
            <g {class} font-size={px(font)}>
                if !self.lead.is_empty() { <text class="plain" y={px(font * 0.35)}>{ self.lead }</text> }
                <rect class="track" x={px(left)} y={px(1.0 - height / 2.0)} width={px(track)} height={px(height - 2.0)} rx="4" />
                if self.detail == Detail::Digits {
                    <rect class="share" x={px(left)} y={px(1.0 - height / 2.0)} width={px(track * (self.got.len() as f64 / self.needed as f64).min(1.0))} height={px(height - 2.0)} rx="4" />
                    <text class="digits" x={px(left + track / 2.0)} y={px(font * 0.36)} text-anchor="middle">{ self.digits() }</text>
                } else {
                    <path class="bar" d={format!("M{} {}v{}", px(left + track + font * BAR / 3.0), px(-height / 2.0), px(height))} stroke-width={px(font / 5.0)} />
                    <g>{ for (0..self.voters).map(|nth| self.draw_cell(nth, left + 1.5, font)) }</g>
                }
            </g>
        }
    }

    fn draw_cell(&self, nth: usize, left: f64, font: f64) -> Html {
        let (cell, name) = (self.cell(font), self.got.get(nth));
        let x = left
            + match nth.checked_sub(self.needed) {
                None => (nth as f64 + 0.5) * cell,
                Some(after) => {
                    self.needed as f64 * cell + 1.5 + font * (BAR + DOT_CELL * (after as f64 + 0.5))
                }
            };
        if name.is_none() && nth + self.refused >= self.voters {
            let place = svg_translate_and_scale(Point { x, y: 0.0 }, font / 16.0);
            return html! { <path class="ink-line" d={CROSS} stroke-width="2" transform={place} /> };
        }
        let class = if name.is_some() { "cell got" } else { "cell" };
        if self.detail != Detail::Names || nth >= self.needed {
            return html! { <circle {class} cx={px(x)} cy="0" r={px(font * 0.33)} /> };
        }
        let (width, height) = (cell - 2.0, font * HEIGHT - 6.0);
        html! {
            <g>
                <rect {class} x={px(x - width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(height / 2.0)} />
                <text class="on-badge" x={px(x)} y={px(font * 0.36)} text-anchor="middle">{ name.cloned().unwrap_or_default() }</text>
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
