//! Assignments: links that lock features such as settings or hints. The page announces the locks and enforces
//! them.

use crate::model::Model;
use crate::model::action::{Action, Command, OpenAction, ToolAction};
use crate::model::layout::Tool;
use crate::model::lesson::LessonAction;
use crate::model::log_editor::LogEditorAction;
use crate::model::notice::Notice;
use crate::recording::link::locks::{Lock, Locks};
use crate::run::storage::backup;
use crate::sim::statement::Statement;
use crate::store::text::cut;
use crate::words::language::{Slot, phrase};
use crate::words::with_gap;

/// The fragment parameter that lists the locks in a link to a lesson or challenge.
const LOCKS_PARAMETER: &str = "locks=";
/// A longer unknown lock is shortened in the notice.
const MAX_SHOWN_LOCK_LENGTH: usize = 32;

/// Appends the locks to a fragment.
pub fn append_locks(fragment: &str, locks: Locks) -> String {
    match locks.is_empty() {
        true => fragment.into(),
        false => format!("{fragment}&{LOCKS_PARAMETER}{}", locks.print()),
    }
}

/// Adds locks and announces them. Locks last until a reload, so a link inside a lesson cannot remove them.
pub fn lock(model: &mut Model, locks: Locks) {
    model.locks = Lock::ALL.into_iter().filter(|lock| locks.has(*lock)).fold(model.locks, Locks::with);
    if !locks.is_empty() {
        let origin = model.notice.take().filter(|_| model.run.told_of_origin);
        show_locks(model);
        if let (Some(notice), Some(origin)) = (&mut model.notice, origin) {
            notice.text = with_gap(&origin.text) + &notice.text;
        }
    }
}

/// Shows a notice that lists the locks.
pub fn show_locks(model: &mut Model) {
    let locks = Lock::ALL.into_iter().filter(|lock| model.locks.has(*lock));
    let locks: Vec<String> = locks.map(|lock| lock.sentence().into()).collect();
    let mut text = phrase!("assignment.locks", locks = Slot::list(&locks)).to_string();
    if let Some(name) = &model.unknown_lock {
        let report = phrase!("assignment.unknown_lock", name = cut(name, MAX_SHOWN_LOCK_LENGTH));
        text = with_gap(&report.to_string()) + &text;
    }
    model.notice = (!locks.is_empty()).then_some(Notice { text, offer: None });
}

/// Checks that no lock forbids a statement.
///
/// # Errors
///
/// A message that names the lock.
pub fn allows(model: &Model, statement: &Statement) -> Result<(), String> {
    model.locks.lock_forbidding(statement).map_or(Ok(()), |lock| Err(refusal(lock)))
}

/// Returns whether a lock forbids `msg`, and shows a notice if so.
pub fn forbids(model: &mut Model, msg: &Action) -> bool {
    let lock = lock_against(model, msg);
    if let Some(lock) = lock {
        model.notice = Some(Notice { text: refusal(lock), offer: None });
    }
    lock.is_some()
}

/// Returns the assignment's lock that forbids `msg`; `None` if `msg` is allowed.
pub fn lock_against(model: &Model, msg: &Action) -> Option<Lock> {
    // A puzzle's table isn't the run, until a run starts from it.
    if model.shows_puzzles() && matches!(msg, Action::LogEditor(edit) if *edit != LogEditorAction::Start) {
        return None;
    }
    let changes_logs = matches!(
        msg,
        Action::Tool(ToolAction::EditLogs)
            | Action::Tool(ToolAction::Open(Tool::Editor))
            | Action::LogEditor(_)
    );
    forbidding_lock(msg)
        .into_iter()
        .chain(changes_logs.then_some(Lock::Faults))
        .find(|lock| model.locks.has(*lock))
}

/// Returns the lock that would forbid a message.
fn forbidding_lock(msg: &Action) -> Option<Lock> {
    match msg {
        Action::Open(OpenAction::Text { text: Ok(text), .. } | OpenAction::File { text: Ok(text), .. })
            if backup::has_header(text) =>
        {
            None
        }
        Action::Open(OpenAction::RunWithout(..)) => None,
        Action::Open(_)
        | Action::Tool(ToolAction::EditLogs | ToolAction::Open(Tool::Editor))
        | Action::LogEditor(_) => Some(Lock::Settings),
        Action::Lesson(LessonAction::Hint) => Some(Lock::Hints),
        Action::Lesson(LessonAction::Solution) => Some(Lock::Solutions),
        Action::Command(Command::Enter | Command::Paste(_) | Command::Hear(_))
        | Action::Command(Command::Try(_)) => Some(Lock::Console),
        Action::Command(Command::Submit) => Some(Lock::Console),
        _ => None,
    }
}

pub fn refusal(lock: Lock) -> String {
    phrase!("message.locked_by", why = lock.sentence()).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::parameters::Parameters;

    #[test]
    fn locks_round_trip_through_a_lesson_link() {
        let parse_locks = |fragment: &str| Parameters::parse(fragment).locks().0;
        let locks = Locks::read("hints,solutions");
        let fragment = append_locks("#challenge=elect-s3", locks);
        assert_eq!(fragment, "#challenge=elect-s3&locks=hints,solutions");
        assert_eq!(parse_locks(&fragment), locks);
        assert_eq!(append_locks("#lesson=a&step=b", Locks::default()), "#lesson=a&step=b");
        assert!(parse_locks("#lesson=a&step=locks").is_empty());
    }
}
