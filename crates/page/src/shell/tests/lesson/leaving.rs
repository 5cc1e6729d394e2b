//! Tests the ways out of panes, lessons and scenarios.

use super::*;
use crate::features::share::state::ShareAction;
use crate::model::action::{Action, OpenAction, PageAction, ToolAction};
use crate::model::input::Input;
use crate::model::panes::Pane;
use crate::model::press::{Focus, KeyPress};
use crate::page_fixture;

fn press_escape(model: &mut Model, on: Focus) {
    let press = KeyPress { key: "Escape".into(), shift: false, command: false, on, letters: true };
    update(model, Input::Key { press, at: 0.0 });
}

#[test]
fn escape_closes_the_dialog_then_the_pane_then_the_presentation() {
    let mut model = new_model();
    for msg in [
        Action::Page(PageAction::Present),
        Action::Tool(ToolAction::Toggle(Pane::Console)),
        Action::Show(Dialog::Keys),
    ] {
        update(&mut model, msg);
    }
    for (focus, expected) in [
        (Focus::Page, (true, true)),
        (Focus::Text, (true, true)),
        (Focus::Page, (false, true)),
        (Focus::Button, (false, false)),
        (Focus::Page, (false, false)),
    ] {
        press_escape(&mut model, focus);
        assert_eq!(model.place.screen.dialog, None);
        assert_eq!(
            (model.place.screen.tool() == Some(Tool::Commands), model.surface.is_presenting),
            expected
        );
    }
}

#[test]
fn escape_never_leaves_a_lesson() {
    let mut model = lesson("why-a-majority");
    update(&mut model, PageAction::Present);
    update(&mut model, ToolAction::OpenSection(Section::AllSettings));
    for is_presenting in [true, false, false] {
        press_escape(&mut model, Focus::Page);
        assert_eq!((model.shows_only_course(), model.surface.is_presenting), (true, is_presenting));
        assert!(model.page().is_staged());
    }
}

/// Goes to an address, with Back or Forward if the visitor has been there.
fn go_to_address(model: &mut Model, fragment: &str) {
    update(model, Input::Arrive(fragment.into(), model.find_entry(fragment)));
    serve_requested_files(model);
}

#[test]
fn back_returns_to_the_tool_or_list_from_before_and_forward_opens_the_address_again() {
    for opening in [
        Action::Page(PageAction::Dismiss),
        Action::Lesson(LessonAction::Show),
        Action::Tool(ToolAction::Open(Tool::Settings)),
    ] {
        for (msg, address) in [
            (Action::Lesson(LessonAction::Open(Link::challenge("elect-s3"))), "#challenge=elect-s3"),
            (Action::Open(OpenAction::Scenario("crash")), "#scenario=crash"),
        ] {
            let mut model = new_model();
            update(&mut model, opening.clone());
            let before = (model.place.screen.tool(), model.place.screen.library_tab());
            update(&mut model, msg);
            assert!(model.has_pushed(address), "{address}");
            serve_requested_files(&mut model);
            let name = model.run().name.clone();
            go_to_address(&mut model, "");
            assert_eq!((model.place.screen.tool(), model.place.screen.library_tab()), before, "{address}");
            go_to_address(&mut model, address);
            assert_eq!(model.run().name, name);
        }
    }
}

#[test]
fn back_returns_to_a_shared_run_with_the_visitors_changes() {
    let mut sender = new_model();
    enter_line(&mut sender, "kill S1");
    update(&mut sender, ShareAction::Show);
    let link = sender.place.screen.sharing.fragment().to_string();
    let mut model = page_fixture::at_address(&link);
    enter_line(&mut model, "kill S2");
    for address in ["#challenge=elect-s3", "#scenario=crash", "#challenge=elect-s3"] {
        go_to_address(&mut model, address);
    }
    go_to_address(&mut model, &link);
    assert_eq!(statements(&model), ["kill S1", "kill S2"]);
    assert!(model.page().lesson().is_none());
    assert!(!model.rewritten_addresses().contains(&""));
}

#[test]
fn back_ends_a_lecture_plan_and_shows_the_list() {
    let mut model = new_model();
    for address in ["#lessons", "#plan=45", "#lessons"] {
        go_to_address(&mut model, address);
    }
    assert_eq!(
        (model.page().lesson().is_some(), model.surface.is_presenting, model.shows_only_course()),
        (false, false, true)
    );
}

#[test]
fn an_address_closes_the_answer_to_why() {
    let mut model = new_model();
    update(&mut model, ToolAction::Explain);
    go_to_address(&mut model, "#lesson=02-leader-election");
    assert_eq!(model.place.screen.tool(), None);
}
