//! Tests that a clicker's keys work wherever the focus is: in the notes window, in a comparison and after a command.

use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::features::compare::state::CompareAction;
use crate::features::lessons::notes_keys::{message_for_word, word_for_key};
use crate::model::action::{Action, OpenAction, PageAction, TimeAction, ToolAction};
use crate::model::input::Input;
use crate::model::keys::{is_typed_text, message_in_comparison, message_while_presenting, name_blank_key};
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::model::press::{Focus, KeyPress};
use crate::model::screen::TextSize;

pub(super) fn key(key: &str, on: Focus) -> KeyPress {
    KeyPress { key: key.into(), shift: false, command: false, on, letters: true }
}

#[test]
fn a_key_in_the_notes_window_does_what_it_does_in_the_presentation() {
    let mut start = new_model();
    let next = Action::GoToStop(Direction::Onward);
    for msg in [
        OpenAction::Scenario("crash").into(),
        Msg::Input(Input::ReducedMotion(true)),
        PageAction::Present.into(),
        next.clone().into(),
        next.into(),
    ] {
        update(&mut start, msg);
    }
    let state_after = |msg: Msg| {
        let mut model = start.clone();
        update(&mut model, msg);
        (
            model.run().timeline.player().time_and_event_count(),
            model.run().timeline.playback().playing,
            model.place.screen.is_blank,
            model.surface.is_presenting,
        )
    };
    let names =
        ["ArrowRight", "ArrowLeft", "ArrowDown", "ArrowUp", "PageDown", "PageUp", "b", ".", " ", "Escape"];
    for (name, shift) in names.into_iter().flat_map(|name| [(name, false), (name, true)]) {
        let press = KeyPress { shift: shift && name != " ", ..key(name, Focus::Page) };
        let passed_on = word_for_key(&press).and_then(message_for_word).expect(name);
        let direct = message_while_presenting(&press, false)
            .map_or(Msg::Input(Input::Key { press, at: 0.0 }), Msg::from);
        assert_ne!(
            state_after(direct.clone()),
            state_after(PageAction::Dismiss.into()),
            "{name} does something"
        );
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
    update(&mut model, CompareAction::With("prevote=on".into()));
    update(&mut model, message_in_comparison(&key("b", Focus::Button)).unwrap());
    assert!(model.place.screen.is_blank);
    // The blank screen replaces the dialog, so the key is now the page's.
    update(&mut model, Input::Key { press: key("b", Focus::Page), at: 0.0 });
    assert!(!model.place.screen.is_blank && model.page().comparison_shown().is_some());
    let space = [Focus::Slider, Focus::Button].map(|on| message_in_comparison(&key(" ", on)));
    assert_eq!(space, [Some(Action::Time(TimeAction::PlayOrPause)), None]);
}

#[test]
fn while_presenting_enter_releases_the_field_only_if_it_covers_the_ring() {
    for (is_small, line, releases) in
        [(false, "SET a 1", false), (true, "SET a 1", true), (true, "SET", false)]
    {
        let mut model = new_model();
        model.set_presenting(true);
        model.surface.is_small = is_small;
        update(&mut model, Edit::Type(line.into()));
        update(&mut model, Command::Submit);
        assert_eq!(model.effects.contains(&Effect::LeaveLine), releases, "{line}");
    }
}

#[test]
fn enter_sends_a_word_that_was_typed_before_the_field_got_the_focus() {
    let mut model = new_model();
    model.set_presenting(true);
    for name in "kill S2".chars().map(String::from).chain(["Enter".into()]) {
        update(&mut model, Input::Key { press: key(&name, Focus::Page), at: 0.0 });
    }
    assert_eq!(model.place.screen.field.input, "");
    assert!(model.run().timeline.frame().cluster.machines[&ServerId(2)].host.is_none());
}

#[test]
fn the_blank_keys_work_under_every_layout() {
    // French, Turkish, Dvorak and Bépo. On Dvorak's keys, X would crash a server and V would open the History.
    for (name, code) in
        [(":", "Period"), ("ç", "Period"), ("v", "Period"), ("x", "KeyB"), ("k", "KeyB"), ("Dead", "Period")]
    {
        let mut model = new_model();
        update(&mut model, PageAction::Present);
        let press = name_blank_key(key(name, Focus::Page), code, false);
        update(&mut model, Input::Key { press, at: 0.0 });
        assert!(model.place.screen.is_blank, "{name}");
    }
}

#[test]
fn a_blank_key_keeps_its_character_with_a_modifier_and_as_a_letter_in_a_field() {
    let with_shift = KeyPress { shift: true, ..key("/", Focus::Page) };
    let with_ctrl = KeyPress { command: true, ..key("v", Focus::Page) };
    for (press, is_in_field) in [(with_shift, false), (with_ctrl, false), (key("h", Focus::Text), true)] {
        assert_eq!(name_blank_key(press.clone(), "Period", is_in_field), press);
    }
    assert_eq!(name_blank_key(key(":", Focus::Text), "Period", true).key, ".");
    assert_eq!(
        ["", "bb", "ии", "s", "break", "из"].map(is_typed_text),
        [false, false, false, true, true, true]
    );
}

#[test]
fn plus_and_minus_size_the_presented_text_unless_they_zoom_the_history() {
    let mut model = new_model();
    let size_after = |model: &mut Model, name| {
        update(model, Input::Key { press: key(name, Focus::Page), at: 0.0 });
        model.visitor.text_size
    };
    update(&mut model, PageAction::Present);
    let sizes = ["-", "+", "=", "+", "-"].map(|name| size_after(&mut model, name));
    assert_eq!(
        sizes,
        [TextSize::Normal, TextSize::Large, TextSize::Largest, TextSize::Largest, TextSize::Large]
    );

    update(&mut model, OpenAction::Scenario("crash"));
    assert_eq!(model.visitor.text_size, TextSize::Large, "the next item keeps the size");
    update(&mut model, ToolAction::Toggle(Pane::History));
    assert_eq!(size_after(&mut model, "+"), TextSize::Large);

    let from_notes = word_for_key(&key("-", Focus::Page)).and_then(message_for_word).unwrap();
    update(&mut model, from_notes);
    assert_eq!(model.visitor.text_size, TextSize::Normal);
}
