//! Tests that a clicker's keys work wherever the focus is: in the notes window, in a comparison and after a command.

use super::*;
use crate::ui::state::activities::lesson::notes_keys::{message_for_word, word_for_key};
use crate::ui::state::model::keys::{Focus, KeyPress, message_in_comparison, message_while_presenting};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::run::compare_runs::CompareMsg;
use crate::ui::state::tools::console::editing::Edit;
use crate::ui::state::tools::runs::RunsMsg;

fn key(key: &str, on: Focus) -> KeyPress {
    KeyPress { key: key.into(), shift: false, command: false, on, letters: true }
}

#[test]
fn a_key_in_the_notes_window_does_what_it_does_in_the_presentation() {
    let mut start = new_model();
    let next = Msg::Page(Direction::Onward);
    for msg in [Msg::Runs(RunsMsg::Scenario("crash")), Msg::Still(true), Msg::Present, next.clone(), next] {
        update(&mut start, msg);
    }
    let state_after = |msg: Msg| {
        let mut model = start.clone();
        update(&mut model, msg);
        (model.player.time_and_event_count(), model.playback.playing, model.is_blank, model.screen.present)
    };
    let names =
        ["ArrowRight", "ArrowLeft", "ArrowDown", "ArrowUp", "PageDown", "PageUp", "b", ".", " ", "Escape"];
    for (name, shift) in names.into_iter().flat_map(|name| [(name, false), (name, true)]) {
        let press = KeyPress { shift: shift && name != " ", ..key(name, Focus::Page) };
        let passed_on = word_for_key(&press).and_then(message_for_word).expect(name);
        let direct = message_while_presenting(&press, false).unwrap_or(Msg::Key { press, at: 0.0 });
        assert_ne!(state_after(direct.clone()), state_after(Msg::Dismiss), "{name} does something");
        assert_eq!(state_after(passed_on), state_after(direct), "{name}, with Shift: {shift}");
    }
}

#[test]
fn the_notes_window_keeps_other_keys() {
    let with_ctrl = KeyPress { command: true, ..key("ArrowRight", Focus::Page) };
    let without_letters = KeyPress { letters: false, ..key("b", Focus::Page) };
    for press in [key(" ", Focus::Button), key("x", Focus::Page), with_ctrl, without_letters] {
        assert_eq!(word_for_key(&press), None, "{press:?}");
    }
}

#[test]
fn b_blanks_a_comparison_and_shows_it_again() {
    let mut model = new_model();
    update(&mut model, Msg::Beside(CompareMsg::With("prevote=on".into())));
    update(&mut model, message_in_comparison(&key("b", Focus::Button)).unwrap());
    assert!(model.is_blank);
    // The blank screen replaces the dialog, so the key is now the page's.
    update(&mut model, Msg::Key { press: key("b", Focus::Page), at: 0.0 });
    assert!(!model.is_blank && model.comparison_shown().is_some());
    let space = [Focus::Slider, Focus::Button].map(|on| message_in_comparison(&key(" ", on)));
    assert_eq!(space, [Some(Msg::PlayOrPause), None]);
}

#[test]
fn while_presenting_enter_releases_the_field_unless_it_keeps_a_mistake() {
    for (presents, line, releases) in
        [(true, "SET a 1", true), (true, "SET", false), (false, "SET a 1", false)]
    {
        let mut model = new_model();
        model.screen.set_presenting(presents);
        update(&mut model, Msg::Edit(Edit::Type(line.into())));
        update(&mut model, Msg::Stage(StageMsg::Submit));
        assert_eq!(model.errands.contains(&SideEffect::LeaveLine), releases, "{line}");
    }
}
