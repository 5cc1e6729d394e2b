//! A run is kept as it goes, and left only if it is kept.

use crate::ui::state::console::stepping;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Errand;
use crate::ui::state::run::kept;
use crate::ui::state::run::runs::opening::open;
use crate::ui::state::run::runs::{Shelved, mark};

/// Something was done to the run: it is kept; of a script that is being said, what comes of it in the end.
pub fn touched(model: &mut Model) {
    if !stepping::goes(model) && !model.errands.contains(&Errand::KeepRun) && is_to_be_kept(model) {
        model.errands.push(Errand::KeepRun);
    }
}

/// Whether the open run would be missed. That of a lesson is the lesson's, until somebody takes it over.
pub fn is_to_be_kept(model: &Model) -> bool {
    !model.learning.is_staged() && is_touched(model)
}

fn is_touched(model: &Model) -> bool {
    let recording = model.player.recording();
    let is_changed =
        recording.acts.len() > usize::from(model.guide.wrote) || recording.setup != Model::first_setup();
    is_changed && model.guide.watched().is_none()
}

/// A run that is not kept would be lost.
pub(crate) fn may_leave(model: &mut Model) -> bool {
    if model.runs.trouble.is_some() {
        model.runs.said = format!("{} is not kept: export it, or forget it, first.", model.runs.name);
    }
    model.runs.trouble.is_none()
}

/// What follows is another run; this one is kept as it is under its name. False if it cannot be left.
pub fn branch_off(model: &mut Model, how: &str) -> bool {
    if !may_leave(model) {
        model.telling.refuse(model.now, &model.runs.said.clone());
        return false;
    }
    let (name, text) = (model.runs.name.clone(), kept::write(model));
    model.runs.kept.retain(|kept| kept.name != name);
    let modified = kept::is_modified(&text);
    model.runs.kept.push(Shelved { name: name.clone(), size: text.len(), modified });
    model.runs.name = model.runs.free(&format!("{name} {how}"));
    model.errands.push(Errand::KeepText { name, text });
    true
}

/// Keeps the run as it is under its name, if something was done to it: another one takes its place for a while.
pub(crate) fn put_away(model: &mut Model) -> (String, String) {
    let (name, text) = (model.runs.name.clone(), kept::write(model));
    if is_touched(model) {
        model.errands.push(Errand::KeepText { name: name.clone(), text: text.clone() });
    }
    (name, text)
}

/// Brings back what was put away.
pub(crate) fn bring_back(model: &mut Model, name: String, text: &str) {
    // It was written here a moment ago.
    if open(model, text).is_ok() {
        model.runs.name = name;
        model.runs.seen.set(Some(mark(text)));
    }
}
