//! Creates and opens links that contain a whole run.

use crate::activities::decide;
use crate::activities::lesson::preview;
use crate::activities::lesson::subject;
use crate::activities::{lesson, live, puzzles};
use crate::lesson::course::Files;
use crate::model::Model;
use crate::model::action::OpenAction;
use crate::model::activity::Move;
use crate::model::figure_2;
use crate::model::layout::Shelf;
use crate::model::lesson::LessonAction;
use crate::model::lesson::link::Link as Goal;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::runs::Runs;
use crate::model::screen::Dialog;
use crate::model::time::playback::{Pause, SPEEDS};
use crate::recording::link::locks::{Lock, Locks};
use crate::recording::link::{Link, Options, View, check_size};
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::recording::{Digest, Moment, Origin};
use crate::run::embed::SIZES;
use crate::run::{assignment, loading, saved_run};
use crate::sim::event::EventId;
use crate::time::notes;
use crate::tools::find::highlight;
use crate::tools::find::selection::select;
use crate::tools::lecture::playing;
use crate::tools::route::{Route, Target};
use crate::tools::runs::{self, NewPace};
use crate::tools::scenario;
use crate::tools::screen;
use crate::tools::script_link::{self, ScriptLink};
use crate::words::language::phrase;

use crate::model::sharing::{ShareAction, Sharing};

/// Applies a user action to the Share dialog.
pub fn update(model: &mut Model, share: ShareAction) {
    match share {
        ShareAction::Show => show_dialog(model, Locks::default()),
        ShareAction::ShowWith(choice) => {
            show_dialog(model, Locks::default());
            model.sharing.switch(choice);
            update_link(model);
        }
        ShareAction::Switch(choice) => {
            model.sharing.switch(choice);
            update_link(model);
        }
        ShareAction::Assign => show_dialog(model, Locks::default().with(Lock::Settings)),
        ShareAction::OfLesson(of_lesson) => {
            model.sharing.of_lesson = of_lesson;
            update_link(model);
        }
        ShareAction::Lock(lock) => {
            model.sharing.options.locks.toggle(lock);
            update_link(model);
        }
        ShareAction::Copy => model.effects.push(copy(&model.sharing, None)),
        ShareAction::Size(size) => model.sharing.size = size.min(SIZES.len() - 1),
        ShareAction::CopySnippet => model.effects.push(copy(&model.sharing, Some(SIZES[model.sharing.size]))),
        ShareAction::SaveLesson => {
            let name = format!("{}.txt", model.lesson.link.as_ref().map_or("lesson", |link| &link.file));
            model.effects.push(Effect::Download { name, text: model.sharing.fragment.clone() + "\n" });
        }
        ShareAction::SaveOpenBranch => {
            let text = capture_shared_run(model).to_file();
            model.effects.push(Effect::Download { name: format!("{}.raft", model.runs.name), text });
        }
    }
}

/// Says whether a text was copied, or else what to do.
pub fn describe_copy(done: bool) -> &'static str {
    if done { phrase!("share.copied").text() } else { phrase!("share.browser_blocked").text() }
}

fn show_dialog(model: &mut Model, locks: Locks) {
    model.run.playback.pause(Pause::Share);
    let options = Options { locks, ..Options::default() };
    let of_lesson =
        model.lesson.is_staged() || model.shows_puzzles() || model.unmodified_scenario().is_some();
    let size = model.sharing.size;
    model.sharing = Sharing {
        here: notes::slide(model).count == 0 || model.lesson.is_staged(),
        is_assignment: !locks.is_empty(),
        of_lesson,
        size,
        options,
        ..Sharing::default()
    };
    model.screen.dialog = Some(Dialog::Share);
    model.runs.said.clear();
    update_link(model);
}

/// Returns the effect that copies the link, or with `frame` the HTML of an embed of that size.
fn copy(sharing: &Sharing, frame: Option<(u32, u32)>) -> Effect {
    Effect::CopyAddress { fragment: sharing.fragment.clone(), frame }
}

fn update_link(model: &mut Model) {
    let own = preview::link_to_share(model).filter(|_| model.sharing.of_lesson);
    let lesson = own.clone().and_then(Result::ok).or_else(|| model.lesson.link.as_ref().map(Goal::fragment));
    let lesson = model.puzzles.as_ref().map(|puzzles| puzzles.fragment()).or(lesson);
    let lesson = model.practice.as_ref().map(|round| round.fragment_to_share()).or(lesson);
    let lesson = lesson::homework::fragment(&model.lesson).or(lesson);
    let named = lesson.or_else(|| model.unmodified_scenario().map(|scenario| scenario.fragment()));
    let sharing = &mut model.sharing;
    if let Some(fragment) = named.filter(|_| sharing.of_lesson) {
        sharing.fragment = assignment::append_locks(&fragment, sharing.options.locks);
        sharing.other_branches = 0;
        sharing.waiting_commands = 0;
    } else {
        sharing.other_branches = model.run.branches.all.len().saturating_sub(1);
        let link = make_link(model);
        model.sharing.fragment = link.encode();
        model.sharing.waiting_commands = link.run.count_waiting();
    }
    model.sharing.refusal = own.map_or_else(|| check_size(&model.sharing.fragment).err(), Result::err);
    model.sharing.digest = (!model.sharing.of_lesson).then(|| digest(model));
    model.sharing.said.clear();
}

/// Returns the digest at the position where the link opens.
fn digest(model: &Model) -> (Digest, Moment) {
    let start = opening_moment(model);
    if model.sharing.here || model.run.now == model.run.latest && start == Moment::end_of(model.run.latest) {
        return (model.run.player.digest(), model.run.player.moment());
    }
    let mut player = model.run.player.clone();
    player.go_to(start);
    (player.digest(), player.moment())
}

/// Returns where a link opens unless it opens at this moment: at the first note, or else at the end.
fn opening_moment(model: &Model) -> Moment {
    model.run.player.recording().first_note().unwrap_or(Moment::end_of(model.run.latest))
}

/// Returns the run with the branches that the dialog shares.
fn capture_shared_run(model: &Model) -> SavedRun {
    let mut run = saved_run::capture(&model.run);
    if model.sharing.leaves_branches_out() {
        run.branches.clear();
    }
    run
}

fn make_link(model: &Model) -> Link {
    let mut run = capture_shared_run(model);
    let mut view = capture_view(model);
    if !model.sharing.here {
        run.open.now = opening_moment(model);
        view = View::default();
    }
    let name = notes::exist(model).then(|| model.runs.name.clone());
    Link { run, name, options: model.sharing.options, view }
}

/// Captures the current speed, caption and selection.
fn capture_view(model: &Model) -> View {
    View {
        seen: None,
        slowed: Some(SPEEDS[model.run.playback.stop]),
        told: model.run.caption.told.event.filter(|_| model.run.guide.shows_events).map(|event| event.0),
        selected: model.run.selection.and_then(highlight::format_attribute),
    }
}

/// Restores the view stored in a link, ignoring items that do not exist.
fn restore_view(model: &mut Model, view: &View) {
    view.slowed.into_iter().for_each(|slowdown| model.run.playback.choose_slowdown(slowdown));
    if let Some(event) = view.told {
        model.run.caption.show_event(EventId(event), model.run.player.events(), &model.run.frame);
    }
    let selected = view.selected.as_deref().and_then(|name| name.split_once('='));
    let selected =
        selected.and_then(|(attribute, value)| highlight::parse_attribute(model, attribute, value));
    if let Some(thing) = selected.filter(|thing| thing.exists(model)) {
        select(&mut model.run, &mut model.screen, Some(thing));
    }
}

/// Opens the run, script, scenario, lesson or real cluster in a fragment. On an error, shows a notice and keeps the current run.
pub fn open(model: &mut Model, fragment: &str) {
    open_route(model, Route::parse(fragment));
}

/// Opens a route's target, and adds its locks.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn open_route(model: &mut Model, route: Route) {
    let earlier_notice = model.notice.clone();
    if let Err(why) = open_target(model, route.target) {
        show_error(&mut model.runs, &mut model.notice, why);
    }
    // `lock` itself keeps the notice about a run from another version.
    let warning =
        model.notice.clone().filter(|_| model.notice != earlier_notice && !model.run.told_of_origin);
    model.unknown_lock = route.unknown_lock;
    assignment::lock(model, route.locks);
    if warning.is_some() {
        model.notice = warning;
    }
}

pub fn open_target(model: &mut Model, target: Target) -> Result<(), String> {
    match target {
        Target::Elsewhere | Target::Unknown => {}
        Target::Live => live::open(model),
        Target::LessonList => {
            model.go(Move::Home);
            lesson::update(model, LessonAction::Show);
        }
        Target::DailyChallenge => lesson::update(model, LessonAction::OpenDaily),
        Target::Verify(code) => lesson::update(model, LessonAction::ShowResults(code)),
        Target::Logs(table) => puzzles::open_table(model, &table),
        Target::Puzzle(number) => puzzles::open_puzzle(model, number),
        Target::Figure2(id) => screen::open_library(model, figure_2::find_shelf(&id)),
        Target::Round(source) => decide::open(model, source),
        Target::Scenario(id) => _ = scenario::open(model, &id),
        Target::Situation(_) if !assignment::admits(model, &OpenAction::New.into()) => {}
        Target::Situation(example) => _ = scenario::open_situation(model, example, &example.title()),
        Target::Lesson { link, homework } => lesson::homework::open_link(model, link, homework),
        Target::Plan { plan, step } => playing::present_plan(model, plan?, step),
        Target::OwnLesson { files, step } => preview::receive(model, files?, step)?,
        Target::Lecture(parcel) => {
            model.lecture.received = Some(parcel?);
            model.lecture.replacement = None;
            model.lecture.status.clear();
            screen::open_library(model, Shelf::Runs);
        }
        Target::Script { text, slowdown } => {
            open_script(model, script_link::record(&text, slowdown)?)?;
            subject::keep_comments(model, &text);
        }
        Target::Run(run) => open_link(model, *run.map_err(|why| why.to_string())?)?,
    }
    Ok(())
}

/// Opens a lesson that was handed out as a file.
pub fn open_own_lesson(model: &mut Model, files: Files) {
    if let Err(why) = preview::receive(model, files, None) {
        show_error(&mut model.runs, &mut model.notice, why.into());
    }
}

fn open_script(model: &mut Model, script: ScriptLink) -> Result<(), String> {
    let ScriptLink { recording, end, slowdown, warning } = script;
    let open = SavedBranch { now: Moment::default(), ..SavedBranch::new(recording, end, Origin::current()) };
    open_run(model, &open.into(), phrase!("share.script").text())?;
    // In a script, `remove` does only what it says.
    model.run.stage.queue.reopened_at = None;
    model.run.playback.slow_down_by_at_most(slowdown);
    model.run.playback.play();
    warning.into_iter().for_each(|why| show_error(&mut model.runs, &mut model.notice, why));
    Ok(())
}

fn open_link(model: &mut Model, Link { run, name, options, view }: Link) -> Result<(), String> {
    open_run(model, &run, name.as_deref().unwrap_or(phrase!("share.shared_run").text()))?;
    let has_notes = notes::exist(model);
    if has_notes {
        notes::show_as_story(model);
    }
    restore_view(model, &view);
    if options.playing {
        model.run.playback.play();
    }
    model.run.guide.shows_events = !options.playing && !has_notes && view.told.is_some();
    apply_options(model, options);
    Ok(())
}

/// Opens the run of a link, paused. On an error, the open run stays.
fn open_run(model: &mut Model, run: &SavedRun, name: &str) -> Result<(), String> {
    let describe = |why: String| phrase!("share.unplayable", why = why).to_string();
    run.open.recording.check_setup().map_err(describe)?;
    if !runs::open_free_play(model, NewPace::Usual) {
        return Err(model.runs.said.clone());
    }
    loading::open_saved_run(model, run).map_err(describe)?;
    model.runs.name = model.runs.unique_name(name);
    Ok(())
}

/// Works like [`reopen_after_reload`], for an address that has been parsed.
pub fn reopen_route(model: &mut Model, route: Route) {
    let Target::Run(Ok(run)) = &route.target else { return open_route(model, route) };
    apply_options(model, run.options);
    assignment::lock(model, route.locks);
}

fn apply_options(model: &mut Model, options: Options) {
    let screen = &mut model.screen;
    screen.embedded |= options.embedded;
    screen.set_presenting(screen.present || options.presenting);
    screen.has_strip |= options.embedded;
    screen.folded |= options.without_console;
    model.effects.push(Effect::Paint);
}

fn show_error(runs: &mut Runs, notice: &mut Option<Notice>, text: String) {
    // Also set the dialog's status, because a dialog may cover the notice.
    runs.said.clone_from(&text);
    *notice = Some(Notice { text, offer: None });
}
