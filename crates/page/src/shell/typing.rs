//! Typing outside the command line: single keys are shortcuts, and words go to the command line.
//!
//! A shortcut acts at once. If the next letter shows that a word was meant, the model from before the shortcut comes back.

use crate::features::commands::action::{Command, FieldAction};
use crate::features::commands::console::edit::Edit;
use crate::features::commands::console::editing;
use crate::features::history::scrubbing::HistoryAction;
use crate::features::real_servers::orders;
use crate::features::runs::autosave::{self, needs_saving};
use crate::model::action::Action;
use crate::model::keys;
use crate::model::msg::Effect;
use crate::model::press::KeyPress;
use crate::shell::model::{LastKey, Model};
use crate::shell::saving::schedule_save;

/// Longest pause between two letters of a word, in milliseconds.
const MAX_PAUSE: f64 = 500.0;
/// The number of letters from which keys are a word, and not shortcuts.
const MIN_WORD_LETTERS: usize = 2;

/// Decides which keys outside the command line go to [`press`].
///
/// The line gets the focus only after the next render. Until then, the rest of a word must be text, although a space would
/// otherwise press the focused button, and a colon or Enter would be dropped.
#[derive(Default)]
pub struct WordTracker {
    /// The number of characters in a row without a pause.
    length: usize,
    last_at: f64,
}

impl WordTracker {
    /// Returns whether a key that was pressed at this time of the page may be text.
    pub fn is_text(&mut self, press: &KeyPress, now: f64) -> bool {
        let length = if now - self.last_at <= MAX_PAUSE { self.length } else { 0 };
        let is_in_word = length >= MIN_WORD_LETTERS && keys::is_free_character(press);
        let ends_word = length >= MIN_WORD_LETTERS && press.key == "Enter" && keys::is_free(press);
        let is_letter = keys::may_be_text(press) && press.key.chars().all(char::is_alphanumeric);
        self.length = if is_in_word || is_letter { length + 1 } else { 0 };
        self.last_at = now;
        is_in_word || ends_word || keys::may_be_text(press)
    }
}

/// Handles a character that was typed at this time of the page. `run_shortcut` carries out a shortcut.
pub fn press(model: &mut Model, press: &KeyPress, now: f64, run_shortcut: fn(&mut Model, Action)) {
    let key = &press.key;
    model.services.live.iter_mut().for_each(|live| live.hold_orders());
    let has_clicker = model.page().takes_clicker_keys();
    // While the History is shown, + and - zoom the History, and don't change the size of the text.
    let shortcut = keys::message_for(press);
    let zooms =
        model.page().shows_history() && matches!(shortcut, Some(Action::History(HistoryAction::Zoom { .. })));
    let presented = keys::message_while_presenting(press, false).filter(|_| has_clicker && !zooms);
    let last_key = model.last_key.take();
    let begins_command = |letters: &str| {
        let run = model.activity().run();
        run.is_some_and(|run| editing::is_command_prefix(&run.timeline.frame().cluster, letters))
    };
    let text = match (last_key, presented.or(shortcut)) {
        (Some(LastKey::Typed { .. }), _) if key == "Enter" => {
            return run_shortcut(model, Action::Command(Command::Submit));
        }
        _ if key == "Enter" => return,
        (Some(LastKey::Typed { at }), _) if now - at <= MAX_PAUSE => key.clone(),
        (Some(LastKey::Shortcut { letter, at, before }), _)
            if now - at <= MAX_PAUSE && begins_command(&format!("{letter}{key}")) =>
        {
            undo_shortcut(model, *before);
            letter + key
        }
        (_, Some(Action::Field(FieldAction::Focus))) => String::new(),
        (_, Some(shortcut)) => {
            let may_be_word = key.chars().all(char::is_alphabetic) && begins_command(key);
            let before = may_be_word.then(|| Box::new(model.clone()));
            run_shortcut(model, shortcut);
            model.last_key = before.map(|before| LastKey::Shortcut { letter: key.clone(), at: now, before });
            return;
        }
        (_, None) => key.clone(),
    };
    let draft = format!("{}{text}", model.place.screen.field.input);
    model.with_activity(|activity, cx| editing::edit(activity, cx, Edit::Draft(draft)));
    model.effects.push(Effect::FillLine);
    model.last_key = Some(LastKey::Typed { at: now });
}

/// Undoes a shortcut, including its side effects in the browser.
fn undo_shortcut(model: &mut Model, before: Model) {
    let mut after = std::mem::replace(model, before);
    // What the storage has done meanwhile can't be rolled back.
    model.services.pending = std::mem::take(&mut after.services.pending);
    // If only the shortcut made the run worth saving, the saved copy goes too.
    let was_worth_saving =
        model.page().with_run().is_some_and(|page| needs_saving(&page) && autosave::has_changes(&page));
    let is_mistake =
        |name: &&str| needs_saving(&after.page()) && !model.visitor.saved_runs.has(name) && !was_worth_saving;
    let saved_by_mistake = after.page().run_name().filter(is_mistake).map(String::from);
    let is_same_place = after.visit.place() == model.visit.place();
    if let Some(run) = model.place.activity.run_mut() {
        match after.place.activity.run() {
            _ if saved_by_mistake.is_some() => run.seen = None,
            Some(later) if is_same_place && later.name == run.name => run.seen = later.seen,
            Some(_) | None => {}
        }
    }
    if let Some(mut live) = after.services.live.take() {
        orders::take_back_shortcut(&mut live, model.services.live.take(), &model.place.activity);
        model.services.live = Some(live);
    }
    model.surface.revision = after.surface.revision;
    model.visitor.saved_runs = after.visitor.saved_runs;
    model.effects.extend([Effect::Paint, Effect::SavePreferences]);
    model.visit.keep_browser_of(after.visit);
    schedule_save(model);
    model.effects.extend(saved_by_mistake.map(Effect::DeleteRun));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::press::Focus;

    #[test]
    fn the_rest_of_a_word_is_text_even_while_a_button_has_the_focus() {
        let mut word = WordTracker::default();
        let mut is_text = |key: &str, now| {
            word.is_text(
                &KeyPress { key: key.into(), shift: false, command: false, on: Focus::Button, letters: true },
                now,
            )
        };
        assert!(!is_text(" ", 1_000.0), "it presses the button");
        for (key, now) in [("G", 1_100.0), ("E", 1_200.0), ("T", 1_300.0), (" ", 1_400.0), (":", 1_500.0)] {
            assert!(is_text(key, now), "{key}");
        }
        assert!(is_text("Enter", 1_600.0));
        assert!(!is_text("Enter", 1_700.0), "the word has ended");
        assert!(!is_text(" ", 3_000.0));
    }
}
