//! Draws the three strips under the plot: the turns that loads missed, the outages, and who led.

use std::cmp::Reverse;

use super::canvas::{BOLD, Canvas, FONT, Taken, outline, width_of};
use super::scales::TimeScale;
use super::words;
use crate::diagram::Area;
use crate::figures::clients::{ClientRecord, Leadership, Summary, TimeRange};
use crate::raft::Micros;
use crate::story::colours::term_colours;
use crate::words::language::phrase;
use crate::words::span;

const MISSED_HEIGHT: i32 = 17;
const OUTAGES_HEIGHT: i32 = 22;
/// The height of the line above the outages, which has the labels that don't fit into their bars.
const LABELS_HEIGHT: i32 = 15;
pub(super) const LEADERS_HEIGHT: i32 = 21;
const BAR_HEIGHT: i32 = 18;
/// The least distance between the ticks of two missed turns, in pixels.
const MIN_TICK_DISTANCE: i32 = 3;
/// Ticks that are closer than this are counted together.
const MAX_COUNTED_DISTANCE: i32 = 30;
const MAX_LABELLED_OUTAGES: usize = 24;

/// Returns the height of all strips.
pub(super) fn measure(summary: &Summary) -> i32 {
    let missed = if summary.missed > 0 { MISSED_HEIGHT } else { 0 };
    let labels = if summary.outages > 0 { LABELS_HEIGHT } else { 0 };
    missed + labels + OUTAGES_HEIGHT + LEADERS_HEIGHT
}

pub(super) fn draw(canvas: &mut Canvas, record: &ClientRecord, summary: &Summary, time: TimeScale, top: i32) {
    let bottom = top + measure(summary);
    if summary.missed > 0 {
        draw_missed(canvas, record, time, top);
    }
    draw_outages(canvas, record, time, bottom - LEADERS_HEIGHT - OUTAGES_HEIGHT + 2);
    draw_leaders(canvas, record, time, bottom - LEADERS_HEIGHT + 2);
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

fn draw_outages(canvas: &mut Canvas, record: &ClientRecord, time: TimeScale, top: i32) {
    let baseline = top + 13;
    canvas.row_name(time.left, baseline, phrase!("clients_chart.row.outage").text());
    let line = format!("M{} {}.5H{}", time.left, top + BAR_HEIGHT / 2, time.x(record.until()));
    canvas.path(&line, &format!(r#"stroke="{}""#, canvas.paint.faint));
    let mut outages = record.list_outages(time.range, time.duration_of(1));
    let area_of = |outage: &TimeRange| {
        let left = time.x(outage.from);
        Area { left, top, width: (time.x(outage.to) - left - 1).max(2), height: BAR_HEIGHT }
    };
    let mut bars = String::from_iter(outages.iter().map(area_of).map(outline));
    let mut taken = Taken::default();
    let mut labels = Vec::new();
    outages.sort_by_key(|outage| Reverse(outage.length()));
    for outage in outages.iter().take(MAX_LABELLED_OUTAGES) {
        let bar = area_of(outage);
        for label in list_outage_labels(record, *outage) {
            let width = width_of(&label, FONT) + 6;
            let left = bar.left.min(time.right + 6 - width);
            if width <= bar.width {
                labels.push(((bar.left + 4, baseline), label, canvas.paint.surface));
                break;
            } else if left >= 0 && taken.is_free(left, left + width) {
                // A pole ties the label to its bar.
                let height = if left == bar.left { LABELS_HEIGHT - 1 } else { 2 };
                bars += &outline(Area { left: bar.left, top: top - height, width: 1, height });
                taken.take(left, left + width);
                labels.push(((left + 4, top - 4), label, canvas.paint.ink));
                break;
            }
        }
    }
    canvas.path(&bars, &format!(r#"fill="{}""#, canvas.paint.ink));
    labels.into_iter().for_each(|(point, label, colour)| canvas.text(point, &label, colour, BOLD));
}

/// Returns the labels of an outage, from long to short.
fn list_outage_labels(record: &ClientRecord, outage: TimeRange) -> Vec<String> {
    let length = span(outage.length());
    let label = match record.find_obstacle(outage) {
        // A client may go on waiting long after the cluster has recovered.
        Some((obstacle, part)) if 5 * part.0 < 4 * outage.length().0 => {
            let why = words::name_obstacle(obstacle);
            phrase!("clients_chart.outage.why.part", span = &length, why = why, part = span(part))
        }
        Some((obstacle, _)) => {
            phrase!("clients_chart.outage.why", span = &length, why = words::name_obstacle(obstacle))
        }
        // A write that is sent to the smaller side of a split fails, although the cluster could save it.
        None => phrase!("clients_chart.outage.despite_leader", span = &length),
    };
    vec![label.to_string(), length]
}

fn draw_leaders(canvas: &mut Canvas, record: &ClientRecord, time: TimeScale, top: i32) {
    canvas.row_name(time.left, top + 13, phrase!("clients_chart.row.leader").text());
    for reign in record.list_leaders(time.range, time.duration_of(1)) {
        let Leadership { server, term, has_majority } = reign.what;
        let left = time.x(reign.time.from);
        let bar = Area { left, top, width: (time.x(reign.time.to) - left).max(1), height: BAR_HEIGHT };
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
