//! Draws a stop of a story as a slide, for a handout or an animation. `features::slide` decides what it shows, as it does
//! for the presenter view.
//!
//! ```text
//! +--------------------------------------+
//! | Title   Rule off: …                  |
//! | The caption, which points            |
//! | left part        | right part, or    |   a single part has the whole width
//! |                  | the harm          |
//! | 3 / 9 · 0.500 s            Raftarium |
//! +--------------------------------------+
//! ```

use crate::base::clock;
use crate::base::emphasis::Emphasis;
use crate::diagram::Area;
use crate::features::chart;
use crate::features::guide::stops;
use crate::features::pictures::palette::{PAPER, Palette};
use crate::features::pictures::text::{BOLD, Paragraph, measure, write};
use crate::features::pictures::{Drawing, data, harm, logs, write_file};
use crate::features::slide::{SlideSubject, emphasis, name_rules_off, pointing};
use crate::model::page::RunPage;
use crate::story::harm::HarmCard;

pub const SLIDE_WIDTH: u16 = 1_280;
pub const SLIDE_HEIGHT: u16 = 720;
const TITLE: Area = Area { left: 56, top: 30, width: 1_168, height: 48 };
const CAPTION: Area = Area { top: 80, height: 100, ..TITLE };
/// The parts bring margins of their own, so their room is wider than the texts.
const SUBJECT: Area = Area { left: 40, top: 180, width: 1_200, height: 496 };
const FOOTER_MIDDLE: i32 = 694;
/// The greatest factors by which the data and the chart are enlarged.
const MAX_DATA_SCALE: f64 = 1.9;
const MAX_CHART_SCALE: f64 = 1.5;

/// The drawing of the ring or of the logs.
pub struct Part {
    pub drawing: Drawing,
    /// The place of the slide's harm; `None` if this part doesn't show it.
    pub harmed: Option<Area>,
}

/// The present moment of a story that is presented.
pub struct Slide<'a> {
    page: &'a RunPage<'a>,
    subject: SlideSubject,
    pub emphasis: Emphasis,
    harm: Option<HarmCard>,
}

impl<'a> Slide<'a> {
    pub fn of(page: &'a RunPage<'a>) -> Slide<'a> {
        let (subject, emphasis) = emphasis::of_saved_slide(page);
        Slide { page, subject, emphasis, harm: pointing::find_harm(page) }
    }

    /// Returns the room in which the browser has to draw the ring; `None` if the slide has no ring.
    pub fn ring_room(&self) -> Option<Area> {
        self.subject.has_ring().then(|| self.divide_room()[0])
    }

    /// Returns the rooms of the left and the right part. `styles/slide.css` has the same shares.
    fn divide_room(&self) -> [Area; 2] {
        let percent = match self.subject {
            _ if self.harm.is_some() => 56,
            SlideSubject::RingAndLogs => 40,
            SlideSubject::RingAndData | SlideSubject::LogsAndData => 56,
            SlideSubject::Ring
            | SlideSubject::Logs
            | SlideSubject::OverTime
            | SlideSubject::CloseUp
            | SlideSubject::Case => 100,
        };
        let width = SUBJECT.width * percent / 100;
        [
            Area { width, ..SUBJECT },
            Area { left: SUBJECT.left + width, width: SUBJECT.width - width, ..SUBJECT },
        ]
    }

    /// Returns the SVG file. `ring` is what the browser has drawn in [`Slide::ring_room`], `position` says which stop this
    /// is, and `faces` holds the `@font-face` rules.
    pub fn draw(&self, ring: Option<Part>, position: &str, palette: &Palette, faces: &str) -> String {
        let (stops, caption) = stops::of_notes(self.page);
        let pointing = &self.emphasis.pointing;
        let caption = Paragraph::fit(&caption, pointing, 24, CAPTION.width, CAPTION.height);
        let footer = format!("{position} · {}", clock::seconds(self.page.run.timeline.now()));
        // A very long caption takes up to half of the subject's room.
        let excess = (caption.height() - CAPTION.height).clamp(0, SUBJECT.height / 2);
        let scale = 1.0 - f64::from(excess) / f64::from(SUBJECT.height);
        let [x, y] = [i32::from(SLIDE_WIDTH) / 2, SUBJECT.top + SUBJECT.height];
        let marks = [
            self.draw_title(&stops.title, palette),
            caption.draw_pointing(CAPTION.left, CAPTION.top, pointing, palette),
            format!(
                r#"<g transform="translate({x} {y}) scale({scale}) translate(-{x} -{y})">{}</g>"#,
                self.draw_subject(ring, palette)
            ),
            write(TITLE.left, FOOTER_MIDDLE, 18, palette.ink_3, "", &footer),
            write(
                TITLE.left + TITLE.width,
                FOOTER_MIDDLE,
                18,
                palette.ink_3,
                r#"text-anchor="end""#,
                "Raftarium",
            ),
        ];
        let slide = Drawing { marks: marks.concat(), width: SLIDE_WIDTH.into(), height: SLIDE_HEIGHT.into() };
        write_file(&stops.title, &slide, palette, faces)
    }

    /// Draws the title, and beside it the rules that are off. A long line shrinks.
    fn draw_title(&self, title: &str, Palette { ink, .. }: &Palette) -> String {
        let mut drawn = write(0, 0, 35, ink, BOLD, title);
        let mut right = measure(title, 35);
        if let Some(rules) = name_rules_off(self.page) {
            let left = right + 20;
            let width = measure(&rules, 20) + 24;
            drawn += &format!(
                r#"<rect x="{left}" y="-17" width="{width}" height="34" rx="8" fill="none" stroke="{ink}" stroke-width="2"/>"#
            );
            drawn +=
                &write(left + width / 2, 0, 20, ink, r#"font-weight="600" text-anchor="middle""#, &rules);
            right = left + width;
        }
        let scale = (f64::from(TITLE.width) / f64::from(right.max(1))).min(1.0);
        format!(
            r#"<g transform="translate({} {}) scale({scale})">{drawn}</g>"#,
            TITLE.left,
            TITLE.top + TITLE.height / 2
        )
    }

    fn draw_subject(&self, ring: Option<Part>, palette: &Palette) -> String {
        let [left, right] = self.divide_room();
        let draw_logs = |room| logs::draw(self.page, &self.emphasis, Some(room), palette);
        let (first, max_scale) = match ring {
            Some(ring) => (ring, 1.0),
            None if self.subject.has_logs() => (draw_logs(left), 1.0),
            None => (Part { drawing: on_paper(chart::draw(self.page)), harmed: None }, MAX_CHART_SCALE),
        };
        let placement = Placement::fit(&first.drawing, left, max_scale);
        let place_right =
            |drawing: &Drawing, max_scale| Placement::fit(drawing, right, max_scale).draw(drawing);
        let second = match (&self.harm, self.subject) {
            (Some(harm), _) => {
                let target = first.harmed.map(|area| placement.locate(area));
                let room = Area { width: TITLE.left + TITLE.width - right.left, ..right };
                harm::draw(harm, &self.emphasis.pointing, room, target, palette)
            }
            (None, SlideSubject::RingAndLogs) => place_right(&draw_logs(right).drawing, 1.0),
            (None, SlideSubject::RingAndData | SlideSubject::LogsAndData) => {
                place_right(&data::draw(self.page.run.timeline.frame(), palette), MAX_DATA_SCALE)
            }
            (
                None,
                SlideSubject::Ring
                | SlideSubject::Logs
                | SlideSubject::OverTime
                | SlideSubject::CloseUp
                | SlideSubject::Case,
            ) => String::new(),
        };
        placement.draw(&first.drawing) + &second
    }
}

/// Puts a white sheet under a drawing that has the colours for printing.
fn on_paper(Drawing { marks, width, height }: Drawing) -> Drawing {
    let paper = PAPER.surface;
    Drawing {
        marks: format!(r#"<rect width="{width}" height="{height}" rx="8" fill="{paper}"/>{marks}"#),
        width,
        height,
    }
}

/// The position and the scale of a drawing in the middle of its room.
struct Placement {
    left: f64,
    top: f64,
    scale: f64,
}

impl Placement {
    fn fit(drawing: &Drawing, room: Area, max_scale: f64) -> Placement {
        let [left, top, width, height] = [room.left, room.top, room.width, room.height].map(f64::from);
        let scale = (width / drawing.width).min(height / drawing.height).min(max_scale);
        Placement {
            left: left + (width - scale * drawing.width) / 2.0,
            top: top + (height - scale * drawing.height) / 2.0,
            scale,
        }
    }

    fn draw(&self, drawing: &Drawing) -> String {
        let Placement { left, top, scale } = self;
        format!(r#"<g transform="translate({left} {top}) scale({scale})">{}</g>"#, drawing.marks)
    }

    /// Returns where an area of the drawing is on the slide.
    fn locate(&self, area: Area) -> Area {
        let [left, top, width, height] =
            [area.left, area.top, area.width, area.height].map(|it| self.scale * f64::from(it));
        Area {
            left: (self.left + left) as i32,
            top: (self.top + top) as i32,
            width: width as i32,
            height: height as i32,
        }
    }
}
