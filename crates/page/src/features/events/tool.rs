//! Keeps the visible page of the event list in step with the filter and the playhead.

use std::rc::Rc;

use crate::features::events::filter::Filter;
use crate::features::events::found::EventMatches;
use crate::features::events::state::{EventList, ScanStatus};
use crate::timeline::Timeline;

/// The tool *Events*.
#[derive(Clone, Default)]
pub struct Events {
    list: Rc<EventList>,
    /// The events that match the list's filter.
    matches: EventMatches,
}

impl Events {
    /// Returns the visible page of the list.
    pub fn list(&self) -> &Rc<EventList> {
        &self.list
    }

    pub(super) fn set_filter(&mut self, filter: Filter) {
        self.list = Rc::new(EventList { filter, ..EventList::default() });
        self.matches = EventMatches::default();
    }

    pub(super) fn turn_page(&mut self, pages: i64) {
        self.matches.page(pages);
    }

    /// Updates the list for the playhead. `is_dragged` says whether the playhead is being dragged.
    pub(crate) fn sync(&mut self, timeline: &Timeline, is_dragged: bool) {
        let is_paused = !timeline.playback().is_advancing() && timeline.seek_goal().is_none() && !is_dragged;
        if let Some(list) = self.matches.sync(timeline.player(), &self.list.filter, is_paused) {
            self.list = Rc::new(list);
        }
    }

    /// Returns whether the list is still scanning the run and needs more animation frames.
    pub(crate) fn is_scanning(&self) -> bool {
        self.list.farther == ScanStatus::Looks
    }
}
