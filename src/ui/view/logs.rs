//! The logs: a table with a row for each server and a column for each index. [`LogTable`] decides what fits.
//!
//! An entry is filled if it is saved (committed), and hollow otherwise. A stepped line bounds the saved entries. Further
//! marks are drawn on demand: if the caption asks for them, or in the row that is pointed at or selected.

#[cfg(test)]
mod audit_tests;
mod cursor;
mod key;
mod lines;
mod lost;
pub(crate) mod row;
pub(crate) mod table;

use std::rc::Rc;

use yew::prelude::*;

use crate::sim::cluster::Cluster;
use crate::story::log::{Column, LogTable, Note, Purpose, Room};
use crate::story::pointing::Pointing;
use crate::story::sides::is_gone;
use crate::ui::base::emphasis::Emphasis;
use crate::ui::base::log_size::{self, TypeSize};
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::px;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::logs::cursor::{Cursor, Place};
use crate::ui::view::logs::table::TableView;
use crate::ui::view::stage::{count_fitting, use_measure};
use crate::words::language::phrase;

/// The width of a table that isn't measured, in characters, and its height in rows.
const DEFAULT_LETTERS: usize = 80;
const DEFAULT_ROWS: usize = 12;
/// Up to this number of servers, equal logs never share a row. The stylesheet makes room for all rows instead.
const MAX_SERVERS_WITH_OWN_ROWS: usize = 7;
/// From this width on, in characters, the list of a long log is beside the table, and not under it.
const MIN_LETTERS_FOR_SIDE_LIST: usize = 84;
/// The width of a table that has the list beside it, in percent, and the space between the two, in characters.
const TABLE_PERCENT: usize = 62;
const LIST_GAP_LETTERS: usize = 2;
/// From this width on, in characters, free play writes the roles beside the names, and the highest saved index under the logs.
const MIN_WIDE_LETTERS: usize = 80;
/// The height of the row with that index, in hundredths of a row. `styles/logs.css` has the same value.
const FOOT_HEIGHT: usize = 75;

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
    #[prop_or_default]
    pub emphasis: Emphasis,
    /// The counts and clients that are drawn beside the logs.
    #[prop_or_default]
    pub notes: Vec<Note>,
    /// Whether *Commands* shows the entries' commands, so that no list needs to.
    #[prop_or_default]
    pub has_commands: bool,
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

/// The stylesheet sizes three probes: all the room that the logs may take, one character of the lowest row in the smallest
/// type, and a row.
#[hook]
fn use_logs(props: &Props, purpose: Purpose, has_terms: bool, run: &str) -> Html {
    let Props { moment, selection, plain, quiz, emphasis, notes, has_commands, send } = props;
    let ((room_probe, room), (letter_probe, letter)) = (use_measure(), use_measure());
    let (row_probe, (_, row_height)) = use_measure();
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
    let servers = moment.cluster.machines.keys().filter(|id| !is_gone(&moment.cluster, **id)).count();
    let has_own_rows = servers <= MAX_SERVERS_WITH_OWN_ROWS;
    let free_height = count_fitting(100.0 * room.1, letter.1, 100 * DEFAULT_ROWS);
    let is_slide = emphasis.is_slide;
    let letters = count_fitting(room.0, letter.0, DEFAULT_LETTERS);
    let is_wide = !is_slide && purpose == Purpose::Play && room.0 > 0.0 && letters >= MIN_WIDE_LETTERS;
    let wanted = Room {
        letters,
        is_wide,
        rows: if has_own_rows { usize::MAX } else { free_height / 100 },
        focus: place.map(|(_, index)| index),
        purpose: if is_slide { Purpose::Slide } else { purpose },
        is_quiz: *quiz,
        has_paper_words: !plain,
        has_terms,
        has_discs: !emphasis.shows_ring,
        omits_commands: *has_commands,
        ..Room::default()
    };
    let wanted = wanted.with_details(&emphasis.pointing);
    let (table, table_letters) = fit_table(&moment.cluster, wanted);
    let has_side_list = table_letters < wanted.letters;
    let has_foot = is_wide && has_own_rows;
    let height = log_size::measure_rows(&table) + if has_foot { FOOT_HEIGHT } else { 0 };
    let percent = (100 * table_letters).div_ceil(wanted.letters.max(1));
    let (lines, lines_under, line_letters) = if has_side_list {
        // The stylesheet gives the table the rounded percentage, which can be almost a letter more than it needs.
        (lines::count_rows_beside(free_height), 0, wanted.letters * (100 - percent) / 100 - LIST_GAP_LETTERS)
    } else {
        let lines = lines::count_rows_under(&table, free_height, height, place.is_some());
        let lines = if is_slide { lines.min(lines::MAX_SLIDE_LINES) } else { lines };
        (lines, lines, wanted.letters)
    };
    let mut size = TypeSize::of_letter(letter.0);
    if is_slide && table.lines.is_empty() {
        size = size.grow(&table, room, emphasis.pointing.harm().is_some() && notes.is_empty());
    }
    let node = use_node_ref();
    use_effect_with(
        (node.clone(), height, lines_under, percent, size),
        |(node, height, lines, percent, size)| {
            for (name, value) in [
                ("--rows", format!("calc({height} / 100)")),
                ("--lines", lines.to_string()),
                ("--table", format!("{percent}%")),
                ("--growth", px(size.growth)),
                ("--stretch", px(size.stretch)),
            ] {
                AnimatedStyle::of(node, name).into_iter().for_each(|style| style.set(value.clone()));
            }
        },
    );
    let table = Rc::new(table);
    let width = if has_side_list || room.0 == 0.0 { table_letters as f64 * size.letter() } else { room.0 };
    let view = TableView {
        chosen: place,
        selected: if let Some(Selection::Server(id)) = *selection { Some(id) } else { None },
        notes,
        row_height: row_height as i32,
        is_slide,
        has_foot,
        ..TableView::new(&table, &emphasis.pointing, size, width)
    };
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
        is_slide.then_some("on-slide"),
        view.labels_knowledge().then_some("labels-knowledge"),
        (table.groups.len() > 1 || !table.lost.is_empty()).then_some("has-extra-rows"),
    );
    let way_back = place.and_then(|_| cursor.draw_way_back(&table));
    html! {
        <section {class} ref={node}>
            <i class="room-probe" ref={room_probe}></i><i class="letter-probe" ref={letter_probe}></i><i class="row-probe" ref={row_probe}></i>
            if is_slide { <div class="log-buttons">{ for way_back }</div> } else { { key::header(&table, wanted, way_back) } }
            <div class="log-rows log-scroll" tabindex="0" role="group" aria-label={phrase!("log.keys").text()} {onclick} {onkeydown}>
                { view.draw() }
            </div>
            if lines > 0 { { lines::draw(&table, lines, line_letters, place) } }
            <p class="out-of-sight" aria-live="polite">{ for place.and_then(|place| cursor::announce(&table, place)) }</p>
        </section>
    }
}

/// Returns the table and its width in characters. In a wide room, a log with a list leaves a part of the width to that list.
fn fit_table(cluster: &Cluster, room: Room) -> (LogTable, usize) {
    let table = LogTable::of(cluster, room);
    let is_long = table.columns.iter().any(Column::is_past) && !table.columns.iter().any(|it| it.has_label);
    let wants_side = is_long && !room.omits_commands || room.is_wide && !table.lines.is_empty();
    if room.letters < MIN_LETTERS_FOR_SIDE_LIST || !wants_side || !table.has_lines() {
        return (table, room.letters);
    }
    let letters = room.letters * TABLE_PERCENT / 100;
    (LogTable::of(cluster, Room { letters, omits_commands: false, ..room }), letters)
}

/// Draws a static table in the paper's words, without selection or scrolling.
pub fn static_view(cluster: &Cluster) -> Html {
    let room = Room {
        letters: DEFAULT_LETTERS,
        rows: usize::MAX,
        has_paper_words: true,
        has_numbers: true,
        has_knowledge: true,
        purpose: Purpose::Explanation,
        ..Room::default()
    };
    let size = TypeSize::of_letter(0.0);
    let table = LogTable::of(cluster, room);
    let drawn =
        TableView::new(&table, &Pointing::default(), size, DEFAULT_LETTERS as f64 * size.letter()).draw();
    html! { <div class="log shows-all">{ drawn }</div> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagram::svg::Paint;
    use crate::fixture::cluster;

    #[test]
    fn a_wide_room_has_the_roles_and_names_the_highest_saved_index() {
        let cluster = cluster("set timers=off\ntimeout S1\nsettle\nkill S3\nSET x 1\nsettle");
        let fit = |is_wide| {
            fit_table(&cluster, Room { letters: 100, rows: usize::MAX, is_wide, ..Room::default() }).0
        };
        assert_eq!([false, true].map(|is_wide| fit(is_wide).margins.has_roles), [false, true]);
        let table = fit(true);
        let pointing = Pointing::default();
        let view = TableView::new(&table, &pointing, TypeSize::of_letter(0.0), 800.0);
        let foot = view.ruler.draw_saved_index(&Paint::page(""));
        assert!(foot.contains(">saved up to entry 2<"), "the lowest log ends at entry 1: {foot}");
    }
}
