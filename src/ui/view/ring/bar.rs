//! The action bar under the ring. It replaces the inspector in the presenter view and in embeds, and has the
//! buttons for grouping servers.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Ends, Party, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::server::StateMark;
use crate::ui::state::msg;
use crate::ui::state::run::zone::Zone;
use crate::ui::view::ring::Props;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::scene::Scene;
use crate::words::language::phrase;

/// An action of one of the bar's controls.
#[derive(Clone, Debug, PartialEq)]
pub enum BarAction {
    /// Runs a statement.
    Say(Statement),
    Select(Selection),
    /// Starts or stops grouping servers for a partition.
    Part(bool),
}

/// Renders the bar.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn bar(scene: &Scene, props: &Props, groups: Option<&Groups>, action: &Callback<BarAction>) -> Html {
    let selection = props.selection;
    if let Some(groups) = groups {
        return html! { <div key="parting" class="stage-bar parting">{ partition_controls(groups, action) }</div> };
    }
    html! {
        if let Some(selected) = selection {
            <div key="deeds" class="stage-bar">
                { selection_buttons(scene, selection, action) }
                if matches!(selected, Selection::Client(_)) {
                    <button class="btn" onclick={props.deed.reform(|_| msg::UserAction::SetX)}>{ props.next_set.statement().to_string() }</button>
                }
            </div>
        }
    }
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

fn button(word: &str, can: bool, does: BarAction, action: &Callback<BarAction>) -> Html {
    let press = action.reform(move |_: MouseEvent| does.clone());
    html! { <button class="btn" disabled={!can} onclick={press}>{ word }</button> }
}

fn partition_controls(groups: &Groups, action: &Callback<BarAction>) -> Html {
    let partition = groups.statement();
    let can = partition.is_some();
    let does = partition.map_or(BarAction::Part(false), BarAction::Say);
    html! {
        <>
            <span class="quiet">{ phrase!("bar.groups").text() }</span>
            { button(phrase!("bar.cancel").text(), true, BarAction::Part(false), action) }
            <button class="btn primary" disabled={!can} title={phrase!("bar.partition.hint").text()} onclick={action.reform(move |_: MouseEvent| does.clone())}>
                { phrase!("bar.partition").text() }
            </button>
        </>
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

/// Renders a drop-down list of a server's links, which is easier to use than clicking a line.
fn link_select(scene: &Scene, id: ServerId, action: &Callback<BarAction>) -> Html {
    let ids: Vec<ServerId> = scene.server_ids().into_iter().filter(|other| *other != id).collect();
    let choices = ids.clone();
    let choose = action.reform(move |event: Event| {
        let select: web_sys::HtmlSelectElement = event.target_unchecked_into();
        let to = choices.get((select.selected_index() - 1).max(0) as usize).copied().unwrap_or(id);
        BarAction::Select(Selection::Link(Ends { from: id.into(), to: to.into(), both: true }))
    });
    html! {
        <select class="btn" aria-label={phrase!("bar.link_of", s = id).to_string()} onchange={choose}>
            <option key="none" selected=true>{ phrase!("bar.link_to").text() }</option>
            { for ids.iter().map(|other| html! { <option key={other.to_string()}>{ other.to_string() }</option> }) }
        </select>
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

fn client_buttons(scene: &Scene, id: ClientId, action: &Callback<BarAction>) -> Html {
    let Some(mark) = scene.clients.iter().find(|mark| mark.id == id) else { return missing_selection() };
    html! {
        <>
            <b>{ id.to_string() }</b>
            { button(phrase!("bar.ask_next").text(), mark.open, BarAction::Say(Statement::Timeout(id.into())), action) }
        </>
    }
}

fn missing_selection() -> Html {
    html! { <span class="quiet">{ phrase!("bar.gone").text() }</span> }
}
