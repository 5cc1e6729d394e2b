//! The tool *Edit the logs*. It shows a table of entries that the user can press, the same table as text, and the
//! puzzle solver's verdict on whether these logs can happen.

use std::ops::RangeInclusive;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::puzzle::{Answer, Solution, Table};
use crate::raft::Term;
use crate::recording::link::locks::Lock;
use crate::slices::run_slice;
use crate::story::log::name_term;
use crate::ui::base::term::hue;
use crate::ui::state::features::log_editor;
use crate::ui::state::features::log_editor::state::{LogEditor, LogEditorAction};
use crate::ui::state::features::puzzles::state::{LOGS_FRAGMENT, Mode};
use crate::ui::state::features::share::assignment::append_locks;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::words::language::phrase;

/// The limits on how many columns and terms the editor offers. If the logs need more than the maximum, only the highest
/// indexes and terms are offered.
const MIN_COLUMNS: usize = 6;
const MAX_COLUMNS: usize = 17;
const MIN_TERMS: usize = 5;
const MAX_TERMS: usize = 20;

/// The paper's figures that are tables of logs. Figure 8 is shown at (c).
const FIGURES: [(usize, &str); 2] = [
    (
        7,
        "leader:1,1,1,4,4,5,5,6,6,6/a:1,1,1,4,4,5,5,6,6/b:1,1,1,4/c:1,1,1,4,4,5,5,6,6,6,6/d:1,1,1,4,4,5,5,6,6,6,7,7/\
         e:1,1,1,4,4,4,4/f:1,1,1,2,2,2,3,3,3,3,3",
    ),
    (8, "1,2,4/1,2/1,2/1/1,3"),
];

pub(super) fn view(page: &Page, send: &Callback<Msg>) -> Html {
    let Some(editor) = log_editor::current(page) else { return Html::default() };
    let edit = send.reform(|action: LogEditorAction| action.into());
    let table = log_editor::puzzle_table(&editor);
    // A puzzle may have gaps and unknown logs, from which no run can start.
    let puzzle = page.puzzles().map(Rc::as_ref).map(|open| open.mode());
    let (error, notes) = match puzzle {
        Some(Mode::Own { error, solution, .. }) => (error, &solution.table.notes),
        Some(Mode::Practice { .. }) | None => (editor.error(), &editor.table().notes),
    };
    let verdict = match (error, &table) {
        (Some(error), _) => html! { <p class="unread">{ error }</p> },
        (None, _) if puzzle.is_some() || page.visitor.locks.has(Lock::Solutions) => Html::default(),
        (None, Err(why)) => {
            html! { <><h3>{ phrase!("editor.unjudged").text() }</h3><p>{ why.to_string() }</p></> }
        }
        (None, Ok(table)) => html! {
            <><Verdict table={table.clone()} /><a href={link_to(&editor.table().to_link(), page)}>{ phrase!("editor.all_answers").text() }</a></>
        },
    };
    let grid = html! { <Grid editor={editor.clone()} edit={edit.clone()} /> };
    let text = text_field(editor.text(), error.is_some(), &edit);
    let figure = |(n, logs): &(usize, &str)| html! { <a href={link_to(logs, page)}>{ phrase!("puzzle.figure", n = *n).to_string() }</a> };
    html! {
        <div class="panel log-editor">
            if puzzle.is_some() { { text.clone() }{ signs() } } else { { grid.clone() } }
            <p class="row">
                <button class="btn primary" disabled={editor.error().is_some()} title={editor.error().clone()} onclick={edit.reform(|_| LogEditorAction::Start)}>{ phrase!("editor.start").text() }</button>
                { for FIGURES.iter().map(figure) }
            </p>
            if puzzle.is_none() && table.is_ok() { { text } }
            <div id="puzzle-notes" data-announce="">{ verdict }{ for notes.iter().filter(|_| error.is_none()).map(|note| html! { <p>{ note }</p> }) }</div>
            if puzzle.is_some() && editor.error().is_none() { { grid } }
            <p>{ phrase!("editor.beginning").text() }</p>
        </div>
    }
}

/// Returns the address of a log puzzle about these logs.
fn link_to(logs: &str, page: &Page) -> String {
    append_locks(&format!("{LOGS_FRAGMENT}={logs}"), page.visitor.locks)
}

fn text_field(text: &str, is_invalid: bool, edit: &Callback<LogEditorAction>) -> Html {
    let oninput = edit.reform(|event: InputEvent| {
        LogEditorAction::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <label>
            { phrase!("puzzle.field").text() }
            <textarea id="puzzle-logs" rows={text.split('\n').count().clamp(5, 8).to_string()} value={text.to_string()} {oninput} wrap="off"
                spellcheck="false" autocapitalize="off" aria-invalid={is_invalid.to_string()} aria-describedby="puzzle-notes" />
        </label>
    }
}

/// Explains what a typed table may contain besides terms.
fn signs() -> Html {
    let signs = [
        ("-", phrase!("puzzle.field.empty")),
        ("?", phrase!("puzzle.field.unknown")),
        ("down", phrase!("puzzle.field.down")),
    ];
    html! { <p>{ for signs.iter().map(|(sign, meaning)| html! { <><code>{ *sign }</code>{ " " }{ meaning.text() }{ " " }</> }) }</p> }
}

#[derive(Properties, PartialEq)]
struct GridProps {
    editor: Rc<LogEditor>,
    edit: Callback<LogEditorAction>,
}

/// Draws a button for each term, and the table of entries. Pressing an entry gives it the chosen term.
#[component]
fn Grid(GridProps { editor, edit }: &GridProps) -> Html {
    let table = editor.table();
    let highest = table.logs.iter().flatten().copied().max().unwrap_or(1);
    // The chosen term, or `None` if the eraser is chosen.
    let chosen = use_state(|| Some(highest));
    let choice = |term: Option<usize>| {
        let (setter, class) = (chosen.setter(), classes!("btn", term.map(|term| hue(Term(term as u64)))));
        let label =
            term.map_or_else(|| phrase!("editor.erase").to_string(), |term| name_term(Term(term as u64)));
        html! { <button {class} aria-pressed={(*chosen == term).to_string()} onclick={move |_| setter.set(term)}>{ label }</button> }
    };
    let terms = latest(MIN_TERMS.max(highest + 1), MAX_TERMS).map(Some).chain([None]);
    let indexes = latest(MIN_COLUMNS.max(table.width() + 1), MAX_COLUMNS);
    let row = |server: usize| {
        let (is_down, toggle) =
            (table.down.contains(&server), edit.reform(move |_| LogEditorAction::ToggleDown(server)));
        html! {
            <tr>
                <th scope="row">{ table.name(server) }</th>
                { for indexes.clone().map(|index| cell(table, server, index, *chosen, edit)) }
                <td><label><input type="checkbox" checked={is_down} onchange={toggle} />{ phrase!("editor.down").text() }</label></td>
            </tr>
        }
    };
    html! {
        <>
            <fieldset><legend>{ phrase!("editor.choose").text() }</legend>{ for terms.map(choice) }</fieldset>
            <div class="editor-rows">
                <table>
                    <tr><td></td>{ for indexes.clone().map(|index| html! { <th scope="col">{ index }</th> }) }</tr>
                    { for (0..table.logs.len()).map(row) }
                </table>
            </div>
        </>
    }
}

/// Returns the last `count` numbers from 1 to `last`.
fn latest(last: usize, count: usize) -> RangeInclusive<usize> {
    last.saturating_sub(count) + 1..=last
}

fn cell(
    table: &Table,
    server: usize,
    index: usize,
    chosen: Option<usize>,
    edit: &Callback<LogEditorAction>,
) -> Html {
    let term = table.logs[server].get(index - 1).copied();
    let onclick = edit.reform(move |_| match chosen {
        Some(term) => LogEditorAction::SetTerm { server, index, term },
        None => LogEditorAction::Truncate { server, index },
    });
    let label = match term {
        Some(term) => phrase!("editor.entry", s = table.name(server), index = index, term = term),
        None => phrase!("editor.no_entry", s = table.name(server), index = index),
    };
    let class = term.map(|term| hue(Term(term as u64)));
    let face = term.map(|term| name_term(Term(term as u64))).unwrap_or_default();
    // Speech input finds a button by the text that it shows.
    let label = format!("{face} {label}").trim_start().to_owned();
    html! { <td><button {class} aria-label={label} {onclick}>{ face }</button></td> }
}

#[derive(Properties, PartialEq)]
struct VerdictProps {
    table: Table,
}

/// Says whether the logs can happen, and if not, why. The search runs in short slices on a timer, so that the page
/// stays responsive.
#[component]
fn Verdict(VerdictProps { table }: &VerdictProps) -> Html {
    let judged = use_state(|| None::<(Table, Answer)>);
    let setter = judged.setter();
    use_effect_with(table.clone(), move |table| {
        let mut search = Some(Box::pin(Solution::search(table.clone())));
        let timer = Interval::new(0, move || {
            if let Some(solution) = search.as_mut().and_then(|search| run_slice(search.as_mut())) {
                search = None;
                setter.set(solution.answers().into_iter().next().map(|answer| (solution.table, answer)));
            }
        });
        move || drop(timer)
    });
    match judged.as_ref().filter(|(of, _)| of == table) {
        Some((_, answer)) => {
            // The reason is shown only if the answer marks an entry as the cause.
            let reason = answer.text.first().filter(|_| answer.marked.is_some()).map(ToString::to_string);
            html! { <><h3>{ &answer.verdict }</h3><p>{ reason.unwrap_or_default() }</p></> }
        }
        None => html! { <h3 data-quiet="">{ phrase!("puzzle.searching").text() }</h3> },
    }
}
