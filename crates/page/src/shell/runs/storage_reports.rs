//! Shows what the storage reports: its lists, what isn't saved, and where a run went.

use std::rc::Rc;

use crate::features::commands::console::line::LineContent;
use crate::features::lecture::{editing, playing};
use crate::features::lessons::attempt;
use crate::features::lessons::course::{progress_file, students};
use crate::features::runs::autosave;
use crate::features::runs::pending::StorageReport;
use crate::features::runs::saving;
use crate::features::runs::state::show_name;
use crate::features::runs::storage::{backup, is_seen};
use crate::model::action::{Action, OpenAction};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::{Page, RunPage};
use crate::shell;
use crate::shell::model::Model;
use crate::shell::runs::{deleting, set_save_error};
use crate::shell::update::finish;
use crate::words::language::{Slot, phrase};

/// Handles a report, and returns the action that continues it, if there is one.
pub fn update(model: &mut Model, msg: StorageReport) -> Option<Action> {
    match msg {
        StorageReport::Listed { runs, lecture, students, is_available } => {
            if students.current != model.visitor.course.student_id() {
                // Nothing of the earlier student's work stays on screen.
                model.with_run(attempt::keep_open);
                model.with_course(|course, cx| {
                    students::switch(course, cx, students.current, &students.progress)
                });
                model.visit.forget_steps();
                model.with_run(attempt::hand_over);
                finish(model, None);
            }
            if students.others != model.visitor.course.other_students() {
                Rc::make_mut(&mut model.visitor.course).set_other_students(students.others);
            }
            model.visitor.saved_runs.all = runs;
            model.place.lecture.replace_items(&mut model.visitor.lecture, lecture);
            saving::claim_if_listed(&mut model.visit, &model.visitor.lecture, model.place.activity.run());
            if playing::needs_sync(&model.page()) {
                shell::lecture::sync(model);
            }
            let has_lesson = model.page().lesson().is_some_and(|open| open.lesson().is_some());
            progress_file::adopt(&mut model.visitor.course, has_lesson, &students.progress);
            if let Some(name) = saving::find_other_name(&model.page())
                && let Some(run) = model.place.activity.run_mut()
            {
                run.rename(name);
            }
            let error = model.page().with_run().and_then(|page| describe_error(&page, is_available));
            model.place.activity.run_mut().into_iter().for_each(|run| set_save_error(run, error.clone()));
        }
        StorageReport::StudentRefused => {
            progress_file::report(&mut model.place.screen, phrase!("students.refused").to_string())
        }
        StorageReport::Moved(name) => {
            let run = model.place.activity.run_mut()?;
            let old = run.rename(name);
            let name = &run.name;
            if model.visit.is_claimed(&old) {
                model.visit.claim_run(name);
            }
            let status =
                phrase!("storage.renamed", old = show_name(&old), name = show_name(name)).to_string();
            run.print(LineContent::Remark(status.clone()));
            model.place.screen.status = status;
        }
        StorageReport::LectureSaved { names, presents } => {
            let first =
                model.with_lecture(|lecture, own, cx| editing::keep_received(lecture, own, cx, &names));
            shell::lecture::go(model, playing::find_start(&model.page(), first.filter(|_| presents)?));
        }
        StorageReport::SavedByCopy { pending, seen } => {
            model.services.pending = *pending;
            model.place.activity.run_mut()?.seen = seen;
        }
        StorageReport::Closed(name) => {
            model.place.screen.notice =
                announce_closed(&model.page(), &name).or(model.place.screen.notice.take())
        }
        // An outdated run is no loss, so the warning about an unsaved run stays.
        StorageReport::Outdated(_)
            if model.place.screen.notice.as_ref().is_some_and(autosave::is_about_unsaved_run) => {}
        StorageReport::Outdated(name) => {
            model.place.screen.notice = model
                .page()
                .with_run()
                .and_then(|page| announce_outdated(&page, name))
                .or(model.place.screen.notice.take())
        }
        StorageReport::Reused(name) => {
            let run = model.place.activity.run_mut()?;
            // Undoing the file's lines would take them out of a run that was there before.
            run.branches.clear_undo_stack();
            autosave::announce_reuse(&mut model.place.screen, &name);
            run.name = name;
        }
        StorageReport::Restored { name, reopening } => {
            return deleting::show_restored(model, name, reopening);
        }
        StorageReport::BackupWritten(Ok(text)) => {
            model.effects.push(Effect::Download { name: backup::FILE_NAME.into(), text });
            progress_file::report(&mut model.place.screen, phrase!("backup.saved").to_string());
        }
        StorageReport::BackupWritten(Err(why)) => {
            progress_file::report(&mut model.place.screen, phrase!("storage.failed", why = why).to_string());
        }
        StorageReport::BackupMerged { added: None, .. } => {
            progress_file::report(&mut model.place.screen, phrase!("playlist.no_room").to_string());
        }
        StorageReport::BackupMerged { added: Some(n), has_runs, has_lecture, has_progress } => {
            // A backup with several students can give the current one a name.
            model.effects.extend(students::reload(&model.visitor.course));
            let parts = [
                (has_runs || !(has_lecture || has_progress)).then(|| phrase!("backup.part.runs", n = n)),
                has_lecture.then(|| phrase!("backup.part.lecture")),
                has_progress.then(|| phrase!("backup.part.progress")),
            ];
            let parts = Slot::list(parts.iter().flatten().map(ToString::to_string));
            progress_file::report(
                &mut model.place.screen,
                phrase!("backup.imported", parts = parts).to_string(),
            );
        }
    }
    None
}

/// Says why the open run isn't saved; `None` if it is, or needn't be.
fn describe_error(page: &RunPage, is_available: bool) -> Option<String> {
    let pending = &page.services.pending;
    let run = pending.runs.get(&page.run.name).filter(|_| autosave::needs_saving(page))?;
    let name = show_name(&page.run.name);
    let size = run.text.len() / 1_000 + 1;
    let sentence = match page.visitor.saved_runs.all.len() {
        _ if !is_available => phrase!("storage.none"),
        0 | 1 => phrase!("storage.shared", name = name, size = size),
        all => phrase!("storage.full", name = name, size = size, n = all),
    };
    Some(sentence.to_string())
}

/// Warns that a run was left unsaved, or says where it went if another run has taken its place.
fn announce_closed(page: &Page, name: &str) -> Option<Notice> {
    // An earlier place can have another run of the same name, if that run was deleted meanwhile.
    let is_other_run = page
        .services
        .pending
        .runs
        .get(name)
        .is_some_and(|run| !is_seen(page.run().and_then(|run| run.seen), &run.text));
    if page.run_name() == Some(name) && !is_other_run {
        return None;
    }
    if let Some(warning) = autosave::warn_if_unsaved(page.services, name) {
        return Some(warning);
    }
    let is_shown_to_class = !page.surface.reports_on_storage() || page.lecture.is_on();
    let is_news = page.visit.has_replaced(name, page.is_own())
        && page.visitor.saved_runs.has(name)
        && !is_shown_to_class;
    (is_news && page.screen.notice.is_none()).then(|| autosave::announce_set_aside(name))
}

fn announce_outdated(page: &RunPage, name: String) -> Option<Notice> {
    if name != page.run.name || !page.surface.reports_on_storage() || !autosave::needs_saving(page) {
        return None;
    }
    if !page.visitor.saved_runs.has(&name) {
        let text = phrase!("storage.deleted_elsewhere", name = show_name(&name)).to_string();
        return Some(Notice { text, offer: None });
    }
    let text = phrase!("storage.changed_elsewhere", name = show_name(&name)).to_string();
    Some(Notice::new(text, phrase!("storage.open_newer").text(), Action::Open(OpenAction::Saved(name))))
}
