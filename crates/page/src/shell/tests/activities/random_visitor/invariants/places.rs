//! Invariants 6 and 13: locks last, Back and a reload restore a place, and no own run is lost.

use super::super::observation::{Activity, Observation, Surface};
use super::super::session::Session;
use super::super::step::{Aim, Step, Verb, spell};
use super::{Change, Violation, require};
use crate::recording::link::locks::Lock;

/// No lock ends, and the locks `hints` and `solutions` keep those hidden.
pub fn check_locks(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    // An embed remembers nothing over a reload.
    let has_forgotten = before.surface == Surface::Embed && change.intent.action == Aim::Reload;
    let has_kept_all = Lock::ALL.into_iter().all(|lock| !before.locks.has(lock) || after.locks.has(lock));
    require(has_kept_all || has_forgotten, format!("{} ends a lock", change.path()), || change.show_both())?;
    let Some((old, new)) =
        before.task.as_ref().zip(after.task.as_ref()).filter(|_| before.place == after.place)
    else {
        return Ok(());
    };
    let helps = [
        (Lock::Hints, new.hints_shown > old.hints_shown),
        (Lock::Solutions, new.shows_solution && !old.shows_solution),
    ];
    for (lock, has_appeared) in helps {
        let summary = format!("{} escapes the lock `{}`", change.path(), lock.name());
        require(!has_appeared || !before.locks.has(lock), summary, || change.show_both())?;
    }
    Ok(())
}

/// Under the lock `settings`, no other run opens. Links, the browser's history and the course still lead elsewhere.
pub fn check_fixed_run(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    let opens = matches!(change.intent.action, Aim::Open | Aim::Reply);
    let is_free_run = matches!(after.activity, Activity::FreePlay | Activity::Script | Activity::Story);
    let Some((old, new)) = before.run.as_ref().zip(after.run.as_ref()) else { return Ok(()) };
    let has_same_setup = old.branch.recording.setup == new.branch.recording.setup;
    let is_same_run = has_same_setup && (before.place.id == after.place.id || !is_free_run);
    let is_locked = before.locks.has(Lock::Settings) && opens && (is_free_run || change.step.verb.is_typed());
    let summary = format!("{} opens another run under the lock `settings`", change.path());
    require(is_same_run || !is_locked, summary, || change.show_both())
}

/// Returns whether a place must come back exactly as it is. A job, a playing step or a gesture may end meanwhile, and real servers go on.
pub(super) fn is_restorable(page: &Observation) -> bool {
    let is_moving = page.job.is_some() || page.is_between_stops || page.is_grouping;
    let is_elsewhere = matches!(page.activity, Activity::Loading | Activity::Live) || page.lacks_cases;
    !is_moving && !is_elsewhere && !page.is_covered && page.surface != Surface::Embed
}

/// Requires that a place has come back. The summary says in which line of its description it differs.
fn require_restored(expected: &Session, found: &Session, way: &str) -> Result<(), Violation> {
    const LINES: [&str; 5] = ["address", "layout", "narration", "run", "playback"];
    let [expected, found] = [expected, found].map(|session| {
        let mut session = session.clone();
        session.finish_loading();
        session.observe()
    });
    let pairs = expected.description.lines().zip(found.description.lines());
    // Locks outlast the place that brought them, and become part of every address.
    let has_new_locks = expected.locks != found.locks;
    for ((old, new), name) in pairs.zip(LINES).skip(usize::from(has_new_locks)) {
        let summary = format!("{way} doesn't restore the {name} of a {:?}", expected.activity);
        require(old == new, summary, || format!("expected {old}\nfound    {new}"))?;
    }
    Ok(())
}

/// After a move, Back restores the place that was left.
pub fn check_back(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    let has_moved =
        matches!(change.intent.action, Aim::Open | Aim::Link) && after.place.id != before.place.id;
    // A lecture brings the presenter view with it.
    let is_plain = !before.is_in_lecture && !after.is_in_lecture && before.surface == after.surface;
    if !has_moved || !is_plain || after.is_covered || !is_restorable(before) {
        return Ok(());
    }
    let mut session = change.session_after.clone();
    session.take(&Step::new(Verb::Back, ""));
    require_restored(change.session_before, &session, "Back")
}

/// A reload restores the open place.
pub fn check_reload(change: &Change) -> Result<(), Violation> {
    if change.intent.action != Aim::Reload
        || !is_restorable(change.before)
        || change.before.has_unsaved_work
        // `check_locks` reports that.
        || change.before.locks != change.after.locks
    {
        return Ok(());
    }
    require_restored(change.session_before, change.session_after, "a reload")
}

/// A run with the visitor's commands is stored when another takes its place, unless the page says otherwise.
pub fn check_own_run(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    let is_own = before.activity == Activity::FreePlay && before.surface != Surface::Embed;
    let Some(old) = before.run.as_ref().filter(|run| is_own && !run.branch.recording.is_real()) else {
        return Ok(());
    };
    let is_still_open =
        change.runs().is_some_and(|(_, new)| new.branch.recording.setup == old.branch.recording.setup);
    let is_wanted = matches!(change.intent.action, Aim::Undo | Aim::Redo);
    if is_still_open
        || is_wanted
        || old.branch.transcript.is_empty()
        || before.has_unsaved_work
        || after.has_unsaved_work
    {
        return Ok(());
    }
    let lines = Vec::from_iter(old.branch.recorded().iter().map(spell));
    let is_stored = after.stored_runs.iter().any(|text| lines.iter().all(|line| text.contains(line)));
    let is_reported = change.new_statuses().next().is_some();
    require(
        lines.is_empty() || is_stored || is_reported,
        format!("{} loses an own run", change.path()),
        || change.show_both(),
    )
}
