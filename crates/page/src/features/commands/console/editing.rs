//! Editing on the command line: completion, history search and copying.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::commands::console::command::page_commands;
use crate::features::commands::console::edit::Edit;
use crate::features::commands::console::state::ConsoleState;
use crate::features::commands::console::suggestions::Suggestions;
use crate::features::commands::state::Commands;
use crate::features::screen::go_to_command;
use crate::model::activity::Activity;
use crate::model::context::Context;
use crate::model::msg::Effect;
use crate::script::{self, KnownNames};
use crate::sim::cluster::Cluster;
use crate::timeline::Timeline;
use crate::words;

/// Applies an edit to the command line. While its run loads, it only takes text.
pub fn edit(activity: &mut Activity, cx: &mut Context, edit: Edit) {
    let Activity::Run(run, role) = activity else {
        if let Edit::Type(text) | Edit::Draft(text) = edit {
            Rc::make_mut(&mut cx.screen.field).type_in(text);
        }
        return;
    };
    let cluster = &run.timeline.frame().cluster;
    let console = Rc::make_mut(&mut cx.screen.field);
    let history = &cx.visitor.input_history.lines;
    match edit {
        Edit::Type(text) => {
            // A fast typist has begun the next line before the field was released.
            cx.effects.retain(|effect| text.is_empty() || !matches!(effect, Effect::LeaveLine));
            console.type_in(text);
            update_suggestions(console, history, cluster);
        }
        Edit::Walk(direction) if console.arrow_selects_suggestion(direction) => {
            console.offers.choose(direction)
        }
        Edit::Walk(direction) => console.recall(history, direction),
        Edit::Complete => complete(console, history, cluster, cx.effects),
        Edit::Take(index) => accept_suggestion(console, history, cluster, cx.effects, index),
        Edit::Close => console.offers = Suggestions::default(),
        Edit::Search => console.offers = Suggestions::of_history(&console.input, history),
        Edit::Draft(text) => {
            console.type_in(text);
            update_suggestions(console, history, cluster);
            go_to_command(role, cx);
        }
        Edit::Copy => copy(&mut run.commands, &run.timeline, cx),
        Edit::Clear => run.commands.clear_transcript(&run.timeline),
    }
}

/// Copies the transcript to the clipboard, under a line that names the rules that are off.
fn copy(commands: &mut Commands, timeline: &Timeline, cx: &mut Context) {
    commands.transcript.is_copied = true;
    let mark = words::modified(timeline.frame().cluster.rules).map(|mark| format!("# {mark}\n"));
    cx.effects.push(Effect::Copy(mark.unwrap_or_default() + &commands.transcript.to_text()));
}

/// Returns whether a line of the console can begin with these letters.
pub(crate) fn is_command_prefix(cluster: &Cluster, letters: &str) -> bool {
    let letters = letters.to_lowercase();
    let begins = |word: &str| word.to_lowercase().starts_with(&letters);
    let is_client = letters.strip_prefix('c').is_some_and(|number| number.parse::<u8>().is_ok());
    is_client
        || script::synonyms().any(begins)
        || page_commands::completions("", cluster).iter().any(|word| begins(word))
        || script::complete("", &KnownNames::of(cluster)).words.iter().any(|word| begins(word))
}

/// Recomputes the suggestions for the current input.
fn update_suggestions(console: &mut ConsoleState, history: &[String], cluster: &Cluster) {
    let line = &console.input;
    console.offers = if console.offers.of_history {
        Suggestions::of_history(line, history)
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

fn accept_suggestion(
    console: &mut ConsoleState,
    history: &[String],
    cluster: &Cluster,
    effects: &mut Vec<Effect>,
    index: usize,
) {
    if let Some(line) = console.offers.apply(&console.input, index) {
        let of_history = console.offers.of_history;
        console.type_in(line);
        console.offers = Suggestions::default();
        if !of_history {
            update_suggestions(console, history, cluster);
        }
    }
    effects.push(Effect::FocusCommand);
}

/// Completes the last word as far as it is unambiguous, or else selects the first suggestion.
fn complete(console: &mut ConsoleState, history: &[String], cluster: &Cluster, effects: &mut Vec<Effect>) {
    // The suggestions may be stale, because the run continues while the user types.
    if console.offers.chosen.is_none() {
        update_suggestions(console, history, cluster);
    }
    match (console.offers.chosen, console.offers.words.len()) {
        (Some(index), _) => accept_suggestion(console, history, cluster, effects, index),
        (None, 1) => accept_suggestion(console, history, cluster, effects, 0),
        (None, _) => match console.offers.extend_by_common_prefix(&console.input) {
            Some(longer) => {
                console.type_in(longer);
                update_suggestions(console, history, cluster);
            }
            None => console.offers.choose(Direction::Onward),
        },
    }
}
