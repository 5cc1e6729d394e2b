//! The list of marks: a row for each student, and a column for each challenge.

use gloo_timers::callback::Timeout;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::lesson::marks::{Mark, Marks, Row};
use crate::ui::state::model::lesson::{MarksMsg, Results};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::stage::StageMsg;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::phrase;

pub(super) fn homework_field(results: &Results, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        wrap(MarksMsg::SetHomework(event.target_unchecked_into::<HtmlInputElement>().value()))
    });
    html! {
        <label class="marked-homework">{ phrase!("codes.homework").text() }
            <input type="text" spellcheck="false" autocapitalize="off" value={results.homework.clone()} {oninput} />
        </label>
    }
}

pub(super) fn view(results: &Results, send: &Callback<Msg>) -> Html {
    match &results.marks {
        None => Html::default(),
        Some(Err(why)) => html! { <p class="refused" role="alert">{ why }</p> },
        Some(Ok(marks)) => {
            html! { <MarkList marks={marks.clone()} opened={results.opened} send={send.clone()} /> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    marks: Marks,
    /// The submission whose cell gets the focus, so that the teacher goes on where they left the list.
    opened: Option<usize>,
    send: Callback<Msg>,
}

#[component]
fn MarkList(props: &Props) -> Html {
    let Props { marks, send, .. } = props;
    let opened_cell = use_node_ref();
    let cell = opened_cell.clone();
    use_effect_with((), move |()| {
        // The dialog takes the focus when it opens, which is after this effect.
        let timeout = Timeout::new(0, move || _ = cell.cast::<HtmlElement>().map(|cell| cell.focus()));
        move || drop(timeout)
    });
    let headings = marks.list_headings().into_iter().map(|text| html! { <th scope="col">{ text }</th> });
    html! {
        <>
            <div class="row marks-title">
                <h3>{ phrase!("codes.marks").text() }</h3>
                <span>{ phrase!("codes.marks.help").text() }</span>
                { button("btn", phrase!("codes.marks.save").text(), wrap(MarksMsg::Save), send) }
            </div>
            <div class="mark-list" role="region" aria-label={phrase!("codes.marks").text()} tabindex="0">
                <table>
                    <thead><tr>{ for headings }</tr></thead>
                    <tbody>{ for marks.rows.iter().map(|row| draw_row(row, props, &opened_cell)) }</tbody>
                </table>
            </div>
        </>
    }
}

fn draw_row(row: &Row, Props { marks, opened, send }: &Props, opened_cell: &NodeRef) -> Html {
    let draw_cell = |(mark, title): (&Mark, &String)| match *mark {
        Mark::Solved { actions, submission } => {
            let text = phrase!("codes.cell", n = actions).to_string();
            let label = format!("{text} · {} · {title}", row.name);
            let node = if *opened == Some(submission) { opened_cell.clone() } else { NodeRef::default() };
            let onclick = send_on_click(wrap(MarksMsg::OpenSolution(submission)), send);
            html! { <td><button class="btn" ref={node} aria-label={label} {onclick}>{ text }</button></td> }
        }
        Mark::Undecided => html! { <td>{ phrase!("codes.undecided").text() }</td> },
        Mark::Refused => html! { <td class="refused">{ phrase!("codes.refused").text() }</td> },
        Mark::Missing => {
            html! { <td><span role="img" aria-label={phrase!("codes.missing").text()}>{ "–" }</span></td> }
        }
    };
    html! {
        <tr>
            <th scope="row">{ &row.name }</th>
            { for row.marks.iter().zip(&marks.titles).map(draw_cell) }
            <td>{ format!("{} / {}", row.count_solved(), row.marks.len()) }</td>
            <td>{ &row.missing }</td>
            <td>{ &row.remarks }</td>
        </tr>
    }
}

fn wrap(msg: MarksMsg) -> Msg {
    Msg::Stage(StageMsg::Marks(msg))
}
