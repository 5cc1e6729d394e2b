//! Translates between tools and the panes, tabs and panels that public messages, fields and stored settings name.

use crate::ui::base::selection::Selection;
use crate::ui::state::activities::lesson::{self, LessonMsg};
use crate::ui::state::model::Model;
use crate::ui::state::model::layout::{Section, Shelf, Tool};
use crate::ui::state::model::panes::Pane;
use crate::ui::state::model::screen::Screen;
use crate::ui::state::tools::screen::{self, Panel, Rail};

pub(crate) fn toggle(screen: &mut Screen, selection: &mut Option<Selection>, pane: Pane) {
    match pane.tool() {
        // A small screen shows the list of events in the History's place, so the list must close for the History to appear.
        None if pane == Pane::History && screen.is_small && screen.tool() == Some(Tool::Events) => {
            screen.close_tool();
            screen.open.set(pane, true);
        }
        None => screen.open.set(pane, !screen.open.has(pane)),
        Some(tool) if screen.tool() == Some(tool) => screen::close_tool(screen, selection),
        Some(tool) => screen.open_tool(tool),
    }
}

/// Closes a pane. The console's pane includes the lesson.
pub(crate) fn close(model: &mut Model, pane: Pane) {
    if pane == Pane::Console {
        lesson::update(model, LessonMsg::Leave);
        model.screen.dialog = None;
    }
    if pane == Pane::History {
        model.screen.open.set(pane, false);
    } else if find_open(model).is_some_and(|(open, _)| open == pane) {
        screen::close_tool(&mut model.screen, &mut model.selection);
    }
}

pub(crate) fn open_rail(model: &mut Model, rail: Rail) {
    let screen = &mut model.screen;
    match rail {
        Rail::Learn if model.learning.link.is_some() => screen.close_tool(),
        Rail::Learn => lesson::update(model, LessonMsg::Show),
        Rail::Console => screen.open_tool(Tool::Commands),
        Rail::Events => screen.open_tool(Tool::Events),
        Rail::Faults => screen.open_section(Section::Faults),
        Rail::Settings => screen.open_section(Section::AllSettings),
        Rail::Figures => screen.open_tool(Tool::Figures),
        Rail::Rules => screen.open_tool(Tool::Rules),
        Rail::Clients => screen.open_section(Section::Clients),
    }
}

pub(crate) fn open_panel(model: &mut Model, panel: Panel) {
    match panel {
        Panel::Logs | Panel::History => {
            model.screen.close_tool();
            model.screen.open.set(Pane::History, panel == Panel::History);
        }
        Panel::Server => model.screen.open_tool(Tool::Inside),
        Panel::Legend => model.screen.open_tool(Tool::Legend),
        Panel::Rail if model.screen.rail == Rail::Learn => open_rail(model, Rail::Console),
        Panel::Rail => open_rail(model, model.screen.rail),
        Panel::Learn => open_rail(model, Rail::Learn),
    }
}

/// Returns the panel that corresponds to the open tool, lesson or picture.
pub(crate) fn find_panel(model: &Model) -> Panel {
    match find_open(model) {
        Some((_, Some(Rail::Learn))) => Panel::Learn,
        Some((pane, _)) => Panel::of(pane),
        None if model.shows_history() => Panel::History,
        None => Panel::Logs,
    }
}

/// Returns the pane that corresponds to the open tool or lesson, and the pane's tab if it has tabs.
pub(crate) fn find_open(model: &Model) -> Option<(Pane, Option<Rail>)> {
    let screen = &model.screen;
    let rail = match screen.tool() {
        _ if matches!(
            screen.shelf(),
            Some(Shelf::Lessons | Shelf::Challenges | Shelf::Practice | Shelf::Teaching)
        ) =>
        {
            Rail::Learn
        }
        Some(Tool::Inside | Tool::Why) => return Some((Pane::Inspector, None)),
        Some(Tool::Legend) => return Some((Pane::Legend, None)),
        Some(Tool::Commands) => Rail::Console,
        Some(Tool::Events) if screen.section() == Some(Section::Clients) => Rail::Clients,
        Some(Tool::Events) => Rail::Events,
        Some(Tool::Settings) if screen.section() == Some(Section::Faults) => Rail::Faults,
        Some(Tool::Settings) => Rail::Settings,
        Some(Tool::Rules) => Rail::Rules,
        Some(Tool::Figures) => Rail::Figures,
        Some(Tool::Branches | Tool::Editor | Tool::Data) | None => {
            model.learning.link.as_ref().and(Some(Rail::Learn))?
        }
    };
    Some((Pane::Console, Some(rail)))
}
