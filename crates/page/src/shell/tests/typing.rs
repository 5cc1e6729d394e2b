//! Typing outside the command line.

use super::*;
use crate::features::commands::action::FieldAction;
use crate::model::input::Input;
use crate::model::press::{Focus, KeyPress};
use crate::script::{self, KnownNames};

/// Presses keys, this many milliseconds apart.
fn type_keys(model: &mut Model, text: &str, pause: f64) {
    for (number, key) in text.chars().enumerate() {
        let press =
            KeyPress { key: key.into(), shift: false, command: false, on: Focus::Page, letters: true };
        update(model, Input::Key { press, at: number as f64 * pause });
    }
}

#[test]
fn every_word_goes_to_the_console_and_changes_nothing_else() {
    let (mut before, _) = with_a_leader();
    run_command_line(&mut before, "cut S2 - S3");
    update(&mut before, FieldAction::Focus);
    let mut words = script::complete("", &KnownNames::of(&before.run().timeline.frame().cluster)).words;
    assert!(
        ["partition", "timeout", "INCR"].iter().all(|word| words.contains(&word.to_string())),
        "{words:?}"
    );
    words.extend(script::synonyms().chain(["c2:", "why", "isolate"]).map(String::from));
    for word in words {
        let (mut model, line) = (before.clone(), format!("{word} x 1"));
        type_keys(&mut model, &line, 120.0);
        assert_eq!(model.place.screen.field.input, line);
        let state = |model: &Model| {
            (
                statements(model),
                console_lines(model),
                (model.page().layout(), model.place.screen.parting, model.visitor.preferences),
                model.run().selection,
                model.run().branches.can_undo_and_redo(),
            )
        };
        assert_eq!(state(&model), state(&before), "{word}");
    }
}

#[test]
fn single_keys_keep_their_meaning() {
    let (mut model, _) = with_a_leader();
    type_keys(&mut model, "xxxx", 100.0);
    assert_eq!(statements(&model), ["kill S1", "start S1", "kill S1", "start S1"]);
    assert_eq!(model.place.screen.field.input, "");
}

#[test]
fn letters_more_than_half_a_second_apart_are_two_shortcuts() {
    let (mut model, _) = with_a_leader();
    type_keys(&mut model, "ti", 501.0);
    assert_eq!(statements(&model), ["beat S1", "partition S1 | S2 S3 S4 S5"]);
}

#[test]
fn undoing_a_shortcut_deletes_the_run_that_it_saved() {
    let (mut model, _) = with_a_leader();
    type_keys(&mut model, "ti", 499.0);
    assert!(model.effects.contains(&Effect::DeleteRun("Run 1".into())));
}

#[test]
fn a_leading_slash_is_accepted() {
    let (mut model, _) = with_a_leader();
    assert!(run_command_line(&mut model, "/kill S2"));
    assert_eq!(statements(&model), ["kill S2"]);
}
