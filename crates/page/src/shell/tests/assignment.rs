//! Tests that an assignment refuses locked actions with a message and allows the others.

use super::*;
use crate::features::commands::action::{Command, UserAction};
use crate::features::commands::console::edit::Edit;
use crate::model::action::{OpenAction, RingAction};
use crate::page_fixture;
use crate::recording::link::locks::Locks;
use crate::recording::link::{Link, Options};

/// Opens a link with the given locks.
fn model_with_locks(locks: &str) -> Model {
    let (model, _) = with_a_leader();
    let options = Options { locks: Locks::read(locks), ..Default::default() };
    let mut link = Link { run: saved_run::capture(model.run()), options, ..Link::default() };
    link.run.open.now = Default::default();
    page_fixture::at_address(&link.encode())
}

pub(super) fn notice(model: &Model) -> &str {
    model.place.screen.notice.as_ref().map_or("", |notice| &notice.text)
}

#[test]
fn locked_actions_are_announced_and_refused() {
    let mut model = model_with_locks("settings,faults");
    assert!(
        notice(&model).starts_with("This is an assignment: settings and rules are fixed"),
        "{}",
        notice(&model)
    );
    let before = model.run().timeline.player().recording().clone();
    for line in ["set latency=5..5ms", "break persist-vote", "kill S1"] {
        run_command_line(&mut model, line);
        assert!(
            console_lines(&model).iter().any(|text| text.contains("Locked by this assignment")),
            "{line}"
        );
    }
    assert_eq!(model.run().timeline.player().recording(), &before);
    update(&mut model, OpenAction::New);
    assert_eq!(model.run().timeline.player().recording(), &before);
    assert!(notice(&model).contains("Locked"), "{}", notice(&model));
    run_command_line(&mut model, "SET x 1");
    assert_eq!(
        model.run().timeline.player().recording().acts.len(),
        before.acts.len() + 1,
        "clients may be asked"
    );
}

#[test]
fn locked_console_ignores_input_but_buttons_work() {
    let mut model = model_with_locks("console");
    update(&mut model, Edit::Type("kill S1".into()));
    update(&mut model, Command::Submit);
    assert!(model.run().timeline.player().recording().acts.is_empty());
    update(&mut model, RingAction::SelectNth(0));
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    assert_eq!(model.run().timeline.player().recording().acts.len(), 1);
}

#[test]
fn without_locks_nothing_is_refused() {
    let mut model = model_with_locks("");
    assert_eq!(notice(&model), "");
    run_command_line(&mut model, "set latency=5..5ms");
    assert_eq!(model.run().timeline.player().recording().acts.len(), 1);
}
