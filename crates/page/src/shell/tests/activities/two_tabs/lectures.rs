//! Adds lectures to the random visits, with the checks of the clicker and of each "what if".

use std::process::Command;
use std::rc::Rc;

use super::super::lecture::{make_link, press_until};
use super::super::memory_storage::MemoryStorage;
use super::*;
use crate::features::lecture::playing;
use crate::features::story::find_way_back;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction};
use crate::model::input::Input;
use crate::words::language;
use crate::words::language::current::select_phrases;

/// A process has one language, so the test runs itself again with this variable set.
const LANGUAGE_VARIABLE: &str = "RAFTARIUM_TEST_LANGUAGE";
/// Begins the line on which that process prints what a visit has stored.
const STORAGE_PREFIX: &str = "stored: ";
const BUILT_IN_ITEMS: [&str; 3] = ["#scenario=crash", QUESTION, "#puzzle=3"];

#[derive(Clone, Debug)]
pub(super) enum LectureAct {
    List(&'static str),
    Present(usize),
    /// Opens the lecture's own link, and presses *Keep and present*.
    Receive,
    Jump(usize, Direction),
    Press(Direction),
    /// Leaves the presenter view for the run's end, where the next lines extend the demo.
    GoToEnd,
    Wait,
    Finish,
}

pub(super) fn perform(tab: &mut Tab, act: LectureAct) {
    match act {
        LectureAct::List(address) => edit_lecture(tab, LectureAction::Add(Item::of_address(address))),
        LectureAct::Present(position) => edit_lecture(tab, LectureAction::Present(position)),
        LectureAct::Receive => {
            tell(tab, Input::StorageChanged);
            if !tab.model.visitor.lecture.items().is_empty() {
                tab.click_link(&make_link(tab));
                edit_lecture(tab, LectureAction::Keep { presents: true });
            }
        }
        LectureAct::Jump(position, direction) => edit_lecture(tab, LectureAction::Jump(position, direction)),
        LectureAct::Press(direction) => {
            tab.send(Input::ReducedMotion(true));
            tab.send(Action::GoToStop(direction));
        }
        LectureAct::GoToEnd => {
            if tab.model.surface.is_presenting {
                tab.send(PageAction::Present);
            }
            tab.send(SeekAction::Latest);
        }
        LectureAct::Wait => type_line(tab, "run 50ms"),
        LectureAct::Finish => edit_lecture(tab, LectureAction::Finish),
    }
}

/// Returns whether the next action is a "what if" in the run of an item that is being presented.
pub(super) fn is_asking(model: &Model) -> bool {
    let run_name = model.place.lecture.cursor().and_then(|cursor| cursor.item.run_name());
    model.surface.is_presenting
        && model.activity().run().is_some_and(|run| run_name == Some(&run.name) && !run.guide.extends_demo)
}

impl RandomVisit {
    /// Records a demo and a run without captions, and makes a lecture of them and a built-in item.
    fn prepare_lecture(&mut self) {
        let address = BUILT_IN_ITEMS[self.below(BUILT_IN_ITEMS.len())];
        let position = self.below(3);
        for nth in 0..2 {
            if nth == position {
                self.take_step(0, Act::Lecture(LectureAct::List(address)));
            }
            self.take_step(0, Act::StartOver);
            self.take_step(0, Act::BreakRule);
            for is_caption in [false, nth == 0, false, nth == 0] {
                self.take_step(0, Act::Lecture(LectureAct::Wait));
                let line = if is_caption { self.make_caption() } else { self.make_action() };
                self.take_step(0, Act::Type(line));
            }
            self.take_step(0, Act::List(self.tabs[0].model.run().name.clone()));
        }
        self.take_step(0, Act::Lecture(LectureAct::List(address)));
    }

    fn choose_for_lecture(&mut self, tab: usize) -> Act {
        let position = self.below(self.tabs[tab].model.visitor.lecture.items().len().max(1));
        let direction = [Direction::Onward, Direction::Back][self.below(2)];
        let is_on = self.tabs[tab].model.place.lecture.is_on();
        let act = match self.below(20) {
            0..=4 => return self.choose(tab),
            5 => LectureAct::Receive,
            _ if !is_on => LectureAct::Present(position),
            6 | 7 => LectureAct::Jump(position, direction),
            8 | 9 => LectureAct::Press(direction),
            10 => LectureAct::GoToEnd,
            11 => LectureAct::Finish,
            12 => return [Act::Back, Act::Reload][self.below(2)].clone(),
            13 => return Act::Rename(self.make_text()),
            14 => return Act::TakeBack(self.make_action()),
            15 => return Act::Type(self.make_caption()),
            _ => return Act::Type(self.make_action()),
        };
        Act::Lecture(act)
    }

    fn give_lectures(&mut self, steps: usize) {
        for _ in 0..steps {
            // The second tab acts less often, so that several changes to an item come in a row.
            let nth = usize::from(self.below(5) == 0);
            let act = self.choose_for_lecture(nth);
            self.take_step(nth, act);
        }
        self.check_saved_runs_open();
        self.check_clicker();
    }

    /// Checks that a "what if" doesn't greet the next visit, and that an undone one isn't stored.
    pub(super) fn check_what_if(
        &mut self,
        nth: usize,
        act: &Act,
        is_asking: bool,
        (before, after): (&Holdings, &Holdings),
    ) {
        let tab = &self.tabs[nth];
        let played = find_played_tags(&tab.model);
        match act {
            Act::Type(line) if line.starts_with("note") => self.asked.retain(|tag| !played.contains(tag)),
            Act::Type(line) => {
                let tags = find_tags(line);
                // The other tab may have opened a step's "what if" as a run of its own.
                let is_adopted = !tab.model.activity().is_own()
                    && before.last_open.is_some()
                    && before.last_open.as_deref() == tab.model.page().run_name();
                if is_asking || find_way_back(&tab.model.run_page()).is_some() && !is_adopted {
                    let greeting = find_played_tags(&tab.clone().open_beside().model);
                    assert!(greeting.is_disjoint(&tags), "a what-if greets the next visit");
                }
                if is_asking {
                    self.asked.extend(tags);
                }
            }
            Act::TakeBack(line) => {
                assert!(
                    after.all_runs().all(|run| run.is_disjoint(&find_tags(line))),
                    "an undone line is stored"
                );
                if !tab.model.activity().is_own()
                    && played.is_empty()
                    && tab.model.run().branches.all.is_empty()
                    && !tab.model.run().timeline.player().recording().ever_broken().are_modified()
                {
                    assert!(
                        after.all_runs().count() <= before.all_runs().count(),
                        "an undone what-if is stored"
                    );
                }
            }
            _ => {}
        }
    }

    /// Starts the lecture in one of four ways, and checks that Page Down plays each item, and none with a "what if".
    fn check_clicker(&mut self) {
        let mut tab = self.tabs[0].clone();
        tab.storage.quota.set(None);
        tell(&mut tab, Input::StorageChanged);
        let Some(first) = tab.model.visitor.lecture.items().first().cloned() else { return };
        let count = tab.model.visitor.lecture.items().len();
        match (self.below(4), first.run_name()) {
            (0, _) => perform(&mut tab, LectureAct::Receive),
            (1, _) => {
                tab = Tab::open_with(&make_link(&tab), tab.storage.clone());
                edit_lecture(&mut tab, LectureAction::Keep { presents: true });
            }
            (2, Some(name)) => {
                tab = tab.open_beside();
                tab.send(OpenAction::Saved(name.into()));
                tab.send(PageAction::Present);
            }
            _ => perform(&mut tab, LectureAct::Present(0)),
        }
        tab.send(Input::ReducedMotion(true));
        let end = tab.model.visitor.lecture.items().len();
        let is_over = |tab: &Tab| tab.model.place.screen.notice.as_ref().is_some_and(playing::is_about_end);
        // A received run can get another name, and its item is then listed after the earlier one.
        let start = tab.model.page().lecture_position().expect("the lecture has begun");
        assert!(end - start >= count, "the lecture begins at {start}");
        for position in start..end {
            assert_eq!(tab.model.page().lecture_position(), Some(position));
            assert!(find_played_tags(&tab.model).is_disjoint(&self.asked), "item {position} plays a what-if");
            press_until(&mut tab, Direction::Onward, |tab| {
                tab.model.page().lecture_position() != Some(position) || is_over(tab)
            });
        }
        assert!(is_over(&tab));
    }
}

#[test]
fn rehearsed_lectures_lose_nothing_and_play_as_prepared() {
    // Seed 39 deletes a run, and then undoes a line in another item of the lecture.
    for seed in (0..sized(4, 100)).chain(sized(Some(39), None)) {
        println!("seed {seed}");
        let mut visit = RandomVisit::new(seed, Tab::open(""));
        visit.prepare_lecture();
        visit.give_lectures(25);
        visit.give_lectures(25);
    }
}

#[test]
fn a_lecture_from_a_spanish_page_goes_on_in_an_english_one() {
    if let Ok(code) = std::env::var(LANGUAGE_VARIABLE) {
        let path = format!("{}/../../lessons/languages/{code}/phrases.txt", env!("CARGO_MANIFEST_DIR"));
        select_phrases(&std::fs::read_to_string(path).unwrap());
        assert_ne!(language::phrase!("lesson.finish").text(), "Finish");
        let mut visit = RandomVisit::new(0, Tab::open(""));
        visit.prepare_lecture();
        visit.give_lectures(20);
        return println!("{STORAGE_PREFIX}{}", serde_json::to_string(&visit.tabs[0].storage.items).unwrap());
    }
    let name = module_path!().split_once("::").unwrap().1.to_owned()
        + "::a_lecture_from_a_spanish_page_goes_on_in_an_english_one";
    let mut test = Command::new(std::env::current_exe().unwrap());
    let output = test.args(["--exact", &name, "--nocapture"]).env(LANGUAGE_VARIABLE, "es").output().unwrap();
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{report}{}", String::from_utf8_lossy(&output.stderr));
    let items = report.lines().find_map(|line| line.strip_prefix(STORAGE_PREFIX)).unwrap();
    let storage = MemoryStorage { items: serde_json::from_str(items).unwrap(), ..MemoryStorage::default() };
    let runs = storage.runs();
    let mut visit = RandomVisit::new(1, Tab::open_with("", Rc::new(storage)));
    // The tags of the first visit are taken.
    visit.steps = 1_000;
    for text in runs.values() {
        let run = saved_run::read(text).unwrap();
        visit.shown.extend(run.list_branches().map(|(_, branch)| branch.recording.clone()));
    }
    visit.check_saved_runs_open();
    visit.give_lectures(20);
}
