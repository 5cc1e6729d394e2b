//! One row of the log table: a server, its entries, and the indexes that point into them.

use yew::prelude::*;

use crate::diagram::svg::Paint;
use crate::facts::Status;
use crate::raft::{Index, ServerId};
use crate::store::shown;
use crate::story::log::{
    Column, Face, Fill, Label, LogCell, LogLine, LogTable, Pointers, name_range, name_term,
};
use crate::story::pointing::Detail;
use crate::ui::base::term::hue;
use crate::ui::draw::glyph::{CROWN, FLAG};
use crate::ui::view::logs::table::{TableView, frame, hide};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The class and the name of each mark of [`Pointers`].
pub(crate) const POINTERS: [(&str, &str); 2] = [("next", "nextIndex"), ("match", "matchIndex")];
/// The marks that are drawn on demand, each with the class of a row that shows it.
const DETAILS: [(Detail, &str); 4] = [
    (Detail::Applied, "shows-applied"),
    (Detail::Differences, "shows-differences"),
    (Detail::Disks, "shows-disks"),
    (Detail::Progress, "shows-progress"),
];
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

/// Draws a row. The `drawings` reach from its head over its cells.
pub(super) fn draw(view: &TableView, line: &LogLine, notes: Option<&RowNotes>, drawings: Html) -> Html {
    let TableView { ruler, pointing, .. } = *view;
    let numbers = view.count_numbers();
    let marks = line.list_marks(numbers);
    let is_chosen = view.selected.or(view.chosen.map(|it| it.0)).is_some_and(|id| line.servers.contains(&id));
    let paint = Paint::page("");
    let mut spans = String::new();
    if !line.spans.is_empty() || ruler.table.columns.iter().any(Column::is_past) {
        let shows = |detail| is_chosen || pointing.asks_for(detail);
        let marks = if shows(Detail::Progress) { marks } else { Pointers::default() };
        spans = ruler.draw_spans(line, marks, shows(Detail::Applied), &paint);
    }
    let knowledge = if ruler.table.has_knowledge {
        ruler.draw_knowledge(line, view.labels_knowledge(), &paint)
    } else {
        String::new()
    };
    let drawings = html! { <>{ drawings }{ frame("spans", &spans) }{ frame("knowledge", &knowledge) }</> };
    let mut class = classes!(
        line.leads.then_some("leads"),
        line.is_down.then_some("down"),
        is_chosen.then_some("shows-all")
    );
    class
        .extend(DETAILS.into_iter().filter(|(detail, _)| pointing.asks_for(*detail)).map(|(_, class)| class));
    html! {
        <tr key={line.servers[0].0} {class}>
            { head(view, line, notes, drawings) }
            { cells(view, line, notes, marks) }
            if numbers > 0 { { draw_numbers(line.pointers, numbers) } }
        </tr>
    }
}

/// Draws a row's name, and where no ring shows them, its server's disc and role.
fn head(view: &TableView, line: &LogLine, notes: Option<&RowNotes>, drawings: Html) -> Html {
    let table = view.ruler.table;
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
    let is_single = names.len() == 1;
    let has_role = table.margins.has_roles && is_single;
    let disc = line.disc.filter(|_| is_single);
    let is_dim = line.servers.iter().all(|id| view.pointing.dims_server(*id));
    html! {
        <th scope="row" class={is_dim.then_some("is-dim")} title={format!("{} {}{commit}", names.join(", "), line.role)}>
            <div class={classes!("log-head", disc.map(|_| "has-disc"), disc.map(hue))}>
                <b data-of={is_single.then(|| names[0].clone())}>{ name }{ for disc.map(|term| html! { <>{ " " }<span>{ name_term(term) }</span></> }) }</b>{ " " }
                if has_role {
                    <small>if line.leads && disc.is_some() { { crown() } }{ line.name_role() }</small>
                } else {
                    { hide(line.role.into()) }
                }
            </div>
            { drawings }
        </th>
    }
}

/// Draws a row's entries with the `marks` that point into them. The cell after them has the row's note for screen readers.
fn cells(view: &TableView, line: &LogLine, notes: Option<&RowNotes>, marks: Pointers) -> Html {
    let table = view.ruler.table;
    let empty = |index: Index, content: Html| html! { <td key={index.0} class="after">{ content }{ pointers(marks, index) }</td> };
    let cell = |(at, column): (usize, &Column)| match &line.cells[at] {
        LogCell::Entry { .. } => entry(view, line, at, notes, marks),
        LogCell::Missing if !column.is_past() => empty(column.index, Html::default()),
        LogCell::Missing | LogCell::InSnapshot | LogCell::Past { .. } => under_spans(line, at, column, marks),
    };
    let note = view.notes.iter().find(|note| line.servers.contains(&note.server));
    let progress = line.pointers.next.zip(line.pointers.matched).filter(|_| view.count_numbers() == 0);
    let after = html! {
        <>
            { for notes.map(|notes| notes.remark.clone()) }
            { for note.map(|note| hide(note.describe())) }
            if let Some((next, matched)) = progress { <small class="row-progress">{ format!("next {next} · match {matched}") }</small> }
        </>
    };
    table.columns.iter().enumerate().map(cell).chain([empty(table.end().next(), after)]).collect()
}

/// Draws the cells of nextIndex and matchIndex, or only the first.
fn draw_numbers(Pointers { next, matched, .. }: Pointers, count: usize) -> Html {
    let number = |index: &Option<Index>| html! { <td class="number"><span>{ for index.map(|it| it.to_string()) }</span></td> };
    [next, matched][..count].iter().map(number).collect()
}

/// Draws the marks that point at an index.
fn pointers(Pointers { next, matched, .. }: Pointers, index: Index) -> Html {
    let marks = [(next == Some(index), "next"), (matched == Some(index), "match")];
    marks.into_iter().filter(|(is_drawn, _)| *is_drawn).map(|(_, class)| html! { <i {class}></i> }).collect()
}

/// Draws the cell under a past or a snapshot. It takes the presses, and has the words and attributes of the spans.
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

fn entry(view: &TableView, line: &LogLine, at: usize, notes: Option<&RowNotes>, marks: Pointers) -> Html {
    let TableView { ruler, chosen, pointing, .. } = *view;
    let table = ruler.table;
    let (server, column) = (line.servers[0], &table.columns[at]);
    let LogCell::Entry { term, face, key, status, is_applied, is_unsynced, changes_members, .. } =
        &line.cells[at]
    else {
        return Html::default();
    };
    let conflicts = line.conflict.is_some_and(|from| from <= column.index);
    let (pattern, name) = match notes.and_then(|notes| notes.entries.get(at)) {
        Some(noted) => noted.clone(),
        None => (name_fill(*status != Status::Stored).into(), describe_box(table, line, at)),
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
        line.servers.iter().all(|id| pointing.dims_entry(*id, column.index)).then_some("is-dim"),
        (face.label != Label::Blank).then_some("has-label"),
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

/// Returns the class of a filled or a hollow entry.
pub(super) fn name_fill(is_saved: bool) -> &'static str {
    if is_saved { "committed" } else { "stored" }
}

/// Says all that the box in a row's column `at` shows.
pub(super) fn describe_box(table: &LogTable, line: &LogLine, at: usize) -> String {
    let column = &table.columns[at];
    let cell = &line.cells[at];
    let mut name = describe_entry(cell, column, line.conflict.is_some_and(|from| from <= column.index));
    let is_unaware = table.has_knowledge && line.pointers.commit.is_none_or(|known| known < column.index);
    if is_unaware && matches!(cell, LogCell::Entry { status, .. } if *status != Status::Stored) {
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
fn crown() -> Html {
    html! { <svg viewBox="-10 -14 20 15" aria-hidden="true"><path d={CROWN} /></svg> }
}

/// Draws the mark of the empty entry that begins a term.
pub(crate) fn flag() -> Html {
    html! { <svg class="term-flag" viewBox="-7 -8 14 16" aria-hidden="true"><path d={FLAG} /></svg> }
}
