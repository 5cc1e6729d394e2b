//! Draws the three strips under the plot: the turns that loads missed, the outages, and who led.

use super::canvas::{BOLD, Canvas, FONT, outline, width_of};
use super::outages::list_labels;
use super::scales::TimeScale;
use crate::diagram::Area;
use crate::figures::clients::{ClientRecord, Leadership, Outage, Summary, TimeRange};
use crate::raft::Micros;
use crate::story::colours::term_colours;
use crate::words::language::phrase;

const MISSED_HEIGHT: i32 = 17;
const OUTAGES_HEIGHT: i32 = 22;
pub(super) const LEADERS_HEIGHT: i32 = 21;
const BAR_HEIGHT: i32 = 18;
/// The least distance between the ticks of two missed turns, in pixels.
const MIN_TICK_DISTANCE: i32 = 3;
/// Ticks that are closer than this are counted together.
const MAX_COUNTED_DISTANCE: i32 = 30;
/// The room between a label and the bar that it belongs to. It keeps three times that from any other bar.
const LABEL_GAP: i32 = 4;

/// Returns the height of all strips.
pub(super) fn measure(summary: &Summary) -> i32 {
    let missed = if summary.missed > 0 { MISSED_HEIGHT } else { 0 };
    missed + OUTAGES_HEIGHT + LEADERS_HEIGHT
}

/// Returns the outages of a range that get a bar. Of those that begin at the same pixel, that is the longest.
pub(super) fn choose_outages(record: &ClientRecord, range: TimeRange, time: TimeScale) -> Vec<Outage> {
    let mut chosen: Vec<Outage> = Vec::new();
    for outage in record.list_outages(range) {
        match chosen.last_mut().filter(|last| time.x(last.time.from) == time.x(outage.time.from)) {
            Some(last) if last.time.length() < outage.time.length() => *last = outage,
            Some(_) => {}
            None => chosen.push(outage),
        }
    }
    chosen
}

/// Draws the strips, and returns the bars of the outages.
pub(super) fn draw(
    canvas: &mut Canvas,
    record: &ClientRecord,
    summary: &Summary,
    outages: &[Outage],
    time: TimeScale,
    top: i32,
) -> Vec<(Area, Outage)> {
    let bottom = top + measure(summary);
    if summary.missed > 0 {
        draw_missed(canvas, record, time, top);
    }
    draw_leaders(canvas, record, time, bottom - LEADERS_HEIGHT + 2);
    draw_outages(canvas, outages, summary.range, time, bottom - LEADERS_HEIGHT - OUTAGES_HEIGHT + 2)
}

pub(super) fn look_of_ticks(grey: &str) -> String {
    format!(r#"stroke="{grey}" stroke-width="1.5""#)
}

fn draw_missed(canvas: &mut Canvas, record: &ClientRecord, time: TimeScale, top: i32) {
    canvas.row_name(time.left, top + FONT, phrase!("clients_chart.row.missed").text());
    let step = time.duration_of(MIN_TICK_DISTANCE);
    let mut ticks = String::new();
    let mut bursts: Vec<TimeRange> = Vec::new();
    let mut from = time.range.from;
    while let Some(at) = record.find_missed(from).filter(|at| *at <= time.range.to) {
        ticks += &format!("M{} {}v11", time.x(at), top + 2);
        from = at + step;
        let to = (at + Micros(step.0 - 1)).min(time.range.to);
        match bursts.last_mut() {
            Some(burst) if time.x(at) - time.x(burst.to) < MAX_COUNTED_DISTANCE => burst.to = to,
            Some(_) | None => bursts.push(TimeRange { from: at, to }),
        }
    }
    canvas.path(&ticks, &look_of_ticks(canvas.paint.grey));
    for (nth, burst) in bursts.iter().enumerate() {
        let count = record.count_missed(*burst).to_string();
        let x = time.x(burst.to) + 2;
        let limit = bursts.get(nth + 1).map_or(time.right + 8, |next| time.x(next.from) - 6);
        if x + width_of(&count, FONT) <= limit {
            canvas.text((x, top + FONT), &count, canvas.paint.grey, "");
        }
    }
}

/// Draws a bar for each outage, with the longest label that fits into the bar or before the next one.
fn draw_outages(
    canvas: &mut Canvas,
    outages: &[Outage],
    range: TimeRange,
    time: TimeScale,
    top: i32,
) -> Vec<(Area, Outage)> {
    let baseline = top + 13;
    canvas.row_name(time.left, baseline, phrase!("clients_chart.row.outage").text());
    if outages.is_empty() {
        let line = format!("M{} {}.5H{}", time.left, top + BAR_HEIGHT / 2, time.x(range.to));
        canvas.path(&line, &format!(r#"stroke="{}""#, canvas.paint.faint));
    }
    let bars = Vec::from_iter(outages.iter().map(|outage| {
        let left = time.x(outage.time.from);
        (Area { left, top, width: (time.x(outage.time.to) - left - 1).max(2), height: BAR_HEIGHT }, *outage)
    }));
    let steps = String::from_iter(bars.iter().map(|(bar, _)| outline(*bar)));
    canvas.path(&steps, &format!(r#"fill="{}""#, canvas.paint.ink));
    let mut free_from = time.left;
    for (nth, (bar, outage)) in bars.iter().enumerate() {
        let next = bars.get(nth + 1).map(|(next, _)| next.left - 3 * LABEL_GAP);
        let room_after = next.unwrap_or(time.right + 6) - bar.right();
        // Only the last bar may have its label at its left, where it could otherwise be taken for the previous bar's.
        let room_before = if next.is_none() { bar.left - free_from } else { 0 };
        let room = room_after.max(room_before).max(bar.width - LABEL_GAP) - LABEL_GAP;
        free_from = bar.right() + 6 * LABEL_GAP;
        if room < 2 * FONT {
            continue;
        }
        let Some(label) = list_labels(outage, range).into_iter().find(|it| width_of(it, FONT) <= room) else {
            continue;
        };
        let width = width_of(&label, FONT) + LABEL_GAP;
        if width + LABEL_GAP <= bar.width {
            canvas.text((bar.left + LABEL_GAP, baseline), &label, canvas.paint.surface, BOLD);
        } else if width <= room_after {
            canvas.text((bar.right() + LABEL_GAP, baseline), &label, canvas.paint.ink, BOLD);
            free_from += width;
        } else {
            let look = format!(r#"{BOLD} text-anchor="end""#);
            canvas.text((bar.left - LABEL_GAP, baseline), &label, canvas.paint.ink, &look);
        }
    }
    bars
}

fn draw_leaders(canvas: &mut Canvas, record: &ClientRecord, time: TimeScale, top: i32) {
    canvas.row_name(time.left, top + 13, phrase!("clients_chart.row.leader").text());
    for reign in record.list_leaders(time.range, time.duration_of(1)) {
        let Leadership { server, term, has_majority } = reign.what;
        let left = time.x(reign.time.from);
        // A gap parts two terms that have the same colour.
        let bar = Area { left, top, width: (time.x(reign.time.to) - left - 1).max(1), height: BAR_HEIGHT };
        let (fill, ink) = term_colours(term);
        let (opacity, ink, long) = match has_majority {
            true => ("1", ink, phrase!("clients_chart.leader", s = server, term = term)),
            false => ("0.25", canvas.paint.ink, phrase!("clients_chart.leader.alone", s = server)),
        };
        canvas.rect(bar, &format!(r#"fill="{fill}" opacity="{opacity}""#));
        let labels = [long.to_string(), server.to_string()];
        if let Some(label) = labels.iter().find(|label| width_of(label, FONT) + 6 <= bar.width) {
            canvas.text((left + 4, top + 13), label, ink, BOLD);
        }
    }
}
