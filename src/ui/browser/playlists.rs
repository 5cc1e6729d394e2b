//! Hands a playlist out as a link or a file.

use yew::Callback;

use crate::ui::browser::{clipboard, files, window};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::playlist::{NamedRun, PlaylistMsg};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::run::storage::SavedWork;
use crate::ui::state::tools::runs::playlist_link;
use crate::ui::state::tools::sharing::describe_copy;
use crate::words::language::phrase;
use crate::words::with_gap;

/// The length of a message in Discord. For a longer link, the page recommends the file.
const MAX_CHAT_LETTERS: usize = 2_000;

/// Returns the link to the runs with these names, or why there can be none.
fn make_link(work: &SavedWork, names: &[String]) -> Result<String, String> {
    let load = |name: &String| match work.load_run(name) {
        Some(text) => Ok(NamedRun { name: name.clone(), text }),
        None => Err(phrase!("playlist.missing", name = name).to_string()),
    };
    let fragment = playlist_link::encode(&names.iter().map(load).collect::<Result<Vec<_>, _>>()?)?;
    let address = window().location().href().unwrap_or_default();
    Ok(format!("{}{fragment}", address.split(['?', '#']).next().unwrap_or_default()))
}

pub(crate) fn copy_link(work: &SavedWork, names: &[String], send: &Callback<Msg>) {
    let report = send.reform(|status| wrap(PlaylistMsg::Report(status)));
    let link = match make_link(work, names) {
        Ok(link) => link,
        Err(why) => return report.emit(why),
    };
    let is_long = link.len() > MAX_CHAT_LETTERS;
    clipboard::copy(&link, move |is_copied| {
        report.emit(match (is_copied, is_long) {
            (false, _) => phrase!("playlist.not_copied").to_string(),
            (true, false) => describe_copy(true).into(),
            (true, true) => {
                with_gap(describe_copy(true))
                    + &phrase!("share.too_long", n = MAX_CHAT_LETTERS / 1_000).to_string()
            }
        })
    });
}

pub(crate) fn save_file(work: &SavedWork, names: &[String], send: &Callback<Msg>) {
    let status = make_link(work, names).map(|link| {
        files::download_text(&format!("{}.txt", phrase!("playlist.title")), &(link + "\n"));
        phrase!("playlist.saved").to_string()
    });
    send.emit(wrap(PlaylistMsg::Report(status.unwrap_or_else(|why| why))));
}

fn wrap(msg: PlaylistMsg) -> Msg {
    Msg::Stage(StageMsg::Playlist(msg))
}
