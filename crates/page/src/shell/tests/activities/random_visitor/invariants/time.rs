//! Invariants 7, 10 and 14: the playhead shows what the recording gives, and moves only while the run plays.

use super::super::observation::{Activity, Observation};
use super::super::step::{Aim, Step, Verb};
use super::{Change, Violation, require};
use crate::recording::Frame;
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
