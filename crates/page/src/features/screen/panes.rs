//! Opens and closes the History, the clients' chart, and the tools that have a button in the time bar.

use crate::base::selection::Selection;
use crate::features::screen;
use crate::model::layout::Tool;
use crate::model::panes::Pane;
use crate::model::screen::Screen;
use crate::model::surface::Surface;

pub fn toggle(screen: &mut Screen, surface: &Surface, selection: &mut Option<Selection>, pane: Pane) {
    match pane.tool() {
        // A small screen shows the list of events in the picture's place, so the list must close for the picture to appear.
        None if surface.is_small && screen.tool() == Some(Tool::Events) => {
            screen.close_tool();
            screen.open.set(pane, true);
        }
        None => screen.open.set(pane, !screen.open.has(pane)),
        Some(tool) if screen.tool() == Some(tool) => screen::close_tool(screen, selection),
        Some(tool) => screen.open_tool(tool),
    }
}
