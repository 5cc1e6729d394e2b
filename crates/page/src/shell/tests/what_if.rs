//! Setting up a situation of one's own: the pause, the lists of actions, the network, the logs and the starting points.

use super::stage::{enter, press_menu, settled};
use super::*;
use crate::examples::EXAMPLES;
use crate::features::commands::action::{Command, UserAction};
use crate::features::guide::awaits_play;
use crate::features::log_editor::starting_logs;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::runs::autosave::needs_saving;
use crate::features::runs::state::SavedRunInfo;
use crate::features::search::action::PaletteAction;
use crate::features::stage::network::{self, Choice};
use crate::features::stage::{faults, repair};
use crate::features::story;
use crate::features::story::action::StoryAction;
use crate::features::story::notes::slide;
use crate::model::action::{Action, OpenAction, RingAction, SeekAction, TimeAction, ToolAction};
use crate::model::activity::Move;
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::model::run::first_setup;
use crate::model::screen::LanguageChoice;
use crate::page_fixture;
use crate::recording::link::locks::Lock;
use crate::story::Action as Button;

fn paused() -> Model {
    let mut model = settled();
    update(&mut model, TimeAction::PlayOrPause);
    model
}

fn send(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
}

fn logs(model: &Model) -> String {
    starting_logs::read(&model.run().timeline.frame().cluster).table.to_link()
}

fn choice(model: &Model, title: &str, label: &str) -> Choice {
    let row =
        network::rows(&model.run_page()).into_iter().find(|row| row.title.starts_with(title)).expect(title);
    row.choices.into_iter().find(|choice| choice.label == label).expect(label)
}

fn open_situation(model: &mut Model, title: &str) {
    let script = EXAMPLES.iter().find(|example| example.title() == title).unwrap().script.into();
    update(model, OpenAction::Begin { name: Some(title.into()), script, play: false });
}

fn first_found(model: &mut Model, query: &str) -> String {
    update(model, PaletteAction::Query(query.into()));
    model.place.screen.palette.shown().first().expect(query).name.clone()
}

#[test]
fn a_chosen_pause_survives_every_way_to_change_the_cluster() {
    let changes: [fn(&mut Model); 7] = [
        |model| press_menu(model, 2, "Time out"),
        |model| enter(model, "kill S3"),
        |model| enter(model, "cluster 3"),
        |model| _ = update(model, Command::Button(Button::Write)),
        |model| _ = update(model, Command::Remedy(vec![Statement::Kill(ServerId(2))])),
        |model| send(model, Action::Open(OpenAction::FreshCluster(5))),
        |model| send(model, Action::Command(Command::AddServer)),
    ];
    let (paused, mut stepped) = (paused(), settled());
    update(&mut stepped, SeekAction::Step(Direction::Onward));
    for (nth, change) in changes.into_iter().enumerate() {
        for mut model in [paused.clone(), stepped.clone()] {
            change(&mut model);
            assert!(!model.run().timeline.playback().playing && awaits_play(model.run()), "change {nth}");
            update(&mut model, TimeAction::PlayOrPause);
            assert!(model.run().timeline.playback().playing && !awaits_play(model.run()), "change {nth}");
        }
    }
    assert!(!awaits_play(paused.run()));
}

#[test]
fn a_scenario_ends_the_pause_and_an_action_ends_one_that_the_page_made() {
    let mut model = paused();
    update(&mut model, OpenAction::Scenario("crash"));
    assert!(model.run().timeline.playback().playing);

    let left_open = Some(("Run 1".into(), saved_run::write(paused().run())));
    let mut model = page_fixture::in_new_tab(StartupInput { left_open, ..StartupInput::default() });
    assert!(!model.run().timeline.playback().playing);
    update(&mut model, Command::Button(Button::Write));
    assert!(model.run().timeline.playback().playing);
}

#[test]
fn the_key_and_the_menu_cut_a_server_off_without_healing_other_cuts() {
    for earlier in ["cut S4 -> S5", "partition S4 | S1 S2 S3 S5"] {
        let mut by_menu = paused();
        enter(&mut by_menu, earlier);
        let mut by_key = by_menu.clone();
        press_menu(&mut by_menu, 2, "Cut off");
        update(&mut by_key, RingAction::SelectNth(1));
        update(&mut by_key, Command::Shortcut(UserAction::Isolate));
        assert_eq!(statements(&by_key), statements(&by_menu));
        let is_cut = |from, to| {
            by_key.run().timeline.frame().cluster.network.is_cut(ServerId(from).into(), ServerId(to).into())
        };
        assert!(is_cut(4, 5) && is_cut(1, 2) && is_cut(2, 5) && !is_cut(1, 3), "{earlier}");
    }
}

#[test]
fn everything_that_is_not_normal_is_listed_and_undone_by_one_press() {
    let mut model = paused();
    let lines = [
        "set loss=30%",
        "set latency=40..60ms",
        "set back-up=entry",
        "set stickiness=on",
        "link S1 - S3 latency=100ms",
        "pause S2",
        "clock S4 50%",
        "disk S5 full",
        "break commit-own-term",
    ];
    lines.iter().for_each(|line| enter(&mut model, line));
    let labels = Vec::from_iter(faults::list(&model.run_page()).into_iter().map(|fault| fault.label));
    assert_eq!(
        labels[..2],
        ["Rule off: “count only this term's entries”", "S2 is paused"],
        "faults come before settings"
    );
    assert!(labels.contains(&"30 % of messages get lost".into()), "{labels:?}");
    for left in (1..=lines.len()).rev() {
        let faults = faults::list(&model.run_page());
        assert_eq!(faults.len(), left, "{faults:#?}");
        update(&mut model, faults[0].msg.clone().unwrap());
    }
    assert_eq!(
        (faults::list(&model.run_page()), &model.run().timeline.frame().cluster.settings),
        (vec![], &first_setup().settings)
    );
}

#[test]
fn start_over_keeps_the_size_of_a_fresh_cluster() {
    let mut model = settled();
    let three = choice(&model, "Start over", "3").msg.unwrap();
    for msg in [three, Action::Open(OpenAction::OpeningScreen)] {
        update(&mut model, msg);
        assert_eq!(model.run().timeline.frame().cluster.machines.len(), 3);
    }
}

#[test]
fn locks_disable_the_new_controls_and_offers() {
    let mut model = paused();
    model.visitor.locks = model.visitor.locks.with(Lock::Settings);
    assert!(
        network::rows(&model.run_page())
            .iter()
            .flat_map(|row| &row.choices)
            .all(|choice| choice.msg.is_none())
    );
    assert_eq!(network::separable_servers(&model.run_page()).len(), 5);
    ["kill S3", "wipe S3", "start S3"].iter().for_each(|line| enter(&mut model, line));
    assert_eq!(model.place.screen.notice, None);
    enter(&mut model, "given S2 log=1,1");
    send(&mut model, Action::Tool(ToolAction::EditLogs));
    assert!(model.run().log_editor.is_none() && model.run().timeline.now() > Time(0));
    model.visitor.locks = model.visitor.locks.with(Lock::Faults);
    assert_eq!(network::separable_servers(&model.run_page()), []);
}

#[test]
fn a_refusal_offers_to_try_it_without_its_rule() {
    let mut model = paused();
    ["kill S3", "wipe S3", "start S3"].iter().for_each(|line| enter(&mut model, line));
    let (_, offer) = model.place.screen.notice.clone().unwrap().offer.unwrap();
    update(&mut model, offer);
    assert_eq!(statements(&model)[2..], ["break new-disk-new-server", "start S3"]);
    enter(&mut model, "start S3");
    assert_eq!(model.place.screen.notice, None, "no rule refuses that");

    update(&mut model, Command::Pressed(Statement::Reconfigure { voters: vec![ServerId(1)], at: None }));
    assert!(model.place.screen.notice.unwrap().text.contains("change one voter at a time"));
}

#[test]
fn edited_logs_keep_their_commands_and_the_earlier_run() {
    let mut model = settled();
    ["SET x 7", "kill S5"].iter().for_each(|line| enter(&mut model, line));
    play_until(&mut model, |model| model.run().timeline.frame().cluster.highest_applied().0 > 1);
    send(&mut model, Action::Tool(ToolAction::EditLogs));
    let edits = [
        LogEditorAction::SetTerm { server: 1, index: 3, term: 3 },
        LogEditorAction::Truncate { server: 3, index: 2 },
        LogEditorAction::Start,
    ];
    edits.into_iter().for_each(|edit| send(&mut model, Action::LogEditor(edit)));
    assert_eq!(
        (logs(&model).as_str(), model.run().timeline.playback().playing),
        ("1,1/1,1,3/1,1/1/1,down", false)
    );
    assert_eq!(
        starting_logs::read(&model.run().timeline.frame().cluster).commands[&(2, 1)].to_string(),
        "SET x 7"
    );
    assert!(
        model.effects.iter().any(|it| matches!(it, Effect::SaveClosedRun { name, .. } if name == "Run 1"))
    );
    assert_ne!(model.run().name, "Run 1");
    let (_, undo) = model.place.screen.notice.clone().unwrap().offer.unwrap();
    update(&mut model, undo);
    assert_eq!((statements(&model).len(), model.run().name.as_str()), (2, "Run 1"));
}

#[test]
fn logs_that_cannot_begin_stay_in_the_editor() {
    for typed in ["1 2 1\n1", "1 ?\n1", "1\n?", "nonsense!"] {
        let mut model = new_model();
        send(&mut model, Action::Tool(ToolAction::EditLogs));
        send(&mut model, Action::LogEditor(LogEditorAction::Type(typed.into())));
        send(&mut model, Action::LogEditor(LogEditorAction::Start));
        assert!(model.run().log_editor.as_ref().is_some_and(|editor| editor.error().is_some()), "{typed}");
    }
}

/// Opens the log editor, makes the edits, and starts a run.
fn start_edited(model: &mut Model, edits: &[LogEditorAction]) {
    send(model, Action::Tool(ToolAction::EditLogs));
    for edit in edits.iter().chain([&LogEditorAction::Start]) {
        send(model, Action::LogEditor(edit.clone()));
    }
    assert_eq!(model.run().log_editor, None);
}

#[test]
fn an_entry_with_a_clashing_command_can_be_erased() {
    let mut model = new_model();
    start_edited(
        &mut model,
        &[LogEditorAction::Type("1a / 1b / 1".into()), LogEditorAction::Truncate { server: 0, index: 1 }],
    );
    assert_eq!(logs(&model), "-/1/1");
}

#[test]
fn a_single_typed_log_starts_a_single_server() {
    let mut model = new_model();
    start_edited(&mut model, &[LogEditorAction::Type("S1: 1 1".into())]);
    assert_eq!(logs(&model), "1,1");
}

#[test]
fn compacted_entries_keep_their_terms_and_commands_in_the_editor() {
    let check = |script: &str, expected: &str, commands: usize| {
        let mut model = new_model();
        update(&mut model, OpenAction::Begin { name: None, script: script.into(), play: false });
        update(&mut model, SeekAction::Latest);
        start_edited(&mut model, &[]);
        assert_eq!(logs(&model), expected);
        assert_eq!(starting_logs::read(&model.run().timeline.frame().cluster).commands.len(), commands);
    };
    let two_terms =
        "cluster 3\ntimeout S1\nsettle\nSET x 7\nsettle\ntimeout S2\nrun 200ms\nsnapshot S1\nsnapshot S2";
    check(&format!("{two_terms}\nkill S3\nrun 10ms"), "1,1,2/1,1,2/1,1,2,down", 1);
    check(&format!("{two_terms}\nsnapshot S3\nrun 10ms"), "1,1,2/1,1,2/1,1,2", 0);
    check("cluster 3\ngiven S1 snapshot=3:2\ngiven S2 snapshot=3:2\ngiven S3 log=1,2", "1,2,2/1,2,2/1,2", 0);
}

#[test]
fn edited_logs_start_in_a_term_by_which_they_can_happen() {
    let terms = |model: &Model| -> Vec<u64> {
        model
            .run()
            .timeline
            .frame()
            .cluster
            .machines
            .values()
            .map(|machine| machine.disk.durable.current_term.0)
            .collect()
    };
    let mut model = new_model();
    for (typed, term) in [("1 2 / 1 4 4 / 1 2 3 3", 5), ("- / - / -", 0), ("1 / 1 3 / 1", 3)] {
        start_edited(&mut model, &[LogEditorAction::Type(typed.into())]);
        assert_eq!(terms(&model), [term; 3], "{typed}");
    }
    for (line, term) in [("given S1 log=1,1", 3), ("given S1 log=1,6", 6)] {
        update(&mut model, Command::Scripted("run 1ms".into()));
        enter(&mut model, line);
        assert_eq!(terms(&model), [term; 3], "{line}");
    }
}

#[test]
fn a_typed_given_changes_one_of_the_present_logs() {
    let mut model = settled();
    enter(&mut model, "SET x 7");
    play_until(&mut model, |model| model.run().timeline.frame().cluster.highest_applied().0 > 1);
    ["snapshot S1", "kill S1"].iter().for_each(|line| enter(&mut model, line));
    enter(&mut model, "given S2 log=1,1,3");
    assert!(
        !model.run().timeline.playback().playing
            && model.place.screen.notice.as_ref().unwrap().text.contains("Run 1")
    );
    enter(&mut model, "given S3 log=1,1,1");
    assert_eq!(logs(&model), "1,1,down/1,1,3/1,1,1/1,1/1,1");
    assert!(model.go(Move::Leave), "the earlier run has a place of its own");
    assert_eq!(statements(&model).last().unwrap(), "kill S1");
}

#[test]
fn every_situation_opens_at_its_beginning_and_steps_both_ways() {
    for example in EXAMPLES.iter().filter(|example| example.title() != "A crowd") {
        let mut model = new_model();
        open_situation(&mut model, &example.title());
        assert!(
            model.run().timeline.player().events().is_empty()
                && !model.run().timeline.playback().playing
                && !needs_saving(&model.page())
        );
        model.run_mut().timeline.playback_mut().reduced_motion = true;
        let count = slide(model.run()).count;
        (0..count).for_each(|_| model.with_run(|run, role, cx| story::go(run, role, cx, Direction::Onward)));
        assert_eq!(
            (slide(model.run()).number, model.run().timeline.now()),
            (count, model.run().timeline.latest()),
            "{}",
            example.title()
        );
        (0..count).for_each(|_| model.with_run(|run, role, cx| story::go(run, role, cx, Direction::Back)));
        assert!(model.run().timeline.player().events().is_empty(), "{}", example.title());
    }
}

#[test]
fn another_candidate_can_stand_in_figure_7_and_the_situation_opens_fresh_again() {
    let mut model = new_model();
    open_situation(&mut model, "Figure 7");
    press_menu(&mut model, 3, "Time out");
    assert_eq!((statements(&model), &model.place.screen.notice), (vec!["timeout S3".into()], &None));
    model.visitor.saved_runs.all.push(SavedRunInfo { name: "Figure 7".into(), size: 1, modified: false });
    update(&mut model, OpenAction::OpeningScreen);
    update(&mut model, Action::Show(Dialog::Palette));
    assert_eq!(first_found(&mut model, "Figure 7"), "Situation: Figure 7");
}

#[test]
fn a_repair_that_jumped_can_be_watched_again_entry_by_entry() {
    let mut model = new_model();
    open_situation(&mut model, "Figure 7");
    send(&mut model, Action::Story(StoryAction::GoTo(3)));
    assert!(repair::is_offered(&model.run_page()));
    send(&mut model, Action::Open(OpenAction::RepairByEntry));
    let next_index = |model: &Model| {
        let leader =
            &model.run().timeline.frame().cluster.machines[&ServerId(1)].host.as_ref().unwrap().server;
        let crate::raft::server::Role::Leader(leader) = &leader.role else { unreachable!() };
        leader.progress[&ServerId(7)].next_index.0
    };
    let mut seen = vec![next_index(&model)];
    while seen.len() < 4 && model.run().timeline.player().next_at().is_some() {
        update(&mut model, SeekAction::Step(Direction::Onward));
        seen.push(next_index(&model));
        seen.dedup();
    }
    assert_eq!(seen, [11, 10, 9, 8]);
}

#[test]
fn figure_8_changes_its_ending_at_picture_c_and_steps_back() {
    let mut model = new_model();
    update(&mut model, ToolAction::Open(Tool::Inside));
    update(&mut model, OpenAction::Scenario("figure-8"));
    assert_eq!((model.place.screen.tool(), model.page().shows_history()), (None, false));
    send(&mut model, Action::Open(OpenAction::Ending("figure-8-e")));
    assert!(slide(model.run()).text.unwrap().starts_with("(c)"));
    (0..4).for_each(|_| model.with_run(|run, role, cx| story::go(run, role, cx, Direction::Onward)));
    assert!(slide(model.run()).text.unwrap().starts_with("(e)") && !model.run().timeline.playback().playing);
    model.with_run(|run, role, cx| story::go(run, role, cx, Direction::Back));
    assert_eq!((slide(model.run()).number, model.run().timeline.playback().playing), (6, false));
}

#[test]
fn the_console_corrects_what_the_stage_corrects() {
    let mut model = new_model();
    for line in ["x = 1", "loss = 10%", "SET name Sam Lee", "kil S1"] {
        enter(&mut model, line);
        let offer = model.run().commands.mistake().cloned().unwrap().offer.unwrap();
        run_command_line(&mut model, line);
        assert!(console_lines(&model).last().unwrap().starts_with(&format!("Did you mean `{offer}`?")));
    }
}

#[test]
fn the_palette_finds_languages_settings_and_the_glossary() {
    let mut model = new_model();
    update(&mut model, Action::Show(Dialog::Palette));
    let spanish =
        LanguageChoice { code: "es".into(), name: "Español".into(), other_names: "Spanish".into() };
    send(&mut model, Reply::Languages(vec![spanish]));
    let text = Ok(
        r#"{"majority": {"title": "Majority", "html": "<p>Three of <em>five</em> servers &amp; more.</p>"}}"#
            .into(),
    );
    update(&mut model, Reply::CourseFile { file: "glossary".into(), text });
    for query in ["language", "Spanish", "Español"] {
        assert_eq!(first_found(&mut model, query), "Language: Español");
    }
    assert_eq!(first_found(&mut model, "slow network"), "Network and size");
    assert_eq!(first_found(&mut model, "why five servers"), "Glossary: Majority");
    update(&mut model, PaletteAction::Take(None));
    assert_eq!(model.place.screen.notice.unwrap().text, "Majority: Three of five servers & more.");
}

#[test]
fn a_first_election_that_the_user_starts_plays_at_the_chosen_speed() {
    let mut model = new_model();
    assert_eq!(
        model.run().timeline.playback().pace(model.run().timeline.player()),
        playback::Pace::UntilLeader
    );
    enter(&mut model, "timeout S2");
    assert_eq!(model.run().timeline.playback().pace(model.run().timeline.player()), playback::Pace::Chosen);
}
