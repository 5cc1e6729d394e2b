//! Invariants 11 and 12: a reply disturbs nothing, and the text in the command field stays.

use super::super::observation::Activity;
use super::super::replies::Reply;
use super::super::step::Aim;
use super::{Change, Violation, require};

/// Returns whether the visitor waits for this reply at the open place.
fn is_awaited(change: &Change, reply: &Reply) -> bool {
    let before = change.before;
    match reply {
        Reply::Lesson(_) | Reply::Connection => before.activity == Activity::Loading,
        Reply::Search | Reply::PickedFile if change.session_before.has_acted_since(reply) => false,
        Reply::Search => change.searched_at == Some(before.place),
        Reply::PickedFile => change.session_before.picked_at() == Some(before.place.id),
        Reply::Cases
        | Reply::SavedFile
        | Reply::Clipboard
        | Reply::Outdated(_)
        | Reply::News
        | Reply::Answer(_) => false,
    }
}

/// A reply changes no place, job or text in the field, unless the visitor awaits it there.
pub fn check_reply(change: &Change) -> Result<(), Violation> {
    if change.reply().is_none_or(|reply| is_awaited(change, reply)) {
        return Ok(());
    }
    let (before, after) = (change.before, change.after);
    let path = change.path();
    let summary = format!("{path} replaces a {:?} that doesn't await it", before.activity);
    require(before.place == after.place, summary, || change.show_both())?;
    let job = before.job.or(after.job).map(|job| format!("{job:?}")).unwrap_or_default();
    require(before.job == after.job, format!("{path} stops or starts a {job}"), || change.show_both())?;
    require(before.field == after.field, format!("{path} changes the field"), || change.show_both())
}

/// Text in the field goes only when it is sent, edited or replaced by an offer. It belongs to its place.
pub fn check_field(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    let may_change = change.step.verb.is_typed() || matches!(change.intent.action, Aim::Edit | Aim::Reload);
    let is_kept = before.field.is_empty() || before.field == after.field || before.place.id != after.place.id;
    require(is_kept || may_change, format!("{} empties the field", change.path()), || change.show_both())
}
