//! Draws a [`LogTable`] as an HTML table. The lines and notes that reach across columns are SVG, which the first cell of
//! each row holds.

use yew::prelude::*;

use crate::diagram::svg::{Paint, Ruler};
use crate::raft::{Index, ServerId};
use crate::story::log::{Column, LogGroup, LogTable, NUMBER_LETTERS, Note};
use crate::story::pointing::Pointing;
use crate::ui::base::log_size::TypeSize;
use crate::ui::view::logs::cursor::Place;
use crate::ui::view::logs::lost;
use crate::ui::view::logs::row::{self, RowNotes};
use crate::words::language::phrase;

/// The least height of a row that has room for two lines of words, in hundredths of their size.
const MIN_TALL_ROW: i32 = 260;

/// A table, and all that decides how it is drawn.
pub(crate) struct TableView<'a> {
    pub(super) ruler: Ruler<'a>,
    pub(super) pointing: &'a Pointing,
    /// The entry at the cursor, and the selected server.
    pub(super) chosen: Option<Place>,
    pub(super) selected: Option<ServerId>,
    pub(super) notes: &'a [Note],
    /// The height of a row, in pixels; zero if it isn't measured.
    pub(super) row_height: i32,
    pub(super) is_slide: bool,
    /// Whether a row under the logs names the highest saved index.
    pub(super) has_foot: bool,
    /// What a puzzle says in each row; empty for the logs of a run.
    pub(super) puzzle: &'a [RowNotes],
}

impl<'a> TableView<'a> {
    /// Returns the plain view of a table that is `width` pixels wide.
    pub(super) fn new(
        table: &'a LogTable,
        pointing: &'a Pointing,
        size: TypeSize,
        width: f64,
    ) -> TableView<'a> {
        let ruler = Ruler {
            table,
            left: (table.margins.head_letters as f64 * size.letter()) as i32,
            hundred_letters: (100.0 * size.letter()) as usize,
            right: width as i32,
            font: size.small().round() as i32,
        };
        TableView {
            ruler,
            pointing,
            chosen: None,
            selected: None,
            notes: &[],
            row_height: 0,
            is_slide: false,
            has_foot: false,
            puzzle: &[],
        }
    }

    /// Returns whether a row has room for two lines of words.
    pub(super) fn has_tall_rows(&self) -> bool {
        100 * self.row_height >= MIN_TALL_ROW * self.ruler.font
    }

    /// Returns whether each mark of a commitIndex has its own words. Elsewhere the heading explains the mark.
    pub(super) fn labels_knowledge(&self) -> bool {
        self.is_slide && self.ruler.table.has_knowledge
    }

    /// Returns the number of columns with nextIndex and matchIndex. Without a leader they are left empty.
    pub(super) fn count_numbers(&self) -> usize {
        let table = self.ruler.table;
        if table.rows().any(|row| row.pointers.next.is_some()) { table.margins.numbers } else { 0 }
    }

    pub(super) fn draw(&self) -> Html {
        let ruler = self.ruler;
        let table = ruler.table;
        let numbers = self.count_numbers();
        let heading = |column: &Column| {
            let width = ruler.locate(column.index) - ruler.locate(column.first().previous());
            let (fold, name) = column.is_past().then(|| (column.index.to_string(), column.heading())).unzip();
            html! { <th scope="col" width={width.to_string()} data-fold={fold}><small>{ table.heading(column) }</small>{ for name.map(hide) }</th> }
        };
        let class = classes!(
            (!table.margins.has_roles).then_some("no-roles"),
            self.has_tall_rows().then_some("tall-rows"),
            table.is_empty().then_some("blank")
        );
        html! {
            <table aria-label={phrase!("log.title").text()} {class}>
                <thead><tr>
                    <th scope="col" width={ruler.left.to_string()}>
                        <small aria-hidden="true">{ phrase!("log.index").text() }</small>{ hide(phrase!("log.index").to_string()) }
                        if table.columns.iter().any(Column::is_past) { { frame("spans", &ruler.draw_band_headings("currentColor")) } }
                    </th>
                    <>{ for table.columns.iter().map(heading) }</>
                    <td></td>
                    if numbers > 0 { { self.draw_number_headings(numbers) } }
                </tr></thead>
                <>{ for table.groups.iter().enumerate().map(|(nth, group)| self.draw_group(nth, group)) }</>
                if !table.lost.is_empty() { { lost::draw(table) } }
            </table>
        }
    }

    fn draw_group(&self, nth: usize, group: &LogGroup) -> Html {
        let ruler = self.ruler;
        let groups = &ruler.table.groups;
        let paint = Paint::page("");
        let columns = AttrValue::from((ruler.table.columns.len() + 2 + self.count_numbers()).to_string());
        let mut above: &[(Index, Index)] = match groups[..nth].last().and_then(|before| before.rows.last()) {
            Some(row) => &row.saved,
            None => group.rows.first().map_or(&[][..], |row| &row.saved),
        };
        let split = (nth > 0).then(|| frame("saved", &ruler.draw_split(above, &paint)));
        let mut notes = match self.notes {
            [] => String::new(),
            notes => ruler.draw_notes(group, notes, self.row_height, self.is_slide, &paint),
        };
        let mut rows = Vec::new();
        for (at, line) in group.rows.iter().enumerate() {
            let drawings = html! {
                <>{ frame("saved", &ruler.draw_saved(above, &line.saved, &paint)) }{ frame("log-notes", &std::mem::take(&mut notes)) }</>
            };
            rows.push(row::draw(self, line, self.puzzle.get(at), drawings));
            above = &line.saved;
        }
        let foot = match nth + 1 == groups.len() {
            true if self.is_slide => Some(ruler.draw_saved_word(&paint)),
            true if self.has_foot => Some(ruler.draw_saved_index(&paint)),
            _ => None,
        };
        html! {
            <tbody data-committed-to={(group.saved_to.0 > 0).then(|| group.saved_to.to_string())}>
                if let Some(split) = split {
                    <tr class="walled"><td colspan={columns.clone()}>{ split }{ hide(phrase!("log.wall").to_string()) }</td></tr>
                }
                <>{ for rows }</>
                if let Some(foot) = foot {
                    <tr class="under" aria-hidden="true"><td colspan={columns}>{ frame("saved", &foot) }</td></tr>
                }
            </tbody>
        }
    }

    /// Draws the headings of nextIndex and matchIndex. The first has the arrow that marks nextIndex in a row.
    fn draw_number_headings(&self, count: usize) -> Html {
        let heading = |(letters, (word, name)): (&usize, &(&'static str, &'static str))| {
            html! {
                <th scope="col" class="number" width={(letters * self.ruler.hundred_letters / 100).to_string()} aria-label={*name} title={*name}>
                    <small>if *word == "next" { <i class="next"></i> }{ *word }</small>
                </th>
            }
        };
        NUMBER_LETTERS[..count].iter().zip(&row::POINTERS).map(heading).collect()
    }
}

/// Draws the logs of a puzzle, with an item of `notes` for each row. The stylesheet sets the widths of the columns.
pub(crate) fn draw_puzzle(table: &LogTable, notes: &[RowNotes]) -> Html {
    let pointing = Pointing::default();
    TableView { puzzle: notes, ..TableView::new(table, &pointing, TypeSize::of_letter(0.0), 0.0) }.draw()
}

/// Draws words that only a screen reader shows.
pub(super) fn hide(words: String) -> Html {
    html! { <span class="out-of-sight">{ words }</span> }
}

/// Puts what a [`Ruler`] has drawn into the first cell of a row. The ruler has escaped all texts.
pub(super) fn frame(class: &str, drawn: &str) -> Html {
    if drawn.is_empty() {
        return Html::default();
    }
    Html::from_html_unchecked(format!(r#"<svg class="{class}" aria-hidden="true">{drawn}</svg>"#).into())
}
