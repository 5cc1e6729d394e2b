//! Assignments: links that lock features such as settings or hints. The page announces the locks, and `Policy`
//! enforces them.

use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::policy::Refusal;
use crate::recording::link::locks::{Lock, Locks};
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

/// Shows a notice that lists the locks.
pub(crate) fn show_locks(cx: &mut Context) {
    let locks = Lock::ALL.into_iter().filter(|lock| cx.visitor.locks.has(*lock));
    let locks: Vec<String> = locks.map(|lock| lock.sentence().into()).collect();
    let mut text = phrase!("assignment.locks", locks = Slot::list(&locks)).to_string();
    if let Some(name) = &cx.screen.unknown_lock {
        let report = phrase!("assignment.unknown_lock", name = cut(name, MAX_SHOWN_LOCK_LENGTH));
        text = with_gap(&report.to_string()) + &text;
    }
    cx.screen.notice = (!locks.is_empty()).then_some(Notice { text, offer: None });
}

pub(crate) fn show_refusal(notice: &mut Option<Notice>, refusal: Refusal) {
    if let Some(text) = refusal.describe() {
        *notice = Some(Notice { text, offer: None });
    }
}

/// What *Next* does when it comes to a solution or an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reveal {
    Show,
    /// Nothing, because the page has only just said that solutions are locked.
    Wait,
    Skip,
}

/// Decides whether *Next* shows a solution. A lecturer may not expect the lock, so their first press only reports it.
pub(crate) fn decide_reveal(cx: &mut Context) -> Reveal {
    if !cx.visitor.locks.has(Lock::Solutions) {
        return Reveal::Show;
    }
    let text = Refusal::Lock(Lock::Solutions).into_reason();
    let is_lecturing = cx.surface.has_clicker() || cx.lecture.is_on();
    if !is_lecturing || cx.screen.notice.take_if(|notice| notice.text == text).is_some() {
        return Reveal::Skip;
    }
    cx.screen.notice = Some(Notice { text, offer: None });
    Reveal::Wait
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
