//! Stepping, following and guessing in the close-up.

use super::*;
use crate::features::commands::action::Command;
use crate::features::inside::state::InsideAction;
use crate::model::action::{Action, RingAction, SeekAction, TimeAction, ToolAction};
use crate::model::layout::Tool;
use crate::raft::ServerId;
use crate::raft::observation::Check;
use crate::story::inside::{Cause, CloseUp, messages};

fn send(model: &mut Model, msg: InsideAction) {
    update(model, Action::Inside(msg));
}

fn open_after(lines: &[&str]) -> Model {
    let mut model = new_model();
    update(&mut model, TimeAction::PlayOrPause);
    for line in lines {
        update(&mut model, Command::Scripted((*line).into()));
    }
    update(&mut model, ToolAction::Open(Tool::Inside));
    assert!(model.run().inside.shown().is_none(), "it begins with all servers");
    send(&mut model, InsideAction::Show(Some(ServerId(3))));
    model
}

fn shown(model: &Model) -> std::rc::Rc<CloseUp> {
    model.run().inside.shown().cloned().unwrap()
}

fn deciding(model: &Model) -> (u16, Check) {
    (shown(model).server.0, shown(model).rows.iter().find(|row| row.decides).unwrap().check)
}

#[test]
fn it_opens_at_the_last_decision_and_follows_a_message_there_and_back() {
    let mut model = open_after(&["set fsync=0ms", "kill S4", "kill S5", "timeout S3"]);
    assert_eq!(deciding(&model), (3, Check::HasMajorityOfVotes));
    let start = model.run().timeline.player().moment();
    for expected in [(1, Check::LogIsLongEnough), (3, Check::HasMajorityOfVotes)] {
        let first = shown(&model).sent()[0].0.id;
        send(&mut model, InsideAction::Follow(first));
        assert_eq!(deciding(&model), expected);
    }
    for _ in 0..5 {
        send(&mut model, InsideAction::Step(Direction::Back));
    }
    assert_eq!(model.run().timeline.player().moment(), start);
}

#[test]
fn it_shows_all_servers_again_when_none_is_selected() {
    for deselect in [Action::Select(None), Action::Inside(InsideAction::Show(None))] {
        let mut model = open_after(&["timeout S3"]);
        send(&mut model, InsideAction::Step(Direction::Onward));
        assert_eq!(shown(&model).server.0, 3);
        update(&mut model, deselect);
        assert!(model.run().inside.shown().is_none() && model.place.screen.tool() == Some(Tool::Inside));
    }
}

#[test]
fn a_message_that_waits_for_the_disk_is_followed_to_its_receiver_or_to_its_senders_crash() {
    let mut model = open_after(&["timeout S3"]);
    send(&mut model, InsideAction::FollowWaiting(1));
    assert_eq!(deciding(&model), (2, Check::LogIsLongEnough));

    let mut model = open_after(&["timeout S3", "kill S3"]);
    send(&mut model, InsideAction::Step(Direction::Back));
    assert!(shown(&model).after.host.is_some());
    send(&mut model, InsideAction::FollowWaiting(1));
    assert_eq!((shown(&model).server.0, shown(&model).after.host.is_some()), (3, false));
}

#[test]
fn a_clicker_uncovers_one_check_at_a_time_before_anything_happens() {
    let mut model = open_after(&["timeout S3"]);
    update(&mut model, RingAction::SelectNth(0));
    send(&mut model, InsideAction::SwitchGuessing);
    let vote = |model: &Model| {
        model.run().timeline.frame().cluster.machines[&ServerId(1)].host.as_ref().unwrap().server.voted_for
    };
    for count in 0..=4 {
        update(&mut model, Action::GoToStop(Direction::Onward));
        assert_eq!((model.run().inside.uncovered(), vote(&model)), (Some(count), None));
        assert!(model.run().timeline.player().timeline().last() < shown(&model).event.as_ref().unwrap().id);
    }
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!((model.run().inside.uncovered(), vote(&model)), (None, Some(ServerId(3))));
}

#[test]
fn a_close_up_says_that_a_read_is_local() {
    for (read, is_local) in [("GET x @S3 local", true), ("GET x @S3", false)] {
        let model = open_after(&["set timers=off", "timeout S1", "settle", read, "settle"]);
        let summary = messages::of_cause(&shown(&model).cause);
        assert_eq!(summary.name, "GET x");
        assert_eq!(summary.fields.iter().any(|field| field == "a local read"), is_local);
    }
}

#[test]
fn heartbeats_leave_the_close_up_as_it_is() {
    for (settings, nth) in
        [("set reads=index", 0), ("set reads=index", 1), ("set stickiness=on reads=lease", 0)]
    {
        let mut model = open_after(&[settings, "timeout S1", "run 200ms", "GET x", "run 200ms"]);
        update(&mut model, RingAction::SelectNth(nth));
        let before = shown(&model);
        for _ in 0..40 {
            update(&mut model, SeekAction::Step(Direction::Onward));
            assert!(std::rc::Rc::ptr_eq(&before, &shown(&model)), "{settings}");
        }
        assert!(model.run().inside.is_quiet_since());
    }
}

#[test]
fn a_refused_change_shows_the_check_that_refused_it() {
    let mut model = open_after(&["timeout S1", "run 200ms", "remove S5"]);
    model.visitor.runs_lines_exactly = true;
    update(&mut model, Command::Scripted("remove S4".into()));
    assert_eq!(deciding(&model), (1, Check::NoChangeUnderWay));
}

#[test]
fn a_selected_heartbeat_is_shown_when_it_arrives() {
    let mut model = open_after(&["set timers=off", "timeout S1", "settle", "beat S1", "settle", "beat S1"]);
    let flight =
        model.run().timeline.frame().cluster.network.in_flight.values().next().unwrap().packet.clone();
    model.run_mut().selection = Some(Selection::Message(flight.id));
    model.with_run(|run, role, cx| run.inside.sync(&run.timeline, run.selection, role, cx.screen, None));
    assert!(shown(&model).event.is_none());
    update(&mut model, Command::Scripted("settle".into()));
    assert!(matches!(&shown(&model).cause, Cause::Message(packet) if packet.id == flight.id));
    assert!(shown(&model).event.is_some());
}

#[test]
fn guess_first_stops_a_playing_run_before_each_decision() {
    let mut model = open_after(&["timeout S1", "run 200ms"]);
    update(&mut model, PageAction::Present);
    update(&mut model, TimeAction::PlayOrPause);
    send(&mut model, InsideAction::SwitchGuessing);
    assert!(!model.run().timeline.playback().playing);
    update(&mut model, Command::Button(crate::story::Action::Write));
    let entries =
        |model: &Model| model.run().timeline.frame().cluster.machines[&ServerId(3)].log().last_index().0;
    let play = |model: &mut Model| (0..200).for_each(|_| _ = update(model, Msg::Frame(100_000.0)));
    play(&mut model);
    assert_eq!(
        (model.run().timeline.playback().playing, model.run().inside.uncovered(), entries(&model)),
        (false, Some(0), 1)
    );
    assert!(crate::features::slide::shows_close_up(&model.run_page()));

    // Play lets the guessed decision happen, and stops before S3 hears that the entry is committed.
    update(&mut model, TimeAction::PlayOrPause);
    play(&mut model);
    assert_eq!(
        (model.run().timeline.playback().playing, model.run().inside.uncovered(), entries(&model)),
        (false, Some(0), 2)
    );
}
