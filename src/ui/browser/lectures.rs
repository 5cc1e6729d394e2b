//! Hands a lecture out as a link or a file.

use yew::Callback;

use crate::ui::browser::{clipboard, files, site};
use crate::ui::state::features::share::dialog::describe_copy;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::words::language::phrase;
use crate::words::with_gap;

/// The length of a message in Discord. For a longer link, the page recommends the file.
const MAX_CHAT_LETTERS: usize = 2_000;

/// Returns the link, or without a site only its fragment, which any page can open from a file.
fn make_link(fragment: String) -> String {
    site::address().unwrap_or_default() + &fragment
}

pub(crate) fn copy_link(fragment: Result<String, String>, send: &Callback<Msg>) {
    let report = send.reform(|status| Msg::Reply(Ticket::Page, Reply::LectureStatus(status)));
    let link = match fragment.map(make_link) {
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

pub(crate) fn save_file(fragment: Result<String, String>, send: &Callback<Msg>) {
    let status = fragment.map(make_link).map(|link| {
        files::download_text(&format!("{}.txt", phrase!("playlist.title")), &(link + "\n"));
        phrase!("playlist.saved").to_string()
    });
    send.emit(Msg::Reply(Ticket::Page, Reply::LectureStatus(status.unwrap_or_else(|why| why))));
}
