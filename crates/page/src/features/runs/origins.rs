//! Finds the release that has recorded a run, if it is deployed.

use crate::model::msg::Effect;
use crate::recording::link::Link;
use crate::recording::saved::SavedBranch;
use crate::timeline::Timeline;

/// The last release with each earlier version of the core. A deployment keeps it in the folder `v/NAME/`.
pub(crate) const RELEASES: [(u32, &str); 1] = [(1, "0.1.0")];

/// Asks the browser layer whether the release that recorded the run is deployed.
pub(super) fn find_release(timeline: &Timeline, effects: &mut Vec<Effect>) {
    let origin = timeline.player().origin();
    let Some((_, name)) = RELEASES.iter().find(|(core, _)| *core == origin.core_version) else { return };
    let recording = timeline.player().recording().clone();
    // That release reads no links with branches.
    let open =
        SavedBranch { now: timeline.moment(), ..SavedBranch::new(recording, timeline.latest(), origin) };
    effects
        .push(Effect::FindRelease { name, fragment: Link { run: open.into(), ..Link::default() }.encode() });
}
