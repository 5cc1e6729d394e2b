//! A simulated browser tab, with storage, a history and a server for the lessons. It drives the model as the page does.

use std::rc::Rc;

use super::memory_storage::MemoryStorage;
use crate::features::lessons::LoadState;
use crate::features::lessons::effects::LessonEffect;
use crate::features::runs::storage::{list_runs, load_last_open, load_progress, load_runs, student};
use crate::model::activity::{HistoryChange, HistoryEntry, PlaceId};
use crate::model::input::Input;
use crate::model::msg::{Effect, Msg};
use crate::model::reply::{Reply, Ticket};
use crate::model::tickets;
use crate::shell::model::{Model, StartupInput};
use crate::shell::storage;
use crate::shell::tests::decide;
use crate::shell::tests::lesson::files;
use crate::shell::update::apply;
use crate::shell::visit::reload::{self, TabMemory};

/// The maximum length of a chain in which each message is the reply to the one before.
const MAX_CHAINED_REPLIES: usize = 40;

pub(super) struct Tab {
    pub model: Model,
    /// The local storage. A clone of the tab gets a copy of its own.
    pub storage: Rc<MemoryStorage>,
    /// The text of the latest download.
    pub download: String,
    /// The entries of the history, each with its fragment.
    pub history: Vec<(String, Option<HistoryEntry>)>,
    position: usize,
    /// Whether Back has led to the site before.
    pub has_left_site: bool,
    /// The lessons' files that have been asked for; `None` if the server answers at once.
    pub unanswered: Option<Vec<String>>,
    /// What the page has asked of the search's worker, of real servers, the clipboard and the file picker, oldest first.
    pub requests: Vec<(Ticket, Effect)>,
    is_embedded: bool,
    loads: u64,
    chained_replies: usize,
}

impl Clone for Tab {
    fn clone(&self) -> Tab {
        Tab {
            model: self.model.clone(),
            storage: Rc::new((*self.storage).clone()),
            download: self.download.clone(),
            history: self.history.clone(),
            unanswered: self.unanswered.clone(),
            requests: self.requests.clone(),
            ..*self
        }
    }
}

impl Tab {
    pub fn open(fragment: &str) -> Tab {
        Tab::open_with(fragment, Rc::default())
    }

    /// Opens another tab of the same browser.
    pub fn open_beside(&self) -> Tab {
        Tab::open_with("", self.storage.clone())
    }

    pub fn open_with(fragment: &str, storage: Rc<MemoryStorage>) -> Tab {
        let mut tab = Tab::new(fragment, storage);
        tab.load(None);
        tab
    }

    /// Opens a tab, or an article's embed, in which the lessons' files and the cases wait until the test serves them.
    pub fn open_unanswered(fragment: &str, is_embedded: bool) -> Tab {
        let mut tab = Tab { unanswered: Some(Vec::new()), is_embedded, ..Tab::new(fragment, Rc::default()) };
        tab.load(None);
        tab
    }

    fn new(fragment: &str, storage: Rc<MemoryStorage>) -> Tab {
        Tab {
            model: Model::start(StartupInput::default(), PlaceId::default(), None),
            storage,
            download: String::new(),
            history: vec![(fragment.into(), None)],
            position: 0,
            has_left_site: false,
            unanswered: None,
            requests: Vec::new(),
            is_embedded: false,
            loads: 0,
            chained_replies: 0,
        }
    }

    fn load(&mut self, memory: Option<TabMemory>) {
        self.loads += 1;
        let input = StartupInput {
            fragment: self.address().into(),
            runs: list_runs(&*self.storage),
            progress: load_progress(&*self.storage),
            student: student::load_current(&*self.storage),
            left_open: load_last_open(&*self.storage),
            embedded: self.is_embedded,
            ..StartupInput::default()
        };
        self.model = Model::start(input, PlaceId(1_000 * self.loads), memory.as_ref());
        self.send(Input::ReducedMotion(false));
    }

    pub fn reload(&mut self) {
        self.reload_with(|text| text);
    }

    /// Reloads the page as if it had been in another language until now.
    pub fn change_language(&mut self) {
        self.reload_with(|text| text.replace(r#""language":"English""#, r#""language":"Español""#));
    }

    /// Reloads the page, after `change` has changed what the tab has stored.
    pub fn reload_with(&mut self, change: impl Fn(String) -> String) {
        if storage::has_open_work(&self.model.page()) {
            // A page that is closing handles no replies.
            self.model = storage::save_by_copy(&*self.storage, &self.model).0;
        }
        let entry = self.history[self.position].1;
        let text = reload::write(&self.model.page()).map(change);
        let runs = load_runs(&*self.storage);
        self.load(text.map(|text| TabMemory { text, has_same_address: true, entry, runs }));
    }

    pub fn address(&self) -> &str {
        &self.history[self.position].0
    }

    pub fn place(&self) -> Option<PlaceId> {
        self.history[self.position].1.map(|entry| entry.place)
    }

    pub fn click_link(&mut self, fragment: &str) {
        self.push((fragment.into(), None));
        self.send(Input::Arrive(fragment.into(), None));
    }

    pub fn go_back(&mut self) {
        match self.position.checked_sub(1) {
            Some(position) => self.go_to(position),
            None => self.has_left_site = true,
        }
    }

    pub fn go_forward(&mut self) {
        if self.position + 1 < self.history.len() {
            self.go_to(self.position + 1);
        }
    }

    fn go_to(&mut self, position: usize) {
        self.position = position;
        let (fragment, entry) = self.history[position].clone();
        self.send(Input::Arrive(fragment, entry));
    }

    fn push(&mut self, entry: (String, Option<HistoryEntry>)) {
        self.position += 1;
        self.history.truncate(self.position);
        self.history.push(entry);
    }

    pub fn send(&mut self, msg: impl Into<Msg>) {
        assert!(self.chained_replies < MAX_CHAINED_REPLIES, "the page's requests never end");
        self.chained_replies += 1;
        apply(&mut self.model, msg);
        for change in self.model.visit.take_history_changes() {
            let address = |new: Option<String>| new.unwrap_or_else(|| self.address().into());
            match change {
                HistoryChange::Push(entry, new) => self.push((address(new), Some(entry))),
                HistoryChange::Replace(entry, new) => {
                    let address = address(new);
                    self.history[self.position] = (address, Some(entry));
                }
                HistoryChange::SkipBack => self.go_back(),
                HistoryChange::SkipForward => self.go_forward(),
            }
        }
        // As in the page, all side effects see the same model, and their replies come afterwards.
        let effects = std::mem::take(&mut self.model.effects);
        let mut replies = Vec::new();
        for effect in &effects {
            replies.extend(storage::run_effect(&*self.storage, &mut self.model, effect));
        }
        replies.extend(storage::run_requests(&*self.storage, &mut self.model));
        replies.into_iter().for_each(|reply| self.send(reply));
        effects.into_iter().for_each(|effect| self.run_effect(effect));
        // In the page, the view of a round fetches the bank.
        if self.needs_cases() && self.unanswered.is_none() {
            self.send(decide::deliver_bank());
        }
        self.chained_replies -= 1;
    }

    /// Returns whether a round of *Be a server* waits for its cases.
    pub fn needs_cases(&self) -> bool {
        self.model.page().practice().is_some() && matches!(self.model.visitor.course.bank(), LoadState::Not)
    }

    fn run_effect(&mut self, effect: Effect) {
        match effect {
            Effect::Learn(LessonEffect::Fetch(file)) => match &mut self.unanswered {
                Some(files) => files.push(file),
                None => self.serve(file),
            },
            Effect::Download { text, .. } => self.download = text,
            Effect::Search(_)
            | Effect::EndSearch
            | Effect::Connect { .. }
            | Effect::Order(_)
            | Effect::Copy(_)
            | Effect::CopyAddress { .. }
            | Effect::SaveAs
            | Effect::Import => self.requests.push((tickets::issue(&self.model.page(), &effect), effect)),
            _ => {}
        }
    }

    pub fn serve(&mut self, file: String) {
        let text =
            files().get(&format!("{file}.json")).cloned().ok_or_else(|| "the server answers 404".into());
        self.send(Reply::CourseFile { file, text });
    }
}
