//! Applies messages to the model. Nothing here touches the browser.
//!
//! `actions`, `inputs` and `replies` each take one kind of message, and frames are handled here. Afterwards, `finish` brings
//! all features up to date, and `apply` derives the address.

use std::rc::Rc;

use crate::base::clock;
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::facts;
use crate::features::article;
use crate::features::branches::state::StepScope;
use crate::features::chart::state::ChartScene;
use crate::features::commands;
use crate::features::events::state::EventList;
use crate::features::guide;
use crate::features::history::viewport::Scene;
use crate::features::inspector::selection::resume_after_message;
use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::lecture::playing;
use crate::features::lessons;
use crate::features::lessons::course::Course;
use crate::features::lessons::state::LessonState;
use crate::features::real_servers::banner::Banner;
use crate::features::real_servers::orders;
use crate::features::screen::layers::{self, Layer};
use crate::features::script;
use crate::features::story::{self, Navigator};
use crate::features::{chart, history, screen};
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::input::Input;
use crate::model::layout::{Overlay, Tool};
use crate::model::msg::{Effect, Msg};
use crate::model::page::{Page, RunPage};
use crate::model::run::Run;
use crate::recording::Frame;
use crate::shell::model::{LastKey, Model};
use crate::shell::visit::{address, reload};
use crate::shell::{self, actions, inputs, replies};
use crate::sim::event::EventId;
use crate::timeline;
use crate::timeline::caption::CaptionText;
use crate::timeline::job::{Job, Skip};
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Pause;

/// Applies a message and returns whether to re-render. If only time has passed, animations move without a
/// render.
pub fn apply(model: &mut Model, msg: impl Into<Msg>) -> bool {
    apply_message(model, msg.into())
}

fn apply_message(model: &mut Model, msg: Msg) -> bool {
    let picture = model.activity().run().map(PictureKey::of);
    let saved_panes = model.place.screen.panes_to_save(&model.surface);
    let effects = model.effects.len();

    let may_change_address = match &msg {
        Msg::Input(input) => input.may_change_address(),
        other => !other.is_continuous(),
    } || model.activity().run().is_some_and(|run| run.timeline.is_finding_stop());
    let had_commands = model.place.screen.tool() == Some(Tool::Commands);
    model.with_run(|run, _, _| run.branches.step_scope = StepScope::Empty);
    let mut needs_full_render = change(model, msg);
    model.with_run(|run, _, _| run.branches.step_scope = StepScope::Off);
    // On a small screen, a field that kept the focus would lie over the ring.
    if had_commands && model.place.screen.tool().is_none() && model.surface.is_small {
        model.effects.push(Effect::LeaveLine);
    }
    if may_change_address || model.visit.has_moved() {
        address::sync(model);
    }
    let is_live = model.activity().run().is_some_and(|run| run.timeline.is_live());
    if let Some(live) = &mut model.services.live {
        let may_be_word = matches!(model.last_key, Some(LastKey::Shortcut { .. }));
        if let Some(statement) = orders::take_due(live, may_be_word, is_live) {
            model.last_key.take_if(|_| may_be_word);
            model.effects.push(Effect::Order(statement));
        }
        // Side effects run after a render.
        needs_full_render |= model.effects.len() > effects;
    }
    if model.place.screen.panes_to_save(&model.surface) != saved_panes && model.surface.uses_storage() {
        model.effects.push(Effect::SavePanes);
    }

    if let Some(run) = model.place.activity.run().filter(|_| model.surface.is_embedded) {
        article::report_changes(
            &mut model.surface.article,
            run.timeline.frame(),
            run.timeline.player(),
            model.place.screen.notice.as_ref(),
        );
    }
    model.surface.revision += u32::from(needs_full_render);
    needs_full_render || picture != model.activity().run().map(PictureKey::of)
}

/// What the ring, the History and the caption are drawn from. They re-render when this changes.
struct PictureKey {
    frame: Rc<Frame>,
    told: Rc<CaptionText>,
    scene: Option<Rc<Scene>>,
    countdown: u64,
}

impl PictureKey {
    fn of(run: &Run) -> PictureKey {
        PictureKey {
            frame: run.timeline.frame().clone(),
            told: run.timeline.throttled_frame().told.clone(),
            scene: run.viewport.scene().cloned(),
            countdown: countdown_step(run),
        }
    }
}

impl PartialEq for PictureKey {
    fn eq(&self, other: &PictureKey) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
            && Rc::ptr_eq(&self.told, &other.told)
            && self.scene.as_ref().map(Rc::as_ptr) == other.scene.as_ref().map(Rc::as_ptr)
            && self.countdown == other.countdown
    }
}

/// Returns a number that changes whenever the ring must redraw the time that is left of leases and stickiness.
fn countdown_step(run: &Run) -> u64 {
    const STEP_MICROS: u64 = 5_000;
    let options = &run.timeline.frame().cluster.settings.server;
    if (options.lease || options.stickiness) && run.timeline.min_visible_flight().0 == 0 {
        run.timeline.now().0 / STEP_MICROS
    } else {
        0
    }
}

/// Applies a message and returns whether more than the ring and the caption must be re-rendered.
fn change(model: &mut Model, msg: Msg) -> bool {
    match msg {
        Msg::Action(action) => {
            actions::act(model, action);
            true
        }
        Msg::Input(input) => inputs::receive(model, input),
        Msg::Frame(wall) => changes_panels(model, |model| {
            tick(model, wall);
            finish(model, Some(wall));
        }),
        Msg::Reply(ticket, reply) => replies::deliver(model, ticket, reply),
    }
}

/// Runs `move_time`, and returns whether the views around the stage must be re-rendered for it.
pub(super) fn changes_panels(model: &mut Model, move_time: impl FnOnce(&mut Model)) -> bool {
    let before = model.page().with_run().map(|page| RenderKey::of(&page));
    move_time(model);
    before != model.page().with_run().map(|page| RenderKey::of(&page))
}

/// What the guide's text must have shown before a message counts. Until then, the message only turns the text's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageTurn {
    ToEnd,
    ToQuestion,
}

/// Returns what must have been in sight before this message is applied, if anything.
pub fn find_page_turn(page: &Page, msg: &Msg) -> Option<PageTurn> {
    match msg {
        Msg::Action(Action::GoToStop(Direction::Onward)) | Msg::Input(Input::Notes(PresenterMsg::Next)) => {
            let is_covered = matches!(layers::list_open(page).next(), Some(Layer::Blank | Layer::Comparison));
            let is_reading = page.run().is_none_or(|run| run.inside.uncovered().is_none())
                && !is_covered
                && !page.run().is_some_and(story::is_under_way);
            is_reading.then_some(PageTurn::ToEnd)
        }
        Msg::Action(Action::Select(Some(Selection::Server(_)))) => (page.lesson().is_some()
            && page.lesson().is_some_and(|lesson| lesson.asks_for_servers()))
        .then_some(PageTurn::ToQuestion),
        _ => None,
    }
}

/// The time-dependent inputs of the views around the stage. They re-render when this changes.
struct RenderKey {
    frame: Rc<Frame>,
    playing: bool,
    is_seeking_far: bool,
    script_progress: Option<(usize, bool)>,
    digits: usize,
    /// The tenths of a second since the latest event, while a key counts down. Otherwise zero.
    countdown: u64,
    skip: Option<Skip>,
    shows_suggestion: bool,
    banner: Option<Banner>,
    lesson: Option<Rc<LessonState>>,
    course: Rc<Course>,
    event_list: Rc<EventList>,
    /// The event of the close-up, which may change some time after that event.
    decision: Option<EventId>,
    comparison: Option<u32>,
    comparison_progress: Option<u64>,
    chart: Option<Rc<ChartScene>>,
    lacks_future: bool,
}

impl RenderKey {
    fn of(page: &RunPage) -> RenderKey {
        RenderKey {
            frame: page.run.timeline.throttled_frame().frame.clone(),
            playing: page.run.timeline.playback().playing,
            is_seeking_far: page.run.timeline.is_seeking_far(),
            script_progress: page
                .run
                .script
                .as_ref()
                .map(|script| (script.lines_run, page.run.timeline.runs_script())),
            digits: clock::digits(page.run.timeline.now()).len(),
            countdown: match facts::has_deadlines(&page.run.timeline.frame().cluster) {
                true => (page.run.timeline.now() - page.run.timeline.frame().cluster.now).0 / 100_000,
                false => 0,
            },
            skip: page.run.timeline.skip(),
            shows_suggestion: guide::suggestion(page.run).is_some(),
            banner: Banner::of(page),
            lesson: page.lesson().cloned(),
            course: page.visitor.course.clone(),
            event_list: page.run.events.list().clone(),
            comparison: page.run.compare.shown().map(|it| it.revision),
            chart: page.run.chart.scene().cloned(),
            lacks_future: chart::future::is_missing(page),
            comparison_progress: page.run.compare.progress(&page.run.timeline),
            decision: page.run.inside.shown().and_then(|it| Some(it.event.as_ref()?.id)),
        }
    }
}

impl PartialEq for RenderKey {
    fn eq(&self, other: &RenderKey) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
            && self.shows_suggestion == other.shows_suggestion
            && self.countdown == other.countdown
            && self.skip == other.skip
            && self.is_seeking_far == other.is_seeking_far
            && self.banner == other.banner
            && self.decision == other.decision
            && self.comparison == other.comparison
            && self.comparison_progress == other.comparison_progress
            && self.chart.as_ref().map(Rc::as_ptr) == other.chart.as_ref().map(Rc::as_ptr)
            && self.lacks_future == other.lacks_future
            && self.lesson.as_ref().map(Rc::as_ptr) == other.lesson.as_ref().map(Rc::as_ptr)
            && Rc::ptr_eq(&self.course, &other.course)
            && Rc::ptr_eq(&self.event_list, &other.event_list)
            && (self.playing, self.script_progress, self.digits)
                == (other.playing, other.script_progress, other.digits)
    }
}

/// Brings all features up to date after a handler. `wall` is the real time that has passed, if the message was a tick.
pub(super) fn finish(model: &mut Model, wall: Option<f64>) {
    model.with_run(|run, _, cx| run.commands.close_hidden_help(cx.screen.tool()));
    if model.place.screen.overlay() != Some(Overlay::Share)
        && model.place.activity.run_mut().is_some_and(|run| run.timeline.playback_mut().lift(Pause::Share))
        && model.services.live.is_some()
    {
        shell::live::catch_up(model);
    }
    model.try_with_run(commands::release_due);
    if model.activity().run().is_some_and(|run| run.commands.has_postponed_lines()) {
        model.with_run(commands::controls::resume_postponed);
    }
    if let Some(live) = &mut model.services.live {
        live.sync(model.place.activity.run_mut().map(Run::as_mut));
    }
    reload::finish(model);
    sync_views(model, wall);
}

/// Updates all derived state for the current playhead.
fn sync_views(model: &mut Model, wall: Option<f64>) {
    model.with_run(|run, _, cx| run.warnings.sync(&run.timeline, &mut run.commands, cx));
    if (wall.is_none() || model.place.lecture.has_passed_press()) && playing::needs_sync(&model.page()) {
        shell::lecture::sync(model);
    }
    model.with_run(|run, role, cx| sync_run(run, role, cx, wall));
}

fn sync_run(run: &mut Run, role: &mut Role, cx: &mut Context, wall: Option<f64>) {
    lessons::sync::sync_step(run, role, cx);
    story::sync(run, role, cx);
    resume_after_message(&mut run.guide, &mut run.timeline, run.selection);
    guide::sync(&run.guide, &mut run.timeline, cx.services.live.is_some());
    screen::sync(run, cx.screen);
    run.timeline.throttle(wall, run.viewport.is_scrubbing());
    chart::sync(run, role, cx, wall);
    history::sync(run, role, cx, wall);
    run.inside.sync(&run.timeline, run.selection, role, cx.screen, wall);
    if Rc::ptr_eq(&run.timeline.throttled_frame().frame, run.timeline.frame()) {
        if cx.screen.tool() == Some(Tool::Events) {
            run.events.sync(&run.timeline, run.viewport.is_scrubbing());
        }
        commands::transcript::sync(run, role, cx, wall.is_some());
    }
}

fn tick(model: &mut Model, wall: f64) {
    let is_for_real_servers = model.try_with_run(|run, role, cx| advance_run(run, role, cx, wall));
    if is_for_real_servers.unwrap_or(model.activity().is_connecting()) {
        shell::live::tick(model, wall);
    }
}

/// Gives a frame to the comparison, the job or playback. Returns `true` if the frame is for the run of real servers instead.
fn advance_run(run: &mut Run, role: &mut Role, cx: &mut Context, wall: f64) -> bool {
    if cx.screen.is_blank && !run.timeline.tracks_real_time() {
        return false;
    }

    if cx.page(run, role).comparison_shown().is_some() {
        run.compare.advance(&run.timeline, wall);
        return false;
    }
    if let Some(job) = run.timeline.job() {
        match *job {
            Job::FindStop(_) => story::waiting_press::repeat(run, role, cx),
            Job::Compare => run.compare.continue_job(&mut run.timeline),
            Job::Skip(_) => commands::skip::run_slice(run, role, cx),
            Job::Seek(goal) => run.timeline.continue_seek(goal),
            Job::Line { .. } => commands::console::command::continue_line(run, role, cx),
            Job::Script { seek: Some(goal) } => {
                run.timeline.playback_mut().pause(Pause::Waiting);
                run.timeline.continue_seek(goal);
            }
            Job::Script { seek: None } => script::run_batch(run, role, cx),
        }
        return false;
    }
    if run.timeline.playback().is_advancing() {
        if run.timeline.tracks_real_time()
            || run.timeline.player().checked().cluster.is_replay() && !story::is_under_way(run)
        {
            return true;
        }
        let seen = last_event_id(run.timeline.player());
        timeline::jump(run, |run| {
            if !lessons::show::advance(&mut run.timeline, wall) {
                run.timeline.play(wall);
            } else if !run.timeline.playback().playing {
                Navigator::new(run, role, cx).arrive_at_once();
            }
            if run.inside.guesses_first() {
                run.step_inside(cx.screen).stop_before_decision(seen);
            }
            run.timeline.age_caption(wall);
            guide::tick(&mut run.guide, &mut run.timeline, wall);
        });
    }
    false
}
