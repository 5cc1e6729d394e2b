//! The buttons for the selected item, chosen from a scene alone. The page uses `action_list` instead, which needs the
//! whole cluster.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::packet::MessageId;
use crate::sim::statement::{Ends, Party, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::server::StateMark;
use crate::ui::legacy::context_menu::menu_with;
use crate::ui::state::run::zone::Zone;
use crate::ui::view::ring::bar::{BarAction, button, client_buttons, link_select, missing_selection};
use crate::ui::view::ring::scene::Scene;
use crate::words::language::phrase;

/// Draws the context menu at a point. It needs the stylesheet `styles/legacy.css`.
pub fn menu(
    at: Point,
    size: Size,
    scene: &Scene,
    selection: Option<Selection>,
    action: &Callback<BarAction>,
    close: Callback<()>,
) -> Html {
    menu_with(at, size, action, close, |action| selection_buttons(scene, selection, action))
}

/// Renders the buttons for the selected item.
pub fn selection_buttons(scene: &Scene, selection: Option<Selection>, action: &Callback<BarAction>) -> Html {
    match selection {
        Some(Selection::Server(id) | Selection::Entry(id, _)) => server_buttons(scene, id, action),
        Some(Selection::Link(ends)) => link_buttons(scene, ends, action),
        Some(Selection::Message(id)) => message_buttons(scene, id, action),
        Some(Selection::Client(id)) => client_buttons(scene, id, action),
        Some(Selection::Event(_)) | None => Html::default(),
    }
}

fn server_buttons(scene: &Scene, id: ServerId, action: &Callback<BarAction>) -> Html {
    let Some(mark) = scene.servers.iter().find(|mark| mark.id == id) else { return missing_selection() };
    let statement_button = |word, can, statement| button(word, can, BarAction::Say(statement), action);
    let runs = mark.state == StateMark::Running;
    let others = scene.server_ids().into_iter().filter(|other| *other != id).collect();
    let up_or_down = match mark.state {
        StateMark::Crashed => statement_button(phrase!("menu.start").text(), true, Statement::Start(id)),
        _ => statement_button(phrase!("menu.crash").text(), true, Statement::Kill(id)),
    };
    html! {
        <>
            <b>{ id.to_string() }</b>
            { up_or_down }
            { statement_button(phrase!("bar.time_out").text(), runs && mark.role_name() != "leader", Statement::Timeout(id.into())) }
            { if mark.state == StateMark::Paused { statement_button(phrase!("menu.resume").text(), true, Statement::Resume(id)) } else { statement_button(phrase!("menu.pause").text(), runs, Statement::Pause(id)) } }
            { statement_button(phrase!("bar.wipe").text(), mark.state == StateMark::Crashed, Statement::Wipe(id)) }
            { statement_button(phrase!("bar.isolate").text(), true, Statement::Partition(vec![vec![id], others])) }
            { link_select(scene, id, action) }
        </>
    }
}

fn link_buttons(scene: &Scene, ends: Ends, action: &Callback<BarAction>) -> Html {
    let (a, b) = (ends.from, ends.to);
    let cut = |from: Party, to: Party| {
        scene
            .links
            .iter()
            .any(|mark| (mark.ends == (from, to) && mark.cut.0) || (mark.ends == (to, from) && mark.cut.1))
    };
    let cuts = |from, to, both| BarAction::Say(Statement::Cut(Ends { from, to, both }));
    let (there, back) = (cut(a, b), cut(b, a));
    html! {
        <>
            <b>{ format!("{a} – {b}") }</b>
            { button(phrase!("menu.cut").text(), !there || !back, cuts(a, b, true), action) }
            { button(&phrase!("bar.cut", from = a, to = b).to_string(), !there, cuts(a, b, false), action) }
            { button(&phrase!("bar.cut", from = b, to = a).to_string(), !back, cuts(b, a, false), action) }
            { button(phrase!("bar.heal").text(), there || back, BarAction::Say(Statement::Heal(Some(Ends { both: true, ..ends }))), action) }
        </>
    }
}

fn message_buttons(scene: &Scene, id: MessageId, action: &Callback<BarAction>) -> Html {
    let Some(mark) = scene.flights.iter().find(|mark| mark.packet.id == id) else {
        return missing_selection();
    };
    let statement_button = |word, zone: Zone| {
        button(word, true, BarAction::Say(zone.statement(&mark.packet, mark.held)), action)
    };
    html! {
        <>
            <b>{ mark.packet.kind() }</b>
            { for Zone::ALL.into_iter().map(|zone| statement_button(zone.word(mark.held), zone)) }
        </>
    }
}
