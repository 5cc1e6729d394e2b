//! The search's item that runs the query, if the query is a valid command.

use crate::features::commands::action::Command;
use crate::features::commands::console::command::{self, page_commands};
use crate::features::search::fuzzy;
use crate::features::search::state::Item;
use crate::model::action::Action;
use crate::model::page::Page;
use crate::recording::link::locks::Lock;
use crate::script::paste;
use crate::store::shown;
use crate::words::language::phrase;

/// Returns the item that runs `query` as the command field would; `None` if the field would refuse it.
pub(super) fn item(page: &Page, query: &str) -> Option<Item> {
    let query = query.trim();
    if query.is_empty() || page.visitor.locks.has(Lock::Console) {
        return None;
    }
    let cluster = &page.run()?.timeline.frame().cluster;
    let is_valid = |text: &str| match page_commands::check(text) {
        // `why` takes any words, but such a query is a question for the glossary.
        Some(checked) => checked.is_ok() && !text.to_lowercase().starts_with("why"),
        None => {
            command::parse(cluster, text).is_ok_and(|it| !it.is_empty()) && page.policy().allows_script(text)
        }
    };
    let lines = paste::read(query).ok()?.lines;
    let action = Action::Command(Command::Typed(query.into()));
    let can_run =
        !lines.is_empty() && lines.iter().all(|line| is_valid(&line.text)) && page.policy().allows(&action);
    let name = phrase!("palette.run", line = shown::line(query)).to_string();
    can_run.then(|| Item::new(phrase!("message.group_command").text(), name, "", action))
}

/// Returns whether the best match is likelier to be meant than the command. *Write the rule* is also a valid write.
pub(super) fn yields_to(best: &Item, query: &str) -> bool {
    let Some((first, _)) = query.trim().split_once(' ') else { return true };
    let is_in_capitals = !first.contains(char::is_lowercase);
    // A template would throw away the arguments that were typed.
    let is_template = matches!(best.does, Action::Edit(_));
    !is_in_capitals && !is_template && fuzzy::is_named_by(query, &best.name)
}
