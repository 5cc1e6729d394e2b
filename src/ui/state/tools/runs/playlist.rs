//! Puts saved runs in an order, and opens one after another.

use crate::ui::base::direction::Direction;
use crate::ui::state::activities::story::playlist::open;
use crate::ui::state::model::Model;
use crate::ui::state::model::playlist::{PlaylistEdit, PlaylistMsg};
use crate::ui::state::model::storage::Request;
use crate::ui::state::time::notes;
use crate::ui::state::tools::screen;
use crate::words::language::phrase;

pub(crate) fn update(model: &mut Model, msg: PlaylistMsg) {
    let playlist = &mut model.playlist;
    playlist.status.clear();
    match msg {
        PlaylistMsg::Add(name) => edit(model, PlaylistEdit::Append(vec![name])),
        PlaylistMsg::AddOpen => update(model, PlaylistMsg::Add(model.runs.name.clone())),
        PlaylistMsg::Remove(name) => edit(model, PlaylistEdit::Remove(name)),
        PlaylistMsg::Move(name, direction) => {
            if let Some(position) = playlist.neighbour(&name, direction) {
                let neighbour = playlist.names[position].clone();
                edit(model, PlaylistEdit::Swap(name, neighbour));
            }
        }
        PlaylistMsg::Keep { presents } => {
            let runs = playlist.received.clone();
            model.request_storage(Request::KeepPlaylist { runs, presents });
        }
        PlaylistMsg::Present => present(model, 0),
        PlaylistMsg::Kept { names, presents } => {
            playlist.received.clear();
            playlist.status = phrase!("playlist.kept", n = names.len()).to_string();
            let first = playlist.names.iter().filter(|name| !names.contains(name)).count();
            edit(model, PlaylistEdit::Append(names));
            if presents {
                present(model, first);
            }
        }
        PlaylistMsg::Decline => playlist.received.clear(),
        PlaylistMsg::Report(status) => playlist.status = status,
    }
}

/// Changes the list that is shown, and asks for the same change to the stored one.
fn edit(model: &mut Model, edit: PlaylistEdit) {
    edit.apply(&mut model.playlist.names);
    model.request_storage(Request::EditPlaylist(edit));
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
