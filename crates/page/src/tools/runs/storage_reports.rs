//! Shows what the storage reports: its lists, what isn't saved, and where a run went.

use std::rc::Rc;

use crate::activities::lesson::progress_file;
use crate::model::Model;
use crate::model::action::{Action, OpenAction};
use crate::model::console::line::LineContent;
use crate::model::lesson::LessonState;
use crate::model::lesson::progress::Progress;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::runs::show_name;
use crate::model::storage::StorageReport;
use crate::run::autosave;
use crate::run::storage::{backup, is_seen};
use crate::tools::lecture::{self, playing};
use crate::tools::runs::{deleting, set_trouble};
use crate::words::language::phrase;

/// Handles a report, and returns the action that continues it, if there is one.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: StorageReport) -> Option<Action> {
    match msg {
        StorageReport::Listed { runs, lecture, progress, is_available } => {
            model.runs.kept = runs;
            model.lecture.replace_items(lecture);
            model.lecture.is_requested = true;
            autosave::claim_if_listed(model);
            playing::sync(model);
            adopt_progress(&mut model.lesson, &progress);
            autosave::give_up_taken_name(model);
            let trouble = describe_trouble(model, is_available);
            set_trouble(&mut model.run, &mut model.runs, trouble);
        }
        StorageReport::Moved(name) => {
            let old = std::mem::replace(&mut model.runs.name, name);
            let name = &model.runs.name;
            model.run.branches.renamed(&old, name);
            if model.visit.is_claimed(&old) {
                model.visit.claim_run(name);
            }
            let status =
                phrase!("storage.renamed", old = show_name(&old), name = show_name(name)).to_string();
            model.run.print(LineContent::Remark(status.clone()));
            model.runs.said = status;
        }
        StorageReport::LectureSaved { names, presents } => lecture::keep_received(model, &names, presents),
        StorageReport::SavedByCopy { pending, seen } => {
            model.pending = *pending;
            model.runs.seen = seen;
        }
        StorageReport::Closed(name) => model.notice = announce_closed(model, &name).or(model.notice.take()),
        // An outdated run is no loss, so the warning about an unsaved run stays.
        StorageReport::Outdated(_) if model.notice.as_ref().is_some_and(autosave::is_about_unsaved_run) => {}
        StorageReport::Outdated(name) => {
            model.notice = announce_outdated(model, name).or(model.notice.take())
        }
        StorageReport::Reused(name) => continue_as_saved_run(model, name),
        StorageReport::Restored { name, reopening } => {
            return deleting::show_restored(model, name, reopening);
        }
        StorageReport::BackupWritten(Ok(text)) => {
            model.effects.push(Effect::Download { name: backup::FILE_NAME.into(), text });
            progress_file::report(model, phrase!("backup.saved").to_string());
        }
        StorageReport::BackupWritten(Err(why)) => {
            progress_file::report(model, phrase!("storage.failed", why = why).to_string());
        }
        StorageReport::BackupMerged(added) => {
            let outcome = added.map_or(phrase!("playlist.no_room"), |n| phrase!("backup.merged", n = n));
            progress_file::report(model, outcome.to_string());
        }
    }
    None
}

fn continue_as_saved_run(model: &mut Model, name: String) {
    // Undoing the file's lines would take them out of a run that was there before.
    model.run.branches.clear_undo_stack();
    model.notice.take_if(|notice| *notice == autosave::announce_set_aside(&name));
    model.runs.said = phrase!("message.open", run = show_name(&name)).to_string();
    model.runs.name = name;
}

/// Adds what other tabs have stored to the course's progress.
fn adopt_progress(learning: &mut Rc<LessonState>, stored: &str) {
    let own = learning.course_progress.as_ref().unwrap_or(&learning.progress);
    let mut all = Progress::read(stored);
    // An open lesson saves its step whenever the progress names another, so two tabs would take turns forever.
    let left_at = all.left_at().filter(|_| learning.lesson.is_none());
    let left_at = left_at.map(|(lesson, step)| (lesson.to_owned(), step.to_owned()));
    all.merge_later(&own.write());
    left_at.iter().for_each(|(lesson, step)| all.leave_at(lesson, step));
    if all != *own {
        let learning = Rc::make_mut(learning);
        *learning.course_progress.as_mut().unwrap_or(&mut learning.progress) = all;
    }
}

/// Says why the open run isn't saved; `None` if it is, or needn't be.
fn describe_trouble(model: &Model, is_available: bool) -> Option<String> {
    let pending = &model.pending;
    let run = pending.runs.get(&model.runs.name).filter(|_| autosave::needs_saving(model))?;
    let name = show_name(&model.runs.name);
    let size = run.text.len() / 1_000 + 1;
    let sentence = match model.runs.kept.len() {
        _ if !is_available => phrase!("storage.none"),
        0 | 1 => phrase!("storage.shared", name = name, size = size),
        all => phrase!("storage.full", name = name, size = size, n = all),
    };
    Some(sentence.to_string())
}

/// Warns that a run was left unsaved, or says where it went if another run has taken its place.
fn announce_closed(model: &Model, name: &str) -> Option<Notice> {
    // An earlier place can have another run of the same name, if that run was deleted meanwhile.
    let is_other_run = model.pending.runs.get(name).is_some_and(|run| !is_seen(model.runs.seen, &run.text));
    if name == model.runs.name && !is_other_run {
        return None;
    }
    if let Some(warning) = autosave::warn_if_unsaved(model, name) {
        return Some(warning);
    }
    let is_shown_to_class = model.screen.present || model.lecture.is_on();
    let is_news = model.visit.has_replaced(name) && model.runs.has(name) && !is_shown_to_class;
    (is_news && model.notice.is_none()).then(|| autosave::announce_set_aside(name))
}

fn announce_outdated(model: &Model, name: String) -> Option<Notice> {
    if name != model.runs.name || model.screen.present || !autosave::needs_saving(model) {
        return None;
    }
    if !model.runs.has(&name) {
        let text = phrase!("storage.deleted_elsewhere", name = show_name(&name)).to_string();
        return Some(Notice { text, offer: None });
    }
    let text = phrase!("storage.changed_elsewhere", name = show_name(&name)).to_string();
    Some(Notice::new(text, phrase!("storage.open_newer").text(), Action::Open(OpenAction::Saved(name))))
}
