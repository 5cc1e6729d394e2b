//! Invariants 8 and 9: forks, Undo and Redo keep a branch's recording, queue and transcript.

use std::cmp::Ordering;

use super::super::observation::{Activity, Branch};
use super::super::step::{Aim, Step, Verb};
use super::{Change, Violation, require};
use crate::sim::statement::Statement;

/// Requires that a branch is as expected. The summary ends with the first part that differs.
fn require_same(expected: &Branch, found: &Branch, summary: &str) -> Result<(), Violation> {
    require(expected.recording == found.recording, format!("{summary} recording"), || {
        format!("expected {:?}, found {:?}", expected.recorded(), found.recorded())
    })?;
    require(expected.queue == found.queue, format!("{summary} queue"), || {
        format!("expected {:?}, found {:?}", expected.queue, found.queue)
    })?;
    let difference = match found.transcript.len().cmp(&expected.transcript.len()) {
        Ordering::Less => "lacks a line",
        Ordering::Equal => "has another line",
        Ordering::Greater => "has a line too many",
    };
    require(
        expected.transcript == found.transcript,
        format!("{summary} transcript, which {difference}"),
        || format!("expected {:?}, found {:?}", expected.transcript, found.transcript),
    )
}

/// A command leaves all other branches unchanged, including the one that it forks from.
pub fn check_fork(change: &Change) -> Result<(), Violation> {
    // A caption is meant for the story's own branch, and merges a "what if" into it.
    let has_caption = change.intent.statements.iter().any(|it| matches!(it, Statement::Note(_)));
    // Real servers may take the first lines of a paste, before a later one forks.
    let is_partly_sent = change.before.activity == Activity::Live && change.intent.statements.len() > 1;
    let may_fork = change.intent.action == Aim::Command && !has_caption && !is_partly_sent;
    let Some((before, after)) = change.settled_runs().filter(|_| may_fork) else { return Ok(()) };
    let way = if after.branch.queue.is_empty() { "a command" } else { "a waiting command" };
    let way = if change.before.job.is_some() { format!("{way} during a job") } else { way.into() };
    let old = before.other_branches.iter().chain([(&before.branch_id, &before.branch)]);
    for (id, expected) in old.filter(|(id, _)| **id != after.branch_id) {
        let Some(found) = after.other_branches.get(id) else {
            return require(false, format!("{way} deletes a branch"), || change.show_both());
        };
        require_same(expected, found, &format!("{way} changes the old branch's"))?;
    }
    Ok(())
}

/// One Undo takes a command back, and one Redo brings it back.
pub fn check_undo(change: &Change) -> Result<(), Violation> {
    let is_undoable = change.intent.action == Aim::Command && change.before.activity != Activity::Live;
    let Some((before, after)) = change.settled_runs().filter(|_| is_undoable) else { return Ok(()) };
    if before.branch.recording == after.branch.recording && before.branch.queue == after.branch.queue {
        return Ok(());
    }
    let mut session = change.session_after.clone();
    for (key, expected) in [("Undo", before), ("Redo", after)] {
        let Some(run) = session.take(&Step::new(Verb::Key, key)).and_then(|_| session.observe().run) else {
            return Ok(());
        };
        require_same(
            &expected.branch,
            &run.branch,
            &format!("after {}, {key} doesn't restore the", change.path()),
        )?;
    }
    Ok(())
}
