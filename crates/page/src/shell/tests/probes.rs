//! Starts a model as the page does, and reads what the page would show in its frame and its address bar.

use crate::features::lessons::state::LessonState;
use crate::model::activity::{HistoryChange, HistoryEntry};
use crate::model::input::Input;
use crate::model::layout::LibraryTab;
use crate::model::msg::Msg;
use crate::model::page::RunPage;
use crate::model::reply::{Reply, Ticket};
use crate::model::run::Run;
use crate::shell::model::Model;
use crate::shell::runs::set_save_error;
use std::rc::Rc;

impl Msg {
    /// Returns what the browser reports when the visitor follows a link to this fragment.
    pub(crate) fn linked(fragment: String) -> Msg {
        Msg::Input(Input::Arrive(fragment, None))
    }
}

/// Most tests don't care who has asked for a reply.
impl From<Reply> for Msg {
    fn from(reply: Reply) -> Msg {
        Msg::Reply(Ticket::Page, reply)
    }
}

impl Model {
    #[track_caller]
    pub(crate) fn run(&self) -> &Run {
        self.activity().run().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn run_mut(&mut self) -> &mut Run {
        self.place.activity.run_mut().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn run_page(&self) -> RunPage<'_> {
        self.page().with_run().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn open_lesson(&self) -> &Rc<LessonState> {
        self.page().lesson().expect("a lesson is open")
    }

    #[track_caller]
    pub(crate) fn open_lesson_mut(&mut self) -> &mut LessonState {
        self.place.activity.lesson_mut().expect("a lesson is open")
    }

    /// Reports why the open run couldn't be saved, or with `None` that it is saved again.
    pub(super) fn report_saving(&mut self, error: Option<&str>) {
        self.with_run(|run, _, _| set_save_error(run, error.map(String::from)));
    }

    /// Returns whether a lesson or the list of lessons is in sight, with no tool beside it.
    pub(super) fn shows_only_course(&self) -> bool {
        let has_lesson = self.page().lesson().is_some() && self.place.screen.tool().is_none();
        has_lesson || self.place.screen.library_tab() == Some(LibraryTab::Lessons)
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
