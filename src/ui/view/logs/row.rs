//! One row of the log table: a server, its entries, and the indexes that point into them.

use yew::prelude::*;

use crate::facts::Status;
use crate::raft::{Index, ServerId, Term};
use crate::story::log::{Column, Label, LogCell, LogLine, LogTable, Pointers, SNAPSHOT_LETTERS};
use crate::ui::base::selection::Selection;
use crate::ui::base::term::hue;
use crate::ui::draw::glyph::server::short_term;
use crate::ui::draw::glyph::{CROWN, RECEIPT};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The class and the name of each mark of [`Pointers`].
pub(crate) const POINTERS: [(&str, &str); 3] =
    [("commit", "commitIndex"), ("next", "nextIndex"), ("match", "matchIndex")];
/// The numbers of servers that a shared row names, without and with room for a role. More are counted.
const MAX_NAMED_SERVERS: [usize; 2] = [2, 3];

/// What a log puzzle says in a row, in place of a running server's name and states.
pub(crate) struct RowNotes {
    pub name: String,
    pub remark: Html,
    /// Each entry's classes, and its words for a screen reader.
    pub entries: Vec<(Classes, String)>,
}

pub(super) fn draw(
    line: &LogLine,
    table: &LogTable,
    selection: Option<Selection>,
    notes: Option<&RowNotes>,
    has_numbers: bool,
    outline: Option<Html>,
) -> Html {
    // Where the numbers have columns, the cells keep only the marks that the numbers don't make plain at a glance.
    let marks = match has_numbers {
        true => Pointers { next: line.pointers.guessed_next(), matched: None, ..line.pointers },
        false => line.pointers,
    };
    let cells = match line.ends_at {
        Some(end) => bar(end, table),
        None => cells(line, table, selection, notes, marks),
    };
    html! {
        <tr key={line.servers[0].0} class={classes!(line.leads.then_some("leads"), line.is_down.then_some("down"))}>
            { head(line, table, notes, outline) }
            { cells }
            if has_numbers { { numbers(line.pointers) } }
        </tr>
    }
}

fn head(line: &LogLine, table: &LogTable, notes: Option<&RowNotes>, outline: Option<Html>) -> Html {
    let name = |id: &ServerId| notes.map_or_else(|| id.to_string(), |notes| notes.name.clone());
    let names: Vec<String> = line.servers.iter().map(name).collect();
    let count = phrase!("count.servers", n = names.len()).to_string();
    let name = match names.len() {
        n if n <= MAX_NAMED_SERVERS[usize::from(table.has_roles)] => names.join(" "),
        _ if table.has_roles && count_letters(&count) <= table.head_letters() => count,
        n if line.servers[n - 1].0 - line.servers[0].0 == n as u16 - 1 => {
            format!("{}–{}", names[0], line.servers[n - 1].0)
        }
        _ => format!("{}…", names[0]),
    };
    let commit = line.pointers.commit.map(|index| format!(" · commitIndex {index}")).unwrap_or_default();
    let has_role = table.has_roles && names.len() == 1;
    html! {
        <th scope="row" title={format!("{} {}{commit}", names.join(", "), line.role)}>
            <b data-of={(names.len() == 1).then(|| names[0].clone())}>{ name }</b>{ " " }
            if has_role {
                <small>{ line.role }</small>
            } else {
                <span class="out-of-sight">{ line.role }</span>{ for line.leads.then(|| crown_for(line.role)) }
            }
            { for outline }
        </th>
    }
}

/// Draws a row's entries with the `marks` that point into them, and after them the server's receipt for the last entry.
fn cells(
    line: &LogLine,
    table: &LogTable,
    selection: Option<Selection>,
    notes: Option<&RowNotes>,
    marks: Pointers,
) -> Html {
    let count = |cell: LogCell| line.cells.iter().filter(|it| **it == cell).count();
    let (compacted, missing) = (count(LogCell::InSnapshot), count(LogCell::Missing));
    let end = line.cells.len() - missing;
    let entries = (compacted..end).map(|at| entry(line, at, table, selection, notes, marks));
    let rest = table.columns[end..].iter().map(|column| Some(*column)).chain([None]).enumerate();
    let after = |(nth, column): (usize, Option<Column>)| {
        let last = table.columns.last().map_or(Index(0), |column| column.index);
        let index = column.map_or(last.next(), |column| column.index);
        let remark = notes.filter(|_| column.is_none()).map(|notes| notes.remark.clone());
        let sign = remark.or_else(|| (nth == 0 && line.has_receipt).then(receipt));
        // An empty log has its commitIndex before the first column.
        html! { <td class="after">{ for sign }{ pointers(marks, index, index, index.0 == 1) }</td> }
    };
    html! {
        <>
            if compacted > 0 { { snapshot(line, &table.columns[..compacted], marks) } }
            <>{ for entries }</>
            <>{ for rest.map(after) }</>
        </>
    }
}

fn receipt() -> Html {
    let name = phrase!("log.receipt").text();
    html! { <svg class="receipt" viewBox="-7 -9 14 18" role="img" aria-label={name}><title>{ name }</title><path d={RECEIPT} /></svg> }
}

/// Draws the cells of nextIndex and matchIndex.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn numbers(Pointers { next, matched, .. }: Pointers) -> Html {
    let number = |index: Option<Index>| html! { <td class="number"><span>{ for index.map(|it| it.to_string()) }</span></td> };
    html! { <>{ number(next) }{ number(matched) }</> }
}

/// Draws the marks that point at the indexes of a cell. With `is_first`, a commitIndex of zero is drawn before it.
fn pointers(Pointers { commit, next, matched }: Pointers, first: Index, last: Index, is_first: bool) -> Html {
    let is_here = |pointer: Option<Index>| pointer.is_some_and(|index| (first..=last).contains(&index));
    let marks = [
        (is_first && commit == Some(Index(0)), "commit none"),
        (is_here(commit), "commit"),
        (is_here(next), if next == Some(first) { "next" } else { "next within" }),
        (is_here(matched), if matched == Some(last) { "match" } else { "match within" }),
    ];
    marks.into_iter().filter(|(is_drawn, _)| *is_drawn).map(|(_, class)| html! { <i {class}></i> }).collect()
}

/// Draws how much a log has that ends before the columns.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn bar(end: Index, table: &LogTable) -> Html {
    let all = table.columns.last().map_or(0, |last| last.index.0) + table.hidden.1;
    let text = phrase!("log.part", n = end.0, all = all).to_string();
    html! {
        <td colspan={(table.columns.len() + 1).to_string()} class="part">
            <div><progress value={end.to_string()} max={all.to_string()} aria-hidden="true"></progress>{ text }</div>
        </td>
    }
}

/// Draws one wide cell for the entries in a snapshot.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn snapshot(line: &LogLine, columns: &[Column], marks: Pointers) -> Html {
    let (name, last) = (phrase!("log.snapshot").text(), columns[columns.len() - 1].index);
    let letters = columns.iter().map(|column| column.letters).sum::<usize>();
    let label = if letters >= SNAPSHOT_LETTERS { line.snapshot_label(letters - 3) } else { "…".into() };
    let name =
        if line.snapshot_data.is_empty() { name.into() } else { format!("{name}: {}", line.snapshot_data) };
    html! {
        <td colspan={columns.len().to_string()} aria-label={name.clone()} title={name} data-snapshot={format!("{}:{last}", line.servers[0])}>
            <div class={classes!("entry", "compacted", (!line.is_snapshot_saved).then_some("stored"), hue(line.snapshot_term))}><span>{ label }</span></div>
            { pointers(marks, columns[0].first(), last, false) }
        </td>
    }
}

fn entry(
    line: &LogLine,
    at: usize,
    table: &LogTable,
    selection: Option<Selection>,
    notes: Option<&RowNotes>,
    marks: Pointers,
) -> Html {
    let (server, column) = (line.servers[0], table.columns[at]);
    let LogCell::Entry { term, label, key, status, is_applied, is_unsynced } = &line.cells[at] else {
        return Html::default();
    };
    let conflicts = line.conflict.is_some_and(|from| from <= column.index);
    let (pattern, name) = match notes.and_then(|notes| notes.entries.get(at)) {
        Some(noted) => noted.clone(),
        None => (status.name().into(), describe_entry(&line.cells[at], column, conflicts)),
    };
    let original = table.original_of(column, &line.cells[at]);
    let name = AttrValue::from(match original {
        Some(it) => phrase!("log.entry.repeats", entry = name, original = it).to_string(),
        None => name,
    });
    // A term's first entry always shows the term's number, because different terms can have the same colour.
    let has_term = table.has_terms || *label == Label::Crown;
    let label = match label {
        Label::Crown if column.has_label => Some(hollow_crown()),
        Label::Words(words) if column.has_label => Some(html! { <span>{ words }</span> }),
        Label::Blank if column.spans_terms && !column.has_label => Some(html! { <span>{ "…" }</span> }),
        Label::Blank if column.has_label && column.count > 1 => {
            Some(html! { <span>{ phrase!("count.entries", n = column.count).to_string() }</span> })
        }
        Label::Blank | Label::Crown | Label::Words(_) => None,
    };
    // Among commands such as `x = 1`, a bare number would be read as a value.
    let shown_term = if table.has_terms || label.is_some() { term.to_string() } else { short_term(*term) };
    let begins_conflict = table.has_terms && line.conflict == Some(column.index);
    let class = classes!(
        "entry",
        hue(if column.spans_terms { Term(0) } else { *term }),
        pattern,
        is_applied.then_some("applied"),
        original.map(|_| "repeated"),
        is_unsynced.then_some("unsynced"),
        (column.count > 1).then_some("folded"),
        (selection == Some(Selection::Entry(server, column.index))).then_some("chosen-entry"),
    );
    html! {
        <td key={column.index.0} data-entry={format!("{server}:{}", column.index)} data-term={term.to_string()}
            data-status={if conflicts { "conflict" } else { status.name() }} data-about={key.clone()} data-repeated={original.map(|it| it.to_string())}
            data-fold={(column.count > 1).then(|| column.index.to_string())} aria-label={name.clone()} title={name}>
            <div {class}><span>
                if begins_conflict { <b class="differs" title={phrase!("log.differs").text()}>{ "≠" }</b> }
                if has_term || label.is_none() { <b class={classes!("entry-term", (!table.has_terms).then_some("lettered"))}>{ shown_term }</b> }{ for label }
            </span></div>
            { pointers(marks, column.first(), column.index, column.first().0 == 1) }
        </td>
    }
}

/// Describes an entry for a screen reader: `index 4, term 3, z = 9, copied, not saved`.
pub(crate) fn describe_entry(cell: &LogCell, column: Column, conflicts: bool) -> String {
    let LogCell::Entry { term, label, status, is_applied, is_unsynced, .. } = cell else {
        return String::new();
    };
    let what = match label {
        Label::Blank => phrase!("count.entries", n = column.count).to_string(),
        Label::Crown => phrase!("log.crown").to_string(),
        Label::Words(words) => words.clone(),
    };
    let what = match column.spans_terms {
        true => phrase!("log.entry.folded", index = column.heading(), what = what),
        false => phrase!("log.entry", index = column.heading(), term = *term, what = what),
    };
    let mut phrase = match status {
        Status::Stored if *is_applied => phrase!("log.entry.applied.unsaved", what = what),
        Status::Stored => phrase!("log.entry.copied", what = what),
        Status::Committed => phrase!("log.entry.saved", what = what),
        Status::Applied => phrase!("log.entry.applied", what = what),
    };
    if *is_unsynced {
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
fn crown_for(role: &str) -> Html {
    if role != phrase!("label.old_leader").text() {
        return crown();
    }
    html! { <svg viewBox="-10 -14 20 15" aria-hidden="true"><path d={CROWN} opacity="0.4" transform="rotate(25 0 -7) scale(0.8)" /></svg> }
}

/// Draws the mark of the empty entry with which a leader starts.
pub(crate) fn hollow_crown() -> Html {
    html! { <svg class="hollow-crown" viewBox="-11 -15 22 17" aria-hidden="true"><path d={CROWN} /></svg> }
}
