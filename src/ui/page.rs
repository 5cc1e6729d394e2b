//! The root component. It owns the [`Model`], passes messages to it, and handles animation frames and side
//! effects.
//!
//! `page/regions.rs` draws the regions of the model's layout. It also sets the classes on the page's root from which
//! `styles/frame.css` places the regions. The stylesheets must not use `:has()` on the root instead, because that is
//! slow; `tests/it/styles.rs` enforces this.
//!
//! # How a frame is drawn
//!
//! The model has two notions of time. Its `frame` changes only when an event happens, and components re-render only
//! then. Its `now` changes in every animation frame; messages, timers, the clock and the playhead are moved without
//! the virtual DOM ([`crate::ui::draw::motion`]).
//!
//! How many animation frames the page requests depends on the speed (`page/frames.rs`):
//!
//! - **Paused.** The page requests no frames.
//! - **Slow and steady.** The browser animates the messages by itself. The page requests a frame for each event, and
//!   about ten frames a second for the timers. While the History is shown, the page requests more frames, because it
//!   scrolls the History itself.
//! - **Real time.** There are events in every frame, so most frames draw only the ring's canvas, which has the
//!   messages and the timers. The ring's other elements, the texts and the History change ten times a second, or less
//!   often if the device is slow ([`crate::ui::state::timeline::throttled_frame`]). A server's new role or term shows on
//!   the ring at once (`state/time/ring_frame.rs`).

pub(crate) mod entry;
pub(crate) mod frames;
pub mod panic_backup;
mod regions;

use std::rc::Rc;

use gloo_events::EventListener;
use yew::prelude::*;

use crate::facts::highest_index;
use crate::sim::statement::Statement;
use crate::ui::base::selection::Selection;
use crate::ui::browser::live::Subscription;
use crate::ui::browser::notes::NotesSender;
use crate::ui::browser::worker::WorkerHandle;
use crate::ui::browser::{self, address, focus, presentation};
use crate::ui::draw::motion::{DisplayTime, Motion};
use crate::ui::page::frames::FrameScheduler;
use crate::ui::page::regions::Story;
use crate::ui::state::features::commands::action::{Command, UserAction};
use crate::ui::state::features::inspector::highlight;
use crate::ui::state::features::lecture::notes_window::PresenterMsg;
use crate::ui::state::features::real_servers::banner::Banner;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::{Effect, Msg};
use crate::ui::state::model::panes::Pane;
use crate::ui::state::model::policy::Policy;
use crate::ui::state::model::reply::Reply;
use crate::ui::state::model::run::Run;
use crate::ui::state::shell::model::Model;
use crate::ui::state::shell::update::{PageTurn, apply, find_page_turn};
use crate::ui::state::timeline::ring_frame::RingFrame;
use crate::ui::view;
use crate::ui::view::guide::narration;
use crate::ui::view::lessons::ask::turn_to_question;
use crate::words::language::current::has_paper_words;

pub struct App {
    model: Model,
    /// What the ring shows; `None` if the activity has no run.
    ring: Option<RingFrame>,
    /// The cached views around the ring.
    outer_regions: OuterRegions,
    send: Callback<Msg>,
    on_statement: Callback<Statement>,
    select: Callback<Option<Selection>>,
    on_partition_edit: Callback<bool>,
    on_message_drag: Callback<bool>,
    on_action: Callback<UserAction>,
    motion: Motion,
    /// Schedules animation frames.
    frames: FrameScheduler,
    /// Whether the effects of the latest render have yet to run.
    is_rendering: bool,
    /// Listener for the second WebAssembly part; `None` once it has loaded. Until then no event runs, and
    /// only the ring is shown.
    second_part_listener: Option<EventListener>,
    /// The worker of the running search.
    worker_handle: Option<WorkerHandle>,
    /// The worker that checks draft lessons.
    draft_worker: Option<WorkerHandle>,
    /// The connection to the speaker notes window.
    notes_sender: Option<NotesSender>,
    /// The connection to a real cluster.
    subscription: Option<Subscription>,
    /// The CSS selectors that are currently highlighted.
    highlighted_selectors: Vec<String>,
    focus: focus::FocusTracker,
    /// Asks for confirmation before the page is closed with unsaved work.
    unload_listener: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

/// Minimum time between renders of long logs during a drag, or under load in real time, in milliseconds.
const LOGS_RENDER_INTERVAL: f64 = 1_000.0;
/// Logs up to this length are drawn again in every frame.
const MAX_SHORT_LOG: u64 = 24;
/// Minimum time between renders of long logs or the side panels at real-time speed, in milliseconds. Slow frames
/// stretch it to a second.
const REAL_TIME_RENDER_INTERVAL_MS: f64 = 400.0;

/// The views around the ring, as last rendered.
#[derive(Default)]
struct OuterRegions {
    /// The model revision that each [`RegionGroup`] shows.
    revisions: [Option<u32>; 3],
    /// The frame timestamp at which each [`RegionGroup`] was rendered.
    drawn_at: [f64; 3],
    story: Story,
    /// What the page shows of real servers; `None` if it has nothing to do with them.
    live_state: Option<&'static str>,
    header: Html,
    picture_controls: Html,
    logs: Html,
    data: Html,
    command: Html,
    tool: Html,
    time: Html,
    dialog: Html,
}

/// A group of views that is rendered together.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RegionGroup {
    /// The command field, the logs and the data.
    Logs,
    /// The playback controls, and the strip that shows the whole run.
    Timeline,
    /// Top bar, second line, buttons, guide, tool and dialog.
    Panels,
}

/// The messages of the root component.
pub enum AppMsg {
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    /// Resumes animation frames, because something is about to change.
    Wake,
    /// The second WebAssembly part has loaded.
    More,
    /// A message for the model.
    Send(Msg),
}

impl Component for App {
    type Message = AppMsg;
    type Properties = ();

    fn create(ctx: &Context<App>) -> App {
        let send = ctx.link().callback(AppMsg::Send);
        let link = ctx.link().clone();
        let left = Callback::from(move |()| link.get_component().iter().for_each(|app| app.leave()));
        let input = browser::startup_input();
        let memory = presentation::take_tab_memory().filter(|_| !input.embedded);
        let mut model = Model::start(input, address::choose_first_place(), memory.as_ref());
        model.select_words();
        model.refresh_transcript();
        browser::apply_preferences(&model.page());
        let mut listeners = browser::listen(&send, left);
        browser::message_log::open_from_address(&send);
        browser::handout::open_attached_run(&send);
        if model.page().surface.is_embedded {
            listeners.push(browser::on_fully_loaded(send.reform(|()| Input::FullyLoaded.into())));
            listeners.extend(browser::article::listen(&send));
        } else {
            listeners.extend(browser::listen_to_other_tabs(&send));
            listeners.extend(browser::platform::listen(&send));
        }
        let mut app = App {
            ring: model.page().run().map(|run| RingFrame::of(&run.timeline, model.page().surface.revision)),
            model,
            outer_regions: OuterRegions::default(),
            on_statement: send.reform(|it| Command::Pressed(it).into()),
            select: send.reform(|it| Action::Select(it).into()),
            on_partition_edit: send.reform(|it| Input::Grouping(it).into()),
            on_message_drag: send.reform(|it| Input::Dragging(it).into()),
            on_action: send.reform(|it| Command::Shortcut(it).into()),
            motion: Motion::default(),
            frames: FrameScheduler::default(),
            is_rendering: false,
            second_part_listener: browser::on_second_part_loaded(ctx.link().callback(|()| AppMsg::More)),
            worker_handle: None,
            draft_worker: None,
            subscription: None,
            notes_sender: NotesSender::reconnect(&send),
            highlighted_selectors: Vec::new(),
            focus: focus::FocusTracker::new(),
            unload_listener: None,
            _listeners: listeners,
            send,
        };

        app.draw_outer_regions(false);
        // Start the clock in the page's first frame rather than its second.
        app.request_frame(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<App>, call: AppMsg) -> bool {
        let mut changed = false;
        let msg = match call {
            // Yew postpones effects after a long update. If every frame were long, they would never run.
            AppMsg::Frame(_)
                if self.is_rendering && self.run().is_some_and(|run| run.timeline.tracks_real_time()) =>
            {
                self.frames.wake(ctx);
                return false;
            }
            AppMsg::Frame(at) => {
                let passed = self.frames.on_frame(at);
                self.tick(passed)
            }
            AppMsg::Wake => {
                self.frames.wake(ctx);
                return false;
            }
            AppMsg::More => {
                self.second_part_listener = None;
                return self.draw_outer_regions(false);
            }
            AppMsg::Send(msg) => {
                let has_turned_page =
                    find_page_turn(&self.model.page(), &msg).is_some_and(|turn| match turn {
                        PageTurn::ToEnd => narration::read_on(),
                        PageTurn::ToQuestion => turn_to_question(),
                    });
                if has_turned_page {
                    return false;
                }
                let is_small = address::is_screen_small();
                if is_small != self.model.page().surface.is_small {
                    apply(&mut self.model, Input::SmallScreen(is_small));
                }
                let passed = self.frames.catch_up();
                changed = passed.is_some_and(|wall| apply(&mut self.model, Msg::Frame(wall)));
                msg
            }
        };
        let passes = msg.is_continuous();
        let is_asked = matches!(msg, Msg::Input(Input::Notes(PresenterMsg::Tell)));
        changed |= apply(&mut self.model, msg);
        self.model.select_words();
        let is_moving = passes
            && self.model.page().needs_frames()
            && self.frames.clock.is_none()
            && self.model.page().comparison_shown().is_none();
        changed = self.update_ring(is_moving, changed);
        if let Some(notes_sender) = &mut self.notes_sender {
            notes_sender.send_state(&self.model.page(), is_asked);
        }
        browser::send_out(self.model.take_outgoing());
        self.run().into_iter().for_each(panic_backup::refresh);
        let would_lose_marks =
            self.model.page().visitor.marking.find_results().is_some_and(|it| it.is_too_large);
        match (self.model.page().has_unsaved_work() || would_lose_marks, &self.unload_listener) {
            (true, None) => self.unload_listener = Some(browser::ask_before_leaving()),
            (false, Some(_)) => self.unload_listener = None,
            _ => {}
        }
        self.update_highlights();
        changed |= self.draw_outer_regions(is_moving);
        self.request_frame(ctx);
        // During a job, the next frame may arrive before this render has finished.
        if !changed || self.run().is_some_and(|run| run.timeline.job().is_some()) {
            self.motion.move_to(self.display_time());
        }
        self.is_rendering |= changed;
        changed
    }

    fn view(&self, _ctx: &Context<App>) -> Html {
        let page = self.model.page();
        let class = self.layout_classes(&page);
        let view = page
            .screen
            .open
            .picture()
            .filter(|_| page.layout().picture.is_over_time())
            .map_or("ring", Pane::id);
        let words = if has_paper_words() { "paper" } else { "everyday" };
        html! {
            <ContextProvider<Motion> context={self.motion.clone()}>
            <ContextProvider<Policy> context={page.policy()}>
            // Components keep their texts until their properties change, so other words need new components.
            <><div key={words} {class} data-words={words} data-view={view} data-live={self.outer_regions.live_state}>
                { self.outer_regions.header.clone() }
                    { self.stage(&page) }
                    { self.outer_regions.time.clone() }
                    { self.outer_regions.dialog.clone() }
                </div></>
            </ContextProvider<Policy>>
            </ContextProvider<Motion>>
        }
    }

    fn rendered(&mut self, _ctx: &Context<App>, _first_render: bool) {
        self.is_rendering = false;
        for effect in self.model.take_effects() {
            let reply = browser::reply_to(&effect, &self.model.page(), &self.send);
            match effect {
                Effect::Search(order) => {
                    let report = reply.reform(Reply::Search);
                    self.worker_handle = WorkerHandle::start(order, &report);
                    if self.worker_handle.is_none() {
                        report.emit(None);
                    }
                }
                Effect::Connect { after_millis } => {
                    self.subscription = Some(Subscription::start(after_millis, &reply))
                }
                Effect::EndSearch => self.worker_handle = None,
                Effect::Judge(texts) => {
                    self.draft_worker = browser::worker::check_drafts_anywhere(texts, &self.send);
                }
                Effect::OpenNotes => match NotesSender::start(&self.send) {
                    Ok(notes_sender) => self.notes_sender = Some(notes_sender),
                    Err(why) => reply.emit(Reply::Failed(why)),
                },
                Effect::LeaveLine
                    if self.model.page().screen.field.input.is_empty() && browser::has_typed_text() => {}
                Effect::LeaveLine => self.focus.leave_text_input(),
                effect => browser::run(effect, &mut self.model, &self.send),
            }
        }
        if !self.model.page().services.pending.requests.is_empty() {
            browser::run_storage_requests(&mut self.model, &self.send);
        }
        self.motion.move_to(self.display_time());
        self.focus.restore();
    }
}

impl App {
    fn run(&self) -> Option<&Run> {
        self.model.activity().run()
    }

    /// Saves the run as the page closes. It does so directly, because a queued message might never be
    /// handled.
    fn leave(&self) {
        browser::save_before_closing(&self.model, &self.send);
        self.notes_sender.iter().for_each(NotesSender::leave);
    }

    /// Returns the tick message for `passed` real microseconds.
    fn tick(&self, passed: f64) -> Msg {
        match self.run().filter(|_| self.second_part_listener.is_some()) {
            // Approach the next event without reaching it, until the rest of the code has loaded.
            Some(run) => Msg::Frame(
                passed.min((run.timeline.playback().until_next(run.timeline.player()) / 2.0).floor()),
            ),
            None => Msg::Frame(passed),
        }
    }

    /// Gives the current moment to the ring, or only to its canvas. Returns whether the page must be rendered.
    fn update_ring(&mut self, is_moving: bool, has_changed: bool) -> bool {
        let Some(page) = self.model.page().with_run() else {
            self.ring = None;
            self.motion.set_newer_moment(None);
            return has_changed;
        };
        let timeline = &page.run.timeline;
        let revision = page.surface.revision;
        let stays = is_moving && self.ring.as_ref().is_some_and(|ring| ring.may_stay(timeline, revision));
        self.motion.set_newer_moment(stays.then(|| (timeline.frame().clone(), timeline.now())));
        if stays {
            return false;
        }
        let next = self
            .ring
            .as_ref()
            .map_or_else(|| RingFrame::of(timeline, revision), |ring| ring.next(timeline, revision));
        let before = self.ring.replace(next);
        has_changed || before.is_none_or(|before| !Rc::ptr_eq(&before.frame, timeline.frame()))
    }

    fn request_frame(&mut self, ctx: &Context<App>) {
        let revision = Some(self.model.page().surface.revision);
        let is_drawn = self.outer_regions.revisions.iter().all(|drawn| *drawn == revision);
        let glides = self.model.page().steady_rate().filter(|_| self.second_part_listener.is_none());
        self.frames.schedule(ctx, &self.model.page(), glides, is_drawn);
    }

    /// Returns the current time and offsets for animations.
    fn display_time(&self) -> DisplayTime {
        if let Some(comparison) = self.model.page().comparison_shown() {
            return DisplayTime { now: comparison.at, ..DisplayTime::default() };
        }
        let Some(Run { timeline, viewport, .. }) = self.run() else {
            return DisplayTime::default();
        };
        DisplayTime {
            now: self
                .ring
                .as_ref()
                .filter(|_| self.motion.newer_moment().is_some())
                .map_or(timeline.now(), |ring| ring.now),
            seen: viewport.offsets(),
            course: self.frames.clock,
            travelling: timeline.segment().and_then(|segment| segment.travelling(timeline.player())),
        }
    }

    /// Updates the highlights of the selected and hovered items.
    fn update_highlights(&mut self) {
        let highlighted =
            self.model.page().with_run().as_ref().map(highlight::highlighted).unwrap_or_default();
        if highlighted != self.highlighted_selectors {
            browser::highlight(&highlighted);
            self.highlighted_selectors = highlighted;
        }
    }

    /// Re-renders the outdated views around the ring and returns whether there were any. With `in_parts`, the
    /// work is spread over several frames.
    fn draw_outer_regions(&mut self, in_parts: bool) -> bool {
        self.second_part_listener.is_none() && self.draw_due_regions(in_parts)
    }

    fn draw_due_regions(&mut self, in_parts: bool) -> bool {
        let page = self.model.page();
        let run_page = page.with_run();
        let revision = Some(page.surface.revision);
        if self.outer_regions.story.line.is_due(&page) {
            self.outer_regions.revisions[RegionGroup::Panels as usize] = None;
        }
        let mut due = vec![RegionGroup::Logs, RegionGroup::Timeline, RegionGroup::Panels];
        due.retain(|part| self.outer_regions.revisions[*part as usize] != revision);
        let now = self.frames.played_until();
        if in_parts {
            due.retain(|part| {
                (now - self.outer_regions.drawn_at[*part as usize]).abs() >= self.min_interval(*part)
            });
        }
        due.sort_by_key(|part| self.outer_regions.revisions[*part as usize]);
        // During a long seek, all three parts are out of date in every frame. Render two parts per frame then, or the
        // last part would never get its turn.
        let is_on_its_way = page.run().is_some_and(|run| run.timeline.seek_goal().is_some());
        due.truncate(match (in_parts, is_on_its_way) {
            (false, _) => 3,
            (true, true) => 2,
            (true, false) => 1,
        });
        for part in &due {
            match part {
                RegionGroup::Logs => {
                    self.outer_regions.logs = run_page.map(|page| self.logs(&page)).unwrap_or_default();
                    self.outer_regions.data = run_page.map(|page| self.data(&page)).unwrap_or_default();
                    self.outer_regions.command = run_page.map(|page| self.command(&page)).unwrap_or_default();
                }
                RegionGroup::Timeline => {
                    self.outer_regions.time = view::time_bar::view(&page, &self.send);
                    self.outer_regions.live_state = Banner::of(&page).map(|banner| banner.showing.name());
                }
                RegionGroup::Panels => {
                    self.outer_regions.header = view::header::view(&page, &self.send);
                    self.outer_regions.story =
                        run_page.map_or_else(|| self.guide_only(&page), |page| self.story(&page));
                    self.outer_regions.picture_controls =
                        run_page.map(|page| self.picture_controls(&page)).unwrap_or_default();
                    self.outer_regions.tool = self.tool(&page);
                    self.outer_regions.dialog = view::dialogs::view(&page, &self.send);
                }
            }
            self.outer_regions.revisions[*part as usize] = revision;
            self.outer_regions.drawn_at[*part as usize] = now;
        }
        !due.is_empty()
    }

    /// Returns the minimum time between two drawings of a part while time moves, in milliseconds. Long logs and the
    /// panels take longer than a frame to draw, and change faster than anybody can read.
    fn min_interval(&self, part: RegionGroup) -> f64 {
        let Some(run) = self.run() else { return 0.0 };
        let is_real_time = run.timeline.min_visible_flight().0 > 0;
        match part {
            RegionGroup::Logs if highest_index(&run.timeline.frame().cluster).0 <= MAX_SHORT_LOG => 0.0,
            RegionGroup::Logs if run.viewport.is_scrubbing() => LOGS_RENDER_INTERVAL,
            RegionGroup::Logs if is_real_time && !run.timeline.frame().cluster.loads.is_empty() => {
                LOGS_RENDER_INTERVAL
            }
            RegionGroup::Logs | RegionGroup::Panels if is_real_time => {
                REAL_TIME_RENDER_INTERVAL_MS + 2.0 * run.timeline.throttled_frame().last_delay() / 1_000.0
            }
            RegionGroup::Logs | RegionGroup::Panels | RegionGroup::Timeline => 0.0,
        }
    }
}
