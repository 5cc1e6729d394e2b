//! Why an action isn't allowed, and how the page says so.

use super::Awaited;
use crate::recording::link::locks::Lock;
use crate::words::language::phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The action has no meaning here, as *Play* has none in a puzzle. Only a shortcut can ask for it.
    Meaningless,
    Loading(Awaited),
    Lock(Lock),
    Task,
    /// A lesson or an article has chosen the logs.
    FixedLogs,
    /// A real cluster has no such link.
    NoRealLink,
    /// What real servers did can't be undone.
    Irreversible,
}

impl Refusal {
    /// Returns the reason for the visitor; `None` if it needs no words.
    pub fn describe(self) -> Option<String> {
        let reason = match self {
            Refusal::Meaningless => return None,
            Refusal::Lock(lock) => phrase!("message.locked_by", why = lock.sentence()),
            Refusal::Loading(Awaited::Lesson) => phrase!("lesson.awaited"),
            Refusal::Loading(Awaited::RealServers) => phrase!("live.real_servers_arent"),
            // It quotes no statement, because the learner may have pressed a button, or typed `crash` for `kill`.
            Refusal::Task => phrase!("task.forbidden"),
            Refusal::FixedLogs => phrase!("editor.in_lesson"),
            Refusal::NoRealLink => phrase!("live.real_cluster"),
            Refusal::Irreversible => phrase!("live.what_real_servers_did"),
        };
        Some(reason.to_string())
    }

    /// Returns why a line is refused. Such a refusal always has words.
    pub(crate) fn into_reason(self) -> String {
        self.describe().unwrap_or_default()
    }
}
