//! The first screen: panes, the three buttons, and what happens if nobody does anything.

use super::*;
use crate::features::commands::action::Command;
use crate::features::guide;
use crate::features::lessons::link::Link;
use crate::features::lessons::progress::FILE_HEADER;
use crate::features::runs::autosave::needs_saving;
use crate::features::runs::plan::Plan;
use crate::features::share::state::ShareAction;
use crate::model::action::{OpenAction, SeekAction, TimeAction, ToolAction};
use crate::page_fixture;
use crate::story::{self, Action as Button, Step};

fn run_lines(model: &mut Model, lines: &[&str]) {
    for line in lines {
        assert!(run_command_line(model, line), "{line}: {:?}", console_lines(model));
    }
}

fn health(model: &Model) -> String {
    let narration = story::narrate_run(
        &model.run().timeline.frame().cluster,
        &model.run().timeline.frame().violations,
        model.run().timeline.player().events(),
    );
    format!("{} {}", narration.verdict, narration.meaning)
}

fn card(model: &Model) -> Option<story::card::Card> {
    guide::card(
        &model.run_page(),
        &story::next(&model.run().timeline.frame().cluster, &model.run().guide.tried),
    )
}

#[test]
fn a_visitor_who_only_watches_sees_a_write_and_then_a_suggestion() {
    let mut model = new_model();
    watch(&mut model, 9);
    assert!(statements(&model).is_empty());
    watch(&mut model, 2);
    assert_eq!((statements(&model), guide::suggestion(model.run())), (vec!["SET a 5 @S1".into()], None));
    watch(&mut model, 20);
    assert_eq!((statements(&model).len(), guide::suggestion(model.run())), (1, Some(ServerId(1))));
    assert!(!needs_saving(&model.page()), "the next visit starts fresh");
    assert_eq!(card(&model), None);
    update(&mut model, SeekAction::ToTime(Time(220_000)));
    update(&mut model, Command::Button(Button::Crash));
    assert!(guide::suggestion(model.run()).is_none() && needs_saving(&model.page()));
}

#[test]
fn only_a_first_visit_gets_the_example_and_is_told_so() {
    let mut first = new_model();
    watch(&mut first, 12);
    let line = guide::second_line::choose(
        &first.run_page(),
        &story::narrate(&first.run().timeline.frame().cluster),
        None,
        &[],
    );
    assert!(line.text.starts_with("We wrote a = 5 as an example"), "{line:?}");
    update(&mut first, OpenAction::OpeningScreen);
    let progress = format!("{FILE_HEADER}\nstep a b seen\n");
    let returning = page_fixture::in_new_tab(StartupInput { progress, ..StartupInput::default() });
    for mut model in [first, returning] {
        watch(&mut model, 12);
        assert_eq!(statements(&model), [""; 0]);
    }
}

#[test]
fn the_idle_write_never_changes_a_users_run() {
    let mut touched = new_model();
    update(&mut touched, ShareAction::Show);
    let linked = page_fixture::in_new_tab(StartupInput {
        fragment: touched.place.screen.sharing.fragment().to_string(),
        ..StartupInput::default()
    });
    let saved = page_fixture::in_new_tab(StartupInput {
        left_open: Some(("Mine".into(), saved_run::write(touched.run()))),
        ..StartupInput::default()
    });
    let lesson = page_fixture::open_lesson(Link::challenge("elect-s3"));
    for mut model in [touched, linked, saved, lesson] {
        model.run_mut().timeline.playback_mut().playing = true;
        watch(&mut model, 30);
        assert_eq!((statements(&model), guide::suggestion(model.run())), (vec![], None));
    }
}

#[test]
fn the_suggested_actions_finish_within_ninety_seconds() {
    use Button::{Crash, Heal, Split, Start, Write};
    let (mut model, mut pressed) = (new_model(), Vec::new());
    for _ in 0..45 {
        watch(&mut model, 2);
        if let Step::Act(action) =
            story::next(&model.run().timeline.frame().cluster, &model.run().guide.tried).step
        {
            if action == Heal {
                let insight = story::insight(&model.run().timeline.frame().cluster, Write);
                assert_eq!(insight.title, "Two leaders, but only one can save");
                assert!(insight.writes[0].starts_with("x = 2 is not saved"), "{insight:?}");
                assert_eq!(insight.writes[1], "x = 3 is saved.");
            }
            update(&mut model, Command::Button(action));
            pressed.push(action);
        }
    }
    assert_eq!(pressed, [Write, Crash, Start, Split, Write, Write, Heal]);
    assert!(matches!(
        story::next(&model.run().timeline.frame().cluster, &model.run().guide.tried).step,
        Step::Watch(_)
    ));
    assert!(health(&model).starts_with("Healthy."), "{}", health(&model));
    let last = card(&model).unwrap();
    assert!(last.is_your_turn && last.text.to_string().starts_with("x = 2 is gone."), "{last:?}");
    run_lines(&mut model, &["SET name Ada", "run 1s"]);
    assert!(
        card(&model)
            .is_some_and(|card| !card.is_your_turn && card.status.to_string() == "name = Ada is saved.")
    );
}

#[test]
fn the_card_speaks_of_the_last_action_before_the_playhead() {
    let mut model = new_model();
    watch(&mut model, 12);
    let mut moments = vec![(model.run().timeline.now(), None)];
    for (line, title) in [("kill S4", "S4 is down. Four are enough"), ("cut S2 - S3", "S2 and S3 can't talk")]
    {
        run_lines(&mut model, &["run 10ms", line, "run 10ms"]);
        moments.push((model.run().timeline.now(), Some(title.to_string())));
    }
    for (at, title) in moments {
        update(&mut model, SeekAction::ToTime(at));
        assert_eq!(card(&model).map(|card| card.title.to_string()), title);
    }
}

#[test]
fn a_write_does_not_wait_for_a_dead_server() {
    let (mut model, _) = with_a_leader();
    update(&mut model, TimeAction::PlayOrPause);
    update(&mut model, Command::Button(Button::Crash));
    update(&mut model, Command::Button(Button::Write));
    watch(&mut model, 20);
    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    assert_eq!(statements(&model), ["kill S1".into(), format!("SET x 1 @{leader}")]);
    assert_eq!(
        story::narrate(&model.run().timeline.frame().cluster).write.as_deref(),
        Some("x = 1 is saved.")
    );
}

#[test]
fn a_cluster_in_trouble_is_not_called_healthy() {
    let cases: [(&[&str], &str); 6] = [
        (&["cut S2 -> S1", "cut S3 -> S1", "cut S4 -> S1"], "Nothing can be saved now."),
        (&["cut S1 - S3"], "Not all links work. S3 can't hear S1"),
        (&["cut S3 - S4"], "Not all links work. S1 still reaches"),
        (&["set reads=local"], "Unsafe setting."),
        (&["disk S1 3600s", "SET x 1", "run 1s"], "In trouble. S1"),
        (&["break majority-elects", "timeout S2", "timeout S3", "run 50ms"], "A guarantee is broken"),
    ];
    for (lines, expected) in cases {
        let (mut model, _) = with_a_leader();
        run_lines(&mut model, &["run 100ms"]);
        run_lines(&mut model, lines);
        assert!(health(&model).starts_with(expected), "{lines:?}: {}", health(&model));
    }
}

#[test]
fn why_explains_a_partition_pauses_and_offers_to_heal() {
    let (mut model, _) = with_a_leader();
    update(&mut model, TimeAction::PlayOrPause);
    update(&mut model, Command::Button(Button::Split));
    watch(&mut model, 20);
    update(&mut model, ToolAction::Explain);
    let reason =
        story::reason(&model.run().timeline.frame().cluster, &[], model.run().timeline.player().events());
    assert!(
        reason.cause.starts_with("S1 is cut off from S3, S4 and S5")
            && !model.run().timeline.playback().is_advancing(),
        "{reason:?}"
    );
    let portrait = |id| {
        story::portrait(
            &model.run().timeline.frame().cluster,
            model.run().timeline.player().events(),
            ServerId(id),
        )
    };
    assert_eq!((portrait(1).commit_problem, portrait(2).commit_problem), (Some(reason.clone()), None));
    assert!(portrait(2).text.starts_with("It follows S1"));
    update(&mut model, Command::Remedy(reason.remedy));
    assert!(
        model.run().timeline.playback().is_advancing()
            && !model.run().timeline.frame().cluster.network.any_cut()
    );
}

#[test]
fn starting_over_gives_a_fresh_cluster_under_a_new_name() {
    let (mut model, _) = with_a_leader();
    update(&mut model, TimeAction::PlayOrPause);
    update(&mut model, Command::Button(Button::Crash));
    update(&mut model, OpenAction::OpeningScreen);
    assert!(
        statements(&model).is_empty()
            && console_lines(&model).is_empty()
            && model.run().timeline.playback().playing
    );
    assert_eq!((model.run().name.as_str(), model.run().guide.tried.latest), ("Run 2", None));
}

#[test]
fn opening_an_example_clears_the_previous_console_lines() {
    let mut model = new_model();
    for script in ["cluster 3\nkill S1", "cluster 3\nkill S2"] {
        update(&mut model, OpenAction::Begin { name: None, script: script.into(), play: false });
    }
    assert_eq!(console_lines(&model), ["kill S2"]);
}

#[test]
fn a_new_run_has_no_script_bar_in_place_of_its_card() {
    for clients in [0, 2] {
        let mut model = new_model();
        let script = Plan { servers: 3, clients, ..Plan::default() }.script();
        update(&mut model, OpenAction::Begin { name: None, script, play: true });
        let cluster = &model.run().timeline.frame().cluster;
        assert_eq!((cluster.machines.len(), cluster.loads.len()), (3, usize::from(clients)));
        assert!(model.run().script.is_none(), "with {clients} clients");
    }
}
