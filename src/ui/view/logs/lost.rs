//! The row under the logs with the committed entries that were lost, struck out.

use yew::prelude::*;

use crate::story::log::{LogTable, LostCell};
use crate::ui::base::term::hue;
use crate::ui::view::logs::row::{describe_label, draw_face};
use crate::words::language::phrase;

/// Draws the row.
pub(super) fn draw(table: &LogTable) -> Html {
    let cell = |lost: &Option<LostCell>| match lost {
        Some(lost) => entry(lost),
        None => html! { <td></td> },
    };
    html! {
        <tfoot><tr class="lost-entries">
            <th scope="row">{ phrase!("log.lost").text() }</th>
            { for table.lost.iter().map(cell) }
        </tr></tfoot>
    }
}

fn entry(LostCell { index, term, label, face }: &LostCell) -> Html {
    let what = phrase!("log.entry", index = *index, term = *term, what = describe_label(label));
    let name = AttrValue::from(phrase!("log.entry.lost", what = what).to_string());
    html! {
        <td data-lost={index.to_string()} aria-label={name.clone()} title={name}>
            <div class={classes!("entry", "struck", hue(*term))}>{ draw_face(face) }</div>
        </td>
    }
}
