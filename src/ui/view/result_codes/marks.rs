//! The list of marks: a row for each student, and a column for each lesson or challenge.

use std::ops::Range;
use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::pages::Pages;
use crate::lesson::marks::{Column, Mark, Marks, Namesakes, Roster, Row};
use crate::ui::state::features::result_codes::state::{MarksAction, Results};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::dialogs::RETURN_FOCUS_ID;
use crate::words::language::phrase;

pub(super) fn homework_field(results: &Results, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        MarksAction::SetHomework(event.target_unchecked_into::<HtmlInputElement>().value()).into()
    });
    html! {
        <label class="marked-homework">{ phrase!("codes.homework").text() }
            <input type="text" spellcheck="false" autocapitalize="off" value={results.homework.clone()} {oninput} />
        </label>
    }
}

/// Draws the tick boxes. If every choice would give the same students, they only change the names, and are folded.
pub(super) fn column_choice(roster: &Roster, send: &Callback<Msg>) -> Html {
    let is_open = roster.needs_choice || roster.columns.iter().any(|column| column.is_ticked);
    let title = if is_open { phrase!("codes.columns.question") } else { phrase!("codes.columns.names") };
    html! {
        if is_open || roster.columns.len() > 1 {
            <details class="column-choice" open={is_open}>
                <summary>{ title.text() }</summary>
                <fieldset class="student-columns">
                    <legend>{ phrase!("codes.columns.help").text() }</legend>
                    { for roster.columns.iter().map(|column| draw_checkbox(column, send)) }
                    if roster.needs_choice { <p role="status">{ phrase!("codes.columns.open").text() }</p> }
                </fieldset>
            </details>
        }
    }
}

pub(super) fn view(results: &Rc<Results>, send: &Callback<Msg>) -> Html {
    match &results.marks {
        None => Html::default(),
        Some(Err(why)) => html! { <p class="refused" role="alert">{ why }</p> },
        Some(Ok(marks)) => draw_list(marks, results, send),
    }
}

fn draw_list(marks: &Marks, results: &Rc<Results>, send: &Callback<Msg>) -> Html {
    let is_opened =
        |mark: &Mark| matches!(*mark, Mark::Solved { submission, .. } if results.opened == Some(submission));
    let wanted = marks.rows.iter().position(|row| row.marks.iter().any(is_opened)).unwrap_or_default();
    let results = results.clone();
    let send_row = send.clone();
    let draw = Callback::from(move |rows| draw_table(&results, rows, &send_row));
    html! {
        <>
            <div class="row marks-title">
                <h3>{ phrase!("codes.marks").text() }</h3>
                <span>{ phrase!("codes.marks.help").text() }</span>
                { button("btn", phrase!("codes.marks.save").text(), MarksAction::Save.into(), send) }
            </div>
            <p class="class-size" aria-live="polite">{ marks.describe_size() }</p>
            <Pages count={marks.rows.len()} {wanted} {draw} />
            <p>{ phrase!("codes.identical.note").text() }</p>
            if marks.rows.iter().any(|row| row.marks.contains(&Mark::Finished)) { <p>{ phrase!("codes.lesson.note").text() }</p> }
        </>
    }
}

fn draw_table(results: &Results, rows: Range<usize>, send: &Callback<Msg>) -> Html {
    let Some(Ok(marks)) = &results.marks else { return Html::default() };
    let headings = marks.list_headings().into_iter().map(|text| html! { <th scope="col">{ text }</th> });
    html! {
        <div class="mark-list" role="region" aria-label={phrase!("codes.marks").text()} tabindex="0">
            <table>
                <thead><tr>{ for headings }</tr></thead>
                <tbody>{ for marks.rows[rows].iter().map(|row| draw_row(row, marks, results.opened, send)) }</tbody>
            </table>
        </div>
    }
}

fn draw_checkbox(column: &Column, send: &Callback<Msg>) -> Html {
    let Column { id, is_ticked, .. } = column;
    let text = column.describe();
    let onclick = send_on_click(MarksAction::ToggleColumn(id.clone()).into(), send);
    html! {
        <label key={id.as_str()} title={text.clone()}><input type="checkbox" checked={*is_ticked} {onclick} /><span>{ text }</span></label>
    }
}

fn draw_row(row: &Row, marks: &Marks, opened: Option<usize>, send: &Callback<Msg>) -> Html {
    let draw_cell = |(mark, title): (&Mark, &String)| match *mark {
        Mark::Solved { actions, submission } => {
            let text = phrase!("codes.cell", n = actions).to_string();
            let label = format!("{text} · {} · {title}", row.name);
            let id = (opened == Some(submission)).then_some(RETURN_FOCUS_ID);
            let onclick = send_on_click(MarksAction::OpenSolution(submission).into(), send);
            html! { <td><button class="btn" {id} aria-label={label} {onclick}>{ text }</button></td> }
        }
        Mark::Finished => html! { <td>{ phrase!("codes.finished").text() }</td> },
        Mark::Undecided => html! { <td>{ phrase!("codes.undecided").text() }</td> },
        Mark::Refused => html! { <td class="refused">{ phrase!("codes.refused").text() }</td> },
        Mark::Missing => {
            html! { <td><span role="img" aria-label={phrase!("codes.missing").text()}>{ "–" }</span></td> }
        }
    };
    html! {
        <tr>
            <th scope="row">{ &row.name }if row.senders != row.name { <small class="senders">{ &row.senders }</small> }</th>
            { for row.marks.iter().zip(&marks.titles).map(draw_cell) }
            <td>{ format!("{} / {}", row.count_solved(), row.marks.len()) }</td>
            <td>{ &row.missing }</td>
            <td>{ &row.remarks }{ draw_join_buttons(row, send) }</td>
        </tr>
    }
}

fn draw_join_buttons(row: &Row, send: &Callback<Msg>) -> Html {
    let key = || row.key.clone();
    let undo = || phrase!("codes.join.undo").to_string();
    let mut buttons = match row.namesakes {
        Namesakes::None => Vec::new(),
        Namesakes::Apart(_) => vec![(phrase!("codes.join").to_string(), MarksAction::ToggleJoin(key()))],
        Namesakes::Joined(_) if row.aliases.is_empty() => vec![(undo(), MarksAction::ToggleJoin(key()))],
        // One press takes back the aliases, and the next one separates the namesakes.
        Namesakes::Joined(_) => Vec::new(),
    };
    for (other, name) in &row.browser_users {
        let text = phrase!("codes.join.alias", name = name).to_string();
        buttons.push((text, MarksAction::AddAlias { alias: key(), name: other.clone() }));
    }
    buttons.extend((!row.aliases.is_empty()).then(|| (undo(), MarksAction::RemoveAliases(key()))));
    let draw = |(text, action): (String, MarksAction)| {
        let label = format!("{text} · {}", row.name);
        html! { <button class="btn join" aria-label={label} onclick={send_on_click(action.into(), send)}>{ text }</button> }
    };
    buttons.into_iter().map(draw).collect()
}
