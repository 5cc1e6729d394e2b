//! Describes the open place as a bookmark, and opens a place from its bookmark.

use std::mem::take;
use std::rc::Rc;

use crate::activities::live::tracking;
use crate::activities::{lesson, puzzles, story};
use crate::examples::scenarios::Scenario;
use crate::first_screen::stage::log_editor;
use crate::model::Model;
use crate::model::activity::{Activity, Story};
use crate::model::branches::BranchAction;
use crate::model::figure_2;
use crate::model::layout::{Shelf, Tool};
use crate::model::panes::Pane;
use crate::model::runs::{TextHash, hash_text};
use crate::model::script_runner::{Cases, ScriptRunner};
use crate::model::time::playback::Pause;
use crate::model::visit::{Place, Visit};
use crate::raft::Time;
use crate::recording::{Moment, Player, Recording};
use crate::run::autosave;
use crate::run::branches;
use crate::run::notes::open_story;
use crate::run::{compare_runs, loading, saved_run};
use crate::shell::visit::{address, named_run};
use crate::stored::bookmark::{Bookmark, Kind, PlayheadBookmark, ScriptBookmark, ViewBookmark};
use crate::story::turning::stops::moment_of;
use crate::time::notes;
use crate::tools::history;
use crate::tools::scenario::find_situation;
use crate::tools::sharing;

/// Describes the open place. The bookmark still has the text of a saved run, for [`named_run::take_text`].
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn write(model: &Model) -> Bookmark {
    let here = &model.visit.here;
    if let Some(pending) = &here.pending {
        return Bookmark { id: here.id, came_from: here.came_from, ..(**pending).clone() };
    }
    let has_run = match here.activity {
        Activity::FreePlay | Activity::Story(_) => true,
        Activity::Course => lesson::bookmark::has_own_run(model),
        Activity::Puzzles | Activity::Decide => false,
        Activity::Live => !model.run.branches.all.is_empty(),
    };
    let is_in_real_past = here.activity == Activity::Live
        && model.run.player.recording().is_real()
        && !model.run.tracks_real_time();
    let results = model.lesson.results.as_ref();
    let Moment { at, after } = model.run.moment();
    Bookmark {
        id: here.id,
        came_from: here.came_from,
        kind: describe(here.activity),
        address: address::of_place(model),
        link: here.link.clone(),
        is_in_lecture: model.lecture.is_on(),
        lecture: model.lecture.cursor.clone().map(Into::into),
        is_presenting: model.screen.present,
        is_covered: address::count_covers(model) > 0,
        figure_2: figure_2::find_open_row(model.screen.shelf()).map(String::from),
        run_name: model.runs.name.clone(),
        run: has_run.then(|| saved_run::write(&model.run)),
        is_saved: has_run && autosave::needs_saving(model),
        is_claimed: model.visit.is_claimed(&model.runs.name),
        seen: model.runs.seen,
        playhead: Some(PlayheadBookmark {
            branch: model.run.branches.open,
            at,
            after,
            latest: model.run.latest,
        }),
        has_only_auto_write: model.run.guide.has_only_auto_write,
        waiting: Vec::new(),
        typed: model.field.input.clone(),
        script: model.run.script.as_deref().map(write_script),
        step: lesson::bookmark::write(model),
        puzzle: model.puzzles.as_ref().map(|open| open.bookmark(model.lesson.at.step)),
        round: model.practice.as_ref().map(|round| round.state.clone().into()),
        comparison: model.comparison_shown().map(compare_runs::bookmark::write),
        result_codes: results.map(|results| results.text.clone()),
        marked_homework: results.map(|results| results.homework.clone()).unwrap_or_default(),
        student_columns: results.and_then(|results| results.student_columns.clone()),
        shows_result_codes: model.screen.shelf() == Some(Shelf::Teaching),
        real_past: is_in_real_past
            .then(|| (model.run.player.time_and_event_count(), hash_setup(&model.run.player))),
        view: Some(write_view(model)),
    }
}

/// Identifies a recording of real servers. They begin a new one from time to time, with another set-up.
fn hash_setup(player: &Player) -> TextHash {
    let beginning = Recording { setup: player.recording().setup.clone(), ..Recording::default() };
    hash_text(&beginning.to_script(Time(0)))
}

fn describe(activity: Activity) -> Kind {
    match activity {
        Activity::FreePlay => Kind::FreePlay,
        Activity::Story(Story::Scenario(scenario)) => Kind::Scenario(scenario.id.into()),
        Activity::Story(Story::Situation(example)) => Kind::Situation(example.id.into()),
        Activity::Story(Story::Demo) => Kind::Demo,
        Activity::Course => Kind::Course,
        Activity::Puzzles => Kind::Puzzles,
        Activity::Decide => Kind::Decide,
        Activity::Story(Story::Mistake(number)) => Kind::Mistake(number),
        Activity::Story(Story::Solution) => Kind::Solution,
        Activity::Live => Kind::Live,
    }
}

/// Returns the activity of a bookmark. A scenario or situation that this release lacks is played as a demo.
fn find_activity(kind: &Kind) -> Activity {
    match kind {
        Kind::FreePlay => Activity::FreePlay,
        Kind::Scenario(id) => Activity::Story(Scenario::find_by_id(id).map_or(Story::Demo, Story::Scenario)),
        Kind::Situation(title) => {
            Activity::Story(find_situation(title).map_or(Story::Demo, Story::Situation))
        }
        Kind::Demo => Activity::Story(Story::Demo),
        Kind::Course => Activity::Course,
        Kind::Puzzles => Activity::Puzzles,
        Kind::Decide => Activity::Decide,
        Kind::Mistake(number) => Activity::Story(Story::Mistake(*number)),
        Kind::Solution => Activity::Story(Story::Solution),
        Kind::Live => Activity::Live,
    }
}

fn write_script(script: &ScriptRunner) -> ScriptBookmark {
    ScriptBookmark {
        lines: script.lines.to_vec(),
        done: script.said,
        failed: script.failed.clone(),
        cases: script.cases.as_ref().map(|(cases, open)| (cases.names.clone(), cases.text.clone(), *open)),
    }
}

fn write_view(model: &Model) -> ViewBookmark {
    let stop = model.run.segment.as_ref().filter(|_| story::is_under_way(model)).map(|segment| segment.end);
    let sentence = match stop {
        Some(_) => model.run.guide.upcoming_sentence.clone(),
        None => model.run.guide.shows_events.then(|| model.run.caption.told.text.clone()),
    };
    ViewBookmark {
        tool: model.screen.tool().map(|tool| tool.id().into()),
        inside: model.run.inside.server,
        edited_logs: model.run.stage.log_editor.as_ref().map(|editor| editor.text.clone()),
        guesses_first: model.run.inside.guesses_first,
        has_history: model.screen.open.has(Pane::History),
        prefers_logs: model.screen.prefers_logs,
        speed: model.run.playback.stop,
        is_playing: model.run.playback.plays_without_panels() && stop.is_none(),
        is_pause_chosen: model.run.playback.is_pause_chosen() || stop.is_some(),
        stop,
        sentence,
    }
}

/// Opens a bookmark in a blank model. A lesson or the past of real servers has to load first, and [`finish`] then does
/// the rest.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn open(model: &mut Model, bookmark: &Rc<Bookmark>) {
    let is_opened_by_address = matches!(bookmark.kind, Kind::Course | Kind::Puzzles) || !bookmark.has_run();
    let activity = match is_opened_by_address {
        true => open_address(model, bookmark),
        false => find_activity(&bookmark.kind),
    };
    model.lecture.cursor = bookmark.lecture.clone().map(Into::into).or(model.lecture.cursor.take());
    let Bookmark { id, came_from, .. } = **bookmark;
    model.visit.here = Place { id, activity, came_from, link: bookmark.link.clone(), ..Place::default() };
    if activity == Activity::Course {
        model.visit.here.pending = Some(bookmark.clone());
    } else if !is_opened_by_address {
        open_run(model, bookmark);
        restore_screen(model, bookmark);
    } else if activity == Activity::Live {
        bookmark.view.iter().for_each(|view| restore_tools(model, view));
        model.visit.here.pending = bookmark.real_past.map(|_| bookmark.clone());
    }
    if let Some(codes) = bookmark.result_codes.clone() {
        lesson::results::read(
            model,
            codes,
            bookmark.marked_homework.clone(),
            bookmark.student_columns.clone(),
        );
    }
    if bookmark.shows_result_codes && model.lesson.results.is_some() && activity != Activity::Course {
        lesson::results::show(model, None);
    }
}

/// Opens the bookmark's address as a link would, and returns the activity. The places that this makes are dropped.
fn open_address(model: &mut Model, bookmark: &Bookmark) -> Activity {
    let visit = take(&mut model.visit);
    sharing::open(model, &bookmark.address);
    bookmark.puzzle.iter().for_each(|puzzle| puzzles::restore(model, puzzle));
    if let Some((round, state)) = model.practice.as_mut().map(Rc::make_mut).zip(bookmark.round.clone()) {
        round.state = state.into();
        round.sync(&model.lesson);
    }
    let Visit { here, .. } = std::mem::replace(&mut model.visit, visit);
    here.activity
}

fn open_run(model: &mut Model, bookmark: &Bookmark) {
    let Some(text) = named_run::find_text(model, bookmark) else { return };
    let has_opened = saved_run::read(&text).is_ok_and(|mut run| {
        let branch = bookmark.playhead.map_or(run.open_id(), |playhead| playhead.branch);
        saved_run::unsent::restore(&mut run, branch, &bookmark.waiting);
        loading::open_saved_run(model, &run).is_ok()
    });
    if !has_opened {
        // The stored text is damaged, so the fresh cluster stays.
        model.visit.here.activity = Activity::FreePlay;
        model.runs.name = model.runs.new_name();
        return;
    }
    model.runs.name.clone_from(&bookmark.run_name);
    model.runs.seen = bookmark.seen;
    if bookmark.is_claimed {
        model.visit.claim_run(&bookmark.run_name);
    }
    if bookmark.is_saved {
        restore_playhead(model, bookmark);
    }
    if notes::are_told(model) {
        notes::show_as_story(model);
    }
    model.run.guide.has_only_auto_write = bookmark.has_only_auto_write;
    model.run.script = bookmark.script.clone().map(|script| {
        let said = script.done.min(script.lines.len());
        let cases = script.cases.filter(|(names, _, open)| *open < names.len());
        let cases = cases.map(|(names, text, open)| (Rc::new(Cases { names, text }), open));
        let fresh = ScriptRunner::of(model.run.player.recording().setup.clone(), script.lines);
        Rc::new(ScriptRunner { said, failed: script.failed, cases, ..fresh })
    });
}

/// Goes to the place's own branch and moment, because another place or tab may have saved the run elsewhere.
fn restore_playhead(model: &mut Model, bookmark: &Bookmark) {
    if let Some(PlayheadBookmark { branch, at, after, latest }) = bookmark.playhead {
        branches::change(model, BranchAction::Open(branch));
        let now = Moment { at, after };
        let latest = latest.max(model.run.latest);
        if (now, latest) != (model.run.moment(), model.run.latest) {
            model.run.restore(now, latest);
            model.run.sync();
        }
    } else {
        open_story(model);
    }
    model.run.branches.clear_undo_stack();
}

/// Returns to the stop of a bookmark once its lesson, or the recording of the real servers, has loaded.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn finish(model: &mut Model) {
    if model.activity() != Activity::Course {
        return return_to_real_past(model);
    }
    let is_loaded = model.lesson.is_staged() && lesson::steps::pending_file(&model.lesson).is_none();
    let Some(bookmark) = model.visit.here.pending.take_if(|_| is_loaded) else { return };
    let bookmark = named_run::catch_up(model, bookmark);
    let fragment = model.lesson.link.as_ref().map(|link| link.fragment());
    let Some(step) = bookmark.step.as_ref().filter(|step| Some(&step.fragment) == fragment.as_ref()) else {
        return;
    };
    lesson::bookmark::restore(model, step);
    if step.is_away && bookmark.is_saved {
        open_run(model, &bookmark);
        // The storage may have refused this "what if" before the reload.
        autosave::schedule_save(model);
    } else if let Some(text) = named_run::find_text(model, &bookmark) {
        lesson::bookmark::restore_attempt(model, &text);
    }
    if let Some((shows, end)) = step.effect.filter(|_| model.run.goal.is_none()) {
        lesson::consequence::resume(&mut model.run, shows.into(), end);
    }
    // The step chooses its picture first, so that the visitor's choice wins.
    lesson::sync::sync_step(model);
    history::sync(model, None);
    restore_screen(model, &bookmark);
}

/// Goes back to the moment at which the real servers were left. If their recording no longer has that moment, or the
/// visitor has done something else meanwhile, the present stays.
fn return_to_real_past(model: &mut Model) {
    let is_loading = model.run.tracks_real_time() && !model.is_live();
    let Some(bookmark) = model.visit.here.pending.take_if(|_| !is_loading) else { return };
    let (Some((position, setup)), Some(view)) = (bookmark.real_past, &bookmark.view) else { return };
    if model.is_live() && position.0 <= model.run.latest && setup == hash_setup(&model.run.player) {
        model.run.go_to_event(moment_of(position));
        restore_view(model, view);
        tracking::sync(model);
    }
}

fn restore_screen(model: &mut Model, bookmark: &Bookmark) {
    // The visitor may have typed while the place was loading.
    if model.field.input.is_empty() {
        Rc::make_mut(&mut model.field).type_in(bookmark.typed.clone());
    }
    if let Some(view) = &bookmark.view {
        restore_view(model, view);
    }
    if let Some(comparison) = &bookmark.comparison {
        compare_runs::bookmark::restore(model, comparison);
    }
}

fn restore_view(model: &mut Model, view: &ViewBookmark) {
    // The tools come first, because the stop that *Next* was playing to may open or close one.
    restore_tools(model, view);
    let here = model.run.player.time_and_event_count();
    match view.stop {
        _ if model.run.goal.is_some() => {}
        Some(stop) => model.navigator().arrive(stop, view.sentence.clone()),
        None if view.sentence.is_some() => model.run.go_to_stop(here, view.sentence.clone()),
        None => {}
    }
    model.run.playback.choose_speed(view.speed);
    model.run.playback.play();
    if !view.is_playing {
        model.run.playback.pause(if view.is_pause_chosen { Pause::Chosen } else { Pause::Waiting });
    }
}

fn restore_tools(model: &mut Model, view: &ViewBookmark) {
    match Tool::ALL.into_iter().find(|tool| Some(tool.id()) == view.tool.as_deref()) {
        Some(Tool::Editor) => log_editor::reopen(model, view.edited_logs.clone()),
        Some(tool) => model.screen.open_tool(tool),
        None => model.screen.close_tool(),
    }
    model.run.inside.server = view.inside;
    model.run.inside.guesses_first = view.guesses_first;
    model.screen.open.set(Pane::History, view.has_history);
    model.screen.prefers_logs = view.prefers_logs;
}
