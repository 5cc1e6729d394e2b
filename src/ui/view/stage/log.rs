//! The stage's log: whole entries in everyday words, under the brace "saved".

use web_sys::Element;
use yew::prelude::*;

use crate::raft::{Index, ServerId};
use crate::story::log::{Column, LogCell, LogGroup, LogLine, LogTable, Room};
use crate::story::saved::Status;
use crate::ui::base::moment::Moment;
use crate::ui::base::term::hue;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::msg::Msg;
use crate::ui::view::logs::row::crown;
use crate::ui::view::logs::select_entry;
use crate::ui::view::stage::{count_fitting, use_measure};
use crate::words::language::phrase;

/// The number of servers that a shared row names. More are counted.
const MAX_NAMED_SERVERS: usize = 3;
/// The characters that a row keeps free for the server and its role, and for the receipt.
const RESERVED_LETTERS: usize = 15;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub moment: Moment,
    /// Whether a lesson's question is open.
    pub quiz: bool,
    pub send: Callback<Msg>,
}

/// Draws the log. The stylesheet sizes two probes: all the room that it may take, and one character of its lowest row.
#[component]
pub(crate) fn Log(Props { moment, quiz, send }: &Props) -> Html {
    let ((room_probe, room), (letter_probe, letter)) = (use_measure(), use_measure());
    let until = use_state_eq(|| None::<Index>);
    let letters = count_fitting(room.0, letter.0, 60).saturating_sub(RESERVED_LETTERS);
    let room = Room { letters, rows: count_fitting(room.1, letter.1, 12), until: *until, is_quiz: *quiz };
    let table = LogTable::of(&moment.cluster, room);
    let node = use_node_ref();
    use_effect_with((node.clone(), table.height()), |(node, rows)| {
        let store = node.cast::<Element>().and_then(|log| log.parent_element());
        store.into_iter().for_each(|store| AnimatedStyle::new(store, "--rows").set(rows.to_string()));
    });
    let turn = |label: String, to: Option<Index>| {
        let until = until.clone();
        html! { <button class="link-button" onclick={move |_| until.set(to)}>{ label }</button> }
    };
    let (older, newer) = table.hidden;
    let title = phrase!("log.title").to_string();
    html! {
        <section class="log" ref={node}>
            <i class="room-probe" ref={room_probe}></i><i class="letter-probe" ref={letter_probe}></i>
            <header>
                <h2>{ &title }</h2><span>{ phrase!("log.subtitle").to_string() }</span>
                if older > 0 { { turn(phrase!("log.older", n = older).to_string(), Some(Index(older))) } }
                if newer > 0 { { turn(phrase!("log.newer", n = newer).to_string(), None) } }
            </header>
            <div class="log-rows" tabindex="0">
                <table aria-label={title} onclick={select_entry(send)}>
                    { for table.groups.iter().map(|it| group(it, &table)) }
                </table>
            </div>
        </section>
    }
}

fn group(LogGroup { follows_wall, rows, saved, waiting }: &LogGroup, table: &LogTable) -> Html {
    let span = |columns: usize| columns.to_string();
    let columns = table.columns.len();
    html! {
        <tbody>
            if *follows_wall {
                <tr class="walled"><td colspan={span(columns + 2)}>
                    <div class="bricks" role="img" aria-label={phrase!("log.wall").to_string()}></div>
                </td></tr>
            }
            <>{ for rows.iter().map(|it| row(it, table)) }</>
            <tr class="under">
                <td></td>
                if *saved > 0 { <td colspan={span(*saved)}><b class="brace">{ phrase!("log.saved").to_string() }</b></td> }
                <td class="waits" colspan={span(columns + 1 - saved)}><span>{ waiting }</span></td>
            </tr>
        </tbody>
    }
}

fn row(line: &LogLine, table: &LogTable) -> Html {
    let first = line.servers[0];
    let names: Vec<String> = line.servers.iter().map(ServerId::to_string).collect();
    let name = match names.len() {
        ..=MAX_NAMED_SERVERS => names.join(" "),
        n => phrase!("count.servers", n = n).to_string(),
    };
    let receipt = line.has_receipt.then(|| {
        html! { <span role="img" aria-label={phrase!("log.receipt").to_string()}>{ OutlineIcon::TICK.view() }</span> }
    });
    // The receipt follows its entry, in the place of the missing ones.
    let missing = line.cells.iter().filter(|cell| line.has_receipt && **cell == LogCell::Missing).count();
    let cells = table.columns.iter().zip(&line.cells).take(line.cells.len() - missing);
    let cells = match line.ends_at {
        Some(end) => bar(end, table),
        None => cells.map(|(column, it)| cell(first, *column, it)).collect(),
    };
    html! {
        <tr key={first.0} class={(line.role == phrase!("role.leader").text()).then_some("leads")}>
            <th scope="row" title={names.join(", ")}><b data-of={(names.len() == 1).then(|| first.to_string())}>{ name }</b>{ " " }<small>{ line.role }</small></th>
            <>{ cells }</>
            <td class="receipt" colspan={(missing + 1).to_string()}>{ for receipt }</td>
        </tr>
    }
}

/// Draws how much a log has that ends before the columns.
fn bar(end: Index, table: &LogTable) -> Html {
    let all = table.columns.last().map_or(0, |last| last.index.0) + table.hidden.1;
    let text = phrase!("log.part", n = end.0, all = all).to_string();
    html! {
        <td colspan={table.columns.len().to_string()} class="part">
            <div><progress value={end.to_string()} max={all.to_string()} aria-hidden="true"></progress>{ text }</div>
        </td>
    }
}

fn cell(server: ServerId, Column { index, count }: Column, cell: &LogCell) -> Html {
    let key = index.0;
    match cell {
        LogCell::Missing => html! { <td {key}><div class="entry missing"></div></td> },
        LogCell::InSnapshot => {
            let name = phrase!("log.snapshot").to_string();
            html! { <td {key} aria-label={name.clone()} title={name}><div class="entry compacted"></div></td> }
        }
        LogCell::Entry { term, label, key: about, status } => {
            let crowns = || if count > 1 { phrase!("log.crowns", n = count) } else { phrase!("log.crown") };
            let what = label.clone().unwrap_or_else(|| crowns().to_string());
            let name = AttrValue::from(
                match status {
                    Status::Stored => phrase!("log.entry.copied", what = what),
                    Status::Committed => phrase!("log.entry.saved", what = what),
                    Status::Applied => phrase!("log.entry.applied", what = what),
                }
                .to_string(),
            );
            html! {
                <td {key} data-entry={format!("{server}:{index}")} data-term={term.to_string()} data-status={status.name()}
                    data-about={about.clone()} aria-label={name.clone()} title={name}>
                    <div class={classes!("entry", hue(*term), status.name())}>
                        { label.as_ref().map_or_else(crown, |label| html! { <b>{ label }</b> }) }
                        if count > 1 { <b>{ format!("×{count}") }</b> }
                    </div>
                </td>
            }
        }
    }
}
