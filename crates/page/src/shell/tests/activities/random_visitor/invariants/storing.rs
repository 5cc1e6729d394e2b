//! Invariant 13, for what a run holds: a reload and a shared link restore its branches, *Commands* and the queue.

use super::super::observation::{Branch, Observation, Run};
use super::super::step::Aim;
use super::places::is_restorable;
use super::{Change, Violation, require};

pub fn check_reload(change: &Change) -> Result<(), Violation> {
    let before = change.before;
    if change.intent.action != Aim::Reload || !is_restorable(before) || before.has_unsaved_work {
        return Ok(());
    }
    let mut session = change.session_after.clone();
    session.finish_loading();
    require_whole(before, &session.observe(), "a reload")
}

/// Opening a link is slow, so it is tried only when the branches or the queue have changed.
pub fn check_link(change: &Change) -> Result<(), Violation> {
    let outline = |run: &Run| (run.branch_id, run.other_branches.len(), run.branch.queue.len());
    let has_changed = change.runs().is_some_and(|(before, after)| outline(before) != outline(after));
    if !has_changed || !is_restorable(change.after) {
        return Ok(());
    }
    let Some(receiver) = change.session_after.open_shared_run() else { return Ok(()) };
    require_whole(change.after, &receiver.observe(), "a link")
}

fn require_whole(expected: &Observation, found: &Observation, way: &str) -> Result<(), Violation> {
    let Some((old, new)) = expected.run.as_ref().zip(found.run.as_ref()) else { return Ok(()) };
    let check = |holds: bool, part: &str, old: &dyn std::fmt::Debug, new: &dyn std::fmt::Debug| {
        let summary = format!("{way} doesn't restore {part} of a {:?}", expected.activity);
        require(holds, summary, || format!("expected {old:?}\nfound    {new:?}"))
    };
    let [old_ids, new_ids] = [old, new].map(|run| Vec::from_iter(list_branches(run).map(|(id, _)| id)));
    check(old_ids == new_ids, "the branches", &old_ids, &new_ids)?;
    for ((_, old), (_, new)) in list_branches(old).zip(list_branches(new)) {
        check(old.recording == new.recording, "a recording", old, new)?;
        check((&old.queue, &old.waiting_lines) == (&new.queue, &new.waiting_lines), "the queue", old, new)?;
        // Lines that were cleared, or that a story had made, may be listed again.
        check(new.recorded_commands.ends_with(&old.recorded_commands), "the transcript", old, new)?;
    }
    Ok(())
}

/// Returns the branches with their ids, the open one first.
fn list_branches(run: &Run) -> impl Iterator<Item = (u32, &Branch)> {
    let others = run.other_branches.iter().map(|(id, branch)| (*id, branch));
    [(run.branch_id, &run.branch)].into_iter().chain(others)
}
