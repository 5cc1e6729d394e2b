//! Works out what the locks and a task forbid, from the manual and from the task's own lists. It asks the page nothing.

use super::observation::{Observation, Surface};
use crate::recording::link::locks::Lock;
use crate::sim::statement::{Party, Statement};

/// Returns what forbids a statement, such as ``the lock `faults` ``; `None` if nothing does.
pub fn find_prohibition(page: &Observation, statement: &Statement, is_typed: bool) -> Option<String> {
    let locks = [find_lock(statement), is_typed.then_some(Lock::Console)];
    if let Some(lock) = locks.into_iter().flatten().find(|lock| page.locks.has(*lock)) {
        return Some(format!("the lock `{}`", lock.name()));
    }
    // A lecturer may leave a task for a "what if".
    (page.surface != Surface::Presenter && is_ruled_out_by_task(page, statement)).then(|| "the task".into())
}

/// Returns whether the open task's lists exclude a statement. The task's own list ends with its goal.
pub fn is_ruled_out_by_task(page: &Observation, statement: &Statement) -> bool {
    let Some(task) = &page.task else { return false };
    let is_ruled_out_by_challenge =
        task.challenge.as_ref().is_some_and(|it| it.check_allowed(statement).is_err());
    is_ruled_out_by_challenge || !task.is_solved && task.means.check_allowed(statement).is_err()
}

/// Returns the lock that docs/links.md gives for a statement; `None` for what clients do, and for captions.
fn find_lock(statement: &Statement) -> Option<Lock> {
    match statement {
        Statement::Set(_) | Statement::Break(_) | Statement::Mend(_) => Some(Lock::Settings),
        Statement::Ask { .. }
        | Statement::Load { .. }
        | Statement::Timeout(Party::Client(_))
        | Statement::Note(_) => None,
        Statement::Settle(among) if among.is_empty() => None,
        _ => Some(Lock::Faults),
    }
}
