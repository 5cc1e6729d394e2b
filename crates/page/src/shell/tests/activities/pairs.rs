//! Goes from every activity to every other one, and back.

use super::*;
use crate::features::commands::action::Command;
use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::show;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::autosave::needs_saving;
use crate::features::story::Navigator;
use crate::long_runs::sized;
use crate::model::action::{Action, LeaveAction, OpenAction, PageAction, TimeAction, ToolAction};
use crate::model::msg::Msg;
use crate::recording::link::locks::Locks;

/// Returns each activity after it has been used, with the entrance's name.
fn list_used_tabs(seed: u64) -> Vec<(&'static str, Tab)> {
    let used = |(entrance, nth): (Entrance, u64)| {
        let mut tab = Tab::open("");
        entrance.enter(&mut tab);
        use_at_random(&mut tab, 100 * seed + nth);
        (entrance.name, tab)
    };
    list_entrances().into_iter().zip(0..).map(used).collect()
}

/// Returns whether the second activity is opened as a part of the first: a lesson stays within a lecture plan.
fn continues(first: &str, second: &str) -> bool {
    first == second || first == "a plan" && matches!(second, "a question" | "a challenge")
}

#[test]
fn an_activity_opens_as_in_a_fresh_tab_and_back_and_forward_restore_what_was_left() {
    let fresh = |entrance: Entrance| {
        let tab = entrance.open_in_fresh_tab();
        (entrance, describe_fully(&tab), tab)
    };
    let destinations: Vec<_> = list_entrances().into_iter().map(fresh).collect();
    for (first, used) in (0..sized(1, 6)).flat_map(list_used_tabs) {
        let left = describe_fully(&used);
        let saved = needs_saving(&used.model.page()).then(|| saved_run::write(used.model.run()));
        for (second, expected, fresh_tab) in destinations.iter().filter(|it| !continues(first, it.0.name)) {
            let pair = format!("from {first} to {}", second.name);
            let mut tab = used.clone();
            second.enter(&mut tab);
            assert!(
                saved.iter().all(|run| tab.storage.runs().values().any(|it| it == run)),
                "{pair}: the run is saved"
            );
            // The presenter view is the visitor's, so it stays.
            assert!(tab.model.surface.is_presenting || !used.model.surface.is_presenting, "{pair}");
            tab.model.surface.is_presenting = fresh_tab.model.surface.is_presenting;
            let servers =
                |tab: &Tab| tab.model.activity().run().map(|run| run.timeline.frame().cluster.machines.len());
            assert_eq!(servers(&tab), servers(fresh_tab), "{pair}");
            assert_eq!(&describe_fully(&tab), expected, "{pair}");

            let opened = describe(&tab.model);
            let moves = usize::from(second.link.is_some()) + usize::from(!second.presses.is_empty());
            (0..moves).for_each(|_| tab.go_back());
            assert_eq!(tab.place(), used.place(), "{pair}");
            // Real servers have gone on meanwhile.
            if first != "real servers" {
                assert_eq!(describe_fully(&tab), left, "{pair}, and back");
            }
            (0..moves).for_each(|_| tab.go_forward());
            tab.model.surface.is_presenting = fresh_tab.model.surface.is_presenting;
            assert_eq!(describe(&tab.model), opened, "{pair}, back and forward");
        }
    }
}

#[test]
fn leaving_returns_to_what_was_open_before() {
    let leaves = [
        ("#scenario=split-brain", Action::Leave(LeaveAction::Scenario)),
        ("#lesson=05-replication", Action::Leave(LeaveAction::Course)),
        ("#puzzle=5", Action::Leave(LeaveAction::Course)),
    ];
    for (first, used) in (0..sized(1, 6)).flat_map(list_used_tabs).filter(|(name, _)| *name != "real servers")
    {
        for (link, leave) in &leaves {
            let mut tab = used.clone();
            tab.click_link(link);
            let kind = |tab: &Tab| Kind::of(&tab.model);
            let is_sequel = kind(&tab) == kind(&used) && !used.model.activity().is_own();
            tab.send(leave.clone());
            match is_sequel {
                true => assert_ne!(kind(&tab), kind(&used), "from {first} to {link}"),
                false => assert_eq!(describe_fully(&tab), describe_fully(&used), "from {first} to {link}"),
            }
        }
    }
}

#[test]
fn a_reload_restores_every_activity_and_the_way_back() {
    for (name, mut tab) in
        (0..sized(2, 12)).flat_map(list_used_tabs).filter(|(name, _)| *name != "real servers")
    {
        let mut reloaded = tab.clone();
        reloaded.reload();
        // A reload arrives where Next was going.
        if tab.model.try_with_run(|run, role, cx| Navigator::new(run, role, cx).arrive_at_once())
            == Some(true)
        {
            tab.send(PageAction::Dismiss);
        }
        if tab.model.page().comparison_shown().is_some_and(|both| both.leg.is_some()) {
            tab.send(NEXT);
        }
        assert_eq!(describe(&reloaded.model), describe(&tab.model), "{name}");
        assert_eq!(reloaded.address(), tab.address(), "{name}");

        let left = describe(&tab.model);
        tab.click_link("#puzzle=9");
        tab.reload();
        tab.go_back();
        assert_eq!(describe(&tab.model), left, "{name}, after a reload elsewhere");
    }
}

#[test]
fn a_reload_keeps_each_stop_of_a_lesson() {
    let stop = |it: &Model| {
        let at = it.open_lesson().at();
        (describe(it), at.remark.clone(), at.picked.clone(), at.solution)
    };
    let mut seen = Vec::new();
    for id in ["02-leader-election", "08-repairing-logs"] {
        let mut tab = Tab::open(&format!("#lesson={id}"));
        tab.send(PageAction::Present);
        while tab.model.page().lesson().map(|lesson| lesson.link()).is_some_and(|link| link.file == id) {
            play_until(&mut tab.model, |model| !model.run().timeline.playback().playing);
            tab.send(LessonAction::Pick(ServerId(4)));
            let mut reloaded = tab.clone();
            reloaded.reload();
            assert_eq!(stop(&reloaded.model), stop(&tab.model), "{id}");
            seen.push((show::is_under_way(tab.model.run()), tab.model.open_lesson().at().clone()));
            tab.send(NEXT);
        }
    }
    assert!(seen.iter().any(|(is_under_way, at)| *is_under_way && at.remark.is_some()), "a cue point");
    assert!(seen.iter().any(|(_, at)| matches!(at.answer, AnswerState::Told(..)) && at.picked.is_some()));
    assert!(seen.iter().any(|(_, at)| at.solution == SolutionState::Played));
}

#[test]
fn a_reload_keeps_the_actions_that_have_solved_a_challenge() {
    let mut tab = Tab::open("#challenge=everybody-wins");
    tab.send(LessonAction::Skip);
    for line in ["timeout S1", "timeout S2"] {
        tab.send(Command::Scripted(line.into()));
    }
    let solved = tab.model.open_lesson().at().reached.clone();
    assert!(matches!(solved, Some(Ok((_, Some(_))))), "{solved:?}");
    tab.reload();
    assert_eq!(tab.model.open_lesson().at().reached, solved);
}

#[test]
fn a_reload_keeps_the_time_that_has_passed_in_a_task_and_the_end_of_an_animation() {
    for (link, msg) in [
        ("#lesson=01-one-server&step=lose-one", Action::Lesson(LessonAction::Wait)),
        ("#lesson=01-one-server&step=lose-one", Action::Command(Command::Scripted("GET x".into()))),
        (
            "#lesson=08-repairing-logs&step=until-they-agree",
            Action::Command(Command::Scripted("settle".into())),
        ),
        (QUESTION, Action::Command(Command::Scripted("timeout S2".into()))),
    ] {
        let context = format!("{link}, {msg:?}");
        let mut tab = Tab::open(link);
        for msg in [LessonAction::Skip.into(), msg.into(), Msg::Frame(50_000.0)] {
            tab.send(msg);
        }
        assert!(show::is_under_way(tab.model.run()), "{context}");
        let mut reloaded = tab.clone();
        reloaded.reload();
        assert_eq!(describe(&reloaded.model), describe(&tab.model), "{context}");

        play_until(&mut tab.model, |model| !model.run().timeline.playback().playing);
        play_until(&mut reloaded.model, |model| {
            !model.run().timeline.playback().playing
                || model.run().timeline.now() > tab.model.run().timeline.now()
        });
        assert_eq!(describe(&reloaded.model), describe(&tab.model), "{context}, played on");
        reloaded.reload();
        assert_eq!(describe(&reloaded.model), describe(&tab.model), "{context}, at the pause");
    }
}

#[test]
fn a_reload_keeps_pasted_result_codes_whether_their_table_is_open_or_not() {
    let mut tab = Tab::open("");
    tab.send(MarksAction::Show(Some("first code\nsecond code".into())));
    for address in ["#verify", ""] {
        let before = (describe(&tab.model), tab.model.visitor.marking.results().cloned());
        tab.reload();
        assert_eq!((describe(&tab.model), tab.model.visitor.marking.results().cloned()), before);
        assert_eq!(tab.address(), address);
        tab.go_back();
    }
}

#[test]
fn real_servers_come_back_with_their_tool_and_picture() {
    let mut tab = Tab::open("#live");
    tab.send(ToolAction::Open(Tool::Events));
    tab.send(ToolAction::Toggle(Pane::History));
    let layout = tab.model.page().layout();
    tab.click_link("#scenario=crash");
    tab.go_back();
    assert_eq!(tab.model.page().layout(), layout);
    tab.reload();
    assert_eq!(tab.model.page().layout(), layout);
}

#[test]
fn a_damaged_memory_falls_back_to_the_address() {
    let damages: [fn(String) -> String; 3] = [
        |text| text[..text.len() / 2].into(),
        |text| text.replace("\"version\":4", "\"version\":5"),
        |_| "{}".into(),
    ];
    for damage in damages {
        let mut tab = Tab::open("#scenario=crash");
        let fresh = describe(&tab.model);
        tab.send(TimeAction::Speed(0));
        tab.reload_with(damage);
        assert_eq!(describe(&tab.model), fresh);
    }
}

#[test]
fn every_address_opens_its_own_activity() {
    for (name, tab) in list_used_tabs(0).into_iter().filter(|(_, tab)| !tab.model.activity().is_own()) {
        let address = address::derive(&tab.model.page());
        if !address.is_empty() && !address.ends_with("&watch") {
            let opened = Tab::open(&address).model;
            assert_eq!(
                (Kind::of(&opened), address::derive(&opened.page())),
                (Kind::of(&tab.model), address),
                "{name}"
            );
        }
    }
}

#[test]
fn a_refused_move_changes_no_place_and_a_move_keeps_the_locks() {
    for (name, mut used) in list_used_tabs(0) {
        // A refusal closes the dialog, which would hide its notice.
        used.send(PageAction::CloseDialog);
        let before = describe(&used.model);
        for link in ["#scenario=none", "#plan=7", "#run=AAAA", "#script=teleport", "#anchor"] {
            let mut tab = used.clone();
            tab.click_link(link);
            assert_eq!((describe(&tab.model), tab.address()), (before.clone(), link), "{name}");
        }
        let mut tab = used.clone();
        tab.send(open_file("bad.raft", "cluster 99\n".into()));
        if tab.model.activity().run().is_some() {
            tab.model.report_saving(Some("It does not fit."));
            tab.send(OpenAction::OpeningScreen);
        }
        assert_eq!((describe(&tab.model), tab.place()), (before, used.place()), "{name}");

        let mut tab = used.clone();
        tab.click_link("#lesson=05-replication&locks=hints");
        tab.go_back();
        tab.reload();
        assert_eq!(tab.model.visitor.locks, Locks::read("hints"), "{name}");
    }
}

#[test]
fn a_late_file_changes_no_place_and_its_lesson_loads_on_return() {
    for second in list_entrances().into_iter().filter(|it| it.link.is_none() && it.name != "a challenge") {
        let mut tab = Tab::open("");
        tab.unanswered = Some(Vec::new());
        tab.click_link(QUESTION);
        second.enter(&mut tab);
        let before = describe(&tab.model);
        tab.unanswered.take().unwrap().into_iter().for_each(|file| tab.serve(file));
        assert_eq!(describe(&tab.model), before, "{}", second.name);
        tab.go_back();
        assert_eq!(describe(&tab.model), describe(&Tab::open(QUESTION).model), "{}", second.name);
    }
}
