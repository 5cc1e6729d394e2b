//! One row of the log table: a server, its entries, and the indexes that point into them.

use yew::prelude::*;

use crate::diagram::svg::{Paint, Ruler};
use crate::facts::Status;
use crate::raft::{Index, ServerId};
use crate::store::shown;
use crate::story::log::{Column, Face, Fill, Label, LogCell, LogLine, LogTable, Pointers, Shade, name_range};
use crate::ui::base::term::hue;
use crate::ui::draw::glyph::{CROWN, FLAG, RECEIPT};
use crate::ui::view::logs::cursor::Place;
use crate::words::count_letters;
use crate::words::language::phrase;

/// The class and the name of each mark of [`Pointers`].
pub(crate) const POINTERS: [(&str, &str); 2] = [("next", "nextIndex"), ("match", "matchIndex")];
/// The numbers of servers that a shared row names, without and with room for a role. More are counted.
const MAX_NAMED_SERVERS: [usize; 2] = [2, 3];
/// The number of characters of a command in an entry's name for a screen reader.
const MAX_SPOKEN_LETTERS: usize = 80;

/// What a log puzzle says in a row, in place of a running server's name and states.
pub(crate) struct RowNotes {
    pub name: String,
    pub remark: Html,
    /// Each entry's classes, and its words for a screen reader.
    pub entries: Vec<(Classes, String)>,
}

/// Draws a row. `numbers` is the number of columns with nextIndex and matchIndex.
pub(super) fn draw(
    line: &LogLine,
    ruler: Ruler,
    chosen: Option<Place>,
    notes: Option<&RowNotes>,
    numbers: usize,
    outline: Option<Html>,
) -> Html {
    let marks = line.list_marks(numbers);
    let has_spans = !line.spans.is_empty() || ruler.table.columns.iter().any(Column::is_past);
    let drawings = html! { <>{ for has_spans.then(|| spans(line, ruler, marks)) }{ for outline }</> };
    html! {
        <tr key={line.servers[0].0} class={classes!(line.leads.then_some("leads"), line.is_down.then_some("down"))}>
            { head(line, ruler.table, notes, drawings) }
            { cells(line, ruler.table, chosen, notes, marks) }
            if numbers > 0 { { draw_numbers(line.pointers, numbers) } }
        </tr>
    }
}

/// Draws a row's name. The `drawings` reach from there over the row's cells.
fn head(line: &LogLine, table: &LogTable, notes: Option<&RowNotes>, drawings: Html) -> Html {
    let name = |id: &ServerId| notes.map_or_else(|| id.to_string(), |notes| notes.name.clone());
    let names: Vec<String> = line.servers.iter().map(name).collect();
    let count = phrase!("count.servers", n = names.len()).to_string();
    let name = match names.len() {
        n if n <= MAX_NAMED_SERVERS[usize::from(table.margins.has_roles)] => names.join(" "),
        _ if table.margins.has_roles && count_letters(&count) <= table.margins.head_letters => count,
        n if line.servers[n - 1].0 - line.servers[0].0 == n as u16 - 1 => {
            format!("{}–{}", names[0], line.servers[n - 1].0)
        }
        _ => format!("{}…", names[0]),
    };
    let commit = line.pointers.commit.map(|index| format!(" · commitIndex {index}")).unwrap_or_default();
    let has_role = table.margins.has_roles && names.len() == 1;
    html! {
        <th scope="row" title={format!("{} {}{commit}", names.join(", "), line.role)}>
            <b data-of={(names.len() == 1).then(|| names[0].clone())}>{ name }</b>{ " " }
            if has_role {
                <small>{ line.role }</small>
            } else {
                <span class="out-of-sight">{ line.role }</span>{ for line.leads.then(|| crown_for(line.is_old_leader)) }
            }
            { drawings }
        </th>
    }
}

/// Draws a row's entries with the `marks` that point into them, and after them the server's receipt for the last entry.
fn cells(
    line: &LogLine,
    table: &LogTable,
    chosen: Option<Place>,
    notes: Option<&RowNotes>,
    marks: Pointers,
) -> Html {
    let empty = |index: Index, content: Option<Html>| {
        let sign = content.or_else(|| (line.has_receipt && index == line.end.next()).then(receipt));
        html! { <td key={index.0} class="after">{ for sign }{ pointers(marks, index) }</td> }
    };
    let cell = |(at, column): (usize, &Column)| match &line.cells[at] {
        LogCell::Entry { .. } => entry(line, at, table, chosen, notes, marks),
        LogCell::Missing if !column.is_past() => empty(column.index, None),
        LogCell::Missing | LogCell::InSnapshot | LogCell::Past { .. } => under_spans(line, at, column, marks),
    };
    let after = empty(table.end().next(), notes.map(|notes| notes.remark.clone()));
    table.columns.iter().enumerate().map(cell).chain([after]).collect()
}

pub(super) fn receipt() -> Html {
    let name = phrase!("log.receipt").text();
    html! { <svg class="receipt" viewBox="-7 -9 14 18" role="img" aria-label={name}><title>{ name }</title><path d={RECEIPT} /></svg> }
}

/// Draws the cells of nextIndex and matchIndex, or only the first.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn draw_numbers(Pointers { next, matched, .. }: Pointers, count: usize) -> Html {
    let number = |index: &Option<Index>| html! { <td class="number"><span>{ for index.map(|it| it.to_string()) }</span></td> };
    [next, matched][..count].iter().map(number).collect()
}

/// Draws the marks that point at an index.
fn pointers(Pointers { next, matched, .. }: Pointers, index: Index) -> Html {
    let marks = [(next == Some(index), "next"), (matched == Some(index), "match")];
    marks.into_iter().filter(|(is_drawn, _)| *is_drawn).map(|(_, class)| html! { <i {class}></i> }).collect()
}

/// Draws a row's snapshot and past, and the receipt of a log that ends within a past.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn spans(line: &LogLine, ruler: Ruler, marks: Pointers) -> Html {
    let mut drawn = ruler.draw_spans(line, marks, &Paint::page(""));
    if line.has_receipt && ruler.table.columns.iter().any(|it| it.is_past() && it.contains(line.end.next())) {
        let x = ruler.locate(line.end) + 1;
        drawn += &format!(
            r#"<svg x="{x}" y="50%" overflow="visible"><path class="receipt" d="{RECEIPT}" transform="scale(.6)"/></svg>"#
        );
    }
    frame_spans(&drawn)
}

/// Puts what a [`Ruler`] has drawn into the first cell of a row. The ruler has escaped all texts.
pub(super) fn frame_spans(drawn: &str) -> Html {
    Html::from_html_unchecked(format!(r#"<svg class="spans" aria-hidden="true">{drawn}</svg>"#).into())
}

/// Draws the cell under a past or a snapshot. It takes the presses, and has the words and attributes of the spans.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn under_spans(line: &LogLine, at: usize, column: &Column, marks: Pointers) -> Html {
    let server = line.servers[0];
    let snapshot = line.spans.first().filter(|span| span.fill == Fill::Snapshot);
    let snapshot =
        snapshot.filter(|span| column.contains(span.last)).map(|span| format!("{server}:{}", span.last));
    let conflicts = line.conflict.is_some_and(|from| from <= column.index);
    let (place, term, status, fold) = match line.cells[at] {
        LogCell::Past { last, term, status, .. } => {
            let status = if conflicts { "conflict" } else { status.name() };
            (Some(format!("{server}:{last}")), Some(term.to_string()), Some(status), last)
        }
        LogCell::Missing | LogCell::InSnapshot | LogCell::Entry { .. } => (None, None, None, column.index),
    };
    let name = match &line.cells[at] {
        LogCell::InSnapshot if line.snapshot_data.is_empty() => phrase!("log.snapshot").to_string(),
        LogCell::InSnapshot => format!("{}: {}", phrase!("log.snapshot"), line.snapshot_data),
        cell => describe_entry(cell, column, conflicts),
    };
    let name = (!name.is_empty()).then(|| AttrValue::from(name));
    html! {
        <td key={column.index.0} data-entry={place} data-term={term} data-status={status} data-snapshot={snapshot}
            data-fold={column.is_past().then(|| fold.to_string())} aria-label={name.clone()} title={name}>
            if !column.is_past() { { pointers(marks, column.index) } }
        </td>
    }
}

fn entry(
    line: &LogLine,
    at: usize,
    table: &LogTable,
    chosen: Option<Place>,
    notes: Option<&RowNotes>,
    marks: Pointers,
) -> Html {
    let (server, column) = (line.servers[0], &table.columns[at]);
    let LogCell::Entry { term, face, key, status, is_applied, is_unsynced, changes_members, .. } =
        &line.cells[at]
    else {
        return Html::default();
    };
    let conflicts = line.conflict.is_some_and(|from| from <= column.index);
    let (pattern, name) = match notes.and_then(|notes| notes.entries.get(at)) {
        Some(noted) => noted.clone(),
        None => (
            name_shade(Shade::of(column.index, *status, line.known_to)).into(),
            describe_box(table, line, at),
        ),
    };
    let original = table.original_of(column, &line.cells[at]);
    let name = AttrValue::from(name);
    let is_chosen = chosen.is_some_and(|(id, index)| index == column.index && line.servers.contains(&id));
    let class = classes!(
        "entry",
        hue(*term),
        pattern,
        is_applied.then_some("applied"),
        original.map(|_| "repeated"),
        is_unsynced.then_some("unsynced"),
        changes_members.then_some("of-members"),
        is_chosen.then_some("chosen-entry"),
        (column.letters > 0 && column.letters < count_letters(&face.term) + 1).then_some("tight"),
    );
    html! {
        <td key={column.index.0} data-entry={format!("{server}:{}", column.index)} data-term={term.to_string()}
            data-status={if conflicts { "conflict" } else { status.name() }} data-about={key.clone()} data-repeated={original.map(|it| it.to_string())}
            aria-label={name.clone()} title={name}>
            <div {class}>{ draw_face(face) }</div>
            if line.conflict == Some(column.index) { <b class="differs" title={phrase!("log.differs").text()}>{ "≠" }</b> }
            { pointers(marks, column.index) }
        </td>
    }
}

/// Returns the class of a shade.
pub(super) fn name_shade(shade: Shade) -> &'static str {
    match shade {
        Shade::Dashed => "stored",
        Shade::Pale => "unaware",
        Shade::Solid => "committed",
    }
}

/// Says all that the box in a row's column `at` shows.
pub(super) fn describe_box(table: &LogTable, line: &LogLine, at: usize) -> String {
    let column = &table.columns[at];
    let cell = &line.cells[at];
    let mut name = describe_entry(cell, column, line.conflict.is_some_and(|from| from <= column.index));
    if matches!(cell, LogCell::Entry { status, .. } if Shade::of(column.index, *status, line.known_to) == Shade::Pale)
    {
        name = phrase!("log.entry.unaware", entry = name).to_string();
    }
    match table.original_of(column, cell) {
        Some(original) => phrase!("log.entry.repeats", entry = name, original = original).to_string(),
        None => name,
    }
}

/// Draws what is written on an entry.
pub(super) fn draw_face(Face { term, label }: &Face) -> Html {
    let label = match label {
        Label::Blank => None,
        Label::Flag => Some(flag()),
        Label::Words(words) => Some(html! { <span>{ words }</span> }),
    };
    html! { <span><b class="entry-term">{ term }</b>{ for label }</span> }
}

/// Puts a label into words for a screen reader.
pub(super) fn describe_label(label: &Label) -> String {
    match label {
        Label::Blank => phrase!("count.entries", n = 1usize).to_string(),
        Label::Flag => phrase!("log.crown").to_string(),
        Label::Words(words) => shown::cut(words, MAX_SPOKEN_LETTERS),
    }
}

/// Describes a cell for a screen reader: `index 4, term 3, z = 9, copied, not saved`. Empty if the cell has no entry.
pub(crate) fn describe_entry(cell: &LogCell, column: &Column, conflicts: bool) -> String {
    let (what, status, is_applied, is_unsynced) = match *cell {
        LogCell::Missing | LogCell::InSnapshot => return String::new(),
        LogCell::Past { first, last, term, status } => (
            phrase!("log.entry.past", indexes = name_range(first.0, last.0), term = term),
            status,
            false,
            false,
        ),
        LogCell::Entry { term, ref label, status, is_applied, is_unsynced, .. } => {
            let what = phrase!("log.entry", index = column.index, term = term, what = describe_label(label));
            (what, status, is_applied, is_unsynced)
        }
    };
    let mut phrase = match status {
        Status::Stored if is_applied => phrase!("log.entry.applied.unsaved", what = what),
        Status::Stored => phrase!("log.entry.copied", what = what),
        Status::Committed => phrase!("log.entry.saved", what = what),
        Status::Applied => phrase!("log.entry.applied", what = what),
    };
    if is_unsynced {
        phrase = phrase!("log.entry.unsynced", entry = phrase);
    }
    if conflicts {
        phrase = phrase!("log.entry.conflicts", entry = phrase);
    }
    phrase.to_string()
}

/// Draws the mark of a leader.
pub fn crown() -> Html {
    html! { <svg viewBox="-10 -14 20 15" aria-hidden="true"><path d={CROWN} /></svg> }
}

/// Draws a leader's crown, which is pale and tilted if a later term has a leader too.
fn crown_for(is_old_leader: bool) -> Html {
    if !is_old_leader {
        return crown();
    }
    html! { <svg viewBox="-10 -14 20 15" aria-hidden="true"><path d={CROWN} opacity="0.4" transform="rotate(25 0 -7) scale(0.8)" /></svg> }
}

/// Draws the mark of the empty entry that begins a term.
pub(crate) fn flag() -> Html {
    html! { <svg class="term-flag" viewBox="-7 -8 14 16" aria-hidden="true"><path d={FLAG} /></svg> }
}
