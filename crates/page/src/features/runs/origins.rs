//! Warns if a run recorded by another version plays differently in this one, and links to that release if it
//! is deployed.

use crate::features::commands::console::line::LineContent;
use crate::model::action::{Action, PageAction};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::recording::link::Link;
use crate::recording::saved::SavedBranch;
use crate::words::language::phrase;

/// The last release with each earlier version of the core. A deployment keeps it in the folder `v/NAME/`.
pub(crate) const RELEASES: [(u32, &str); 1] = [(1, "0.1.0")];

/// Warns once if the run has reached its limit of memory, and once as soon as a difference is detected.
pub(crate) fn warn(run: &mut Run, notice: &mut Option<Notice>, effects: &mut Vec<Effect>) {
    // Each statement clears the notice, so the warning waits for the last line of a paste or a script.
    let has_more_lines = run.timeline.runs_script() || !run.commands.queue().is_empty();
    if run.timeline.player().exceeds_memory_limit()
        && !run.is_large
        && !run.timeline.tracks_real_time()
        && !has_more_lines
    {
        run.is_large = true;
        *notice = Some(Notice { text: phrase!("open.memory").text().into(), offer: None });
    }
    if run.timeline.is_batching() || run.told_of_origin || !run.timeline.player().is_foreign() {
        return;
    }
    let Some(text) = run.timeline.player().describe_divergence(run.timeline.latest()) else { return };
    run.told_of_origin = true;
    run.print(LineContent::Refused(text.clone()));
    *notice = Some(Notice { text, offer: None });
    find_release(run, effects);
}

/// Asks the browser layer whether the release that recorded the run is deployed.
fn find_release(run: &Run, effects: &mut Vec<Effect>) {
    let origin = run.timeline.player().origin();
    let Some((_, name)) = RELEASES.iter().find(|(core, _)| *core == origin.core_version) else { return };
    let recording = run.timeline.player().recording().clone();
    // That release reads no links with branches.
    let open = SavedBranch {
        now: run.timeline.moment(),
        ..SavedBranch::new(recording, run.timeline.latest(), origin)
    };
    effects
        .push(Effect::FindRelease { name, fragment: Link { run: open.into(), ..Link::default() }.encode() });
}

/// Adds a button to the warning that opens the run at `address`.
pub(crate) fn add_release_button(run: &Run, notice: &mut Option<Notice>, address: String) {
    if let Some(notice) = notice.as_mut().filter(|notice| run.told_of_origin && notice.offer.is_none()) {
        notice.offer = Some((phrase!("open.there").text(), Action::Page(PageAction::Visit(address))));
    }
}
