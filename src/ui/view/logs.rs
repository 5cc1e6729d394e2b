//! The logs: a table with a row for each server and a column for each index. [`LogTable`] decides what fits.
//!
//! An entry is drawn more strongly as it advances: it is pale until it is saved (committed), then solid, and also
//! underlined once its server has applied it. An outline holds the saved entries. In the paper's words, an entry is solid
//! only once its own server knows that it is committed.

#[cfg(test)]
mod audit_tests;
mod captions;
mod cursor;
mod key;
mod lines;
mod lost;
pub(crate) mod row;

use std::rc::Rc;

use yew::prelude::*;

use crate::diagram::svg::Ruler;
use crate::raft::Index;
use crate::sim::cluster::Cluster;
use crate::story::log::{Column, LogGroup, LogTable, NUMBER_LETTERS, Purpose, Room};
use crate::story::sides::is_gone;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::px;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::logs::captions::Edges;
use crate::ui::view::logs::cursor::{Cursor, Place};
use crate::ui::view::stage::{count_fitting, use_measure};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The width of a table that isn't measured, in characters, and that of a character, in pixels.
const DEFAULT_LETTERS: usize = 80;
const DEFAULT_LETTER_WIDTH: f64 = 8.0;
/// The height of a table that isn't measured, in rows.
const DEFAULT_ROWS: usize = 12;
/// Up to this number of servers, equal logs never share a row. The stylesheet makes room for all rows instead.
const MAX_SERVERS_WITH_OWN_ROWS: usize = 7;
/// The heights of the captions under a group and of a wall, in hundredths of a row. `styles/logs.css` has the same values.
const CAPTION_HEIGHT: usize = 75;
const WALL_HEIGHT: usize = 40;
/// From this width on, in characters, the list of entries is beside the table, and not under it.
const MIN_LETTERS_FOR_SIDE_LIST: usize = 84;
/// The greatest width of a table that has the list beside it, in percent.
const MAX_TABLE_PERCENT: usize = 54;
/// The width to which a short table gives way for long commands, in characters. Its captions still fit.
const MIN_TABLE_LETTERS: usize = 42;
/// The width that a line of the list needs besides its command and its remark, in characters.
const LINE_MARGIN_LETTERS: usize = 12;
/// The space between such a table and its list, in characters.
const LIST_GAP_LETTERS: usize = 2;

/// What the logs show.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The frame to show.
    pub moment: Moment,
    /// What is selected.
    pub selection: Option<Selection>,
    /// Whether to use everyday words, and Raft's only where they help.
    #[prop_or_default]
    pub plain: bool,
    /// Whether a lesson's question is open, so that no verdict may give the answer away.
    #[prop_or_default]
    pub quiz: bool,
    /// Sends a message to the model.
    pub send: Callback<Msg>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct PurposeProps {
    pub logs: Props,
    pub purpose: Purpose,
    /// Whether a past has a band for each term in everyday words too.
    pub has_terms: bool,
    /// The name of the open run. An entry that was looked up is forgotten when another run opens.
    #[prop_or_default]
    pub run: String,
}

/// Draws the logs for any purpose.
#[component]
pub(crate) fn LogsForPurpose(props: &PurposeProps) -> Html {
    use_logs(&props.logs, props.purpose, props.has_terms, &props.run)
}

/// The stylesheet sizes two probes: all the room that the logs may take, and one character of the lowest row.
#[hook]
fn use_logs(props: &Props, purpose: Purpose, has_terms: bool, run: &str) -> Html {
    let Props { moment, selection, plain, quiz, send, .. } = props;
    let ((room_probe, room), (letter_probe, letter)) = (use_measure(), use_measure());
    let looked_up = use_state_eq(|| None::<Place>);
    let set = looked_up.setter();
    use_effect_with((*selection, run.to_owned()), move |_| set.set(None));
    let selected =
        if let Some(Selection::Entry(server, index)) = *selection { Some((server, index)) } else { None };
    let exists = |(server, index): &Place| {
        moment.cluster.machines.get(server).is_some_and(|it| (1..=it.log().last_index().0).contains(&index.0))
    };
    let place = looked_up.or(selected).filter(exists);
    // An entry that is gone, as after *Start over*, must not hold the table again once a later entry has its index.
    let set = looked_up.setter();
    use_effect_with(place.is_none(), move |is_gone| {
        if *is_gone {
            set.set(None);
        }
    });
    let cursor =
        Cursor { place, is_entry_selected: selected.is_some(), set: looked_up.setter(), send: send.clone() };
    let (letters, rows) =
        (count_fitting(room.0, letter.0, DEFAULT_LETTERS), count_fitting(room.1, letter.1, DEFAULT_ROWS));
    let servers = moment.cluster.machines.keys().filter(|id| !is_gone(&moment.cluster, **id)).count();
    let has_own_rows = servers <= MAX_SERVERS_WITH_OWN_ROWS;
    let free_height = count_fitting(100.0 * room.1, letter.1, 100 * DEFAULT_ROWS);
    let rows = if has_own_rows { usize::MAX } else { rows };
    let focus = place.map(|(_, index)| index);
    let room = Room {
        letters,
        rows,
        focus,
        purpose,
        is_bare: false,
        is_quiz: *quiz,
        has_paper_words: !plain,
        has_terms,
    };
    let (table, table_letters) = fit_table(&moment.cluster, room);
    let has_side_list = table_letters < letters;
    let node = use_node_ref();
    // Where the height is short, the captions go before the rows get too thin.
    let sides = table.groups.len();
    let bare = table.groups.iter().map(|it| 100 * it.rows.len()).sum::<usize>()
        + 100 * usize::from(!table.lost.is_empty())
        + WALL_HEIGHT * sides.saturating_sub(1);
    let has_captions = (bare + CAPTION_HEIGHT * sides) * lines::MIN_ROW_HEIGHT / 100 <= free_height;
    let height = bare + if has_captions { CAPTION_HEIGHT * sides } else { 0 };
    let (lines, lines_under, line_letters) = if has_side_list {
        (lines::count_rows_beside(free_height), 0, letters - table_letters - LIST_GAP_LETTERS)
    } else {
        let lines = lines::count_rows_under(&table, free_height, height, place.is_some());
        (lines, lines, letters)
    };
    let percent = (100 * table_letters).div_ceil(letters.max(1));
    use_effect_with((node.clone(), height, lines_under, percent), |(node, height, lines, percent)| {
        let rows = format!("calc({height} / 100)");
        for (name, value) in
            [("--rows", rows), ("--lines", lines.to_string()), ("--table", format!("{percent}%"))]
        {
            AnimatedStyle::of(node, name).into_iter().for_each(|style| style.set(value.clone()));
        }
    });
    let table = Rc::new(table);
    let letter = if letter.0 > 0.0 { letter.0 } else { DEFAULT_LETTER_WIDTH };
    let onclick = {
        let (cursor, table) = (cursor.clone(), table.clone());
        move |event| cursor.press(&event, &table).unwrap_or_default()
    };
    let onkeydown = {
        let (cursor, table) = (cursor.clone(), table.clone());
        move |event| cursor.press_key(&event, &table)
    };
    let class = classes!(
        "log",
        has_own_rows.then_some("own-rows"),
        has_side_list.then_some("has-side-list"),
        (!has_captions).then_some("no-captions"),
        (sides > 1 || !table.lost.is_empty()).then_some("has-extra-rows"),
    );
    html! {
        <section {class} ref={node}>
            <i class="room-probe" ref={room_probe}></i><i class="letter-probe" ref={letter_probe}></i>
            { key::header(&table, room, place.and_then(|_| cursor.draw_way_back(&table))) }
            <div class="log-rows log-scroll" tabindex="0" role="group" aria-label={phrase!("log.keys").text()} {onclick} {onkeydown}>
                { draw_table(&table, (table_letters, letter), place, &[]) }
            </div>
            if lines > 0 { { lines::draw(&table, lines, line_letters, place) } }
            <p class="out-of-sight" aria-live="polite">{ for place.and_then(|place| cursor::announce(&table, place)) }</p>
        </section>
    }
}

/// Returns the table and its width in characters. In a wide room, it leaves a part of the width to its list, if it has one.
fn fit_table(cluster: &Cluster, room: Room) -> (LogTable, usize) {
    let table = LogTable::of(cluster, room);
    if room.letters < MIN_LETTERS_FOR_SIDE_LIST || !lines::has_any(&table) {
        return (table, room.letters);
    }
    let letters = room.letters * MAX_TABLE_PERCENT / 100;
    let table = LogTable::of(cluster, Room { letters, ..room });
    let longest =
        table.lines.iter().map(|line| count_letters(&line.words) + count_letters(&line.remark)).max();
    let wanted = longest.unwrap_or(0) + LINE_MARGIN_LETTERS + LIST_GAP_LETTERS;
    let narrow = room.letters.saturating_sub(wanted).max(MIN_TABLE_LETTERS);
    if narrow >= letters {
        return (table, letters);
    }
    // The list gets the room that the table leaves empty. The table keeps all that it shows, and so needs a few steps back.
    for letters in (narrow..letters).step_by(4) {
        let narrower = LogTable::of(cluster, Room { letters, ..room });
        if narrower.columns == table.columns && narrower.margins == table.margins {
            return (narrower, letters);
        }
    }
    (table, letters)
}

/// Returns the number of columns with nextIndex and matchIndex. Without a leader they are left empty.
fn count_numbers(table: &LogTable) -> usize {
    if table.rows().any(|row| row.pointers.next.is_some()) { table.margins.numbers } else { 0 }
}

/// Returns the positions in a table that is `letters` characters of `letter` pixels wide.
fn measure_edges(table: &LogTable, (letters, letter): (usize, f64)) -> Edges<'_> {
    let left = (table.margins.head_letters as f64 * letter) as i32;
    let ruler = Ruler { table, left, hundred_letters: (100.0 * letter) as usize };
    Edges { ruler, right: letters as f64 * letter, letter }
}

/// Draws the table in a width of `size.0` characters of `size.1` pixels each. `notes` is empty, or has an item for each row.
pub(crate) fn draw_table(
    table: &LogTable,
    size: (usize, f64),
    chosen: Option<Place>,
    notes: &[row::RowNotes],
) -> Html {
    let edges = measure_edges(table, size);
    let ruler = edges.ruler;
    let numbers = count_numbers(table);
    let heading = |column: &Column| {
        let width = ruler.locate(column.index) - ruler.locate(column.first().previous());
        let (fold, name) = column.is_past().then(|| (column.index.to_string(), column.heading())).unzip();
        html! { <th scope="col" width={width.to_string()} data-fold={fold}><small>{ table.heading(column) }</small>{ for name.map(hide) }</th> }
    };
    let all = AttrValue::from((table.columns.len() + 2 + numbers).to_string());
    let group = |(nth, group): (usize, &LogGroup)| {
        let row = |(nth, line)| {
            let outline = (nth == 0 && group.saved_to.0 > 0).then(|| outline(group, &edges));
            row::draw(line, ruler, chosen, notes.get(nth), numbers, outline)
        };
        html! {
            <tbody>
                if nth > 0 {
                    <tr class="walled"><td colspan={all.clone()}>
                        <div class="bricks" role="img" aria-label={phrase!("log.wall").text()}></div>
                    </td></tr>
                }
                <>{ for group.rows.iter().enumerate().map(row) }</>
                <tr class="under"><td colspan={all.clone()}>{ captions::draw(group, &edges) }</td></tr>
            </tbody>
        }
    };
    let class =
        classes!((!table.margins.has_roles).then_some("no-roles"), table.is_empty().then_some("blank"));
    html! {
        <table aria-label={phrase!("log.title").text()} {class}>
            <thead><tr>
                <th scope="col" width={ruler.left.to_string()}>
                    <small>{ phrase!("log.index").text() }</small>
                    if table.columns.iter().any(Column::is_past) { { row::frame_spans(&ruler.draw_band_headings("currentColor")) } }
                </th>
                <>{ for table.columns.iter().map(heading) }</>
                <td></td>
                if numbers > 0 { { number_headings(numbers, edges.letter) } }
            </tr></thead>
            <>{ for table.groups.iter().enumerate().map(group) }</>
            if !table.lost.is_empty() { { lost::draw(table) } }
        </table>
    }
}

/// Draws words that only a screen reader shows.
fn hide(words: String) -> Html {
    html! { <span class="out-of-sight">{ words }</span> }
}

/// Draws the outline of a group's saved entries, for the first cell of its first row. The stylesheet makes the drawing one
/// pixel wide and one row high, so `x` counts pixels and `y` counts rows.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
fn outline(group: &LogGroup, edges: &Edges) -> Html {
    let locate = |index: Index, row: usize| format!("{} {row}", px(edges.locate_outline(index)));
    let stem = format!("M{}V{}", locate(group.saved_to, group.find_stem()), group.rows.len());
    html! {
        <svg class="saved-outline" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <path d={group.trace_outline(&locate)} data-committed-to={group.saved_to.to_string()} />
            <path class="stem" d={stem} />
        </svg>
    }
}

/// Draws the headings of nextIndex and matchIndex. The first has the arrow that marks nextIndex in a row.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn number_headings(count: usize, letter: f64) -> Html {
    let heading = |(letters, (word, name)): (&usize, &(&'static str, &'static str))| {
        html! {
            <th scope="col" class="number" width={px((*letters as f64 * letter).floor())} aria-label={*name} title={*name}>
                <small>if *word == "next" { <i class="next"></i> }{ *word }</small>
            </th>
        }
    };
    NUMBER_LETTERS[..count].iter().zip(&row::POINTERS).map(heading).collect()
}

/// Draws a static table in the paper's words, without selection or scrolling.
pub fn static_view(cluster: &Cluster) -> Html {
    let room = Room {
        letters: DEFAULT_LETTERS,
        rows: usize::MAX,
        has_paper_words: true,
        purpose: Purpose::Explanation,
        ..Room::default()
    };
    html! { <div class="log">{ draw_table(&LogTable::of(cluster, room), (DEFAULT_LETTERS, DEFAULT_LETTER_WIDTH), None, &[]) }</div> }
}
