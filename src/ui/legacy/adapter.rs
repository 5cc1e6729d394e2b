//! The entry points through which programs of earlier releases create and update the model.
//!
//! Those programs may change public fields that describe the layout or the open lesson, and they expect the address as a
//! side effect. The functions here translate both ways, around the functions that the page calls.

use crate::ui::state::model::activity::{Activity, HistoryChange, Move};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::lesson::effects::LessonEffect;
use crate::ui::state::model::msg::{Msg, SideEffect};
use crate::ui::state::model::panes::{Pane, Panes};
use crate::ui::state::model::runs::Runs;
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::model::{Model, StartupInput};
use crate::ui::state::run::storage::is_seen;
use crate::ui::state::shell::update::apply;
use crate::ui::state::shell::visit::address;
use crate::ui::state::tools::screen::Rail;
use crate::ui::state::tools::screen::panes::{self, open_rail};

impl Model {
    /// Creates the model. It opens the run in the URL or the last saved one, or else a new cluster of five
    /// servers.
    pub fn new(remembered: StartupInput) -> Model {
        let mut model = Model::start(remembered, None, None);
        write_fields(&mut model);
        model
    }
}

impl Runs {
    /// Returns the name to save under, given the text `stored` under the current name. If another tab wrote
    /// that text, this is a new name.
    pub fn place(&self, stored: Option<&str>) -> String {
        match stored {
            Some(text) if !is_seen(self.seen.get(), text) => self.unique_name(&self.name),
            _ => self.name.clone(),
        }
    }
}

/// Applies a message and returns whether to re-render. If only time has passed, animations move without a
/// render.
pub fn update(model: &mut Model, msg: Msg) -> bool {
    read_fields(model);
    let msg = match msg {
        Msg::Linked(fragment) | Msg::Stage(StageMsg::Arrive(fragment, _)) => {
            let entry = address::guess_entry(model, &fragment);
            Msg::Stage(StageMsg::Arrive(fragment, entry))
        }
        msg => msg,
    };
    let needs_render = apply(model, msg);
    write_fields(model);
    needs_render
}

/// Adopts what the program has changed since [`write_fields`]. Of several panes that it has opened, the first one opens.
fn read_fields(model: &mut Model) {
    let has_lesson = model.learning.link.is_some();
    if has_lesson != (model.activity() == Activity::Course) {
        model.go(Move::Become(if has_lesson { Activity::Course } else { Activity::FreePlay }));
    }
    let (rail, before) = model.screen.mirrored;
    let open = model.screen.open;
    let is_new = |pane: &Pane| !before.has(*pane) || *pane == Pane::Console && rail != model.screen.rail;
    match open.iter().filter(is_new).find_map(Pane::tool) {
        Some(Tool::Commands) => open_rail(model, model.screen.rail),
        Some(tool) => model.screen.open_tool(tool),
        None if before.iter().any(|pane| pane != Pane::History && !open.has(pane)) => {
            model.screen.close_tool()
        }
        None => {}
    }
}

/// Describes the open tool in the public fields, and the address in side effects.
fn write_fields(model: &mut Model) {
    let mut open = Panes::default();
    open.set(Pane::History, model.screen.open.has(Pane::History));
    let mut tab: Option<Rail> = None;
    if let Some((pane, rail)) = panes::find_open(model) {
        open.set(pane, true);
        tab = rail;
    }
    model.screen.panel = panes::find_panel(model);
    model.screen.rail = tab.unwrap_or(model.screen.rail);
    model.screen.open = open;
    model.screen.mirrored = (model.screen.rail, open);
    for change in model.visit.take_history_changes() {
        model.errands.extend(match change {
            HistoryChange::Push(_, Some(address)) if address.is_empty() => {
                Some(SideEffect::PushAddress("#".into()))
            }
            HistoryChange::Push(_, address) => address.map(SideEffect::PushAddress),
            HistoryChange::Replace(_, address) => {
                address.map(|it| SideEffect::Learn(LessonEffect::Address(it)))
            }
            HistoryChange::SkipBack | HistoryChange::SkipForward => None,
        });
    }
}
