//! Decides whether the presenter view shows a slide, and which subject gets its room.
//!
//! A subject that the author has named wins. Otherwise the run and the caption decide. Between two stops only the script
//! counts, because the cluster changes with every event, and the subject would come and go.

pub mod emphasis;
pub mod log_notes;
pub mod pointing;

use crate::base::direction::Direction;
use crate::features::lessons::options;
use crate::features::lessons::place::Subject;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::subject::{self, LogSummary, is_data_empty, summarize_logs};
use crate::features::story::notes;
use crate::model::layout::Narrator;
use crate::model::page::{Page, RunPage};
use crate::model::run::Run;
use crate::raft::message::Message;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::story::pointing::{Detail, Place, Pointing};
use crate::timeline::segment::is_note;
use crate::words::language::{Slot, name_rule, phrase};

/// The number of entries that a log can show whole beside the ring.
const MAX_ENTRIES_BESIDE_RING: u64 = 6;
/// On the way to a stop with fewer events, the ring would appear only for an instant.
const MIN_WATCHED_EVENTS: usize = 6;

/// What gets a slide's room. Of two parts, the first is on the left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideSubject {
    Ring,
    Logs,
    RingAndLogs,
    RingAndData,
    LogsAndData,
    /// The History or the clients' chart.
    OverTime,
    /// One decision of one server.
    CloseUp,
    /// A case of *Be a server*, or nothing while a lesson loads.
    Case,
}

impl SlideSubject {
    /// Returns the subject of the open slide. `pointing` is what its caption names.
    pub(super) fn choose(page: &RunPage, pointing: &Pointing) -> SlideSubject {
        if has_decision(page) {
            SlideSubject::CloseUp
        } else if page.layout().picture.is_over_time() {
            SlideSubject::OverTime
        } else {
            choose_parts(page, pointing)
        }
    }

    pub fn has_ring(self) -> bool {
        matches!(self, SlideSubject::Ring | SlideSubject::RingAndLogs | SlideSubject::RingAndData)
    }

    pub fn has_logs(self) -> bool {
        matches!(self, SlideSubject::Logs | SlideSubject::RingAndLogs | SlideSubject::LogsAndData)
    }
}

/// Returns whether the page is a slide. Free play and a "what if" are slides only while the class guesses.
pub fn is_open(page: &Page) -> bool {
    page.surface.has_slides() && is_presented_stop(page)
}

fn is_presented_stop(page: &Page) -> bool {
    let layout = page.layout();
    match layout.narrator {
        Some(Narrator::Notes | Narrator::Case) => true,
        Some(Narrator::Lesson) if !page.is_away() => true,
        Some(Narrator::Puzzle) => false,
        Some(Narrator::Lesson | Narrator::Card | Narrator::Script) | None => {
            page.with_run().is_some_and(|page| page.run.inside.guesses_first() && has_decision(&page))
        }
    }
}

/// Returns the words for the rules that are off; `None` if all are on. A lesson names only those that it may give away,
/// and the title of a found run names its rule already.
pub fn name_rules_off(page: &Page) -> Option<String> {
    let cluster = &page.run()?.timeline.frame().cluster;
    let rules: Vec<Rule> = match page.lesson() {
        Some(open) => options::list_rules(open, cluster)
            .into_iter()
            .filter(|(_, is_on)| !is_on)
            .map(|it| it.0)
            .collect(),
        None => {
            let title = &page.run()?.name;
            let is_in_title =
                |rule| title.starts_with(&phrase!("found.name", rule = name_rule(rule)).to_string());
            cluster.rules.broken().filter(|rule| !is_in_title(*rule)).collect()
        }
    };
    (!rules.is_empty())
        .then(|| phrase!("slide.rule_off", n = rules.len(), rules = Slot::rule_names(&rules)).to_string())
}

/// Returns whether a server's decision is the subject of a slide.
pub fn shows_close_up(page: &RunPage) -> bool {
    is_open(page) && has_decision(page)
}

/// Returns whether *Inside* rests at a decision that the stop or *Guess first* has chosen. For a server that the presenter
/// has only selected, it is a tool beside the subject.
fn has_decision(page: &RunPage) -> bool {
    let Run { inside: state, selection, timeline, .. } = page.run;
    page.run.close_up().is_some_and(|it| it.event.is_some() && it.count_answers() > 0)
        && (state.guesses_first() || selection.is_none())
        && !timeline.playback().playing
        && page.screen.section().is_none()
}

fn choose_parts(page: &RunPage, pointing: &Pointing) -> SlideSubject {
    let named = subject::of(page);
    let wanted = match page.lesson() {
        Some(lesson) => choose_for_step(page, lesson, named, pointing),
        None => choose_for_story(page, named, pointing),
    };
    // A tool or a harm takes the right side, which leaves room for one part.
    let keeps_logs = match pointing.harm() {
        _ if page.screen.parting => return SlideSubject::Ring,
        _ if page.screen.tool().is_some() => wanted.has_logs() && (named.has_logs || !wanted.has_ring()),
        Some(Place::Entry(..)) => true,
        Some(Place::Server(_) | Place::Client(_)) => false,
        None if has_harm(page) => wanted.has_logs(),
        None => return wanted,
    };
    if keeps_logs { SlideSubject::Logs } else { SlideSubject::Ring }
}

fn choose_for_step(
    page: &RunPage,
    lesson: &LessonState,
    named: Subject,
    pointing: &Pointing,
) -> SlideSubject {
    let cluster = &page.run.timeline.frame().cluster;
    let segment = page.run.timeline.segment().filter(|it| !it.is_over(page.run.timeline.player()));
    let is_moving = segment.is_some() && !is_at_note(page.run) || page.run.timeline.shows_event();
    let is_watched = is_moving && segment.is_none_or(|it| it.factors.len() >= MIN_WATCHED_EVENTS);
    let has_labels = lesson.step().and_then(|step| step.view.as_ref()).is_some_and(|it| it.labels.is_some());
    // The presenter acts on the ring, and may press its servers as an answer.
    let needs_ring = has_labels || lesson.task().is_some() || lesson.asks_for_servers();
    let has_data = named.has_data && !has_labels && !is_data_empty(cluster, page.is_asking());
    let is_in_caption = !is_moving && points_at_logs(pointing);
    // Logs that hold only the leaders' empty entries say nothing about a step.
    let is_in_script = lesson.at().shows_logs && has_commands(page.run);
    let are_different = summarize_logs(cluster) == LogSummary::Different;
    let yields_to_data =
        has_data && (pointing.asks_for(Detail::Data) || !are_different || has_read(page.run));
    let wants_logs = named.has_logs
        || !(named.is_named || lesson.is_lesson_for_beginners())
            && (is_in_caption || is_in_script && !yields_to_data);
    let wants_data = has_data && (!wants_logs || pointing.asks_for(Detail::Data));
    let has_news = if is_moving { is_watched } else { !named.is_named && has_ring_news(cluster, pointing) };
    combine(cluster, needs_ring || has_news && !has_long_logs(cluster), wants_logs, wants_data)
}

fn choose_for_story(page: &RunPage, named: Subject, pointing: &Pointing) -> SlideSubject {
    let cluster = &page.run.timeline.frame().cluster;
    let stop = notes::count_passed(page.run.timeline.player(), &page.run.guide);
    let is_moving = !is_at_note(page.run)
        && notes::find(page.run, Direction::Onward).is_some()
        && page.run.timeline.now().0 > 0;
    // A presenter who steps through single events needs the ring, to see and press the messages.
    let has_room_for_ring = !has_long_logs(cluster) || page.run.timeline.shows_event();
    if named.is_named {
        let wants_data = named.has_data && !is_data_empty(cluster, false);
        return combine(
            cluster,
            named.has_ring || is_moving && has_room_for_ring,
            named.has_logs,
            wants_data,
        );
    }
    let is_about_entries = if is_moving {
        has_write_before(page.run, stop + 1)
    } else {
        points_at_logs(pointing) || summarize_logs(cluster) == LogSummary::Different && has_commands(page.run)
    };
    let wants_data = !is_moving && pointing.asks_for(Detail::Data) && !is_data_empty(cluster, false);
    let wants_logs = named.has_logs || !wants_data && (is_about_entries || has_write_before(page.run, stop));
    // Under a load the logs are long at once, and no single entry matters.
    let wants_logs = wants_logs && cluster.loads.is_empty();
    combine(cluster, has_room_for_ring || !named.has_logs, wants_logs, wants_data)
}

/// Returns the subject with the wanted parts. It leaves out empty logs, and has at most two parts.
fn combine(cluster: &Cluster, wants_ring: bool, wants_logs: bool, wants_data: bool) -> SlideSubject {
    let has_logs = wants_logs && summarize_logs(cluster) != LogSummary::Empty;
    match (has_logs, wants_ring, wants_data) {
        (false, _, false) => SlideSubject::Ring,
        (false, _, true) => SlideSubject::RingAndData,
        (true, true, _) => SlideSubject::RingAndLogs,
        (true, false, true) => SlideSubject::LogsAndData,
        (true, false, false) => SlideSubject::Logs,
    }
}

fn points_at_logs(pointing: &Pointing) -> bool {
    pointing.names_any_entry() || pointing.asks_for(Detail::Logs)
}

/// Returns whether a client's latest request in the script is a read, whose answer depends on the data.
fn has_read(run: &Run) -> bool {
    let latest = run
        .timeline
        .player()
        .recording()
        .acts
        .iter()
        .rev()
        .find(|act| matches!(act.statement, Statement::Ask { .. }));
    latest.is_some_and(|act| !subject::adds_entries(&act.statement))
}

/// Returns whether a slide has a harm to show.
pub(super) fn has_harm(page: &RunPage) -> bool {
    let frame = page.run.timeline.frame();
    (!frame.violations.is_empty() || frame.cluster.has_lost_committed_entry()) && !page.is_asking()
}

fn is_at_note(run: &Run) -> bool {
    run.timeline
        .player()
        .events()
        .last()
        .is_some_and(|event| is_note(event) && event.at == run.timeline.now())
}

/// Returns whether the ring shows something that the heads of the logs' rows can't.
fn has_ring_news(cluster: &Cluster, pointing: &Pointing) -> bool {
    let mut hosts = cluster.machines.values().filter_map(|machine| machine.host.as_ref());
    let is_routine = |message: Option<&Message>| match message {
        Some(Message::AppendEntries(it)) => it.entries.is_empty(),
        Some(Message::AppendEntriesReply(it)) => it.success && it.match_index == it.prev_log_index,
        Some(_) | None => false,
    };
    cluster.network.any_cut()
        || hosts.any(|host| host.server.votes().is_some())
        || cluster.network.in_flight.values().any(|flight| !is_routine(flight.packet.message()))
        || pointing.asks_for(Detail::Timers)
        || pointing.asks_for(Detail::Heartbeats)
}

fn has_long_logs(cluster: &Cluster) -> bool {
    let mut logs = cluster.machines.values().map(|machine| machine.log());
    logs.any(|log| log.last_index().0 - log.prefix.index.0 > MAX_ENTRIES_BESIDE_RING)
}

/// Returns whether the script adds to the logs between the caption of this number, counted from 1, and the one before.
fn has_write_before(run: &Run, stop: usize) -> bool {
    let mut captions = 0;
    for act in run.timeline.player().recording().acts.iter() {
        captions += usize::from(matches!(act.statement, Statement::Note(_)));
        if captions + 1 == stop && subject::adds_entries(&act.statement) {
            return true;
        }
    }
    false
}

/// Returns whether a statement has added to the logs. Otherwise they have only the leaders' empty entries.
fn has_commands(run: &Run) -> bool {
    let mut executed =
        run.timeline.player().recording().acts.iter().take(run.timeline.player().executed_statement_count());
    executed.any(|act| subject::adds_entries(&act.statement))
}
