//! Tests that data stored or exported by earlier releases still opens completely.

mod demos_and_rounds;
mod homework_and_marks;
mod lecture_and_backup;
mod marks;
mod named_runs;
mod old_meanings;
mod tabs;

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::lessons::progress::Progress;
use crate::model::action::OpenAction;
use crate::page_fixture;
use crate::recording::link::Link;

pub(super) fn specimen(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/specimens").join(name);
    fs::read_to_string(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()))
}

/// Returns an item from the saved local storage of release 0.1.0.
fn stored_item(name: &str) -> String {
    let storage: Value = serde_json::from_str(&specimen("browser.json")).unwrap();
    storage["localStorage"][format!("raftarium.{name}")].as_str().unwrap().to_owned()
}

pub(super) fn open(name: &str, text: String) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: name.into(), text: Ok(text) });
    assert_eq!(model.place.screen.status, format!("{} is open.", name.trim_end_matches(".raft")));
    model
}

#[test]
fn a_run_opens_with_its_branches() {
    for (name, text, latest) in [
        ("Membership.raft", specimen("runs/Membership.raft"), 2_300_000),
        ("Membership", stored_item("run.Membership"), 1_600_000),
    ] {
        let mut model = open(name, text);
        let found: Vec<(&str, usize)> = model
            .run()
            .branches
            .all
            .iter()
            .map(|branch| (branch.name.as_str(), branch.run.acts.len()))
            .collect();
        assert_eq!(found, [("Main", 6), ("remove S5", 8), ("set sessions=off", 5)]);
        assert_eq!(
            (model.run().branches.name(), model.run().timeline.latest()),
            ("set sessions=off", Time(latest))
        );
        let main = model.run().branches.all[0].id;
        update(&mut model, BranchAction::Open(main));
        assert_eq!(
            (model.run().timeline.player().recording().acts.len(), model.run().timeline.latest()),
            (6, Time(4_800_000))
        );
    }
}

#[test]
fn the_run_that_was_left_open_is_open_again() {
    let (name, text) = (stored_item("open"), stored_item("run.Run 1"));
    let model =
        page_fixture::in_new_tab(StartupInput { left_open: Some((name, text)), ..StartupInput::default() });
    assert_eq!(
        (model.run().name.as_str(), model.run().timeline.player().recording().acts.len()),
        ("Run 1", 5)
    );
    assert_eq!(open("Leases", stored_item("run.Leases")).run().timeline.player().recording().acts.len(), 8);
}

#[test]
fn links_open_in_the_page() {
    for name in ["page-membership", "page-sessions-switched", "page-assignment", "page-modified-raft"] {
        let text = specimen(&format!("links/{name}.raft"));
        let fragment = text.lines().next().unwrap().trim_start_matches("# Link ").to_owned();
        let link = Link::decode(&fragment).unwrap();
        let model = page_fixture::at_address(&fragment);
        assert_eq!(*model.run().timeline.player().recording(), link.run.open.recording, "{name}");
        assert_eq!(
            (model.run().timeline.now(), model.run().timeline.latest(), model.visitor.locks),
            (link.run.open.now.at, link.run.open.end, link.options.locks)
        );
    }
}

#[test]
fn lesson_progress_is_restored() {
    for text in [specimen("progress.txt"), stored_item("progress")] {
        let mut progress = Progress::default();
        progress.take(&text).unwrap();
        assert_eq!(progress.write(), text);
        assert_eq!(progress.solution("hand-over").map(|(actions, _)| *actions), Some(2));
    }
}

#[test]
fn a_finished_lesson_stays_finished() {
    let text = specimen("lessons/progress.txt");
    let course = crate::features::lessons::course::Course::new(&text);
    assert_eq!(course.progress().write(), text);
    assert!(course.is_solved(&crate::lesson::homework::Item::parse("lesson:02-leader-election")));
}

#[test]
fn a_whole_run_opens_from_its_file_and_its_link() {
    for model in
        [open("run.raft", specimen("whole/run.raft")), open_address(specimen("whole/link.txt").trim())]
    {
        let main = model.run().branches.get(0).unwrap();
        assert_eq!(main.queue.print(), ["SET city Rome", "add S7"]);
        assert_eq!(model.run().commands.queue().print().last().unwrap(), "SET b \"x # y\"");
        let typed = Vec::from_iter(model.run().listing().list().filter_map(|listed| listed.text()));
        assert!(
            typed.contains(&"crash s4, s5".into()) && typed.contains(&"set owner ada".into()),
            "{typed:?}"
        );
    }
}
