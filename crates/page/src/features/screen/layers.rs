//! The one ordered list of what is open. Back, Escape and the clicker each go to the first layer that takes them.

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::lessons::state::LessonAction;
use crate::features::screen::{close_menu, close_tool};
use crate::model::action::{Action, PageAction, TimeAction, ToolAction};
use crate::model::context::{Context, Request};
use crate::model::layout::{Narrator, Tool};
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::press::Focus;

/// Something that is open over the activity, and closes without ending the activity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The presenter's black screen.
    Blank,
    Comparison,
    Dialog,
    /// Servers are being put into groups, for a partition.
    Grouping,
    /// The menu of a server, a link, a message or a client.
    Menu,
    Tool,
    /// A lesson's explanation of a term or a misconception.
    Aside,
    Selection,
    /// The History or the clients' chart, in the ring's place.
    Picture,
    Presenter,
}

/// All layers, from the top down.
const ORDER: [Layer; 10] = [
    Layer::Blank,
    Layer::Comparison,
    Layer::Dialog,
    Layer::Grouping,
    Layer::Menu,
    Layer::Tool,
    Layer::Aside,
    Layer::Selection,
    Layer::Picture,
    Layer::Presenter,
];

impl Layer {
    fn is_open(self, page: &Page) -> bool {
        let screen = page.screen;
        match self {
            Layer::Blank => screen.is_blank,
            Layer::Comparison => page.comparison_shown().is_some(),
            Layer::Dialog => screen.overlay().is_some() && page.comparison_shown().is_none(),
            Layer::Grouping => screen.parting,
            Layer::Menu => page.has_menu(),
            Layer::Tool => screen.tool().is_some() && !page.shows_puzzles(),
            Layer::Aside => screen.aside.is_some() && page.lesson().is_some(),
            Layer::Selection => page.run().is_some_and(|run| run.selection.is_some()),
            Layer::Picture => screen.open.picture().is_some(),
            Layer::Presenter => page.surface.is_presenting && !page.surface.keeps_layout(),
        }
    }

    /// Returns whether the layer is a *cover*, which has an entry in the browser's history, so that Back closes it.
    fn is_cover(self, page: &Page) -> bool {
        let hides_ring = page.surface.is_small;
        match self {
            Layer::Dialog => true,
            Layer::Comparison => !page.lecture.is_at_comparison(),
            Layer::Menu | Layer::Tool => hides_ring,
            // A lesson chooses its own picture.
            Layer::Picture => hides_ring && page.screen.lesson_view.is_none(),
            // From a later place, Back first returns to this one.
            Layer::Presenter => page.visit.presented_from == Some(page.visit.place()),
            Layer::Blank | Layer::Grouping | Layer::Aside | Layer::Selection => false,
        }
    }

    /// Returns what Escape does to the layer; `None` if Escape leaves it open.
    fn find_escape(self) -> Option<Action> {
        match self {
            Layer::Blank
            | Layer::Comparison
            | Layer::Dialog
            | Layer::Grouping
            | Layer::Menu
            | Layer::Selection => Some(Action::Escape),
            Layer::Tool => Some(Action::Tool(ToolAction::Close)),
            Layer::Aside => Some(Action::Lesson(LessonAction::CloseAside)),
            Layer::Picture => None,
            Layer::Presenter => Some(Action::Page(PageAction::Present)),
        }
    }

    fn takes_clicker(self, page: &Page, direction: Direction) -> bool {
        match self {
            Layer::Blank | Layer::Comparison => true,
            Layer::Tool => steps_through_inside(page, direction),
            Layer::Dialog
            | Layer::Grouping
            | Layer::Menu
            | Layer::Aside
            | Layer::Selection
            | Layer::Picture
            | Layer::Presenter => false,
        }
    }

    pub(crate) fn close(self, selection: &mut Option<Selection>, cx: &mut Context) {
        match self {
            Layer::Blank => cx.screen.is_blank = false,
            Layer::Comparison | Layer::Dialog => cx.screen.dialog = None,
            Layer::Grouping => cx.screen.parting = false,
            Layer::Menu | Layer::Selection => close_menu(cx.screen, selection),
            Layer::Tool => close_tool(cx.screen, selection),
            Layer::Aside => cx.request(Request::Act(LessonAction::CloseAside.into())),
            Layer::Picture => cx.screen.open.set_picture(None),
            Layer::Presenter => {
                cx.screen.is_blank = false;
                cx.request(Request::Act(PageAction::Present.into()));
            }
        }
    }
}

/// Returns the open layers, from the top down.
pub(crate) fn list_open(page: &Page) -> impl Iterator<Item = Layer> {
    ORDER.into_iter().filter(|layer| layer.is_open(page))
}

/// Returns the open layers that Back closes, from the top down.
pub(crate) fn list_covers(page: &Page) -> impl Iterator<Item = Layer> {
    list_open(page).filter(|layer| layer.is_cover(page))
}

/// Returns the layer that takes a press of the clicker; `None` if the activity does.
pub(crate) fn find_for_clicker(page: &Page, direction: Direction) -> Option<Layer> {
    list_open(page).find(|layer| layer.takes_clicker(page, direction))
}

/// Returns whether the clicker steps through the decisions in *Inside*. A lesson, a story or an article keeps the clicker,
/// unless the class has something to guess.
fn steps_through_inside(page: &Page, direction: Direction) -> bool {
    let Some(run) = page.run() else { return false };
    let is_narrated = !matches!(page.layout().narrator, None | Some(Narrator::Card));
    let is_free = !is_narrated && !page.surface.passes_on_input();
    is_free && run.close_up().is_some()
        || run.inside.has_more_to_guess(&run.timeline, run.selection, direction)
}

/// Returns what a press of Escape does: it stops a long wait, leaves a field, or closes one layer. It never leaves a
/// lesson, because that would lose work.
pub(crate) fn message_for_escape(page: &Page, focus: Focus) -> Action {
    let is_typing = focus == Focus::Text || page.run().is_some_and(|run| run.commands.mistake().is_some());
    if page.run().is_some_and(|run| run.timeline.skip().is_some()) {
        Action::Time(TimeAction::StopSkip)
    } else if page.run().is_some_and(|run| run.timeline.is_seeking_far()) && page.screen.overlay().is_none() {
        Action::Time(TimeAction::PlayOrPause)
    } else if is_typing {
        Action::Escape
    } else {
        list_open(page).find_map(Layer::find_escape).unwrap_or(Action::Escape)
    }
}

/// Returns whether Escape is for the article, because the embed has nothing to close.
pub(crate) fn passes_on_escape(page: &Page) -> bool {
    page.surface.passes_on_input() && list_open(page).all(|layer| layer.find_escape().is_none())
}

/// Closes the top layer if it lies over the command field. Otherwise leaves that field, and clears the selection.
pub(crate) fn escape(top: Option<Layer>, selection: &mut Option<Selection>, cx: &mut Context) {
    if let Some(layer @ (Layer::Comparison | Layer::Dialog | Layer::Grouping)) = top {
        return layer.close(selection, cx);
    }
    cx.screen.close_if_open(Tool::Why);
    close_menu(cx.screen, selection);
    cx.effects.push(Effect::LeaveLine);
}
