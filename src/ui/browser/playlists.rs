//! Takes a playlist out of the browser's storage, and puts a received one in.

use yew::Callback;

use crate::recording::link::MAX_LINK_LENGTH;
use crate::ui::browser::{clipboard, files, run_storage, window};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::playlist::{NamedRun, PlaylistMsg};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::tools::runs::{RunsMsg, playlist_link};
use crate::ui::state::tools::sharing::describe_copy;
use crate::words::language::phrase;
use crate::words::with_gap;

/// Returns the link to the runs with these names, or why there can be none.
fn make_link(names: &[String]) -> Result<String, String> {
    let load = |name: &String| match run_storage::load_run(name) {
        Some(text) => Ok(NamedRun { name: name.clone(), text }),
        None => Err(phrase!("playlist.missing", name = name).to_string()),
    };
    let fragment = playlist_link::encode(&names.iter().map(load).collect::<Result<Vec<_>, _>>()?)?;
    let address = window().location().href().unwrap_or_default();
    Ok(format!("{}{fragment}", address.split(['?', '#']).next().unwrap_or_default()))
}

pub(crate) fn copy_link(names: &[String], send: &Callback<Msg>) {
    let report = send.reform(|status| wrap(PlaylistMsg::Report(status)));
    let link = match make_link(names) {
        Ok(link) => link,
        Err(why) => return report.emit(why),
    };
    let is_long = link.len() > MAX_LINK_LENGTH;
    clipboard::copy(&link, move |is_copied| {
        report.emit(match (is_copied, is_long) {
            (false, _) => phrase!("playlist.not_copied").to_string(),
            (true, false) => describe_copy(true).into(),
            (true, true) => {
                with_gap(describe_copy(true))
                    + &phrase!("share.too_long", n = MAX_LINK_LENGTH / 1_000).to_string()
            }
        })
    });
}

pub(crate) fn save_file(names: &[String], send: &Callback<Msg>) {
    let status = make_link(names).map(|link| {
        files::download_text(&format!("{}.txt", phrase!("playlist.title")), &(link + "\n"));
        phrase!("playlist.saved").to_string()
    });
    send.emit(wrap(PlaylistMsg::Report(status.unwrap_or_else(|why| why))));
}

/// Stores all of these runs, or none of them if the storage is too full.
pub(crate) fn keep(runs: &[NamedRun], presents: bool, send: &Callback<Msg>) {
    let runs = playlist_link::choose_names(runs, &run_storage::load_run);
    let new: Vec<_> = runs.iter().filter(|run| run_storage::load_run(&run.name).is_none()).collect();
    if !new.iter().all(|run| run_storage::store_text(&run.name, &run.text)) {
        new.iter().for_each(|run| run_storage::remove_text(&run.name));
        return send.emit(wrap(PlaylistMsg::Report(phrase!("playlist.no_room").to_string())));
    }
    let names = runs.into_iter().map(|run| run.name).collect();
    send.emit(wrap(PlaylistMsg::Kept { names, presents }));
    send.emit(Msg::Runs(RunsMsg::Kept(Ok(run_storage::all()))));
}

fn wrap(msg: PlaylistMsg) -> Msg {
    Msg::Stage(StageMsg::Playlist(msg))
}
