//! Draws the box of an entry, for saved pictures and the History. `styles/logs.css` draws the same box on the page.

use super::shapes::{Paint, divide, escape};
use crate::diagram::figure::Area;
use crate::raft::Term;
use crate::story::log::{Face, Label};
use crate::words::count_letters;

/// The share of its term's colour that a dimmed box keeps.
const DIM_OPACITY: &str = "0.36";

/// The look of an entry.
#[derive(Clone, Copy)]
pub struct EntryBox<'a> {
    pub term: Term,
    pub face: &'a Face,
    /// Whether it is filled. Otherwise it is hollow.
    pub is_saved: bool,
    pub is_dim: bool,
    /// Whether its words are struck through, because it repeats a request and changes nothing.
    pub is_repeat: bool,
    pub changes_members: bool,
}

impl EntryBox<'_> {
    /// Draws the box. `font` is the size of its type, in pixels.
    pub fn draw(&self, area: Area, font: i32, paint: &Paint) -> String {
        let Area { left, top, width, height } = area;
        let (hue, on_hue) = paint.term(self.term);
        let ink = if self.is_saved && !self.is_dim { on_hue } else { paint.ink };
        let radius = if self.changes_members { height / 2 } else { height / 7 };
        let shape = format!(r#"<rect x="{left}" y="{top}" width="{width}" height="{height}" rx="{radius}""#);
        let colour = match self.is_saved {
            true => format!(r#"fill="{hue}""#),
            false => format!(r#"fill="none" stroke="{hue}" stroke-width="2""#),
        };
        let opacity = if self.is_dim { DIM_OPACITY } else { "1" };
        let mut drawn =
            format!(r#"{shape} fill="{}"/>{shape} {colour} opacity="{opacity}"/>"#, paint.surface);

        let base = top + height / 2 + font * 9 / 25;
        let strike = if self.is_repeat { r#" text-decoration="line-through""# } else { "" };
        let write = |x: i32, look: &str, words: &str| {
            format!(
                r#"<text x="{x}" y="{base}" font-size="{font}" fill="{ink}" {look}{strike}>{}</text>"#,
                escape(words)
            )
        };
        let Face { term, label } = self.face;
        let start = left + font * 2 / 5;
        let after_term = start + font * (count_letters(term) as i32 + 1) * 11 / 20;
        drawn += &match label {
            Label::Blank => write(left + width / 2, r#"font-weight="600" text-anchor="middle""#, term),
            Label::Flag | Label::Words(_) => write(start, r#"font-weight="600""#, term),
        };
        drawn
            + &match label {
                Label::Blank => String::new(),
                Label::Flag => format!(
                    r#"<path d="M0 0v-11l8 3l-8 3" transform="translate({} {base}) scale({})" fill="{ink}" stroke="{ink}" stroke-width="1.5" stroke-linejoin="round"/>"#,
                    after_term - font / 5,
                    divide(font, 16)
                ),
                Label::Words(words) => write(after_term, r#"font-family="JetBrains Mono, monospace""#, words),
            }
    }
}
