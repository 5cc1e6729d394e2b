//! Warns if a run recorded by another version plays differently in this one, and links to that release if it
//! is deployed.

use std::rc::Rc;

use crate::model::console::line::LineContent;
use crate::model::msg::{Msg, SideEffect};
use crate::model::notice::Notice;
use crate::recording::Moment;
use crate::recording::link::{Link, Options, View};
use crate::time::playhead::Playhead;
use crate::words::language::phrase;

/// The last release with each earlier version of the core. A deployment keeps it in the folder `v/NAME/`.
pub const RELEASES: [(u32, &str); 1] = [(1, "0.1.0")];

/// Shows the warning once, as soon as a difference is detected.
pub fn warn_if_different(playhead: &mut Playhead) {
    if *playhead.told_of_origin || !playhead.player.is_foreign() {
        return;
    }
    let Some(text) = playhead.player.describe_divergence(*playhead.latest) else { return };
    *playhead.told_of_origin = true;
    Rc::make_mut(playhead.talk).append(*playhead.now, LineContent::Refused(text.clone()));
    *playhead.notice = Some(Notice { text, offer: None });
    find_release(playhead);
}

/// Asks the browser layer whether the release that recorded the run is deployed.
fn find_release(playhead: &mut Playhead) {
    let origin = playhead.player.origin();
    let Some((_, name)) = RELEASES.iter().find(|(core, _)| *core == origin.core_version) else { return };
    let recording = playhead.player.recording().clone();
    let now = playhead.dragged_to().map_or_else(|| playhead.player.moment(), Moment::end_of);
    let link =
        Link { recording, end: *playhead.latest, now, options: Options::default(), view: View::default() };
    playhead.errands.push(SideEffect::FindRelease { name, fragment: link.encode_with(&origin) });
}

/// Adds a button to the warning that opens the run at `address`.
pub fn add_release_button(playhead: &mut Playhead, address: String) {
    if let Some(notice) =
        playhead.notice.as_mut().filter(|notice| *playhead.told_of_origin && notice.offer.is_none())
    {
        notice.offer = Some((phrase!("open.there").text(), Msg::Visit(address)));
    }
}
