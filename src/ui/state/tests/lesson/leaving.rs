//! Tests the ways out of panes, lessons and scenarios.

use super::*;
use crate::ui::state::keys::{Focus, KeyPress};
use crate::ui::state::types::panes::Pane;

fn press_escape(model: &mut Model, on: Focus) {
    let press = KeyPress { key: "Escape".into(), shift: false, command: false, on, letters: true };
    update(model, Msg::Key { press, at: 0.0 });
}

#[test]
fn escape_closes_the_dialog_then_the_pane_then_the_presentation() {
    let mut model = new_model();
    for msg in [Msg::Present, Msg::Toggle(Pane::Console), Msg::Show(Dialog::Keys)] {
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
        assert_eq!(model.screen.dialog, None);
        assert_eq!((model.panes().has(Pane::Console), model.screen.present), expected);
    }
}

#[test]
fn escape_never_leaves_a_lesson() {
    let mut model = lesson("why-a-majority");
    update(&mut model, Msg::Present);
    update(&mut model, Msg::Rail(Rail::Settings));
    for is_presenting in [true, false, false] {
        press_escape(&mut model, Focus::Page);
        assert_eq!((model.screen.rail, model.screen.present), (Rail::Learn, is_presenting));
        assert!(model.learning.is_staged());
    }
}
