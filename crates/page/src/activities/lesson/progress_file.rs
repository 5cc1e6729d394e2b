//! Saves the progress, and opens backups and progress files.

use std::rc::Rc;

use crate::model::Model;
use crate::model::layout::Shelf;
use crate::model::lesson::LessonState;
use crate::model::lesson::effects::LessonEffect;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::storage::Request;
use crate::run::storage::backup;
use crate::words::language::phrase;

/// Merges a backup or a progress file into the visitor's work, or says why the file is refused.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn import(model: &mut Model, text: &Result<String, String>) {
    match text.as_deref().map_err(String::clone).and_then(backup::read) {
        // Progress alone needs no room in the storage, so it is taken at once.
        Ok(backup) if backup.runs.is_empty() && backup.playlist.is_empty() => {
            let learning = Rc::make_mut(&mut model.lesson);
            let progress = learning.course_progress.as_mut().unwrap_or(&mut learning.progress);
            // Reading the file has checked that this is progress.
            let _ = progress.take(&backup.progress);
            save(&mut model.effects, learning);
            report(model, phrase!("course.imported_list").to_string());
        }
        Ok(backup) => model.request_storage(Request::MergeBackup(backup)),
        Err(why) => report(model, phrase!("course.not_imported", why = why).to_string()),
    }
}

/// Shows the outcome of saving or opening a backup under its buttons, and as a notice if those aren't shown.
pub fn report(model: &mut Model, text: String) {
    Rc::make_mut(&mut model.lesson).said.clone_from(&text);
    if !matches!(model.screen.shelf(), Some(Shelf::Lessons | Shelf::Runs)) {
        model.notice = Some(Notice { text, offer: None });
    }
}

/// Saves the progress in the course in the browser.
pub fn save(errands: &mut Vec<Effect>, learning: &LessonState) {
    let effect =
        LessonEffect::SaveProgress(learning.course_progress.as_ref().unwrap_or(&learning.progress).write());
    errands.push(Effect::Learn(effect));
}
