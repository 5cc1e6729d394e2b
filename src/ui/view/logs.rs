//! The logs: a table with one row for each server and one column for each index.
//!
//! How far an entry has come is its pattern, so `commitIndex` and `lastApplied` need no marks of their
//! own: they are where the pattern changes.

pub(crate) mod row;

use std::iter::once;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::follow::{Axis, use_follow};
use crate::ui::state::msg::Msg;
use crate::ui::state::picture::cells::{Columns, Row, Sight, Table};
use crate::ui::view::header::modified_tag;
use crate::ui::view::logs::row::LogRow;
use crate::words;

/// What to try first, where the console is not in sight.
const TIPS: &str = "Try: SET x 1 · crash the leader · draw across links";

/// What the logs show.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The moment.
    pub moment: Moment,
    /// What is selected.
    pub selection: Option<Selection>,
    /// Whether nobody said anything yet.
    #[prop_or_default]
    pub fresh: bool,
    /// Whether to use everyday words, and Raft's only where they help.
    #[prop_or_default]
    pub plain: bool,
    /// Whether a lesson's question is open, so that no verdict may give the answer away.
    #[prop_or_default]
    pub quiz: bool,
    /// Where messages go.
    pub send: Callback<Msg>,
}

/// The log table.
#[component]
pub fn Logs(props: &Props) -> Html {
    let cluster = &props.moment.cluster;
    let sight = use_state_eq(|| Sight::end(24));
    let table = Table::seen(cluster, *sight);
    let sees = sight.setter();
    let looked = Callback::from(move |(scrolled, at_end)| sees.set(in_sight(&scrolled, at_end)));
    let follow = use_follow(Axis::Right, (table.columns, table.end), looked);
    let (head, foot) = (heading(&table, sight.width), if table.is_empty() { no_entries() } else { legend() });
    html! {
        <section class={classes!("logs", (table.rows.len() > 5).then_some("many"), (table.rows.len() > 7).then_some("crowd"))} aria-label="Logs">
            <div class="log-scroll" ref={follow.node} onscroll={follow.onscroll} tabindex="0" role="group" aria-label="Log table, scrolls">
                <table>
                    <thead>{ head }</thead>
                    <tbody onclick={choose(&props.send)}>{ for table.rows.into_iter().map(|row| log_row(props, table.columns, row)) }</tbody>
                </table>
            </div>
            { foot }
            <p class="tips">{ if props.fresh { TIPS } else { "" } }</p>
        </section>
    }
}

/// The columns that are seen, and a few on either side: while one scrolls there is always something.
fn in_sight(scrolled: &Element, at_end: bool) -> Sight {
    let column = scrolled.query_selector("thead [scope=col]").ok().flatten();
    let width = column.map_or(0, |column| column.client_width()).max(1);
    let fours = |pixels: i32| (pixels / width) as u64 / 4 * 4;
    let from = (!at_end).then(|| fours(scrolled.scroll_left()).saturating_sub(4));
    Sight { from, columns: fours(scrolled.client_width()) + 12, width: width as u64 }
}

/// A click on an entry selects it. One listener for all cells; the cell says whose it is.
fn choose(send: &Callback<Msg>) -> Callback<MouseEvent> {
    let send = send.clone();
    Callback::from(move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let cell = target.and_then(|target| target.closest("[data-entry]").ok().flatten());
        let place = cell.and_then(|cell| cell.get_attribute("data-entry"));
        if let Some((server, index)) = place.as_deref().and_then(read_place) {
            send.emit(Msg::Select(Some(Selection::Entry(server, index))));
        }
    })
}

/// `S1:5` read back.
fn read_place(place: &str) -> Option<(ServerId, Index)> {
    let (server, index) = place.strip_prefix('S')?.split_once(':')?;
    Some((ServerId(server.parse().ok()?), Index(index.parse().ok()?)))
}

/// The table alone, for a cluster that nobody works with.
pub fn bare(cluster: &Cluster) -> Html {
    let table = Table::of(cluster);
    let head = heading(&table, 0);
    let row = |row: Row| {
        let (server, role) = (row.server, words::role_in(cluster, row.server));
        html! { <LogRow key={server.to_string()} columns={table.columns} {row} {role} selection={None} send={Callback::noop()} /> }
    };
    html! {
        <div class="logs">
            <table><thead>{ head }</thead><tbody>{ for table.rows.clone().into_iter().map(row) }</tbody></table>
        </div>
    }
}

fn heading(table: &Table, width: u64) -> Html {
    let corner =
        html! { <th key="corner"><span class="out-of-sight">{ "Server" }</span>{ modified_tag() }</th> };
    let Columns { hidden, .. } = table.columns;
    let column = |index: Index| {
        let end = (index == table.end.next()).then_some("");
        let class = (index > table.columns.needed).then_some("beyond");
        html! { <th {class} key={table.columns.key(index).to_string()} scope="col" data-end={end}>{ index.to_string() }</th> }
    };
    // What is not drawn has its room, so that one can scroll there.
    let room = |key: &'static str, columns: u64| {
        (columns > 0).then(|| html! { <td {key} width={(columns * width).to_string()}></td> })
    };
    html! {
        <tr>{ for once(corner).chain(room("before", hidden.0)).chain(table.columns.indexes().map(column)).chain(room("after", hidden.1)) }</tr>
    }
}

fn log_row(props: &Props, columns: Columns, row: Row) -> Html {
    let server = row.server;
    let role = words::role_in(&props.moment.cluster, server);
    let of_this = |selection: &Selection| matches!(selection, Selection::Server(id) | Selection::Entry(id, _) if *id == server);
    html! {
        <LogRow key={server.to_string()} {columns} {row} {role} selection={props.selection.filter(of_this)} send={props.send.clone()} />
    }
}

fn no_entries() -> Html {
    html! { <p class="no-entries">{ "No entries yet. Say SET x 1." }</p> }
}

fn legend() -> Html {
    html! { <ul class="legend">{ legend_items() }</ul> }
}

/// What the states of entries look like.
pub fn legend_items() -> Html {
    html! {
        <>
            <li><span class="entry hue-4 stored"></span>{ "stored" }</li>
            <li><span class="entry hue-4"></span>{ "committed" }</li>
            <li><span class="entry hue-4 applied"></span>{ "applied" }</li>
            <li><span class="entry hue-3 stored conflict"></span>{ "conflict" }</li>
            <li><span class="entry missing"></span>{ "missing" }</li>
            <li><span class="mark"><i class="next"></i></span>{ "nextIndex" }</li>
            <li><span class="mark"><i class="match"></i></span>{ "matchIndex" }</li>
            <li>{ "small number: term" }</li>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_read_back() {
        assert_eq!(read_place("S12:5"), Some((ServerId(12), Index(5))));
        assert_eq!(read_place("c1:5"), None);
    }
}
