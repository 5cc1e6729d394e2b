//! Runs a script, and writes a part of its run as an SVG file.

use std::fmt;

use super::layout::Layout;
use super::{Style, svg};
use crate::check::CheckedCluster;
use crate::raft::Time;
use crate::script::Script;
use crate::script::run::{Observer, Report, run_case_within};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::words::format_time;

/// A wider diagram of all steps becomes an outline, and a wider outline is refused. Both are in pixels.
const MAX_DETAILED_WIDTH: i32 = 3_600;
const MAX_OUTLINE_WIDTH: i32 = 6_000;
/// A running script can't be interrupted, only limited. So it is tried with these numbers of events in turn, and a run
/// that is too long, or that goes on far beyond the wanted part, isn't played to its end.
const EVENT_LIMITS: [u64; 4] = [10_000, 100_000, 1_000_000, 10_000_000];

/// The part of a run that is drawn, and its wording.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)] // internal
pub struct Request {
    pub from: Time,
    /// `None` for the end of the run.
    pub to: Option<Time>,
    /// Whether messages have the paper's names. The word for a commit follows `select_paper_words`.
    pub has_paper_words: bool,
}

/// Why there is no diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)] // internal
pub enum Refusal {
    /// The run doesn't fit into one figure. The part before this time does.
    TooLong(Time),
    /// The run ends at this time, before the wanted part.
    EndsEarlier(Time),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::TooLong(full) => {
                write!(f, "the run is too long for one figure, which is full at {}", format_time(*full))
            }
            Refusal::EndsEarlier(end) => write!(f, "the run ends at {}", format_time(*end)),
        }
    }
}

/// Returns the diagram of a script's first case as an SVG document.
///
/// # Errors
/// If even its outline is too wide, or if the run ends before the wanted part.
#[doc(hidden)] // internal
pub fn export(script: &Script, request: Request) -> Result<String, Refusal> {
    let mut reached = request.from;
    for limit in EVENT_LIMITS {
        let mut drawer =
            Drawer { request, layouts: None, kept: None, is_past_the_end: false, now: request.from };
        let run = |case| run_case_within(script, case, &mut Report::default(), &mut drawer, limit).is_ok();
        let has_ended = script.cases.first().is_none_or(run);
        if has_ended || drawer.is_past_the_end || drawer.is_full() {
            return drawer.finish();
        }
        reached = drawer.now;
    }
    Err(Refusal::TooLong(reached))
}

/// Lays out a run in detail and as an outline, and gives up each layout when it gets too wide.
struct Drawer {
    request: Request,
    /// The layouts that still fit, each with its style; `None` before the wanted part.
    layouts: Option<Vec<(Layout, Style)>>,
    /// The latest state before the wanted part, and later the latest state within it.
    kept: Option<Cluster>,
    is_past_the_end: bool,
    /// The time up to which the run has been drawn.
    now: Time,
}

impl Drawer {
    fn is_full(&self) -> bool {
        self.layouts.as_ref().is_some_and(Vec::is_empty)
    }

    fn begin(&self, cluster: &Cluster) -> Vec<(Layout, Style)> {
        let styles = [false, true]
            .map(|is_outline| Style { is_outline, has_paper_words: self.request.has_paper_words });
        styles.map(|style| (Layout::new(cluster, self.request.from, style), style)).into()
    }

    fn finish(mut self) -> Result<String, Refusal> {
        let cluster = self
            .kept
            .take()
            .filter(|_| self.now >= self.request.from)
            .ok_or(Refusal::EndsEarlier(self.now))?;
        let layouts = self.layouts.take().unwrap_or_else(|| self.begin(&cluster));
        let (layout, style) = layouts.into_iter().next().ok_or(Refusal::TooLong(self.now))?;
        Ok(svg::write(&layout.finish(self.now), &cluster, style))
    }
}

impl Observer for Drawer {
    fn began(&mut self, watched: &CheckedCluster) {
        self.kept = Some(watched.cluster.clone());
    }

    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        let (Request { from, to, .. }, cluster) = (self.request, &watched.cluster);
        if self.is_full() {
            return;
        }
        if let Some(to) = to.filter(|to| event.at > *to) {
            (self.is_past_the_end, self.now) = (true, to);
            return;
        }
        if event.at >= from {
            let mut layouts =
                self.layouts.take().unwrap_or_else(|| self.begin(self.kept.as_ref().unwrap_or(cluster)));
            layouts.iter_mut().for_each(|(layout, _)| layout.push(event, cluster));
            layouts.retain(|(layout, style)| {
                layout.width() <= if style.is_outline { MAX_OUTLINE_WIDTH } else { MAX_DETAILED_WIDTH }
            });
            (self.layouts, self.now) = (Some(layouts), event.at);
        }
        // Copying the state takes time, so that is done only if this event may be the last before an end of the wanted part.
        let end = if event.at < from { Some(from) } else { to };
        if end.is_some_and(|end| cluster.next_at().is_none_or(|next| next >= end)) {
            self.kept = Some(cluster.clone());
        }
    }

    fn ended(&mut self, _name: Option<&str>, watched: &CheckedCluster) {
        if !self.is_past_the_end && !self.is_full() {
            self.now = self.request.to.map_or(watched.cluster.now, |to| to.min(watched.cluster.now));
            self.kept = Some(watched.cluster.clone());
        }
    }
}
