//! The layers of a figure, from the background to the labels. Each is in the figure's coordinates.
//!
//! If time runs down, shapes are drawn as usual and then have their x and y swapped. That would mirror the letters of a
//! text, so each text is positioned separately.

use super::shapes::{Paint, crown, escape, line, path, rect, rounded, text};
use crate::diagram::captions::name_time;
use crate::diagram::figure::{
    Area, Arrow, ArrowKind, Cuts, Figure, Flight, Label, Line, Mark, Placed, Span, TOP_ROW, Tone,
};
use crate::diagram::labels::{CROWN_WIDTH, LINE_HEIGHT, RIBBON_HEIGHT, shorten, small_width_of, width_of};
use crate::diagram::sheet::POINTER_LENGTH;
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::sim::statement::Party;
use crate::words::language::phrase;

/// The height of the bar that names cut links, and the width of the ribbon of terms if time runs down.
const BAR_HEIGHT: i32 = 20;
const UPRIGHT_RIBBON_WIDTH: i32 = 18;
/// The height of the ribbon of terms after a term's leader has stopped.
const STRIP_HEIGHT: i32 = 3;
/// The width at the left edge of the page's diagram in which the picture fades out.
const FADE_WIDTH: i32 = 16;
/// The radius of the ring around a highlighted event.
const SPOT_RADIUS: i32 = 12;
const MIN_WIDTH_FOR_FLIGHT_NAMES: i32 = 140;
/// The number of parallel tracks on the clients' row, on which requests are drawn as bars.
const CALL_TRACKS: u32 = 3;

const BOLD: &str = r#"font-weight="600""#;
const CENTRED: &str = r#"text-anchor="middle""#;

/// Draws a figure at one moment.
pub struct Layers<'a> {
    pub figure: &'a Figure,
    pub paint: &'a Paint,
    /// The latest event that has happened. Later events are drawn by `background` instead of `foreground`.
    pub latest: EventId,
}

fn all<T>(items: &[T], draw: impl Fn(&T) -> String) -> String {
    items.iter().map(draw).collect()
}

impl Layers<'_> {
    /// Draws everything that has a duration, such as terms, roles and cut links, between the positions `from` and `to`.
    /// Also draws the events that haven't happened yet.
    pub fn background(&self, from: i32, to: i32) -> String {
        self.background_until(from, to, i32::MAX)
    }

    /// Like `background`, for a picture that ends at `end`. Leaves out the labels that the end would cut.
    pub fn background_until(&self, from: i32, to: i32, end: i32) -> String {
        let Layers { figure, paint, .. } = self;
        let (clients, ribbon) = (figure.style.clients_at, self.ribbon_width());
        let clamp = |begin: i32, end: Option<i32>| (begin.max(from), end.unwrap_or(to).min(to));
        let shapes = [
            all(&figure.folds, |fold| self.fold(fold)),
            all(&figure.cuts, |span| self.cuts(&span.what, clamp(span.from, span.to))),
            all(&figure.terms, |span| {
                let (begin, end) = clamp(span.from, span.to.map(|to| to - 2));
                let (middle, fill) = (span.what.leaderless_from.unwrap_or(end), paint.term(span.what.term).0);
                let middle = middle.min(end).max(begin);
                // Only a thin strip goes on once the term's leader has stopped, so an outage is a gap in the ribbon.
                rect(begin, 0, middle - begin, ribbon, fill)
                    + &rect(middle, 0, end - middle, STRIP_HEIGHT, fill)
            }),
            line(Line { from: (from, clients), to: (to, clients) }, paint.faint, ""),
            all(&figure.calls, |call| {
                let ((begin, end), track) =
                    (clamp(call.from, call.to), call.what.0.saturating_sub(1) % CALL_TRACKS);
                rect(begin, clients - 2 + 5 * track as i32, end - begin, 4, paint.grey)
            }),
            all(&figure.lanes, |Span { from, to, what: (id, look) }| {
                let (begin, end) = clamp(*from, *to);
                paint.lane(begin, end.max(begin), figure.y((*id).into()), *look)
            }),
            all(&figure.ticks, |tick| paint.mark(tick.x, figure.y(tick.row), tick.mark)),
        ];
        self.turn(shapes.concat()) + &self.axis(from, to) + &self.events(false, (i32::MIN, end))
    }

    /// Draws the arrows, marks and labels of the events that have happened.
    pub fn foreground(&self) -> String {
        self.foreground_from(None)
    }

    /// Like `foreground`, for a picture whose visible part begins at `edge`. Leaves out the words of which only the
    /// end would be in sight: the labels of events before the edge, and the times that the edge cuts.
    pub(crate) fn foreground_from(&self, edge: Option<i32>) -> String {
        self.foreground_within(edge.map(|edge| (edge, i32::MAX)))
    }

    /// Like `foreground_from`, for a picture that also ends at a position. Leaves out the labels that the end would cut.
    pub fn foreground_within(&self, visible: Option<(i32, i32)>) -> String {
        let (edge, end) = visible.unwrap_or((0, i32::MAX));
        let edge = if edge > 0 { edge } else { i32::MIN };
        self.stamps(edge) + &self.events(true, (edge, end))
    }

    fn events(&self, have_happened: bool, (edge, end): (i32, i32)) -> String {
        let (figure, is_wanted) = (self.figure, |event: EventId| (event <= self.latest) == have_happened);
        let arrows = figure.arrows.iter().filter(|it| is_wanted(it.ended_in)).map(|arrow| self.arrow(arrow));
        let marks = figure.marks.iter().filter(|it| is_wanted(it.event)).map(|mark| self.mark(mark));
        let labels = figure.labels.iter().filter(|it| is_wanted(it.event));
        let labels = labels
            .filter(|it| it.area.left >= edge || it.x >= edge + FADE_WIDTH)
            .filter(|it| figure.style.is_upright() || it.area.right() <= end)
            .filter(|it| !(self.paint.hides_verdicts && it.caption.is_verdict))
            .map(|it| self.label(it));
        self.turn(arrows.chain(marks).collect()) + &labels.collect::<String>()
    }

    /// Makes the background pale between two positions.
    pub(super) fn veil(&self, from: i32, to: i32) -> String {
        format!(
            r#"<g opacity="0.7">{}</g>"#,
            rect(from, 0, to - from, self.figure.extent(), self.paint.surface)
        )
    }

    /// Draws the line of the present moment.
    pub fn playhead(&self, x: i32) -> String {
        let across = Line { from: (x, 0), to: (x, self.figure.axis()) };
        self.turn(line(across, self.paint.ink, r#"class="playhead" stroke-width="1.5""#))
    }

    /// Draws a message in flight, pointing at its receiver. `progress` is how far the message has travelled, in
    /// thousandths of its way, and `now` is the position of the present moment.
    pub fn flight(&self, flight: &Flight, is_notable: bool, now: i32, progress: i32) -> String {
        let ([behind, ahead], paint) = (flight.lines(self.figure, now, progress), self.paint);
        let (stroke, look, head) = paint.stroke(if is_notable { flight.post.kind } else { ArrowKind::Beat });
        let fill = if flight.is_held { paint.surface } else { stroke };
        let (x, y, radius) = (behind.to.0, behind.to.1, if is_notable { 4 } else { 2 });
        let pointer = is_notable
            .then(|| line(ahead, stroke, &format!(r#"stroke-dasharray="1 3" opacity="0.7" {head}"#)));
        self.turn(format!(
            r#"<g data-arrow="{}" data-fate="flying">{}{}<circle cx="{x}" cy="{y}" r="{radius}" fill="{fill}" stroke="{stroke}" stroke-width="1.5"/></g>"#,
            flight.post.id,
            line(behind, stroke, look),
            pointer.unwrap_or_default()
        ))
    }

    /// Writes on each row the names of the notable messages that are on their way to that row. The text goes between
    /// the positions `now` and `to`. Nothing is written if that gap is too narrow, if time runs down, or while a
    /// lesson's question is open.
    pub fn flight_names(&self, flights: &[(Flight, bool)], now: i32, to: i32) -> String {
        let (figure, left) = (self.figure, now + POINTER_LENGTH + 2);
        let describe = |Flight { post, is_held, .. }: &Flight| {
            let words = format!("{} → {}: {}", figure.name(post.from), figure.name(post.to), post.name);
            if *is_held { phrase!("diagram.held", what = words).to_string() } else { words }
        };
        let write = |row: Party| {
            let arriving = flights
                .iter()
                .filter(|(it, is_notable)| *is_notable && figure.y(it.post.to) == figure.y(row));
            let words =
                shorten(&arriving.map(|(it, _)| describe(it)).collect::<Vec<_>>().join("; "), to - left);
            let plate = rect(left, figure.y(row) - 2, width_of(&words) * 9 / 10, 4, self.paint.surface);
            plate + &text(left, figure.y(row) + 4, &words, self.paint.grey, r#"font-size="12""#)
        };
        let rows = figure.rows.iter().map(|(id, _)| Party::Server(*id)).chain([TOP_ROW]);
        let has_room = to - left >= MIN_WIDTH_FOR_FLIGHT_NAMES && !figure.style.is_upright();
        if has_room && !self.paint.hides_verdicts { rows.map(write).collect() } else { String::new() }
    }

    /// Draws lines and points that stand out, such as the causes of an event.
    pub fn highlights(&self, lines: &[Line], points: &[(i32, i32)]) -> String {
        let ink = self.paint.ink;
        let wide = r#"class="pointed-flight" stroke-width="9" stroke-opacity="0.2" stroke-linecap="round""#;
        let lines = all(lines, |it| line(*it, ink, wide) + &line(*it, ink, r#"stroke-width="2.4""#));
        let circle = |(x, y): &(i32, i32)| {
            format!(
                r#"<circle class="spot" cx="{x}" cy="{y}" r="{SPOT_RADIUS}" fill="none" stroke="{ink}" stroke-width="2.2"/>"#
            )
        };
        // Events that follow each other closely on one row share a ring.
        let mut apart: Vec<(i32, i32)> = Vec::new();
        for point in points.iter().rev() {
            if apart.iter().all(|other| other.1 != point.1 || (other.0 - point.0).abs() > 2 * SPOT_RADIUS) {
                apart.push(*point);
            }
        }
        self.turn(lines + &all(&apart, circle))
    }

    /// Writes the titles of the terms and cut links that are visible between the positions `from` and `to`. If a term
    /// or cut began before `from`, its title starts at `from`. Titles that begin after the position `now` are pale.
    pub fn titles(&self, from: i32, to: i32, now: i32) -> String {
        let Layers { figure, paint, .. } = self;
        let write = |begin: i32, end: Option<i32>, y: i32, versions: &[String], ink: &str| {
            let (left, right) = (begin.max(from), end.unwrap_or(to).min(to));
            let look = if begin > now { r#"font-weight="600" opacity="0.6""# } else { BOLD };
            match versions.iter().find(|words| width_of(words) + 8 <= right - left) {
                Some(words) => text(left + 5, y, words, ink, look),
                None => String::new(),
            }
        };
        let terms = all(&figure.terms, |Span { from: begin, to: end, what: reign }| {
            let (ink, top) = (paint.term(reign.term).1, from.max(*begin));
            let outage = reign
                .leaderless_from
                .filter(|_| !figure.style.is_upright())
                .map(|since| write(since, *end, 16, &[phrase!("diagram.no_leader").to_string()], paint.grey));
            let end = reign.leaderless_from.or(*end);
            match figure.style.is_upright() {
                false => write(*begin, end, 15, &reign.describe(figure), ink) + &outage.unwrap_or_default(),
                true if end.unwrap_or(to).min(to) - top < LINE_HEIGHT => String::new(),
                true => text(
                    UPRIGHT_RIBBON_WIDTH / 2,
                    top + 14,
                    &reign.term.to_string(),
                    ink,
                    &format!("{BOLD} {CENTRED}"),
                ),
            }
        });
        let cuts = figure.cuts.iter().filter(|_| !figure.style.is_upright());
        let cuts = cuts.map(|it| {
            write(it.from, it.to, figure.bottom() + 14, &it.what.describe_shorter(), paint.surface)
        });
        terms + &cuts.collect::<String>() + &self.clock_remark(from, to)
    }

    /// Writes under the axis that the clock is stopped, if the steps between the positions `from` and `to` all have the
    /// same time.
    fn clock_remark(&self, from: i32, to: i32) -> String {
        let figure = self.figure;
        let [(first, since), (last, until)] = [from, to].map(|x| figure.step_before(x));
        let left = from.max(figure.stamps.iter().rfind(|(x, _)| *x <= to).map_or(0, |(x, _)| x + 30)) + 5;
        if first == last || since != until || figure.style.is_upright() {
            return String::new();
        }
        let versions = [phrase!("diagram.stopped").text(), phrase!("diagram.stopped.short").text()];
        let words = versions.into_iter().find(|words| left + small_width_of(words) <= to + POINTER_LENGTH);
        text(left, figure.axis() + 17, words.unwrap_or(versions[1]), self.paint.grey, r#"font-size="12""#)
    }

    /// Writes the names of the rows, to the left of the figure.
    pub fn names(&self) -> String {
        let Layers { figure, paint, .. } = self;
        let name = |row: Party, words: &str, fill: &str, more: &str| {
            text(-8, figure.y(row) + 5, words, fill, &format!(r#"text-anchor="end" {BOLD} {more}"#))
        };
        let servers = all(&figure.rows, |(id, words)| {
            name((*id).into(), words, paint.ink, &format!(r#"class="lane-name" data-of="{}""#, escape(words)))
        });
        let clients = figure
            .has_clients()
            .then(|| name(TOP_ROW, phrase!("diagram.clients").text(), paint.grey, r#"font-size="12""#));
        let time = text(
            -8,
            figure.axis() + 17,
            phrase!("diagram.time").text(),
            paint.grey,
            r#"text-anchor="end" font-size="12""#,
        );
        servers + &clients.unwrap_or_default() + &time
    }

    /// Draws a faint dotted line on each server's row, from `from`, where the drawn run ends, to `to`. These lines
    /// connect the rows to the servers' discs on the page.
    pub fn guides(&self, from: i32, to: i32) -> String {
        let guide = |y: i32| {
            line(Line { from: (to, y), to: (from.min(to), y) }, self.paint.faint, r#"stroke-dasharray="1 5""#)
        };
        self.turn(all(&self.figure.rows, |(id, _)| guide(self.figure.y((*id).into()))))
    }

    /// Swaps the x and y of the shapes if time runs down.
    fn turn(&self, shapes: String) -> String {
        match self.figure.style.is_upright() {
            true => format!(r#"<g transform="matrix(0 1 1 0 0 0)">{shapes}</g>"#),
            false => shapes,
        }
    }

    fn ribbon_width(&self) -> i32 {
        if self.figure.style.is_upright() { UPRIGHT_RIBBON_WIDTH } else { RIBBON_HEIGHT }
    }

    fn fold(&self, fold: &Span<()>) -> String {
        let (top, width) = (self.ribbon_width(), fold.to.unwrap_or(fold.from) - fold.from);
        rect(fold.from, top, width, self.figure.axis() - top, self.paint.fold) + &self.axis_break(fold)
    }

    /// Draws a zigzag on the axis, to show that time is compressed there.
    fn axis_break(&self, fold: &Span<()>) -> String {
        let middle = fold.from.midpoint(fold.to.unwrap_or(fold.from));
        let look = format!(r#"fill="none" stroke="{}" stroke-width="1.4""#, self.paint.grey);
        let is_drawn = !self.figure.style.is_upright() && fold.to >= Some(fold.from + 12);
        if is_drawn {
            path(middle - 6, self.figure.axis(), "l3-5l3 10l3-10l3 5", &look)
        } else {
            String::new()
        }
    }

    /// Hatches the rows of the servers on every side of a network split except the largest side, and draws the bar that
    /// carries the description of the cut links.
    fn cuts(&self, cuts: &Cuts, (from, to): (i32, i32)) -> String {
        let Layers { figure, paint, .. } = self;
        let distance = figure.style.row_distance;
        let rows = cuts.smaller_sides().enumerate().flat_map(|(nth, side)| {
            let top = move |id| figure.y(Party::Server(id)) - distance / 2;
            side.iter().map(move |id| rect(from, top(*id), to - from, distance, &paint.hatching(nth)))
        });
        let bar = match figure.style.is_upright() {
            true => rect(from, figure.bottom() - 3, to - from - 2, 3, paint.grey),
            false => rect(from, figure.bottom(), to - from - 2, BAR_HEIGHT, paint.grey),
        };
        rows.collect::<String>() + &bar
    }

    fn axis(&self, from: i32, to: i32) -> String {
        let along = Line { from: (from, self.figure.axis()), to: (to, self.figure.axis()) };
        if self.figure.style.is_upright() { String::new() } else { line(along, self.paint.grey, "") }
    }

    /// Writes the times on the axis. Each is a point in time, not a duration, and has a tick at its position.
    fn stamps(&self, edge: i32) -> String {
        let (y, grey) = (self.figure.axis(), self.paint.grey);
        let stamp = |(x, at): &(i32, Time)| {
            if x - width_of(&name_time(*at)) / 2 < edge {
                return String::new();
            }
            line(Line { from: (*x, y), to: (*x, y + 5) }, grey, "")
                + &text(*x, y + 17, &name_time(*at), grey, r#"text-anchor="middle" font-size="12""#)
        };
        if self.figure.style.is_upright() { String::new() } else { all(&self.figure.stamps, stamp) }
    }

    fn arrow(&self, Arrow { post, line, is_lost, .. }: &Arrow) -> String {
        format!(
            r#"<g data-arrow="{}" data-from="{}" data-to="{}" data-fate="{}">{}</g>"#,
            post.id,
            post.from,
            post.to,
            if *is_lost { "lost" } else { "arrived" },
            self.paint.arrow(*line, post.kind, *is_lost)
        )
    }

    fn mark(&self, &Placed { x, row, mark, .. }: &Placed) -> String {
        let y = self.figure.y(row);
        let across = Line { from: (x, self.figure.style.clients_at), to: (x, self.figure.axis()) };
        let alarm = (mark == Mark::Violation).then(|| {
            line(across, self.paint.alarm, r#"class="violated" stroke-width="12" stroke-opacity="0.2""#)
        });
        alarm.unwrap_or_default() + &self.paint.mark(x, y, mark)
    }

    /// Draws the small wedge by which a label points at its event, which is at `x` on the row at `y`.
    fn stem(&self, area: Area, x: i32, y: i32) -> String {
        let (edge, down) = if area.top < y { (area.bottom(), 1) } else { (area.top, -1) };
        let base = x.clamp(area.left + 3, area.right() - 3);
        let steps = format!("h6L{} {}z", x.clamp(base - 4, base + 4), edge + 5 * down);
        path(base - 3, edge, &steps, &format!(r#"fill="{}""#, self.paint.grey))
    }

    fn label(&self, Label { caption, area, x, .. }: &Label) -> String {
        let Paint { surface, ink, alarm, faint, .. } = *self.paint;
        let (frame, ink) = match caption.tone {
            Tone::Strong | Tone::Crown | Tone::Plain | Tone::Lasting => {
                (format!(r#"fill="{surface}" fill-opacity="0.88""#), ink)
            }
            Tone::Boxed => (format!(r#"fill="{surface}" stroke="{ink}""#), ink),
            Tone::Alarm => (format!(r#"fill="{surface}" stroke="{alarm}" stroke-width="1.5""#), alarm),
            Tone::Entry(term) => {
                (format!(r#"fill="{}" stroke="{ink}""#, self.paint.term(term).0), self.paint.term(term).1)
            }
        };
        let is_upright = self.figure.style.is_upright();
        let indent = if caption.tone == Tone::Crown { CROWN_WIDTH } else { 0 };
        let (area, left, anchor) = match is_upright {
            true => {
                let width = caption.lines.iter().map(|it| width_of(it)).max().unwrap_or(0) + indent + 6;
                let area = Area { left: area.top + 2, top: area.left + 1, width, height: area.width - 2 };
                (area, area.left + 3 + indent, "")
            }
            false => (*area, area.left + (area.width + indent) / 2, CENTRED),
        };
        let first = area.top + (area.height - LINE_HEIGHT * caption.lines.len() as i32) / 2 + 12;
        let write = |(nth, words): (usize, &String)| {
            let weight = if (nth == 0 || is_upright) && !matches!(caption.tone, Tone::Plain | Tone::Lasting) {
                BOLD
            } else {
                ""
            };
            text(left, first + LINE_HEIGHT * nth as i32, words, ink, &format!("{anchor} {weight}"))
        };
        let y = self.figure.y(caption.row);
        let link = match is_upright {
            true if caption.row == TOP_ROW => String::new(),
            true => line(Line { from: (y + 8, *x), to: (area.left, *x) }, faint, r#"stroke-dasharray="1 3""#),
            false => self.stem(area, *x, y),
        };
        let crown = if indent > 0 { crown(area.left + 10, first, ink) } else { String::new() };
        let words: String = caption.lines.iter().enumerate().map(write).collect();
        format!(r#"{link}<g class="history-label">{}{crown}{words}</g>"#, rounded(area, &frame))
    }
}

impl Flight {
    /// The progress of a message that stands still. Halfway from S1 to S3 would be on the row of S2, as if S2 had received it.
    pub const RESTING: i32 = 400;

    /// Returns how far the message has travelled at the time `now`, in thousandths of its way. A message that is held,
    /// overdue or only just sent is shown at [`Flight::RESTING`].
    pub fn progress(&self, now: Time) -> i32 {
        let (whole, part) =
            (self.post.due.0.saturating_sub(self.post.sent_at.0), now.0.saturating_sub(self.post.sent_at.0));
        if self.is_held || part == 0 || part > whole {
            Flight::RESTING
        } else {
            (1_000 * part / whole) as i32
        }
    }

    /// Returns two lines: the way that the message has travelled, and the rest of the way to its receiver. `now` is the
    /// position of the present moment.
    pub fn lines(&self, figure: &Figure, now: i32, progress: i32) -> [Line; 2] {
        let (from, to) =
            ((self.left, figure.y(self.post.from)), (now + POINTER_LENGTH - 4, figure.y(self.post.to)));
        let (x, y) = Line { from, to }.at(progress, 1_000);
        let tip = (x.max(now), y);
        [Line { from, to: tip }, Line { from: tip, to }]
    }
}
