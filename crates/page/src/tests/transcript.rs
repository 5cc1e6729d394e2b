//! Tests that the console's transcript matches the playhead.

use super::*;
use crate::model::action::{Command, DownloadAction, OpenAction, SeekAction};
use crate::model::editing::Edit;

fn run_lines(model: &mut Model, lines: &[&str]) {
    lines.iter().for_each(|line| assert!(command::run_command_line(model, line), "{line}"));
}

/// Returns each line and whether it is after the playhead.
fn lines_with_future_flag(model: &Model) -> Vec<(String, bool)> {
    model.run.console.lines.iter().map(|line| (line.to_string(), line.later)).collect()
}

#[test]
fn seeking_back_hides_answers_and_marks_later_statements() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["SET x 1"]);
    let asked = model.run.now;
    run_lines(&mut model, &["run 300ms", "kill S5", "expect S5 state=crashed"]);
    let end = lines_with_future_flag(&model);
    assert!(end[1].0.starts_with("OK  index 2 · "), "{end:?}");
    assert!(end.iter().all(|(_, later)| !later));

    update(&mut model, SeekAction::ToTime(Time(asked.0 + 1_000)));
    let back = lines_with_future_flag(&model);
    assert!(back[1].0.starts_with('…'), "it is not answered yet: {back:?}");
    assert_eq!(
        back.iter().map(|(_, later)| *later).collect::<Vec<_>>(),
        [false, false, false, true, true, true]
    );

    update(&mut model, SeekAction::ToTime(Time(asked.0 - 1)));
    assert!(lines_with_future_flag(&model).iter().all(|(_, later)| *later));
    update(&mut model, SeekAction::Latest);
    assert_eq!(lines_with_future_flag(&model), end, "and forth all is as it was");
}

#[test]
fn replication_status_is_updated_after_the_leader_crashes() {
    let (mut model, leader) = with_a_leader();
    run_lines(&mut model, &["SET x 1"]);
    let step_until_stored_on = |model: &mut Model, servers: usize| {
        let stored = |model: &Model| {
            let machines = model.run.frame.cluster.machines.values();
            machines.filter(|machine| machine.disk.durable.log.last_index().0 >= 2).count()
        };
        while stored(model) < servers {
            update(model, SeekAction::Step(Direction::Onward));
        }
    };
    step_until_stored_on(&mut model, 2);
    run_lines(&mut model, &[&format!("kill {leader}")]);
    step_until_stored_on(&mut model, 5);
    let answer =
        model.run.console.lines.iter().find(|line| matches!(line.words, LineContent::Answer { .. })).unwrap();
    assert!(answer.to_string().contains("on S1 S2 S3 S4 S5"), "{answer}");
}

#[test]
fn playhead_can_be_between_simultaneous_statements() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["pause S4", "pause S5"]);
    update(&mut model, SeekAction::Step(Direction::Back));
    assert!(!model.run.frame.cluster.machines[&ServerId(5)].paused);
    assert_eq!(
        lines_with_future_flag(&model).iter().map(|(_, later)| *later).collect::<Vec<_>>(),
        [false, true]
    );
    run_lines(&mut model, &["kill S4"]);
    let undone: Vec<bool> = model.run.console.lines.iter().map(|line| line.undone).collect();
    assert_eq!(undone, [false, true, false, false], "{:?}", console_lines(&model));
}

#[test]
fn page_commands_are_never_undone() {
    let (mut model, _) = with_a_leader();
    for line in ["run 300ms", "go end", "kill S77", "go start", "kill S2"] {
        command::run_command_line(&mut model, line);
    }
    let undone = model.run.console.lines.iter().filter(|line| line.undone).map(ToString::to_string);
    assert_eq!(undone.collect::<Vec<_>>(), ["# undone: run 300ms"], "{:?}", console_lines(&model));
}

#[test]
fn opened_run_marks_only_lines_after_the_playhead() {
    let (mut model, _) = with_a_leader();
    run_lines(&mut model, &["SET x 1", "run 300ms", "pause S4", "pause S5", "run 100ms"]);
    let opened = OpenAction::Text { name: "theirs".into(), text: Ok(saved_run::write(&model)) };
    let mut model = new_model();
    update(&mut model, opened);
    let said_later = |model: &Model| -> Vec<bool> {
        lines_with_future_flag(model)[..3].iter().map(|(_, later)| *later).collect()
    };
    update(&mut model, SeekAction::Step(Direction::Back));
    assert_eq!(said_later(&model), [false; 3], "{:?}", lines_with_future_flag(&model));
    while model.run.frame.cluster.machines[&ServerId(5)].paused {
        update(&mut model, SeekAction::Step(Direction::Back));
    }
    assert_eq!(said_later(&model), [false, false, true], "{:?}", lines_with_future_flag(&model));
}

#[test]
fn changing_the_past_discards_later_answers() {
    let (mut model, leader) = with_a_leader();
    run_lines(&mut model, &["SET x 1"]);
    let asked = model.run.now;
    run_lines(&mut model, &["run 300ms"]);
    update(&mut model, SeekAction::ToTime(Time(asked.0 + 1_000)));
    run_lines(&mut model, &[&format!("kill {leader}"), "run 100ms"]);
    let answer =
        model.run.console.lines.iter().find(|line| matches!(line.words, LineContent::Answer { .. })).unwrap();
    assert!(answer.to_string().starts_with('…'), "{answer}");
}

#[test]
fn history_contains_only_submitted_lines() {
    let (mut model, _) = with_a_leader();
    let mut enter = |text: &str| {
        update(&mut model, Edit::Type(text.into()));
        update(&mut model, Command::Enter);
        model.run.console.history.clone()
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
    assert_eq!((model.run.console.input.as_str(), model.run.console.history.len()), ("only typed", 4));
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
