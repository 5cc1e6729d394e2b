//! Opens one run of the playlist after another.

use crate::ui::base::direction::Direction;
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::run::autosave;

/// Opens the run before or after the open one. Returns `false` if the playlist has no such run.
pub(crate) fn open_neighbour(model: &mut Model, direction: Direction) -> bool {
    model
        .playlist
        .neighbour(&model.runs.name, direction)
        .is_some_and(|position| open(model, position, direction))
}

pub(crate) fn open(model: &mut Model, position: usize, direction: Direction) -> bool {
    let Some(name) = model.playlist.names.get(position).cloned() else { return false };
    if !autosave::may_leave(&mut model.runs) {
        model.telling.refuse(model.now, &model.runs.said);
        return false;
    }
    autosave::schedule_save(model);
    model.playlist.arrival = Some(direction);
    model.errands.push(SideEffect::FetchRun(name));
    true
}
