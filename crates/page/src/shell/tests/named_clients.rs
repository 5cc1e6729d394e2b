//! Tests that the page doesn't lend the name of a client that the visitor has named.

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::commands::named_clients::NamedClients;
use crate::sim::statement::{ClientId, Statement};
use crate::story::Action as Button;

/// Enters each line, and lets it be answered.
fn enter(model: &mut Model, lines: &[&str]) {
    for line in lines {
        update(model, Command::Typed((*line).into()));
        update(model, Command::Typed("run 700ms".into()));
    }
}

fn list_askers(model: &Model) -> Vec<u32> {
    let asker = |it: &Statement| if let Statement::Ask { client, .. } = it { Some(client.0) } else { None };
    model.run().timeline.player().recording().acts.iter().filter_map(|act| asker(&act.statement)).collect()
}

#[test]
fn no_way_of_entering_a_command_borrows_a_named_client() {
    let (mut model, _) = with_a_leader();
    enter(&mut model, &["c1: SET lock a", "C2:WATCH lock", "load c3 rate=1/s", "load c3 off"]);
    enter(&mut model, &["GET lock", "WATCH x", "heal; GET lock", "run 1ms; GET lock", "at 10s GET lock"]);
    update(&mut model, Command::Button(Button::Write));
    enter(&mut model, &["run 1ms"]);
    let Statement::Ask { operation, .. } = crate::fixture::parse_statement("GET x") else { panic!() };
    update(&mut model, Command::Pressed(Statement::Ask { client: ClientId(2), operation }));
    enter(&mut model, &["run 1ms", "run 1ms; c1: GET lock", "c2: GET lock"]);
    assert_eq!(list_askers(&model), [1, 2, 4, 4, 4, 4, 4, 4, 4, 1, 2]);
}

#[test]
fn a_name_comes_from_the_recording_and_goes_with_its_line() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Command::Typed("c1: SET lock a".into()));
    update(&mut model, BranchAction::Undo);
    enter(&mut model, &["GET lock", "c1: SET lock a"]);
    model.with_run(|run, _, _| run.commands = Default::default());
    enter(&mut model, &["GET lock"]);
    assert_eq!(list_askers(&model), [1, 1, 2]);
}

#[test]
fn no_kind_of_line_makes_the_next_one_read_the_whole_recording() {
    let (mut model, _) = with_a_leader();
    for line in ["GET x", "c2: SET x 1", "heal", "heal; c3: GET x"] {
        update(&mut model, Command::Typed(line.into()));
        let run = model.run();
        assert_eq!(*run.commands.cached_named_clients(), NamedClients::of(run.timeline.player()), "{line}");
    }
}
