//! A simulated browser tab, with storage, a history and a server for the lessons. It drives the model as the page does.

use std::collections::BTreeMap;

use crate::ui::state::activities::lesson::LessonMsg;
use crate::ui::state::activities::lesson::LoadState;
use crate::ui::state::model::activity::{HistoryChange, HistoryEntry, PlaceId};
use crate::ui::state::model::lesson::effects::LessonEffect;
use crate::ui::state::model::msg::{Msg, SideEffect};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::model::{Model, StartupInput};
use crate::ui::state::run::saved_run;
use crate::ui::state::shell::update::apply;
use crate::ui::state::shell::visit::reload::{self, TabMemory};
use crate::ui::state::tests::decide;
use crate::ui::state::tests::lesson::files;
use crate::ui::state::tools::runs::{self, RunsMsg, SavedRunInfo, hash_text};

pub(super) struct Tab {
    pub model: Model,
    /// The saved runs, by their names.
    pub storage: BTreeMap<String, String>,
    /// The entries of the history, each with its fragment.
    pub history: Vec<(String, Option<HistoryEntry>)>,
    position: usize,
    /// Whether Back has led to the site before.
    pub has_left_site: bool,
    /// The lessons' files that have been asked for; `None` if the server answers at once.
    pub unanswered: Option<Vec<String>>,
    loads: u64,
}

impl Clone for Tab {
    fn clone(&self) -> Tab {
        let mut model = self.model.clone();
        // Copies of a model share these two.
        model.runs.seen = std::cell::Cell::new(self.model.runs.seen.get()).into();
        model.trails = Default::default();
        model.trails.0.borrow_mut().sync(model.player.events());
        Tab {
            model,
            storage: self.storage.clone(),
            history: self.history.clone(),
            unanswered: self.unanswered.clone(),
            ..*self
        }
    }
}

impl Tab {
    pub fn open(fragment: &str) -> Tab {
        let mut tab = Tab {
            model: Model::blank(),
            storage: BTreeMap::new(),
            history: vec![(fragment.into(), None)],
            position: 0,
            has_left_site: false,
            unanswered: None,
            loads: 0,
        };
        tab.load(None);
        tab
    }

    fn load(&mut self, memory: Option<TabMemory>) {
        self.loads += 1;
        let input = StartupInput {
            fragment: self.address().into(),
            runs: self.list_runs(),
            ..StartupInput::default()
        };
        self.model = Model::start(input, Some(PlaceId(1_000 * self.loads)), memory.as_ref());
        self.send(Msg::Still(false));
    }

    pub fn reload(&mut self) {
        self.reload_with(|text| text);
    }

    /// Reloads the page, after `change` has changed what the tab has stored.
    pub fn reload_with(&mut self, change: impl Fn(String) -> String) {
        if runs::needs_saving(&self.model) {
            self.run_effect(SideEffect::KeepRun);
        }
        let entry = self.history[self.position].1;
        let text = reload::write(&self.model).map(change);
        self.load(text.map(|text| TabMemory { text, has_same_address: true, entry }));
    }

    pub fn address(&self) -> &str {
        &self.history[self.position].0
    }

    pub fn place(&self) -> Option<PlaceId> {
        self.history[self.position].1.map(|entry| entry.place)
    }

    pub fn click_link(&mut self, fragment: &str) {
        self.push((fragment.into(), None));
        self.send(Msg::Stage(StageMsg::Arrive(fragment.into(), None)));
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
        self.send(Msg::Stage(StageMsg::Arrive(fragment, entry)));
    }

    fn push(&mut self, entry: (String, Option<HistoryEntry>)) {
        self.position += 1;
        self.history.truncate(self.position);
        self.history.push(entry);
    }

    pub fn send(&mut self, msg: Msg) {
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
        for effect in std::mem::take(&mut self.model.errands) {
            self.run_effect(effect);
        }
        // In the page, the view of a round fetches the bank.
        if self.model.round.is_some() && matches!(self.model.learning.bank, LoadState::Not) {
            self.send(decide::deliver_bank());
        }
    }

    fn run_effect(&mut self, effect: SideEffect) {
        if let SideEffect::Learn(LessonEffect::Fetch(file)) = effect {
            match &mut self.unanswered {
                Some(files) => files.push(file),
                None => self.serve(file),
            }
        } else if effect == SideEffect::KeepRun {
            let text = saved_run::write(&self.model);
            self.model.runs.seen.set(Some(hash_text(&text)));
            self.store(self.model.runs.name.clone(), text);
        } else if let SideEffect::KeepText { name, text } = effect {
            self.store(name, text);
        } else if let SideEffect::FetchRun(name) = effect {
            let text = Ok(self.storage[&name].clone());
            self.send(Msg::Runs(RunsMsg::Opened { name, text }));
        }
    }

    pub fn serve(&mut self, file: String) {
        let text =
            files().get(&format!("{file}.json")).cloned().ok_or_else(|| "the server answers 404".into());
        self.send(Msg::Learn(LessonMsg::Loaded { file, text }));
    }

    fn store(&mut self, name: String, text: String) {
        self.storage.insert(name, text);
        self.send(Msg::Runs(RunsMsg::Kept(Ok(self.list_runs()))));
    }

    fn list_runs(&self) -> Vec<SavedRunInfo> {
        let describe = |name: &String| SavedRunInfo { name: name.clone(), size: 1, modified: false };
        self.storage.keys().map(describe).collect()
    }
}
