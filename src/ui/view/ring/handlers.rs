//! Click and key handlers of the stage.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::server::StateMark;
use crate::ui::state::features::stage::zone::Zone;
use crate::ui::view::ring::Props;
use crate::ui::view::ring::bar::BarAction;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::touch::message_under;

/// Handles a click: selects, or moves a server to the next group.
pub(crate) fn on_click(props: &Props, groups: &UseStateHandle<Option<Groups>>) -> Callback<Selection> {
    let (select, groups) = (props.select.clone(), groups.clone());
    Callback::from(move |pressed| match (pressed, &*groups) {
        (Selection::Server(id), Some(now)) => {
            let mut next = now.clone();
            next.cycle(id);
            groups.set(Some(next));
        }
        _ => select.emit(Some(pressed)),
    })
}

/// Handles a double click: crashes or restarts a server.
pub(crate) fn on_double_click(props: &Props, scene: &Rc<Scene>) -> Callback<ServerId> {
    let (run_statement, scene, parting) = (props.say.clone(), scene.clone(), props.parting);
    Callback::from(move |id| {
        let mark = scene.servers.iter().find(|mark| mark.id == id).filter(|_| !parting);
        if let Some(mark) = mark {
            let crashed = mark.state == StateMark::Crashed;
            run_statement.emit(if crashed { Statement::Start(id) } else { Statement::Kill(id) });
        }
    })
}

/// Handles the keys for the focused message, and G, which applies the partition being edited.
pub(crate) fn on_key_down(props: &Props, groups: Option<&Groups>) -> Callback<KeyboardEvent> {
    let (select, run_statement, frame) = (props.select.clone(), props.say.clone(), props.frame.clone());
    let (on_action, partition) = (bar_action(props), groups.and_then(Groups::statement));
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        if let (Some(partition), "g" | "G") = (&partition, &*event.key()) {
            on_action.emit(BarAction::Say(partition.clone()));
            event.prevent_default();
            return event.stop_propagation();
        }
        let Some(id) = message_under(&event) else { return };
        let zone = match &*event.key() {
            "Enter" | " " => None,
            "Delete" | "Backspace" => Some(Zone::Drop),
            "c" | "C" => Some(Zone::Copy),
            "e" | "E" => Some(Zone::Delay),
            "k" | "K" => Some(Zone::Hold),
            "r" | "R" => Some(Zone::Deliver),
            _ => return,
        };
        match zone {
            None => select.emit(Some(Selection::Message(id))),
            Some(zone) => {
                let flight = frame.cluster.network.in_flight.get(&id);
                flight
                    .into_iter()
                    .for_each(|flight| run_statement.emit(zone.statement(&flight.packet, flight.held)));
            }
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Handles the buttons of the stage bar.
pub(crate) fn bar_action(props: &Props) -> Callback<BarAction> {
    let (select, run_statement, part) = (props.select.clone(), props.say.clone(), props.part.clone());
    let parting = props.parting;
    Callback::from(move |action| match action {
        BarAction::Select(selection) => select.emit(Some(selection)),
        BarAction::Part(on) => part.emit(on),
        BarAction::Say(statement) => {
            run_statement.emit(statement);
            if parting {
                part.emit(false);
            }
        }
    })
}
