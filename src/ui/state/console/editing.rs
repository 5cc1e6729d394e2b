//! Editing on the command line: completion, history search and pasting.

use std::rc::Rc;

use crate::script::{self, KnownNames};
use crate::ui::base::direction::Direction;
use crate::ui::state::console::command::{self, page_commands};
use crate::ui::state::console::pasting;
use crate::ui::state::console::suggestions::Suggestions;
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;
use crate::ui::state::screen::{go_to_command, go_to_console};
use crate::words;

pub use crate::ui::state::types::editing::Edit;

/// Applies an edit to the command line.
pub fn edit(model: &mut Model, edit: Edit) {
    let console = Rc::make_mut(&mut model.talk);
    match edit {
        Edit::Type(text) => {
            console.type_in(text);
            update_suggestions(model);
        }
        Edit::Enter => match console.offers.chosen {
            Some(index) => accept_suggestion(model, index),
            None => submit(model),
        },
        Edit::Walk(direction) if console.arrow_selects_suggestion(direction) => {
            console.offers.choose(direction)
        }
        Edit::Walk(direction) => console.recall(direction),
        Edit::Complete => complete(model),
        Edit::Take(index) => accept_suggestion(model, index),
        Edit::Close => console.offers = Suggestions::default(),
        Edit::Search => console.offers = Suggestions::of_history(&console.input, &console.history),
        Edit::Paste(text) => run_text(model, &text),
        Edit::Draft(text) => {
            console.type_in(text);
            update_suggestions(model);
            go_to_command(model);
        }
        Edit::Hear(text) => {
            command::run_command_line(model, &text);
            go_to_console(model);
        }
        Edit::Copy => {
            console.copied = true;
            let mark = words::modified(model.frame.cluster.rules).map(|mark| format!("# {mark}\n"));
            model.errands.push(SideEffect::Copy(mark.unwrap_or_default() + &model.talk.text()));
        }
        Edit::Clear => console.clear(),
    }
}

/// Recomputes the suggestions for the current input.
fn update_suggestions(model: &mut Model) {
    let cluster = &model.frame.cluster;
    let line = &model.talk.input;
    let offers = if model.talk.offers.of_history {
        Suggestions::of_history(line, &model.talk.history)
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
    Rc::make_mut(&mut model.talk).offers = offers;
}

fn accept_suggestion(model: &mut Model, index: usize) {
    let console = Rc::make_mut(&mut model.talk);
    if let Some(line) = console.offers.apply(&console.input, index) {
        let of_history = console.offers.of_history;
        console.type_in(line);
        console.offers = Suggestions::default();
        if !of_history {
            update_suggestions(model);
        }
    }
    model.errands.push(SideEffect::FocusCommand);
}

/// Completes the last word as far as it is unambiguous, or else selects the first suggestion.
fn complete(model: &mut Model) {
    // The suggestions may be stale, because the run continues while the user types.
    if model.talk.offers.chosen.is_none() {
        update_suggestions(model);
    }
    let console = Rc::make_mut(&mut model.talk);
    match (console.offers.chosen, console.offers.words.len()) {
        (Some(index), _) => accept_suggestion(model, index),
        (None, 1) => accept_suggestion(model, 0),
        (None, _) => match console.offers.extend_by_common_prefix(&console.input) {
            Some(longer) => {
                console.type_in(longer);
                update_suggestions(model);
            }
            None => console.offers.choose(Direction::Onward),
        },
    }
}

fn submit(model: &mut Model) {
    let console = Rc::make_mut(&mut model.talk);
    let text = console.take_input();
    if !text.contains('\n') {
        console.add_to_history(&text);
    }
    run_text(model, &text);
}

fn run_text(model: &mut Model, text: &str) {
    pasting::run(model, text, |model, line| _ = command::run_command_line(model, line));
    model.errands.push(SideEffect::KeepHistory);
}
