//! Starts a model as the page does, and reads what the page would show in its frame and its address bar.

use crate::ui::state::model::activity::{HistoryChange, HistoryEntry, PlaceId};
use crate::ui::state::model::panes::{Pane, Panes};
use crate::ui::state::model::screen::{Panel, Rail};
use crate::ui::state::model::{Model, StartupInput};
use crate::ui::state::tools::screen::panes::{find_open, find_panel};

impl Model {
    pub(crate) fn in_new_tab(input: StartupInput) -> Model {
        Model::start(input, Some(PlaceId::default()), None)
    }

    pub(crate) fn at_address(fragment: &str) -> Model {
        Model::in_new_tab(StartupInput { fragment: fragment.into(), ..StartupInput::default() })
    }

    /// Returns the tab that corresponds to the open tool or lesson. Without either, only the command field is there.
    pub(super) fn rail(&self) -> Rail {
        find_open(self).and_then(|(_, rail)| rail).unwrap_or(Rail::Console)
    }

    pub(super) fn panel(&self) -> Panel {
        find_panel(self)
    }

    /// Returns the panes that correspond to the picture and the open tool.
    pub(super) fn panes(&self) -> Panes {
        let mut panes = Panes::default();
        panes.set(Pane::History, self.screen.open.has(Pane::History));
        if let Some((pane, _)) = find_open(self) {
            panes.set(pane, true);
        }
        panes
    }

    /// Returns whether the page has added an entry with this address to the browser's history.
    pub(super) fn has_pushed(&self, address: &str) -> bool {
        let mut changes = self.visit.bar.changes.iter();
        changes.any(|change| matches!(change, HistoryChange::Push(_, Some(pushed)) if pushed == address))
    }

    /// Returns the addresses that the page has written without adding an entry, oldest first.
    pub(super) fn rewritten_addresses(&self) -> Vec<&str> {
        let mut addresses = Vec::new();
        for change in &self.visit.bar.changes {
            if let HistoryChange::Replace(_, Some(address)) = change {
                addresses.push(address.as_str());
            }
        }
        addresses
    }

    /// Returns the entry that Back or Forward reports for a place that was left at this address; `None` if no place was.
    pub(super) fn find_entry(&self, address: &str) -> Option<HistoryEntry> {
        let place = self.visit.left.iter().rfind(|left| left.bookmark.address == address)?.bookmark.id;
        self.visit.bar.changes.iter().rev().find_map(|change| match change {
            HistoryChange::Push(entry, _) | HistoryChange::Replace(entry, _) => {
                (entry.place == place).then_some(*entry)
            }
            HistoryChange::SkipBack | HistoryChange::SkipForward => None,
        })
    }
}
