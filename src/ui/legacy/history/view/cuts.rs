//! The brackets above the lanes that show which links were cut, and when.

use yew::prelude::*;

use crate::ui::legacy::history::picture::parts::Picture;

/// Pixels between the start of a bracket and its label. They leave room for the flag of a note at the same moment.
const LABEL_INDENT: f64 = 14.0;

/// Renders a bracket for each cut that began before `end`. The latest is always labelled, earlier ones only
/// if the label fits.
///
/// Returns two layers: pinned labels, positioned from the left edge of the lanes, and the parts that scroll
/// with the picture.
pub fn brackets(Picture { cuts, letter, .. }: &Picture, shift: f64, end: f64) -> (Html, Html) {
    let text_width = |text: &str| text.len() as f64 * letter;
    let mut room = end - 8.0;
    let (mut pinned, mut scrolling): (Vec<Html>, Vec<Html>) = Default::default();
    let done = cuts.partition_point(|(from, ..)| (from + shift).round() <= end.round());
    for (index, (from, to, text)) in cuts[..done].iter().enumerate().rev() {
        let (start, to) = ((from + shift).round(), (to + shift).round());
        let latest = index + 1 == done;
        let begin = (start + LABEL_INDENT).max(4.0);
        let left = begin.min(if latest { room - text_width(text) } else { f64::MAX }).max(4.0);
        let fits = latest || left + text_width(text) <= room.min(to);
        room = room.min(if fits { left } else { start } - 8.0);
        let moves = begin > 4.0 && left == begin;
        let word = |x: f64| html! { <text key={index} class="cut" x={x.round().to_string()} y="12">{ if fits { text } else { "" } }</text> };
        scrolling.push(html! {
            <g key={index}>
                <path class="bracket" d={format!("M{from} 22v-6H{}v6", (to - shift).round())} />
                { if moves { word(left - shift) } else { Html::default() } }
            </g>
        });
        if !moves {
            pinned.push(word(left));
        }
    }
    (html! { <g>{ for pinned }</g> }, html! { <g>{ for scrolling }</g> })
}
