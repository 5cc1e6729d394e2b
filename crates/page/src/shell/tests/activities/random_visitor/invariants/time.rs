//! Invariants 3, 5, 7, 10 and 14: the playhead shows what the recording gives, and moves only as playback or a line asks.

use super::super::observation::{Activity, Observation};
use super::super::permissions::find_prohibition;
use super::super::step::{Aim, Step, Verb};
use super::{Change, Violation, require, take_steps};
use crate::recording::Frame;
use crate::recording::link::locks::Lock;
use crate::script::{Line, Session, parse_line};
use crate::sim::event::EventId;
use crate::story::audit;

/// A longer run would take too long to replay after every step.
const MAX_REPLAYED_EVENTS: u64 = 3_000;

/// Describes the latest event, each server, and the messages in flight.
fn summarize(frame: &Frame) -> String {
    let mut text = format!("after event {:?}:", frame.event.as_ref().map(|event| (event.id, event.at)));
    for (id, machine) in &frame.cluster.machines {
        let server = machine.host.as_ref().map(|host| &host.server);
        let state = server.map(|it| (it.current_term, it.is_leader(), it.log.last_index(), it.commit_index));
        text += &format!(" {id} {state:?},");
    }
    text + &format!(" {:?}", frame.cluster.network.in_flight.keys())
}

/// Replaying the recording gives the frame on screen.
pub fn check_replay(change: &Change) -> Result<(), Violation> {
    let Some(run) = &change.after.run else { return Ok(()) };
    let shown = summarize(&run.frame);
    let is_checked = change.before.run.as_ref().is_some_and(|before| {
        before.moment == run.moment
            && before.branch.recording == run.branch.recording
            && summarize(&before.frame) == shown
    });
    let is_long = run.frame.event.as_ref().is_some_and(|event| event.id.0 > MAX_REPLAYED_EVENTS);
    if is_checked || is_long {
        return Ok(());
    }
    let replayed = run.replay().map(|player| summarize(&player.frame()));
    let summary =
        format!("after {}, the recording gives another frame in {:?}", change.path(), change.after.activity);
    require(replayed.as_ref() == Ok(&shown), summary, || format!("shown: {shown}\nreplayed: {replayed:?}"))
}

/// Returns the step's typed line if that is about time, and nothing else moves the playhead.
fn find_line_about_time(change: &Change) -> Option<Line> {
    let is_typed = change.step.verb == Verb::Enter && change.intent.action == Aim::Seek;
    let is_at_rest = change.before.job.is_none() && change.before.activity != Activity::Live;
    parse_line(&change.step.text).ok()?.filter(|_| is_typed && is_at_rest && change.runs().is_some())
}

/// Returns whether a lock or the task forbids a typed line.
fn is_forbidden(page: &Observation, line: &Line) -> bool {
    match line {
        Line::At { line: Some(line), .. } => is_forbidden(page, line),
        Line::Act(statement) => find_prohibition(page, statement, true).is_some(),
        _ => page.locks.has(Lock::Console),
    }
}

/// A line that is forbidden lets no time pass.
pub fn check_forbidden_line(change: &Change) -> Result<(), Violation> {
    let is_refused = find_line_about_time(change).is_some_and(|line| is_forbidden(change.before, &line));
    require(!is_refused || change.before.now == change.after.now, "a forbidden line moves time", || {
        change.show_both()
    })
}

/// A typed line about time ends where it ends in a script.
pub fn check_line_against_script(change: &Change) -> Result<(), Violation> {
    let (Some(line), Some((before, after))) = (find_line_about_time(change), change.runs()) else {
        return Ok(());
    };
    let Ok(player) = before.replay() else { return Ok(()) };
    // A script has no later statements, and the page may add some of its own.
    let counts = [player.executed_statement_count(), after.branch.recording.acts.len()];
    let is_alone = counts == [before.branch.recording.acts.len(); 2] && before.branch.queue.is_empty();
    let is_free = change.before.activity == Activity::FreePlay
        && !change.before.is_covered
        && change.after.job.is_none();
    if !is_alone || !is_free || before.branch.recording.is_real() || is_forbidden(change.before, &line) {
        return Ok(());
    }
    let mut script = Session { watched: Some(player.checked().clone()), ..Session::default() };
    // A script with an unknown server doesn't start.
    if script.names().check(&line, &change.step.text).is_ok() {
        script.run_line(&line, &mut |_, _| {});
    }
    require(script.now() == change.after.now, "a typed line ends at another time than in a script", || {
        format!("the script ends at {:?}\n{}", script.now(), change.show_both())
    })
}

/// Going to an event ends at the same time, wherever the playhead comes from.
pub fn check_way_to_event(change: &Change) -> Result<(), Violation> {
    let after = change.after;
    let has_moved =
        change.before.now != after.now && after.activity == Activity::FreePlay && after.job.is_none();
    let latest = after.run.as_ref().and_then(|run| run.frame.event.as_ref()).map(|event| event.id);
    let Some(latest) = latest.filter(|id| has_moved && (2..MAX_REPLAYED_EVENTS).contains(&id.0)) else {
        return Ok(());
    };
    let mut session = change.session_after.clone();
    session.choose_event(latest);
    let directly = session.observe().now;
    session.choose_event(EventId(latest.0 - 1));
    session.choose_event(latest);
    let from_earlier = session.observe().now;
    require(directly == from_earlier, "the time of a chosen event depends on the playhead", || {
        format!("directly: {directly:?}\nfrom an earlier event: {from_earlier:?}")
    })
}

/// After *Pause*, frames don't move time.
pub fn check_pause(change: &Change) -> Result<(), Violation> {
    let before = change.before;
    if change.intent.action != Aim::PlayOrPause
        || !before.is_playing
        || before.is_covered
        || before.run.is_none()
    {
        return Ok(());
    }
    let mut session = change.session_after.clone();
    session.take(&Step::new(Verb::Frames, "3"));
    let now = session.observe().now;
    let during = before.job.map_or(format!("{:?}", before.activity), |job| format!("a {job:?}"));
    require(now == change.after.now, format!("Pause during {during} doesn't stop time"), || {
        change.show_both()
    })
}

/// While the run is paused, and no job is under way, frames don't move time.
pub fn check_paused_frames(change: &Change) -> Result<(), Violation> {
    let before = change.before;
    let is_paused = change.intent.action == Aim::Wait && !before.is_playing && before.job.is_none();
    let is_paused = is_paused && before.run.is_some();
    let summary = format!("time moves while {:?} is paused", before.activity);
    require(!is_paused || before.now == change.after.now, summary, || change.show_both())
}

/// The sentence audit passes at the playhead. It knows only simulated runs that begin with empty logs.
pub fn check_sentences(page: &Observation) -> Result<(), Violation> {
    let Some(run) = page.run.as_ref().filter(|_| page.activity != Activity::Live) else { return Ok(()) };
    let recording = &run.branch.recording;
    if recording.is_real() || !recording.setup.given.is_empty() {
        return Ok(());
    }
    let Err(why) = run.replay().and_then(|player| audit::check_playhead(&player)) else { return Ok(()) };
    let first_line =
        why.lines().next().unwrap_or_default().replace(|letter: char| letter.is_ascii_digit(), "");
    require(false, first_line, || why)
}

#[test]
fn a_typed_wait_that_fails_runs_to_its_limit() {
    let end = take_steps(5, &("open\n".to_string() + &"enter run until S1 term=99 within 70ms\n".repeat(2)));
    assert_eq!(end.now.0, 140_000);
}

#[test]
fn a_locked_line_lets_no_time_pass() {
    let end = take_steps(3, "open #scenario=election&locks=faults\nenter at 5s kill S1");
    assert!(end.statuses.iter().any(|status| status.refuser.is_some()), "{end}");
}
