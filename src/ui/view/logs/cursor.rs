//! Looks up any entry, by pointer or by keyboard. The *cursor* is the entry that the visitor looks at: it gets a box, even
//! in the past, and a line under the table spells it out.

use web_sys::Element;
use yew::prelude::*;

use crate::raft::{Index, ServerId};
use crate::story::log::{Column, LogCell, LogTable};
use crate::ui::base::selection::Selection;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::logs::row::describe_box;
use crate::words::language::phrase;

/// A server, and an index in its log.
pub(super) type Place = (ServerId, Index);

/// With the Shift key, the cursor crosses the whole log in this number of steps.
const LONG_STEPS: u64 = 10;

/// What the handlers need to move the cursor.
#[derive(Clone)]
pub(super) struct Cursor {
    /// The entry that was looked up, or else the selected entry; `None` if there is neither.
    pub place: Option<Place>,
    pub is_entry_selected: bool,
    pub set: UseStateSetter<Option<Place>>,
    pub send: Callback<Msg>,
}

impl Cursor {
    fn select(&self, selection: Selection) {
        self.set.set(None);
        self.send.emit(Action::Select(Some(selection)).into());
    }

    fn return_to_newest(&self) {
        self.set.set(None);
        if self.is_entry_selected {
            self.send.emit(Action::Select(None).into());
        }
    }

    /// Selects the entry or the server that was pressed, or looks up the place in a past.
    pub(super) fn press(&self, event: &MouseEvent, table: &LogTable) -> Option<()> {
        let target: Element = event.target_dyn_into()?;
        let find = |name: &str| target.closest(&format!("[{name}]")).ok().flatten();
        let read = |name: &str| find(name)?.get_attribute(name);
        let place = read("data-entry").as_deref().and_then(parse_place);
        if let Some(cell) = find("data-fold") {
            let last = Index(read("data-fold")?.parse().ok()?);
            let past = table.columns.iter().find(|column| column.contains(last))?;
            let area = cell.get_bounding_client_rect();
            let share = ((f64::from(event.client_x()) - area.left()) / area.width()).clamp(0.0, 1.0);
            let position =
                table.locate(past.first().previous()) + (share * 100.0 * past.letters as f64) as usize;
            let index = table.find_index(position).min(last);
            let server = place.map(|it| it.0).or_else(|| Some(find_longest(table)?.0))?;
            self.set.set(Some((server, index)));
        } else if let Some((server, index)) = place {
            self.select(Selection::Entry(server, index));
        } else {
            self.select(Selection::Server(parse_server(&read("data-of")?)?));
        }
        Some(())
    }

    /// Moves the cursor, selects its entry, or returns to the newest entries.
    pub(super) fn press_key(&self, event: &KeyboardEvent, table: &LogTable) {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        match (&*event.key(), self.place) {
            ("End" | "Escape", Some(_)) => self.return_to_newest(),
            ("Enter", Some((server, index))) => self.select(Selection::Entry(server, index)),
            (key, place) => match move_by_key(table, place, key, event.shift_key()) {
                Some(place) => self.set.set(Some(place)),
                None => return,
            },
        }
        // Elsewhere these keys step through the run.
        event.prevent_default();
        event.stop_propagation();
    }

    /// Draws the button that leads back to the newest entries; `None` if all entries have boxes.
    pub(super) fn draw_way_back(&self, table: &LogTable) -> Option<Html> {
        let cursor = self.clone();
        table.columns.iter().any(Column::is_past).then(|| {
            html! { <button class="link-button" onclick={move |_| cursor.return_to_newest()}>{ phrase!("log.newest").text() }</button> }
        })
    }
}

/// Tells a screen reader whose entry the cursor is on, and the entry's state; `None` if the server has no row.
pub(super) fn announce(table: &LogTable, (server, index): Place) -> Option<String> {
    let row = table.rows().find(|row| row.servers.contains(&server))?;
    let at = table.columns.iter().position(|column| column.contains(index))?;
    let words = match row.cells[at] {
        LogCell::InSnapshot => {
            format!("{}, {}", phrase!("tally.entry", index = index), phrase!("log.snapshot"))
        }
        LogCell::Missing | LogCell::Past { .. } | LogCell::Entry { .. } => describe_box(table, row, at),
    };
    let servers = Vec::from_iter(row.servers.iter().map(ServerId::to_string)).join(", ");
    Some(phrase!("log.remark", entry = servers, words = words).to_string())
}

/// Returns the last entry of the longest log.
fn find_longest(table: &LogTable) -> Option<Place> {
    table.rows().max_by_key(|row| (row.end, row.leads)).map(|row| (row.servers[0], row.end))
}

/// Returns where a key moves the cursor; `None` for any other key, and if all logs are empty. Without a cursor, an arrow key
/// leads to the newest entry.
fn move_by_key(table: &LogTable, place: Option<Place>, key: &str, is_long_step: bool) -> Option<Place> {
    let rows: Vec<_> = table.rows().filter(|row| row.end.0 > 0).collect();
    let (server, Index(index)) = place.or_else(|| find_longest(table))?;
    let row = rows.iter().position(|row| row.servers.contains(&server)).unwrap_or(0);
    let step = if is_long_step { table.end().0.div_ceil(LONG_STEPS) } else { 1 };
    let (row, index) = match key {
        "Home" => (row, 1),
        "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" if place.is_none() => (row, index),
        "ArrowLeft" => (row, index.saturating_sub(step)),
        "ArrowRight" => (row, index + step),
        "ArrowUp" => (row.saturating_sub(1), index),
        "ArrowDown" => (row + 1, index),
        _ => return None,
    };
    let row = rows.get(row).or(rows.last())?;
    Some((row.servers[0], Index(index.clamp(1, row.end.0))))
}

fn parse_server(name: &str) -> Option<ServerId> {
    Some(ServerId(name.strip_prefix('S')?.parse().ok()?))
}

/// Parses `S1:5`.
fn parse_place(place: &str) -> Option<Place> {
    let (server, index) = place.split_once(':')?;
    Some((parse_server(server)?, Index(index.parse().ok()?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::story::log::Room;

    #[test]
    fn parses_a_server_and_an_index() {
        assert_eq!(parse_place("S12:5"), Some((ServerId(12), Index(5))));
        assert_eq!(parse_place("c1:5"), None);
    }

    #[test]
    fn the_cursor_announces_the_server_and_the_state() {
        let cluster = cluster("set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle");
        let table = LogTable::of(&cluster, Room { letters: 47, rows: usize::MAX, ..Room::default() });
        let [leader, follower] = [1, 2].map(|id| announce(&table, (ServerId(id), Index(2))).unwrap());
        assert_eq!(leader, "S1: index 2, term 1, x = 1, saved and applied");
        assert_eq!(follower, "S2: index 2, term 1, x = 1, saved, not applied yet");
    }

    #[test]
    fn the_keys_reach_every_entry_and_stay_within_each_log() {
        let writes = "SET x 1\nsettle\n".repeat(29);
        let cluster = cluster(&format!("set timers=off fsync=0ms\ntimeout S1\nsettle\nkill S3\n{writes}"));
        let table = LogTable::of(&cluster, Room { letters: 47, rows: usize::MAX, ..Room::default() });
        let press = |keys: &str| {
            let move_on = |place, key: &str| {
                move_by_key(&table, place, key.trim_start_matches('+'), key.starts_with('+'))
            };
            keys.split(' ').fold(None, move_on).map(|(server, index)| format!("{server}:{index}"))
        };
        assert_eq!(press("ArrowLeft").unwrap(), "S1:30");
        assert_eq!(press("ArrowLeft ArrowRight ArrowUp").unwrap(), "S1:30");
        assert_eq!(press("ArrowLeft ArrowLeft +ArrowLeft ArrowDown").unwrap(), "S2:26");
        assert_eq!(press("ArrowLeft ArrowDown ArrowDown ArrowDown").unwrap(), "S3:1");
        assert_eq!(press("Home ArrowLeft ArrowRight").unwrap(), "S1:2");
        assert_eq!(press("PageDown"), None);
    }
}
