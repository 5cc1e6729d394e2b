//! Tests that the playlist, the demo, the progress and the bookmarks that commit f4a55bbd wrote open completely.

use super::tabs::{caption, reload};
use super::*;
use crate::features::demo::editor;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::Move;
use crate::model::msg::Msg;

/// Returns for each line of the demo whether it is marked.
fn list_marks(model: &Model) -> Vec<bool> {
    editor::list_rows(model.run()).iter().map(|row| row.mark.is_some()).collect()
}

fn open_file(name: &str) -> Action {
    Action::Open(OpenAction::Text { name: name.into(), text: Ok(specimen(&format!("f4a55bbd/{name}"))) })
}

#[test]
fn a_playlist_arrives_from_its_link_and_from_its_file() {
    let link = specimen("f4a55bbd/playlist-link.txt");
    let fragment = link[link.find('#').unwrap()..].trim();
    for msg in [Msg::linked(fragment.into()), open_file("playlist.txt").into()] {
        let mut model = new_model();
        update(&mut model, msg);
        let [first, second] = &model.place.lecture.received().unwrap().runs[..] else {
            panic!("{:?}", model.place.screen.notice)
        };
        assert_eq!([&first.name, &second.name], ["Señal", "The write"]);
        assert_eq!(statements(&open(&first.name, first.text.clone()))[1], "kill S3");
        assert_eq!(second.text, specimen("f4a55bbd/marked.raft"));
    }
}

#[test]
fn a_demo_keeps_its_marked_line() {
    for model in [open("marked.raft", specimen("f4a55bbd/marked.raft")), reload("marked-demo")] {
        assert_eq!(list_marks(&model), [false, false, false, true]);
    }
}

#[test]
fn a_demo_reopens_at_its_stop_with_the_way_back() {
    let mut model = reload("marked-demo");
    assert_eq!((model.run().name.as_str(), caption(&model)), ("The write", "Everybody has “x”"));
    assert!(model.go(Move::Undo));
    assert_eq!(model.run().name, "Señal");
}

#[test]
fn a_round_reopens_with_its_answers() {
    let mut model = reload("round");
    update(&mut model, decide::deliver_bank());
    let round = model.page().practice().unwrap();
    let answered = round.state().cases.iter().filter_map(|asked| Some((asked.number, asked.given?.is_right)));
    assert_eq!(Vec::from_iter(answered), [(555, false), (322, false), (465, false)]);
    assert_eq!(round.shown().unwrap().case.number, 465);
}

#[test]
fn progress_from_practice_is_read_from_its_file_and_from_the_browser() {
    let mut imported = new_model();
    update(&mut imported, open_file("progress.txt"));
    for model in [imported, reload("round")] {
        assert_ne!(model.visitor.course.practice().mastery, new_model().visitor.course.practice().mastery);
        assert_eq!(model.visitor.course.progress().write(), specimen("f4a55bbd/progress.txt"));
    }
}
