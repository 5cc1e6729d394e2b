//! Tests that the homework links, identities and bookmarks of commit 23c7372b open completely.

use super::tabs::reload_file;
use super::*;
use crate::features::lessons::homework::{get_identity, make_hand_in};
use crate::features::runs::storage::Storage;
use crate::lesson::data::Part;
use crate::lesson::homework::Item;
use crate::model::input::Input;
use crate::model::panes::Pane;
use crate::recording::link::locks::Lock;
use crate::shell::storage::run_effect;
use crate::shell::tests::activities::memory_storage::MemoryStorage;

fn reload(name: &str) -> Model {
    reload_file(&format!("23c7372b/tabs/{name}.json"))
}

/// Returns the number of solved challenges in each row of the marks, once all codes are judged.
fn count_solved(model: &mut Model) -> Vec<usize> {
    while model.visitor.marking.results().unwrap().is_busy() {
        update(model, Input::JudgeNext);
    }
    let marks = model.visitor.marking.results().unwrap().marks.clone().unwrap().unwrap();
    marks.rows.iter().map(|row| row.count_solved()).collect()
}

#[test]
fn a_homework_link_opens_with_its_label_and_its_locks() {
    let addresses = specimen("23c7372b/addresses.txt");
    for (name, label) in [("number ", "Student number"), ("signs ", "Nº & 姓名, 100% (a+b=c?)")] {
        let model = page_fixture::at_address(addresses.lines().find_map(|it| it.strip_prefix(name)).unwrap());
        let homework = model.open_lesson().homework();
        assert_eq!(homework.label, label);
        assert_eq!(homework.items, ["elect-s3", "stop-the-service"].map(|id| Item::Challenge(id.into())));
        assert!(model.visitor.locks.has(Lock::Hints) && model.visitor.locks.has(Lock::Solutions));
    }
}

#[test]
fn a_student_keeps_their_attempt_their_identities_and_their_browsers_mark() {
    let tab: Value = serde_json::from_str(&specimen("23c7372b/tabs/identities.json")).unwrap();
    let storage = MemoryStorage::default();
    for (key, text) in tab["localStorage"].as_object().unwrap() {
        storage.set(key.strip_prefix("raftarium:/:").unwrap(), text.as_str().unwrap());
    }
    let mut model = reload("identities");
    assert_eq!(model.open_lesson().at().actions, 1);
    update(&mut model, Input::HomeworkShown(1));
    for effect in std::mem::take(&mut model.effects) {
        run_effect(&storage, &mut model, &effect).into_iter().for_each(|reply| _ = update(&mut model, reply));
    }
    let mut homework = model.open_lesson().homework().clone();
    let hand_in = make_hand_in(&homework, &model.visitor.course).unwrap();
    assert_eq!((&*hand_in.sender.identity, hand_in.sender.browser_mark), ("s-1024", 5_977_906_749_518_173));
    assert!(hand_in.items[0].1.is_some());
    homework.label.clear();
    assert_eq!(get_identity(&homework, &model.visitor.course), "Ana Núñez");
}

#[test]
fn the_marks_reopen_with_their_text_their_files_and_their_joined_rows() {
    let mut model = reload("result-codes");
    assert_eq!(count_solved(&mut model), [1, 1], "the two namesakes are one student");
    let results = model.visitor.marking.results().unwrap();
    assert!(results.text.contains(specimen("23c7372b/hand-ins.txt").lines().next().unwrap()));
    assert_eq!(Vec::from_iter(results.files.iter().map(|file| &*file.name)), ["second.txt", "latin.txt"]);
    assert_eq!(results.homework, "elect-s3, stop-the-service");
}

#[test]
fn the_marks_reopen_with_their_ticked_columns() {
    assert_eq!(count_solved(&mut reload("columns")), [1, 1]);
}

#[test]
fn the_chart_reopens_with_its_range() {
    let model = reload("range");
    assert!(model.place.screen.open.has(Pane::Chart));
    assert_eq!(model.run().chart.range().map(|it| (it.from, it.to)), Some((Time(630_000), Time(1_490_000))));
}

#[test]
fn a_review_reopens_with_its_renamed_servers() {
    let model = reload("review");
    let Part::Ask(ask) = &model.open_lesson().step().unwrap().part else { panic!("no question") };
    assert!(model.open_lesson().is_review() && ask.html.contains("S2, S5"), "{}", ask.html);
}
