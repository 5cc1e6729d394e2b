//! The row under the logs with the committed entries that were lost, struck out.

use yew::prelude::*;

use crate::story::log::{Column, Label, LogTable, LostCell};
use crate::ui::base::term::hue;
use crate::ui::draw::glyph::server::short_term;
use crate::ui::view::logs::row::hollow_crown;
use crate::words::language::phrase;

/// Draws the row.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn draw(table: &LogTable) -> Html {
    let cell = |(lost, column): (&Option<LostCell>, &Column)| match lost {
        Some(lost) => entry(lost, *column, table.has_terms),
        None => html! { <td></td> },
    };
    html! {
        <tfoot><tr class="lost-entries">
            <th scope="row">{ phrase!("log.lost").text() }</th>
            { for table.lost.iter().zip(&table.columns).map(cell) }
        </tr></tfoot>
    }
}

fn entry(LostCell { index, term, label }: &LostCell, column: Column, has_terms: bool) -> Html {
    let (what, drawn) = match label {
        Label::Blank => (phrase!("count.entries", n = 1usize).to_string(), None),
        Label::Crown => (phrase!("log.crown").to_string(), Some(hollow_crown())),
        Label::Words(words) => (words.clone(), Some(html! { <span>{ words }</span> })),
    };
    let what = phrase!("log.entry", index = *index, term = *term, what = what);
    let name = AttrValue::from(phrase!("log.entry.lost", what = what).to_string());
    let drawn = drawn.filter(|_| column.has_label && column.count == 1);
    let has_term = has_terms || drawn.is_none() || *label == Label::Crown;
    let shown_term = if has_terms || drawn.is_some() { term.to_string() } else { short_term(*term) };
    html! {
        <td data-lost={index.to_string()} aria-label={name.clone()} title={name}>
            <div class={classes!("entry", "struck", hue(*term))}><span>
                if has_term { <b class={classes!("entry-term", (!has_terms).then_some("lettered"))}>{ shown_term }</b> }
                { for drawn }
            </span></div>
        </td>
    }
}
