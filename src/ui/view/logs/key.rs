//! The heading of the logs. It explains as many marks as have room, and its button lists them all.

use yew::prelude::*;

use crate::story::log::{LogCell, LogTable, Room, mark_as_term};
use crate::ui::draw::geometry::text::text_width;
use crate::ui::view::header::popover::use_popover;
use crate::ui::view::logs::row::{POINTERS, flag};
use crate::words::language::{Phrase, phrase};

/// The width of the title with the button, and of a mark with the space around it, in characters.
const TITLE_LETTERS: usize = 7;
const MARK_LETTERS: usize = 3;
/// The width of a character, in em of the heading's type.
const LETTER_WIDTH: f64 = 0.66;

/// A mark and its meaning. A hint about the whole table has no mark.
type Item = (Option<Html>, String);

/// Draws the heading. The button `way_back` takes the place of the explanations.
pub(super) fn header(table: &LogTable, room: Room, way_back: Option<Html>) -> Html {
    let mut letters = TITLE_LETTERS;
    let mut items = Vec::new();
    for item in list_urgent(table, room) {
        let width = (text_width(&item.1, 1.0) / LETTER_WIDTH).ceil() as usize
            + if item.0.is_some() { MARK_LETTERS } else { 1 };
        if items.is_empty() || letters + width <= room.letters {
            letters += width;
            items.push(draw_item(item));
        }
    }
    html! {
        <header>
            <h2>{ phrase!("log.title").text() }</h2><ul class="pointers">{ for items }</ul>
            if !table.is_empty() { <div class="log-buttons">{ for way_back }<Key has_paper_words={room.has_paper_words} /></div> }
        </header>
    }
}

fn draw_item((mark, words): Item) -> Html {
    html! { <li>{ for mark }{ words }</li> }
}

fn explain_box(class: &'static str, meaning: &Phrase) -> Item {
    (Some(html! { <i class={classes!("entry", class)}></i> }), meaning.to_string())
}

fn explain_knowledge() -> Item {
    (Some(html! { <i class="knows"></i> }), phrase!("log.key.knows").to_string())
}

fn explain_terms() -> Item {
    let marked = mark_as_term("1");
    (None, marked.map_or(phrase!("log.terms"), |mark| phrase!("log.terms.marked", mark = mark)).to_string())
}

/// Returns what the heading says about a table, the most important first.
fn list_urgent(table: &LogTable, room: Room) -> Vec<Item> {
    let mut items =
        Vec::from_iter((!room.has_knowledge).then(|| (None, phrase!("log.subtitle").to_string())));
    let has_boxes = table.columns.iter().any(|column| !column.has_label);
    let has_commands =
        table.rows().flat_map(|row| &row.cells).any(|it| matches!(it, LogCell::Entry { key: Some(_), .. }));
    if !has_boxes && !has_commands {
        return items;
    }
    items.push(explain_box("committed", &phrase!("log.saved")));
    items.push(explain_box("stored", &phrase!("log.key.hollow")));
    items.extend(room.has_knowledge.then(explain_knowledge));
    items.push(explain_terms());
    items
}

#[derive(Properties, PartialEq)]
struct KeyProps {
    has_paper_words: bool,
}

#[component]
fn Key(props: &KeyProps) -> Html {
    let is_open = use_popover(".log-buttons");
    let handle = is_open.clone();
    let name = phrase!("log.key").text();
    html! {
        <>
            <button class="log-key-button" title={name} aria-label={name} aria-expanded={is_open.to_string()} onclick={move |_| handle.set(!*handle)}></button>
            if *is_open { <ul class="log-key shows-all" tabindex="0" aria-label={name}>{ draw_all(props) }</ul> }
        </>
    }
}

/// Explains every mark that the logs can have, so that one which has just gone can be looked up too.
fn draw_all(&KeyProps { has_paper_words }: &KeyProps) -> Html {
    let mut items = vec![
        explain_terms(),
        explain_box("stored", &phrase!("legend.copied_not")),
        explain_box("committed", &phrase!("legend.saved_committed")),
        explain_knowledge(),
        explain_box("committed applied", &phrase!("legend.saved_applied")),
        explain_box("stored unsynced", &phrase!("log.key.unsynced")),
        (Some(html! { <b class="differs">{ "≠" }</b> }), phrase!("log.differs").to_string()),
        (Some(flag()), phrase!("log.line.noop").to_string()),
        explain_box("of-members", &phrase!("log.key.members")),
        (
            Some(html! { <i class="entry committed repeated"><span>{ "x" }</span></i> }),
            phrase!("log.key.repeat").to_string(),
        ),
        explain_box("compacted", &phrase!("log.snapshot")),
        explain_box("folded", &phrase!("log.key.past")),
        explain_box("struck", &phrase!("log.lost")),
    ];
    if has_paper_words {
        items.extend(POINTERS.map(|(class, name)| (Some(html! { <i {class}></i> }), name.to_string())));
    }
    items.push((None, phrase!("log.key.on_demand").to_string()));
    items.into_iter().map(draw_item).collect()
}
