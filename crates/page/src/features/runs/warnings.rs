//! Warns, once each, that an opened run was altered, that it plays differently in this version, or that it needs too much memory.

use crate::base::clock;
use crate::features::commands::console::line::LineContent;
use crate::features::commands::state::Commands;
use crate::features::runs::origins::find_release;
use crate::model::action::{Action, PageAction};
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::timeline::Timeline;
use crate::words::language::phrase;

#[derive(Clone, Default)]
pub struct Warnings {
    /// Whether the run was opened from storage, and hasn't been replayed far enough to know if a statement is refused.
    is_unverified: bool,
    has_warned_of_origin: bool,
    has_warned_of_memory: bool,
}

impl Warnings {
    /// Returns whether the visitor has been warned that this version plays the run differently.
    pub(crate) fn has_warned_of_origin(&self) -> bool {
        self.has_warned_of_origin
    }

    /// Lets that warning come again, because the recording has been exchanged.
    pub(crate) fn forget_origin(&mut self) {
        self.has_warned_of_origin = false;
    }

    /// Gives the warnings that have become due.
    pub(crate) fn sync(&mut self, timeline: &Timeline, commands: &mut Commands, cx: &mut Context) {
        if self.is_unverified {
            self.verify(timeline, commands, &mut cx.screen.notice);
        }
        // Each statement clears the notice, so the warning waits for the last line of a paste or a script.
        let has_more_lines = timeline.runs_script() || !commands.queue().is_empty();
        if timeline.player().exceeds_memory_limit()
            && !self.has_warned_of_memory
            && !timeline.tracks_real_time()
            && !has_more_lines
        {
            self.has_warned_of_memory = true;
            cx.screen.notice = Some(Notice { text: phrase!("open.memory").text().into(), offer: None });
        }
        if timeline.is_batching() || self.has_warned_of_origin || !timeline.player().is_foreign() {
            return;
        }
        let Some(text) = timeline.player().describe_divergence(timeline.latest()) else { return };
        self.has_warned_of_origin = true;
        commands.print(timeline, LineContent::Refused(text.clone()));
        cx.screen.notice = Some(Notice { text, offer: None });
        find_release(timeline, cx.effects);
    }

    /// Says which statement of an opened run the cluster has refused, if any, once the run has arrived at its playhead.
    pub(super) fn verify(
        &mut self,
        timeline: &Timeline,
        commands: &mut Commands,
        notice: &mut Option<Notice>,
    ) {
        self.is_unverified = timeline.seek_goal().is_some();
        if let Some((at, statement, why)) = &timeline.player().timeline().refused
            && !timeline.player().is_foreign()
            && !self.is_unverified
        {
            let when = clock::seconds(*at);
            let text = phrase!("open.altered", line = statement.to_string(), time = when, why = why.phrase())
                .to_string();
            *notice = Some(Notice { text: text.clone(), offer: None });
            commands.print(timeline, LineContent::Refused(text));
        }
    }

    /// Adds a button to the warning that opens the run at `address`.
    pub(crate) fn add_release_button(&self, notice: &mut Option<Notice>, address: String) {
        if let Some(notice) = notice.as_mut().filter(|it| self.has_warned_of_origin && it.offer.is_none()) {
            notice.offer = Some((phrase!("open.there").text(), Action::Page(PageAction::Visit(address))));
        }
    }
}
