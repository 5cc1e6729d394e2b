//! Draws the harm of a saved slide. `src/ui/view/harm.rs` has a sketch of its parts.

use crate::diagram::Area;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::text::{BOLD, MONOSPACE, Paragraph, write};
use crate::features::slide::pointing::describe_victim;
use crate::story::harm::HarmCard;
use crate::story::pointing::{Place, Pointing};
use crate::words::{count_letters, join_sentences};

const TIP_WIDTH: i32 = 40;
const EXHIBIT_HEIGHT: i32 = 130;
const MAX_EXHIBIT_FONT: i32 = 84;
/// The height into which each text is fitted, and the space after it.
const MAX_TEXT_HEIGHT: i32 = 88;
const GAP: i32 = 6;

/// Draws a harm into its room. `target` is the place where it happened; `None` if the slide doesn't show that.
pub(super) fn draw(
    harm: &HarmCard,
    pointing: &Pointing,
    room: Area,
    target: Option<Area>,
    palette: &Palette,
) -> String {
    let alarm = palette.alarm();
    let left = room.left + TIP_WIDTH;
    let width = room.width - TIP_WIDTH;
    let fit = |text: &str, font| Paragraph::fit(text, &Pointing::default(), font, width, MAX_TEXT_HEIGHT);
    let heading = fit(&harm.heading, 28);
    let mut texts = Vec::from_iter(describe_victim(harm, pointing).map(|text| (fit(&text, 44), alarm, BOLD)));
    texts.push((fit(&join_sentences([&harm.promise].into_iter().chain(&harm.guarantee)), 20), alarm, BOLD));
    texts.extend(harm.remainder.as_ref().map(|text| (fit(text, 20), palette.ink_2, "")));
    let below: i32 = texts.iter().map(|(text, ..)| GAP + text.height()).sum();

    let mut top = room.top + (room.height - heading.height() - GAP - EXHIBIT_HEIGHT - below) / 2;
    let mut drawn = heading.draw(left, top, alarm, BOLD);
    top += heading.height() + GAP;
    let exhibit = Area { left, top, width, height: EXHIBIT_HEIGHT };
    drawn += &draw_exhibit(harm, exhibit, palette);
    drawn.extend(target.map(|target| point_at(target, harm.place, exhibit, alarm)));
    top += EXHIBIT_HEIGHT;
    for (text, fill, look) in texts {
        drawn += &text.draw(left, top + GAP, fill, look);
        top += GAP + text.height();
    }
    drawn
}

fn draw_exhibit(harm: &HarmCard, Area { left, top, width, height }: Area, palette: &Palette) -> String {
    let font = (width * 3 / 2 / (count_letters(&harm.exhibit) as i32 + 1)).min(MAX_EXHIBIT_FONT);
    let strike = if harm.is_struck { r#"text-decoration="line-through""# } else { "" };
    let look = format!(r#"{BOLD} {MONOSPACE} text-anchor="middle" xml:space="preserve" {strike}"#);
    format!(
        r#"<rect x="{left}" y="{top}" width="{width}" height="{height}" rx="18" fill="{}"/>"#,
        palette.alarm()
    ) + &write(left + width / 2, top + height / 2, font, palette.raised, &look, &harm.exhibit)
}

/// Outlines the place, and draws the exhibit's tip, which leans towards it.
fn point_at(
    Area { left, top, width, height }: Area,
    place: Option<Place>,
    exhibit: Area,
    alarm: &str,
) -> String {
    let radius = if matches!(place, Some(Place::Server(_))) { height / 2 } else { 9 };
    let aim = (top + height / 2).clamp(exhibit.top, exhibit.top + exhibit.height);
    format!(
        r#"<rect x="{left}" y="{top}" width="{width}" height="{height}" rx="{radius}" fill="none" stroke="{alarm}" stroke-width="5"/><path d="M{} {aim}L{} {}v{}z" fill="{alarm}"/>"#,
        exhibit.left - TIP_WIDTH,
        exhibit.left + 1,
        exhibit.top + exhibit.height / 4,
        exhibit.height / 2,
    )
}
