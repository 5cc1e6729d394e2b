//! Warns if a run recorded by another version plays differently in this one, and links to that release if it
//! is deployed.

use std::rc::Rc;

use crate::recording::link::{Link, Options, View};
use crate::ui::state::console::state::line::LineContent;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::notice::Notice;
use crate::words::language::phrase;

/// The last release with each earlier version of the core. A deployment keeps it in the folder `v/NAME/`.
pub const RELEASES: [(u32, &str); 1] = [(1, "0.1.0")];

/// Shows the warning once, as soon as a difference is detected.
pub(crate) fn warn_if_different(model: &mut Model) {
    if model.told_of_origin || !model.player.is_foreign() {
        return;
    }
    let Some(text) = model.player.describe_divergence(model.latest) else { return };
    model.told_of_origin = true;
    Rc::make_mut(&mut model.talk).append(model.now, LineContent::Refused(text.clone()));
    model.notice = Some(Notice { text, offer: None });
    find_release(model);
}

/// Asks the browser layer whether the release that recorded the run is deployed.
fn find_release(model: &mut Model) {
    let origin = model.player.origin();
    let Some((_, name)) = RELEASES.iter().find(|(core, _)| *core == origin.core_version) else { return };
    let (recording, now) = (model.player.recording().clone(), model.moment());
    let link = Link { recording, end: model.latest, now, options: Options::default(), view: View::default() };
    model.errands.push(SideEffect::FindRelease { name, fragment: link.encode_with(&origin) });
}

/// Adds a button to the warning that opens the run at `address`.
pub(crate) fn add_release_button(model: &mut Model, address: String) {
    if let Some(notice) =
        model.notice.as_mut().filter(|notice| model.told_of_origin && notice.offer.is_none())
    {
        notice.offer = Some((phrase!("open.there").text(), Msg::Visit(address)));
    }
}
