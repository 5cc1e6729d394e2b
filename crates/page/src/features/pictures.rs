//! Exports a view as a standalone SVG with a title, inline paint and embedded fonts.

pub mod animation;
mod data;
mod harm;
mod logs;
pub mod palette;
pub mod portable;
pub mod puzzle;
pub mod slide;
pub mod stage;
pub mod state;
mod text;

use crate::base::clock;
use crate::base::emphasis::Emphasis;
use crate::features::be_a_server::state::Source;
use crate::features::chart;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::state::View;
use crate::model::activity::{Role, Story};
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// A drawing without a title, and its size.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// The SVG elements.
    pub marks: String,
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
}

impl From<crate::diagram::Drawing> for Drawing {
    fn from(crate::diagram::Drawing { marks, width, height }: crate::diagram::Drawing) -> Drawing {
        Drawing { marks, width: width.into(), height: height.into() }
    }
}

/// The text above and below a drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Title {
    /// The run's name and the current time.
    pub text: String,
    /// Which rules are off, if any.
    pub modified: Option<String>,
    /// The link to the run, if there is one. It is left out if it is wider than the picture.
    pub link: Option<String>,
}

/// The views that can be exported, and their names.
pub const VIEWS: &[(View, Phrase)] = &[
    (View::Ring, phrase!("message.ring")),
    (View::Logs, phrase!("message.logs")),
    (View::History, phrase!("message.history")),
    (View::WholeHistory, phrase!("picture.whole_history")),
    (View::Chart, phrase!("clients_chart.title")),
];

/// The height of the title and of the line below the drawing.
const HEADER_HEIGHT: f64 = 56.0;
const FOOTER_HEIGHT: f64 = 28.0;
/// The minimum width, which leaves room for the title.
const MIN_WIDTH: f64 = 480.0;

impl Title {
    /// Returns the title for the current moment.
    fn of(run: &Run, link: Option<String>) -> Title {
        let cluster = &run.timeline.frame().cluster;
        let text =
            format!("{} · {} · {}", run.name, clock::seconds(run.timeline.now()), words::state(cluster));
        Title { text, modified: words::name_rules_off(cluster.rules), link }
    }

    /// Like `of`, but a picture of a range doesn't name the playhead's moment.
    pub fn of_view(page: &RunPage, view: View, link: Option<String>) -> Title {
        let title = Title::of(page.run, link);
        let is_of_range = view == View::Chart || view == View::History && chart::find_range(page).is_some();
        if is_of_range {
            Title { text: format!("{} · {}", page.run.name, name_view(page, view)), ..title }
        } else {
            title
        }
    }
}

/// Returns the name of a view's picture, with the chosen range if the picture shows only that.
pub fn name_view(page: &RunPage, view: View) -> String {
    let name = VIEWS
        .iter()
        .find(|(known, _)| *known == view)
        .map_or(phrase!("picture.ring_log"), |(_, name)| name.clone());
    match chart::find_range(page).filter(|_| matches!(view, View::History | View::Chart)) {
        Some(range) => {
            let [from, to] = crate::chart::words::format_range(range);
            phrase!("picture.of_range", name = name, from = from, to = to).to_string()
        }
        None if view == View::History => phrase!("picture.visible_history").to_string(),
        None => name.to_string(),
    }
}

/// Returns the fragment that opens a built-in run; `None` for any other run, and once the visitor has changed it. The address
/// bar can't be used, because it keeps the link with which a run was opened.
pub fn find_fragment(page: &RunPage) -> Option<String> {
    match page.role {
        Role::Story(Story::Scenario(scenario)) => page.is_prepared().then(|| scenario.fragment()),
        Role::Story(Story::Mistake(number)) => {
            page.is_prepared().then(|| Source::Single(*number).fragment() + "&watch")
        }
        Role::Lesson(lesson) => {
            let is_built_in =
                page.services.drafts.is_none() && lesson.puzzle().is_none() && !lesson.is_review();
            (is_built_in && !lesson.at().away && lesson.at().actions == 0).then(|| lesson.link().fragment())
        }
        Role::Story(Story::Situation(_) | Story::Solution | Story::Demo) | Role::FreePlay | Role::Live => {
            None
        }
    }
}

/// Draws a view from the model. Returns `None` for the ring, which is copied from the page, and for the History.
pub fn drawing(page: &RunPage, view: View, palette: &Palette) -> Option<Drawing> {
    match view {
        View::Logs => {
            let emphasis = Emphasis { shows_ring: false, ..Emphasis::of(page) };
            Some(logs::draw(page, &emphasis, None, palette).drawing)
        }
        View::Chart => Some(chart::draw(page)),
        View::Ring | View::History | View::WholeHistory | View::Stage => None,
    }
}

/// Returns the SVG file. `faces` holds its `@font-face` rules.
pub fn svg_document(title: &Title, drawing: &Drawing, palette: &Palette, faces: &str) -> String {
    let (width, height) =
        (drawing.width.max(MIN_WIDTH).ceil(), (drawing.height + HEADER_HEIGHT + FOOTER_HEIGHT).ceil());
    let Palette { ink, ink_2, ink_3, .. } = palette;
    let mark = title.modified.as_ref().map_or(String::new(), |text| {
        format!(
            r#"<text x="16" y="44" font-size="13" font-weight="600" fill="{ink}">{}</text><rect x="1.5" y="1.5" width="{}" height="{}" fill="none" stroke="{ink}" stroke-width="3" stroke-dasharray="8 6"/>"#,
            escape_xml(text),
            width - 3.0,
            height - 3.0
        )
    });
    let fits = |link: &&String| f64::from(text::measure(&format!("Raftarium · {link}"), 12)) <= width - 32.0;
    let link =
        title.link.as_ref().filter(fits).map_or(String::new(), |link| format!(" · {}", escape_xml(link)));
    let marks = format!(
        r#"<text x="16" y="24" font-size="15" font-weight="600" fill="{ink}">{text}</text>{mark}<svg x="{left}" y="{HEADER_HEIGHT}" width="{w}" height="{h}">{marks}</svg><text x="16" y="{foot}" font-size="12" fill="{ink_3}"><tspan fill="{ink_2}">Raftarium</tspan>{link}</text>"#,
        text = escape_xml(&title.text),
        left = (width - drawing.width) / 2.0,
        w = drawing.width,
        h = drawing.height,
        marks = drawing.marks,
        foot = height - 10.0,
    );
    write_file(&title.text, &Drawing { marks, width, height }, palette, faces)
}

fn write_file(
    title: &str,
    Drawing { marks, width, height }: &Drawing,
    palette: &Palette,
    faces: &str,
) -> String {
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" font-family="Inter, system-ui, sans-serif"><title>{}</title><style>{faces}</style><rect width="{width}" height="{height}" fill="{}"/>{marks}</svg>"#,
        escape_xml(title),
        palette.surface,
    )
}

/// Escapes text for XML.
pub fn escape_xml(text: &str) -> String {
    crate::diagram::svg::escape(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::commands::action::Command;
    use crate::shell::model::Model;
    use crate::shell::model::StartupInput;

    use crate::page_fixture;
    use crate::shell::update::apply as update;

    fn model(lines: &[&str]) -> Model {
        let mut model = page_fixture::in_new_tab(StartupInput::default());
        for line in lines {
            update(&mut model, Command::Scripted((*line).into()));
        }
        model
    }

    /// Asserts that all tags are balanced and nothing needs a stylesheet.
    #[track_caller]
    fn assert_standalone_svg(picture: &str) {
        let mut open: Vec<&str> = Vec::new();
        for tag in picture.split('<').skip(1) {
            let name = tag.split(['>', ' ', '/']).next().unwrap_or_default();
            match (tag.strip_prefix('/'), tag.split('>').next().is_some_and(|tag| tag.ends_with('/'))) {
                (Some(end), _) => assert_eq!(open.pop(), end.split('>').next(), "{picture}"),
                (None, true) => {}
                (None, false) => open.push(name),
            }
        }
        assert!(open.is_empty(), "{open:?} are not closed");
        for forbidden in [" class=", "var(--", "NaN", "paint-order", "\u{a0}<"] {
            assert!(!picture.contains(forbidden), "{forbidden} in {picture}");
        }
    }

    #[test]
    fn every_view_exports_as_a_standalone_svg() {
        let model = model(&[
            "run until leader within 5s",
            "SET x \"<&>\"",
            "run 500ms",
            "snapshot S1",
            "kill S2",
            "SET y 2",
            "run 30ms",
        ]);
        let title = Title::of(model.run(), Some("https://example.org/#r=a&b".into()));
        for &(view, _) in VIEWS {
            for palette in [&palette::LIGHT, &palette::DARK] {
                let drawn = drawing(&model.run_page(), view, palette);
                assert_eq!(drawn.is_none(), matches!(view, View::Ring | View::History | View::WholeHistory));
                drawn
                    .iter()
                    .for_each(|drawn| assert_standalone_svg(&svg_document(&title, drawn, palette, "")));
            }
        }
    }

    #[test]
    fn the_stage_has_ring_log_and_data() {
        let model = model(&["run until leader within 5s", "SET x \"<&>\"", "run 500ms", "kill S2"]);
        let ring = Drawing { marks: "<g>ring</g>".into(), width: 700.0, height: 400.0 };
        let drawn = stage::drawing(&ring, &model.run_page(), None, &palette::LIGHT);
        assert_standalone_svg(&svg_document(&Title::of(model.run(), None), &drawn, &palette::LIGHT, ""));
        for part in
            [">ring<", ">Logs<", ">S1<", ">saved<", ">All four running servers agree<", ">x = &lt;&amp;&gt;<"]
        {
            assert!(drawn.marks.contains(part), "{part} in {}", drawn.marks);
        }
    }

    #[test]
    fn the_title_has_the_run_name_time_and_link() {
        let model = model(&["run 250ms"]);
        let drawn = Drawing { marks: String::new(), width: 700.0, height: 100.0 };
        let picture = svg_document(
            &Title::of(model.run(), Some("https://example.org/#a&b".into())),
            &drawn,
            &palette::LIGHT,
            "",
        );
        assert!(picture.contains(">Run 1 · 0.250 s · 5 servers</text>"), "{picture}");
        assert!(picture.contains("https://example.org/#a&amp;b"));
        assert!(!picture.contains("stroke-dasharray"));
    }

    #[test]
    fn the_footer_has_a_link_only_if_it_fits() {
        let title = Title::of(model(&[]).run(), Some(format!("https://example.org/{}", "a".repeat(80))));
        let has_link = |width| {
            let drawn = Drawing { marks: String::new(), width, height: 100.0 };
            svg_document(&title, &drawn, &palette::LIGHT, "").contains("example.org")
        };
        assert_eq!([500.0, 1_000.0].map(has_link), [false, true]);
    }

    #[test]
    fn a_picture_is_labelled_if_a_rule_is_off() {
        let model = model(&["break persist-vote"]);
        let drawn = drawing(&model.run_page(), View::Logs, &palette::LIGHT).unwrap();
        let picture = svg_document(&Title::of(model.run(), None), &drawn, &palette::LIGHT, "");
        assert!(picture.contains(">Modified Raft without “write the vote to disk”</text>"), "{picture}");
    }

    #[test]
    fn the_stage_says_in_red_who_leads_twice() {
        let model = model(&[
            "break majority-elects",
            "partition S1 S2 | S3 S4 S5",
            "timeout S2",
            "run 50ms",
            "timeout S3",
            "run 50ms",
        ]);
        let ring = Drawing { marks: String::new(), width: 700.0, height: 400.0 };
        let marks = stage::drawing(&ring, &model.run_page(), None, &palette::LIGHT).marks;
        let line = "S2 and S3 both became leader of term 1. Skipping a rule allowed this.";
        assert!(
            marks.contains(&format!(r#"fill="{}" font-weight="700">{line}<"#, palette::LIGHT.alarm())),
            "{marks}"
        );
    }

    #[test]
    fn a_lost_write_is_struck_out_under_the_logs() {
        let saved = "cluster 3\nset timers=off fsync=0ms\nbreak vote-for-fresh-log\ntimeout S1\nsettle\n\
                     partition S1 S2 | S3\nSET x 1\nsettle";
        let draw = |lines: &str| {
            drawing(&model(&Vec::from_iter(lines.lines())).run_page(), View::Logs, &palette::DARK).unwrap()
        };
        let before = draw(saved);
        let after = draw(&format!("{saved}\nheal\ntimeout S3\nsettle"));
        let stroke = format!(r#"stroke="{}""#, palette::DARK.alarm());
        let count_strokes = |drawn: &Drawing| drawn.marks.matches(&stroke).count();
        assert_eq!([&before, &after].map(count_strokes), [0, 1]);
        let (_, row) = after.marks.split_once(">lost<").unwrap();
        assert!(row.contains("x = 1<"), "{row}");
    }

    #[test]
    fn text_cannot_break_out_of_a_picture() {
        assert_eq!(escape_xml("<a href=\"x\">&\u{1}"), "&lt;a href=&quot;x&quot;&gt;&amp;\u{fffd}");
    }
}
