//! The dialog *Edit the logs*. It shows a table of entries that the user can press, the same table as text, and the
//! puzzle solver's verdict on whether these logs can happen.

use std::ops::RangeInclusive;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::puzzle::{Answer, Solution, Table, name, run_slice};
use crate::raft::Term;
use crate::recording::link::locks::Lock;
use crate::ui::base::term::hue;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::stage::log_editor::puzzle_table;
use crate::ui::state::types::log_editor::{LogEditor, LogEditorMsg};
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::stage::modal::Modal;
use crate::words::language::phrase;

/// The limits on how many columns and terms the editor offers. If the logs need more than the maximum, only the highest
/// indexes and terms are offered.
const MIN_COLUMNS: usize = 6;
const MAX_COLUMNS: usize = 17;
const MIN_TERMS: usize = 5;
const MAX_TERMS: usize = 20;

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn dialog(editor: &Rc<LogEditor>, model: &Model, send: &Callback<Msg>) -> Html {
    let edit = send.reform(|msg| Msg::Stage(StageMsg::LogEditor(msg)));
    let oninput = edit.reform(|event: InputEvent| {
        LogEditorMsg::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let (table, start) = (puzzle_table(editor), edit.reform(|_| LogEditorMsg::Start));
    let buttons = html! { <button class="btn primary" disabled={editor.error.is_some()} onclick={start}>{ phrase!("editor.start").text() }</button> };
    let verdict = match (&editor.error, &table) {
        (Some(error), _) => html! { <p class="unread">{ error }</p> },
        (None, Err(why)) => {
            html! { <><h3>{ phrase!("editor.unjudged").text() }</h3><p>{ why.to_string() }</p></> }
        }
        (None, Ok(_)) if model.locks.has(Lock::Solutions) => Html::default(),
        (None, Ok(table)) => html! { <Verdict table={table.clone()} /> },
    };
    html! {
        <Modal key="logs" title={phrase!("editor.title").text()} class="log-editor" {buttons} send={send.clone()}>
            <Grid editor={editor.clone()} {edit} />
            <div class="editor-notes">
                <div data-announce="">{ verdict }{ for editor.logs.table.notes.iter().map(|note| html! { <p>{ note }</p> }) }</div>
                if table.is_ok() {
                    <label>
                        { phrase!("editor.type").text() }
                        <textarea rows="5" value={editor.text.clone()} {oninput} wrap="off" spellcheck="false" autocapitalize="off" />
                    </label>
                }
            </div>
            <p>{ phrase!("editor.beginning").text() }</p>
        </Modal>
    }
}

#[derive(Properties, PartialEq)]
struct GridProps {
    editor: Rc<LogEditor>,
    edit: Callback<LogEditorMsg>,
}

/// Draws a button for each term, and the table of entries. Pressing an entry gives it the chosen term.
#[component]
fn Grid(GridProps { editor, edit }: &GridProps) -> Html {
    let table = &editor.logs.table;
    let highest = table.logs.iter().flatten().copied().max().unwrap_or(1);
    // The chosen term, or `None` if the eraser is chosen.
    let chosen = use_state(|| Some(highest));
    let choice = |term: Option<usize>| {
        let (setter, class) = (chosen.setter(), classes!("btn", term.map(|term| hue(Term(term as u64)))));
        let label = term.map_or_else(|| phrase!("editor.erase").to_string(), |term| term.to_string());
        html! { <button {class} aria-pressed={(*chosen == term).to_string()} onclick={move |_| setter.set(term)}>{ label }</button> }
    };
    let terms = latest(MIN_TERMS.max(highest + 1), MAX_TERMS).map(Some).chain([None]);
    let indexes = latest(MIN_COLUMNS.max(table.width() + 1), MAX_COLUMNS);
    let row = |server: usize| {
        let (is_down, toggle) =
            (table.down.contains(&server), edit.reform(move |_| LogEditorMsg::ToggleDown(server)));
        html! {
            <tr>
                <th scope="row">{ name(server) }</th>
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
    edit: &Callback<LogEditorMsg>,
) -> Html {
    let term = table.logs[server].get(index - 1).copied();
    let onclick = edit.reform(move |_| match chosen {
        Some(term) => LogEditorMsg::SetTerm { server, index, term },
        None => LogEditorMsg::Truncate { server, index },
    });
    let label = match term {
        Some(term) => phrase!("editor.entry", s = name(server), index = index, term = term),
        None => phrase!("editor.no_entry", s = name(server), index = index),
    };
    let class = term.map(|term| hue(Term(term as u64)));
    html! { <td><button {class} aria-label={label.to_string()} {onclick}>{ term.map(|term| term.to_string()).unwrap_or_default() }</button></td> }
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
