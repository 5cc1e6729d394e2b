//! Invariants 2 to 6: what becomes of a command, and what is offered or refused.

use super::super::observation::{Activity, Refuser, Run};
use super::super::permissions::{find_prohibition, is_ruled_out_by_task};
use super::super::session::Session;
use super::super::step::{Aim, Step, Verb, first_word, spell};
use super::{Change, Violation, require, take_steps};
use crate::recording::link::locks::Lock;

/// Returns what forbids one of the step's statements; `None` if all are allowed.
fn find_any_prohibition(change: &Change) -> Option<String> {
    let is_typed = change.step.verb.is_typed();
    change.intent.statements.iter().find_map(|statement| find_prohibition(change.before, statement, is_typed))
}

/// No lock, task or activity refuses an enabled control, or a command that it should allow.
pub fn check_offer(change: &Change) -> Result<(), Violation> {
    // The button that runs corrected lines sends what the visitor has written.
    let is_offered = change.step.verb.is_offered() && change.intent.action != Aim::Edit;
    if let Some(prohibition) = find_any_prohibition(change) {
        let summary = format!("{} offers what {prohibition} forbids", change.path());
        return require(!is_offered, summary, || change.step.to_string());
    }
    let Some((refuser, text)) = change.find_new_refusal() else { return Ok(()) };
    let is_for_task = change.intent.statements.iter().any(|it| is_ruled_out_by_task(change.before, it));
    let is_wrong = match refuser {
        Refuser::Lock => is_offered || change.intent.action == Aim::Command,
        Refuser::Task => is_offered || change.intent.action == Aim::Command && !is_for_task,
        Refuser::Activity => is_offered,
        Refuser::Other => false,
    };
    require(!is_wrong, format!("{} is refused: {text}", change.path()), || change.show_both())
}

/// A refusal says why, and changes neither the recording nor the queue.
pub fn check_refusal(change: &Change) -> Result<(), Violation> {
    let must_be_refused = change.intent.action == Aim::Mistake || find_any_prohibition(change).is_some();
    // The same refusal as before isn't new.
    let says_why = change.after.statuses.iter().any(|status| status.refuser.is_some());
    require(says_why || !must_be_refused, format!("{} is refused without a reason", change.path()), || {
        change.show_both()
    })?;
    let is_command = matches!(change.intent.action, Aim::Command | Aim::Mistake);
    let Some((before, after)) =
        change.settled_runs().filter(|_| is_command && change.find_new_refusal().is_some())
    else {
        return Ok(());
    };
    // The recording of real servers grows by itself.
    let has_same_recording = match before.branch.recording.is_real() && after.branch.recording.is_real() {
        true => before.branch_id == after.branch_id && before.sent == after.sent,
        false => before.branch.recording == after.branch.recording,
    };
    let is_unchanged = has_same_recording && before.branch.queue == after.branch.queue;
    // A split can release a waiting change of members. If the cluster refuses that change, the split has still run.
    let has_released = !has_same_recording && after.branch.queue.len() < before.branch.queue.len();
    require(
        is_unchanged || has_released && !must_be_refused,
        format!("{} is refused, but changes the run", change.path()),
        || change.show_both(),
    )
}

/// Returns the first words of all statements that are recorded, waiting or sent.
fn list_taken_words(run: &Run) -> Vec<String> {
    run.branch.recorded().iter().chain(&run.branch.queue).chain(&run.sent).map(first_word).collect()
}

/// A command that isn't refused is recorded, waiting or sent.
pub fn check_accepted_command(change: &Change) -> Result<(), Violation> {
    let Some(first) = change.intent.statements.first() else { return Ok(()) };
    // A repeated notice isn't new, and neither is a line in the transcript of another place.
    let has_moved = change.before.place != change.after.place;
    let may_repeat_refusal =
        change.after.statuses.iter().any(|it| it.refuser.is_some() && (has_moved || !it.is_in_transcript()));
    if change.find_new_refusal().is_some() || may_repeat_refusal {
        return Ok(());
    }
    let has_changed = change.runs().is_none_or(|(before, after)| {
        (&before.branch, before.branch_id, &before.sent) != (&after.branch, after.branch_id, &after.sent)
    });
    let is_taken =
        change.after.run.as_ref().is_some_and(|run| list_taken_words(run).contains(&first_word(first)));
    let summary = format!("{} vanishes in {:?}", change.path(), change.before.activity);
    require(has_changed && is_taken, summary, || change.show_both())
}

/// A command leaves the queue only to be recorded, at the visitor's wish, or with a report.
pub fn check_waiting_commands(change: &Change) -> Result<(), Violation> {
    let is_wanted = matches!(change.intent.action, Aim::Queue | Aim::Undo | Aim::Redo);
    let Some((before, after)) = change.runs().filter(|(before, after)| before.branch_id == after.branch_id)
    else {
        return Ok(());
    };
    let count = |run: &Run| run.branch.queue.len() + run.branch.recording.acts.len();
    let has_lost_one = after.branch.queue.len() < before.branch.queue.len() && count(after) < count(before);
    let is_reported = change.new_statuses().next().is_some();
    let summary = format!("{} drops a waiting command in silence", change.path());
    require(!has_lost_one || is_wanted || is_reported, summary, || change.show_both())
}

/// No command is shown as waiting before it was entered.
pub fn check_later_commands(change: &Change) -> Result<(), Violation> {
    let Some(run) = &change.after.run else { return Ok(()) };
    let entered = run.branch.waiting_lines.iter().filter(|(_, at)| *at <= change.after.now).count();
    require(run.shown_as_waiting <= entered, "a later command is shown as waiting", || change.show_both())
}

/// Lets the commands take effect, and returns what is recorded and what still waits.
fn play_on(mut session: Session) -> Option<Vec<String>> {
    session.take(&Step::new(Verb::Enter, "run 400ms"))?;
    let branch = session.observe().run?.branch;
    let recorded = branch.recorded().iter().map(spell).collect::<Vec<_>>();
    Some(recorded.into_iter().chain(branch.queue.iter().map(|it| format!("(waits) {}", spell(it)))).collect())
}

/// A press and its typed line give the same recording, unless lines run exactly.
pub fn check_press_against_line(change: &Change) -> Result<(), Violation> {
    let before = change.before;
    let is_managed =
        matches!(before.activity, Activity::FreePlay | Activity::Story) && !before.runs_lines_exactly;
    let is_press = change.intent.action == Aim::Command && !change.step.verb.is_typed();
    if !is_press || !is_managed || before.locks.has(Lock::Console) || find_any_prohibition(change).is_some() {
        return Ok(());
    }
    let mut typed = change.session_before.clone();
    for statement in &change.intent.statements {
        // Only an item of a menu or of the palette names the server that gets a request.
        let line = if change.step.verb == Verb::Press { spell(statement) } else { statement.to_string() };
        if typed.take(&Step::new(Verb::Enter, line)).is_none() {
            return Ok(());
        }
    }
    let Some((pressed, typed)) = play_on(change.session_after.clone()).zip(play_on(typed)) else {
        return Ok(());
    };
    let summary = if change.find_new_refusal().is_some() {
        format!("{} is refused, but its typed line is accepted", change.path())
    } else {
        let word = first_word(&change.intent.statements[0]);
        format!("{} runs `{word}` differently from the typed line", change.path())
    };
    require(pressed == typed, summary, || format!("pressed: {pressed:?}\ntyped: {typed:?}"))
}

/// Nothing that a lock or a task forbids is recorded, waiting or sent.
pub fn check_prohibitions(change: &Change) -> Result<(), Violation> {
    let Some((before, after)) = change.runs() else { return Ok(()) };
    for statement in &change.intent.statements {
        let Some(prohibition) = find_prohibition(change.before, statement, change.step.verb.is_typed())
        else {
            continue;
        };
        let count = |run| list_taken_words(run).iter().filter(|word| **word == first_word(statement)).count();
        let is_kept_out = count(after) <= count(before) && after.branch_id == before.branch_id;
        require(is_kept_out, format!("{} escapes {prohibition}", change.path()), || change.show_both())?;
    }
    Ok(())
}

#[test]
fn the_past_shows_no_command_that_was_entered_later() {
    let lines = ["run 600ms", "kill S1 S2 S3", "run 100ms", "SET a 1", "add S6", "SET b 2", "run 500ms"];
    let entered = lines.map(|line| format!("enter {line}\n")).concat();
    let run = take_steps(4, &format!("open\n{entered}press Halfway back")).run.unwrap();
    assert_eq!((run.shown_as_waiting, run.branch.queue.is_empty()), (0, false));
}
