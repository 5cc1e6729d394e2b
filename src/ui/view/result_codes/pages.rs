//! Draws a long table or list one page at a time, because a browser takes seconds to lay out thousands of rows.

use std::ops::Range;

use yew::prelude::*;

use crate::ui::view::drop_down::DropDown;
use crate::words::language::phrase;

const MAX_PAGE_ROWS: usize = 100;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The number of all rows.
    pub count: usize,
    /// The position of the row whose page is shown first.
    #[prop_or_default]
    pub wanted: usize,
    /// Draws the table with the rows at these positions.
    pub draw: Callback<Range<usize>, Html>,
}

/// Draws one page, below a list of all pages if there are several.
#[component]
pub(super) fn Pages(Props { count, wanted, draw }: &Props) -> Html {
    let chosen = use_state(|| *wanted);
    let shown = find_page(*chosen, *count);
    let mut options = Vec::new();
    for row in (0..*count).step_by(MAX_PAGE_ROWS) {
        let label = phrase!("codes.rows", first = row + 1, last = find_page(row, *count).end, all = *count);
        options.push((row.to_string(), label.to_string()));
    }
    let on_choose = Callback::from(move |row: String| chosen.set(row.parse().unwrap_or_default()));
    html! {
        <>
            if options.len() > 1 {
                <p><DropDown {options} value={shown.start.to_string()} {on_choose} label={phrase!("codes.rows.choose").text()} /></p>
            }
            { draw.emit(shown) }
        </>
    }
}

/// Returns the rows of the page that has this row, or of the last page if the table has become shorter.
fn find_page(row: usize, count: usize) -> Range<usize> {
    let first = row.min(count.saturating_sub(1)) / MAX_PAGE_ROWS * MAX_PAGE_ROWS;
    first..count.min(first + MAX_PAGE_ROWS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_is_on_a_page_of_limited_size() {
        for count in [1, MAX_PAGE_ROWS, MAX_PAGE_ROWS + 1, 1_234] {
            for row in 0..count {
                let page = find_page(row, count);
                assert!(page.contains(&row) && page.len() <= MAX_PAGE_ROWS && page.end <= count);
            }
            assert_eq!(find_page(5_000, count), find_page(count - 1, count));
        }
        assert!(find_page(7, 0).is_empty());
    }
}
