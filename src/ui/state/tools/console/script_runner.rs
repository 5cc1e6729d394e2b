//! Runs a script file line by line.
//!
//! A long script runs in batches, one per frame, so that the page stays responsive and can show progress. The
//! view is refreshed after each batch, and batched lines are undone as one step.

use std::rc::Rc;

use crate::recording::{Player, Recording};
use crate::script::Script;
use crate::ui::state::model::Model;
use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::notice::Notice;
use crate::ui::state::model::search::with_separators;
use crate::ui::state::model::time::playback::Pause;
use crate::ui::state::run::autosave;
use crate::ui::state::run::branches;
use crate::ui::state::time::seek::sync_with_player;
use crate::ui::state::tools::console::command;

pub use crate::ui::state::model::script_runner::{Cases, ScriptMsg, ScriptRunner};

const MAX_LINES_PER_FRAME: usize = 2_000;

/// A longer script runs only after the user confirms.
const MAX_AUTORUN_LINES: usize = 10_000;

/// A frame starts no further line after this many events.
const MAX_EVENTS_PER_FRAME: u64 = 4_000;

/// Number of lines at the end of a script that can be undone individually.
const UNBATCHED_LINES: usize = 100;

/// Applies a user action to the open script.
pub fn update(model: &mut Model, lines: ScriptMsg) {
    let Some(stepping) = model.stepping.clone() else { return };
    match lines {
        ScriptMsg::Close => {
            stop(model);
            model.stepping = None;
        }
        ScriptMsg::Stop => stop(model),
        ScriptMsg::Again => {
            let again = |model: &mut Model| {
                Rc::make_mut(&mut model.talk).undo_all();
                model.begin(stepping.setup.clone())
            };
            if branches::replace_run(model, again).is_err() {
                return;
            }
            model.playback.pause(Pause::Waiting);
            model.stepping =
                Some(Rc::new(ScriptRunner { said: 0, failed: None, goes: false, ..(*stepping).clone() }));
        }
        ScriptMsg::Case(place) => {
            let Some((cases, _)) = &stepping.cases else { return };
            // This cannot fail, because the whole file was parsed when it was opened.
            let Ok(case) = read_case(&cases.text, place) else { return };
            let _ = branches::replace_run(model, |model| open_case(model, case));
        }
        ScriptMsg::Next if model.goal.is_some() => {} // Wait until the current seek has finished.
        ScriptMsg::Next => drop(run_next_line(model)),
        ScriptMsg::Rest => run_remaining(model),
    }
}

/// Reads the case number `case_index` of a script, and checks its set-up.
pub(crate) fn read_case(text: &str, case_index: usize) -> Result<ScriptRunner, String> {
    let script = Script::parse(text).map_err(|_| "it is no script".to_string())?;
    let lines = script.cases.get(case_index).map_or(&[][..], |case| &case.lines);
    let mut beginning = Recording::default();
    let sources = lines.iter().map(|at| &script.lines[*at]);
    let begins = |recording: &mut Recording, case_index: usize| {
        script.lines[lines[case_index]].line.as_ref().is_ok_and(|line| recording.apply_setup_line(line))
    };
    let first =
        (0..lines.len()).find(|case_index| !begins(&mut beginning, *case_index)).unwrap_or(lines.len());
    Player::new(beginning.setup.clone()).map_err(|refused| refused.to_string())?;
    let said: Vec<(usize, String)> =
        sources.skip(first).map(|source| (source.number, source.text.clone())).collect();
    let names: Vec<String> = script.cases.iter().filter_map(|case| case.name.clone()).collect();
    let cases = (names.len() > 1).then(|| (Rc::new(Cases { names, text: text.into() }), case_index));
    Ok(ScriptRunner { cases, ..ScriptRunner::of(beginning.setup, said) })
}

/// Replaces the run with the script's cluster, and runs the script line by line.
pub(crate) fn open_case(model: &mut Model, script: ScriptRunner) -> Result<(), String> {
    model.begin(script.setup.clone()).map_err(|refused| refused.to_string())?;
    Rc::make_mut(&mut model.talk).clear();
    model.playback.pause(Pause::Waiting);
    // A script that only sets the cluster up has no lines to step through.
    if !script.lines.is_empty() || script.cases.is_some() {
        open_and_run(model, script);
    }
    Ok(())
}

/// Opens a script and runs it. Asks first if it is very long.
pub fn open_and_run(model: &mut Model, stepping: ScriptRunner) {
    let count = stepping.lines.len();
    model.stepping = Some(Rc::new(stepping));
    if count <= MAX_AUTORUN_LINES {
        return run_remaining(model);
    }
    let text = format!("{} lines take a while to run.", with_separators(count as u64));
    model.notice = Some(Notice::new(text, "Run them all", Msg::Lines(ScriptMsg::Rest)));
}

/// Runs the remaining lines, starting with the next one at once.
fn run_remaining(model: &mut Model) {
    let Some(stepping) = &mut model.stepping else { return };
    Rc::make_mut(stepping).goes = true;
    // Run the first line outside the batch, so that it creates the undo step.
    run_next_line(model);
    run_batch(model);
}

/// Returns whether a script is running.
pub fn is_running(model: &Model) -> bool {
    model.runs_script()
}

/// Stops the running script, if there is one.
pub fn stop(model: &mut Model) {
    if is_running(model) {
        model.stepping.iter_mut().for_each(|stepping| Rc::make_mut(stepping).goes = false);
        autosave::schedule_save(model);
    }
}

/// Runs one frame's batch of lines. Stops early after a line that starts a long seek.
#[inline(never)]
pub fn run_batch(model: &mut Model) {
    let first = last_event_id(model);
    let mut lines = 0;
    while lines < MAX_LINES_PER_FRAME
        && last_event_id(model) - first < MAX_EVENTS_PER_FRAME
        && is_running(model)
        && model.goal.is_none()
    {
        let left = model.stepping.as_ref().map_or(0, |stepping| stepping.lines.len() - stepping.said);
        model.hurries = left > UNBATCHED_LINES;
        if !run_next_line(model) {
            stop(model);
        }
        lines += 1;
    }
    model.hurries = false;
    sync_with_player(model);
}

/// Returns the id of the latest event.
fn last_event_id(model: &Model) -> u64 {
    model.player.events().last().map_or(0, |event| event.id.0)
}

/// Runs the next line. Returns false if there is none.
fn run_next_line(model: &mut Model) -> bool {
    let Some(stepping) = model.stepping.as_mut().map(Rc::make_mut) else { return false };
    let Some((number, line)) = stepping.lines.clone().get(stepping.said).cloned() else { return false };
    stepping.said += 1;
    model.playback.pause(Pause::Waiting);
    let succeeded = command::run_command_line(model, &line);
    let next = model.stepping.as_ref().and_then(|script| script.next()).map(|(_, next)| next.trim());
    let is_expected = model.heard.refused.is_some() && next == Some("expect refused");
    if !succeeded && !is_expected {
        record_failure(&mut model.stepping, &model.talk, number);
    }
    true
}

/// Records the first failing line, so that the script bar can show it.
fn record_failure(stepping: &mut Option<Rc<ScriptRunner>>, talk: &ConsoleState, number: usize) {
    let why = talk.latest_error().unwrap_or_default().to_string();
    if let Some(script) = stepping.as_mut().filter(|script| script.failed.is_none()) {
        Rc::make_mut(script).failed = Some((number, why));
    }
}
