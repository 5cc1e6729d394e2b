//! Adds Undo and Redo to the random visits. They may take back lines, but no name, item or speaker's note.

use super::*;

fn list_items(tab: &Tab) -> Vec<Item> {
    tab.storage.get("playlist").unwrap_or_default().lines().map(|line| Item::from(line.to_owned())).collect()
}

/// Returns the stored runs that the visitor has named or listed.
fn list_claimed_runs(tab: &Tab) -> BTreeSet<String> {
    let items = list_items(tab);
    let is_claimed = |name: &String| name.starts_with("tag") || Item::of_run(name).find_in(&items).is_some();
    tab.storage.runs().into_keys().filter(is_claimed).collect()
}

fn list_note_tags(tab: &Tab) -> BTreeSet<String> {
    list_items(tab).iter().flat_map(|item| find_tags(&item.note)).collect()
}

impl RandomVisit {
    /// Makes a "what if", or names, lists or annotates the open run, or replaces the lecture.
    fn write_something(&mut self, nth: usize) {
        self.steps += 1;
        let tag = format!("tag{}_", self.steps);
        let choice = self.below(8);
        let tab = &mut self.tabs[nth];
        println!("tab {nth} in {:?} writes: {choice}", tab.model.run().name);
        match (choice, tab.model.visitor.lecture.items().last().cloned()) {
            (0 | 1, _) => perform(tab, Act::Rename(tag)),
            (2, _) if tab.model.visitor.saved_runs.has(&tab.model.run().name) => {
                edit_lecture(tab, LectureAction::AddOpenRun)
            }
            (3, Some(item)) => edit_lecture(tab, LectureAction::Annotate(Item { note: tag, ..item })),
            (4, Some(_)) => {
                edit_lecture(tab, LectureAction::CopyPlan(45));
                edit_lecture(tab, LectureAction::Replace);
            }
            _ => {
                tab.click_link(["#scenario=crash", QUESTION][choice % 2]);
                type_line(tab, &format!("SET x {tag}"));
            }
        }
    }

    fn take_something_back(&mut self, nth: usize) {
        let choice = self.below(9);
        let tab = &mut self.tabs[nth];
        println!("tab {nth} in {:?} takes back: {choice}", tab.model.run().name);
        let runs = list_claimed_runs(tab);
        let notes = list_note_tags(tab);
        let mut items = list_items(tab);
        match choice {
            0 => {
                edit_lecture(tab, LectureAction::UndoRemoval);
                // The plan's items leave again.
                items.retain(|item| item.run_name().is_some());
            }
            1 => tab.reload(),
            2 => tab.go_back(),
            3 => tab.send(BranchAction::Redo),
            4 => perform(tab, Act::TakeBack("SET x tag0_".into())),
            _ => tab.send(BranchAction::Undo),
        }
        assert!(list_claimed_runs(tab).is_superset(&runs), "one of {runs:?} is lost");
        assert!(list_note_tags(tab).is_superset(&notes), "a note is lost");
        let listed = list_items(tab);
        assert!(items.iter().all(|item| item.find_in(&listed).is_some()), "an item is lost");
    }
}

#[test]
fn undo_loses_nothing_that_was_named_or_written() {
    for seed in 0..sized(6, 100) {
        println!("seed {seed}");
        let mut visit = RandomVisit::new(seed, Tab::open(""));
        for _ in 0..60 {
            let nth = usize::from(visit.below(5) == 0);
            if visit.below(2) == 0 { visit.write_something(nth) } else { visit.take_something_back(nth) }
        }
    }
}
