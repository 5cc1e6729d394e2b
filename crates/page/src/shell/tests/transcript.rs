//! Tests that the console's transcript matches the playhead.

use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::model::action::{DownloadAction, OpenAction, SeekAction};

fn run_lines(model: &mut Model, lines: &[&str]) {
    lines.iter().for_each(|line| assert!(run_command_line(model, line), "{line}"));
    update(model, Msg::Frame(0.0));
}

/// Returns whether each line is after the playhead.
fn list_later(model: &Model) -> Vec<bool> {
    Vec::from_iter(model.run().listing().list()).iter().rev().map(|line| line.is_later).collect()
}

fn first_answer(model: &Model) -> String {
    model.run().commands.transcript().items[0].answer().unwrap().to_line()
}

#[test]
fn seeking_back_hides_answers_and_marks_later_statements() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["SET x 1"]);
    let asked = model.run().timeline.now();
    run_lines(&mut model, &["run 300ms", "kill S5", "expect S5 state=crashed"]);
    assert_eq!((first_answer(&model).as_str(), list_later(&model)), ("OK. Saved.", vec![false; 4]));
    let end = model.run().commands.transcript().items.clone();

    update(&mut model, SeekAction::ToTime(Time(asked.0 + 1_000)));
    assert_eq!(first_answer(&model), "No answer yet.");
    assert_eq!(list_later(&model), [false, false, true, true]);

    update(&mut model, SeekAction::ToTime(Time(asked.0 - 1)));
    assert_eq!(list_later(&model), [true; 4]);
    update(&mut model, SeekAction::Latest);
    assert_eq!(model.run().commands.transcript().items, end);
}

#[test]
fn playhead_can_be_between_simultaneous_lines() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["pause S4", "pause S5"]);
    update(&mut model, SeekAction::Step(Direction::Back));
    assert!(!model.run().timeline.frame().cluster.machines[&ServerId(5)].paused);
    assert_eq!(list_later(&model), [false, true]);
    run_lines(&mut model, &["kill S4"]);
    assert_eq!(console_lines(&model)[..3], ["pause S4", "pause S5", "kill S4"]);
    assert_eq!(list_undone(&model), [false, true, false]);
}

#[test]
fn page_commands_are_never_undone() {
    let (mut model, _) = with_a_leader();
    for line in ["run 300ms", "go end", "kill S77", "go start", "kill S2"] {
        run_command_line(&mut model, line);
    }
    assert_eq!(list_undone(&model), [true, false, false, false, false], "{:?}", console_lines(&model));
}

#[test]
fn opened_run_marks_only_lines_after_the_playhead() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["SET x 1", "run 300ms", "pause S4", "pause S5", "run 100ms"]);
    let opened = OpenAction::Text { name: "theirs".into(), text: Ok(saved_run::write(model.run())) };
    let mut model = new_model();
    update(&mut model, opened);
    update(&mut model, SeekAction::Step(Direction::Back));
    assert_eq!(list_later(&model)[..3], [false; 3]);
    while model.run().timeline.frame().cluster.machines[&ServerId(5)].paused {
        update(&mut model, SeekAction::Step(Direction::Back));
    }
    assert_eq!(list_later(&model)[..3], [false, false, true]);
}

#[test]
fn changing_the_past_discards_later_answers() {
    let (mut model, leader) = with_a_leader();
    run_lines(&mut model, &["SET x 1"]);
    let asked = model.run().timeline.now();
    run_lines(&mut model, &["run 300ms"]);
    update(&mut model, SeekAction::ToTime(Time(asked.0 + 1_000)));
    run_lines(&mut model, &[&format!("kill {leader}"), "run 100ms"]);
    assert!(first_answer(&model).starts_with("No answer yet."), "{}", first_answer(&model));
}

#[test]
fn history_contains_only_submitted_lines() {
    let (mut model, _) = with_a_leader();
    let mut enter = |text: &str| {
        update(&mut model, Edit::Type(text.into()));
        update(&mut model, Command::Submit);
        model.visitor.input_history.lines.clone()
    };
    assert_eq!(enter("pause S5"), ["pause S5"]);
    assert_eq!(
        enter("pause S9"),
        ["pause S5", "pause S9"],
        "what was refused can be brought back and mended"
    );
    let stopped = enter("pause S4\nexpect leader S4\nresume S4");
    assert_eq!(stopped[2..], ["pause S4", "expect leader S4"], "the line behind never ran");
    update(&mut model, Edit::Type("only typed".into()));
    update(&mut model, Edit::Walk(Direction::Back));
    update(&mut model, Edit::Walk(Direction::Onward));
    assert_eq!(
        (model.place.screen.field.input.as_str(), model.visitor.input_history.lines.len()),
        ("only typed", 4)
    );
}

#[test]
fn the_figures_are_saved_up_to_the_moment_that_is_shown() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["set timers=off", "settle", "at 1234ms"]);
    update(&mut model, DownloadAction::Figures);
    let saved = model.effects.iter().find_map(|effect| match effect {
        Effect::Download { text, .. } => text.lines().last().and_then(|row| row.split(',').nth(1)),
        _ => None,
    });
    assert_eq!(saved, Some("1.2340"), "{:?}", model.effects);
}
