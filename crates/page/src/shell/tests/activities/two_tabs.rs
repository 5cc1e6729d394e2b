//! Random visits of two tabs that share a storage. Each typed line has a unique tag, by which the checks find it again.

mod lectures;
mod undoing;

use std::collections::{BTreeMap, BTreeSet};

use super::saving::{edit_lecture, solve, tell, type_line};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::progress::Progress;
use crate::features::runs::autosave::is_about_unsaved_run;
use crate::features::runs::state::{RunsAction, show_name};
use crate::features::runs::storage::Storage;
use crate::long_runs::sized;
use crate::model::action::{OpenAction, SeekAction};
use crate::model::input::Input;
use crate::recording::{Recording, saved};
use crate::words::language::phrase;
use lectures::LectureAct;

/// Pieces of text that mean something in one of our formats.
const PIECES: &[&str] = &[
    "#playlist=1",
    "#own-lesson=A",
    "http://a/#run=AQ",
    "\u{fffd}",
    "\0",
    "\n",
    "\r",
    "\t",
    "\u{2028}",
    "\u{feff}",
    "\"",
    "\\",
    "“",
    ";",
    "/",
    ": ",
    ", ",
    "# Core 1",
    "at 5us",
    "---",
    "Run 1",
    ".raft",
];

#[derive(Clone, Debug)]
enum Act {
    Type(String),
    Rename(String),
    Delete(String),
    Open(String),
    List(String),
    Unlist(String),
    Solve(String),
    Link(&'static str),
    StartOver,
    Play,
    Back,
    Forward,
    Reload,
    ChangeLanguage,
    LeaveRoom(usize),
    /// Types a line, and undoes it.
    TakeBack(String),
    BreakRule,
    Lecture(LectureAct),
}

impl Act {
    /// Returns whether the act may change the open run.
    fn is_change(&self) -> bool {
        matches!(self, Act::Type(_) | Act::Rename(_) | Act::TakeBack(_) | Act::BreakRule)
    }
}

/// Runs by name, each as the tags in it.
type Tagged = BTreeMap<String, BTreeSet<String>>;

fn find_tags(text: &str) -> BTreeSet<String> {
    text.split("tag").skip(1).filter_map(|rest| Some(rest.split_once('_')?.0.to_owned())).collect()
}

/// Returns the tags in the open branch.
fn find_played_tags(model: &Model) -> BTreeSet<String> {
    model.activity().run().map(|_| find_tags(&statements(model).concat())).unwrap_or_default()
}

/// What the storage and the tabs hold at one moment.
struct Holdings {
    stored: Tagged,
    unsaved: [Tagged; 2],
    playlist: Vec<String>,
    has_unsaved_edits: bool,
    progress: String,
    /// The run with which the next visit begins.
    last_open: Option<String>,
}

impl Holdings {
    fn of(tabs: &[Tab; 2]) -> Holdings {
        let storage = &tabs[0].storage;
        let unsaved = |tab: &Tab| -> Tagged {
            let pending = &tab.model.services.pending;
            pending.runs.iter().map(|(name, run)| (name.clone(), find_tags(&run.text))).collect()
        };
        Holdings {
            stored: storage.runs().into_iter().map(|(name, text)| (name, find_tags(&text))).collect(),
            unsaved: tabs.each_ref().map(unsaved),
            playlist: storage.get("playlist").unwrap_or_default().lines().map(String::from).collect(),
            has_unsaved_edits: tabs.iter().any(|tab| !tab.model.services.pending.edits.is_empty()),
            progress: storage.get("progress").unwrap_or_default(),
            last_open: storage.get("open"),
        }
    }

    fn all_runs(&self) -> impl Iterator<Item = &BTreeSet<String>> {
        self.stored.values().chain(self.unsaved.iter().flat_map(Tagged::values))
    }
}

struct RandomVisit {
    rng: Pcg32,
    tabs: [Tab; 2],
    /// Every recording that a tab has shown.
    shown: Vec<Recording>,
    /// The tags of the lines that were typed as a "what if" in a lecture, and have no caption.
    asked: BTreeSet<String>,
    /// The number of acts so far, which is the latest tag.
    steps: usize,
}

impl RandomVisit {
    fn new(seed: u64, first: Tab) -> RandomVisit {
        let tabs = [first.open_beside(), first];
        RandomVisit { rng: Pcg32::new(seed, 0), tabs, shown: Vec::new(), asked: BTreeSet::new(), steps: 0 }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.rng.next_u32() as usize % limit
    }

    fn make_text(&mut self) -> String {
        let mut text = String::new();
        for _ in 0..=self.below(3) {
            match self.below(5) {
                0 => text.extend(char::from_u32(self.below(0x2_0000) as u32)),
                _ => text += PIECES[self.below(PIECES.len())],
            }
        }
        text
    }

    fn make_caption(&mut self) -> String {
        let text = self.make_text();
        Statement::Note(format!("tag{}_{text}", self.steps)).to_string()
    }

    fn make_action(&mut self) -> String {
        self.make_caption().replacen("note", "SET x", 1)
    }

    fn choose(&mut self, tab: usize) -> Act {
        let nth = self.below(self.tabs[tab].model.visitor.saved_runs.all.len().max(1));
        let run = self.tabs[tab].model.visitor.saved_runs.all.get(nth).map(|run| run.name.clone());
        match (self.below(26), run) {
            (0, _) => Act::Rename(self.make_text()),
            (1 | 2, Some(name)) => Act::Delete(name),
            (3 | 4, Some(name)) => Act::Open(name),
            (5 | 6, Some(name)) => Act::List(name),
            (7, Some(name)) => Act::Unlist(name),
            (8, _) => Act::Solve(format!("challenge-{}", self.steps)),
            (9, _) => Act::Link(["#scenario=crash", QUESTION][self.below(2)]),
            (10 | 11, _) => Act::StartOver,
            (12, _) => Act::Play,
            (13 | 14, _) => Act::Back,
            (15, _) => Act::Forward,
            (16, _) => Act::Reload,
            (17, _) => Act::ChangeLanguage,
            (18, _) => Act::LeaveRoom([0, 200, 1 << 20][self.below(3)]),
            (19 | 20, _) => Act::Type(self.make_caption()),
            (21, _) => Act::TakeBack(self.make_action()),
            (22, _) => Act::BreakRule,
            _ => Act::Type(self.make_action()),
        }
    }

    fn take_step(&mut self, nth: usize, act: Act) {
        // A puzzle has no command field.
        if act.is_change() && self.tabs[nth].model.page().shows_puzzles() {
            return;
        }
        self.steps += 1;
        println!("tab {nth} in {:?}: {act:?}", self.tabs[nth].model.page().run_name());
        let before = Holdings::of(&self.tabs);
        let tab = &mut self.tabs[nth];
        let open_before = tab.model.page().run_name().unwrap_or_default().to_string();
        let tags_before = find_open_tags(&tab.model);
        let had_error = tab.model.activity().run().is_some_and(|run| run.save_error.is_some());
        let is_asking = lectures::is_asking(&tab.model);
        perform(tab, act.clone());
        self.shown.extend(tab.model.activity().run().map(|run| run.timeline.player().recording().clone()));
        let after = Holdings::of(&self.tabs);
        check_nothing_is_overwritten(&before, &after, &act, &open_before);
        check_nothing_comes_back(&before, &after, &act);
        check_unsaved_work(&before, &after, &act, nth, &self.tabs[nth]);
        self.check_what_if(nth, &act, is_asking, (&before, &after));
        // The name doesn't tell: a run can change its name, and two runs can have the same.
        let has_left = !tags_before.is_subset(&find_open_tags(&self.tabs[nth].model));
        if had_error && has_left && after.unsaved[nth].get(&open_before) == Some(&tags_before) {
            let notice = self.tabs[nth].model.place.screen.notice.as_ref();
            assert!(notice.is_some_and(is_about_unsaved_run), "an unsaved run is left silently");
        }
        // A tab in the background may hear of a change only late.
        if self.below(3) > 0 {
            check_stored_work_is_shown(&mut self.tabs[1 - nth]);
        }
    }

    fn check_saved_runs_open(&self) {
        let mut reader = self.tabs[0].clone().open_beside();
        reader.storage.quota.set(None);
        for (name, text) in reader.storage.runs() {
            let rules = saved_run::read(&text).unwrap().open.recording.ever_broken();
            assert_eq!(saved::is_modified(&text), rules.are_modified(), "{text}");
            reader.send(OpenAction::Saved(name.clone()));
            assert_eq!(
                reader.model.place.screen.status,
                phrase!("message.open", run = show_name(&name)).to_string(),
                "{text}"
            );
            assert!(self.shown.contains(reader.model.run().timeline.player().recording()), "{text}");
            assert_eq!(
                find_tags(&saved_run::write(reader.model.run())),
                find_tags(&text),
                "a branch is lost"
            );
            assert_eq!(
                saved_run::hash_content(&reader.storage.runs()[&name]),
                saved_run::hash_content(&text),
                "opening changes {text}"
            );
        }
    }
}

fn perform(tab: &mut Tab, act: Act) {
    match act {
        Act::Type(line) => type_line(tab, &line),
        Act::Rename(name) => tab.send(RunsAction::Name(name)),
        Act::Delete(name) => tab.send(RunsAction::Delete(name)),
        Act::Open(name) => tab.send(OpenAction::Saved(name)),
        Act::List(name) => edit_lecture(tab, LectureAction::Add(Item::of_run(&name))),
        Act::Unlist(name) => edit_lecture(tab, LectureAction::Remove(Item::of_run(&name))),
        Act::Solve(challenge) => solve(tab, &challenge),
        Act::Link(fragment) => tab.click_link(fragment),
        Act::StartOver => tab.send(OpenAction::OpeningScreen),
        Act::Play => tab.send(SeekAction::Step(Direction::Onward)),
        Act::Back => tab.go_back(),
        Act::Forward => tab.go_forward(),
        Act::Reload => tab.reload(),
        Act::ChangeLanguage => tab.change_language(),
        Act::LeaveRoom(bytes) => tab.storage.leave_room(bytes),
        Act::TakeBack(line) => {
            type_line(tab, &line);
            if find_tags(&line).is_subset(&find_played_tags(&tab.model)) {
                tab.send(BranchAction::Undo);
            }
        }
        Act::BreakRule => type_line(tab, "break session-once"),
        Act::Lecture(act) => lectures::perform(tab, act),
    }
}

fn check_nothing_is_overwritten(before: &Holdings, after: &Holdings, act: &Act, open: &str) {
    let is_renamed = |name: &str| matches!(act, Act::Rename(_)) && name == open;
    for (name, tags) in &before.stored {
        let is_kept =
            after.stored.iter().any(|(now, it)| (now == name || is_renamed(name)) && it.is_superset(tags));
        assert!(is_kept || matches!(act, Act::Delete(it) if it == name), "{name:?} has lost {tags:?}");
    }
    if !before.has_unsaved_edits && !matches!(act, Act::Lecture(LectureAct::Receive)) {
        let mut others = before.playlist.clone();
        others.retain(|name| {
            !is_renamed(name)
                && !matches!(act, Act::Delete(it) | Act::List(it) | Act::Unlist(it) if it == name)
        });
        assert!(after.playlist.iter().filter(|name| others.contains(name)).eq(&others), "the playlist");
    }
    for line in before.progress.lines().filter(|line| line.starts_with("solved")) {
        assert!(after.progress.contains(line), "{line}");
    }
}

fn check_nothing_comes_back(before: &Holdings, after: &Holdings, act: &Act) {
    if !act.is_change() {
        for tags in after.all_runs() {
            assert!(before.all_runs().any(|it| it == tags), "{tags:?} has come back");
        }
    }
    if let Act::Delete(name) = act {
        assert!(!after.stored.contains_key(name));
    }
    let adds_items = matches!(
        act,
        Act::List(_) | Act::Rename(_) | Act::Lecture(LectureAct::List(_) | LectureAct::Receive)
    );
    if !adds_items && !before.has_unsaved_edits {
        assert!(after.playlist.iter().all(|name| before.playlist.contains(name)));
    }
}

/// Checks that what a tab has made is stored, or else held by the tab, which then warns before it closes.
fn check_unsaved_work(before: &Holdings, after: &Holdings, act: &Act, nth: usize, tab: &Tab) {
    let is_held = |tags: &BTreeSet<String>| after.all_runs().any(|it| it.is_superset(tags));
    let open = find_open_tags(&tab.model);
    if matches!(act, Act::Type(line) if find_tags(line).is_subset(&open)) && !tab.model.page().is_staged() {
        assert!(is_held(&open), "the typed line is nowhere");
    }
    for (name, tags) in &before.unsaved[nth] {
        // Before a reload, the browser has asked.
        let is_given_up =
            matches!(act, Act::Reload | Act::ChangeLanguage) || matches!(act, Act::Delete(it) if it == name);
        assert!(is_held(tags) || is_given_up, "the unsaved {name:?} is lost");
    }
    let lacks_code = matches!(act, Act::Solve(challenge) if !after.progress.contains(challenge));
    let lacks_item = matches!(act, Act::List(name) if !after.playlist.contains(name));
    if !after.unsaved[nth].is_empty() || lacks_code || lacks_item {
        assert!(tab.model.page().has_unsaved_work(), "the tab would close without a warning");
    }
}

fn check_stored_work_is_shown(tab: &mut Tab) {
    tell(tab, Input::StorageChanged);
    let runs = tab.storage.runs();
    assert!(runs.keys().all(|name| tab.model.visitor.saved_runs.has(name)));
    if !tab.model.page().has_unsaved_work() {
        assert_eq!(tab.model.visitor.saved_runs.all.len(), runs.len());
        let stored = tab.storage.get("playlist").unwrap_or_default();
        let playable: Vec<_> = stored.lines().filter(|name| runs.contains_key(*name)).collect();
        assert_eq!(
            Vec::from_iter(tab.model.visitor.lecture.items().iter().filter_map(Item::run_name)),
            playable
        );
        let progress = Progress::read(&tab.storage.get("progress").unwrap_or_default());
        assert!(tab.model.visitor.course.progress().has_same_codes(&progress));
    }
}

#[test]
fn two_tabs_lose_nothing_and_bring_nothing_back() {
    for seed in 0..sized(8, 200) {
        println!("seed {seed}");
        let first = Tab::open("");
        first.storage.is_blocked.set(seed % 8 == 7);
        let mut visit = RandomVisit::new(seed, first);
        for step in 1..=60 {
            let nth = visit.below(2);
            let act = visit.choose(nth);
            visit.take_step(nth, act);
            if step % 20 == 0 {
                visit.check_saved_runs_open();
            }
        }
    }
}

fn find_open_tags(model: &Model) -> BTreeSet<String> {
    model.activity().run().map(|run| find_tags(&saved_run::write(run))).unwrap_or_default()
}
