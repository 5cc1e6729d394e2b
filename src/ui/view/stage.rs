//! The parts of the stage around the ring: the command field, the log, the data, the seat and the menus.

pub(crate) mod data;
pub(crate) mod field;
pub(crate) mod log;
pub(crate) mod members;

use yew::prelude::*;

use crate::ui::draw::measure::use_size;
use crate::ui::state::msg::Msg;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::button;

/// Measures an element that the stylesheet sizes. Both lengths are zero until it is drawn.
#[hook]
fn use_measure() -> (NodeRef, (f64, f64)) {
    let size = use_state_eq(|| (0.0, 0.0));
    let measured = size.setter();
    (use_size(Callback::from(move |size| measured.set(size))), *size)
}

/// Returns how many times `part` fits into `whole`, or `otherwise` before they are measured.
fn count_fitting(whole: f64, part: f64, otherwise: usize) -> usize {
    if part > 0.0 { (whole / part + 0.01) as usize } else { otherwise }
}

/// Draws a button that runs a command.
fn command_button(command: &str, send: &Callback<Msg>) -> Html {
    button("offer", command, Msg::Stage(StageMsg::Run(command.into())), send)
}
