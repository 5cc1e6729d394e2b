//! *Commands* follows from the open branch: who made a line, how it was spelt, and when it was entered.

use super::stage::enter;
use super::terminal::{enter_all, five_servers, items};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::demo::state::{DemoAction, Draft};
use crate::features::events::state::EventListAction;
use crate::model::action::OpenAction;
use crate::raft::Micros;
use crate::recording::{Author, CommandLine, Timed};

fn last_act(model: &Model) -> &Timed {
    model.run().timeline.player().recording().acts.last().unwrap()
}

fn count_crashed(model: &Model) -> usize {
    model.run().timeline.frame().cluster.machines.values().filter(|machine| machine.host.is_none()).count()
}

fn add_caption(model: &mut Model, text: &str) {
    update(model, EventListAction::Note(text.into()));
}

/// Writes an action in the list of a demo's lines, and goes to the end of the demo.
fn edit_demo(model: &mut Model, before: &str, replaces: bool, text: &str) {
    let position = statements(model).iter().position(|line| line.contains(before)).unwrap();
    let draft = Draft { position, replaces, is_kind_chosen: true, ..Draft::default() };
    for msg in [DemoAction::Open, DemoAction::Write(Some(draft)), DemoAction::Submit(text.into())] {
        update(model, msg);
    }
    assert_eq!(model.run().demo.draft(), None);
    update(model, SeekAction::ToTime(model.run().timeline.latest()));
}

fn reopen(text: String) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "theirs".into(), text: Ok(text) });
    model
}

#[test]
fn a_line_knows_its_author_its_spelling_and_its_wait() {
    let mut model = five_servers();
    enter(&mut model, "SET a 1");
    assert_eq!(last_act(&model).line, CommandLine::by(Author::Typed));
    let entered_at = model.run().timeline.now();
    enter_all(&mut model, &["redis-cli get a", ""]);
    let Timed { at, line, .. } = last_act(&model);
    assert!(line.waited > Micros(0));
    assert_eq!((line.text.as_deref(), entered_at + line.waited), (Some("redis-cli get a"), *at));
    update(&mut model, Command::Offered("remove S5".into()));
    assert_eq!(last_act(&model).line, CommandLine::by(Author::Pressed));
    enter(&mut model, "run 300ms");
    assert_eq!(last_act(&model).statement, Statement::Kill(ServerId(5)));
    assert_eq!(last_act(&model).line, CommandLine::by(Author::Page));
}

#[test]
fn a_line_of_several_statements_moves_through_time_as_one() {
    let back = [SeekAction::Step(Direction::Back), SeekAction::GoToTurningPoint(Direction::Back)];
    for (back, onward) in back
        .into_iter()
        .zip([SeekAction::Step(Direction::Onward), SeekAction::GoToTurningPoint(Direction::Onward)])
    {
        let mut model = five_servers();
        enter(&mut model, "kill S4 S5");
        update(&mut model, back);
        assert_eq!((count_crashed(&model), model.run().commands.transcript().items[0].is_later), (0, true));
        while count_crashed(&model) == 0 {
            update(&mut model, onward);
        }
        assert_eq!(count_crashed(&model), 2);
        assert_eq!(items(&model), ["kill S4 S5 Done."]);
    }
}

#[test]
fn a_line_that_was_partly_refused_lists_what_has_run() {
    let mut model = five_servers();
    enter_all(&mut model, &["kill S4", "kill S4 S5"]);
    let items = items(&model);
    assert_eq!(items[..2], ["kill S4 Done.", "kill S5 Done."]);
    assert!(items[2].starts_with("kill S4 S5 Only partly done"), "{items:?}");
}

#[test]
fn the_visitor_is_credited_only_with_their_own_presses() {
    let mut model = five_servers();
    enter(&mut model, "isolate S3");
    assert_eq!(items(&model), ["isolate S3 Done."]);
    let found = reopen("cluster 3\nat 9ms/0 kill S1\nat 20ms\n".into());
    assert_eq!(items(&found)[0], "kill S1 Done.");
}

#[test]
fn a_spelling_that_means_something_else_is_not_shown() {
    let mut model = five_servers();
    for (line, forged) in [("SET a 1", "SET a 2"), ("c2: GET b", "c3: GET b"), ("kill S4", "isolate S4")] {
        enter(&mut model, line);
        let position = model.run().timeline.player().recording().acts.len() - 1;
        let line = CommandLine { text: Some(forged.into()), ..CommandLine::by(Author::Typed) };
        model.run_mut().timeline.set_line(position, line);
    }
    assert_eq!(console_lines(&model), ["SET a 1 @S1", "c2: GET b", "kill S4"]);
}

#[test]
fn a_command_that_waits_in_the_past_leaves_the_old_branch_its_lines() {
    let mut model = five_servers();
    enter_all(&mut model, &["kill S1", "run 50ms"]);
    let crash = model.run().commands.transcript().items[0].moment.unwrap();
    update(&mut model, SeekAction::GoTo(crash));
    update(&mut model, SeekAction::Step(Direction::Onward));
    enter(&mut model, "SET x 1");
    assert_eq!(model.run().commands.queue().len(), 1);
    update(&mut model, BranchAction::Open(0));
    assert_eq!(items(&model)[0], "kill S1 Done.");
}

#[test]
fn a_pressed_removal_switches_the_server_off_as_a_typed_one_does() {
    let remove = Statement::Remove { server: ServerId(3), at: None };
    for command in [
        Command::Pressed(remove.clone()),
        Command::Remedy(vec![remove]),
        Command::Offered("remove S3".into()),
        Command::Scripted("remove S3".into()),
        Command::Typed("remove S3".into()),
    ] {
        let mut model = five_servers();
        update(&mut model, command.clone());
        enter(&mut model, "run 300ms");
        assert_eq!(last_act(&model).statement, Statement::Kill(ServerId(3)), "{command:?}");
    }
}

#[test]
fn only_a_correction_takes_a_refused_text_out_of_the_field() {
    let mut model = five_servers();
    enter(&mut model, "kil S2");
    update(&mut model, Command::Offered("kill S4".into()));
    assert_eq!(model.place.screen.field.input, "kil S2");
    update(&mut model, Command::Offered("kill S2".into()));
    assert_eq!((model.place.screen.field.input.as_str(), count_crashed(&model)), ("", 2));
}

#[test]
fn every_branch_of_a_reopened_run_lists_its_commands() {
    let mut model = five_servers();
    enter_all(&mut model, &["SET owner ada", ""]);
    let before = model.run().timeline.now();
    enter_all(&mut model, &["run 10ms", "SET city London", ""]);
    update(&mut model, SeekAction::ToTime(before));
    enter_all(&mut model, &["SET city Paris", ""]);
    let mut model = reopen(saved_run::write(model.run()));
    update(&mut model, BranchAction::Open(0));
    update(&mut model, SeekAction::Latest);
    let mut writes = items(&model);
    writes.retain(|item| item.starts_with("SET"));
    assert_eq!(writes, ["SET owner ada OK. Saved. #2 at S1", "SET city London OK. Saved. #3 at S1"]);
}

#[test]
fn an_edited_demo_lists_the_writes_that_it_has_now() {
    let mut model = five_servers();
    enter_all(&mut model, &["SET x 1", "run 200ms", "set city Zürich", "run 200ms"]);
    add_caption(&mut model, "Saved");
    edit_demo(&mut model, "SET x", true, "SET x 9");
    edit_demo(&mut model, "city", false, "SET y 7 @S1");
    let mut writes = items(&model);
    writes.retain(|item| item.contains(" OK."));
    let expected = [
        "SET x 9 OK. Saved. #2 at S1",
        "SET y 7 @S1 OK. Saved. #3 at S1",
        "set city Zürich OK. Saved. #4 at S1",
    ];
    assert_eq!(writes, expected);
}

#[test]
fn a_write_that_is_inserted_into_a_demo_goes_to_the_leader() {
    // Before the first caption, there is no leader yet.
    for before in ["Elected", "city"] {
        let mut model = five_servers();
        enter_all(&mut model, &["SET x 1", "", "kill S1", "run 1s"]);
        add_caption(&mut model, "Elected");
        enter_all(&mut model, &["run 50ms", "SET city Zürich", "run 100ms"]);
        add_caption(&mut model, "Saved");
        edit_demo(&mut model, before, false, "SET y 7");
        let items = items(&model);
        for write in ["SET y 7 OK. Saved.", "SET city Zürich OK. Saved."] {
            assert!(items.iter().any(|item| item.starts_with(write)), "{before}: {items:?}");
        }
    }
}
