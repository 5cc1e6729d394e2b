//! The list beside or under the table, which spells out the entries whose boxes have no room for commands.

use yew::prelude::*;

use crate::story::log::{EntryLine, Listing, LogTable, key_name};
use crate::ui::base::term::hue;
use crate::ui::view::logs::cursor::Place;
use crate::ui::view::logs::row::name_fill;

/// The height of a line, in hundredths of a row. `styles/logs.css` has the same value.
const LINE_HEIGHT: usize = 90;
/// The table's rows shrink to the first height for the first [`MIN_LINES`], and to the second for further lines.
const MIN_ROW_HEIGHT: usize = 90;
const USUAL_ROW_HEIGHT: usize = 110;
const MIN_LINES: usize = 5;
/// The number of lines under the table of a slide.
pub(super) const MAX_SLIDE_LINES: usize = 3;

/// Returns the number of rows of a list beside the table. The height is in hundredths of a row.
pub(super) fn count_rows_beside(free_height: usize) -> usize {
    (free_height / LINE_HEIGHT).max(1)
}

/// Returns the number of rows that are kept for a list under the table. It doesn't depend on the entries, so the table holds
/// still. The heights are in hundredths of a row.
pub(super) fn count_rows_under(
    table: &LogTable,
    free_height: usize,
    table_height: usize,
    has_cursor: bool,
) -> usize {
    if !table.has_lines() {
        return 0;
    }
    let fitting =
        |row_height: usize| free_height.saturating_sub(table_height * row_height / 100) / LINE_HEIGHT;
    fitting(MIN_ROW_HEIGHT).min(MIN_LINES).max(fitting(USUAL_ROW_HEIGHT)).max(usize::from(has_cursor))
}

/// Draws the lines that fit a number of rows of this width in characters.
pub(super) fn draw(table: &LogTable, rows: usize, letters: usize, chosen: Option<Place>) -> Html {
    let Listing { lines, omission, has_omission_row } = table.list_entries(rows, letters, chosen);
    let draw_line = |(nth, line): (usize, &EntryLine)| {
        let class = classes!(
            "entry",
            hue(line.term),
            if line.holders.is_empty() { "struck" } else { name_fill(line.is_saved) },
            line.changes_members.then_some("of-members"),
        );
        let is_chosen = chosen.is_some_and(|place| line.is_at(place));
        let beside = if nth == 0 && !has_omission_row { omission.as_str() } else { "" };
        html! {
            // The pointer marks the element itself, so another entry must get another element.
            <li key={format!("{nth} {}", line.index)} data-line-of={line.index.to_string()} data-about={line.command.as_ref().map(|it| key_name(it.key()))}
                aria-current={is_chosen.then_some("true")}>
                <span>{ line.name() }</span>
                <i {class}>{ &line.face.term }</i>
                <p>
                    if line.command.is_some() { <code>{ line.break_at_spaces(letters, beside) }</code> } else { <em>{ &line.words }</em> }
                    if !line.remark.is_empty() { { " " }<b>{ &line.remark }</b> }
                </p>
                if !beside.is_empty() { <small>{ beside }</small> }
            </li>
        }
    };
    html! {
        <ul class="log-lines">
            if has_omission_row { <li class="omission">{ &omission }</li> }
            <>{ for lines.iter().enumerate().map(draw_line) }</>
        </ul>
    }
}
