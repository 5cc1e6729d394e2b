//! What a message log shows of each server's log, as a table. It has the marks of our own logs: a committed entry is filled,
//! and a stepped line bounds the committed entries.

use yew::prelude::*;

use super::ring::describe_role;
use super::{hue_of, short_name};
use crate::foreign::log::{Index, Log};
use crate::foreign::palette::Palette;
use crate::foreign::scene::{COLUMNS, Cell, Scene};

pub(super) fn view(log: &Log, scene: &Scene, palette: &Palette, turn: &Callback<Index>) -> Html {
    let indexes = (scene.first_index..scene.first_index + COLUMNS)
        .map(|index| html! { <th scope="col">{ index }</th> });
    html! {
        <section class="log-table" aria-label="Logs">
            <table>
                <thead><tr><th scope="col">{ "Index" }</th>{ for indexes }</tr></thead>
                <tbody>{ for (0..scene.servers.len()).map(|nth| row(log, scene, palette, nth)) }</tbody>
            </table>
            <p>
                <span><i class="entry committed">{ "t2" }</i>{ " committed" }</span>
                <span><i class="entry stored">{ "t2" }</i>{ " not yet" }</span>
                <span><i class="entry stored is-dim">{ "t2?" }</i>{ " may have it" }</span>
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

fn row(log: &Log, scene: &Scene, palette: &Palette, nth: usize) -> Html {
    let server = &scene.servers[nth];
    let above = &scene.servers[nth.saturating_sub(1)];
    let cell = |(column, cell): (usize, &Cell)| {
        let is_committed = scene.is_committed(server, column);
        let entry = |term| {
            classes!("entry", if is_committed { "committed" } else { "stored" }, hue_of(palette, term))
        };
        let (class, text) = match *cell {
            Cell::Held(term) => (entry(term), format!("t{term}")),
            Cell::Maybe(term) => (classes!(entry(term), "is-dim"), format!("t{term}?")),
            Cell::Unknown => (classes!(), "?".into()),
        };
        let disputed = (scene.disputed == Some((server.id, column))).then_some("disputed");
        let is_last = column + 1 == server.cells.len();
        let lines = classes!(
            is_committed.then_some("in-band"),
            (!is_last && is_committed != scene.is_committed(server, column + 1)).then_some("line-after"),
            (is_committed != scene.is_committed(above, column)).then_some("line-above"),
        );
        let label = is_committed.then(|| format!("{text}, committed"));
        html! { <td class={lines} aria-label={label}><i class={classes!(class, disputed)}>{ text }</i></td> }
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
