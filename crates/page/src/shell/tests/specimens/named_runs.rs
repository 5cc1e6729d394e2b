//! Tests that the bookmarks of version 3 that commits ea424b4c and 616182f5 wrote open completely. They only name
//! their saved runs.

use super::tabs::{caption, reload};
use super::*;
use crate::model::action::SeekAction;
use crate::model::layout::Tool;

#[test]
fn free_play_reopens_with_its_tool_and_its_waiting_write() {
    let model = reload("commands");
    assert_eq!(
        (model.run().timeline.now(), model.place.screen.tool()),
        (Time(2_758_267), Some(Tool::Commands))
    );
    assert_eq!(model.run().commands.queue().print(), ["SET later 1"]);
    assert!(model.run().timeline.playback().is_pause_chosen());
}

#[test]
fn a_key_that_outlived_its_deadline_does_so_in_every_replay() {
    let mut model = reload("commands");
    update(&mut model, SeekAction::Start);
    update(&mut model, SeekAction::Latest);
    assert_eq!(statements(&model)[3..], ["GET lock @S1", "kill S1"]);
    let follower = model.run().timeline.frame().cluster.machines[&ServerId(2)].host.as_ref().unwrap();
    assert!(follower.store.get(b"lock").is_some());
}

#[test]
fn a_lecture_reopens_at_its_item_and_its_stop() {
    let model = reload("lecture");
    assert_eq!((caption(&model), model.surface.is_presenting), ("Another server leads", true));
    assert_eq!(model.place.lecture.cursor().unwrap().item.note, "Ask: who leads next? ¿Y ahora?");
}

#[test]
fn a_tab_reopens_with_all_its_waiting_commands_in_order() {
    let model = reload("waiting");
    assert_eq!(model.run().timeline.now(), Time(3_810_108));
    assert_eq!(
        model.run().commands.queue().print(),
        ["SET door open", "SET door shut", "SET door open", "add S6"]
    );
}

#[test]
fn a_recorded_expiry_removes_only_its_own_key() {
    let model = open("expiry.raft", specimen("runs/expiry.raft"));
    let follower = model.run().timeline.frame().cluster.machines[&ServerId(2)].host.as_ref().unwrap();
    assert_eq!(Vec::from_iter(follower.store.records().map(|(key, _)| key.to_vec())), [b"session/9"]);
}
