//! Runs one line of the open script.
//!
//! A [`Session`] decides what the line does and whether it fails, as for a link and on the command line. The player then
//! goes to where the session is, and records the line's statement.

use std::rc::Rc;

use crate::features::commands::console::command::time;
use crate::features::commands::console::command::{self, Entrance, expects_refusal};
use crate::features::commands::console::line::{CommandReply, LineContent, Unrecorded};
use crate::features::commands::state::Mistake;
use crate::features::commands::{self, EnteredLine, Manner};
use crate::features::script::MAX_EVENTS_PER_FRAME;
use crate::features::script::state::{ScriptPosition, ScriptProgress, ScriptRunner};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::recording::{Author, Moment, Timed};
use crate::script::session::LineProgress;
use crate::script::{self, Error, Line, LineResult, Session};
use crate::timeline::Timeline;
use crate::timeline::last_statement::MAX_STATEMENT_EVENTS;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Runs the next line, or the next part of a long one. Returns false if there is none.
pub(super) fn run_next(run: &mut Run, role: &mut Role, cx: &mut Context) -> bool {
    let Some(script) = run.script.clone() else { return false };
    if !run.script_progress.lines.as_ref().is_some_and(|lines| Rc::ptr_eq(lines, &script.lines)) {
        run.script_progress =
            Rc::new(ScriptProgress { opens_story: run.script_progress.opens_story, ..restore(&script) });
    }
    let index = script.lines_run.saturating_sub(usize::from(run.script_progress.unfinished.is_some()));
    let Some((number, text)) = script.lines.get(index) else { return false };
    // Until the line has run, the run is the script's, even if this is its last line.
    run.script = Some(Rc::new(ScriptRunner { lines_run: index, ..(*script).clone() }));
    run.timeline.playback_mut().pause(Pause::Waiting);
    let is_refusal_expected = || script.lines.get(index + 1).is_some_and(|(_, next)| expects_refusal(next));
    let failure = match script::parse_line(text) {
        // The session knows no locks, and would let the line's time pass.
        Ok(Some(ref line @ Line::At { .. }))
            if let Err(refusal) = cx.page(run, role).policy().resolve_line(line) =>
        {
            let why = refusal.into_reason();
            let command = Unrecorded::of_text(Author::Script, text, CommandReply::Refused(why.clone()));
            run.commands.list_command(&run.timeline, command);
            Some(why)
        }
        Ok(Some(line)) if !line.is_set_up() && !matches!(line, Line::Help(_) | Line::Case(_)) => {
            run_parsed(run, role, cx, text, Ok(line), is_refusal_expected())
        }
        Err(error) if is_refusal_expected() => run_parsed(run, role, cx, text, Err(error), true),
        // No file has such a line, but a program may give the runner anything that can be typed.
        Ok(_) | Err(_) => {
            Rc::make_mut(&mut run.script_progress).position = None;
            let result = command::run_line(run, role, cx, text, text, Entrance::exact(Author::Script));
            result.err().map(|failure| Mistake::from(failure).reason)
        }
    };
    run.script.iter_mut().for_each(|script| Rc::make_mut(script).lines_run = index + 1);
    if let (Some(why), Some(script)) = (failure, &mut run.script) {
        Rc::make_mut(script).failed.get_or_insert_with(|| (*number, why.clone()));
        Rc::make_mut(&mut run.script_progress).failures.push((*number, why));
    }
    true
}

/// Repeats the lines that have run, because the next `expect` may ask what the last of them did.
fn restore(script: &ScriptRunner) -> ScriptProgress {
    let mut session = Session { setup: script.setup.clone(), ..Session::default() };
    let mut budget = MAX_STATEMENT_EVENTS;
    for (_, text) in script.lines.iter().take(script.lines_run) {
        session.begin();
        let Some(line) = script::parse_line(text).transpose().filter(|_| budget > 0) else { continue };
        match check_names(&session, text, line) {
            Ok(line) => session.record_within(&line, &mut Vec::new(), &mut |_, _| {}, &mut budget),
            Err(error) => session.refuse(error),
        };
    }
    let failures = Vec::from_iter(script.failed.clone());
    ScriptProgress { lines: Some(script.lines.clone()), session, failures, ..ScriptProgress::default() }
}

fn check_names(session: &Session, text: &str, line: Result<Line, Error>) -> Result<Line, Error> {
    line.and_then(|line| session.names().check(&line, text).map(|()| line))
}

/// Runs a line, and returns why it fails; `None` if it doesn't, or hasn't ended yet.
fn run_parsed(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    line: Result<Line, Error>,
    is_refusal_expected: bool,
) -> Option<String> {
    let progress = Rc::make_mut(&mut run.script_progress);
    return_to_script(&mut run.timeline, progress);
    let mut statements = run.timeline.player().executed_statement_count();
    run.commands.begin_line_after(progress.session.asker, &run.timeline);
    let mut acts = Vec::new();
    let result = advance_session(progress, text, line, &mut acts);
    let end = position_of(&progress.session);
    let new_act = acts.pop();
    let mut failure =
        result.clone().and_then(|it| progress.session.find_failure(text, it, is_refusal_expected));

    time::move_to(
        &mut run.timeline,
        new_act.as_ref().map_or(end, |act| Moment { at: act.at, after: Some(act.nth) }),
    );
    if let Some(result) = result {
        statements =
            if new_act.is_some() { run.timeline.player().executed_statement_count() + 1 } else { statements };
        print_and_record(run, role, cx, text, result, new_act);
        // An assignment's locks may refuse what the session has done.
        failure = failure.or(run.commands.refusal().cloned());
    }

    let player = run.timeline.player();
    let progress = Rc::make_mut(&mut run.script_progress);
    let (at, after) = player.time_and_event_count();
    let moment = Moment { at, after: Some(after) };
    progress.position = Some(ScriptPosition { revision: player.edition(), moment });
    // A `run` may have passed statements that the visitor recorded earlier. The session lacks those, so it must copy the
    // player's cluster before the next line.
    if moment != position_of(&progress.session) || player.executed_statement_count() > statements {
        progress.session.watched = None;
    }
    failure
}

/// Brings the player and the session to where the next line runs: after the previous line, or at the playhead if the
/// visitor has changed the run since.
fn return_to_script(timeline: &mut Timeline, progress: &mut ScriptProgress) {
    let position = progress.position.filter(|position| position.revision == timeline.player().edition());
    position.iter().for_each(|position| timeline.move_to(position.moment));
    if position.is_none() || !progress.session.has_begun() {
        progress.session.watched = Some(timeline.player().checked().clone());
    }
}

/// Runs a line in the session for one frame. Returns `None` if the line needs more.
fn advance_session(
    progress: &mut ScriptProgress,
    text: &str,
    line: Result<Line, Error>,
    acts: &mut Vec<Timed>,
) -> Option<LineResult> {
    let session = &mut progress.session;
    let outcome = match (progress.unfinished.take(), check_names(session, text, line)) {
        (Some(rest), _) => session.continue_line(*rest, acts, MAX_EVENTS_PER_FRAME),
        (None, Ok(line)) => session.begin_line(&line, acts, MAX_EVENTS_PER_FRAME),
        (None, Err(error)) => LineProgress::Finished(session.refuse(error)),
    };
    match outcome {
        LineProgress::Finished(result) => Some(result),
        LineProgress::Unfinished(rest) => {
            progress.unfinished = Some(rest);
            None
        }
    }
}

fn position_of(session: &Session) -> Moment {
    Moment { at: session.now(), after: Some(session.scene().cluster.events_now()) }
}

/// Adds a line's statement to the recording, or else lists the line with its result.
fn print_and_record(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    result: LineResult,
    act: Option<Timed>,
) {
    let reply = match result {
        LineResult::Done => CommandReply::None,
        LineResult::Held => CommandReply::Remark(phrase!("console.holds").to_string()),
        LineResult::Refused(why) => CommandReply::Refused(why.to_string()),
        LineResult::Failed(found) => {
            CommandReply::Refused(phrase!("console.fails", found = found).to_string())
        }
    };
    if let Some(act) = &act {
        let line = EnteredLine::of_text(vec![act.statement.clone()], Author::Script, text);
        // The caller finds a refusal in `last_statement`.
        _ = commands::execute(run, role, cx, line, Manner::Exact);
    }
    if act.is_none() || reply != CommandReply::None {
        run.commands.list_command(&run.timeline, Unrecorded::of_text(Author::Script, text, reply));
    }
    script::hint(text).into_iter().for_each(|hint| run.print(LineContent::Remark(hint)));
}
