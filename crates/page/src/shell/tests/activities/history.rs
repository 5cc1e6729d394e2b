//! Tests what the browser's Back button closes, and which places are remembered.

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::result_codes::state::MarksAction;
use crate::model::action::{Action, OpenAction, PageAction, TimeAction, ToolAction};
use crate::model::input::Input;
use crate::model::panes::Pane;

fn run(tab: &mut Tab, line: &str) {
    tab.send(Command::Scripted(line.into()));
}

#[test]
fn back_closes_the_dialog_then_the_tool_of_a_phone_and_only_then_leaves() {
    // No tool opens without a run, and these real servers never answer.
    let without_run = ["a puzzle", "a round", "a rule", "real servers"];
    for entrance in list_entrances().into_iter().filter(|it| !without_run.contains(&it.name)) {
        let mut tab = Tab::open("");
        tab.model.surface.is_small = true;
        entrance.enter(&mut tab);
        let place = tab.place();
        tab.send(ToolAction::Open(Tool::Events));
        tab.send(Action::Show(Dialog::Menu));
        let entries = tab.history.iter().filter_map(|(_, entry)| entry.filter(|it| Some(it.place) == place));
        assert_eq!(Vec::from_iter(entries.map(|entry| entry.covers())), [0, 1, 2], "{}", entrance.name);
        for expected in [Some(Tool::Events), None] {
            tab.go_back();
            let screen = &tab.model.place.screen;
            assert_eq!(
                (screen.overlay(), screen.tool(), tab.place()),
                (None, expected, place),
                "{}",
                entrance.name
            );
        }
        tab.go_back();
        assert_ne!(tab.place(), place, "{}", entrance.name);
    }
}

#[test]
fn on_a_phone_back_never_leaves_the_site_while_something_is_open() {
    let steps: [fn(&mut Tab); 6] = [
        |tab| tab.send(ToolAction::Open(Tool::Legend)),
        |tab| tab.send(Action::Show(Dialog::Menu)),
        |tab| tab.send(Action::Escape),
        |tab| tab.click_link("#logs=1/1/1"),
        Tab::go_back,
        Tab::go_forward,
    ];
    for address in ["", "#lessons"] {
        let mut start = Tab::open(address);
        start.model.surface.is_small = true;
        start.send(Input::ReducedMotion(false));
        for path in 0..steps.len().pow(3) {
            let mut tab = start.clone();
            for digit in 0..3 {
                steps[path / steps.len().pow(digit) % steps.len()](&mut tab);
            }
            tab.has_left_site = false;
            for _ in 0..tab.history.len() {
                let was_covered = address::count_covers(&tab.model.page()) > 0;
                tab.go_back();
                assert!(!(was_covered && tab.has_left_site), "{address}, path {path}");
            }
            assert!(tab.has_left_site, "Back has added an entry: {address}, path {path}");
        }
    }
}

#[test]
fn on_a_phone_back_returns_from_the_history_to_the_ring() {
    let mut tab = Tab::open("");
    tab.model.surface.is_small = true;
    tab.send(ToolAction::Toggle(Pane::History));
    assert_eq!(tab.model.place.screen.open.picture(), Some(Pane::History));
    tab.go_back();
    assert_eq!((tab.model.place.screen.open.picture(), tab.has_left_site), (None, false));
}

#[test]
fn on_a_phone_back_closes_the_menu_of_a_server() {
    let mut tab = Tab::open("");
    tab.model.surface.is_small = true;
    tab.send(Action::Select(Some(crate::base::selection::Selection::Server(crate::raft::ServerId(2)))));
    assert!(tab.model.page().has_menu());
    tab.go_back();
    assert_eq!((tab.model.page().has_menu(), tab.has_left_site), (false, false));
}

#[test]
fn a_dialog_that_was_closed_costs_no_press_of_back() {
    let mut tab = Tab::open("");
    tab.send(ToolAction::Open(Tool::Events));
    for _ in 0..3 {
        tab.send(Action::Show(Dialog::Menu));
        tab.send(PageAction::CloseDialog);
    }
    tab.send(Action::Show(Dialog::Menu));
    tab.send(OpenAction::Scenario("crash"));
    assert_eq!(tab.history.len(), 2);
    tab.go_back();
    assert_eq!((tab.model.place.screen.overlay(), tab.model.place.screen.tool()), (None, Some(Tool::Events)));
    tab.send(Action::Show(Dialog::Menu));
    tab.send(PageAction::CloseDialog);
    tab.go_back();
    assert!(tab.has_left_site);
}

#[test]
fn back_returns_to_the_list_from_which_a_lesson_was_opened() {
    let mut tab = Tab::open("");
    tab.send(LessonAction::Show);
    let list = tab.model.place.screen.overlay();
    tab.click_link(QUESTION);
    tab.go_back();
    assert_eq!((tab.model.place.screen.overlay(), tab.address()), (list, "#lessons"));
    tab.go_back();
    assert_eq!((tab.model.place.screen.overlay(), tab.address(), tab.has_left_site), (None, "", false));
}

#[test]
fn back_closes_the_table_of_results_and_forward_opens_it_again() {
    let mut tab = Tab::open("");
    tab.send(MarksAction::Show(None));
    let table = tab.model.place.screen.overlay();
    tab.go_back();
    assert_eq!((tab.model.place.screen.overlay(), tab.address()), (None, ""));
    tab.go_forward();
    assert_eq!((tab.model.place.screen.overlay(), tab.address()), (table, "#verify"));
}

#[test]
fn an_embed_adds_no_entry() {
    let mut tab = Tab::open("#scenario=crash");
    tab.model.surface.is_embedded = true;
    tab.send(Action::Show(Dialog::Palette));
    tab.send(OpenAction::Scenario("split-brain"));
    assert_eq!((tab.history.len(), tab.address()), (1, "#scenario=split-brain"));
}

#[test]
fn the_own_run_is_remembered_after_any_number_of_other_places() {
    let mut tab = Tab::open("");
    run(&mut tab, "kill S2");
    let own = describe(&tab.model);
    for number in 1..=12 {
        tab.click_link(&format!("#puzzle={number}"));
    }
    (0..11).for_each(|_| tab.go_back());
    assert_eq!(address::derive(&tab.model.page()), "#puzzle=1", "a forgotten place opens from its address");
    tab.go_back();
    assert_eq!(describe(&tab.model), own);
}

#[test]
fn a_run_that_is_too_long_for_a_snapshot_comes_back_from_its_bookmark() {
    let mut tab = Tab::open("");
    for line in ["run 20s", "kill S2", "go 19s"] {
        run(&mut tab, line);
    }
    tab.send(TimeAction::Speed(0));
    let own = describe(&tab.model);
    assert!(tab.model.run().timeline.player().timeline().last().0 > 3_000);
    tab.click_link("#scenario=crash");
    tab.go_back();
    assert_eq!(describe(&tab.model), own);
}

#[test]
fn an_earlier_copy_of_a_saved_run_never_comes_back() {
    let mut tab = Tab::open("");
    run(&mut tab, "kill S1");
    let name = tab.model.run().name.clone();
    tab.send(OpenAction::OpeningScreen);
    tab.send(OpenAction::Saved(name.clone()));
    run(&mut tab, "kill S2");
    tab.go_back();
    tab.go_back();
    assert_eq!(statements(&tab.model), ["kill S1", "kill S2"]);
    assert!(tab.storage.runs()[&name].contains("kill S2"));
}

#[test]
fn undo_and_redo_go_between_a_new_run_and_the_one_before() {
    let mut tab = Tab::open("");
    run(&mut tab, "kill S1");
    tab.send(OpenAction::FreshCluster(3));
    for (step, servers) in [(BranchAction::Undo, 5), (BranchAction::Redo, 3), (BranchAction::Undo, 5)] {
        tab.send(Action::Branch(step));
        assert_eq!(tab.model.run().timeline.frame().cluster.machines.len(), servers);
    }
}

#[test]
fn back_ends_the_presenter_view_where_it_began() {
    for reloads in [false, true] {
        let mut tab = Tab::open("#script=run%20400ms");
        tab.send(Action::Show(Dialog::Menu));
        tab.send(PageAction::Present);
        if reloads {
            tab.reload();
        }
        let place = tab.place();
        tab.click_link("#scenario=crash");
        tab.go_back();
        assert_eq!((tab.place(), tab.model.surface.is_presenting), (place, true));
        tab.go_back();
        assert_eq!((tab.place(), tab.model.surface.is_presenting, tab.has_left_site), (place, false, false));
        tab.go_back();
        assert!(tab.has_left_site);
    }
}

#[test]
fn a_long_run_that_is_left_on_its_way_goes_on_after_back() {
    let end = crate::raft::Time(200_000_000);
    let mut tab = Tab::open("");
    run(&mut tab, "kill S5");
    run(&mut tab, "run 200s");
    // The first time, the run is being played. The second time, it is being replayed.
    for _ in 0..2 {
        assert!(tab.model.run().timeline.now() < end);
        tab.click_link("#logs=1/1/1");
        tab.go_back();
        assert_eq!(tab.model.run().timeline.seek_goal(), Some(end));
    }
    while tab.model.run().timeline.job().is_some() {
        tab.send(Msg::Frame(16_000.0));
    }
    assert_eq!(tab.model.run().timeline.now(), end);
}

#[test]
fn a_long_line_that_is_left_ends_where_it_would_have_and_the_next_line_runs() {
    let play = |is_left: bool| {
        let mut tab = Tab::open("");
        run(&mut tab, "run until sent count>=25000 within 400s; kill S5");
        for _ in 0..if is_left { 2 } else { 0 } {
            assert!(tab.model.run().timeline.is_seeking_far());
            tab.click_link("#logs=1/1/1");
            tab.go_back();
        }
        while tab.model.run().timeline.job().is_some() {
            tab.send(Msg::Frame(16_000.0));
        }
        let acts = tab.model.run().timeline.player().recording().acts.iter();
        Vec::from_iter(acts.map(|act| (act.at, act.statement.to_string())))
    };
    let undisturbed = play(false);
    assert_eq!(undisturbed.last().unwrap().1, "kill S5");
    assert_eq!(play(true), undisturbed);
}
