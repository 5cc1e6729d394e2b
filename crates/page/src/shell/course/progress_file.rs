//! Saves the progress, and opens backups and progress files.

use std::rc::Rc;

use crate::features::lessons::course::Course;
use crate::features::lessons::effects::LessonEffect;
use crate::features::runs::pending::Request;
use crate::features::runs::storage::backup;
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::shell::model::Model;
use crate::words::language::phrase;

/// Merges a backup or a progress file into the visitor's work, or says why the file is refused.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn import(model: &mut Model, text: &Result<String, String>) {
    match text.as_deref().map_err(String::clone).and_then(backup::read) {
        // Progress alone needs no room in the storage, so it is taken at once.
        Ok(backup) if backup.runs.is_empty() && backup.playlist.is_empty() && backup.students.is_empty() => {
            let course = Rc::make_mut(&mut model.visitor.course);
            let progress = course.course_progress.as_mut().unwrap_or(&mut course.progress);
            // Reading the file has checked that this is progress.
            let _ = progress.take(&backup.progress);
            save(&mut model.effects, course);
            report(model, phrase!("course.imported_list").to_string());
        }
        Ok(backup) => model.request_storage(Request::MergeBackup(backup)),
        Err(why) => report(model, phrase!("course.not_imported", why = why).to_string()),
    }
}

/// Shows the outcome of saving or opening a backup under its buttons, and as a notice if those aren't shown.
pub fn report(model: &mut Model, text: String) {
    model.place.screen.backup_status.clone_from(&text);
    if !matches!(model.place.screen.library_tab(), Some(LibraryTab::Lessons | LibraryTab::Runs)) {
        model.place.screen.notice = Some(Notice { text, offer: None });
    }
}

/// Saves the progress in the course in the browser.
pub fn save(effects: &mut Vec<Effect>, course: &Course) {
    let text = course.course_progress.as_ref().unwrap_or(&course.progress).write();
    effects.push(Effect::Learn(LessonEffect::SaveProgress(Box::new((course.student_id, text)))));
}
