//! Tests of editing on the command line.

use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::console::command::Entrance;
use crate::features::commands::console::edit::Edit;
use crate::features::commands::console::editing::edit;
use crate::features::commands::console::pasting;
use crate::page_fixture;
use crate::recording::Author;
use crate::sim::statement::ClientId;

fn type_in(model: &mut Model, text: &str) -> Vec<String> {
    update(model, Edit::Type(text.into()));
    model.place.screen.field.offers.words.clone()
}

/// Runs a text as the open tool *Commands* does where lines run exactly.
fn run_exactly(model: &mut Model, text: &str) {
    model.with_run(|run, role, cx| pasting::run(run, role, cx, text, Entrance::exact(Author::Typed)));
}

#[test]
fn typing_shows_completions() {
    let (mut model, _) = with_a_leader();
    assert_eq!(type_in(&mut model, "kill "), ["S1", "S2", "S3", "S4", "S5"]);
    assert!(type_in(&mut model, "cl").contains(&"clear".to_string()));
    assert_eq!(type_in(&mut model, "go e"), ["end", "event"]);
    assert!(type_in(&mut model, "go next ").contains(&"election".to_string()));
    assert_eq!(type_in(&mut model, "set prevote="), ["prevote=on", "prevote=off"]);
    assert!(
        !type_in(&mut model, "break ").contains(&"adopt-higher-term".to_string()),
        "it cannot be switched off"
    );
    for line in ["SET greeting 1", "run 200ms"] {
        run_command_line(&mut model, line);
    }
    assert_eq!(type_in(&mut model, "GET gr"), ["greeting"]);
    assert_eq!(type_in(&mut model, ""), [""; 0]);
}

#[test]
fn tab_completes_the_common_prefix_and_then_selects() {
    let (mut model, _) = with_a_leader();
    let mut tab = |typed: &str, expected: &str| {
        type_in(&mut model, typed);
        update(&mut model, Edit::Complete);
        assert_eq!(model.place.screen.field.input, expected);
        model.place.screen.field.offers.chosen
    };
    assert_eq!(tab("ki", "kill "), None);
    assert_eq!(tab("break commit-o", "break commit-own-term "), None);
    assert_eq!(tab("break commit-", "break commit-"), Some(0));
    update(&mut model, Edit::Walk(Direction::Onward));
    let chosen = model.place.screen.field.offers.chosen.unwrap();
    update(&mut model, Edit::Take(chosen));
    assert_eq!(model.place.screen.field.input, "break commit-up-to-new ");
    update(&mut model, Edit::Close);
    update(&mut model, Command::Submit);
    assert_eq!(console_lines(&model), ["break commit-up-to-new"]);
}

#[test]
fn history_search_fills_in_the_chosen_line() {
    let mut model = page_fixture::in_new_tab(StartupInput {
        history: vec!["SET x 1".into(), "kill S1".into(), "SET y 2".into()],
        ..StartupInput::default()
    });
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Search));
    assert_eq!(type_in(&mut model, "set"), ["SET y 2", "SET x 1"]);
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Walk(Direction::Onward)));
    let chosen = model.place.screen.field.offers.chosen.unwrap();
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Take(chosen)));
    assert_eq!(
        (model.place.screen.field.input.as_str(), model.place.screen.field.offers.are_open()),
        ("SET x 1", false)
    );
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Walk(Direction::Back)));
    assert_eq!(model.place.screen.field.input, "SET y 2", "the arrows go through the history again");
}

#[test]
fn pasted_lines_run_as_a_script() {
    let (mut model, _) = with_a_leader();
    let script = "# a comment\nSET x 1\n\nrun 200ms\nexpect reply OK\nstart S1\nexpect refused\nkill S5\n";
    run_exactly(&mut model, script);
    assert_eq!(
        console_lines(&model).last().map(String::as_str),
        Some("6 lines were run."),
        "{:?}",
        console_lines(&model)
    );
    assert!(model.run().timeline.frame().cluster.machines[&ServerId(5)].host.is_none());
    assert_eq!(model.place.screen.field.input, "");
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Walk(Direction::Back)));
    assert_eq!(model.place.screen.field.input, "kill S5", "its lines are in the history");
}

#[test]
fn a_wrong_line_keeps_the_whole_paste_from_running() {
    let (mut model, _) = with_a_leader();
    for (line, cause) in
        [("kill S9", "unknown server"), ("GTE x", "`GET x`"), ("SADD t a #b", "comment"), ("go far", "place")]
    {
        let text = format!("SET x 1\n\n{line}\nGET x");
        update(&mut model, Command::Typed(text.clone()));
        let reason = model.run().commands.mistake().cloned().unwrap().reason;
        assert!(reason.contains(&format!("line 3, `{line}`")) && reason.contains(cause), "{reason}");
        assert_eq!((statements(&model).len(), &model.place.screen.field.input), (0, &text));
    }
    update(&mut model, Command::Typed("cluster 7\nkill S7\npause".into()));
    assert_eq!(statements(&model), ["kill S7"]);
}

#[test]
fn a_line_that_the_cluster_refuses_takes_the_whole_paste_back() {
    let (mut model, _) = with_a_leader();
    let state = |it: &Model| {
        (
            it.run().timeline.now(),
            statements(it),
            console_lines(it),
            it.run().timeline.frame().cluster.clients.len(),
        )
    };
    let before = state(&model);
    let text = "SET x 1\nrun 1s\nkill S5\nkill S5\nGET x";
    update(&mut model, Command::Typed(text.into()));
    let reason = model.run().commands.mistake().cloned().unwrap().reason;
    assert!(reason.starts_with("Nothing was run, because of line 4, `kill S5`. S5 "), "{reason}");
    assert_eq!((state(&model), &*model.place.screen.field.input), (before, text));
    assert_eq!(model.run().timeline.operation_log().0.borrow().of((ClientId(1), 1)), []);
}

#[test]
fn the_headline_keeps_similar_keys_apart() {
    use crate::facts::Trace;
    let (mut model, _) = with_a_leader();
    let [blue, pink] =
        ["blue", "pink"].map(|name| format!("SET /application/config/{name}/database/primary/host 1"));
    run_exactly(&mut model, &format!("{blue}\nrun 1s\n{pink}\nrun 1s"));
    let cluster = &model.run().timeline.frame().cluster;
    let client = cluster.clients.values().next().unwrap();
    let labels: Vec<String> =
        client.closed.iter().map(|call| Trace::of(cluster, client.id, call).label()).collect();
    assert_eq!(
        labels,
        ["…/config/blue/database/primary/host = 1 (#2)", "…/config/pink/database/primary/host = 1 (#3)"]
    );
}

#[test]
fn an_ambiguous_line_is_refused_however_it_arrives() {
    let (mut model, _) = with_a_leader();
    super::stage::enter(&mut model, "SET x 1;");
    assert_eq!(model.run().commands.mistake().cloned().and_then(|it| it.offer).as_deref(), Some("SET x 1"));
    assert_eq!((statements(&model).len(), &*model.place.screen.field.input), (0, "SET x 1;"));
    assert!(!run_command_line(&mut model, "SET x 1;"));
    run_command_line(&mut model, "SET x \"1;\"");
    assert_eq!(statements(&model), ["SET x \"1;\""]);
}

#[test]
fn the_lines_of_the_log_keep_long_keys_apart_and_their_values_whole() {
    use crate::story::log::{LogTable, Room};
    let (mut model, _) = with_a_leader();
    run_exactly(
        &mut model,
        "SET /app/blue/db/primary/host {\"a\":1}\nSET /app/pink/db/primary/host {\"a\":1}\nrun 1s",
    );
    for letters in 47..80 {
        // In a narrow table, no box has room for a command.
        let table =
            LogTable::of(&model.run().timeline.frame().cluster, Room { letters: 40, ..Room::default() });
        let lines = table.list_entries(2, letters, None).lines;
        assert!(lines.iter().all(|line| line.words.ends_with(r#" = {"a":1}"#)), "{lines:?}");
        assert_ne!(lines[0].words, lines[1].words);
    }
}

#[test]
fn failing_script_stops_and_keeps_its_remaining_lines() {
    let (mut model, _) = with_a_leader();
    let check = |model: &mut Model, script: &str, line: &str, left: &str| {
        run_exactly(model, script);
        let last = console_lines(model).last().cloned().unwrap_or_default();
        assert!(last.starts_with(line), "{last}");
        assert_eq!(model.place.screen.field.input, left);
    };
    check(
        &mut model,
        "kill S5\nexpect leader S5\nstart S5",
        "Stopped at line 2 of 3: `expect leader S5`.",
        "expect leader S5\nstart S5",
    );
    assert!(
        model.run().timeline.frame().cluster.machines[&ServerId(5)].host.is_none(),
        "what came before was done"
    );
    check(
        &mut model,
        "heal\nexpect leader S5",
        "Stopped at line 2 of 2: `expect leader S5`. It is",
        "expect leader S5",
    );
    update(&mut model, Edit::Type("start S5\nkill S1".into()));
    update(&mut model, Command::Submit);
    assert!(
        model.run().timeline.frame().cluster.machines[&ServerId(1)].host.is_none(),
        "what was corrected is run by Enter"
    );
}

#[test]
fn transcript_is_copied_with_the_disabled_rules_and_can_be_cleared() {
    let (mut model, _) = with_a_leader();
    super::stage::enter(&mut model, "break persist-vote");
    model.effects.clear();
    model.with_activity(|activity, cx| edit(activity, cx, Edit::Copy));
    let expected = "# Modified Raft without persist-vote\n> break persist-vote\nDone.\n";
    assert_eq!(model.effects, [Effect::Copy(expected.into())]);
    super::stage::enter(&mut model, " Clear ");
    assert!(model.run().commands.transcript().items.is_empty());
}

#[test]
fn help_is_complete() {
    let (mut model, _) = with_a_leader();
    run_command_line(&mut model, "help");
    let text = console_lines(&model).pop().unwrap_or_default();
    for part in ["kill S1", "SET key value", "expect", "clear", "Ctrl R", "Ctrl K"] {
        assert!(text.contains(part), "{part}");
    }
    run_command_line(&mut model, "help clear");
    assert!(console_lines(&model).pop().is_some_and(|text| text.contains("Empties the console")));
}
