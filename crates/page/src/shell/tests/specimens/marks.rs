//! Tests that a list of marks which a tab has stored opens with its files and the teacher's choices.

use super::tabs::reload;
use crate::model::input::Input;
use crate::shell::update::apply as update;

/// Returns each row's name, its senders, and its number of solved challenges.
fn list_rows(tab: &str) -> Vec<String> {
    let mut model = reload(tab);
    while model.visitor.marking.results().unwrap().is_busy() {
        update(&mut model, Input::JudgeNext);
    }
    let marks = model.visitor.marking.results().unwrap().marks.clone().unwrap().unwrap();
    assert_eq!(marks.titles[1], "Elect S3");
    marks.rows.iter().map(|row| format!("{} < {}: {}", row.name, row.senders, row.count_solved())).collect()
}

#[test]
fn a_list_with_mails_and_folders_reopens() {
    let expected = [
        "Li < Li, A · Li, B: 1",
        "Ann Lee < Ann Lee <ann@example.org> · Ann_1: 1",
        "Di < di@example.org: 0",
        "cy@example.org < cy@example.org: 0",
        "Bo_2 < Bo_2: 0",
    ];
    assert_eq!(list_rows("marks-with-mails"), expected);
}
