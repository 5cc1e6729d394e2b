//! Keeps the clients' chart up to date while it is shown, and handles its range and its marks.

pub(crate) mod future;
pub mod state;

use std::rc::Rc;

use crate::chart::{Chart, Options, words};
use crate::diagram::svg::Paint;
use crate::features::chart::state::{ChartAction, ChartScene};
use crate::features::lessons;
use crate::features::pictures::Drawing;
use crate::features::why;
use crate::figures::clients::{ClientRecord, Ending, Onset, Outage, Request, TimeRange};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::page::{Page, RunPage};
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::raft::{Micros, Time};
use crate::recording::Moment;
use crate::timeline::Timeline;
use crate::why::Subject;
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};

/// While the run plays without any event, the chart is redrawn after so many real microseconds, because waits grow.
const MAX_SCENE_AGE: f64 = 400_000.0;
/// The number of requests that [`list_notable`] returns at most.
const MAX_NOTABLE_REQUESTS: usize = 10;

impl Page<'_> {
    /// Returns whether the clients' chart is shown instead of the ring. Like the History, it gives way to grouping.
    pub fn shows_chart(&self) -> bool {
        self.screen.open.has(Pane::Chart) && !self.screen.parting && self.run().is_some()
    }

    /// Returns whether the time bar has a button for the chart beside that for the History.
    pub fn offers_chart(&self) -> bool {
        self.lesson().is_none()
            && self.run().is_some_and(|run| run.timeline.player().known_clients().has_had_load_or_schedule())
    }
}

/// Opens or closes the chart when a story asks for that, and updates it. `wall` is the real time since the last frame.
pub fn sync(run: &mut Run, role: &Role, cx: &mut Context, wall: Option<f64>) {
    let is_subject = matches!(role, Role::Story(_)) && lessons::subject::of(&cx.page(run, role)).has_chart;
    if std::mem::replace(&mut cx.screen.is_chart_subject, is_subject) != is_subject {
        cx.screen.open.set(Pane::Chart, is_subject);
    }
    if future::is_missing(&cx.page(run, role)) {
        future::play_slice(&mut run.chart, &run.timeline);
    }
    if cx.page(run, role).shows_chart() {
        update_scene(run, role, cx, wall);
    } else if run.chart.scene.is_some() {
        run.chart.scene = None;
    }
}

fn update_scene(run: &mut Run, role: &Role, cx: &mut Context, wall: Option<f64>) {
    let wall = wall.filter(|_| run.timeline.playback().playing);
    run.chart.age += wall.unwrap_or(MAX_SCENE_AGE);
    if cx.screen.tool() != Some(Tool::Why) {
        run.chart.picked = None;
    }
    let page = cx.page(run, role);
    let range = find_range(&page);
    let waiting_commands = run.commands.queue().len();
    let frame = &run.timeline.throttled_frame().frame;
    let is_current = run.chart.scene.as_ref().is_some_and(|scene| {
        Rc::ptr_eq(&scene.frame, frame)
            && (scene.range, scene.picked, scene.waiting_commands)
                == (range, run.chart.picked, waiting_commands)
            && (scene.playhead == run.timeline.now() || run.chart.age < MAX_SCENE_AGE)
    });
    if !is_current {
        let record = collect_record(&page);
        let picked = run.chart.picked;
        let scene = ChartScene {
            record,
            range,
            picked,
            playhead: run.timeline.now(),
            frame: frame.clone(),
            waiting_commands,
        };
        run.chart.scene = Some(Rc::new(scene));
        run.chart.age = 0.0;
    }
}

/// Returns what the clients have seen as far as the run is known. In a story or a lesson that is only up to the playhead,
/// because more would give the end away.
pub fn collect_record(page: &RunPage) -> ClientRecord {
    let player = page.run.timeline.player();
    let (mut record, end) = match page.role {
        Role::Story(_) | Role::Lesson(_) => (player.figures().clients().clone(), page.run.timeline.now()),
        Role::FreePlay | Role::Live => {
            (player.known_clients().clone(), player.timeline().until().max(page.run.timeline.now()))
        }
    };
    record.advance_to(end);
    if matches!(page.role, Role::FreePlay)
        && let Some(replayed) =
            future::find_record(&page.run.chart, &page.run.timeline).filter(|it| it.until() > end)
    {
        record = replayed.clone();
    }
    for waiting in page.run.commands.queue().commands() {
        record.add_unsent(&waiting.statement, waiting.entered_at);
    }
    record
}

/// Returns the part of the chosen range that the open branch has reached; `None` for the whole run, or if there is no such part.
pub fn find_range(page: &RunPage) -> Option<TimeRange> {
    let whole = TimeRange::up_to(page.run.timeline.latest().max(page.run.timeline.now()));
    page.run.chart.range?.within(whole).filter(|range| range.from < range.to)
}

/// Says why the chosen range can't be shown; `None` if it can, or none is chosen.
pub fn describe_bad_range(page: &RunPage) -> Option<Phrase> {
    let range = page.run.chart.range.filter(|_| find_range(page).is_none())?;
    let end =
        words::format_seconds(page.run.timeline.latest().max(page.run.timeline.now()), Micros::millis(1));
    Some(match range.from < range.to {
        true => phrase!("clients_chart.range.late", time = end),
        false => phrase!("clients_chart.range.reversed"),
    })
}

pub fn update(run: &mut Run, role: &Role, cx: &mut Context, action: ChartAction) {
    match action {
        ChartAction::ChooseRange(range) => run.chart.range = range,
        ChartAction::Pick(request) => explain_request(run, role, cx, request),
        ChartAction::PickOutage(outage) => explain_outage(run, cx, outage),
    }
}

/// Goes to a moment of the chart, which may lie beyond the part of the run that its player has played.
fn go_to(timeline: &mut Timeline, at: Time) {
    timeline.seek(at);
    timeline.finish_seek();
    timeline.move_to(Moment::end_of(at));
}

/// Goes to the moment at which an outage began, and opens *Why?* for the event that began it.
fn explain_outage(run: &mut Run, cx: &mut Context, outage: Outage) {
    go_to(&mut run.timeline, outage.time.from);
    let events = run.timeline.player().events();
    let at_start = &events[events.partition_point(|event| event.at < outage.time.from)..];
    let Some(event) = at_start.iter().find(|event| Onset::of(event) == outage.onset).or(events.last()) else {
        return;
    };
    let subject = Subject::Event(event.id);
    why::show_with_request(run, cx.screen, subject, words::describe_outage(&outage));
    run.chart.picked = None;
}

/// Goes to the moment at which a request ended, and opens *Why?* for it.
fn explain_request(run: &mut Run, role: &Role, cx: &mut Context, request: Request) {
    let record = collect_record(&cx.page(run, role));
    go_to(&mut run.timeline, request.time().to);
    let cluster = &run.timeline.frame().cluster;
    let Some((id, sequence)) = request.call else {
        // No server knows of it yet. *Commands* says what it waits for.
        return cx.screen.open_tool(Tool::Commands);
    };
    let Some(client) = cluster.clients.get(&id) else { return };
    let is_latest = client.latest().is_some_and(|call| call.sequence == sequence);
    let end = client.call(sequence).and_then(|call| call.end.as_ref()).filter(|_| !is_latest);
    let subject = end.map_or(Subject::Client(id), |end| Subject::Event(end.event));
    let sentences =
        [words::describe_request(&request, cluster), words::describe_circumstances(&record, &request)];
    why::show_with_request(
        run,
        cx.screen,
        subject,
        join_sentences(sentences.iter().filter(|sentence| !sentence.is_empty())),
    );
    run.chart.picked = Some(request);
}

/// Returns the worst requests of a range, in the order of time: failures first, and then the slowest answers.
pub fn list_notable(record: &ClientRecord, range: TimeRange) -> Vec<Request> {
    const COLUMNS: u64 = 64;
    let column = (range.length().0 / COLUMNS).next_power_of_two();
    let mut requests =
        Vec::from_iter(record.list_cells(range, column.ilog2()).into_iter().map(|cell| cell.slowest));
    requests
        .retain(|request| request.flaw.is_some() || request.ending > Ending::Waiting || !request.is_routine);
    requests.sort_by_key(|request| std::cmp::Reverse((request.flaw, request.ending, request.took)));
    requests.truncate(MAX_NOTABLE_REQUESTS);
    requests.sort_by_key(|request| request.entered_at);
    requests
}

/// Draws the chosen range in colours for printing.
pub fn draw(page: &RunPage) -> Drawing {
    Chart::draw(&collect_record(page), &Options::for_file(find_range(page)), &Paint::print()).drawing.into()
}
