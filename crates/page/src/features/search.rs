//! The command palette, which finds any action by a few letters.

pub mod action;
pub mod files;
pub mod fuzzy;
mod glossary;
pub mod items;
pub mod links;
mod places;
mod schedule;
pub mod starting_points;
pub mod state;
mod typed_line;

use std::rc::Rc;

pub use crate::features::search::state::Item;
use crate::model::activity::Activity;
use crate::model::context::Context;

use crate::base::direction::Direction;
use crate::features::search::action::PaletteAction;
use crate::features::search::state::Palette;
use crate::model::action::{Action, PageAction, ToolAction};
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::screen::Dialog;

const MAX_RESULTS: usize = 60;

impl Palette {
    /// Creates a palette with the actions that the page offers now.
    pub fn of(page: &Page, query: &str) -> Palette {
        let mut palette = Palette { all: items::all(page), ..Palette::default() };
        palette.set_query(query.into(), typed_line::item(page, query));
        palette
    }

    /// Lists the matches of a query. `command` is the item that runs the query itself, if there is one.
    fn set_query(&mut self, query: String, command: Option<Item>) {
        let mut fitting = fuzzy::matching(&query, &self.all, |item| (&item.name, &item.hint));
        if fitting.is_empty() && command.is_none() && places::items(&query).is_empty() {
            fitting = fuzzy::matching_some_words(&query, &self.all, |item| (&item.name, &item.hint));
            // A query that matches only in part is probably a question, so list the glossary's entries first.
            fitting.sort_by_key(|item| !matches!(item.does, Action::Page(PageAction::Define(_))));
        }
        if let Some(command) = &command {
            let is_second = fitting.first().is_some_and(|best| typed_line::yields_to(best, &query));
            fitting.insert(usize::from(is_second), command);
        }
        let places = places::items(&query).into_iter();
        self.shown = places.chain(fitting.into_iter().cloned()).take(MAX_RESULTS).collect();
        self.chosen = 0;
        self.query = query;
    }

    fn choose(&mut self, direction: Direction) {
        let count = self.shown.len().max(1);
        self.chosen = match direction {
            Direction::Onward => (self.chosen + 1) % count,
            Direction::Back => (self.chosen + count - 1) % count,
        };
    }
}

/// Returns the name of the best match for `typed`, ignoring hints.
pub(crate) fn best_match(page: &Page, typed: &str) -> Option<String> {
    let all = items::all(page);
    let found = fuzzy::matching(typed, &all, |item| (&item.name, ""));
    found.first().map(|item| item.name.clone())
}

/// The chosen action, which runs after the palette closes.
pub struct ChosenAction {
    pub msg: Action,
    /// Where to move the focus, or `None` to restore it.
    pub focus: Option<Effect>,
}

/// Applies input to the palette. Returns the chosen action, if there is one.
pub(crate) fn apply_input(
    activity: &Activity,
    cx: &mut Context,
    change: PaletteAction,
) -> Option<ChosenAction> {
    match change {
        PaletteAction::Query(query) => {
            let command = typed_line::item(&cx.page_of(activity), &query);
            Rc::make_mut(&mut cx.screen.palette).set_query(query, command);
        }
        PaletteAction::Choose(direction) => Rc::make_mut(&mut cx.screen.palette).choose(direction),
        PaletteAction::Take(index) => {
            let palette = &cx.screen.palette;
            let index = index.unwrap_or(palette.chosen);
            let item = palette.shown.get(index).cloned()?;
            if !matches!(item.does, Action::Palette(_)) {
                cx.screen.dialog = None;
            }
            // Move the focus into a panel that was opened from the keyboard.
            let focus = match item.does {
                Action::Tool(ToolAction::OpenSection(_))
                | Action::Show(Dialog::Branches | Dialog::NewRun | Dialog::Health) => Some(Effect::FocusRail),
                _ => None,
            };
            return Some(ChosenAction { msg: item.does, focus });
        }
    }
    None
}

/// Rebuilds the open palette's items, keeping its query.
pub(crate) fn rebuild(activity: &Activity, cx: &mut Context) {
    if cx.screen.dialog == Some(Dialog::Palette) {
        cx.screen.palette = Rc::new(Palette::of(&cx.page_of(activity), cx.screen.palette.query()));
    }
}
