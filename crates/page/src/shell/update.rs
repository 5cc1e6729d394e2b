//! Applies messages to the model. Nothing here touches the browser.
//!
//! `actions`, `inputs` and `replies` each take one kind of message, and frames are handled here. Afterwards, `finish` brings
//! all features up to date, and `apply` derives the address.

use std::rc::Rc;

use crate::activities::lesson::{self};
use crate::activities::live::banner::Banner;
use crate::activities::live::{self, orders, tracking};
use crate::activities::story;
use crate::base::clock;
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::commands;
use crate::facts;
use crate::first_screen::{guide, stage};
use crate::model::Model;
use crate::model::action::Action;
use crate::model::branches::StepScope;
use crate::model::event_list::EventList;
use crate::model::input::Input;
use crate::model::layout::{Sheet, Tool};
use crate::model::lesson::LessonState;
use crate::model::msg::{Effect, Msg};
use crate::model::presenter::PresenterMsg;
use crate::model::stage::Skip;
use crate::model::time::playback::Pause;
use crate::recording::Frame;
use crate::run::autosave::schedule_save;
use crate::shell::article;
use crate::shell::visit::{address, reload};
use crate::shell::{actions, inputs, replies};
use crate::sim::event::EventId;
use crate::time::inside;
use crate::time::origins;
use crate::tools::console::script_runner;
use crate::tools::find::event_list;
use crate::tools::find::selection::resume_after_message;
use crate::tools::history;
use crate::tools::lecture::playing;
use crate::tools::screen::{self};

/// Applies a message and returns whether to re-render. If only time has passed, animations move without a
/// render.
pub fn apply(model: &mut Model, msg: impl Into<Msg>) -> bool {
    apply_message(model, msg.into())
}

fn apply_message(model: &mut Model, msg: Msg) -> bool {
    let (frame, told) = (model.run.frame.clone(), model.run.throttled_frame.told.clone());
    let (saved_panes, scene) = (model.screen.panes_to_save(), model.run.viewport.scene.clone());
    let effects = model.effects.len();
    let countdown = countdown_step(model);
    let may_change_address = match &msg {
        Msg::Input(input) => input.may_change_address(),
        other => !other.is_continuous(),
    } || model.run.guide.waiting_press.is_some();
    let had_commands = model.screen.tool() == Some(Tool::Commands);
    model.run.step_scope = StepScope::Empty;
    let mut needs_full_render = change(model, msg);
    model.run.step_scope = StepScope::Off;
    // On a small screen, a field that kept the focus would lie over the ring.
    if had_commands && model.screen.tool().is_none() && model.screen.is_small {
        model.effects.push(Effect::LeaveLine);
    }
    if may_change_address || model.visit.has_moved() {
        address::sync(model);
    }
    let is_live = model.is_live();
    if let Some(live) = &mut model.live {
        model.effects.extend(orders::take_due(live, &mut model.last_key, is_live).map(Effect::Order));
        // Side effects run after a render.
        needs_full_render |= model.effects.len() > effects;
    }
    if model.screen.panes_to_save() != saved_panes && !model.screen.embedded {
        model.effects.push(Effect::SavePanes);
    }

    if model.screen.embedded {
        article::report_changes(
            &mut model.article,
            &model.run.frame,
            &model.run.player,
            model.notice.as_ref(),
        );
    }
    model.run.throttled_frame.edition += u32::from(needs_full_render);
    let has_new_scene = model.run.viewport.scene.as_ref().map(Rc::as_ptr) != scene.as_ref().map(Rc::as_ptr);
    needs_full_render
        || has_new_scene
        || countdown != countdown_step(model)
        || !Rc::ptr_eq(&frame, &model.run.frame)
        || !Rc::ptr_eq(&told, &model.run.throttled_frame.told)
}

/// Returns a number that changes whenever the ring must redraw the time that is left of leases and stickiness.
fn countdown_step(model: &Model) -> u64 {
    const STEP_MICROS: u64 = 5_000;
    let options = &model.run.frame.cluster.settings.server;
    if (options.lease || options.stickiness) && model.min_visible_flight().0 == 0 {
        model.run.now.0 / STEP_MICROS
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
    let before = RenderKey::of(model);
    move_time(model);
    before != RenderKey::of(model)
}

/// What the guide's text must have shown before a message counts. Until then, the message only turns the text's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageTurn {
    ToEnd,
    ToQuestion,
}

/// Returns what must have been in sight before this message is applied, if anything.
pub fn find_page_turn(model: &Model, msg: &Msg) -> Option<PageTurn> {
    match msg {
        Msg::Action(Action::GoToStop(Direction::Onward)) | Msg::Input(Input::Notes(PresenterMsg::Next)) => {
            let is_covered = model.is_blank || model.comparison_shown().is_some();
            let is_reading =
                model.run.inside.uncovered.is_none() && !is_covered && !story::is_under_way(model);
            is_reading.then_some(PageTurn::ToEnd)
        }
        Msg::Action(Action::Select(Some(Selection::Server(_)))) => {
            (model.lesson.link.is_some() && model.lesson.asks_for_servers()).then_some(PageTurn::ToQuestion)
        }
        _ => None,
    }
}

/// Returns the real time to count towards the next text update while time is moving, or `None` to update text
/// at once.
fn throttle_elapsed(model: &Model, wall: Option<f64>) -> Option<f64> {
    match model.run.viewport.is_scrubbing() {
        true => Some(wall.unwrap_or(0.0)),
        false => wall.filter(|_| model.run.playback.playing || model.run.goal.is_some()),
    }
}

/// The time-dependent inputs of the views around the stage. They re-render when this changes.
struct RenderKey {
    frame: Rc<Frame>,
    playing: bool,
    script_progress: Option<(usize, bool)>,
    digits: usize,
    /// The tenths of a second since the latest event, while a key counts down. Otherwise zero.
    countdown: u64,
    skip: Option<Skip>,
    shows_suggestion: bool,
    banner: Option<Banner>,
    lesson: Rc<LessonState>,
    event_list: Rc<EventList>,
    /// The event of the close-up, which may change some time after that event.
    decision: Option<EventId>,
    comparison: Option<u32>,
}

impl RenderKey {
    fn of(model: &Model) -> RenderKey {
        RenderKey {
            frame: model.run.throttled_frame.frame.clone(),
            playing: model.run.playback.playing,
            script_progress: model.run.script.as_ref().map(|script| (script.said, script.goes)),
            digits: clock::digits(model.run.now).len(),
            countdown: match facts::has_deadlines(&model.run.frame.cluster) {
                true => (model.run.now - model.run.frame.cluster.now).0 / 100_000,
                false => 0,
            },
            skip: model.run.stage.skip,
            shows_suggestion: guide::suggestion(model).is_some(),
            banner: Banner::of(model),
            lesson: model.lesson.clone(),
            event_list: model.run.event_list.clone(),
            comparison: model.run.run_comparison.as_ref().map(|it| it.edition),
            decision: model.run.inside.shown.as_ref().and_then(|it| Some(it.event.as_ref()?.id)),
        }
    }
}

impl PartialEq for RenderKey {
    fn eq(&self, other: &RenderKey) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
            && self.shows_suggestion == other.shows_suggestion
            && self.countdown == other.countdown
            && self.skip == other.skip
            && self.banner == other.banner
            && self.decision == other.decision
            && self.comparison == other.comparison
            && Rc::ptr_eq(&self.lesson, &other.lesson)
            && Rc::ptr_eq(&self.event_list, &other.event_list)
            && (self.playing, self.script_progress, self.digits)
                == (other.playing, other.script_progress, other.digits)
    }
}

/// Brings all features up to date after a handler. `wall` is the real time that has passed, if the message was a tick.
pub(super) fn finish(model: &mut Model, wall: Option<f64>) {
    model.run.stage.help.take_if(|_| model.screen.tool() != Some(Tool::Commands));
    if model.screen.sheet() != Some(Sheet::Share)
        && model.run.playback.lift(Pause::Share)
        && model.live.is_some()
    {
        live::catch_up(model);
    }
    commands::release_due(model);
    if model.live.is_some() {
        tracking::sync(model);
    }
    reload::finish(model);
    sync_views(model, wall);
}

/// Updates all derived state for the current playhead.
fn sync_views(model: &mut Model, wall: Option<f64>) {
    origins::warn(&mut model.run, &mut model.notice, &mut model.effects);
    if wall.is_none() || model.lecture.passed_press.is_some() {
        playing::sync(model);
    }
    lesson::sync::sync_step(model);
    story::sync(model);
    resume_after_message(&mut model.run);
    guide::sync(&mut model.run.guide, &mut model.run.playback, &model.run.player, model.live.is_some());
    screen::sync(&mut model.run, &mut model.screen);
    let is_real_time = model.min_visible_flight().0 > 0;
    let is_dragged = model.run.viewport.is_scrubbing();
    if let Some(wall) = wall.filter(|_| is_real_time && !is_dragged) {
        model.run.throttled_frame.postpone_after(wall);
    }
    if !is_real_time && !is_dragged && !model.run.frame.cluster.loads.is_empty() {
        model.run.throttled_frame.postpone_for_load();
    }
    model.run.throttled_frame.update(&model.run.frame, throttle_elapsed(model, wall), is_dragged);
    if !(is_dragged || is_real_time) || Rc::ptr_eq(&model.run.throttled_frame.frame, &model.run.frame) {
        model.run.throttled_frame.told = model.run.caption.told.clone();
    }
    history::sync(model, wall);
    inside::sync(model, wall);
    if Rc::ptr_eq(&model.run.throttled_frame.frame, &model.run.frame) {
        event_list::sync(model);
        stage::transcript::sync(model, wall.is_some());
    }
}

fn tick(model: &mut Model, wall: f64) {
    if model.is_blank && !model.run.tracks_real_time() {
        return;
    }
    if model.comparison_shown().is_some() {
        return model
            .run
            .run_comparison
            .iter_mut()
            .for_each(|both| Rc::make_mut(both).advance(wall, &model.run.playback));
    }
    if model.run.guide.waiting_press.is_some() {
        return story::waiting_press::repeat(model);
    }
    if model.run.stage.skip.is_some() {
        return stage::skip::run_slice(model);
    }
    if let Some(goal) = model.run.goal {
        model.run.playback.pause(Pause::Waiting);
        return model.run.continue_seek(goal);
    }
    if script_runner::is_running(model) {
        return script_runner::run_batch(model);
    }
    if model.run.playback.is_advancing() {
        if model.run.tracks_real_time() {
            return tracking::advance(model, wall);
        }
        if model.run.player.checked().cluster.is_replay() && !story::is_under_way(model) {
            return tracking::play_past(model, wall);
        }
        if !lesson::show::advance(model, wall) {
            model.run.playback.advance(&mut model.run.player, wall);
        } else if !model.run.playback.playing {
            model.navigator().arrive_at_once();
        }
        model.run.caption.age(wall);
        if guide::tick(&mut model.run, wall) {
            schedule_save(model);
        }
        model.run.sync();
    }
}
