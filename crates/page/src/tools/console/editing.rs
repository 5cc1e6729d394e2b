//! Editing on the command line: completion, history search and pasting.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::model::Model;
use crate::model::console::ConsoleState;
use crate::model::console::suggestions::Suggestions;
use crate::model::msg::Effect;
use crate::script::{self, KnownNames};
use crate::sim::cluster::Cluster;
use crate::tools::console::command::{self, page_commands};
use crate::tools::console::pasting;
use crate::tools::screen::go_to_command;
use crate::words;

use crate::model::editing::Edit;

/// Applies an edit to the command line.
pub fn edit(model: &mut Model, edit: Edit) {
    let cluster = &model.run.frame.cluster;
    let console = Rc::make_mut(&mut model.run.console);
    match edit {
        Edit::Type(text) => {
            // A fast typist has begun the next line before the field was released.
            model.effects.retain(|effect| text.is_empty() || !matches!(effect, Effect::LeaveLine));
            console.type_in(text);
            update_suggestions(console, cluster);
        }
        Edit::Walk(direction) if console.arrow_selects_suggestion(direction) => {
            console.offers.choose(direction)
        }
        Edit::Walk(direction) => console.recall(direction),
        Edit::Complete => complete(console, cluster, &mut model.effects),
        Edit::Take(index) => accept_suggestion(console, cluster, &mut model.effects, index),
        Edit::Close => console.offers = Suggestions::default(),
        Edit::Search => console.offers = Suggestions::of_history(&console.input, &console.history),
        Edit::Draft(text) => {
            console.type_in(text);
            update_suggestions(console, cluster);
            go_to_command(&mut model.effects, &model.screen, &model.lesson);
        }
        Edit::Copy => copy(model, &model.run.console.text()),
        Edit::Clear => console.clear(),
    }
}

/// Runs the input exactly as it is written, or accepts the selected suggestion.
pub fn enter(model: &mut Model) {
    let console = Rc::make_mut(&mut model.run.console);
    match console.offers.chosen {
        Some(index) => accept_suggestion(console, &model.run.frame.cluster, &mut model.effects, index),
        None => {
            let text = take_text(console);
            run_text(model, &text);
        }
    }
}

/// Copies a transcript to the clipboard, under a line that names the rules that are off.
pub fn copy(model: &mut Model, text: &str) {
    Rc::make_mut(&mut model.run.console).copied = true;
    let mark = words::modified(model.run.frame.cluster.rules).map(|mark| format!("# {mark}\n"));
    model.effects.push(Effect::Copy(mark.unwrap_or_default() + text));
}

/// Recomputes the suggestions for the current input.
fn update_suggestions(console: &mut ConsoleState, cluster: &Cluster) {
    let line = &console.input;
    console.offers = if console.offers.of_history {
        Suggestions::of_history(line, &console.history)
    } else if line.trim().is_empty() || line.contains('\n') {
        Suggestions::default()
    } else {
        let mut completion = script::complete(line, &KnownNames::of(cluster));
        let (before, typed) = line.split_at(completion.start);
        let own =
            page_commands::completions(before, cluster).into_iter().filter(|word| word.starts_with(typed));
        completion.words.extend(own);
        Suggestions::of_words(line, completion.start, completion.words)
    };
}

fn accept_suggestion(console: &mut ConsoleState, cluster: &Cluster, effects: &mut Vec<Effect>, index: usize) {
    if let Some(line) = console.offers.apply(&console.input, index) {
        let of_history = console.offers.of_history;
        console.type_in(line);
        console.offers = Suggestions::default();
        if !of_history {
            update_suggestions(console, cluster);
        }
    }
    effects.push(Effect::FocusCommand);
}

/// Completes the last word as far as it is unambiguous, or else selects the first suggestion.
fn complete(console: &mut ConsoleState, cluster: &Cluster, effects: &mut Vec<Effect>) {
    // The suggestions may be stale, because the run continues while the user types.
    if console.offers.chosen.is_none() {
        update_suggestions(console, cluster);
    }
    match (console.offers.chosen, console.offers.words.len()) {
        (Some(index), _) => accept_suggestion(console, cluster, effects, index),
        (None, 1) => accept_suggestion(console, cluster, effects, 0),
        (None, _) => match console.offers.extend_by_common_prefix(&console.input) {
            Some(longer) => {
                console.type_in(longer);
                update_suggestions(console, cluster);
            }
            None => console.offers.choose(Direction::Onward),
        },
    }
}

/// Takes the text out of the command line, and adds it to the history if it is a single line.
fn take_text(console: &mut ConsoleState) -> String {
    let text = console.take_input();
    if !text.contains('\n') {
        console.add_to_history(&text);
    }
    text
}

/// Runs lines exactly as they are written.
pub fn run_text(model: &mut Model, text: &str) {
    pasting::run(model, text, command::run_command_line);
    model.effects.push(Effect::SaveInputHistory);
}
