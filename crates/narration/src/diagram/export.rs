//! Draws a part of a run as one picture: from a script for the command line, or from a player for the page.

use std::fmt;
use std::ops::RangeInclusive;

use super::layout::Layout;
use super::reader::Reader;
use super::style::{Level, Style};
use super::svg::{self, Paint};
use crate::check::CheckedCluster;
use crate::raft::Time;
use crate::recording::Player;
use crate::script::Script;
use crate::script::run::{Observer, Report, run_case_within};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::statement::Statement;
use crate::words::format_time;
use crate::words::language::scenario_text;

/// The levels of detail to try in turn, each with its maximum width in pixels. The first level that fits is drawn. If
/// even the sketch is too wide, the export is refused.
const MAX_WIDTHS: [(Level, i32); 3] =
    [(Level::Steps, 3_600), (Level::Outline, 3_600), (Level::Sketch, 6_000)];
/// A running script can't be interrupted; it can only be given a limit of events beforehand. So `export` runs the
/// script with each of these limits in turn, and stops once the script has ended, has passed the requested part, or has
/// filled the figure. This avoids playing a very long run to its end.
const EVENT_LIMITS: [u64; 4] = [10_000, 100_000, 1_000_000, 10_000_000];
/// The number of a player's events that one picture may replay.
const MAX_REPLAYED_EVENTS: u64 = 150_000;

/// The part of a run that is drawn, and its wording.
#[derive(Clone, Copy, Debug, Default)]
pub struct Request {
    pub from: Time,
    /// `None` for the end of the run.
    pub to: Option<Time>,
    /// Whether messages have the Raft paper's names, such as AppendEntries. Whether an entry is called "committed" or
    /// "saved" is set separately, by `select_paper_words`.
    pub has_paper_words: bool,
}

/// SVG elements that need no other file, and their size.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    pub marks: String,
    pub width: i32,
    pub height: i32,
}

/// Why there is no diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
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
/// If the diagram is too wide even as a sketch, or if the run ends before the requested part.
pub fn export(script: &Script, request: Request) -> Result<String, Refusal> {
    let mut reached = request.from;
    for limit in EVENT_LIMITS {
        let mut drawer =
            Drawer { request, drafts: None, kept: None, is_past_the_end: false, now: request.from };
        let run = |case| run_case_within(script, case, &mut Report::default(), &mut drawer, limit).is_ok();
        let has_ended = script.cases.first().is_none_or(run);
        if has_ended || drawer.is_past_the_end || drawer.is_full() {
            return drawer.finish().map(|drawing| svg::document(&drawing));
        }
        reached = drawer.now;
    }
    Err(Refusal::TooLong(reached))
}

/// Draws the run from just after the first of `events` up to the last. `widths` lists levels of detail, each with its
/// maximum width, and the first level that fits is used.
///
/// # Errors
/// If no level fits, or if there are too many events.
pub fn draw_events(
    player: &Player,
    events: RangeInclusive<EventId>,
    widths: &[(Level, i32)],
    has_paper_words: bool,
    paint: &Paint,
) -> Result<Drawing, Refusal> {
    let (first, last) = events.into_inner();
    let mut replay = player.replay_from(first..=first);
    replay.run(player, first, &mut |_, _| true);
    let cluster = &replay.checked().cluster;
    let mut drafts = Drafts::new(cluster, replay.last_event(), cluster.now, widths, has_paper_words);
    if last.0.saturating_sub(first.0) <= MAX_REPLAYED_EVENTS {
        replay.run(player, last, &mut |event, checked| drafts.push(event, checked));
    }
    let cluster = &replay.checked().cluster;
    let drawing = drafts.finish(cluster, cluster.now, paint).filter(|_| replay.last_event() >= last);
    drawing.ok_or(Refusal::TooLong(cluster.now))
}

/// The same part of a run, laid out at several levels of detail. Each draft has a maximum width, and is dropped when it
/// grows wider.
struct Drafts {
    levels: Vec<(Reader, Layout, i32)>,
    /// The texts of the `note` statements in this part of the run.
    notes: Vec<(EventId, String)>,
}

impl Drafts {
    fn new(
        cluster: &Cluster,
        last: EventId,
        at: Time,
        widths: &[(Level, i32)],
        has_paper_words: bool,
    ) -> Drafts {
        let begin = |&(level, width): &(Level, i32)| {
            let style = Style { level, has_paper_words, ..Style::default() };
            let (reader, first) = Reader::new(cluster, last, at, style);
            (reader, Layout::new(style, Vec::new(), first), width)
        };
        Drafts { levels: widths.iter().map(begin).collect(), notes: Vec::new() }
    }

    /// Adds an event to every draft, and drops the drafts that become too wide. Returns whether any draft is left.
    fn push(&mut self, event: &Event, checked: &CheckedCluster) -> bool {
        if let Trigger::Act(statement) = &event.trigger
            && let Statement::Note(text) = &**statement
        {
            self.notes.push((event.id, scenario_text(text).into()));
        }
        self.levels.retain_mut(|(reader, layout, width)| {
            layout.push(reader.read(event, checked));
            layout.figure().width <= *width
        });
        !self.levels.is_empty()
    }

    /// Draws the first level that fits; `None` if none does.
    fn finish(&self, cluster: &Cluster, now: Time, paint: &Paint) -> Option<Drawing> {
        self.levels.first().map(|(_, layout, _)| svg::draw_file(layout, &self.notes, cluster, now, paint))
    }
}

/// Observes a script's run, and passes the events of the requested part to the drafts.
struct Drawer {
    request: Request,
    /// `None` before the wanted part.
    drafts: Option<Drafts>,
    /// A copy of the cluster. At first it is the state from which the requested part begins, and in the end it is the
    /// state with which that part ends.
    kept: Option<Cluster>,
    is_past_the_end: bool,
    /// The time up to which the run has been drawn.
    now: Time,
}

impl Drawer {
    fn is_full(&self) -> bool {
        self.drafts.as_ref().is_some_and(|drafts| drafts.levels.is_empty())
    }

    fn begin(&self, cluster: &Cluster) -> Drafts {
        Drafts::new(cluster, EventId(0), self.request.from, &MAX_WIDTHS, self.request.has_paper_words)
    }

    fn finish(mut self) -> Result<Drawing, Refusal> {
        let cluster = self
            .kept
            .take()
            .filter(|_| self.now >= self.request.from)
            .ok_or(Refusal::EndsEarlier(self.now))?;
        let drafts = self.drafts.take().unwrap_or_else(|| self.begin(&cluster));
        drafts.finish(&cluster, self.now, &Paint::print()).ok_or(Refusal::TooLong(self.now))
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
            let mut drafts =
                self.drafts.take().unwrap_or_else(|| self.begin(self.kept.as_ref().unwrap_or(cluster)));
            drafts.push(event, watched);
            (self.drafts, self.now) = (Some(drafts), event.at);
        }
        // Copying the cluster is slow, so it is done only if this event may be the last one before `from` or `to`.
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
