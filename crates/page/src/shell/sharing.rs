//! Opens links, and the dialog that makes them.

use crate::features::figure_2;
use crate::features::inspector::highlight;
use crate::features::inspector::selection::select;
use crate::features::lecture::playing;
use crate::features::lessons::state::LessonAction;
use crate::features::lessons::subject;
use crate::features::puzzles;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::NewPace;
use crate::features::runs::loading;
use crate::features::script::link::{self, ScriptLink};
use crate::features::share::assignment::{show_locks, show_refusal};
use crate::features::share::dialog;
use crate::features::share::state::ShareAction;
use crate::features::story::notes;
use crate::features::write_the_rule;
use crate::lesson::course::Files;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::{Move, Story};
use crate::model::context::Context;
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::route::{Route, Target};
use crate::model::run::Run;
use crate::model::screen::{Dialog, Screen};
use crate::recording::link::locks::{Lock, Locks};
use crate::recording::link::{Link, Options, View};
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::recording::{Moment, Origin};
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::shell::{self, exercises, scenarios, settings};
use crate::sim::event::EventId;
use crate::timeline::playback::Pause;
use crate::words::language::{Slot, phrase};
use crate::words::with_gap;
use crate::written_rule::Rule;

/// Applies an action to the dialog *Share*.
pub fn update(model: &mut Model, action: ShareAction) {
    if matches!(action, ShareAction::Show | ShareAction::ShowWith(_) | ShareAction::Assign) {
        model.with_run(|run, _, _| run.timeline.playback_mut().pause(Pause::Share));
        model.place.screen.dialog = Some(Dialog::Share);
        model.place.screen.status.clear();
    }
    let mut sharing = model.place.screen.sharing.clone();
    model.effects.extend(dialog::update(&mut sharing, &model.page(), action));
    model.place.screen.sharing = sharing;
}

/// Restores the view stored in a link, ignoring items that do not exist.
fn restore_view(run: &mut Run, cx: &mut Context, view: &View) {
    view.slowed.into_iter().for_each(|slowdown| run.timeline.playback_mut().choose_slowdown(slowdown));
    run.chart.choose_range(view.range);
    if let Some(event) = view.told {
        run.timeline.describe_event(EventId(event));
    }
    let selected = view.selected.as_deref().and_then(|name| name.split_once('='));
    let selected = selected.and_then(|(attribute, value)| highlight::parse_attribute(run, attribute, value));
    if let Some(thing) = selected.filter(|thing| thing.exists(run)) {
        select(run, cx, Some(thing));
    }
}

/// Opens the run, script, scenario, lesson or real cluster in a fragment. On an error, shows a notice and keeps the current run.
pub fn open(model: &mut Model, fragment: &str) {
    open_route(model, Route::parse(fragment));
}

/// Opens a route's target, and adds its locks.
pub(crate) fn open_route(model: &mut Model, route: Route) {
    let earlier_notice = model.place.screen.notice.clone();
    if let Err(why) = open_target(model, route.target) {
        show_error(&mut model.place.screen, why);
    }
    // `lock` itself keeps the notice about a run from another version.
    let warning = model.place.screen.notice.clone().filter(|_| {
        model.place.screen.notice != earlier_notice
            && !model.activity().run().is_some_and(|run| run.warnings.has_warned_of_origin())
    });
    model.place.screen.unknown_lock = route.unknown_lock;
    lock(model, route.locks);
    if warning.is_some() {
        model.place.screen.notice = warning;
    }
}

pub fn open_target(model: &mut Model, target: Target) -> Result<(), String> {
    match target {
        Target::Elsewhere | Target::Unknown => {}
        Target::Live => shell::live::open(model),
        Target::LessonList => {
            model.go(Move::Home);
            shell::lessons::update(model, LessonAction::Show);
        }
        Target::DailyChallenge => shell::lessons::update(model, LessonAction::OpenDaily),
        Target::Verify(code) => {
            shell::lessons::update_marks(model, code.map_or(MarksAction::Show(None), MarksAction::AddCode))
        }
        Target::Logs(table) => exercises::open_table(model, puzzles::read_address(&table)),
        Target::Puzzle(number) => {
            exercises::open_table(model, puzzles::practise(number.unwrap_or(1)));
            if number.is_none() {
                model.place.screen.notice =
                    Some(Notice { text: phrase!("puzzle.no_number").to_string(), offer: None });
            }
        }
        Target::Figure2(id) => settings::open_library(model, figure_2::find_library_tab(&id)),
        Target::Round(source) => exercises::open_round(model, source),
        Target::Rule(rule, text) => {
            let unknown =
                || phrase!("written.unknown", rules = Slot::list(Rule::ALL.map(Rule::id))).to_string();
            let rule = rule.ok_or_else(unknown)?;
            model.with_context(|cx| write_the_rule::open(cx, rule, text.as_deref()));
        }
        Target::Scenario(id) => _ = scenarios::open(model, &id),
        Target::Situation(_) if !admits(model, &OpenAction::New.into()) => {}
        Target::Situation(example) => {
            _ = scenarios::open_story(model, Story::Situation(example), example.script, &example.title())
        }
        Target::Lesson { link, homework } => shell::lessons::open(model, link, Some(homework)),
        Target::Plan { plan, step } => shell::lecture::go(model, playing::find_in_plan(plan?, step)),
        Target::OwnLesson { files, step } => drafts::receive(model, files?, step, false)?,
        Target::Lecture(parcel) => {
            model.place.lecture.receive(parcel?);
            settings::open_library(model, LibraryTab::Runs);
        }
        Target::Script { text, slowdown } => {
            open_script(model, link::record(&text, slowdown)?)?;
            model.with_run(|run, _, _| subject::keep_comments(&mut run.branches, &text));
        }
        Target::Run(run) => open_link(model, *run.map_err(|why| why.to_string())?)?,
    }
    Ok(())
}

/// Opens the Markdown file of a lesson or a challenge.
pub(crate) fn open_own_lesson(model: &mut Model, files: Files) {
    if let Err(why) = drafts::receive(model, files, None, true) {
        show_error(&mut model.place.screen, why.into());
    }
}

fn open_script(model: &mut Model, script: ScriptLink) -> Result<(), String> {
    let ScriptLink { recording, end, slowdown, warning } = script;
    let open = SavedBranch { now: Moment::default(), ..SavedBranch::new(recording, end, Origin::current()) };
    open_run(model, &open.into(), phrase!("share.script").text())?;
    // In a script, `remove` does only what it says.
    model.with_run(|run, _, _| {
        run.commands.keep_removed_servers_on();
        run.timeline.playback_mut().slow_down_by_at_most(slowdown);
        run.timeline.playback_mut().play();
    });
    warning.into_iter().for_each(|why| show_error(&mut model.place.screen, why));
    Ok(())
}

fn open_link(model: &mut Model, Link { run, name, options, view }: Link) -> Result<(), String> {
    open_run(model, &run, name.as_deref().unwrap_or(phrase!("share.shared_run").text()))?;
    model.with_run(|run, role, cx| {
        let has_notes = notes::exist(run);
        if has_notes {
            notes::show_as_story(run, role, cx);
        }
        restore_view(run, cx, &view);
        if options.playing {
            run.timeline.playback_mut().play();
        }
        run.timeline.set_shows_event(!options.playing && !has_notes && view.told.is_some());
    });
    apply_options(model, options);
    Ok(())
}

/// Opens the run of a link, paused. On an error, the open run stays.
fn open_run(model: &mut Model, saved: &SavedRun, name: &str) -> Result<(), String> {
    let describe = |why: String| phrase!("share.unplayable", why = why).to_string();
    saved.open.recording.check_setup().map_err(describe)?;
    if !shell::runs::open_free_play(model, NewPace::Usual) {
        return Err(model.place.screen.status.clone());
    }
    model
        .try_with_run(|run, role, cx| loading::open_saved_run(run, role, cx, saved))
        .transpose()
        .map_err(describe)?;
    model.with_run(|run, _, cx| run.name = cx.visitor.saved_runs.unique_name(name));
    Ok(())
}

/// Works like [`reopen_after_reload`], for an address that has been parsed.
pub(crate) fn reopen_route(model: &mut Model, route: Route) {
    let Target::Run(Ok(run)) = &route.target else { return open_route(model, route) };
    apply_options(model, run.options);
    lock(model, route.locks);
}

fn apply_options(model: &mut Model, options: Options) {
    model.surface.is_embedded |= options.embedded;
    model.set_presenting(model.surface.is_presenting || options.presenting);
    model.surface.has_strip |= options.embedded;
    model.place.screen.folded |= options.without_console;
    model.effects.push(Effect::Paint);
}

fn show_error(screen: &mut Screen, text: String) {
    // Also set the dialog's status, because a dialog may cover the notice.
    screen.status.clone_from(&text);
    screen.notice = Some(Notice { text, offer: None });
}

/// Adds locks and announces them. Locks last until a reload, so a link inside a lesson cannot remove them.
pub fn lock(model: &mut Model, locks: Locks) {
    model.visitor.locks =
        Lock::ALL.into_iter().filter(|lock| locks.has(*lock)).fold(model.visitor.locks, Locks::with);
    if !locks.is_empty() {
        let origin =
            model.place.screen.notice.take().filter(|_| {
                model.place.activity.run().is_some_and(|run| run.warnings.has_warned_of_origin())
            });
        model.with_context(show_locks);
        if let (Some(notice), Some(origin)) = (&mut model.place.screen.notice, origin) {
            notice.text = with_gap(&origin.text) + &notice.text;
        }
    }
}

/// Returns whether an action is allowed, and shows why if it isn't. It is for a link, which opens its target by itself.
pub(crate) fn admits(model: &mut Model, action: &Action) -> bool {
    let resolved = model.page().policy().resolve(action);
    resolved.map_err(|refusal| show_refusal(&mut model.place.screen.notice, refusal)).is_ok()
}
