//! The logs: a table with a row for each server and a column for each index. [`LogTable`] decides what fits.
//!
//! An entry is drawn more strongly as it advances: it is pale until it is saved (committed), then solid, and also
//! underlined once its server has applied it. An outline holds the saved entries.

#[cfg(test)]
mod audit_tests;
mod captions;
mod lost;
pub(crate) mod row;

use web_sys::Element;
use yew::prelude::*;

use crate::facts::Status;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::story::log::{Column, LogCell, LogGroup, LogLine, LogTable, Room};
use crate::story::sides::is_gone;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::px;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::logs::captions::Edges;
use crate::ui::view::stage::{count_fitting, use_measure};
use crate::words::language::phrase;

/// The width of a table that isn't measured, in characters, and that of a character, in pixels.
const DEFAULT_LETTERS: usize = 80;
const DEFAULT_LETTER_WIDTH: f64 = 8.0;
/// The number of characters by which a square may grow.
const MAX_STRETCH: f64 = 1.6;
/// The widths of the columns "next" and "match", and of both, in characters.
const NUMBER_LETTERS: [f64; 2] = [3.0, 6.0];
const MIN_LETTERS_FOR_NUMBERS: usize = 9;
/// The width of the key of commitIndex in the line of the indexes, in characters.
const KEY_LETTERS: usize = 11;
/// The width of a table, in characters, from which entries get narrower to make room for those numbers.
const MIN_LETTERS_TO_SPARE: usize = 40;
/// Up to this number of servers, equal logs never share a row. The stylesheet makes room for all rows instead.
const MAX_SERVERS_WITH_OWN_ROWS: usize = 7;
/// The heights of the captions under a group and of a wall, in hundredths of a row. `styles/logs.css` has the same values.
const CAPTION_HEIGHT: usize = 75;
const WALL_HEIGHT: usize = 40;

/// What the logs show.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The frame to show.
    pub moment: Moment,
    /// What is selected.
    pub selection: Option<Selection>,
    /// Has no effect; programs written for release 0.1.0 set it.
    #[prop_or_default]
    pub fresh: bool,
    /// Whether to use everyday words, and Raft's only where they help.
    #[prop_or_default]
    pub plain: bool,
    /// Whether a lesson's question is open, so that no verdict may give the answer away.
    #[prop_or_default]
    pub quiz: bool,
    /// Sends a message to the model.
    pub send: Callback<Msg>,
}

/// Draws the logs.
#[component]
pub fn Logs(props: &Props) -> Html {
    use_logs(props, false)
}

/// Draws the logs with each entry's term, in either wording.
#[component]
pub(crate) fn LogsWithTerms(props: &Props) -> Html {
    use_logs(props, true)
}

/// The stylesheet sizes two probes: all the room that the logs may take, and one character of the lowest row.
#[hook]
fn use_logs(props: &Props, has_terms: bool) -> Html {
    let Props { moment, selection, plain, quiz, send, .. } = props;
    let ((room_probe, room), (letter_probe, letter)) = (use_measure(), use_measure());
    let until = use_state_eq(|| None::<Index>);
    let (letters, rows) =
        (count_fitting(room.0, letter.0, DEFAULT_LETTERS), count_fitting(room.1, letter.1, 12));
    let servers = moment.cluster.machines.keys().filter(|id| !is_gone(&moment.cluster, **id)).count();
    let has_own_rows = servers <= MAX_SERVERS_WITH_OWN_ROWS;
    let free_height = count_fitting(100.0 * room.1, letter.1, usize::MAX);
    let rows = if has_own_rows { usize::MAX } else { rows };
    let room = Room { letters, rows, until: *until, is_quiz: *quiz, has_paper_words: !plain, has_terms };
    let table = fit_table(&moment.cluster, room);
    let node = use_node_ref();
    // Where the height is short, the captions go before the rows get too thin.
    let sides = table.groups.len();
    let bare = table.groups.iter().map(|it| 100 * it.rows.len()).sum::<usize>()
        + 100 * usize::from(!table.lost.is_empty())
        + WALL_HEIGHT * sides.saturating_sub(1);
    let has_captions = bare + CAPTION_HEIGHT * sides <= free_height;
    use_effect_with(
        (node.clone(), bare + if has_captions { CAPTION_HEIGHT * sides } else { 0 }),
        |(node, height)| {
            AnimatedStyle::of(node, "--rows")
                .into_iter()
                .for_each(|style| style.set(format!("calc({height} / 100)")));
        },
    );
    let turn = Callback::from(move |to| until.set(to));
    let letter = if letter.0 > 0.0 { letter.0 } else { DEFAULT_LETTER_WIDTH };
    html! {
        <section class={classes!("log", has_own_rows.then_some("own-rows"), (!has_captions).then_some("no-captions"))} ref={node}>
            <i class="room-probe" ref={room_probe}></i><i class="letter-probe" ref={letter_probe}></i>
            { header(&table, has_numbers(&table, letters), room, &turn) }
            <div class="log-rows" tabindex="0" onclick={on_click(send, &turn)} onwheel={on_wheel(&table, &turn)}>
                { draw_table(&table, (letters, letter), *selection, &[]) }
            </div>
        </section>
    }
}

/// Returns the table for a room. It leaves room for nextIndex and matchIndex, as long as that hides and folds no entry.
fn fit_table(cluster: &Cluster, room: Room) -> LogTable {
    let table = LogTable::of(cluster, room);
    let lacks_numbers = has_followers(&table) && !has_numbers(&table, room.letters);
    if !lacks_numbers || table.hidden != (0, 0) || room.letters < MIN_LETTERS_TO_SPARE {
        return table;
    }
    let narrower = LogTable::of(cluster, Room { letters: room.letters - MIN_LETTERS_FOR_NUMBERS, ..room });
    let has_labels = |it: &LogTable| it.columns.iter().any(|column| column.has_label);
    let is_as_good = narrower.columns.len() == table.columns.len()
        && (has_labels(&narrower) || !has_labels(&table))
        && (narrower.shows_originals() || !table.shows_originals());
    if is_as_good { narrower } else { table }
}

/// Returns whether any row has a nextIndex and a matchIndex.
fn has_followers(table: &LogTable) -> bool {
    table.rows().any(|row| row.pointers.next.is_some())
}

/// Returns whether nextIndex and matchIndex have columns of their own in a width of this many characters.
fn has_numbers(table: &LogTable, letters: usize) -> bool {
    has_followers(table) && table.letters() + MIN_LETTERS_FOR_NUMBERS <= letters
}

/// Draws the title, what the marks mean, and the buttons that lead to hidden entries.
fn header(table: &LogTable, has_numbers: bool, room: Room, turn: &Callback<Option<Index>>) -> Html {
    // Where the title has no line of its own, the stylesheet shows the `short` label, which covers no index.
    let link = |label: String, short: String, to: Option<Index>| {
        html! { <button class="link-button" data-short={short} onclick={turn.reform(move |_| to)}><span>{ label }</span></button> }
    };
    let (older, newer) = table.hidden;
    let has_commands =
        |line: &LogLine| line.cells.iter().any(|cell| matches!(cell, LogCell::Entry { key: Some(_), .. }));
    let has_key = table.hidden == (0, 0) && table.rows().any(has_commands);
    let shows_repeat = |line: &LogLine| {
        table.columns.iter().zip(&line.cells).any(|(column, cell)| table.original_of(*column, cell).is_some())
    };
    let has_repeat = !room.is_quiz && table.rows().any(shows_repeat);
    let subtitle = match table.columns.iter().filter(|column| !column.has_label).count() {
        0 if !table.has_terms => phrase!("log.subtitle"),
        squares if !table.has_terms && squares < table.columns.len() => phrase!("log.terms.some"),
        _ => phrase!("log.terms"),
    };
    html! {
        <header>
            <h2>{ phrase!("log.title").text() }</h2>
            if has_repeat {
                <ul class="pointers"><li><i class="entry repeated"></i>{ phrase!("log.key.repeat").text() }</li></ul>
            } else if table.is_empty() {
                <span>{ for (!room.has_paper_words).then(|| phrase!("log.subtitle").text()) }</span>
            } else if room.has_paper_words {
                <ul class="pointers">{ pointer_items(if has_numbers || !has_followers(table) { 1 } else { row::POINTERS.len() }) }</ul>
            } else if has_key && table.columns.iter().all(|column| column.has_label || column.count > 1) {
                <ul class="pointers">{ state_items() }<li class="crown-key">{ row::hollow_crown() }{ phrase!("log.key.crown").text() }</li></ul>
            } else {
                <span>{ subtitle.text() }</span>
            }
            if older > 0 { { link(phrase!("log.older", n = older).to_string(), format!("‹{older}"), Some(Index(older))) } }
            if newer > 0 { { link(phrase!("log.newer", n = newer).to_string(), format!("{newer}›"), None) } }
        </header>
    }
}

/// The widths of a table's parts.
struct Widths {
    edges: Edges,
    has_numbers: bool,
    /// Whether the line of the indexes has room for the key of commitIndex.
    has_key: bool,
}

impl Widths {
    /// Shares out `letters` characters of `letter` pixels each. Squares get the width that is left.
    fn of(table: &LogTable, (letters, letter): (usize, f64)) -> Widths {
        let has_numbers = has_numbers(table, letters);
        let numbers = if has_numbers { MIN_LETTERS_FOR_NUMBERS } else { 0 };
        let rest = letters.saturating_sub(table.letters() + numbers);
        let has_key = rest >= KEY_LETTERS && table.rows().any(|row| row.pointers.commit.is_some());
        let spare = rest - if has_key { KEY_LETTERS } else { 0 };
        let squares = table.columns.iter().filter(|column| !column.has_label).count();
        let stretch = (spare as f64 / squares.max(1) as f64).min(MAX_STRETCH);
        let mut x = (table.head_letters() as f64 * letter).floor();
        let mut columns = vec![x];
        for column in &table.columns {
            x += ((column.letters as f64 + if column.has_label { 0.0 } else { stretch }) * letter).floor();
            columns.push(x);
        }
        Widths { edges: Edges { columns, right: letters as f64 * letter, letter }, has_numbers, has_key }
    }
}

/// Draws the table in a width of `size.0` characters of `size.1` pixels each. `notes` is empty, or has an item for each row.
pub(crate) fn draw_table(
    table: &LogTable,
    size: (usize, f64),
    selection: Option<Selection>,
    notes: &[row::RowNotes],
) -> Html {
    let Widths { edges, has_numbers, has_key } = Widths::of(table, size);
    let heading = |(column, sides): (&Column, &[f64])| {
        let fold = (column.count > 1).then(|| column.index.to_string());
        html! { <th scope="col" width={px(sides[1] - sides[0])} data-fold={fold}><small>{ table.heading(*column) }</small></th> }
    };
    let all = AttrValue::from((table.columns.len() + if has_numbers { 4 } else { 2 }).to_string());
    let group = |(nth, group): (usize, &LogGroup)| {
        let row = |(nth, line)| {
            let outline = (nth == 0 && group.saved_to.0 > 0).then(|| outline(group, &edges));
            row::draw(line, table, selection, notes.get(nth), has_numbers, outline)
        };
        html! {
            <tbody>
                if nth > 0 {
                    <tr class="walled"><td colspan={all.clone()}>
                        <div class="bricks" role="img" aria-label={phrase!("log.wall").text()}></div>
                    </td></tr>
                }
                <>{ for group.rows.iter().enumerate().map(row) }</>
                <tr class="under"><td colspan={all.clone()}>{ captions::draw(group, &table.columns, &edges) }</td></tr>
            </tbody>
        }
    };
    let class = classes!((!table.has_roles).then_some("no-roles"), table.is_empty().then_some("blank"));
    html! {
        <table aria-label={phrase!("log.title").text()} {class}>
            <thead><tr>
                <th scope="col" width={px(edges.columns[0])}><small>{ phrase!("log.index").text() }</small></th>
                <>{ for table.columns.iter().zip(edges.columns.windows(2)).map(heading) }</>
                <td>if has_key { <ul class="commit-key">{ pointer_items(1) }</ul> }</td>
                if has_numbers { { number_headings(edges.letter) } }
            </tr></thead>
            <>{ for table.groups.iter().enumerate().map(group) }</>
            if !table.lost.is_empty() { { lost::draw(table) } }
        </table>
    }
}

/// Draws the outline of a group's saved entries, for the first cell of its first row. The stylesheet makes the drawing one
/// pixel wide and one row high, so `x` counts pixels and `y` counts rows.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
fn outline(group: &LogGroup, edges: &Edges) -> Html {
    let locate =
        |column: usize, row: usize| format!("{} {row}", px(edges.columns[column] - captions::OUTLINE_OFFSET));
    let stem = group.find_stem().map(|row| format!("M{}V{}", locate(0, row), group.rows.len()));
    html! {
        <svg class="saved-outline" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <path d={group.trace_outline(&locate)} data-committed-to={group.saved_to.to_string()} />
            <path class="stem" d={stem} />
        </svg>
    }
}

/// Draws the headings of nextIndex and matchIndex. The first has the arrow that marks nextIndex in a row.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn number_headings(letter: f64) -> Html {
    let heading = |(letters, (word, name)): (&f64, &(&'static str, &'static str))| {
        html! {
            <th scope="col" class="number" width={px((letters * letter).floor())} aria-label={*name} title={*name}>
                <small>if *word == "next" { <i class="next"></i> }{ *word }</small>
            </th>
        }
    };
    NUMBER_LETTERS.iter().zip(&row::POINTERS[1..]).map(heading).collect()
}

/// Returns the one click handler of the table. It selects an entry or a server, or opens a folded column.
fn on_click(send: &Callback<Msg>, turn: &Callback<Option<Index>>) -> impl Fn(MouseEvent) + use<> {
    let (send, turn) = (send.clone(), turn.clone());
    move |event| {
        let read = |name: &str| {
            event.target_dyn_into::<Element>()?.closest(&format!("[{name}]")).ok()??.get_attribute(name)
        };
        if let Some(last) = read("data-fold").and_then(|last| last.parse().ok()) {
            turn.emit(Some(Index(last)));
        } else if let Some((server, index)) = read("data-entry").as_deref().and_then(parse_server_and_index) {
            send.emit(Msg::Select(Some(Selection::Entry(server, index))));
        } else if let Some(server) = read("data-of").as_deref().and_then(parse_server) {
            send.emit(Msg::Select(Some(Selection::Server(server))));
        }
    }
}

/// Returns the handler that scrolls sideways by one entry, while entries are hidden.
fn on_wheel(table: &LogTable, turn: &Callback<Option<Index>>) -> impl Fn(WheelEvent) + use<> {
    let (last, (older, newer), turn) =
        (table.columns.last().map_or(0, |it| it.index.0), table.hidden, turn.clone());
    move |event| match event.delta_x() {
        x if x < -event.delta_y().abs() && older > 0 => turn.emit(Some(Index(last - 1))),
        x if x > event.delta_y().abs() && newer > 0 => turn.emit((newer > 1).then_some(Index(last + 1))),
        _ => {}
    }
}

fn parse_server(name: &str) -> Option<ServerId> {
    Some(ServerId(name.strip_prefix('S')?.parse().ok()?))
}

/// Parses `S1:5`.
fn parse_server_and_index(place: &str) -> Option<(ServerId, Index)> {
    let (server, index) = place.split_once(':')?;
    Some((parse_server(server)?, Index(index.parse().ok()?)))
}

/// Draws a static table in the paper's words, without selection or scrolling.
pub fn static_view(cluster: &Cluster) -> Html {
    let room = Room { letters: DEFAULT_LETTERS, rows: usize::MAX, has_paper_words: true, ..Room::default() };
    html! { <div class="log">{ draw_table(&LogTable::of(cluster, room), (DEFAULT_LETTERS, DEFAULT_LETTER_WIDTH), None, &[]) }</div> }
}

/// Draws a list item for each state of an entry.
fn state_items() -> Html {
    let states = [
        (Status::Stored, phrase!("log.key.copied")),
        (Status::Committed, phrase!("log.saved")),
        (Status::Applied, phrase!("log.key.applied")),
    ];
    states.into_iter().map(|(status, name)| html! { <li><i class={classes!("entry", status.name())}></i>{ name.text() }</li> }).collect()
}

/// Draws a list item for each index of Figure 2 that points into a log.
pub fn legend_items() -> Html {
    pointer_items(row::POINTERS.len())
}

/// Draws the first `count` of the [`legend_items`].
fn pointer_items(count: usize) -> Html {
    row::POINTERS[..count]
        .iter()
        .map(|(class, name)| html! { <li><i class={*class}></i>{ *name }</li> })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_a_server_and_an_index() {
        assert_eq!(parse_server_and_index("S12:5"), Some((ServerId(12), Index(5))));
        assert_eq!(parse_server_and_index("c1:5"), None);
    }
}
