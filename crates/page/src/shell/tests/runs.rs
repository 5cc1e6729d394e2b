//! Tests of saving, closing and opening runs.

use super::*;
use crate::base::direction::Direction;
use crate::features::commands::action::{Command, UserAction};
use crate::features::runs::autosave::needs_saving;
use crate::features::runs::pending::StorageReport;
use crate::features::runs::saved_run;
use crate::features::runs::state::{RunsAction, SavedRunInfo};
use crate::features::script::state::ScriptAction;
use crate::model::action::{Action, OpenAction, SeekAction, TimeAction};
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::page_fixture;
use crate::recording::saved;

fn change(model: &mut Model, change: impl Into<Msg>) {
    update(model, change);
}

fn saved_run_info(name: &str) -> SavedRunInfo {
    SavedRunInfo { name: name.into(), size: 10, modified: false }
}

#[test]
fn saved_run_stays_marked_as_modified_after_the_rule_is_restored() {
    let (mut model, text) = model_and_saved_text();
    assert!(!saved::is_modified(&text));
    run_command_line(&mut model, "break persist-vote");
    run_command_line(&mut model, "mend persist-vote");
    let text = saved_run::write(model.run());
    assert!(saved::is_modified(&text), "{text}");
    assert!(text.contains("# Modified Raft without persist-vote\n"));
    assert_eq!(
        saved_run::read(&text).map(|kept| kept.open.recording),
        Ok(model.run().timeline.player().recording().clone())
    );
}

/// Builds a changed run and its saved text.
fn model_and_saved_text() -> (Model, String) {
    let (mut model, leader) = with_a_leader();
    for line in ["set loss=5%".to_string(), "SET x 1".into(), "run 300ms".into(), format!("kill {leader}")] {
        run_command_line(&mut model, &line);
    }
    update(&mut model, TimeAction::Speed(4));
    let before = Time(model.run().timeline.now().0 - 40_000);
    update(&mut model, SeekAction::ToTime(before));
    let text = saved_run::write(model.run());
    (model, text)
}

#[test]
fn saved_run_reopens_at_the_same_position() {
    let (model, text) = model_and_saved_text();
    let remembered = StartupInput {
        runs: vec![saved_run_info("Mine")],
        left_open: Some(("Mine".into(), text)),
        ..StartupInput::default()
    };
    let mut again = page_fixture::in_new_tab(remembered);
    assert_eq!(again.run().timeline.player().recording(), model.run().timeline.player().recording());
    assert_eq!(
        (again.run().timeline.now(), again.run().timeline.latest()),
        (model.run().timeline.now(), model.run().timeline.latest())
    );
    assert_eq!(again.run().timeline.frame().event, model.run().timeline.frame().event);
    assert_eq!((again.run().name.as_str(), again.run().timeline.playback().stop), ("Mine", 4));
    assert!(!again.run().timeline.playback().playing);
    update(&mut again, SeekAction::Latest);
    assert_eq!(again.run().timeline.frame().cluster.settings.link.loss.0, 50_000);
}

#[test]
fn run_is_saved_after_its_first_change() {
    let mut model = new_model();
    assert!(!needs_saving(&model.page()));
    update(&mut model, Command::Shortcut(UserAction::SetX));
    update(&mut model, Command::Shortcut(UserAction::SetX));
    assert_eq!(model.effects, [Effect::SaveRun]);
}

#[test]
fn unreadable_file_is_reported_and_changes_nothing() {
    let (mut model, text) = model_and_saved_text();
    let before = saved_run::write(model.run());
    let cut: Vec<&str> = (60..text.len()).map(|length| &text[..length]).collect();
    for bad in ["PK\u{3}\u{4}\0\0", "hello", "{\"a\": 1}", "cluster 99\n"].into_iter().chain(cut) {
        change(&mut model, OpenAction::Text { name: "theirs".into(), text: Ok(bad.into()) });
        assert!(
            model.place.screen.status.starts_with("theirs cannot be opened: "),
            "{bad:?}: {}",
            model.place.screen.status
        );
        assert_eq!(saved_run::write(model.run()), before, "{bad:?}");
    }
    change(&mut model, OpenAction::Text { name: "big".into(), text: Err("it is larger than 16 MB".into()) });
    assert_eq!(
        model.place.screen.status,
        "big cannot be opened: it is larger than 16 MB. Your run is unchanged."
    );
}

#[test]
fn altered_recording_opens_with_a_warning() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Pressed(Statement::Kill(leader)));
    update(&mut model, Command::Pressed(Statement::Start(leader)));
    let text = saved_run::write(model.run());
    for (altered, refused) in [(text.clone(), false), (text.replace("kill S", "pause S"), true)] {
        let mut model = new_model();
        change(&mut model, OpenAction::Text { name: "theirs".into(), text: Ok(altered) });
        let has_notice =
            model.place.screen.notice.as_ref().is_some_and(|notice| notice.text.contains("runs already"));
        assert_eq!(has_notice, refused, "{:?}", model.place.screen.notice);
    }
}

#[test]
fn opening_a_script_runs_its_lines() {
    let mut model = new_model();
    let text = "cluster 3\nset reads=log\ngiven S1 term=1 log=1\ntimeout S1\nrun 100ms\nexpect leader S1\n";
    change(&mut model, OpenAction::Text { name: "story".into(), text: Ok(text.into()) });
    assert_eq!(model.run().timeline.frame().cluster.machines.len(), 3);
    assert_eq!(model.run().timeline.player().recording().setup.given.len(), 1);
    assert_eq!(
        console_lines(&model).last().map(String::as_str),
        Some("holds"),
        "{:?}",
        console_lines(&model)
    );
    assert_eq!(model.run().name, "story");
    let end = model.run().timeline.now();

    let mut model = super::script_runner::opened_before_first_line(text);
    let next = |model: &Model| model.run().script.as_ref().unwrap().next().cloned();
    assert_eq!((next(&model), model.run().timeline.now()), (Some((4, "timeout S1".into())), Time(0)));
    assert_eq!(statements(&model), [""; 0]);
    update(&mut model, ScriptAction::Next);
    assert_eq!(next(&model), Some((5, "run 100ms".into())));
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!(model.run().timeline.now(), Time(100_000), "the clicker runs a line too");
    update(&mut model, ScriptAction::Rest);
    assert_eq!((next(&model), model.run().timeline.now()), (None, end));
    update(&mut model, ScriptAction::Close);
    assert_eq!(model.run().script, None);
}

#[test]
fn unsaved_run_cannot_be_closed() {
    let (mut model, text) = model_and_saved_text();
    model.report_saving(Some("It does not fit."));
    assert_eq!(model.run().timeline.caption().told.text, "Refused: It does not fit.");
    let before = saved_run::write(model.run());
    for leaving in [
        OpenAction::New,
        OpenAction::Text { name: "a".into(), text: Ok(text) },
        OpenAction::Saved("b".into()),
    ] {
        change(&mut model, leaving);
        assert!(model.place.screen.status.contains("is not saved. Export"), "{}", model.place.screen.status);
        assert_eq!(saved_run::write(model.run()), before);
    }
    // Deleting another run retries the save at once.
    model.effects.clear();
    change(&mut model, RunsAction::Delete("another".into()));
    assert_eq!(
        model.effects,
        [Effect::TrashRun { name: "another".into(), was_open: false }, Effect::SaveRun]
    );
    let name = model.run().name.clone();
    change(&mut model, RunsAction::Delete(name));
    assert!(model.run().timeline.player().recording().acts.is_empty());
}

#[test]
fn run_names_are_unique() {
    let (mut model, _) = model_and_saved_text();
    let kept = vec![saved_run_info("Mine"), saved_run_info("Run 1")];
    model.visitor.saved_runs.all = kept;
    model.effects.clear();
    change(&mut model, RunsAction::Name("Mine".into()));
    assert_eq!(model.run().name, "Mine 2");
    // The old copy is deleted only after the new one is saved, because that save may fail.
    assert_eq!(model.effects, [Effect::RenameRun("Run 1".into())]);
    change(&mut model, RunsAction::Name("  ".into()));
    assert_eq!(model.run().name, "Mine 2");
}

#[test]
fn run_saved_by_another_tab_is_not_overwritten() {
    let mut model = new_model();
    let name = model.run().name.clone();
    change(&mut model, Reply::Storage(StorageReport::Moved("Mine 2".into())));
    assert_eq!(model.run().name, "Mine 2");
    assert!(
        model.place.screen.status.starts_with(&format!("Another run is saved as {name}")),
        "{}",
        model.place.screen.status
    );
}

#[test]
fn a_file_from_the_prompt_that_is_cut_gets_a_notice() {
    let (mut model, _) = model_and_saved_text();
    change(&mut model, OpenAction::Text { name: "theirs".into(), text: Ok("# Core 3\ncluster 3\n".into()) });
    let notice = model.place.screen.notice.unwrap().text;
    assert!(notice.contains("cut short"), "{notice}");
}
