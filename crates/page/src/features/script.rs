//! Runs a script file line by line.
//!
//! A long script runs in batches, one per frame, so that the page stays responsive and can show progress. The
//! view is refreshed after each batch, and batched lines are undone as one step.

mod line;
pub mod link;
pub mod state;

use std::rc::Rc;

use crate::features::branches::{self, undo};
use crate::features::rules::state::with_separators;
use crate::features::runs::autosave;
use crate::features::runs::loading;
use crate::features::script::link::describe_wrong_lines;
use crate::features::script::state::ScriptProgress;
use crate::features::script::state::{Cases, ScriptAction, ScriptRunner};
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::script::file::{Case, Source};
use crate::script::run::{NoObserver, Report, run_case};
use crate::script::{Line, Script, Session};
use crate::timeline::Timeline;
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

const MAX_LINES_PER_FRAME: usize = 1_000;

/// A longer script runs only after the user confirms.
const MAX_AUTORUN_LINES: usize = 10_000;

/// A frame starts no further line after this many events.
const MAX_EVENTS_PER_FRAME: u64 = 4_000;

/// Number of lines at the end of a script that can be undone individually.
const UNBATCHED_LINES: usize = 100;

/// Applies a user action to the open script.
pub fn update(run: &mut Run, role: &mut Role, cx: &mut Context, lines: ScriptAction) {
    let Some(script) = run.script.clone() else { return };
    match lines {
        ScriptAction::Close => {
            run.timeline.stop_script();
            run.script = None;
            run.script_progress = Rc::default();
        }
        ScriptAction::Stop => run.timeline.stop_script(),
        ScriptAction::Case(place) => {
            let Some((cases, _)) = &script.cases else { return };
            // This cannot fail, because the whole file was parsed when it was opened.
            let Ok(case) = read_case(&cases.text, place) else { return };
            // The lecture's item keeps the case with which it was added.
            let is_in_lecture = cx.visitor.lecture.has_run(&run.name);
            if !is_in_lecture || autosave::branch_off(run, cx, &(place + 1).to_string()) {
                let _ = branches::replace_run(run, role, cx, |run, role, cx| open_case(run, role, cx, case));
            }
        }
        ScriptAction::Next if run.timeline.seek_goal().is_some() => {} // Wait until the current seek has finished.
        ScriptAction::Next => {
            line::run_next(run, role, cx);
            if run.script_progress.unfinished.is_some() {
                start(&mut run.script_progress, &mut run.timeline, true);
            }
        }
        ScriptAction::Rest => run_remaining(run, role, cx),
    }
}

/// Reads the case number `case_index` of a script, and runs its set-up.
pub(crate) fn read_case(text: &str, case_index: usize) -> Result<ScriptRunner, String> {
    let script = Script::parse(text).map_err(|_| "it is no script".to_string())?;
    let lines = script.cases.get(case_index).map_or(&[][..], |case| &case.lines);
    let (set_up, rest) = lines.split_at(count_set_up_lines(&script, lines));
    let mut report = Report::default();
    let (session, _) =
        run_case(&script, &Case { name: None, lines: set_up.into() }, &mut report, &mut NoObserver);
    let failed = report.failures.into_iter().next().map(|it| (it.error.line, it.error.problem.to_string()));
    let statements =
        rest.iter().map(|at| (script.lines[*at].number, spell_statement(&script.lines, *at))).collect();
    let names: Vec<String> = script.cases.iter().filter_map(|case| case.name.clone()).collect();
    let cases = (names.len() > 1).then(|| (Rc::new(Cases { names, text: text.into() }), case_index));
    Ok(ScriptRunner { cases, failed, ..ScriptRunner::of(session.setup, statements) })
}

/// Returns the number of a case's lines that set it up, including an `expect refused` about the last of them.
fn count_set_up_lines(script: &Script, lines: &[usize]) -> usize {
    let fresh = Session::default();
    let begins_run = |line: &Line| fresh.needs_cluster(line);
    let count = lines.iter().take_while(|at| !script.lines[**at].line.as_ref().is_ok_and(begins_run)).count();
    count + lines[count..].iter().take_while(|at| script.lines[**at].expects_refusal()).count()
}

/// Returns the text of one statement: its line, unless the line has other statements too, or a semicolon.
fn spell_statement(sources: &[Source], at: usize) -> String {
    let Source { number, text, line } = &sources[at];
    let is_in_line = |other: usize| sources.get(other).is_some_and(|it| it.number == *number);
    match line {
        Ok(line) if text.contains(';') || is_in_line(at + 1) || at.checked_sub(1).is_some_and(is_in_line) => {
            line.to_string()
        }
        Ok(_) | Err(_) => text.clone(),
    }
}

/// Opens the run as a story once the script has ended, if it has captions.
pub(crate) fn open_story_at_end(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let has_ended =
        run.script.as_ref().is_some_and(|script| script.next().is_none() && !run.timeline.runs_script());
    let has_story = has_ended && notes::exist(run);
    let progress = Rc::make_mut(&mut run.script_progress);
    progress.opens_story = !has_ended;
    if has_story {
        run.script = None;
        notes::open_at_first(run, role, cx);
        cx.screen.notice =
            describe_wrong_lines(&run.script_progress.failures).map(|text| Notice { text, offer: None });
    }
}

/// Replaces the run with the script's cluster, and runs the script line by line.
pub(crate) fn open_case(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    script: ScriptRunner,
) -> Result<(), String> {
    loading::begin(run, role, cx, script.setup.clone()).map_err(|refused| refused.to_string())?;
    run.timeline.playback_mut().pause(Pause::Waiting);
    // A script that only sets the cluster up has no lines to step through.
    if !script.lines.is_empty() || script.cases.is_some() || script.failed.is_some() {
        open_and_run(run, role, cx, script);
    }
    Ok(())
}

/// Opens a script and runs it. Asks first if it is very long.
pub(crate) fn open_and_run(run: &mut Run, role: &mut Role, cx: &mut Context, script: ScriptRunner) {
    let count = script.lines.len();
    run.script = Some(Rc::new(script));
    if count <= MAX_AUTORUN_LINES {
        return run_remaining(run, role, cx);
    }
    let text = phrase!("console.many_lines", n = with_separators(count as u64)).to_string();
    cx.screen.notice =
        Some(Notice::new(text, phrase!("console.run_all").text(), Action::Script(ScriptAction::Rest)));
}

/// Runs the remaining lines, starting with the next one at once.
fn run_remaining(run: &mut Run, role: &mut Role, cx: &mut Context) {
    start(&mut run.script_progress, &mut run.timeline, false);
    // Run the first line outside the batch, so that it creates the undo step.
    line::run_next(run, role, cx);
    run_batch(run, role, cx);
}

/// Lets the script go on in the next frames.
fn start(progress: &mut Rc<ScriptProgress>, timeline: &mut Timeline, stops_after_line: bool) {
    timeline.start_script();
    Rc::make_mut(progress).stops_after_line = stops_after_line;
}

/// Runs one frame's batch of lines.
pub(crate) fn run_batch(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let first = last_event_id(run.timeline.player()).0;
    let mut lines = 0;
    while lines < MAX_LINES_PER_FRAME
        && last_event_id(run.timeline.player()).0.saturating_sub(first) < MAX_EVENTS_PER_FRAME
        && run.timeline.runs_script()
        && run.timeline.seek_goal().is_none()
    {
        let left = run.script.as_ref().map_or(0, |script| script.lines.len() - script.lines_run);
        run.timeline.set_batching(left > UNBATCHED_LINES);
        undo::end_step(&mut run.branches);
        if !line::run_next(run, role, cx)
            || run.script_progress.stops_after_line && run.script_progress.unfinished.is_none()
        {
            run.timeline.stop_script();
        }
        lines += 1;
    }
    run.timeline.set_batching(false);
    if run.script_progress.opens_story {
        open_story_at_end(run, role, cx);
    }
}
