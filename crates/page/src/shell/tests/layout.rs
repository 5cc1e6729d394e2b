//! The layout: one tool at a time, menus that rearrange nothing, and the stops.

use super::*;
use crate::examples::EXAMPLES;
use crate::features::guide::stops;
use crate::features::log_editor;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::stage::menu;
use crate::model::action::{Action, OpenAction, PageAction, RingAction, SelectableKind, ToolAction};
use crate::model::layout::{Narrator, Picture, Tool};
use crate::model::msg::Msg;
use crate::model::panes::{Pane, Panes};
use crate::page_fixture;

fn visit_with(panes: &str) -> Model {
    page_fixture::in_new_tab(StartupInput { panes: Panes::read(panes), ..StartupInput::default() })
}

#[test]
fn of_several_remembered_panes_the_first_opens_and_the_last_tool_is_remembered() {
    let mut model = visit_with("inspector legend");
    assert_eq!(model.page().layout().tool, Some(Tool::Inside));
    update(&mut model, ToolAction::Toggle(Pane::Legend));
    assert_eq!(model.place.screen.tool(), Some(Tool::Legend));
    assert!(model.effects.contains(&Effect::SavePanes));
    assert_eq!(
        visit_with(&model.place.screen.panes_to_save(&model.surface).write()).page().layout().tool,
        Some(Tool::Legend)
    );
}

#[test]
fn on_a_small_screen_the_history_takes_the_place_of_the_list_of_events() {
    for panes in ["", "history"] {
        let mut model = visit_with(panes);
        model.surface.is_small = true;
        update(&mut model, ToolAction::Open(Tool::Events));
        update(&mut model, ToolAction::Toggle(Pane::History));
        assert_eq!((model.page().layout().tool, model.page().layout().picture), (None, Picture::History));
    }
}

#[test]
fn presenting_puts_the_tool_away_and_brings_it_back() {
    let mut model = visit_with("console");
    update(&mut model, PageAction::Present);
    update(&mut model, ToolAction::Toggle(Pane::History));
    assert_eq!(model.page().layout().tool, None);
    update(&mut model, PageAction::Present);
    assert_eq!(
        (model.page().layout().tool, model.page().layout().picture),
        (Some(Tool::Commands), Picture::History)
    );
}

#[test]
fn a_server_a_link_and_a_message_open_a_menu_and_leave_the_layout_alone() {
    for mode in [
        Action::Page(PageAction::Dismiss),
        Action::Page(PageAction::Present),
        Action::Tool(ToolAction::Toggle(Pane::Inspector)),
        Action::Page(PageAction::SwitchWords),
    ] {
        let (mut model, _) = with_a_leader();
        update(&mut model, mode.clone());
        let layout = model.page().layout();
        for (press, action) in [
            (Action::Ring(RingAction::SelectNth(1)), "Crash"),
            (Action::Ring(RingAction::SelectNext(SelectableKind::Link)), "Cut"),
            (Action::Ring(RingAction::SelectNext(SelectableKind::Message)), "Drop"),
        ] {
            update(&mut model, press);
            assert!(
                menu::open(&model.run_page()).unwrap().items.iter().any(|item| item.label == action),
                "{mode:?}: {action}"
            );
            assert_eq!(model.page().layout(), layout, "{mode:?}: {action}");
        }
    }
}

#[test]
fn why_waits_until_another_tool_opens() {
    let mut model = new_model();
    for (tool, is_playing) in [(Tool::Why, false), (Tool::Legend, true)] {
        update(&mut model, ToolAction::Open(tool));
        assert_eq!(model.run().timeline.playback().playing, is_playing, "{tool:?}");
    }
}

#[test]
fn the_list_the_buttons_and_the_clicker_go_through_the_same_stops() {
    for open in [Action::Open(OpenAction::Scenario("figure-8")), stops::open_situation(&EXAMPLES[1])] {
        let mut model = new_model();
        update(&mut model, open);
        model.run_mut().timeline.playback_mut().reduced_motion = true;
        assert_eq!(model.page().layout().narrator, Some(Narrator::Notes));
        let mut go = |msg: Option<Action>, stop: usize| {
            update(&mut model, msg.unwrap());
            let (stops, _) = stops::of_notes(&model.run_page());
            assert_eq!(stops.list.iter().position(|it| it.is_current), Some(stop), "{}", stops.title);
            stops
        };
        let first = go(Some(Action::GoToStop(Direction::Onward)), 1);
        go(first.next.msg, 2);
        let fifth = go(Some(first.list[5].open.clone()), 5);
        go(fifth.back.msg, 4);
        go(Some(Action::GoToStop(Direction::Back)), 3);
    }
}

#[test]
fn the_editor_changes_a_puzzles_table_and_starts_a_run_from_it() {
    let mut model = new_model();
    update(&mut model, Msg::linked("#logs=1,2/1/1".into()));
    assert_eq!(model.page().layout().tool, Some(Tool::Editor));
    let edit = |msg| Action::LogEditor(msg);
    update(&mut model, edit(LogEditorAction::SetTerm { server: 1, index: 2, term: 2 }));
    assert_eq!(model.page().puzzles().unwrap().solution().table.logs, [vec![1, 2], vec![1, 2], vec![1]]);
    update(&mut model, edit(LogEditorAction::Start));
    assert_eq!((model.page().layout().picture, model.page().layout().tool), (Picture::Ring, None));
    update(&mut model, ToolAction::EditLogs);
    assert_eq!(log_editor::current(&model.page()).unwrap().text(), "S1: 1 2\nS2: 1 2\nS3: 1");
}
