//! Lays out the clients' operations as bars.

use std::fmt::Write;
use std::sync::Arc;

use crate::raft::Time;
use crate::sim::client::{Call, Client};
use crate::sim::event::Outcome;
use crate::store::Response;
use crate::ui::legacy::history::picture::Drawing;
use crate::ui::legacy::history::picture::parts::{CallBar, CallEnd, ClientRow, HitTarget};

/// Maximum number of operations drawn per client. If there are more, they are sampled evenly.
const MAX_DRAWN_CALLS: usize = 300;
/// Bars narrower than this many pixels have no label and are combined into shared paths.
const MIN_LABELLED_WIDTH: f64 = 40.0;
/// Consecutive operations narrower than this many pixels are merged into one bar.
const MERGE_WIDTH: f64 = 8.0;

impl Drawing<'_> {
    pub(crate) fn client_row(&self, client: &Client) -> Option<ClientRow> {
        let closed = &client.closed;
        let (first, last) = (self.canvas.origin as u64, self.canvas.end as u64);
        let begun = partition_point(closed.len(), |index| {
            closed.get(index).is_some_and(|call| call.invoked_at.0 <= last)
        });
        let ended_earlier = |call: &Call| call.end.as_ref().is_some_and(|end| end.at.0 < first);
        let ended = partition_point(begun, |index| closed.get(index).is_some_and(|call| ended_earlier(call)));
        let stride = (begun - ended).div_ceil(MAX_DRAWN_CALLS).max(1);
        let visible = (ended..begun).step_by(stride).filter_map(|index| closed.get(index)).map(Arc::as_ref);
        let retries = self.timeline.retries.get(&client.id);
        let calls = merge_narrow_bars(visible.chain(&client.open).map(|call| self.call_bar(call)), stride);
        let half = (self.lane_spacing() * 0.42).min(9.0);
        Some(ClientRow {
            client: client.id,
            y: self.y_of_client(client.id)?,
            bars: narrow_bar_paths(&calls, self.y_of_client(client.id)?, half),
            calls,
            half,
            retries: self.distinct_positions(retries.into_iter().flatten().copied()),
        })
    }

    fn call_bar(&self, call: &Call) -> CallBar {
        let (command, outcome) = (&call.operation.command, call.end.as_ref().map(|end| &end.outcome));
        let end = match outcome {
            None => CallEnd::Open,
            Some(Outcome::Answered(Response::Error(_)) | Outcome::NotLeader | Outcome::Busy) => {
                CallEnd::Refused
            }
            Some(Outcome::Answered(_)) => CallEnd::Answered,
            Some(Outcome::Unknown) => CallEnd::Unknown,
        };
        let to = call.end.as_ref().map_or(Time(self.canvas.end as u64), |end| end.at);
        let (from, to) = (self.x(call.invoked_at).max(-4.0), self.x(to));
        let text = match outcome {
            _ if to - from < MIN_LABELLED_WIDTH => String::new(),
            Some(Outcome::Answered(response)) => format!("{command} → {response}"),
            Some(Outcome::Unknown) => format!("{command} → unknown"),
            _ => command.to_string(),
        };
        CallBar { from, to, text, end, events: (call.invoked_in, call.end.as_ref().map(|end| end.event)) }
    }
}

/// Merges consecutive narrow bars and labels the result with their count. Each input bar represents `stride`
/// operations.
fn merge_narrow_bars(calls: impl Iterator<Item = CallBar>, stride: usize) -> Vec<CallBar> {
    let mut merged: Vec<(CallBar, usize)> = Vec::new();
    for call in calls {
        let is_crowded = call.to - call.from < MERGE_WIDTH && call.end != CallEnd::Open;
        match merged.last_mut() {
            Some((last, count))
                if is_crowded && *count > 0 && last.end == call.end && call.from - last.to < MERGE_WIDTH =>
            {
                (last.to, last.events.1, *count) = (call.to, call.events.1, *count + stride);
            }
            _ => merged.push((call, if is_crowded { stride } else { 0 })),
        }
    }
    let named = |(bar, count): (CallBar, usize)| match count > stride {
        true => CallBar { text: format!("{}{count} calls", if stride > 1 { "about " } else { "" }), ..bar },
        false => bar,
    };
    merged.into_iter().map(named).collect()
}

/// Combines the unlabelled bars into one path per outcome.
fn narrow_bar_paths(calls: &[CallBar], y: f64, half: f64) -> Vec<(CallEnd, String)> {
    let append_bar = |path: &mut String, call: &CallBar| {
        let width = (call.to - call.from).max(1.0);
        let _ = write!(path, "M{} {}h{width}v{}h-{width}z", call.from, y - half, 2.0 * half);
    };
    let of_end = |end: CallEnd| {
        let mut path = String::new();
        calls
            .iter()
            .filter(|call| call.end == end && !call.is_legible())
            .for_each(|call| append_bar(&mut path, call));
        (end, path)
    };
    CallEnd::ALL.map(of_end).into_iter().filter(|(_, path)| !path.is_empty()).collect()
}

impl CallBar {
    /// Returns whether the bar is wide enough for a label.
    pub fn is_legible(&self) -> bool {
        self.to - self.from >= MIN_LABELLED_WIDTH
    }

    /// Returns the pointer targets: the bar's end selects the answer, the rest selects the call.
    pub(crate) fn hits(&self, y: f64) -> impl Iterator<Item = HitTarget> {
        let (begun, ended) = self.events;
        let end = ended.map(|event| HitTarget { from: (self.to, y), to: (self.to, y), event });
        end.into_iter().chain([HitTarget { from: (self.from, y), to: (self.to, y), event: begun }])
    }
}

/// Finds the first index in `0..count` for which `holds` is false, by binary search.
fn partition_point(count: usize, holds: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, count);
    while low < high {
        let middle = low.midpoint(high);
        if holds(middle) { low = middle + 1 } else { high = middle }
    }
    low
}
