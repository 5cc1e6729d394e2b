//! Tests that the lecture, the backup and the progress that commit f4dc7ca0 wrote open completely.

use super::*;
use crate::features::lecture::item::{Item, Subject};
use crate::model::action::{Action, OpenAction};
use crate::model::msg::Msg;

fn open_file(name: &str) -> Action {
    Action::Open(OpenAction::Text { name: name.into(), text: Ok(specimen(&format!("f4dc7ca0/{name}"))) })
}

fn check_items(items: &[Item]) {
    let addresses = ["#scenario=split-brain", "#lesson=07-partitions&step=healed", "#case=88"];
    let subjects =
        [Subject::Run("Run 1".into())].into_iter().chain(addresses.map(|it| Subject::Address(it.into())));
    assert_eq!(Vec::from_iter(items.iter().map(|item| item.subject.clone())), Vec::from_iter(subjects));
    assert_eq!(items[0].note, "Ask: who leads next? ¿Y ahora?");
}

#[test]
fn a_lecture_arrives_from_its_link_and_from_its_file() {
    let link = specimen("f4dc7ca0/lecture-link.txt");
    let fragment = link[link.find('#').unwrap()..].trim();
    for msg in [Msg::linked(fragment.into()), open_file("lecture.txt").into()] {
        let mut model = new_model();
        update(&mut model, msg);
        let lecture = model.place.lecture.received().unwrap();
        check_items(&lecture.items);
        let demo = statements(&open("Run 1", lecture.runs[0].text.clone()));
        assert_eq!((demo.len(), &*demo[0]), (4, "SET deploy/version v2.14.1 @S1"));
    }
}

#[test]
fn progress_keeps_its_answers_about_timers_the_disk_and_replies() {
    let mut model = new_model();
    update(&mut model, open_file("progress.txt"));
    assert_ne!(model.visitor.course.practice().mastery, new_model().visitor.course.practice().mastery);
    assert_eq!(model.visitor.course.progress().write(), specimen("f4dc7ca0/progress.txt"));
}
