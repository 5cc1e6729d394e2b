//! Draws each fault as a band behind the marks, which hangs from its label.
//!
//! Labels lie in lanes above the plot. A fault that comes and goes quickly gets one label for all its bands. If the lanes are
//! full, the faults that began or ended an outage keep their labels.

use std::cmp::Reverse;

use super::canvas::{BOLD, Canvas, FONT, Taken, outline, width_of};
use super::scales::TimeScale;
use super::words;
use crate::diagram::Area;
use crate::figures::clients::{ClientRecord, Fault, FaultKind, Outage};
use crate::store::shown::abridge;
use crate::words::language::phrase;

const LANE_HEIGHT: i32 = 21;
const LABEL_GAP: i32 = 8;
/// Two edges that are at most so many pixels apart count as one.
const TOLERANCE: i32 = 2;
/// Bands are joined into one label only across gaps of at most so many pixels.
const MAX_JOINED_GAP: i32 = 70;

/// The left and the right edge of a band.
type Edges = (i32, i32);

/// The bands that share a label.
#[derive(Debug)]
struct Group {
    /// `None` for a statement that takes no time.
    fault: Option<Fault>,
    label: String,
    /// Whether it starts a fault that comes and goes, and so explains the later groups.
    starts_schedule: bool,
    bands: Vec<Edges>,
    /// The lane and the start of the label; `None` if there is no room for it.
    place: Option<(i32, i32)>,
}

impl Group {
    fn edges(&self) -> Edges {
        (self.bands[0].0, self.bands[self.bands.len() - 1].1)
    }
}

/// The faults in sight, the most important first.
pub(super) struct Bands {
    groups: Vec<Group>,
    left: i32,
}

pub(super) fn collect(record: &ClientRecord, outages: &[Outage], time: TimeScale) -> Bands {
    let step = time.duration_of(1);
    let mut groups: Vec<Group> = Vec::new();
    for span in record.list_faults(time.range, step) {
        // A fault that ends where the range begins isn't in it.
        if span.time.to == time.range.from && span.time.to < record.until() {
            continue;
        }
        let edges = (time.x(span.time.from), time.x(span.time.to));
        span.what.iter().for_each(|fault| add_band(&mut groups, fault, edges));
    }
    let mut groups = join_simultaneous(groups);
    for group in &mut groups {
        group.label = label_group(group);
    }
    for span in record.list_actions(time.range, step) {
        let x = time.x(span.time.from);
        let label = words::name_action(&span.what);
        if groups.last().is_none_or(|last| last.label != label || last.bands != [(x, x)]) {
            let starts_schedule = span.what.starts_schedule();
            groups.push(Group { fault: None, label, starts_schedule, bands: vec![(x, x)], place: None });
        }
    }
    let outages = Vec::from_iter(outages.iter().map(|it| (time.x(it.time.from), time.x(it.time.to))));
    groups.sort_by_cached_key(|group| {
        Reverse((!group.starts_schedule, measure_blame(group, &outages), group.edges().1 - group.edges().0))
    });
    Bands { groups, left: time.left }
}

/// Continues the fault's latest band, or adds a band to its latest group, or begins a group.
fn add_band(groups: &mut Vec<Group>, fault: &Fault, (left, right): Edges) {
    let is_same = |group: &&mut Group| group.fault.as_ref().is_some_and(|known| known.kind == fault.kind);
    if let Some(group) = groups.iter_mut().rev().find(is_same)
        && let Some(last) = group.bands.last_mut()
    {
        if left <= last.1 + 1 {
            last.1 = right;
            return;
        }
        if left - last.0 <= MAX_JOINED_GAP {
            // The label can call a server the leader only if it led each time.
            group.fault.iter_mut().for_each(|known| _ = known.leader.take_if(|id| Some(*id) != fault.leader));
            return group.bands.push((left, right));
        }
    }
    groups.push(Group {
        fault: Some(fault.clone()),
        label: String::new(),
        starts_schedule: false,
        bands: vec![(left, right)],
        place: None,
    });
}

/// Gives servers that were crashed or paused together one label.
fn join_simultaneous(groups: Vec<Group>) -> Vec<Group> {
    let mut joined: Vec<Group> = Vec::new();
    for group in groups {
        let is_near = |(one, other): (&Edges, &Edges)| {
            (one.0 - other.0).abs().max((one.1 - other.1).abs()) <= TOLERANCE
        };
        let mut simultaneous =
            joined.iter_mut().rev().take_while(|known| known.bands[0].0 + TOLERANCE >= group.bands[0].0);
        let is_joined = simultaneous.any(|known| {
            let has_same_bands =
                known.bands.len() == group.bands.len() && known.bands.iter().zip(&group.bands).all(is_near);
            has_same_bands
                && known.fault.as_mut().zip(group.fault.as_ref()).is_some_and(|(known, new)| join(known, new))
        });
        if !is_joined {
            joined.push(group);
        }
    }
    joined
}

/// Adds the servers of one fault to another of the same kind. Returns false if the kinds differ.
fn join(known: &mut Fault, new: &Fault) -> bool {
    use FaultKind::{Crashed, Paused};
    let ((Crashed(servers), Crashed(more)) | (Paused(servers), Paused(more))) = (&mut known.kind, &new.kind)
    else {
        return false;
    };
    servers.extend(more);
    servers.sort();
    known.leader = known.leader.or(new.leader);
    true
}

fn label_group(group: &Group) -> String {
    let Some(name) = group.fault.as_ref().map(words::name_fault) else { return String::new() };
    // Bands that are closer may have run into each other.
    let is_countable = group.bands.windows(2).all(|pair| pair[1].0 - pair[0].1 > TOLERANCE);
    match group.bands.len() {
        1 => name,
        n if is_countable => phrase!("clients_chart.fault.times", fault = name, n = n).to_string(),
        _ => phrase!("clients_chart.fault.often", fault = name).to_string(),
    }
}

/// Returns the width of the widest outage in which one of a group's bands begins, or half of that if the band only lies
/// behind the outage.
fn measure_blame(group: &Group, outages: &[Edges]) -> i32 {
    let mut blame = 0;
    for (left, right) in &group.bands {
        let first = outages.partition_point(|outage| outage.1 < *left);
        for (from, to) in outages[first..].iter().take_while(|outage| outage.0 <= right + TOLERANCE) {
            let width = 2 + to - from;
            blame = blame.max(if left + 2 * TOLERANCE >= *from { width } else { width / 2 });
        }
    }
    blame
}

impl Bands {
    pub fn has_faults(&self) -> bool {
        self.groups.iter().any(|group| group.fault.is_some())
    }

    /// Returns the number of faults without a label.
    pub fn count_unlabelled(&self) -> usize {
        self.groups.iter().filter(|group| group.place.is_none()).count()
    }

    /// Puts the labels into at most `max_lanes` lanes that end at `right`, and the names of faults that come and go into one
    /// more above them. Returns the height of the lanes in use.
    pub fn place_labels(&mut self, max_lanes: usize, right: i32) -> i32 {
        let mut lanes = vec![Taken::default(); max_lanes + 1];
        let mut used = 0;
        let mut top_lane = None;
        for group in &mut self.groups {
            let fits = |text: &str| width_of(text, FONT) <= right - self.left;
            group.label = abridge(&group.label, &fits).unwrap_or_default();
            let width = width_of(&group.label, FONT);
            let (left, end) = group.edges();
            let start = left.min(right - width);
            let end = end.max(start + width + LABEL_GAP);
            let mut allowed = 0..max_lanes;
            if group.starts_schedule {
                let lane = *top_lane.get_or_insert(used as usize);
                allowed = lane..lane + 1;
            }
            if let Some(lane) = allowed.find(|lane| lanes[*lane].is_free(start, end)) {
                lanes[lane].take(start, end);
                group.place = Some((lane as i32, start));
                used = used.max(lane as i32 + 1);
            }
        }
        (used * LANE_HEIGHT).max(FONT / 2)
    }

    /// Draws the bands down to `bottom`, and their labels between `top` and the plot. The first lane is the lowest.
    pub fn draw(&self, canvas: &mut Canvas, top: i32, plot_top: i32, bottom: i32) {
        let ink = canvas.paint.ink;
        let mut shades = Vec::new();
        let mut bars = String::new();
        let mut lines = String::new();
        for group in &self.groups {
            let lane = group.place.map(|(lane, _)| lane);
            let from = lane.map_or(plot_top, |lane| (plot_top - lane * LANE_HEIGHT - 4).max(top));
            // Bands of one lane can't overlap. So a path for each lane lets simultaneous faults be darker, but never black.
            let layer = lane.map_or(0, |lane| lane as usize + 1);
            shades.resize(shades.len().max(layer + 1), String::new());
            for &(left, right) in &group.bands {
                let width = (right - left).max(2);
                if group.fault.is_some() {
                    shades[layer] += &outline(Area { left, top: from, width, height: bottom - from });
                } else {
                    lines += &format!("M{left}.5 {from}V{bottom}");
                }
                if lane.is_some() {
                    bars += &outline(Area { left, top: from, width, height: 3 });
                }
            }
        }
        for shade in &shades {
            canvas.path(shade, &look_of_band(ink));
        }
        canvas.path(&lines, &format!(r#"stroke="{}" stroke-dasharray="2 3""#, canvas.paint.grey));
        canvas.path(&bars, &format!(r#"fill="{}""#, canvas.paint.grey));
        for group in &self.groups {
            if let Some((lane, start)) = group.place {
                canvas.text((start, plot_top - lane * LANE_HEIGHT - 8), &group.label, ink, BOLD);
            }
        }
    }
}

pub(super) fn look_of_band(ink: &str) -> String {
    format!(r#"fill="{ink}" opacity="0.08""#)
}
