//! Puts saved runs in an order, and opens one after another.

use crate::ui::base::direction::Direction;
use crate::ui::state::activities::story::playlist::open;
use crate::ui::state::model::Model;
use crate::ui::state::model::playlist::PlaylistMsg;
use crate::ui::state::model::runs::{Runs, SavedRunInfo};
use crate::ui::state::time::notes;
use crate::ui::state::tools::screen;
use crate::words::language::phrase;

pub(crate) fn update(model: &mut Model, msg: PlaylistMsg) {
    let playlist = &mut model.playlist;
    playlist.is_unsaved = true;
    playlist.status.clear();
    match msg {
        PlaylistMsg::Add(name) => {
            playlist.remove(&name);
            playlist.names.push(name);
        }
        PlaylistMsg::AddOpen => update(model, PlaylistMsg::Add(model.runs.name.clone())),
        PlaylistMsg::Remove(name) => playlist.remove(&name),
        PlaylistMsg::Move(name, direction) => {
            if let Some((from, to)) = playlist.position(&name).zip(playlist.neighbour(&name, direction)) {
                playlist.names.swap(from, to);
            }
        }
        PlaylistMsg::Present => present(model, 0),
        PlaylistMsg::Kept { names, presents } => {
            playlist.received.clear();
            playlist.status = phrase!("playlist.kept", n = names.len()).to_string();
            playlist.names.retain(|name| !names.contains(name));
            let first = playlist.names.len();
            playlist.names.extend_from_slice(&names);
            make_room_for(&mut model.runs, &names);
            if presents {
                present(model, first);
            }
        }
        PlaylistMsg::Decline => playlist.received.clear(),
        PlaylistMsg::Report(status) => playlist.status = status,
    }
}

/// Notes that runs have been stored under these names. If the open run has one of them and isn't saved yet, it gets another.
fn make_room_for(runs: &mut Runs, names: &[String]) {
    let is_saved = runs.kept.iter().any(|run| run.name == runs.name);
    let new = names.iter().filter(|name| runs.kept.iter().all(|run| run.name != **name));
    let new: Vec<_> = new.map(|name| SavedRunInfo { name: name.clone(), size: 0, modified: false }).collect();
    runs.kept.extend(new);
    if !is_saved && names.contains(&runs.name) {
        runs.name = runs.new_name();
    }
}

/// Starts the presenter view with the run at this position.
fn present(model: &mut Model, position: usize) {
    if open(model, position, Direction::Onward) && !model.screen.present {
        model.screen.close_tool();
        screen::toggle_presenting(model);
    }
}

/// Goes to the first stop of a run that the clicker has opened, or to its last stop if the clicker went back.
pub(super) fn on_opened(model: &mut Model, direction: Direction) {
    model.playlist.recorded_until = Some(model.latest);
    let count = notes::slide(model).count;
    match direction {
        Direction::Onward => notes::go_to_number(&mut model.playhead(), count.min(1)),
        Direction::Back if count > 0 => notes::go_to_number(&mut model.playhead(), count),
        Direction::Back => model.playhead().go_to_latest(),
    }
}
