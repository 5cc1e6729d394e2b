//! Prepares the runs of scenarios and situations, and leaves a story.

use crate::examples::scenarios::Scenario;
use crate::features::guide::state::Guide;
use crate::model::action::Action;
use crate::model::activity::{Move, Role, Story};
use crate::model::context::{Context, Request};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::store::text;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// The number of notes up to the picture (c) of Figure 8.
pub(crate) const SHARED_FIGURE_8_NOTES: usize = 5;

/// A longer unknown id is shortened in the notice.
const MAX_SHOWN_ID_LENGTH: usize = 32;

/// Says that no scenario has this id, and offers the list.
pub(crate) fn announce_unknown(id: &str) -> Notice {
    let text = match id {
        "" => phrase!("scenarios.unnamed").text().into(),
        id => phrase!("scenarios.unknown", id = text::cut(id, MAX_SHOWN_ID_LENGTH)).to_string(),
    };
    Notice::new(text, phrase!("scenarios.all").text(), Action::Show(Dialog::Scenarios))
}

/// Lets a scenario that has just opened play, once there has been time to read its summary. Any other story waits.
pub(crate) fn begin(guide: &mut Guide, timeline: &mut Timeline, cx: &Context, story: Story) {
    let Story::Scenario(scenario @ Scenario { id, .. }) = story else {
        return timeline.playback_mut().pause(Pause::Chosen);
    };

    timeline.playback_mut().choose_slowdown(scenario.slowdown);
    if !cx.surface.keeps_layout() {
        timeline.playback_mut().leave_time_to_read(scenario.text.len() + scenario.what_to_watch.len());
    }
    guide.tried.scenarios.insert(id.to_string());
}

/// Returns from a scenario or a situation to the place before. Of a demo, only the captions go.
pub(crate) fn leave(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if role.is_built_in_story() || cx.page(run, role).is_run_of_figure_2() {
        cx.request(Request::Go(Move::Leave));
    } else {
        role.end_story();
    }
}
