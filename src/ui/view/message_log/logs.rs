//! What a message log shows of each server's log, as a table.

use yew::prelude::*;

use super::ring::describe_role;
use super::{hue_of, short_name};
use crate::foreign::log::{Index, Log};
use crate::foreign::palette::Palette;
use crate::foreign::scene::{COLUMNS, Cell, Scene, ServerScene};

pub(super) fn view(log: &Log, scene: &Scene, palette: &Palette, turn: &Callback<Index>) -> Html {
    let indexes = (scene.first_index..scene.first_index + COLUMNS)
        .map(|index| html! { <th scope="col">{ index }</th> });
    html! {
        <section class="log-table" aria-label="Logs">
            <table>
                <thead><tr><th scope="col">{ "Index" }</th>{ for indexes }</tr></thead>
                <tbody>{ for scene.servers.iter().map(|server| row(log, scene, palette, server)) }</tbody>
            </table>
            <p>
                <span><i class="held">{ "t2" }</i>{ " surely has an entry of term 2" }</span>
                <span><i class="maybe">{ "t2?" }</i>{ " may have it" }</span>
                <span><i>{ "?" }</i>{ " unknown" }</span>
                if scene.disputed.is_some() {
                    <span><i class="disputed">{ "\u{a0}" }</i>{ " the entry in question, as known until this line" }</span>
                }
                <button class="btn small" disabled={!scene.has_earlier} onclick={turn.reform(|_| -1)}>{ "Earlier" }</button>
                <button class="btn small" onclick={turn.reform(|_| 1)}>{ "Later" }</button>
            </p>
        </section>
    }
}

fn row(log: &Log, scene: &Scene, palette: &Palette, server: &ServerScene) -> Html {
    let cell = |(column, cell): (usize, &Cell)| {
        let (class, text) = match *cell {
            Cell::Held(term) => (classes!("held", hue_of(palette, term)), format!("t{term}")),
            Cell::Maybe(term) => (classes!("maybe", hue_of(palette, term)), format!("t{term}?")),
            Cell::Unknown => (classes!(), "?".into()),
        };
        let disputed = (scene.disputed == Some((server.id, column))).then_some("disputed");
        html! { <td><i class={classes!(class, disputed)}>{ text }</i></td> }
    };
    let name = |id| if id == server.id { "itself".into() } else { short_name(log, id) };
    let vote = server.vote.map(|vote| format!("voted for {}", name(vote)));
    let detail = server.commit.map(|commit| format!("commit {commit}")).or(vote);
    let term = server.term.map_or("term unknown".into(), |term| format!("term {term} or higher"));
    html! {
        <tr>
            <th scope="row">
                <b data-of={log.servers[server.id].clone()}>{ &log.servers[server.id] }</b>
                <span class="out-of-sight">{ format!(", {}, {term},", describe_role(scene, server)) }</span>
                <small>{ detail.unwrap_or_default() }</small>
            </th>
            { for server.cells.iter().enumerate().map(cell) }
        </tr>
    }
}
