//! Applies messages to the model. Nothing here touches the browser.
//!
//! A message passes the list in `intercept`, and `dispatch` gives it to its handler. Then `finish` brings all features up to
//! date, and `apply` derives the address.

use std::ops::ControlFlow::{self, Break, Continue};
use std::rc::Rc;

use crate::activities::lesson::{self, preview};
use crate::activities::live::banner::Banner;
use crate::activities::live::{self, Handover, orders, tracking};
use crate::activities::{decide, puzzles, story};
use crate::base::clock;
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::commands;
use crate::commands::statements::{self, apply_from_ui, perform};
use crate::facts;
use crate::figures;
use crate::first_screen::{guide, stage};
use crate::model::Model;
use crate::model::activity::HistoryEntry;
use crate::model::branches::StepScope;
use crate::model::editing::Edit;
use crate::model::event_list::EventList;
use crate::model::explain::ExplainMsg;
use crate::model::inside::InsideMsg;
use crate::model::layout::{Sheet, Tool};
use crate::model::lesson::LessonMsg;
use crate::model::lesson::LessonState;
use crate::model::live::LiveMsg;
use crate::model::msg::{Effect, Msg};
use crate::model::notice::Notice;
use crate::model::palette::PaletteMsg;
use crate::model::panes::Pane;
use crate::model::presenter::PresenterMsg;
use crate::model::reads;
use crate::model::screen::Dialog;
use crate::model::sharing::ShareMsg;
use crate::model::stage::{Skip, StageMsg};
use crate::model::time::playback::Pause;
use crate::recording::Frame;
use crate::run::autosave::schedule_save;
use crate::run::{assignment, branches, compare_runs};
use crate::shell::visit::{address, reload};
use crate::shell::{article, next, typing};
use crate::sim::event::EventId;
use crate::time::inside;
use crate::time::origins;
use crate::time::scrubbing;
use crate::tools::console::{editing, script_runner};
use crate::tools::find::event_list;
use crate::tools::find::palette::ChosenAction;
use crate::tools::find::selection::{
    changes_highlights, find_by_attribute, find_in_history, resume_after_message, select, select_next,
    select_nth,
};
use crate::tools::find::{explain, palette, search};
use crate::tools::history;
use crate::tools::lecture::playing;
use crate::tools::screen::{self, panes};
use crate::tools::{runs, scenario, sharing};
use crate::why::Subject;

/// Applies a message and returns whether to re-render. If only time has passed, animations move without a
/// render.
pub fn apply(model: &mut Model, msg: Msg) -> bool {
    let (frame, told) = (model.run.frame.clone(), model.run.throttled_frame.told.clone());
    let (saved_panes, scene) = (model.screen.panes_to_save(), model.run.viewport.scene.clone());
    let effects = model.effects.len();
    let countdown = countdown_step(model);
    let may_change_address = !is_passive(&msg) || model.run.guide.waiting_press.is_some();
    let had_commands = model.screen.tool() == Some(Tool::Commands);
    model.run.step_scope = StepScope::Empty;
    let mut needs_full_render = change(model, msg, Source::Browser);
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
        model.effects.push(Effect::KeepPanes);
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

/// Where a message comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Browser,
    /// The handler of a key, of the palette or of *Next*, whose own message has passed [`intercept`].
    Handler,
}

/// Applies a message and returns whether more than the ring and the caption must be re-rendered.
fn change(model: &mut Model, msg: Msg, source: Source) -> bool {
    let before = matches!(msg, Msg::Tick(_) | Msg::Drag(_)).then(|| RenderKey::of(model));
    match intercept(model, msg, source) {
        Break(needs_full_render) => return needs_full_render,
        Continue(Msg::Tick(wall)) => {
            tick(model, wall);
            finish(model, Some(wall));
        }
        Continue(msg) => {
            dispatch(model, msg);
            finish(model, None);
        }
    }
    before.is_none_or(|before| before != RenderKey::of(model))
}

/// Offers a message to everything that may handle or replace it before its own handler, in order. Returns `Continue` with the
/// message that is left to dispatch, or `Break` with whether the page must be rendered in full.
///
/// Only [`find_page_turn`] comes earlier, because the page must measure its text for that.
fn intercept(model: &mut Model, mut msg: Msg, source: Source) -> ControlFlow<bool, Msg> {
    if source == Source::Browser {
        // 1. No lock or activity may hold back a report.
        msg = deliver_report(model, msg)?;
        // 2. The later steps must see what Escape does, and not the key.
        if let Msg::Key { press, .. } = &msg
            && press.key == "Escape"
        {
            msg = screen::message_for_escape(model, press.on);
        }
        // 3. The class must see a picture before anything changes it.
        if model.is_blank && matches!(msg, Msg::Page(_) | Msg::Present | Msg::Escape | Msg::PlayOrPause) {
            model.is_blank = false;
            return Break(true);
        }
        // 4. A comparison covers the run, which all later steps are about. A presenter's press passes, because it may
        // also start the timers, or open another item.
        let is_clicker = (model.lecture.is_on() || model.screen.present) && matches!(msg, Msg::Page(_));
        if model.comparison_shown().is_some()
            && !is_clicker
            && compare_runs::intercept(&mut model.run.run_comparison, &model.run.playback, &msg)
        {
            return Break(true);
        }
    }
    // 5. A forbidden message must neither leave an activity nor stop a script.
    if assignment::forbids(model, &msg) {
        return Break(true);
    }
    // 6. A round of practice uses keys that the next step would drop.
    if let Some(round) = &model.practice {
        msg = decide::controls::translate_key(msg, round);
    }
    // 7. A puzzle has no run. It drops a message about one, or returns to the run that the later steps need.
    if model.shows_puzzles() && puzzles::intercept(model, &msg) {
        sync_views(model, None);
        return Break(true);
    }
    // 8. A script or a skip stops before anything else moves its run. For *Pause*, that is all.
    if changes_time_or_run(&msg)
        && (script_runner::is_running(model) || model.run.stage.skip.take().is_some())
    {
        script_runner::stop(model);
        if matches!(msg, Msg::PlayOrPause) {
            return Break(true);
        }
    }
    prepare(model, &msg);
    // 9. Real servers come last, because they replace only the handler.
    if model.live.is_some() && live::intercept(model, &msg) {
        finish(model, None);
        return Break(true);
    }
    Continue(msg)
}

/// Takes a report of the pointer, real servers, the storage or the notes' buttons straight to its handler. If it leads to
/// another message, that one goes the whole way. The pointer and the storage report before [`dispatch`] is loaded.
fn deliver_report(model: &mut Model, msg: Msg) -> ControlFlow<bool, Msg> {
    let pointed = match msg {
        Msg::PointAt(at) => find_by_attribute(model, at),
        Msg::Hover { x, y } => find_in_history(model, x, y),
        Msg::Live(LiveMsg::More(ref text)) if let Some(live) = &mut model.live => {
            return Break(live.receive(text));
        }
        Msg::Stage(StageMsg::Storage(report)) => {
            return runs::storage_reports::update(model, report).map_or(Break(true), Continue);
        }
        Msg::Notes(PresenterMsg::Next | PresenterMsg::Back | PresenterMsg::PlayOrPause) => {
            dispatch(model, msg);
            return Break(true);
        }
        _ => return Continue(msg),
    };
    Break(changes_highlights(std::mem::replace(&mut model.run.hovered, pointed), pointed))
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
        Msg::Page(Direction::Onward) | Msg::Notes(PresenterMsg::Next) => {
            let is_covered = model.is_blank || model.comparison_shown().is_some();
            let is_reading =
                model.run.inside.uncovered.is_none() && !is_covered && !story::is_under_way(model);
            is_reading.then_some(PageTurn::ToEnd)
        }
        Msg::Select(Some(Selection::Server(_))) => {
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

/// Updates what depends only on the kind of a message, before its handler runs.
fn prepare(model: &mut Model, msg: &Msg) {
    if is_from_visitor(msg) {
        model.run.guide.idle_time = None;
        model.last_key.take_if(|_| !matches!(msg, Msg::Key { .. }));
    }
    if is_seek(msg) {
        // A jump in time chooses no event, so the headline goes on describing the situation.
        model.run.guide.shows_events = !matches!(msg, Msg::Start | Msg::Latest | Msg::Seek(_));
    }
    model.run.viewport.is_panned &= !is_seek(msg);
    if needs_history(msg) && !model.shows_history() {
        model.screen.open.set(Pane::History, true);
        history::sync(model, None);
    }
    stage::before_message(&mut model.run.stage, &model.screen, msg);
}

/// Brings all features up to date after a handler. `wall` is the real time that has passed, if the message was a tick.
fn finish(model: &mut Model, wall: Option<f64>) {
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

/// Dispatches a message to its handler. Not inlined, because the first part of the WebAssembly needs only ticks.
#[inline(never)]
fn dispatch(model: &mut Model, msg: Msg) {
    match msg {
        Msg::Tick(wall) => tick(model, wall),
        Msg::Step(direction) => model.run.step(direction),
        Msg::Turn(direction) => model.navigator().go_to_automatic_stop(direction),
        Msg::Start => model.run.go_to_start(),
        Msg::Latest => story::go_to_end(model),
        Msg::Seek(time) => model.run.seek(time),
        Msg::GoTo(place) => model.run.go_to(place),
        Msg::BeforeViolation => model.run.go_before_violation(),
        Msg::PlayOrPause => model.run.play_or_pause(),
        Msg::Slower => model.run.playback.slower(),
        Msg::Faster => model.run.playback.faster(),
        Msg::Speed(stop) => model.run.playback.choose_speed(stop),
        Msg::ReadKey(key) => Rc::make_mut(&mut model.run.read_comparison).key = key,
        Msg::Compare => {
            let comparison = Rc::make_mut(&mut model.run.read_comparison);
            comparison.at = model.run.now;
            comparison.tried = reads::compare(&model.run.frame.cluster, &comparison.key.trim().into());
        }
        Msg::PointAt(at) => model.run.hovered = find_by_attribute(model, at),
        Msg::Hover { x, y } => model.run.hovered = find_in_history(model, x, y),
        Msg::List(browse) => event_list::update(model, browse),
        Msg::Ask(request) => explain::update(model, request),
        Msg::Runs(change) => runs::change(model, change),
        Msg::Released(address) => origins::add_release_button(&model.run, &mut model.notice, address),
        // The notice shows it as a link, which the browser follows.
        Msg::Visit(_) => {}
        Msg::Search(step) => search::update(model, step),
        Msg::SaveFigures => model.effects.push(export_figures(model)),
        Msg::SavePicture(view, format) => {
            model.runs.said.clear();
            model.effects.push(Effect::SavePicture(view, format));
        }
        Msg::Unsaved(why) => {
            screen::report_unsaved_picture(&mut model.run, &mut model.runs, &model.screen, &why)
        }
        Msg::Fork(fork) => branches::change(model, fork),
        Msg::Beside(request) => compare_runs::update(model, request),
        Msg::Share(share) => sharing::update(model, share),
        Msg::Learn(LessonMsg::Leave) => lesson::opening::return_to_list(model),
        Msg::Learn(learn) => update_course(model, |model| lesson::update(model, learn)),
        Msg::Page(direction) => {
            if let Some(msg) = next::turn(model, direction) {
                apply_from_handler(model, msg);
            }
        }
        Msg::Lines(lines) => script_runner::update(model, lines),
        Msg::Draft(draft) => update_course(model, |model| preview::update(model, draft)),
        Msg::OpenNotes => model.effects.push(Effect::OpenNotes),
        Msg::NoNotes(text) => model.notice = Some(Notice { text, offer: None }),
        Msg::Notes(PresenterMsg::Next) => _ = change(model, Msg::Page(Direction::Onward), Source::Browser),
        Msg::Notes(PresenterMsg::Back) => _ = change(model, Msg::Page(Direction::Back), Source::Browser),
        Msg::Notes(PresenterMsg::PlayOrPause) => _ = change(model, Msg::PlayOrPause, Source::Browser),
        // A request for the notes changes nothing.
        Msg::Notes(PresenterMsg::Tell) => {}
        Msg::Assignment => assignment::show_locks(model),
        Msg::Dismiss => model.notice = None,
        Msg::Still(still) => model.run.playback.still = still,
        Msg::Say(statement) => apply_from_ui(model, statement),
        Msg::Do(user_action) => perform(model, user_action),
        Msg::Try(line) => stage::try_line(model, &line),
        Msg::Select(Some(Selection::Server(id))) if lesson::answers::press_server(model, id) => {}
        Msg::Select(selection) => select(&mut model.run, &mut model.screen, selection),
        Msg::SelectNth(place) => select_nth(&mut model.run, &mut model.screen, place),
        Msg::SelectNext(kind) => select_next(model, kind),
        Msg::Grasp(held) => model.run.playback.held = held,
        Msg::Edit(Edit::Paste(text)) => stage::paste(model, text),
        Msg::Edit(Edit::Copy) => editing::copy(model, &model.run.transcript.to_text()),
        Msg::Edit(edit) => editing::edit(model, edit),
        Msg::GoToCommand => screen::go_to_command(&mut model.effects, &model.screen, &model.lesson),
        Msg::Palette(change) => apply_palette_input(model, change),
        Msg::Measured { width, height } => model.run.viewport.measure(width, height),
        Msg::Grab { x, y } => scrubbing::press(&mut model.run.viewport, x, y),
        Msg::Drag(x) => scrubbing::drag(&mut model.run, x),
        Msg::LetGo => {
            if let Some(pressed) = scrubbing::release(&mut model.run) {
                select(&mut model.run, &mut model.screen, Some(pressed));
            }
        }
        Msg::Leave => scrubbing::cancel_press(&mut model.run.viewport),
        Msg::Zoom { factor, x } => scrubbing::zoom(&mut model.run, factor, x),
        Msg::Pan(pixels) => scrubbing::pan(&mut model.run, pixels),
        Msg::Pinch { apart, x } => scrubbing::pinch(&mut model.run, apart, x),
        Msg::LookAt(part) => scrubbing::center_on(&mut model.run, part),
        Msg::Whole => scrubbing::toggle_whole_run(&mut model.run),
        Msg::Fold => model.screen.folded = !model.screen.folded,
        Msg::Show(Dialog::Palette) => palette::open(model),
        Msg::Show(Dialog::Picture) => {
            sharing::update(model, ShareMsg::Show);
            screen::open_dialog(model, Dialog::Picture);
        }
        Msg::Show(dialog) => screen::open_dialog(model, dialog),
        Msg::CloseDialog => model.screen.dialog = None,
        Msg::Closed(dialog) => screen::on_dialog_closed(&mut model.screen, dialog),
        Msg::Part(parting) => model.screen.parting = parting,
        Msg::Present => screen::toggle_presenting(model),
        Msg::ChangeTheme => screen::change_theme(&mut model.screen, &mut model.effects),
        Msg::Look(look) => screen::apply_preferences(&mut model.screen, &mut model.effects, look),
        Msg::DarkSystem(dark) => model.screen.dark_system = dark,
        Msg::Escape => {
            if article::takes_escape(model) {
                article::pass_key(&mut model.article, "Escape");
            }
            screen::escape(&mut model.screen, &mut model.run.selection, &mut model.effects);
        }
        Msg::Act(action) => stage::press_button(model, action),
        Msg::LeaveScenario => scenario::leave(model),
        Msg::Explain => guide::explain(model),
        Msg::Remedy(statements) => guide::apply_remedy(model, statements),
        Msg::Toggle(pane) => panes::toggle(&mut model.screen, &mut model.run.selection, pane),
        Msg::Live(msg) => update_live(model, msg),
        Msg::Stage(msg) => update_stage(model, msg),
        Msg::Puzzle(msg) => puzzles::update(model, msg),
        Msg::Article(request) => article::update(model, request),
        Msg::Key { press, at } => typing::press(model, &press, at, apply_from_handler),
    }
}

/// Runs `handle`, which may load the list of lessons or the glossary. If either has changed, rebuilds the open palette.
fn update_course(model: &mut Model, handle: impl FnOnce(&mut Model)) {
    let (index, glossary) = (model.lesson.index.clone(), model.lesson.glossary.clone());
    handle(model);
    if model.lesson.index != index || model.lesson.glossary != glossary {
        palette::rebuild(model);
    }
}

/// Handles a message about the real cluster, and passes on what it leaves to other features.
fn update_live(model: &mut Model, msg: LiveMsg) {
    match live::update(model, msg) {
        Some(Handover::Simulate(all)) => all.into_iter().for_each(|one| _ = statements::simulate(model, one)),
        Some(Handover::Explain(event)) => explain::update(model, ExplainMsg::Of(Subject::Event(event))),
        None => {}
    }
}

/// Handles an action on the stage, and what it leaves to the shell.
fn update_stage(model: &mut Model, msg: StageMsg) {
    match stage::update(model, msg) {
        Some(stage::Handover::Arrive(fragment, entry)) => arrive(model, &fragment, entry),
        Some(stage::Handover::Apply(msg)) => apply_from_handler(model, *msg),
        None => {}
    }
}

/// Goes to an address. That may put another model in place, which [`prepare`] hasn't seen.
fn arrive(model: &mut Model, fragment: &str, entry: Option<HistoryEntry>) {
    address::arrive(model, fragment, entry);
    prepare(model, &Msg::Stage(StageMsg::Arrive(fragment.into(), entry)));
}

fn apply_from_handler(model: &mut Model, msg: Msg) {
    change(model, msg, Source::Handler);
}

/// Applies input to the palette and then runs the chosen action, if any.
fn apply_palette_input(model: &mut Model, change: PaletteMsg) {
    let Some(ChosenAction { msg, focus }) =
        palette::apply_input(&mut model.palette, &mut model.screen, change)
    else {
        return;
    };
    apply_from_handler(model, msg);
    model.effects.extend(focus);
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

/// Returns whether a person caused the message, rather than the browser or the clock.
fn is_from_visitor(msg: &Msg) -> bool {
    let is_reply = matches!(
        msg,
        Msg::Learn(LessonMsg::Loaded { .. })
            | Msg::Closed(_)
            | Msg::Live(
                LiveMsg::Run(_)
                    | LiveMsg::Waiting(_)
                    | LiveMsg::Differs(_)
                    | LiveMsg::Disconnected { .. }
                    | LiveMsg::Answered(..)
            )
            | Msg::Grasp(false)
            | Msg::Part(false)
    );
    !is_reply && !matches!(msg, Msg::Tick(_) | Msg::Measured { .. } | Msg::DarkSystem(_) | Msg::Still(_))
}

/// Returns whether the message only reports the time, the pointer or the window.
fn is_passive(msg: &Msg) -> bool {
    let is_pointer =
        matches!(msg, Msg::PointAt(_) | Msg::Hover { .. } | Msg::Drag(_) | Msg::Grasp(_) | Msg::Part(_));
    is_pointer || matches!(msg, Msg::Tick(_) | Msg::Measured { .. } | Msg::Live(LiveMsg::More(_)))
}

/// Returns whether the message goes to another moment.
fn is_seek(msg: &Msg) -> bool {
    matches!(
        msg,
        Msg::Step(_)
            | Msg::Turn(_)
            | Msg::Start
            | Msg::Latest
            | Msg::Seek(_)
            | Msg::GoTo(_)
            | Msg::BeforeViolation
            | Msg::Stage(StageMsg::Inside(InsideMsg::Step(_) | InsideMsg::Follow(_) | InsideMsg::Visit(..)))
    )
}

/// Returns whether the message zooms or scrolls the History. A closed History is opened for such a message.
fn needs_history(msg: &Msg) -> bool {
    matches!(msg, Msg::Zoom { .. } | Msg::Pan(_) | Msg::Whole)
}

/// Returns whether the message goes to another moment or another run.
fn changes_time_or_run(msg: &Msg) -> bool {
    let plays = matches!(msg, Msg::PlayOrPause | Msg::Page(_) | Msg::Grab { .. });
    is_seek(msg) || plays || matches!(msg, Msg::Fork(_) | Msg::List(_) | Msg::Learn(_) | Msg::Ask(_))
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

/// Returns the download of the figures as CSV. The file name shows whether rules are switched off.
fn export_figures(model: &Model) -> Effect {
    let figures = model.run.frame.figures.up_to(model.run.now);
    let rows = figures::rows(&figures).map(|row| row + "\n");
    let modified = if model.run.frame.cluster.rules.are_modified() { " modified Raft" } else { "" };
    let name = format!("{}{modified} figures.csv", model.runs.name);
    let text = format!("{}\n{}", figures::CSV_HEADER, rows.collect::<String>());
    Effect::HandOver { name, text }
}
