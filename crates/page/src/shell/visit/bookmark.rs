//! Describes the open place as a bookmark, and opens a place from its bookmark.

use std::mem::take;
use std::rc::Rc;

use crate::examples::scenarios::Scenario;
use crate::features::branches;
use crate::features::branches::notes::open_story;
use crate::features::branches::state::BranchAction;
use crate::features::commands::console::pasting;
use crate::features::compare;
use crate::features::figure_2;
use crate::features::history;
use crate::features::inside::state::Inside;
use crate::features::lessons::course::review;
use crate::features::log_editor;
use crate::features::result_codes;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::loading;
use crate::features::runs::state::{TextHash, hash_text};
use crate::features::runs::{autosave, saved_run};
use crate::features::script::state::{Cases, ScriptRunner};
use crate::features::story::notes;
use crate::features::story::situations::find_situation;
use crate::features::story::{self, Navigator};
use crate::features::{lessons, puzzles};
use crate::figures::clients::TimeRange;
use crate::model::activity::{Role, Story};
use crate::model::context::Context;
use crate::model::layout::{LibraryTab, Tool};
use crate::model::page::{ActivityRef, Page, RunPage};
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::visit::PlaceInfo;
use crate::raft::Time;
use crate::recording::{Moment, Player, Recording};
use crate::shell::model::Model;
use crate::shell::visit::{address, named_run};
use crate::shell::{self, saving, sharing};
use crate::stored::bookmark::{Bookmark, Kind, PlayheadBookmark, ScriptBookmark, ViewBookmark};
use crate::story::turning::stops::moment_of;
use crate::timeline::playback::Pause;

/// Describes the open place. The bookmark still has the text of a saved run, for [`named_run::take_text`].
pub(super) fn write(page: &Page) -> Bookmark {
    let here = &page.visit.here;
    if let Some(pending) = &here.pending {
        return Bookmark { id: here.id, came_from: here.came_from, ..(**pending).clone() };
    }
    let bookmark = Bookmark {
        id: here.id,
        came_from: here.came_from,
        kind: describe(page.activity),
        address: find_whole_address(page),
        link: here.link.clone(),
        is_in_lecture: page.lecture.is_on(),
        lecture: page.lecture.cursor().cloned().map(Into::into),
        is_presenting: page.surface.is_presenting,
        is_covered: address::count_covers(page) > 0,
        figure_2: figure_2::find_open_row(page.screen.library_tab()).map(String::from),
        typed: page.screen.field.input.clone(),
        puzzle: page.puzzles().map(|open| open.bookmark(page.lesson().map_or(0, |lesson| lesson.at().step))),
        round: page.practice().map(|round| round.state().clone().into()),
        run_of_rule: page.rule_sheet().and_then(|sheet| sheet.watched()),
        shows_result_codes: page.screen.library_tab() == Some(LibraryTab::Teaching),
        ..Bookmark::default()
    };
    match page.with_run() {
        Some(page) => add_run(bookmark, &page),
        None => bookmark,
    }
}

/// Returns the place's address, with the speaker's notes that the address bar leaves out.
fn find_whole_address(page: &Page) -> String {
    let address = address::of_place(page);
    let Some(drafts) = &page.services.drafts else { return address };
    match drafts.received_link().and_then(|link| address.strip_prefix(link)) {
        Some(rest) => format!("{}{rest}", drafts.whole_link()),
        None => address,
    }
}

/// Adds what a bookmark says about the run.
fn add_run(bookmark: Bookmark, page: &RunPage) -> Bookmark {
    let run = page.run;
    let has_run = match page.role {
        Role::FreePlay | Role::Story(_) => true,
        Role::Lesson(open) => lessons::bookmark::has_own_run(open, run),
        Role::Live => !run.branches.all.is_empty(),
    };
    let is_in_real_past = matches!(page.role, Role::Live)
        && run.timeline.player().recording().is_real()
        && !run.timeline.tracks_real_time();
    let Moment { at, after } = run.timeline.reopening_moment();
    Bookmark {
        pending_lines: run.commands.list_pending_lines(&run.timeline),
        run_name: run.name.clone(),
        run: has_run.then(|| saved_run::write(run)),
        is_saved: has_run && autosave::needs_saving(page),
        is_claimed: page.visit.is_claimed(&run.name),
        seen: run.seen,
        playhead: Some(PlayheadBookmark {
            branch: run.branches.open,
            at,
            after,
            latest: run.timeline.latest().max(at),
        }),
        has_only_auto_write: run.guide.has_only_auto_write(),
        script: run.script.as_deref().map(write_script),
        step: page.lesson().map(|open| lessons::bookmark::write(open, run)),
        comparison: page.comparison_shown().map(compare::bookmark::write),
        real_past: is_in_real_past
            .then(|| (run.timeline.player().time_and_event_count(), hash_setup(run.timeline.player()))),
        view: Some(write_view(page)),
        ..bookmark
    }
}

/// Identifies a recording of real servers. They begin a new one from time to time, with another set-up.
fn hash_setup(player: &Player) -> TextHash {
    let beginning = Recording { setup: player.recording().setup.clone(), ..Recording::default() };
    hash_text(&beginning.to_script(Time(0)))
}

pub(super) fn describe(activity: ActivityRef) -> Kind {
    let role = match activity {
        ActivityRef::Run(_, role) => role,
        ActivityRef::Loading(_) => return Kind::Course,
        ActivityRef::Connecting => return Kind::Live,
        ActivityRef::Puzzle(_) => return Kind::Puzzles,
        ActivityRef::Practice(_) => return Kind::Decide,
        ActivityRef::Rule(_) => return Kind::WrittenRule,
    };
    match role {
        Role::FreePlay => Kind::FreePlay,
        Role::Story(Story::Scenario(scenario)) => Kind::Scenario(scenario.id.into()),
        Role::Story(Story::Situation(example)) => Kind::Situation(example.id.into()),
        Role::Story(Story::Demo) => Kind::Demo,
        Role::Story(Story::Mistake(number)) => Kind::Mistake(*number),
        Role::Story(Story::Solution) => Kind::Solution,
        Role::Lesson(_) => Kind::Course,
        Role::Live => Kind::Live,
    }
}

/// Returns the role of a bookmark's run; `None` if only the address can open the activity. A scenario or situation that
/// this release lacks is played as a demo.
fn find_role(kind: &Kind) -> Option<Role> {
    Some(match kind {
        Kind::FreePlay => Role::FreePlay,
        Kind::Scenario(id) => Role::Story(Scenario::find_by_id(id).map_or(Story::Demo, Story::Scenario)),
        Kind::Situation(title) => Role::Story(find_situation(title).map_or(Story::Demo, Story::Situation)),
        Kind::Demo => Role::Story(Story::Demo),
        Kind::Mistake(number) => Role::Story(Story::Mistake(*number)),
        Kind::Solution => Role::Story(Story::Solution),
        Kind::Live => Role::Live,
        Kind::Course | Kind::Puzzles | Kind::Decide | Kind::WrittenRule => return None,
    })
}

fn write_script(script: &ScriptRunner) -> ScriptBookmark {
    ScriptBookmark {
        lines: script.lines.to_vec(),
        done: script.lines_run,
        failed: script.failed.clone(),
        cases: script.cases.as_ref().map(|(cases, open)| (cases.names.clone(), cases.text.clone(), *open)),
    }
}

fn write_view(page: &RunPage) -> ViewBookmark {
    let stop =
        page.run.timeline.segment().filter(|_| story::is_under_way(page.run)).map(|segment| segment.end);
    let sentence = match stop {
        Some(_) => page.run.guide.upcoming_sentence.clone(),
        None => page.run.timeline.shows_event().then(|| page.run.timeline.caption().told.text.clone()),
    };
    ViewBookmark {
        tool: page.screen.tool().map(|tool| tool.id().into()),
        inside: page.run.inside.server(),
        edited_logs: page.run.log_editor.as_ref().map(|editor| editor.text().into()),
        guesses_first: page.run.inside.guesses_first(),
        has_history: page.screen.open.has(Pane::History),
        has_chart: page.screen.open.has(Pane::Chart),
        range: page.run.chart.range().map(|range| (range.from, range.to)),
        prefers_logs: page.screen.prefers_logs,
        speed: page.run.timeline.playback().stop,
        is_playing: page.run.timeline.playback().plays_without_panels() && stop.is_none(),
        is_pause_chosen: page.run.timeline.playback().is_pause_chosen() || stop.is_some(),
        stop,
        sentence,
    }
}

/// Opens a bookmark in a fresh place. A lesson or the past of real servers has to load first, and [`finish`] then does
/// the rest.
pub(super) fn open(model: &mut Model, bookmark: &Rc<Bookmark>) {
    let stored_role = find_role(&bookmark.kind).filter(|_| bookmark.has_run());
    match stored_role.clone() {
        Some(stored) => model.with_run(|_, role, _| *role = stored),
        None => open_address(model, bookmark),
    }
    if let Some(cursor) = bookmark.lecture.clone() {
        model.place.lecture.set_cursor(Some(cursor.into()));
    }
    let Bookmark { id, came_from, .. } = **bookmark;
    model.visit.here = PlaceInfo { id, came_from, link: bookmark.link.clone(), ..PlaceInfo::default() };
    let is_lesson = model.page().lesson().is_some();
    if is_lesson {
        model.visit.here.pending = Some(bookmark.clone());
        if let Some(variant) = bookmark.step.as_ref().and_then(|step| step.review_variant)
            && model.place.activity.lesson_mut().is_some_and(|open| review::expect(open, variant))
        {
            model.with_course(review::load_missed);
        }
    } else if stored_role.is_some() {
        open_run(model, bookmark);
        model.with_run(|run, role, cx| restore_screen(run, role, cx, bookmark));
    } else if model.activity().is_connecting() {
        model.visit.here.pending = Some(bookmark.clone());
    }
    if let Some(text) = &bookmark.result_codes {
        model.with_marking(|marking, cx| result_codes::restore_from_bookmark(marking, cx, text, bookmark));
    }
    if bookmark.shows_result_codes && model.visitor.marking.results().is_some() && !is_lesson {
        shell::lessons::update_marks(model, MarksAction::Show(None));
    }
}

/// Opens the bookmark's address as a link would. The places that this makes are dropped.
fn open_address(model: &mut Model, bookmark: &Bookmark) {
    let visit = take(&mut model.visit);
    sharing::open(model, &bookmark.address);
    if let Some(puzzle) = &bookmark.puzzle {
        model.with_puzzle(|open, cx| puzzles::restore(open, cx, puzzle));
    }
    if let Some(state) = bookmark.round.clone() {
        model.with_round(|round, cx| {
            round.restore(state.into(), &cx.visitor.course);
        });
    }
    model.visit = visit;
}

fn open_run(model: &mut Model, bookmark: &Bookmark) {
    let Some(text) = named_run::find_text(&model.page(), bookmark) else { return };
    let has_opened = model.try_with_run(|run, role, cx| restore_run(run, role, cx, bookmark, &text));
    if has_opened == Some(true) && bookmark.is_claimed {
        model.visit.claim_run(&bookmark.run_name);
    }
}

/// Replaces the run with the one in `text`. Returns `false` if that text is damaged, and the fresh cluster then stays.
fn restore_run(run: &mut Run, role: &mut Role, cx: &mut Context, bookmark: &Bookmark, text: &str) -> bool {
    let has_opened = saved_run::read(text).is_ok_and(|mut saved| {
        let branch = bookmark.playhead.map_or(saved.open_id(), |playhead| playhead.branch);
        saved_run::unsent::restore(&mut saved, branch, &bookmark.waiting);
        loading::open_saved_run(run, role, cx, &saved).is_ok()
    });
    if !has_opened {
        *role = Role::FreePlay;
        run.name = cx.visitor.saved_runs.new_name(None);
        return false;
    }
    run.name.clone_from(&bookmark.run_name);
    run.seen = bookmark.seen;
    if bookmark.is_saved {
        restore_playhead(run, role, cx, bookmark);
    }
    if notes::are_told(&cx.page(run, role)) {
        notes::show_as_story(run, role, cx);
    }
    run.guide.restore_auto_write(bookmark.has_only_auto_write);
    run.script = bookmark.script.clone().map(|script| {
        let lines_run = script.done.min(script.lines.len());
        let cases = script.cases.filter(|(names, _, open)| *open < names.len());
        let cases = cases.map(|(names, text, open)| (Rc::new(Cases { names, text }), open));
        let fresh = ScriptRunner::of(run.timeline.player().recording().setup.clone(), script.lines);
        Rc::new(ScriptRunner { lines_run, failed: script.failed, cases, ..fresh })
    });
    true
}

/// Goes to the place's own branch and moment, because another place or tab may have saved the run elsewhere.
fn restore_playhead(run: &mut Run, role: &Role, cx: &mut Context, bookmark: &Bookmark) {
    if let Some(PlayheadBookmark { branch, at, after, latest }) = bookmark.playhead {
        branches::change(run, role, cx, BranchAction::Open(branch));
        let now = Moment { at, after };
        let latest = latest.max(run.timeline.latest());
        if (now, latest) != (run.timeline.reopening_moment(), run.timeline.latest()) {
            run.timeline.restore(now, latest);
        }
    } else {
        open_story(run, role, cx);
    }
    run.branches.clear_undo_stack();
}

/// Returns to the stop of a bookmark once its lesson, or the recording of the real servers, has loaded.
pub(super) fn finish(model: &mut Model) {
    if model.page().lesson().is_none() {
        return return_to_real_past(model);
    }
    let is_loaded = model.page().is_staged()
        && model.page().lesson().is_some_and(|open| lessons::steps::pending_file(open).is_none());
    let Some(bookmark) = model.visit.here.pending.take_if(|_| is_loaded) else { return };
    let bookmark = named_run::catch_up(&model.page(), bookmark);
    let fragment = model.page().lesson().map(|lesson| lesson.link()).map(|link| link.fragment());
    let Some(step) = bookmark.step.as_ref().filter(|step| Some(&step.fragment) == fragment.as_ref()) else {
        return;
    };
    if let Some(open) = model.page().lesson().cloned() {
        review::resume(&mut model.visitor.course, &open);
    }
    model.with_lesson(|lesson_state, run, cx| lessons::bookmark::restore(lesson_state, run, cx, step));
    if step.is_away && bookmark.is_saved {
        open_run(model, &bookmark);
        // The storage may have refused this "what if" before the reload.
        saving::schedule_save(model);
    } else if let Some(text) = named_run::find_text(&model.page(), &bookmark) {
        model.with_run(|run, role, cx| _ = lessons::bookmark::restore_attempt(run, role, cx, &text));
    }
    model.with_run(|run, role, cx| {
        if let Some((shows, end)) = step.effect.filter(|_| run.timeline.seek_goal().is_none()) {
            lessons::consequence::resume(&mut run.timeline, shows.into(), end);
        }
        // The step chooses its picture first, so that the visitor's choice wins.
        lessons::sync::sync_step(run, role, cx);
        history::sync(run, role, cx, None);
        restore_screen(run, role, cx, &bookmark);
    });
}

/// Restores the tools, and goes back to the moment at which the real servers were left. If their recording no longer has that
/// moment, the present stays.
fn return_to_real_past(model: &mut Model) {
    let Some(run) = model.place.activity.run_mut() else { return };
    let Some(bookmark) = model.visit.here.pending.take() else { return };
    let Some(view) = &bookmark.view else { return };
    match bookmark.real_past {
        Some((position, setup))
            if position.0 <= run.timeline.latest() && setup == hash_setup(run.timeline.player()) =>
        {
            run.timeline.go_to_event(moment_of(position));
            model.with_run(|run, role, cx| restore_view(run, role, cx, view));
            if let Some(live) = &mut model.services.live {
                live.sync(model.place.activity.run_mut().map(Run::as_mut));
            }
        }
        _ => model.with_run(|run, _, cx| restore_tools(run, cx, view)),
    }
}

fn restore_screen(run: &mut Run, role: &Role, cx: &mut Context, bookmark: &Bookmark) {
    // The visitor may have typed while the place was loading.
    if cx.screen.field.input.is_empty() {
        Rc::make_mut(&mut cx.screen.field).type_in(bookmark.typed.clone());
    }
    if !bookmark.pending_lines.is_empty() {
        // If the run opens at another time, the lines go back into the field.
        let at = bookmark.playhead.map(|playhead| playhead.at);
        pasting::postpone(&mut run.commands, bookmark.pending_lines.clone(), at);
    }
    if let Some(view) = &bookmark.view {
        restore_view(run, role, cx, view);
    }
    if let Some(comparison) = &bookmark.comparison {
        compare::bookmark::restore(run, role, cx, comparison);
    }
}

fn restore_view(run: &mut Run, role: &Role, cx: &mut Context, view: &ViewBookmark) {
    // The tools come first, because the stop that *Next* was playing to may open or close one.
    restore_tools(run, cx, view);
    let here = run.timeline.player().time_and_event_count();
    match view.stop {
        _ if run.timeline.seek_goal().is_some() => {}
        Some(stop) => Navigator::new(run, role, cx).arrive(stop, view.sentence.clone()),
        None if view.sentence.is_some() => run.timeline.go_to_stop(here, view.sentence.clone()),
        None => {}
    }
    run.timeline.playback_mut().choose_speed(view.speed);
    run.timeline.playback_mut().play();
    if !view.is_playing {
        run.timeline.playback_mut().pause(if view.is_pause_chosen { Pause::Chosen } else { Pause::Waiting });
    }
}

fn restore_tools(run: &mut Run, cx: &mut Context, view: &ViewBookmark) {
    match Tool::ALL.into_iter().find(|tool| Some(tool.id()) == view.tool.as_deref()) {
        Some(Tool::Editor) => {
            log_editor::reopen(&mut run.log_editor, &run.timeline, cx.screen, view.edited_logs.clone())
        }
        Some(tool) => cx.screen.open_tool(tool),
        None => cx.screen.close_tool(),
    }
    run.inside = Inside::restore(view.inside, view.guesses_first);
    cx.screen.open.set(Pane::History, view.has_history);
    cx.screen.open.set(Pane::Chart, view.has_chart);
    run.chart.choose_range(view.range.map(|(from, to)| TimeRange { from, to }));
    cx.screen.prefers_logs = view.prefers_logs;
}
