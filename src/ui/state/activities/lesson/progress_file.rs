//! Saving, exporting and importing progress.

use std::rc::Rc;

use crate::ui::state::model::Model;
use crate::ui::state::model::lesson::LessonState;
use crate::ui::state::model::lesson::effects::LessonEffect;
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::model::notice::Notice;
use crate::words::language::phrase;

/// Downloads the progress as a file.
pub(crate) fn export(errands: &mut Vec<SideEffect>, learning: &LessonState) {
    let text = learning.progress.write();
    errands.push(SideEffect::HandOver { name: "raftarium progress.txt".into(), text });
}

/// Merges a progress file into the current progress.
pub(crate) fn import(
    learning: &mut Rc<LessonState>,
    errands: &mut Vec<SideEffect>,
    text: Result<String, String>,
) {
    let learning = Rc::make_mut(learning);
    let progress = learning.course_progress.as_mut().unwrap_or(&mut learning.progress);
    let taken = text.and_then(|text| progress.take(&text));
    learning.said = match taken {
        Ok(()) => phrase!("course.imported_list").text().into(),
        Err(why) => phrase!("course.not_imported", why = why).to_string(),
    };
    save(errands, learning);
}

/// Imports a progress file that was opened as a run, and shows a notice.
pub(crate) fn import_opened_file(model: &mut Model, text: Result<String, String>) {
    import(&mut model.learning, &mut model.errands, text);
    model.notice = Some(Notice { text: model.learning.said.clone(), offer: None });
}

/// Saves the progress in the course in the browser.
pub(crate) fn save(errands: &mut Vec<SideEffect>, learning: &LessonState) {
    let effect = LessonEffect::Keep(learning.course_progress.as_ref().unwrap_or(&learning.progress).write());
    errands.push(SideEffect::Learn(effect));
}
