//! Saves the progress, and opens backups and progress files.

use std::rc::Rc;

use crate::features::lessons::course::Course;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::progress::Progress;
use crate::features::runs::pending;
use crate::features::runs::storage::backup;
use crate::model::context::{Context, Request};
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::screen::Screen;
use crate::words::language::phrase;

/// Merges a backup or a progress file into the visitor's work, or says why the file is refused.
pub fn import(course: &mut Rc<Course>, cx: &mut Context, text: &Result<String, String>) {
    match text.as_deref().map_err(String::clone).and_then(backup::read) {
        // Progress alone needs no room in the storage, so it is taken at once.
        Ok(backup) if backup.runs.is_empty() && backup.playlist.is_empty() && backup.students.is_empty() => {
            let course = Rc::make_mut(course);
            // Reading the file has checked that this is progress.
            let _ = course.own_progress_mut().take(&backup.progress);
            save(cx.effects, course);
            report(cx.screen, phrase!("course.imported_list").to_string());
        }
        Ok(backup) => cx.request(Request::Storage(pending::Request::MergeBackup(backup))),
        Err(why) => report(cx.screen, phrase!("course.not_imported", why = why).to_string()),
    }
}

/// Shows the outcome of saving or opening a backup under its buttons, and as a notice if those aren't shown.
pub fn report(screen: &mut Screen, text: String) {
    screen.backup_status.clone_from(&text);
    if !matches!(screen.library_tab(), Some(LibraryTab::Lessons | LibraryTab::Runs)) {
        screen.notice = Some(Notice { text, offer: None });
    }
}

/// Saves the progress in the course in the browser.
pub fn save(effects: &mut Vec<Effect>, course: &Course) {
    let text = course.own_progress().write();
    effects.push(Effect::Learn(LessonEffect::SaveProgress(Box::new((course.student_id, text)))));
}

/// Adds what other tabs have stored to the course's progress.
pub(crate) fn adopt(course: &mut Rc<Course>, has_lesson: bool, stored: &str) {
    let own = course.own_progress();
    let mut all = Progress::read(stored);
    // An open lesson saves its step whenever the progress names another, so two tabs would take turns forever.
    let left_at = all.left_at().filter(|_| !has_lesson);
    let left_at = left_at.map(|(lesson, step)| (lesson.to_owned(), step.to_owned()));
    all.merge_later(&own.write());
    left_at.iter().for_each(|(lesson, step)| all.leave_at(lesson, step));
    if all != *own {
        *Rc::make_mut(course).own_progress_mut() = all;
    }
}
